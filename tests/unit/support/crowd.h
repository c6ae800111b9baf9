/* What the tests of shares have in common: a cluster, and many commands in few batches. */
#ifndef TESTS_UNIT_SUPPORT_CROWD_H
#define TESTS_UNIT_SUPPORT_CROWD_H

#include "unit/support/machine_fixture.h"

/* Opens a cluster with the members ann and bob, the applicant new, and the track "open", which has
 * only a vote of a week. ann has the proposal "P" and bob "Q", both without a track. With `audited`
 * the auditor checks every batch. */
void crowd_open(struct machine_fixture *fixture, unsigned rules, bool audited);

/* Sends `count` commands, and returns how many were accepted. All others must be refused
 * `limit_reached`. Each # in `body` stands for the command's number, counted from `first`. */
unsigned crowd_send(struct machine_fixture *fixture, const char *author, const char *kind,
                    unsigned first, unsigned count, const char *body);

/* Returns the number of items in a to-do list that have this text in this field. `limit` 0 is the
 * default. */
size_t crowd_count_todo(struct machine_fixture *fixture, const char *member, unsigned limit,
                        const char *field, const char *text);

#endif
