/* See journey.h. */
#include "governance/track/journey.h"

#define JOURNEY_VERSION   1u
#define PAST_STEP_VERSION 1u

#define JOURNEY_FIELDS(FIELD) \
    FIELD(U32, number)        \
    FIELD(SLICE, id)          \
    FIELD(U32, author)        \
    FIELD(SLICE, track)       \
    FIELD(U32, version)       \
    FIELD(U8, state)          \
    FIELD(U8, stuck)          \
    FIELD(U8, lists)          \
    FIELD(U8, admits)         \
    FIELD(U8, step)           \
    FIELD(U8, of)             \
    FIELD(U8, kind)           \
    FIELD(U8, late)           \
    FIELD(SLICE, name)        \
    FIELD(U32, steps)         \
    FIELD(U64, since_ms)      \
    FIELD(U64, due_ms)        \
    FIELD(U64, timer_ms)      \
    FIELD(U64, report_ms)     \
    FIELD(U64, asked_ms)      \
    FIELD(SLICE, by)          \
    FIELD(U32, round)         \
    FIELD(U32, approvals)     \
    FIELD(U32, needed)        \
    FIELD(U32, objections)    \
    FIELD(U32, allowed)       \
    FIELD(SLICE, poll)
RECORD_FUNCTIONS(journey, JOURNEY_FIELDS)

#define PAST_STEP_FIELDS(FIELD) \
    FIELD(U8, step)             \
    FIELD(U8, end)              \
    FIELD(U64, since_ms)        \
    FIELD(U64, until_ms)        \
    FIELD(SLICE, by)            \
    FIELD(U64, why_index)       \
    FIELD(U32, why_position)
RECORD_FUNCTIONS(past_step, PAST_STEP_FIELDS)

#define COUNT_OF(array_) (sizeof(array_) / sizeof((array_)[0]))

static const char *const state_names[] = {"active", "returned", "done", "rejected", "withdrawn"};
static const char *const stuck_names[] = {NULL,        "no_reviewers", "objections", "no_poll",
                                          "no_quorum", "cancelled",    "late"};
static const char *const end_names[] = {"",         "done",  "late",      "returned", "revised",
                                        "rejected", "moved", "withdrawn", "decided"};

const char *journey_state_name(uint8_t state)
{
    ASSERT(state >= JOURNEY_ACTIVE && state <= JOURNEY_WITHDRAWN);
    return state_names[state - 1];
}

const char *journey_stuck_name(uint8_t stuck)
{
    ASSERT(stuck < COUNT_OF(stuck_names));
    return stuck_names[stuck];
}

const char *step_end_name(uint8_t end)
{
    ASSERT(end < COUNT_OF(end_names));
    return end_names[end];
}

