/* Sealed and secret polls in the cluster of audited.h. Its trustees are tr1, tr2 and tr3, which the
 * chair runs. tr4 is a trustee too, but is not named. */
#ifndef TESTS_UNIT_SUPPORT_AUDITED_HIDDEN_H
#define TESTS_UNIT_SUPPORT_AUDITED_HIDDEN_H

#include "support/hidden_play.h"
#include "unit/support/audited.h"

/* Adds the trustees, and names the first three. */
void audited_trustees(void);

/* Calls audited_trustees, and opens the poll `p` for a day. `more` has further fields of its
 * poll.open. Without `questions` among them, it has the question `q` under a simple majority. */
void audited_open(const char *more);

/* Sets the poll of the functions below. audited_open sets it to `p`. */
void audited_choose(const char *poll);

/* Returns the body of the trustee's next command, or NULL if none is due. Sets `kind`. */
json_t *audited_step_body(const char *trustee, enum hidden_lie lie, const char **kind);

/* Applies a command, and releases its body. Returns its code, such as "ok". */
const char *audited_send(const char *author, const char *kind, json_t *body);

/* Sends the trustee's next command, which must be due. Returns its code. */
const char *audited_step(const char *trustee, enum hidden_lie lie);

/* Lets these trustees, such as "13" for tr1 and tr3, work honestly until nothing is due. */
void audited_work(const char *trustees);

/* Returns the body of an encrypted ballot with these answers, which are JSON. */
json_t *audited_ballot(const char *member, uint64_t number, const char *answers,
                       enum hidden_flaw flaw);

/* Cast a member's first ballot of the round: with these answers, or with this one to `q`. */
void audited_cast(const char *member, const char *answers, enum hidden_flaw flaw);
void audited_say(const char *member, const char *answer);

/* Lets time pass, and then runs the timers and closings that open the ballots. */
void audited_pass(uint64_t ms);

/* Expects a value at a path of the decision on a question. */
void audited_expect_decision(const char *question, const char *path, const char *expected);

#endif
