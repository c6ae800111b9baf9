/* See cap.h. */
#include "governance/roster/cap.h"

#include "common/base/mutant.h"
#include "governance/group/absence.h"
#include "governance/member/affiliation.h"
#include "governance/notice/notice.h"

#define CAP_VERSION 1u

/* The holders of a group by affiliation. */
struct shares {
    bool broken; /* the cap is broken, and a notice has announced this */
    uint32_t count;
    struct share_of_group {
        uint32_t affiliation;
        uint32_t holders;
    } items[LIMIT_SEATS];
};

/* --- The rule --- */

/* Removes a decimal number from the start of the text. Returns it, or 0 if it is too large. */
static uint32_t take_number(struct slice *text)
{
    uint32_t number = 0;
    while (text->size > 0 && text->data[0] >= '0' && text->data[0] <= '9' &&
           number <= LIMIT_SEATS) {
        number = number * 10 + (uint32_t)(text->data[0] - '0');
        *text = slice_of(text->data + 1, text->size - 1);
    }
    return number <= LIMIT_SEATS ? number : 0;
}

enum conclave_code cap_parse(struct machine_context *context, const msgpack_object *value,
                             struct group *group)
{
    struct slice text;
    bool valid = false;
    if (value->type == MSGPACK_OBJECT_POSITIVE_INTEGER) {
        group->cap = (uint32_t)value->via.u64;
        valid = value->via.u64 <= LIMIT_SEATS;
    } else if (codec_get_string(value, &text) == CONCLAVE_OK) {
        group->cap = take_number(&text);
        if (text.size > 0 && text.data[0] == '/') {
            text = slice_of(text.data + 1, text.size - 1);
            group->cap_of = take_number(&text);
        }
        valid = text.size == 0 && group->cap < group->cap_of;
    }
    return valid && group->cap > 0 ? CONCLAVE_OK
                                   : refuse(context, REFUSAL_GROUP_CAP_FORM,
                                            .group = group_name(group), .limit = LIMIT_SEATS);
}

uint32_t cap_limit(const struct group *group, uint32_t holders)
{
    uint64_t size = group->seats > 0 ? group->seats : holders;
    uint64_t limit = group->cap_of == 0 ? group->cap : size * group->cap / group->cap_of;
    return limit > 0 ? (uint32_t)limit : 1;
}

/* --- The record --- */

static enum conclave_code shares_load(struct kv_transaction *transaction, const struct group *group,
                                      struct shares *shares)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_CAP, group->number);
    shares->broken = false;
    shares->count = 0;
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    shares->broken = decode_u8(&decoder) != 0;
    for (uint32_t left = decode_u32(&decoder); left > 0 && shares->count < LIMIT_SEATS; left--) {
        struct share_of_group *share = &shares->items[shares->count++];
        share->affiliation = decode_u32(&decoder);
        share->holders = decode_u32(&decoder);
    }
    return decoder_done(&decoder) && version == CAP_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* Stores the counts, and adds a notice if the cap has just become broken. `by` is the id of the
 * member whose change caused this, or is empty. */
static enum conclave_code shares_save(struct machine_context *context, const struct group *group,
                                      const struct shares *shares, struct slice by)
{
    struct group_counts counts;
    TRY(group_counts_load(context->transaction, group, &counts));
    bool broken = false;
    for (uint32_t i = 0; i < shares->count; i++) {
        broken = broken || shares->items[i].holders > cap_limit(group, counts.taken);
    }
    struct key key;
    key_of_u32(&key, KEY_CAP, group->number);
    struct buffer *record = record_begin(context, CAP_VERSION);
    encode_u8(record, broken ? 1 : 0);
    encode_u32(record, shares->count);
    for (uint32_t i = 0; i < shares->count; i++) {
        encode_u32(record, shares->items[i].affiliation);
        encode_u32(record, shares->items[i].holders);
    }
    TRY(store_put(context->transaction, &key, record));
    const struct notice notice = {.kind = NOTICE_CAP, .by = by, .group = group_name(group)};
    return broken && !shares->broken ? notice_add(context, &notice) : CONCLAVE_OK;
}

static uint32_t place_of(const struct shares *shares, uint32_t affiliation)
{
    uint32_t place = 0;
    while (place < shares->count && shares->items[place].affiliation != affiliation) {
        place++;
    }
    return place;
}

/* Moves one holder from one affiliation to another. The number 0 means no affiliation. */
static enum conclave_code shares_move(struct shares *shares, uint32_t from, uint32_t to)
{
    uint32_t place = place_of(shares, from);
    if (place < shares->count && --shares->items[place].holders == 0) {
        shares->items[place] = shares->items[--shares->count];
    }
    if (to == 0) {
        return CONCLAVE_OK;
    }
    place = place_of(shares, to);
    if (place == LIMIT_SEATS) {
        return CONCLAVE_CORRUPT;
    }
    if (place == shares->count) {
        shares->items[shares->count++] = (struct share_of_group){.affiliation = to};
    }
    shares->items[place].holders++;
    return CONCLAVE_OK;
}

enum conclave_code cap_is_broken(struct kv_transaction *transaction, const struct group *group,
                                 bool *broken)
{
    struct shares shares;
    enum conclave_code code = shares_load(transaction, group, &shares);
    *broken = shares.broken;
    return code;
}

/* --- Following changes --- */

