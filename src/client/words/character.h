/* Splits a text into characters as readers see them: the grapheme clusters of Unicode (UAX #29). */
#ifndef WORDS_CHARACTER_H
#define WORDS_CHARACTER_H

#include <stddef.h>

/* Returns the size in bytes of the first character of UTF-8 text, such as a letter with its accents
 * or a flag. Returns 0 at the end of the text, and at an invalid byte. */
size_t words_character_size(const char *text);

#endif
