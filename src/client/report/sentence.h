/* Builds the sentences of a report. */
#ifndef REPORT_SENTENCE_H
#define REPORT_SENTENCE_H

#include <inttypes.h>
#include <stdbool.h>
#include <stdint.h>

#include "common/base/assert.h"

#define SENTENCE_BYTES 1024u
#define SENTENCE_TITLE_BYTES \
    96u /* the longest title in a sentence, with quotes; longer ones are cut */

struct sentence {
    char text[SENTENCE_BYTES];
};

/* Appends formatted text. A sentence that is too long is cut. */
void sentence_add(struct sentence *sentence, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends "12,345". */
void sentence_add_number(struct sentence *sentence, uint64_t number);

/* Appends "1 task" or "2 tasks". */
void sentence_add_count(struct sentence *sentence, uint64_t count, const char *one,
                        const char *many);

/* Appends the title in quotes. Cuts it between characters if it is long. */
void sentence_add_title(struct sentence *sentence, const char *title);

#endif
