/* Plays trustees and voters (support/hidden_play.h) on the state of machine_fixture.h. Every answer
 * that they get must match its description. Spaces separate the ids in a list. */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_PLAY_H
#define TESTS_UNIT_SUPPORT_MACHINE_PLAY_H

#include "support/hidden_play.h"
#include "unit/support/machine_fixture.h"

#define MACHINE_PLAY_TRUSTEES "tr1 tr2 tr3"

/* Lets "chair" add and name these three trustees. If the fixture has an auditor, they sign their
 * commands. */
void machine_play_name_trustees(struct machine_fixture *fixture);

/* Returns what the functions of hidden_play.h need for this poll. */
struct hidden_play machine_play(struct machine_fixture *fixture, const char *poll);

/* Replaces the content of `command` with a new command that has this packed body. */
void machine_play_command(struct machine_fixture *fixture, struct buffer *command,
                          const char *author, const char *kind, struct slice body);

/* Adds a command with a packed body to the next batch. */
void machine_play_add(struct machine_fixture *fixture, const char *author, const char *kind,
                      struct slice body);

/* Lets the trustees in turn send what is due, but at most `most` commands. Each must be accepted.
 */
void machine_play_trustees(struct machine_fixture *fixture, const char *poll, unsigned most);

/* Sends the next command of a trustee. Returns the reason of its refusal, "" if it is accepted, or
 * NULL if none is due. */
const char *machine_play_step(struct machine_fixture *fixture, const char *poll,
                              const char *trustee, enum hidden_lie lie);

/* Closes the polls or runs the timers that are due now, in one entry, as a leader does. Returns
 * false if nothing is due. */
bool machine_play_lead(struct machine_fixture *fixture);

/* Lets the leader and these honest trustees work until nothing is left to do. No time passes. */
void machine_play_on(struct machine_fixture *fixture, const char *poll, const char *honest);

/* Replaces `body` with that of an encrypted ballot. `answers` is JSON. */
void machine_play_ballot(struct machine_fixture *fixture, const char *poll, const char *member,
                         const char *answers, struct buffer *body);

/* Casts such a ballot, which must be accepted. */
void machine_play_vote(struct machine_fixture *fixture, const char *poll, const char *member,
                       const char *answers);

/* Adds a ballot to the next batch. `by` may be NULL. */
void machine_play_add_ballot(struct machine_fixture *fixture, const char *poll,
                             struct hidden_vote vote, const char *answers, const char *by);

/* Casts a ballot in a batch of its own. Returns the reason of its refusal, or "". */
const char *machine_play_cast(struct machine_fixture *fixture, const char *poll,
                              struct hidden_vote vote, const char *answers);

/* Like machine_ask, and expects the answer to match its description. */
json_t *machine_play_ask(struct machine_fixture *fixture, const char *method, const char *params);

/* Expects the answer to have the values of `expected`, a map from paths to values:
 * "{'hidden.phase':'open','ballots':2}". */
void machine_play_expect(struct machine_fixture *fixture, const char *method, const char *params,
                         const char *expected);

#endif
