/* See review_roll.h. */
#include "governance/workflow/review/review_roll.h"

#include "governance/group/group.h"
#include "governance/member/affiliation.h"
#include "governance/member/out.h"
#include "governance/run/workflow_run.h"
#include "governance/workflow/review/review.h"

#define REVIEW_ROLL_VERSION 1u

#define ROW_FIELDS(FIELD)   \
    FIELD(U32, member)      \
    FIELD(U32, weight)      \
    FIELD(U32, affiliation) \
    FIELD(U64, groups)      \
    FIELD(U8, verdict)
RECORD_FUNCTIONS(review_row, ROW_FIELDS)

static_assert(REVIEW_RULE_GROUPS <= 64, "each group has a bit in review_row.groups");

void review_roll_begin(const struct machine_context *context, bool is_frozen,
                       struct review_roll *roll)
{
    roll->moment = affiliation_moment(context);
    roll->is_frozen = is_frozen;
    memset(roll->sums, 0, sizeof roll->sums);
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
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    roll->moment = decode_u64(&decoder);
    roll->is_frozen = decode_u8(&decoder) != 0;
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        roll->seats[i] = decode_u32(&decoder);
        for (uint32_t unit = 0; !roll->is_frozen && unit <= CONDITION_AFFILIATIONS; unit++) {
            roll->sums[i][0][unit] = decode_u64(&decoder);
            roll->sums[i][1][unit] = decode_u64(&decoder);
        }
    }
    uint32_t count = decode_u32(&decoder);
    for (roll->count = 0; roll->count < count && roll->count < REVIEW_ROLL_ROWS; roll->count++) {
        review_row_decode(&decoder, &roll->rows[roll->count]);
    }
    bool whole = decoder_done(&decoder) && version == REVIEW_ROLL_VERSION && roll->count == count;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code review_roll_load_counted(struct kv_transaction *transaction, uint32_t proposal,
                                            uint8_t step, struct review_roll *roll)
{
    uint32_t kept = 0;
    TRY(review_roll_load(transaction, proposal, step, roll));
    for (uint32_t i = 0; i < roll->count; i++) {
        bool is_out = false;
        if (roll->rows[i].verdict != REVIEW_APPROVE) {
            TRY(member_is_out(transaction, roll->rows[i].member, &is_out));
        }
        if (!is_out) {
            roll->rows[kept++] = roll->rows[i];
        }
    }
    roll->count = kept;
    return CONCLAVE_OK;
}

enum conclave_code review_roll_save(struct machine_context *context, uint32_t proposal,
                                    uint8_t step, const struct review_roll *roll)
{
    struct key key;
    struct buffer *record = record_begin(context, REVIEW_ROLL_VERSION);
    encode_u64(record, roll->moment);
    encode_u8(record, roll->is_frozen);
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        encode_u32(record, roll->seats[i]);
        for (uint32_t unit = 0; !roll->is_frozen && unit <= CONDITION_AFFILIATIONS; unit++) {
            encode_u64(record, roll->sums[i][0][unit]);
            encode_u64(record, roll->sums[i][1][unit]);
        }
    }
    encode_u32(record, roll->count);
    for (uint32_t i = 0; i < roll->count; i++) {
        review_row_encode(record, &roll->rows[i]);
    }
    roll_key(&key, proposal, step);
    return store_put(context->transaction, &key, record);
}

/* Makes the row of a member who enters the roll now. As in a vote, the member does not count in a
 * group that has no say. */
static enum conclave_code make_row(const struct machine_context *context,
                                   const struct review_rule *rule, const struct member *member,
                                   uint64_t moment, struct review_row *row)
{
    struct affiliation affiliation;
    TRY(affiliation_load(context->transaction, member->number, moment, &affiliation));
    *row = (struct review_row){
        .member = member->number, .weight = member->weight, .affiliation = affiliation.number};
    for (uint32_t i = 0; i < rule->group_count; i++) {
        const struct labels group = {.count = 1, .items = {rule->groups[i]}};
        bool has_say = false;
        bool holds = false;
        TRY(groups_include(context->transaction, &group, member, context->head.time_ms, &holds));
        if (holds) {
            TRY(group_has_say(context, rule->groups[i], rule->body, &has_say));
        }
        row->groups |= (uint64_t)has_say << i;
    }
    return CONCLAVE_OK;
}

static bool is_in_group(const struct review_row *row, uint32_t group)
{
    return group == REVIEW_ROLL_WHOLE || (row->groups >> group & 1u) != 0;
}

/* --- A frozen roll --- */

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

enum conclave_code review_roll_add(const struct machine_context *context,
                                   const struct review_rule *rule, const struct member *member,
                                   struct review_roll *roll)
{
    struct review_row row;
    if (roll->count == REVIEW_ROLL_ROWS) {
        return CONCLAVE_LIMIT_REACHED;
    }
    TRY(make_row(context, rule, member, roll->moment, &row));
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
        if ((verdicts >> (row->verdict & 3u) & 1u) == 0 || !is_in_group(row, group)) {
            continue;
        }
        bool is_known = last != NULL && last->affiliation == row->affiliation;
        total += unit == CONDITION_WEIGHT ? row->weight
                                          : (unit == CONDITION_HEADS || !is_known ? 1u : 0u);
        last = row;
    }
    return total;
}

/* --- An open roll --- */

