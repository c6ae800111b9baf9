/* Finds near-duplicates among the reasons of the voters. quality.h has the comparison of texts. */
#ifndef REPORT_COPIES_H
#define REPORT_COPIES_H

#include "client/report/facts/poll_ballots.h"

/* A reason that is similar to an earlier one. */
struct copy {
    size_t index; /* of `ballot` in its list */
    struct ballot ballot;
    struct ballot original;
    unsigned percent; /* the similarity */
};

typedef void copies_found(void *context, const struct copy *copy);

/* Compares the reasons for the answers to `question`, and calls `found` for each one that is
 * similar to an earlier one. `ballots` must be in the order in which they were cast. If memory runs
 * out, sets `failed` in the scope. */
void copies_find(const struct poll_ballots *ballots, const char *question, struct scope *scope,
                 copies_found *found, void *context);

#endif
