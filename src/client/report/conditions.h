/* Formats the conditions of a decision as formulas, such as "quorum 4/5 >= 1/2 of heads: yes". */
#ifndef REPORT_CONDITIONS_H
#define REPORT_CONDITIONS_H

#include <conclave/limits.h>
#include <jansson.h>
#include <stdbool.h>

#include "common/base/assert.h"

#define CONDITION_TEXT_BYTES 160u
#define CONDITION_NOTE_BYTES (LIMIT_LABEL_BYTES + 64u)
#define CONDITIONS_MAX       4u

struct condition {
    const char *name; /* "quorum", "veto", "support" or "experts" */
    struct condition_part {
        char text[CONDITION_TEXT_BYTES]; /* "4/5 >= 1/2 of heads" */
        bool holds;
        bool good; /* counts in favour of the question */
    } parts[2];
    size_t part_count;
    char note[CONDITION_NOTE_BYTES]; /* for example "yes / (yes + no)"; may have text of users */
};

/* Reads the conditions of a question from its tally (docs/reference/PROTOCOL.md, "tally"), in the
 * order in which they are checked. Returns their number. */
size_t conditions_read(const json_t *tally, struct condition conditions[CONDITIONS_MAX]);

/* Returns the formula of the share that a question needs: "yes / (yes + no)". */
const char *conditions_measure(const json_t *rule);

#endif
