/* What the tests of tracks share: a cluster, log time, and expectations about proposals. */
#ifndef TESTS_UNIT_SUPPORT_TRACKS_H
#define TESTS_UNIT_SUPPORT_TRACKS_H

#include "unit/support/machine_fixture.h"

#define HOUR   HOUR_MS
#define MINUTE (HOUR / 60)
#define DAY    (24 * HOUR_MS)

/* Opens a cluster with the chair, the author ann, and eve and fay, who are technical experts. */
void tracks_open(struct machine_fixture *fixture);

/* Does the same with an auditor (machine_audit.h), for which all four members sign. */
void tracks_open_audited(struct machine_fixture *fixture);

/* Admits members without classes or roles. `ids` are separated by spaces. */
void tracks_admit(struct machine_fixture *fixture, const char *ids);

/* Expects the last command to have been refused for this reason, such as "review_own". */
void tracks_expect_reason(const struct machine_fixture *fixture, const char *reason);

/* Expects the kinds and commands of the notices, except `constitution`: "manager task.add". */
void tracks_expect_notices(struct machine_fixture *fixture, const char *expected);

/* Lets time pass, and does what a leader does then: closes the polls and runs the timers that are
 * due. */
void tracks_pass(struct machine_fixture *fixture, uint64_t ms);

/* Advances log time. Polls close and timers run at the moments at which they are due. */
void tracks_run_until(struct machine_fixture *fixture, uint64_t time_ms);

/* Casts ballots in the latest poll of a proposal. `fields` are those of the answer, such as
 * "'a':'yes'", and `members` are separated by spaces. */
void tracks_cast(struct machine_fixture *fixture, const char *id, const char *members,
                 const char *fields);

/* Expects the stage and the step of a proposal: "submitted: review 1 active". */
void tracks_expect(struct machine_fixture *fixture, const char *id, const char *expected);

/* Expects a field of a proposal's step, in JSON. */
void tracks_expect_field(struct machine_fixture *fixture, const char *id, const char *field,
                         const char *expected);

/* Expects the history of a proposal's steps: "check returned, check done, vote". */
void tracks_expect_steps(struct machine_fixture *fixture, const char *id, const char *expected);

/* Expects the to-do list of a member: "review a, stuck b". Ignores the item for notices. */
void tracks_expect_todo(struct machine_fixture *fixture, const char *member, const char *expected);

#endif
