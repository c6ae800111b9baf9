/* See review_roll.h. */
#include "governance/track/review/review_roll.h"

#include "governance/group/group.h"
#include "governance/member/affiliation.h"
#include "governance/track/review/review.h"

#define REVIEW_ROLL_VERSION 1u

#define ROW_FIELDS(FIELD)   \
    FIELD(U32, member)      \
    FIELD(U32, weight)      \
    FIELD(U32, affiliation) \
    FIELD(U64, groups)      \
    FIELD(U8, verdict)
RECORD_FUNCTIONS(review_row, ROW_FIELDS)

_Static_assert(REVIEW_RULE_GROUPS <= 64, "each group has a bit in review_row.groups");

void review_roll_begin(const struct machine_context *context, struct review_roll *roll)
{
    roll->moment = affiliation_moment(context);
    memset(roll->seats, 0, sizeof roll->seats);
    roll->count = 0;
}

static void roll_key(struct key *key, uint32_t proposal, uint8_t step)
{
    key_of_u32(key, KEY_REVIEW_ROLL, proposal);
    key_u8(key, step);
}

enum conclave_code review_roll_load(struct kv_transaction *transaction, uint32_t proposal,
                                    uint8_t step, struct review_roll *roll)
{
    struct key key;
    struct slice value;
    roll_key(&key, proposal, step);
    enum conclave_code code = store_get_known(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    roll->moment = decode_u64(&decoder);
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        roll->seats[i] = decode_u32(&decoder);
    }
    uint32_t count = decode_u32(&decoder);
    for (roll->count = 0; roll->count < count && roll->count < REVIEW_ROLL_ROWS; roll->count++) {
        review_row_decode(&decoder, &roll->rows[roll->count]);
    }
    bool whole = decoder_done(&decoder) && version == REVIEW_ROLL_VERSION && roll->count == count;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code review_roll_save(struct machine_context *context, uint32_t proposal,
                                    uint8_t step, const struct review_roll *roll)
{
    struct key key;
    struct buffer *record = record_begin(context, REVIEW_ROLL_VERSION);
    encode_u64(record, roll->moment);
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        encode_u32(record, roll->seats[i]);
    }
    encode_u32(record, roll->count);
    for (uint32_t i = 0; i < roll->count; i++) {
        review_row_encode(record, &roll->rows[i]);
    }
    roll_key(&key, proposal, step);
    return store_put(context->transaction, &key, record);
}

struct review_row *review_roll_find(struct review_roll *roll, uint32_t member)
{
    for (uint32_t i = 0; i < roll->count; i++) {
        if (roll->rows[i].member == member) {
            return &roll->rows[i];
        }
    }
    return NULL;
}

static bool comes_before(const struct review_row *one, const struct review_row *other)
{
    return one->affiliation != other->affiliation ? one->affiliation < other->affiliation
                                                  : one->member < other->member;
}

enum conclave_code review_roll_add(struct kv_transaction *transaction, uint64_t now_ms,
                                   const struct review_rule *rule, const struct member *member,
                                   struct review_roll *roll)
{
    struct affiliation affiliation;
    if (roll->count == REVIEW_ROLL_ROWS) {
        return CONCLAVE_LIMIT_REACHED;
    }
    enum conclave_code code =
        affiliation_load(transaction, member->number, roll->moment, &affiliation);
    struct review_row row = {.member = member->number,
                             .weight = member->weight,
                             .affiliation = code == CONCLAVE_OK ? affiliation.number : 0};
    for (uint32_t i = 0; code == CONCLAVE_OK && i < rule->group_count; i++) {
        const struct labels group = {.count = 1, .items = {rule->groups[i]}};
        bool holds = false;
        code = groups_include(transaction, &group, member, now_ms, &holds);
        row.groups |= (uint64_t)holds << i;
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint32_t place = roll->count++;
    for (; place > 0 && comes_before(&row, &roll->rows[place - 1]); place--) {
        roll->rows[place] = roll->rows[place - 1];
    }
    roll->rows[place] = row;
    return CONCLAVE_OK;
}

/* Sums the rows of a group whose verdict is one of the bits in `verdicts`. */
static uint64_t sum(const struct review_roll *roll, unsigned verdicts, uint32_t group,
                    enum condition_unit unit)
{
    const struct review_row *last = NULL;
    uint64_t total = 0;
    for (const struct review_row *row = roll->rows; row < roll->rows + roll->count; row++) {
        if ((verdicts >> (row->verdict & 3u) & 1u) == 0 ||
            (group != REVIEW_ROLL_WHOLE && (row->groups >> group & 1u) == 0)) {
            continue;
        }
        bool is_known = last != NULL && last->affiliation == row->affiliation;
        total += unit == CONDITION_WEIGHT ? row->weight
                                          : (unit == CONDITION_HEADS || !is_known ? 1u : 0u);
        last = row;
    }
    return total;
}

uint64_t review_roll_measure(const struct review_roll *roll, enum condition_measure measure,
                             uint32_t group, enum condition_unit unit)
{
    const unsigned approve = 1u << REVIEW_APPROVE;
    const unsigned object = 1u << REVIEW_OBJECT;
    if (measure == MEASURE_APPROVE || measure == MEASURE_OBJECT) {
        return sum(roll, measure == MEASURE_APPROVE ? approve : object, group, unit);
    }
    uint64_t all = sum(roll, 1u | approve | object, group, unit);
    if (measure == MEASURE_MISSING) {
        return all - sum(roll, approve | object, group, unit);
    }
    return measure == MEASURE_SEATS && roll->seats[group] > all ? roll->seats[group] : all;
}