enum conclave_code journey_load(struct kv_transaction *transaction, uint32_t proposal,
                                struct buffer *copy, struct journey *journey)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_JOURNEY, proposal);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code == CONCLAVE_OK && copy != NULL) {
        buffer_clear(copy);
        buffer_append(copy, value.data, value.size);
        value = buffer_slice(copy);
        code = copy->status;
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    journey_decode(&decoder, journey);
    bool whole = decoder_done(&decoder) && version == JOURNEY_VERSION &&
                 journey->state >= JOURNEY_ACTIVE && journey->state <= JOURNEY_WITHDRAWN &&
                 journey->stuck < COUNT_OF(stuck_names) && journey->kind >= STEP_REVIEW &&
                 journey->kind <= STEP_WORK;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* Returns the bits of the lists to which the journey belongs. */
static uint8_t lists_of(const struct journey *journey)
{
    bool open = journey->state == JOURNEY_ACTIVE || journey->state == JOURNEY_RETURNED;
    unsigned lists = journey->state == JOURNEY_RETURNED ? 1u << LIST_AUTHOR : 0u;
    lists |= open ? 1u << LIST_OPEN : 0u;
    lists |= open && journey->admits != 0 ? 1u << LIST_APPLICATIONS : 0u;
    if (journey->state == JOURNEY_ACTIVE) {
        lists |= journey->kind == STEP_WORK ? 1u << LIST_AUTHOR : 0u;
        lists |= journey->kind == STEP_REVIEW ? 1u << LIST_REVIEWS : 0u;
        lists |= journey->stuck != STUCK_NOT ? 1u << LIST_STUCK : 0u;
    }
    return (uint8_t)lists;
}

static bool is_by_author(enum journey_list list)
{
    return list == LIST_AUTHOR || list == LIST_APPLICATIONS;
}

static void list_key(struct key *key, enum journey_list list, uint32_t author)
{
    key_begin(key, KEY_JOURNEY_LIST);
    key_u8(key, (uint8_t)list);
    if (is_by_author(list)) {
        key_u32(key, author);
    }
}

static void entry_key(struct key *key, enum journey_list list, const struct journey *journey)
{
    if (list == LIST_OPEN) {
        key_of_id(key, KEY_JOURNEY_OPEN, journey->id);
        return;
    }
    list_key(key, list, journey->author);
    key_u32(key, journey->number);
}

/* Puts the journey into the lists with these bits, and removes it from the others. */
static enum conclave_code update_lists(struct machine_context *context, struct journey *journey,
                                       uint8_t lists)
{
    enum conclave_code code = CONCLAVE_OK;
    for (int list = LIST_REVIEWS; code == CONCLAVE_OK && list <= LIST_OPEN; list++) {
        bool was = (journey->lists & (1u << list)) != 0;
        bool is = (lists & (1u << list)) != 0;
        struct key key;
        entry_key(&key, (enum journey_list)list, journey);
        if (is && !was) {
            code = store_put_empty(context->transaction, &key);
        } else if (was && !is) {
            code = store_remove(context->transaction, &key);
        }
    }
    journey->lists = lists;
    return code;
}

enum conclave_code journey_save(struct machine_context *context, struct journey *journey)
{
    enum conclave_code code = update_lists(context, journey, lists_of(journey));
    if (code != CONCLAVE_OK) {
        return code;
    }
    journey_encode(record_begin(context, JOURNEY_VERSION), journey);
    struct key key;
    key_of_u32(&key, KEY_JOURNEY, journey->number);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code journey_transfer(struct machine_context *context, struct journey *journey,
                                    uint32_t author)
{
    enum conclave_code code = update_lists(context, journey, 0);
    journey->author = author;
    return code == CONCLAVE_OK ? journey_save(context, journey) : code;
}

enum conclave_code past_step_save(struct machine_context *context, uint32_t proposal,
                                  uint32_t number, const struct past_step *past)
{
    struct key key;
    past_step_encode(record_begin(context, PAST_STEP_VERSION), past);
    key_of_u32_u32(&key, KEY_STEP, proposal, number);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code past_step_load(struct kv_transaction *transaction, uint32_t proposal,
                                  uint32_t number, struct past_step *past)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_STEP, proposal, number);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    past_step_decode(&decoder, past);
    bool whole = decoder_done(&decoder) && version == PAST_STEP_VERSION &&
                 past->end < COUNT_OF(end_names);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

void journey_scan(struct scan *scan, enum journey_list list, uint32_t author)
{
    struct key prefix;
    ASSERT(list != LIST_OPEN);
    list_key(&prefix, list, author);
    prefix.size = is_by_author(list) && author == 0 ? prefix.size - 4 : prefix.size;
    scan_begin(scan, &prefix);
}

enum conclave_code journey_next(struct kv_transaction *transaction, struct scan *scan,
                                struct journey *journey)
{
    struct slice rest;
    enum conclave_code code = scan_next(transaction, scan, &rest, NULL);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (rest.size < 4) {
        return CONCLAVE_CORRUPT;
    }
    code = journey_load(transaction, load_be32(rest.data + rest.size - 4), NULL, journey);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
