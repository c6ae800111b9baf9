/* Reads text files in the encodings that common programs use.
 *
 * Windows programs and spreadsheets may write a byte-order mark or UTF-16. Commands read all text
 * files of users with these functions, so that such files are equivalent to plain UTF-8. Other
 * encodings are refused, with the line and a correction. */
#ifndef CONCLAVE_SAVED_TEXT_H
#define CONCLAVE_SAVED_TEXT_H

#include <jansson.h>

#include "common/base/buffer.h"
#include "common/json/bounds.h"

#define SAVED_TEXT_PROBLEM_BYTES 256u

struct saved_text_problem {
    int line, column; /* counted from 1; 0: the whole file */
    char text[SAVED_TEXT_PROBLEM_BYTES];
};

/* Replaces the line ends CR LF and CR with LF. */
void saved_text_use_line_feeds(struct buffer *contents);

/* Returns iconv's name for the byte order of UTF-16 text, or NULL for other text. Without a
 * byte-order mark, the first character decides, which is ASCII in JSON, CSV and YAML. */
const char *saved_text_utf16_form(struct slice start);

/* Returns whether the file is that of a spreadsheet program: a ZIP file (.xlsx, .ods, .numbers), or
 * Microsoft's compound file (.xls). */
bool saved_text_is_workbook(struct slice start);

/* Converts `contents` to UTF-8 from the encoding that iconv calls `form`. */
bool saved_text_convert(struct buffer *contents, const char *form,
                        struct saved_text_problem *problem) MUST_USE;

/* Converts `contents` to UTF-8 without a byte-order mark. If all line ends are CR, replaces them
 * with LF. Returns false with `problem` set if the text is in another encoding. */
bool saved_text_decode(struct buffer *contents, struct saved_text_problem *problem) MUST_USE;

/* Decodes `contents` as saved_text_decode does, and parses it as JSON. Returns a new reference, or
 * NULL with `problem` set. Refuses an object with a duplicate key, because the intended value is
 * unknown. Refuses text past the limits before it builds any value. */
json_t *saved_text_json_within(struct buffer *contents, const struct bounds_limits *limits,
                               struct saved_text_problem *problem) MUST_USE;

/* Like saved_text_json_within, but limits only the depth. For small files. */
json_t *saved_text_json(struct buffer *contents, struct saved_text_problem *problem) MUST_USE;

#endif
