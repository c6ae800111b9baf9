/* Finds the language of a text, and its terms: the words that say something about its subject. */
#ifndef REPORT_TERMS_H
#define REPORT_TERMS_H

#include "client/report/rationales/common_words.h"
#include "client/report/rationales/quality.h"
#include "client/report/rationales/words.h"

/* These languages are recognised by their characters: Chinese and Japanese together, and Korean. */
#define LANGUAGE_IDEOGRAPHS LANGUAGE_COUNT
#define LANGUAGE_KOREAN     (LANGUAGE_COUNT + 1u)
#define LANGUAGES           (LANGUAGE_COUNT + 2u)

/* How many words of a text are common words of each language. */
struct languages {
    uint32_t words;
    uint32_t common[LANGUAGES];
};

void languages_count(struct languages *languages, const struct word *word);

/* Returns the languages with the most common words as a bit mask, or 0 if the text has no common
 * words. */
uint32_t languages_likely(const struct languages *languages);

/* Returns whether the word says something about a subject: "pizza", "AI", "2027", but not "the". */
bool is_term(const struct word *word, uint32_t languages);

/* Return the likely languages of a text, or 0 if it has hardly any terms. */
uint32_t terms_languages(struct slice about);
uint32_t quality_terms_languages(const struct quality_terms *terms);

bool quality_terms_have(const struct quality_terms *terms, uint64_t stem);

#endif
