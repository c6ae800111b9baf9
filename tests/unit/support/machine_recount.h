/* Counts the results of a run of the state machine a second time, using only the commands.
 *
 * The rules are written from docs/reference/SEMANTICS.md and share no code with the state machine
 * or src/governance/tally.
 */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_RECOUNT_H
#define TESTS_UNIT_SUPPORT_MACHINE_RECOUNT_H

#include "unit/support/machine_fixture.h"

#define RECOUNT_MEMBERS   12
#define RECOUNT_POLLS     40
#define RECOUNT_QUESTIONS 3
#define RECOUNT_RULES     8

/* The policies r0, r1, ... of the run as JSON. */
extern const char *const recount_rules[RECOUNT_RULES];

/* A command that was sent. Members m0, m1, ... vote in polls p0, p1, ... on questions q0, q1, ...
 */
struct recount_sent {
    uint64_t time_ms; /* log time of the decision */
    char author[16];
    char kind[16];
    json_t *body;
    char code[32]; /* the reply's code */
    struct buffer bytes;
};

/* Counts the run, and fails the test if a reply, a figure or an outcome differs. `sent_again` is
 * the number of copies that were decided again. */
void recount(struct machine_fixture *fixture, const struct recount_sent *sent, size_t sent_count,
             size_t sent_again);

#endif
