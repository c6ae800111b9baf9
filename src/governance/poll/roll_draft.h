/* Makes the roll of a new poll in two steps. First the roll is drafted from the current members, so
 * that a poll that can never work is refused before anything is written. Then the draft is
 * stored. */
#ifndef GOVERNANCE_ROLL_DRAFT_H
#define GOVERNANCE_ROLL_DRAFT_H

#include "governance/poll/roll.h"
#include "governance/poll/roll_voting.h"

struct roll_draft {
    struct buffer voters; /* packed as in the chunks of a roll */
    uint32_t veto_bytes;  /* size of a voter's veto mask */
    uint32_t expert_bytes;
    struct buffer groups;      /* under a constitution: the voters by group (roll_groups.h) */
    struct roll_voting voting; /* under a constitution */
    bool any_status;           /* also include members who are not active (roll_ignores_status) */
};

void roll_draft_open(struct roll_draft *draft);
void roll_draft_close(struct roll_draft *draft);

/* Drafts the roll, and sets its sums in `poll`. The caller has set the poll's electorate, veto
 * classes and domains. If an earlier poll has the same roll, sets poll->roll and leaves the draft
 * empty. Under a constitution it can narrow the electorate or refuse it (roll_voting_find). Writes
 * nothing. */
enum conclave_code roll_draft_make(struct machine_context *context, struct poll *poll,
                                   struct roll_draft *draft) MUST_USE;

/* Passes all voters of a drafted roll to `visit`, without their masks. */
enum conclave_code roll_draft_visit(struct kv_transaction *transaction, const struct poll *poll,
                                    const struct roll_draft *draft, roll_visit *visit,
                                    void *context) MUST_USE;

/* Stores the draft as the poll's roll, and records that the roll has one more open poll. The poll
 * has its number now, and its slices must not point into the store. */
enum conclave_code roll_draft_write(struct machine_context *context, const struct poll *poll,
                                    const struct roll_draft *draft) MUST_USE;

#endif
