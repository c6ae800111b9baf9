/* Turns the bytes of a user's file into text, for every reader of the product.
 *
 * A file is UTF-8, or has the encoding that its byte order mark or the user declares. Nothing is
 * guessed, because a misread name stays in the log for good. */
#ifndef CODEC_SAVED_TEXT_H
#define CODEC_SAVED_TEXT_H

#include "common/base/buffer.h"

#define SAVED_TEXT_PROBLEM_BYTES 256u

struct saved_text_problem {
    int line, column; /* counted from 1; 0: the whole file */
    char text[SAVED_TEXT_PROBLEM_BYTES];
    bool needs_encoding; /* the file has no mark and is not UTF-8: naming its encoding helps */
};

/* Converts `contents` to UTF-8 without a byte order mark or a zero byte. `encoding` is iconv's name
 * for the user's choice, or NULL. It applies only to a file that has no mark and is not such text
 * already. If all line ends are CR, replaces them with LF. Returns false with `problem` set, and
 * `contents` unchanged. Wipes the bytes that it frees, because they may be a secret. */
[[nodiscard]] bool saved_text_decode(struct buffer *contents, const char *encoding,
                                     struct saved_text_problem *problem);

/* Replaces the line ends CR LF and CR with LF. */
void saved_text_use_line_feeds(struct buffer *contents);

/* Returns the size of the line at offset `at`, including its end: LF, CR LF or CR. */
size_t saved_text_line_size(struct slice text, size_t at);

/* Returns the line of the byte at `position`, counted from 1. */
int saved_text_line(struct slice text, size_t position);

[[gnu::format(printf, 4, 5)]] void saved_text_set_problem(struct saved_text_problem *problem,
                                                          int line, int column, const char *format,
                                                          ...);

/* For checks of limits that see a file in pieces, before it is in memory. Begin with zeros. */
struct saved_text_outline {
    const struct saved_text_mark *mark;
};

/* Reduces the next piece in place to one byte for each code unit, and returns the result. A unit
 * of UTF-16 or UTF-32 beyond ASCII becomes 0x80. The size of each piece but the last must be a
 * multiple of 4. */
struct slice saved_text_outline(struct saved_text_outline *outline, uint8_t *piece, size_t size);

/* Returns why a file that begins so is no text, or NULL. Knows the files of spreadsheets. */
const char *saved_text_workbook_problem(struct slice start);

#endif