enum conclave_code cap_recount(struct machine_context *context, const struct group *group)
{
    struct kv_transaction *transaction = context->transaction;
    if (group->cap == 0) {
        struct key key;
        key_of_u32(&key, KEY_CAP, group->number);
        return store_remove_if_present(transaction, &key);
    }
    struct shares shares;
    uint32_t member = 0;
    enum conclave_code code = shares_load(transaction, group, &shares);
    shares.count = 0;
    while (code == CONCLAVE_OK &&
           (code = group_next_member(transaction, group, &member)) == CONCLAVE_OK) {
        struct affiliation affiliation;
        code = affiliation_load(transaction, member, AFFILIATION_NOW, &affiliation);
        if (code == CONCLAVE_OK) {
            code = shares_move(&shares, 0, affiliation.number);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? shares_save(context, group, &shares, slice_of("", 0))
                                      : code;
}

static enum conclave_code follow(struct machine_context *context, const struct group *group,
                                 const struct member *member, uint32_t from, uint32_t to)
{
    struct shares shares;
    TRY(shares_load(context->transaction, group, &shares));
    TRY(shares_move(&shares, from, to));
    return shares_save(context, group, &shares, member->id);
}

enum conclave_code cap_follow_holder(struct machine_context *context, const struct group *group,
                                     const struct member *member, bool joined)
{
    struct affiliation own;
    if (group->cap == 0) {
        return CONCLAVE_OK;
    }
    TRY(affiliation_load(context->transaction, member->number, AFFILIATION_NOW, &own));
    return follow(context, group, member, joined ? 0 : own.number, joined ? own.number : 0);
}

enum conclave_code caps_follow_affiliation(struct machine_context *context,
                                           const struct member *member, uint32_t from, uint32_t to)
{
    struct scan scan;
    struct group group;
    enum conclave_code code = CONCLAVE_OK;
    group_scan(&scan);
    while (code == CONCLAVE_OK && from != to &&
           (code = group_next(context->transaction, &scan, &group)) == CONCLAVE_OK) {
        bool has_place = false;
        if (group.cap > 0) {
            code = group_has_place(context->transaction, &group, member, &has_place);
        }
        if (code == CONCLAVE_OK && has_place) {
            code = follow(context, &group, member, from, to);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Checks --- */

/* Counts the other members with the affiliation `own` who will hold a seat once the successors have
 * taken over. Leaves out the seats at stake. */
static enum conclave_code count_next(struct holders *holders, const struct member *member,
                                     uint32_t own, const struct stake *stake, uint64_t moment,
                                     uint32_t *count)
{
    enum conclave_code code = CONCLAVE_OK;
    *count = 0;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < holders->seats.count; i++) {
        const struct seat *seat = &holders->seats.items[i];
        uint32_t next = seat->successor != 0 ? seat->successor : seat->holder;
        struct affiliation other = {0};
        if (next != 0 && next != member->number && (stake == NULL || !seat_at_stake(seat, stake))) {
            code = affiliation_load(holders->context->transaction, next, moment, &other);
        }
        *count += other.number == own;
    }
    return code;
}

/* Counts the holders who have the affiliation `own` at a moment, except for caretakers. */
static enum conclave_code count_holders(struct holders *holders, uint32_t own,
                                        const struct stake *stake, uint64_t moment, uint32_t *count)
{
    struct kv_transaction *transaction = holders->context->transaction;
    enum conclave_code code = CONCLAVE_OK;
    *count = 0;
    if (moment == AFFILIATION_NOW) {
        struct shares shares;
        code = shares_load(transaction, &holders->group, &shares);
        uint32_t place = place_of(&shares, own);
        *count = place < shares.count ? shares.items[place].holders : 0;
        return code;
    }
    uint32_t member = 0;
    while (code == CONCLAVE_OK &&
           (code = group_next_member(transaction, &holders->group, &member)) == CONCLAVE_OK) {
        struct affiliation other;
        code = affiliation_load(transaction, member, moment, &other);
        *count += other.number == own && (stake == NULL || !stake_has_caretaker(stake, member));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static bool has_successor(const struct seats *seats)
{
    for (uint32_t i = 0; i < seats->count; i++) {
        if (seats->items[i].successor != 0) {
            return true;
        }
    }
    return false;
}

/* Refuses a member who would break the cap now, or after the successors have taken over. `stake` is
 * NULL unless the member is being elected. */
static enum conclave_code check(struct holders *holders, const struct member *member,
                                const struct stake *stake, uint64_t moment, uint32_t alike)
{
    struct machine_context *context = holders->context;
    const struct group *group = &holders->group;
    struct affiliation own = {0};
    if (group->cap != 0) {
        TRY(affiliation_load(context->transaction, member->number, moment, &own));
    }
    if (own.number == 0) {
        return CONCLAVE_OK;
    }
    struct group_counts counts;
    uint32_t present = 0;
    uint32_t next = 0;
    TRY(group_counts_load(context->transaction, group, &counts));
    if (stake == NULL || group->term_ms == 0) {
        TRY(count_holders(holders, own.number, stake, moment, &present));
    }
    if (stake != NULL || has_successor(&holders->seats)) {
        TRY(count_next(holders, member, own.number, stake, moment, &next));
    }
    uint32_t limit = cap_limit(group, counts.taken + 1) + (MUTANT(cap_one_too_high) ? 1u : 0u);
    if (present + alike >= limit || next + alike >= limit) {
        return refuse(context, REFUSAL_GROUP_CAP_REACHED, .member = member->id,
                      .group = group_name(group), .limit = limit);
    }
    return CONCLAVE_OK;
}

enum conclave_code cap_check_addition(struct holders *holders, const struct member *member)
{
    return check(holders, member, NULL, AFFILIATION_NOW, 0);
}

enum conclave_code cap_check_election(struct holders *holders, const struct member *member,
                                      const struct stake *stake, uint64_t moment, uint32_t alike)
{
    return check(holders, member, stake, moment, alike);
}
