/* The invitations of members who have not joined (docs/reference/PROTOCOL.md, "Invitations").
 *
 * member.invite admits a member without a device key, and issues a link (access_key.h). With the
 * link, member.join adds the first device key. The inviter has seen the link's secret. So a join
 * waits for member.confirm by a second officer if the cluster wants that for all joins, or if it
 * would give more than the inviter could: an office, or a vote after an invitation by `register`.
 */
#ifndef GOVERNANCE_INVITATION_H
#define GOVERNANCE_INVITATION_H

#include "governance/member/access_key.h"

struct invitation {
    uint32_t member;
    uint32_t inviter;
    uint8_t link[MEMBER_KEY_BYTES];
    uint64_t until_ms;
    uint8_t by_register; /* 1: the inviter had only the power `register` */
    /* A join that waits for member.confirm. Its device key has an access key's record meanwhile. */
    uint8_t waits;
    uint8_t device[MEMBER_KEY_BYTES];
    char name[LIMIT_NAME_BYTES]; /* the member's corrected name */
    size_t name_size;            /* 0: the name stays */
};

/* The cluster's setting, and its count. */
struct joining {
    uint8_t confirm;  /* `confirm_joins` */
    uint32_t invited; /* members with an invitation */
    uint32_t active;  /* how many of them are active */
    uint32_t applicants;
    /* The chair who has turned `confirm` off, or 0, and the number of members at that time. */
    uint32_t off_by;
    uint32_t off_members;
};

/* Returns whether the joins of the first `off_members` members still wait, although `confirm` is
 * off. They do until a second chair turns it off too. Otherwise one chair could turn it off, take
 * the seats, and turn it on again. */
static inline bool joining_needs_second_chair(const struct joining *joining,
                                              const struct machine_head *head)
{
    return joining->off_by != 0 && head->constitution == 0 && head->active_chairs > 1;
}

enum conclave_code joining_load(struct kv_transaction *transaction, struct joining *joining)
    MUST_USE;

/* Sets `confirm_joins`, and sends the event if that changes anything. `chair` is the author of a
 * cluster.set, or 0 for a constitution. */
enum conclave_code joining_set_confirm(struct machine_context *context, bool confirm,
                                       uint32_t chair) MUST_USE;

/* Keeps `active` and `applicants` in step with a changed member. `before` is NULL for a new one. */
enum conclave_code joining_follow(struct machine_context *context, const struct member *before,
                                  const struct member *after) MUST_USE;

/* Returns NOT_FOUND if the member was never invited, has joined, or was revoked. */
enum conclave_code invitation_load(struct kv_transaction *transaction, uint32_t member,
                                   struct invitation *invitation) MUST_USE;

/* Stores a new or changed invitation. */
enum conclave_code invitation_save(struct machine_context *context,
                                   const struct invitation *invitation) MUST_USE;

/* Removes the member's invitation, if there is one. Ends its link and its waiting key with `how`,
 * unless they have ended. */
enum conclave_code invitation_end(struct machine_context *context, uint32_t member,
                                  enum member_key_end how) MUST_USE;

#endif
