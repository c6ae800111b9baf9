/* Sealed and secret polls (docs/reference/HIDDEN.md).
 *
 * Such a poll keeps the state `open` until it is decided, and goes through phases meanwhile:
 *
 *   preparing  The trustees make a key (trustee/ceremony.h), which ends with hidden_key_ready.
 *   open       Members cast ballots. The ciphertext goes into the box (box.h), and the member gets
 *              an ordinary ballot without answers, so that turnout is counted as in any poll.
 *   opening    Sealed: the trustees publish their shares, and timers then replace or remove each
 *              ballot (unseal.h). Secret: the trustees count and report (counting_step.h).
 *
 * A sealed poll with a second round then goes through the same phases once more.
 *
 * The poll is always due at some time: at its deadline, when it stops waiting for its trustees, or
 * at once when all sealed ballots are open. The leader then closes it like any other poll, and
 * hidden_close takes the next step. So a decision always has a leaf in the transparency log, and
 * can be set aside in the usual way.
 */
#ifndef GOVERNANCE_HIDDEN_H
#define GOVERNANCE_HIDDEN_H

#include "common/schema/ballot.h"
#include "governance/closing/decision_close.h"
#include "governance/poll/roll_draft.h"

struct ceremony;
struct terms;

/* --- Opening a poll (hidden_draft.c) --- */

/* Makes a drafted poll hidden, if `asked` or one of its policies says so. Refuses a poll that
 * cannot be hidden in that way. The poll has its questions and its roll. Writes nothing. */
enum conclave_code hidden_draft(struct machine_context *context, struct poll *poll,
                                const struct roll_draft *roll, const struct hiding *asked) MUST_USE;

/* Adds the questions of a secret poll that has passed hidden_draft to `terms`. */
void hidden_add_questions(const struct poll *poll, struct terms *terms);

/* --- Phases (hidden_phase.c). These functions return only failures. --- */

/* Begins the ceremony of a poll that has just been written. */
enum conclave_code hidden_begin(struct machine_context *context, struct poll *poll) MUST_USE;

/* Loads the ceremony of a hidden poll's latest round. */
enum conclave_code hidden_load_ceremony(struct kv_transaction *transaction, uint32_t poll,
                                        struct ceremony *ceremony) MUST_USE;

/* Lets the poll with this number take ballots, because all seats have confirmed the key of its
 * present round. Makes it the current poll. */
enum conclave_code hidden_key_ready(struct machine_context *context, uint32_t number) MUST_USE;

/* Takes the next step of a poll that is due, or that a chair closes. Writes `decisions` as
 * decision_close does, or an empty array if the poll goes on. */
enum conclave_code hidden_close(struct machine_context *context, struct poll *poll,
                                const struct decision_end *end, struct buffer *decisions) MUST_USE;

/* Decides a poll after its close. `count` tells how; its other fields are ignored. */
enum conclave_code hidden_decide(struct machine_context *context, struct poll *poll,
                                 const struct decision_end *count, struct buffer *decisions)
    MUST_USE;

/* Ends the secret polls of a restored backup, and lets the sealed ones go on. */
enum conclave_code hidden_restored(struct machine_context *context) MUST_USE;

/* Starts the time of the trustees again, if the poll waits for them. */
enum conclave_code hidden_await_again(struct machine_context *context, struct poll *poll) MUST_USE;

/* --- Commands --- */

/* Refuses poll.close if a chair may not close the poll now. */
enum conclave_code hidden_check_close(struct machine_context *context, const struct poll *poll)
    MUST_USE;

/* Checks the body of a ballot.cast that has `hidden` against the poll, whatever it is. */
enum conclave_code hidden_check_cast(struct machine_context *context, const struct poll *poll,
                                     const struct ballot_cast_body *body) MUST_USE;

/* Stores the ballot of a voter on the roll, unless the voter's earlier ones rule it out. Sets
 * `count` to the number of ballots that the voter has now cast in the poll. */
enum conclave_code hidden_cast(struct machine_context *context, const struct command *command,
                               struct poll *poll, const struct roll_voter *voter,
                               const struct ballot_cast_body *body, uint32_t *count) MUST_USE;

#endif
