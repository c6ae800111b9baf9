/* Makes text from other users safe to print, and measures its width.
 *
 * Titles, names and rationales are stored as their authors signed them, and may contain escape
 * sequences that control a terminal. So all text from the cluster passes through text_safe before
 * it is printed. It replaces control characters (C0, DEL, C1), bidirectional overrides, other
 * invisible characters and invalid UTF-8 by visible escapes, such as \x1b or \u202e. It keeps the
 * joiners, variation selectors and tags that the spelling of a word or an emoji needs. The web
 * pages have the same rules in lib/visible.ts. */
#ifndef CODEC_TEXT_H
#define CODEC_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/buffer.h"

enum text_lines {
    TEXT_ONE_LINE, /* replace line feeds and tabs by spaces */
    TEXT_LINES     /* keep line feeds and tabs */
};

/* Appends the safe form of `text`. */
void text_safe(struct buffer *buffer, struct slice text, enum text_lines lines);

/* Returns the safe form as a new string, to be freed with memory_free, or NULL if memory runs
 * out. */
char *text_safe_copy(struct slice text, enum text_lines lines);

/* Return the number of terminal columns of safe text, or of its first `size` bytes. The program
 * must have set a UTF-8 locale. */
size_t text_width(const char *text);
size_t text_width_of(const char *text, size_t size);

/* Returns how many bytes of safe text fit into `columns`, without splitting a character. */
size_t text_fitting(const char *text, size_t columns);

#endif
