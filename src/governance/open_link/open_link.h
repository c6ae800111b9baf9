/* Open links, and the requests to join that they sign (docs/guides/INVITATIONS.md).
 *
 * An open link is a key whose secret is public. It signs only member.ask. Whoever asks is no member
 * and has no rights, until an officer answers. Links and requests are never removed, so that their
 * holders can learn what became of them, and so that neither a key nor an id is used twice.
 *
 * open_link.c        the records
 * open_link_apply.c  link.open, link.close, member.ask and member.answer
 */
#ifndef GOVERNANCE_OPEN_LINK_H
#define GOVERNANCE_OPEN_LINK_H

#include "governance/member/member.h"

#define ASK_ID_BYTES (sizeof "m-0123456789ab" - 1)
#define ASK_LASTS_MS (UINT64_C(30) * 24 * 3600 * 1000)

/* The records hold copies of their texts, so they stay valid after writes. */
struct open_link {
    uint32_t number; /* from 1 */
    uint8_t key[MEMBER_KEY_BYTES];
    uint32_t officer; /* member number */
    uint64_t time_ms;
    uint64_t until_ms;
    uint32_t most;
    uint32_t asked;
    uint8_t closed;    /* 0, or one of the two values below */
    uint8_t name_size; /* 0: no name */
    char name[LIMIT_NAME_BYTES];
};

#define OPEN_LINK_SHUT    1u
#define OPEN_LINK_EMPTIED 2u /* its requests were refused too */

enum open_link_state {
    OPEN_LINK_OPEN,
    OPEN_LINK_FULL,
    OPEN_LINK_EXPIRED,
    OPEN_LINK_CLOSED,
    OPEN_LINK_POWERLESS
};

struct ask {
    char id[ASK_ID_BYTES];
    uint8_t key[MEMBER_KEY_BYTES];
    uint32_t link;
    uint64_t time_ms;
    uint8_t answered;
    uint8_t name_size;
    char name[LIMIT_NAME_BYTES];
};

static inline struct slice ask_id(const struct ask *ask)
{
    return slice_of(ask->id, sizeof ask->id);
}

static inline bool ask_waits(const struct ask *ask, uint64_t now_ms)
{
    return !ask->answered && now_ms <= ask->time_ms + ASK_LASTS_MS;
}

/* Sets `may` to whether the member has the power `register` or `membership`. */
enum conclave_code open_link_is_officer(struct kv_transaction *transaction,
                                        const struct member *member, uint64_t now_ms, bool *may)
    MUST_USE;

const char *open_link_state_name(enum open_link_state state);
enum conclave_code open_link_state(struct kv_transaction *transaction, const struct open_link *link,
                                   uint64_t now_ms, enum open_link_state *state) MUST_USE;

/* Reads the number of the latest link, or 0. */
enum conclave_code open_link_latest(struct kv_transaction *transaction, uint32_t *number) MUST_USE;

/* Loads a link that must exist. */
enum conclave_code open_link_load(struct kv_transaction *transaction, uint32_t number,
                                  struct open_link *link) MUST_USE;

/* Load the link or the request with this public key, or the request with this id. Return NOT_FOUND
 * if there is none. */
enum conclave_code open_link_find(struct kv_transaction *transaction,
                                  const uint8_t key[MEMBER_KEY_BYTES], struct open_link *link)
    MUST_USE;
enum conclave_code ask_find(struct kv_transaction *transaction, const uint8_t key[MEMBER_KEY_BYTES],
                            struct ask *ask) MUST_USE;
enum conclave_code ask_load(struct kv_transaction *transaction, struct slice id, struct ask *ask)
    MUST_USE;

/* Loads the request that was the link's `place`-th, counted from 0. It must exist. */
enum conclave_code ask_load_of(struct kv_transaction *transaction, const struct open_link *link,
                               uint32_t place, struct ask *ask) MUST_USE;

/* Stores a new link, and gives it its number. */
enum conclave_code open_link_insert(struct machine_context *context, struct open_link *link)
    MUST_USE;
enum conclave_code open_link_save(struct machine_context *context, const struct open_link *link)
    MUST_USE;

/* Stores a new request, and counts it in its link. */
enum conclave_code ask_insert(struct machine_context *context, struct open_link *link,
                              const struct ask *ask) MUST_USE;

/* Marks a request that waits as answered. */
enum conclave_code ask_settle(struct machine_context *context, struct ask *ask) MUST_USE;

/* Start a scan of the requests that wait, the oldest first, and read the next. `after` may be NULL.
 * ask_next returns NOT_FOUND at the end. */
void ask_scan(struct scan *scan, uint64_t now_ms, const struct ask *after);
enum conclave_code ask_next(struct kv_transaction *transaction, struct scan *scan, struct ask *ask)
    MUST_USE;

#endif
