/* Turns a chair's command cluster.set-aside into a warrant in the log (common/auth/set_aside.h).
 *
 * The happy path is: the halted leader checks the command, and asks all nodes to endorse it -> each
 * checks it too, and agrees if it is halted at this very part and has never signed a root that
 * covers the entry -> it saves the promise not to apply the entry without the warrant, and only
 * then signs -> with a majority of the signers, the leader proposes an entry with the warrant and
 * the command.
 *
 * A final checkpoint needs a majority of the signers too. Any two majorities share a signer, and no
 * signer both endorses the command and signs a root that covers the entry. So a command with a
 * receipt cannot be set aside.
 *
 * The failure modes are:
 * - A message is lost, or a promise is not durable yet: the leader asks again.
 * - The leader is lost: the command goes to the next one, which collects endorsements anew.
 * - Too few signers agree: the command is refused after some seconds. The promises stay. */
#ifndef CONSENSUS_ENDORSE_H
#define CONSENSUS_ENDORSE_H

#include "node/consensus/core.h"

/* Returns true if the command is a cluster.set-aside, which a halted node accepts. */
bool endorse_is_wanted(struct slice command);

/* On a halted leader, collects endorsements for a waiting cluster.set-aside. */
void endorse_run(struct replica *replica);

/* Handles the request for an endorsement, or the answer. */
void endorse_received(struct replica *replica, uint64_t node_id,
                      const struct message_endorsement *endorsement);

#endif
