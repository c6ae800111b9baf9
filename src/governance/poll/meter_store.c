/* See meter_store.h. A key is the poll u32, a part u8, a question u8 and a number u32. */
#include "governance/poll/meter_store.h"

#include "common/base/memory.h"
#include "governance/policy/policy_conditions.h"
#include "governance/poll/tally_record.h"

#define METER_VERSION 1u

enum part_of_meter {
    METER_CURRENT = 0,
    METER_FIRST = 1,
    METER_SHARE = 2,  /* the number is an affiliation */
    METER_ATTENDS = 3 /* the number is a member, and the value is empty */
};

static void meter_key(struct key *key, const struct poll *poll, enum part_of_meter part,
                      uint32_t question, uint32_t number)
{
    key_of_u32(key, KEY_METER, poll->number);
    key_u8(key, (uint8_t)part);
    key_u8(key, (uint8_t)question);
    key_u32(key, number);
}

/* --- Meters --- */

static void clear_meter(const struct poll *poll, uint32_t question, struct meter *meter)
{
    const struct poll_question *asked = &poll->questions[question];
    const struct policy_needs needs = policy_needs_of(&asked->policy);
    memset(meter, 0, offsetof(struct meter, cast));
    meter->circle_count = 1 + needs.group_count;
    meter->option_count = asked->option_count > 0 ? asked->option_count : 1;
    meter->counts_affiliations = needs.affiliations;
    for (uint32_t i = 0; i < needs.group_count; i++) {
        uint32_t label =
            condition_find_group(poll->veto_classes, poll->veto_class_count, needs.groups[i]);
        meter->circles[1 + i].group = needs.groups[i];
        meter->circles[1 + i].mask = label < poll->veto_class_count ? UINT64_C(1) << label : 0;
    }
    memset(meter->cast, 0, meter_cell_count(meter) * sizeof meter->cast[0]);
    memset(meter->carried, 0, meter_cell_count(meter) * sizeof meter->carried[0]);
}

enum conclave_code meters_clear(struct poll *poll)
{
    if (poll->question_count > poll->meter_capacity) {
        struct meter *meters = memory_resize(poll->meters, poll->question_count * sizeof *meters);
        if (meters == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        poll->meters = meters;
        poll->meter_capacity = poll->question_count;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        clear_meter(poll, i, &poll->meters[i]);
    }
    return CONCLAVE_OK;
}

/* Writes or reads the totals and the counters of a meter whose circles are set. */
static void copy_meter(const struct figure_record *record, const struct poll *poll,
                       struct meter *meter)
{
    figures_copy(record, &meter->affiliation_moment, 1);
    for (uint32_t i = 0; i < meter->circle_count; i++) {
        figures_copy(record, meter->circles[i].roll, METER_UNITS);
        figures_copy(record, &meter->circles[i].seats, 1);
    }
    for (uint32_t cell = 0; cell < meter_cell_count(meter); cell++) {
        for (uint32_t i = 0; i < METER_COUNTERS; i++) {
            figures_copy(record, meter->cast[cell].of[i], METER_UNITS);
            figures_copy(record, meter->carried[cell].of[i],
                         poll->delegation_steps > 0 ? METER_UNITS : 0);
        }
    }
}

static enum conclave_code save_meter(struct machine_context *context, const struct poll *poll,
                                     enum part_of_meter part, uint32_t question)
{
    struct key key;
    const struct figure_record record = {.written = record_begin(context, METER_VERSION)};
    copy_meter(&record, poll, &poll->meters[question]);
    meter_key(&key, poll, part, question, 0);
    return store_put(context->transaction, &key, record.written);
}

static enum conclave_code load_meter(struct kv_transaction *transaction, const struct poll *poll,
                                     enum part_of_meter part, uint32_t question,
                                     struct meter *meter)
{
    struct key key;
    struct slice value;
    meter_key(&key, poll, part, question, 0);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    copy_meter(&(struct figure_record){.read = &decoder}, poll, meter);
    return decoder_done(&decoder) && version == METER_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code meters_load(struct kv_transaction *transaction, struct poll *poll)
{
    TRY(meters_clear(poll));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(load_meter(transaction, poll, METER_CURRENT, i, &poll->meters[i]));
    }
    return CONCLAVE_OK;
}

enum conclave_code meters_save(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(save_meter(context, poll, METER_CURRENT, i));
    }
    return CONCLAVE_OK;
}

enum conclave_code meter_save_first(struct machine_context *context, const struct poll *poll,
                                    uint32_t question)
{
    return save_meter(context, poll, METER_FIRST, question);
}

enum conclave_code meter_load_first(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct meter *meter)
{
    clear_meter(poll, question, meter);
    return load_meter(transaction, poll, METER_FIRST, question, meter);
}

/* --- Affiliations --- */

enum conclave_code meter_share_load(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, uint32_t affiliation,
                                    struct meter_share *share)
{
    const uint32_t cells = meter_cell_count(&poll->meters[question]);
    struct key key;
    struct slice value;
    meter_key(&key, poll, METER_SHARE, question, affiliation);
    memset(share->heads, 0, cells * sizeof share->heads[0]);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    for (uint32_t i = 0; i < cells; i++) {
        figures_copy(&(struct figure_record){.read = &decoder}, share->heads[i], METER_COUNTERS);
    }
    return decoder_done(&decoder) && version == METER_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code meter_share_save(struct machine_context *context, const struct poll *poll,
                                    uint32_t question, uint32_t affiliation,
                                    struct meter_share *share)
{
    struct buffer *record = record_begin(context, METER_VERSION);
    for (uint32_t i = 0; i < meter_cell_count(&poll->meters[question]); i++) {
        figures_copy(&(struct figure_record){.written = record}, share->heads[i], METER_COUNTERS);
    }
    struct key key;
    meter_key(&key, poll, METER_SHARE, question, affiliation);
    return store_put(context->transaction, &key, record);
}

/* --- Attendance --- */

enum conclave_code meter_attends(struct kv_transaction *transaction, const struct poll *poll,
                                 uint32_t member, bool *attends)
{
    struct key key;
    meter_key(&key, poll, METER_ATTENDS, 0, member);
    return store_has(transaction, &key, attends);
}

enum conclave_code meter_set_attends(struct kv_transaction *transaction, const struct poll *poll,
                                     uint32_t member, bool attends)
{
    struct key key;
    meter_key(&key, poll, METER_ATTENDS, 0, member);
    return attends ? store_put_empty(transaction, &key) : store_remove(transaction, &key);
}
