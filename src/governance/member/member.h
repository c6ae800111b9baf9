/* The records of members. roster/member_change.h admits and changes them, and governance/membership
 * has the commands. */
#ifndef GOVERNANCE_MEMBER_H
#define GOVERNANCE_MEMBER_H

#include "governance/state/labels.h"

#define MEMBER_KEY_BYTES 32u

enum member_kind {
    MEMBER_MODEL = 1,
    MEMBER_PERSON = 2,
    MEMBER_SERVICE = 3
};
enum member_status {
    MEMBER_ACTIVE = 1,
    MEMBER_SUSPENDED = 2,
    MEMBER_RETIRED = 3,
    MEMBER_REVOKED = 4, /* its keys were revoked, and it cannot get new ones */
    /* From STATE_VERSION_4 on: */
    MEMBER_APPLICANT = 5, /* applies for membership (applicant.h) */
    MEMBER_HISTORIC = 6,  /* author of imported ballots, who can vote only in imported polls */
    /* From STATE_VERSION_5 on: */
    MEMBER_TRUSTEE = 7 /* see trustee/trustee.h; this status never changes */
};

/* A member, as stored. The slices point into the record. */
struct member {
    uint32_t number; /* from 1, in the order of admission */
    struct slice id;
    struct slice name;
    enum member_kind kind;
    enum member_status status;
    uint8_t public_key[MEMBER_KEY_BYTES]; /* the oldest key in force, or a revoked key */
    uint32_t keys;                        /* number of device keys that the member has or has had */
    uint64_t key_index;                   /* log index from which `public_key` is valid */
    uint32_t weight;                      /* 1..LIMIT_WEIGHT */
    uint32_t class_set; /* the number under which `classes` is stored (state/labels.h) */
    struct labels classes;
    struct labels roles;
    uint64_t index; /* index of the log entry that admitted the member */
    uint64_t time_ms;
    struct slice model; /* name of the member's AI model; empty: unknown. From STATE_VERSION_4 on */
    /* From STATE_VERSION_5 on (invitation.h). Before the join, `keys` is 0 and `public_key` is
     * auth_dummy_key, so nothing verifies as the member's signature. */
    bool invited;       /* the member came by an invitation */
    bool disputed;      /* a link has signed member.dispute; the join resets it */
    uint64_t joined_ms; /* when an invited member got the first device key */
    /* From STATE_VERSION_6 on. */
    struct slice specialization;
    uint8_t hours; /* a week; 0: not stated */
};

static inline bool member_has_joined(const struct member *member)
{
    return member->keys > 0;
}

const char *member_kind_name(enum member_kind kind);
const char *member_status_name(enum member_status status);

/* Return the value with this name, or 0. */
int member_kind_from_name(struct slice name);
int member_status_from_name(struct slice name);

bool member_is_active_chair(const struct member *member);

/* Returns whether the member has the role `operator`, which gives the power `nodes` while there is
 * no constitution. An operator is active or, to be on no poll's roll, an applicant. */
bool member_is_operator(const struct member *member, uint32_t state_version);

/* Returns whether the member has this class or role. */
bool member_has_label(const struct member *member, struct slice label);

/* Returns whether the member's status allows a place in a group: active or suspended. */
bool member_may_hold(const struct member *member);

/* Returns whether the member may submit proposals, comment and own tasks. */
bool member_contributes(const struct member *member);

/* Returns the roles that follow from the member's status and own roles. Under a constitution
 * (`bound`) nobody has ROLE_CHAIR. A trustee has ROLE_TRUSTEE even if it is not in service. */
role_set member_roles(const struct member *member, bool bound);

/* Finds the number of the member with this id, or returns NOT_FOUND. Sets `key_ended` if a key of
 * the member was replaced, removed or revoked. */
enum conclave_code member_find(struct kv_transaction *transaction, struct slice id,
                               uint32_t *number, bool *key_ended) MUST_USE;

/* Decodes the value of a MEMBER_ID key. Returns CORRUPT if it is invalid. */
enum conclave_code member_find_decode(struct slice value, uint32_t *number, bool *key_ended)
    MUST_USE;

/* Loads a member that must exist. Returns CORRUPT if it does not. The slices point into the
 * store. */
enum conclave_code member_load(struct kv_transaction *transaction, uint32_t number,
                               struct member *member) MUST_USE;

/* Loads a member, with the slices in `copy`, so that they stay valid after writes. The caller has
 * initialised `copy`. */
enum conclave_code member_load_copy(struct kv_transaction *transaction, uint32_t number,
                                    struct buffer *copy, struct member *member) MUST_USE;

/* Loads the member with this id, with the slices in `copy`. Refuses an unknown id with
 * UNKNOWN_MEMBER, and a trustee with BAD_VALUE. */
enum conclave_code member_named(struct machine_context *context, struct slice id,
                                struct buffer *copy, struct member *member) MUST_USE;

/* Refuses an id as member_named does, for callers that need no record. */
enum conclave_code member_check_named(struct machine_context *context, struct slice id) MUST_USE;

/* Refuses a new member whose id or key is taken. */
enum conclave_code member_check_free(struct machine_context *context, const struct member *member)
    MUST_USE;

/* Writes the member's record. The slices must not point into the store. */
enum conclave_code member_save(struct machine_context *context, const struct member *member)
    MUST_USE;

/* Write the entries by which a member is found: by its id, and by each of its public keys. */
enum conclave_code member_save_id(struct machine_context *context, const struct member *member,
                                  bool key_ended) MUST_USE;
enum conclave_code member_save_key(struct machine_context *context, uint32_t number,
                                   const uint8_t public_key[MEMBER_KEY_BYTES]) MUST_USE;

/* Refuses a change that leaves the cluster without an active chair, with LAST_CHAIR, or that makes
 * a chair of somebody who has not joined. Refuses nothing under a constitution. */
enum conclave_code member_check_chairs(struct machine_context *context, const struct member *before,
                                       const struct member *after) MUST_USE;

/* Decodes a member's record. Returns CORRUPT if it is invalid. */
enum conclave_code member_decode(struct slice record, struct member *member) MUST_USE;

#endif
