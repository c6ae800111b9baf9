/* Finds the shortest way that the constitution has to remove a member, or to fill a seat. A way
 * that the member at fault could block does not count. */
#ifndef GOVERNANCE_REMEDY_H
#define GOVERNANCE_REMEDY_H

#include "governance/group/power.h"
#include "governance/member/member.h"

struct remedy {
    enum remedy_way {
        REMEDY_NONE,
        REMEDY_POWER,  /* the member can do it alone */
        REMEDY_FIXED,  /* a track has it as its fixed effect on `$member` */
        REMEDY_WRITTEN /* a track lets its authors write the effect */
    } way;
    struct slice track; /* points into the store */
    uint64_t time_ms;   /* how long the track takes if no step ends early */
};

/* What is to be done: a member is to be removed, or else a group needs another holder. */
struct remedy_goal {
    const struct member *leaver; /* NULL: none */
    bool is_silent;              /* the leaver will cast no ballot, and so not a no either */
    uint32_t others_silent;      /* further members who will cast none */
    struct slice group;          /* empty if there is a leaver */
};

/* Finds a way to the goal that is open to `member`. */
enum conclave_code remedy_find(struct kv_transaction *transaction, const struct member *member,
                               const struct remedy_goal *goal, uint64_t now_ms,
                               struct remedy *remedy) MUST_USE;

/* Sets `reach` if one of the packed effects of a proposal would reach the goal. */
enum conclave_code remedy_effects_reach(struct slice packed, const struct remedy_goal *goal,
                                        bool *reach) MUST_USE;

/* Sets `blocks` to whether one voter can fail a vote on the track that may use this power, or else
 * on the amending track: by not voting if `is_silent`, and otherwise also by a no. */
enum conclave_code remedy_one_blocks(struct kv_transaction *transaction, enum power power,
                                     bool is_silent, bool *blocks) MUST_USE;

#endif
