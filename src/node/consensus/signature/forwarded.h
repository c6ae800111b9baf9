/* The leader checks forwarded commands before it proposes them, under every state machine version.
 * So a forgery in the log is the fault of the leader that proposed it.
 *
 * The happy path is: forwarded_check -> the host checks the signature -> forward_accept, in the
 * order of arrival. A command that no key in force has signed is doubtful, because this node may
 * lag behind the sender. It waits until all entries that were in the log at its arrival are
 * applied. If it was signed by no present or former key of its author, it is refused and its sender
 * is blamed. */
#ifndef CONSENSUS_SIGNATURE_FORWARDED_H
#define CONSENSUS_SIGNATURE_FORWARDED_H

#include "node/consensus/signature/job.h"

struct signature_forwarded {
    struct job_list jobs;
    struct job_list doubtful;
    uint64_t setting_index; /* log index of the last cluster.set that this leader proposed */
};

/* Returns true if a forwarded command must be checked. Only a ballot is exempt, if the state
 * machine is certain not to check it either. */
bool forwarded_needs_check(const struct replica *replica, struct slice command);

/* Starts the check. Returns BUSY if too many commands are waiting for a check, or NO_MEMORY. After
 * an error of the store the replica has failed. */
enum conclave_code forwarded_check(struct replica *replica, uint64_t node_id,
                                   const struct message_forward *forward) MUST_USE;

/* Accepts or refuses the commands whose checks have ended. */
void forwarded_run(struct replica *replica);

/* Schedules the doubtful commands whose wait has ended. Call it after entries were applied. */
void forwarded_applied(struct replica *replica);

#endif
