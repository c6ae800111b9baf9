/* Plays honest trustees and voters (support/hidden_play.h) on the state of machine_fixture.h. */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_PLAY_H
#define TESTS_UNIT_SUPPORT_MACHINE_PLAY_H

#include "support/hidden_play.h"
#include "unit/support/machine_fixture.h"

/* Lets "chair" add and name the trustees tr1, tr2 and tr3. */
void machine_play_name_trustees(struct machine_fixture *fixture);

/* Returns what the functions of hidden_play.h need for this poll. */
struct hidden_play machine_play(struct machine_fixture *fixture, const char *poll);

/* Replaces the content of `command` with a new command that has this packed body. */
void machine_play_command(struct machine_fixture *fixture, struct buffer *command,
                          const char *author, const char *kind, struct slice body);

/* Lets the trustees in turn send what is due, but at most `most` commands. Each must be accepted.
 */
void machine_play_trustees(struct machine_fixture *fixture, const char *poll, unsigned most);

/* Replaces `body` with that of an encrypted ballot. `answers` is JSON. */
void machine_play_ballot(struct machine_fixture *fixture, const char *poll, const char *member,
                         const char *answers, struct buffer *body);

/* Casts such a ballot, which must be accepted. */
void machine_play_vote(struct machine_fixture *fixture, const char *poll, const char *member,
                       const char *answers);

#endif
