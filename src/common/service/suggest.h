/* Suggests the most similar of several words by Levenshtein distance, for "did you mean ...?". */
#ifndef SERVICE_SUGGEST_H
#define SERVICE_SUGGEST_H

#include <stddef.h>

#define SUGGEST_WORD_BYTES 64u /* longer words are not compared */

/* Returns the Levenshtein distance: the least number of inserted, deleted and replaced bytes that
 * turns `a` into `b`. Ignores case. Returns SIZE_MAX if a word is longer than
 * SUGGEST_WORD_BYTES. */
size_t suggest_distance(const char *a, const char *b);

/* The best candidate so far. Start with {0}. */
struct suggest {
    char word[SUGGEST_WORD_BYTES + 1]; /* empty: no candidate is similar enough */
    size_t distance;
};

/* Considers a candidate. It is similar enough if the distance is at most 2 or a third of the longer
 * word, or if one word begins with the other ("warning", "warn"). */
void suggest_offer(struct suggest *best, const char *wrong, const char *candidate);

#endif
