/* Finds members by an id in any letter case, as people type it.
 *
 * Ids are stored and compared exactly, so a cluster can have both pell and Pell. The search needs
 * no index of its own. It alternates between the sorted ids and the sorted spellings of the wanted
 * id, and skips ahead in each (a leapfrog join). So it usually takes a few seeks, however many
 * members there are. */
#ifndef GOVERNANCE_MEMBER_SPELLING_H
#define GOVERNANCE_MEMBER_SPELLING_H

#include "governance/member/member.h"

#define MEMBER_SPELLINGS_MAX 8u

struct member_spellings {
    uint32_t members[MEMBER_SPELLINGS_MAX]; /* member numbers, sorted by the members' ids */
    uint32_t count;
    bool more; /* the search ended at one of its limits, so there may be others */
};

/* Finds the members whose id equals `id` if letter case is ignored. From STATE_VERSION_5 on, the
 * result decides whom a comment mentions, so the limits of the search must never change. */
enum conclave_code member_spellings_find(struct kv_transaction *transaction, struct slice id,
                                         struct member_spellings *found) MUST_USE;

/* Returns whether the spellings name exactly one member. */
static inline bool member_spellings_unique(const struct member_spellings *found)
{
    return found->count == 1 && !found->more;
}

/* Appends the ids for a message: "Pell or pell". */
enum conclave_code member_spellings_write(struct kv_transaction *transaction,
                                          const struct member_spellings *found, struct buffer *text)
    MUST_USE;

#endif