/* The further records of a round with an open roll. Their keys begin with the key of the roll. */
enum roll_part {
    ROLL_PART_MEMBER = 1,     /* a struct review_row */
    ROLL_PART_AFFILIATION = 2 /* a struct heads */
};

/* The numbers of approvals and objections from one affiliation, by the index of a group. */
struct heads {
    uint32_t of[REVIEW_ROLL_WHOLE + 1][2];
};

static void part_key(struct key *key, const struct workflow_run *run, enum roll_part part,
                     uint32_t number)
{
    roll_key(key, run->number, run->step);
    key_u32(key, run->round);
    key_u8(key, (uint8_t)part);
    key_u32(key, number);
}

static enum conclave_code load_heads(struct kv_transaction *transaction, const struct key *key,
                                     struct heads *heads)
{
    struct slice value;
    *heads = (struct heads){0};
    enum conclave_code code = store_get(transaction, key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        heads->of[i][0] = decode_u32(&decoder);
        heads->of[i][1] = decode_u32(&decoder);
    }
    return decoder_done(&decoder) && version == REVIEW_ROLL_VERSION ? CONCLAVE_OK
                                                                    : CONCLAVE_CORRUPT;
}

static enum conclave_code save_heads(struct machine_context *context, const struct key *key,
                                     const struct heads *heads)
{
    struct buffer *record = record_begin(context, REVIEW_ROLL_VERSION);
    for (uint32_t i = 0; i <= REVIEW_ROLL_WHOLE; i++) {
        encode_u32(record, heads->of[i][0]);
        encode_u32(record, heads->of[i][1]);
    }
    return store_put(context->transaction, key, record);
}

/* Changes the verdict of a row, and updates the sums. An affiliation counts as long as at least
 * one of its members has that verdict. */
static void change_verdict(struct review_roll *roll, struct heads *heads, struct review_row *row,
                           uint8_t verdict)
{
    const bool objected = row->verdict == REVIEW_OBJECT;
    const bool objects = verdict == REVIEW_OBJECT;
    for (uint32_t group = 0; group <= REVIEW_ROLL_WHOLE; group++) {
        if (is_in_group(row, group) && row->verdict != 0) {
            uint64_t *sums = roll->sums[group][objected];
            sums[CONDITION_HEADS]--;
            sums[CONDITION_WEIGHT] -= row->weight;
            sums[CONDITION_AFFILIATIONS] -= --heads->of[group][objected] == 0 ? 1u : 0u;
        }
        if (is_in_group(row, group) && verdict != 0) {
            uint64_t *sums = roll->sums[group][objects];
            sums[CONDITION_HEADS]++;
            sums[CONDITION_WEIGHT] += row->weight;
            sums[CONDITION_AFFILIATIONS] += heads->of[group][objects]++ == 0 ? 1u : 0u;
        }
    }
    row->verdict = verdict;
}

static enum conclave_code mark_open(struct machine_context *context, const struct workflow_run *run,
                                    const struct review_rule *rule, const struct member *member,
                                    uint8_t verdict, struct review_roll *roll)
{
    struct kv_transaction *transaction = context->transaction;
    struct key row_key;
    struct key heads_key;
    struct slice value;
    struct review_row row = {0};
    struct heads heads;
    part_key(&row_key, run, ROLL_PART_MEMBER, member->number);
    enum conclave_code code = store_get(transaction, &row_key, &value);
    if (code == CONCLAVE_OK) {
        code = review_row_unpack(value, REVIEW_ROLL_VERSION, &row);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = make_row(context, rule, member, roll->moment, &row);
    }
    if (code != CONCLAVE_OK || row.verdict == verdict) {
        return code;
    }
    part_key(&heads_key, run, ROLL_PART_AFFILIATION, row.affiliation);
    TRY(load_heads(transaction, &heads_key, &heads));
    change_verdict(roll, &heads, &row, verdict);
    review_row_encode(record_begin(context, REVIEW_ROLL_VERSION), &row);
    TRY(store_put(transaction, &row_key, &context->record));
    return save_heads(context, &heads_key, &heads);
}

/* --- Both kinds --- */

enum conclave_code review_roll_mark(struct machine_context *context, const struct workflow_run *run,
                                    const struct review_rule *rule, const struct member *member,
                                    uint8_t verdict, struct review_roll *roll)
{
    if (!roll->is_frozen) {
        return mark_open(context, run, rule, member, verdict, roll);
    }
    struct review_row *row = review_roll_find(roll, member->number);
    if (row != NULL) {
        row->verdict = verdict;
    }
    return CONCLAVE_OK;
}

uint64_t review_roll_measure(const struct review_roll *roll, enum condition_measure measure,
                             uint32_t group, enum condition_unit unit)
{
    const unsigned approve = 1u << REVIEW_APPROVE;
    const unsigned object = 1u << REVIEW_OBJECT;
    if (!roll->is_frozen) {
        return roll->sums[group][measure == MEASURE_OBJECT][unit];
    }
    if (measure == MEASURE_APPROVE || measure == MEASURE_OBJECT) {
        return sum(roll, measure == MEASURE_APPROVE ? approve : object, group, unit);
    }
    uint64_t all = sum(roll, 1u | approve | object, group, unit);
    if (measure == MEASURE_MISSING) {
        return all - sum(roll, approve | object, group, unit);
    }
    return measure == MEASURE_SEATS && roll->seats[group] > all ? roll->seats[group] : all;
}
