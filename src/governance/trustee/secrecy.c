/* See secrecy.h. */
#include "governance/trustee/secrecy.h"

#include "common/base/state_version.h"
#include "governance/member/member_table.h"

#define SECRECY_VERSION 1u

/* The record exists once trustees have been named. It stops changing when `has_begun` is set. */
struct secrecy {
    uint8_t has_begun; /* the condition held before the latest change */
    uint8_t has_trustees;
    /* The active members: their number, and the sums of their weights and squared weights. */
    uint32_t voters;
    uint64_t weight, squares_high, squares_low;
    /* The log entry of the latest change, and its part. */
    uint64_t index;
    uint8_t part_kind;
    uint32_t part_number;
};

#define SECRECY_RECORD(FIELD) \
    FIELD(U8, has_begun)      \
    FIELD(U8, has_trustees)   \
    FIELD(U32, voters)        \
    FIELD(U64, weight)        \
    FIELD(U64, squares_high)  \
    FIELD(U64, squares_low)   \
    FIELD(U64, index)         \
    FIELD(U8, part_kind)      \
    FIELD(U32, part_number)
RECORD_FUNCTIONS(secrecy, SECRECY_RECORD)

__extension__ typedef unsigned __int128 wide;

static wide squares_of(const struct secrecy *secrecy)
{
    return (wide)secrecy->squares_high << 64 | secrecy->squares_low;
}

static void count_voter(struct secrecy *secrecy, uint64_t weight, bool joins)
{
    const wide square = (wide)weight * weight;
    const wide squares = joins ? squares_of(secrecy) + square : squares_of(secrecy) - square;
    secrecy->voters = joins ? secrecy->voters + 1 : secrecy->voters - 1;
    secrecy->weight = joins ? secrecy->weight + weight : secrecy->weight - weight;
    secrecy->squares_high = (uint64_t)(squares >> 64);
    secrecy->squares_low = (uint64_t)squares;
}

/* The weights are equal exactly if their variance is zero, which the sums show without a scan. */
static bool is_possible(const struct secrecy *secrecy)
{
    return secrecy->has_trustees != 0 && secrecy->voters >= LIMIT_SECRET_LEAST &&
           secrecy->voters <= LIMIT_HIDDEN_ROLL &&
           squares_of(secrecy) * secrecy->voters == (wide)secrecy->weight * secrecy->weight;
}

static enum conclave_code load(struct kv_transaction *transaction, struct secrecy *secrecy)
{
    struct key key;
    struct slice value;
    *secrecy = (struct secrecy){0};
    key_begin(&key, KEY_SECRECY);
    TRY(store_get(transaction, &key, &value));
    return secrecy_unpack(value, SECRECY_VERSION, secrecy);
}

/* Stores `after`. The first change of a part judges the state that the previous part has left, so
 * commands that change no member, such as ballots, do no work for this record. */
static enum conclave_code save(struct machine_context *context, const struct secrecy *before,
                               struct secrecy *after)
{
    const struct part part = context->parts != nullptr ? context->parts->current : (struct part){0};
    const bool is_same_part = before->index == context->index && before->part_kind == part.kind &&
                              before->part_number == part.number;
    after->has_begun = !is_same_part && is_possible(before);
    after->index = context->index;
    after->part_kind = (uint8_t)part.kind;
    after->part_number = part.number;
    struct key key;
    struct buffer *record = record_begin(context, SECRECY_VERSION);
    secrecy_encode(record, after);
    key_begin(&key, KEY_SECRECY);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code count_all(struct kv_transaction *transaction, struct secrecy *secrecy)
{
    struct member_rows rows;
    enum conclave_code code;
    for (uint32_t place = 0; (code = member_table_read(transaction, place, &rows)) == CONCLAVE_OK;
         place++) {
        for (uint32_t i = 0; i < rows.count; i++) {
            if (rows.rows[i].active) {
                count_voter(secrecy, rows.rows[i].weight, true);
            }
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code secrecy_follow_trustees(struct machine_context *context, bool are_named)
{
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    struct secrecy before;
    const enum conclave_code code = load(context->transaction, &before);
    if (store_failed(code)) {
        return code;
    }
    if (before.has_begun != 0 || before.has_trustees == are_named) {
        return CONCLAVE_OK;
    }
    struct secrecy after = before;
    after.has_trustees = are_named;
    if (code == CONCLAVE_NOT_FOUND) {
        TRY(count_all(context->transaction, &after));
    }
    return save(context, &before, &after);
}

enum conclave_code secrecy_follow_member(struct machine_context *context,
                                         const struct member *before, const struct member *after)
{
    const uint32_t old_weight =
        before != nullptr && before->status == MEMBER_ACTIVE ? before->weight : 0;
    const uint32_t new_weight = after->status == MEMBER_ACTIVE ? after->weight : 0;
    if (context->head.state_version < STATE_VERSION_8 || old_weight == new_weight) {
        return CONCLAVE_OK;
    }
    struct secrecy stored;
    const enum conclave_code code = load(context->transaction, &stored);
    if (code != CONCLAVE_OK || stored.has_begun != 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct secrecy changed = stored;
    if (old_weight > 0) {
        count_voter(&changed, old_weight, false);
    }
    if (new_weight > 0) {
        count_voter(&changed, new_weight, true);
    }
    return save(context, &stored, &changed);
}

enum conclave_code secrecy_has_begun(struct kv_transaction *transaction, bool *has_begun)
{
    struct secrecy secrecy;
    const enum conclave_code code = load(transaction, &secrecy);
    *has_begun = secrecy.has_begun != 0 || is_possible(&secrecy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
