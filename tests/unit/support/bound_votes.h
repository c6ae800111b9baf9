/* What the tests of effects and of polls under a constitution share. */
#ifndef TESTS_UNIT_SUPPORT_BOUND_VOTES_H
#define TESTS_UNIT_SUPPORT_BOUND_VOTES_H

#include "support/constitution.h"
#include "unit/support/tracks.h"

/* Admits ann, bob, cy and dee to a cluster that has only its chair. */
void bound_admit(struct machine_fixture *fixture);

/* Submits a proposal on a track. `more` has further fields of the body, each after a comma. The
 * second function expects a refusal with this code and reason. */
void bound_submit(struct machine_fixture *fixture, const char *author, const char *id,
                  const char *track, const char *more);
void bound_submit_refused(struct machine_fixture *fixture, const char *code, const char *reason,
                          const char *track, const char *more);

/* Casts one answer for each of the members, whose ids are separated by spaces. */
void bound_vote(struct machine_fixture *fixture, const char *poll, const char *question,
                const char *answer, const char *members);

/* Expects the reason of the last refusal. */
void bound_expect_reason(struct machine_fixture *fixture, const char *reason);

/* Expects a value at a path in the answer to a query. All texts are JSON. */
void bound_expect(struct machine_fixture *fixture, const char *method, const char *params,
                  const char *path, const char *expected);

/* Counts the events of the last batch that have this type. */
size_t bound_count_events(const struct machine_fixture *fixture, const char *type);

#endif
