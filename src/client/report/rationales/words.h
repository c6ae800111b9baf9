/* Splits texts of all languages into words that can be compared.
 *
 * A word is a sequence of letters and digits. It is folded: "École" becomes "ecole" (Unicode
 * compatibility decomposition and case folding, without accents). Chinese, Japanese, Korean, Thai,
 * Lao, Khmer and Burmese have no spaces between words, or attach particles to them. In these
 * scripts each character and its successor make a word (a bigram), as in search engines. */
#ifndef REPORT_WORDS_H
#define REPORT_WORDS_H

#include "common/base/slice.h"

enum word_script {
    WORD_ALPHABET,  /* Latin, Greek, Cyrillic, or digits */
    WORD_IDEOGRAPH, /* a pair of Chinese characters or Katakana */
    WORD_HANGUL,    /* a pair of Korean syllables */
    WORD_OTHER      /* a script whose words are not recognized as terms */
};

#define WORD_BYTES 64u /* longer words are cut */

struct word {
    char text[WORD_BYTES];
    uint32_t size;
    uint32_t stem_size; /* bytes of the first five letters, see word_stem */
    uint32_t letters;
    enum word_script script;
    bool has_digit;
    bool is_capitals; /* all letters are capitals, as in "AI" */
    bool is_pair;     /* two characters of a script without spaces, which count as half a word */
};

/* The part of a text that was not read yet. */
struct words {
    struct slice text;
};

/* Reads the next word. Returns false at the end of the text. Skips bytes that are not UTF-8. */
bool words_next(struct words *words, struct word *word);

/* Return a hash of the word, or of its beginning. The first five letters are the same in most forms
 * of a word, such as "validate" and "validation" (F5 in Can et al., Information Retrieval on
 * Turkish Texts, 2008), and often also in its translations. */
uint64_t word_hash(const struct word *word);
uint64_t word_stem(const struct word *word);

/* Returns the hash of a sequence of words. `before` is the hash of all words but the last, and
 * `last` that of the last one. */
uint64_t words_join(uint64_t before, uint64_t last);

/* Returns whether two texts differ at most in letter case, in spaces, in invisible characters, and
 * in how Unicode composes them. Unlike in words, accents and signs count. */
bool words_look_same(const char *first, const char *second);

#endif
