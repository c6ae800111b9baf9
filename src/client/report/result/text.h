/* Builds the texts of words.h. */
#ifndef REPORT_RESULT_TEXT_H
#define REPORT_RESULT_TEXT_H

#include <jansson.h>

#include "client/report/sentence.h"

/* An array of texts. `texts` is NULL after memory ran out. */
struct text_list {
    json_t *texts;
};

/* Appends a sentence to the array. */
void text_list_add(struct text_list *list, const struct sentence *sentence);

/* Appends an option to a sentence: its id, or the title of `none` in quotes. */
void text_add_option(struct sentence *sentence, const json_t *tally, const char *id);

/* Appends the ids of an array: "a, b and c". After the tenth, appends only how many are left. */
void text_add_ids(struct sentence *sentence, const json_t *ids);

/* Appends votes that are given in units of 1/100,000: "5.33331". */
void text_add_units(struct sentence *sentence, uint64_t units);

#define words_add_ranked json_words_add_ranked
#define words_add_ties   json_words_add_ties

/* Add the texts of one method (words_ranked.c), and of all ties (words_ties.c). */
void words_add_ranked(struct text_list *list, const json_t *tally);
void words_add_ties(struct text_list *list, const json_t *tally, bool final);

#endif
