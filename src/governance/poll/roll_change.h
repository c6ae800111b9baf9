/* Changes of members who are on the roll of an open poll. They do not change the frozen roll, but
 * the decision lists them. */
#ifndef GOVERNANCE_ROLL_CHANGE_H
#define GOVERNANCE_ROLL_CHANGE_H

#include "governance/poll/poll.h"

/* The numbers of changes that are kept for one roll. Joins and new links are counted apart, because
 * a group's first poll has hundreds, which must not hide a dispute or a revocation. An officer
 * must not crowd out the traces of a theft either. So a roll lists one new link for each member,
 * and disputes and recoveries take places of joins once the others are gone. */
#define ROLL_CHANGES_MAX 100u
#define ROLL_JOINS_MAX   1000u

/* The most lookups of a member on a roll in one command or timer. Without a limit, changing 1,000
 * members while 1,024 polls are open would take a million. Changes beyond the limit are not noted
 * in the polls, but the notices still list them. */
#define ROLL_LOOKUPS_MAX 8192u

enum roll_change_kind {
    ROLL_CHANGE_SUSPENDED = 1,
    ROLL_CHANGE_RETIRED,
    ROLL_CHANGE_ACTIVE,
    ROLL_CHANGE_WEIGHT,
    ROLL_CHANGE_CLASSES,
    ROLL_CHANGE_ROLES,
    ROLL_CHANGE_REVOKED,
    ROLL_CHANGE_APPLICANT,
    ROLL_CHANGE_HISTORIC,
    ROLL_CHANGE_JOINED,
    ROLL_CHANGE_REINVITED,
    ROLL_CHANGE_DISPUTED,
    ROLL_CHANGE_RECOVERED
};

/* The changes that one command made to one member. */
struct roll_change_set {
    uint32_t count;
    enum roll_change_kind kinds[4];
};

void roll_change_add(struct roll_change_set *set, enum roll_change_kind kind);

/* Records the changes for every roll of an open poll that has the member. */
enum conclave_code roll_change_note(struct machine_context *context, uint32_t member,
                                    const struct roll_change_set *set) MUST_USE;

/* Records one change that leaves the member's place on rolls as it is, such as a join. */
enum conclave_code roll_change_tell(struct machine_context *context, uint32_t member,
                                    enum roll_change_kind kind) MUST_USE;

/* Stores in a closing poll how many changes its roll has had so far. If other polls share the roll,
 * later changes concern only them. */
enum conclave_code roll_change_end(struct machine_context *context, struct poll *poll) MUST_USE;

struct roll_change {
    uint32_t member;
    enum roll_change_kind kind;
    uint64_t index;
};

/* Reads the next change of a roll and advances `*sequence`, which is 0 at first. Returns NOT_FOUND
 * after the last. Only the first poll.roll_changes changes concern the poll. */
enum conclave_code roll_change_next(struct kv_transaction *transaction, uint32_t roll,
                                    uint32_t *sequence, struct roll_change *change) MUST_USE;

const char *roll_change_name(enum roll_change_kind kind);

#endif
