/* The box of a hidden poll: the last encrypted ballot of each member in the present round.
 *
 * A sealed ballot leaves the box when it is opened. A secret one stays for ever, so that anybody
 * can check the count. */
#ifndef GOVERNANCE_BOX_H
#define GOVERNANCE_BOX_H

#include "governance/poll/ballot_count.h"

/* The slices point into the store, or into the command. */
struct box_ballot {
    uint8_t number; /* as the member has numbered it in this round */
    uint32_t count; /* of the member's ballots in the poll, with this one */
    uint64_t index; /* log index of its command */
    uint32_t position;
    uint64_t time_ms;
    uint64_t claimed_at_ms; /* SCHEMA_ABSENT: the command has none */
    /* The member's kind and model when it was cast. They decide whether its `by` is valid, so that
     * no officer can make a sealed ballot void by changing them. */
    uint8_t kind;
    struct slice model;
    struct slice hidden;
};

/* Returns NOT_FOUND if the box has no ballot of the member. */
enum conclave_code box_load(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                            struct box_ballot *ballot) MUST_USE;
enum conclave_code box_decode(struct slice record, struct box_ballot *ballot) MUST_USE;
enum conclave_code box_save(struct machine_context *context, uint32_t poll, uint32_t member,
                            const struct box_ballot *ballot) MUST_USE;
enum conclave_code box_remove(struct kv_transaction *transaction, uint32_t poll, uint32_t member)
    MUST_USE;

/* Sets `ballot` to one without answers that has the place and times of `boxed`. */
void box_begin_ballot(const struct box_ballot *boxed, const struct poll *poll,
                      struct ballot *ballot);

/* Scan the box in the order of member numbers, from the first one above `after`. box_next returns
 * NOT_FOUND at the end. `ballot` may be NULL. */
void box_scan(struct scan *scan, uint32_t poll, uint32_t after);
enum conclave_code box_next(struct kv_transaction *transaction, struct scan *scan, uint32_t *member,
                            struct box_ballot *ballot) MUST_USE;

enum conclave_code box_is_empty(struct kv_transaction *transaction, uint32_t poll, bool *empty)
    MUST_USE;

/* Counts a member's ballot as void. In the first round, this leaves the member without a ballot. */
enum conclave_code box_make_void(struct machine_context *context, struct poll *poll,
                                 const struct roll_voter *voter, enum refusal_reason reason)
    MUST_USE;

/* Loads the name of the refusal that made a member's ballot void. It is empty if none did. */
enum conclave_code box_load_void(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                                 struct slice *name) MUST_USE;

#endif
