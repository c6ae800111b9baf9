/* Reads the lines of an INI file, for every program that has one.
 *
 * A line is `[section]`, `key = value`, `key: value`, or a comment that begins with ; or #. A
 * comment may also follow a blank at the end of a line. If it could be a part of the value instead,
 * the line is refused. Lines have any length, and values are never continued on the next line. */
#ifndef CODEC_INI_FILE_H
#define CODEC_INI_FILE_H

#include "common/base/buffer.h"

constexpr size_t INI_ERROR_BYTES = 2048;

struct ini_file {
    /* The current line. It begins `section` if `key` is NULL. The texts last until the close. */
    const char *section; /* NULL before the first section */
    const char *key;
    unsigned line;

    enum conclave_code code; /* of the first error, after which no more lines are read */
    char error[INI_ERROR_BYTES];
    const char *path;
    struct buffer text;
    char *rest, *value;
};

enum ini_value_kind {
    INI_WORDS,  /* cannot contain a blank next to ; or #; may be in quotes */
    INI_PATH,   /* can contain anything, so a comment may follow only if it is in quotes */
    INI_COMMAND /* for the shell, which gives quotes and # their meaning */
};

/* Reads the file into memory. After a failure, ini_file_next finds no line. */
void ini_file_open(struct ini_file *file, const char *path, size_t limit_bytes);

/* Moves to the next section or key. Returns false at the end, and after an error. */
[[nodiscard]] bool ini_file_next(struct ini_file *file);

/* Returns the value of the current key, or refuses it and returns NULL. Call it once for a key. */
[[nodiscard]] const char *ini_file_value(struct ini_file *file, enum ini_value_kind kind);

/* Sets the error "PATH:LINE: problem", with the code CONFIG. */
[[gnu::format(printf, 2, 3)]] void ini_file_refuse(struct ini_file *file, const char *format, ...);

/* Frees the file. Returns the code of its first error. */
[[nodiscard]] enum conclave_code ini_file_close(struct ini_file *file);

/* Returns the quotation mark to write on both sides of a value, or "" if it needs none. */
const char *ini_file_quote(const char *value);

#endif
