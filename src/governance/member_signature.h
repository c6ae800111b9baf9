/* Checks the signature of a command with the keys of its author, at the command's place in the log.
 *
 * There are two checks (governance/command.c has their places among the others):
 *
 * - From state machine version 5 on, a key in force or one of the author's 256 latest former keys
 * must have signed. Any other command is a forgery, which a node has let into the log. Ballots are
 * exempt if the cluster leaves them to the node that receives them (`ballot_checks`).
 * - If a key of the author has ended, a key in force must have signed. An honest node can accept
 *   such a key by mistake: it may lag behind, or the command and the end of the key may arrive at
 *   the same time. So the end of a key takes effect between two commands, even in the same batch.
 *
 * Some kinds of commands name their signer in the field `by` (ROLES_NAMED_KEY), such as a link. For
 * them the first check is that this key signed. That needs no state, so a node that lags never lets
 * a forgery in. The second check is that the key is or was the author's. Whether it may sign this
 * command now is left to the handler.
 *
 * Each check first asks the sink, which may know the result (struct machine_sink). Otherwise it
 * runs here. So signatures that a node has verified in advance save time, but never change a
 * result.
 */
#ifndef GOVERNANCE_MEMBER_SIGNATURE_H
#define GOVERNANCE_MEMBER_SIGNATURE_H

#include "governance/state/context.h"

/* Refuses a forgery with BAD_SIGNATURE. Accepts exempt ballots, and all commands before state
 * machine version 5. */
enum conclave_code member_signature_check(struct machine_context *context, struct command *command)
    MUST_USE;

/* Checks that a key in force signed the command. Refuses it with KEY_REVOKED otherwise. */
enum conclave_code member_signature_check_in_force(struct machine_context *context,
                                                   const struct command *command) MUST_USE;

/* Checks that `named_key` is or was a key of the author. Refuses it with BAD_SIGNATURE otherwise.
 */
enum conclave_code member_signature_check_owner(struct machine_context *context,
                                                const struct command *command) MUST_USE;

#endif
