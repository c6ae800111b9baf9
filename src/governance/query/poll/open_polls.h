/* The open polls as one member sees them, for poll.waiting and the to-do list.
 *
 * There may be 1,000 open polls, so only the first fields of each are read. Polls often share a
 * roll, so the member is looked up again only if the roll differs from that of the poll before.
 */
#ifndef GOVERNANCE_OPEN_POLLS_H
#define GOVERNANCE_OPEN_POLLS_H

#include "governance/member/member.h"
#include "governance/poll/poll.h"

struct open_polls {
    struct kv_transaction *transaction;
    uint32_t member;
    bool may_vote; /* false if the member's key was revoked */
    struct scan scan;
    struct poll *poll; /* the current poll; only the fields that poll_load_head reads are set */
    uint32_t roll;     /* number of the roll for which `on_roll` was looked up; 0: none yet */
    bool on_roll;
};

/* Starts before the first open poll in the order of ids. The caller frees `polls->poll` by
 * poll_free, also after an error. */
enum conclave_code open_polls_begin(struct open_polls *polls, struct kv_transaction *transaction,
                                    const struct member *member) MUST_USE;

/* Loads the next open poll. Skips those in which nobody can vote: imported minutes, and hidden
 * polls after a close. Returns NOT_FOUND at the end. */
enum conclave_code open_polls_next(struct open_polls *polls) MUST_USE;

/* Sets `waits` to whether the current poll waits for the member's ballot: the member is on its
 * roll, has no ballot in it, and can sign one. In the second round of a sealed poll, the member has
 * a first ballot and no second one. */
enum conclave_code open_polls_waits(struct open_polls *polls, bool *waits) MUST_USE;

#endif
