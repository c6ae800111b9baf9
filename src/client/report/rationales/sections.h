/* Splits a rationale at the headings that its policy requires. */
#ifndef REPORT_SECTIONS_H
#define REPORT_SECTIONS_H

#include <conclave/limits.h>

#include "client/report/rationales/quality.h"

struct sections {
    struct slice parts[LIMIT_SECTIONS + 1]; /* the text before and after the headings */
    size_t count;                           /* number of parts */
    uint32_t missing;
};

/* Splits a text at its headings. Prefers a heading at the beginning of a line to the same words
 * elsewhere. */
void sections_split(const struct quality_question *question, struct slice text,
                    struct sections *sections);

#endif
