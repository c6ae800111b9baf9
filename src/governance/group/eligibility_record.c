/* See eligibility_record.h. */
#include "governance/group/eligibility_record.h"

#include "governance/state/timer.h"

#define ELIGIBILITY_VERSION 1u
#define WHOLE_CLUSTER       0u /* in place of a group's number */

#define ELIGIBILITY(FIELD)    \
    FIELD(LABELS, required)   \
    FIELD(LABELS, excluded)   \
    FIELD(U32, max_terms)     \
    FIELD(U64, terms_from_ms) \
    FIELD(U64, member_for_ms) \
    FIELD(U8, waived)
RECORD_FUNCTIONS(eligibility, ELIGIBILITY)

/* The flags that share the stored byte of `waived`. */
#define WAIVED             1u
#define ENDS_WITH_REQUIRED 2u
#define HAS_DEPENDENTS     4u

/* A member's past in a group, or in the cluster. */
struct tenure {
    uint64_t changed_ms; /* when the member last joined or left */
    uint64_t served_ms;  /* until then */
};

#define TENURE(FIELD)      \
    FIELD(U64, changed_ms) \
    FIELD(U64, served_ms)
RECORD_FUNCTIONS(tenure, TENURE)

enum conclave_code eligibility_load(struct kv_transaction *transaction, uint32_t group,
                                    struct eligibility *rules)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_ELIGIBILITY, group);
    *rules = (struct eligibility){0};
    enum conclave_code code = store_get(transaction, &key, &value);
    code = code == CONCLAVE_OK ? eligibility_unpack(value, ELIGIBILITY_VERSION, rules) : code;
    rules->ends_with_required = (rules->waived & ENDS_WITH_REQUIRED) != 0;
    rules->has_dependents = (rules->waived & HAS_DEPENDENTS) != 0;
    rules->waived &= WAIVED;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code eligibility_save(struct machine_context *context, uint32_t group,
                                    const struct eligibility *rules)
{
    struct key key;
    key_of_u32(&key, KEY_ELIGIBILITY, group);
    if (rules->required.count == 0 && rules->excluded.count == 0 && rules->max_terms == 0 &&
        rules->member_for_ms == 0 && !rules->has_dependents) {
        return store_remove_if_present(context->transaction, &key);
    }
    struct eligibility stored = *rules;
    stored.waived |= (uint8_t)((rules->ends_with_required ? ENDS_WITH_REQUIRED : 0) |
                               (rules->has_dependents ? HAS_DEPENDENTS : 0));
    eligibility_encode(record_begin(context, ELIGIBILITY_VERSION), &stored);
    return store_put(context->transaction, &key, &context->record);
}

/* The key has `terms_from_ms`, so that a limit which is adopted again counts from zero. */
static struct key tenure_key(uint32_t group, uint32_t member, uint64_t terms_from_ms)
{
    struct key key;
    key_of_u32_u32(&key, KEY_ELIGIBILITY, group, member);
    key_u64(&key, terms_from_ms);
    return key;
}

/* Leaves `tenure` as it is if there is no record. */
static enum conclave_code tenure_load(struct kv_transaction *transaction, struct key key,
                                      struct tenure *tenure)
{
    struct slice value;
    enum conclave_code code = store_get(transaction, &key, &value);
    code = code == CONCLAVE_OK ? tenure_unpack(value, ELIGIBILITY_VERSION, tenure) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code tenure_save(struct machine_context *context, struct key key,
                                      uint64_t served_ms)
{
    const struct tenure tenure = {.changed_ms = context->head.time_ms, .served_ms = served_ms};
    tenure_encode(record_begin(context, ELIGIBILITY_VERSION), &tenure);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code eligibility_served(const struct machine_context *context,
                                      const struct group *group, const struct eligibility *rules,
                                      uint32_t member, bool has_place, uint64_t *served_ms)
{
    const uint64_t now_ms = context->head.time_ms;
    struct tenure tenure = {.changed_ms = rules->terms_from_ms};
    TRY(tenure_load(context->transaction, tenure_key(group->number, member, rules->terms_from_ms),
                    &tenure));
    uint64_t passed_ms = now_ms > tenure.changed_ms ? now_ms - tenure.changed_ms : 0;
    *served_ms = has_place                        ? tenure.served_ms + passed_ms
                 : 2 * passed_ms < group->term_ms ? tenure.served_ms
                                                  : 0;
    return CONCLAVE_OK;
}

enum conclave_code eligibility_follow_holder(struct machine_context *context,
                                             const struct group *group, uint32_t member,
                                             bool joined)
{
    struct eligibility rules;
    uint64_t served_ms;
    TRY(eligibility_load(context->transaction, group->number, &rules));
    if (!joined && rules.has_dependents) {
        TRY(timer_set(context, context->head.time_ms, TIMER_REQUIRED, member));
    }
    if (joined && rules.waived) {
        rules.waived = 0;
        TRY(eligibility_save(context, group->number, &rules));
    }
    if (rules.max_terms == 0) {
        return CONCLAVE_OK;
    }
    TRY(eligibility_served(context, group, &rules, member, !joined, &served_ms));
    return tenure_save(context, tenure_key(group->number, member, rules.terms_from_ms), served_ms);
}

enum conclave_code membership_begin(struct machine_context *context, uint32_t member)
{
    return tenure_save(context, tenure_key(WHOLE_CLUSTER, member, 0), 0);
}

enum conclave_code membership_since(struct kv_transaction *transaction, const struct member *member,
                                    uint64_t *since_ms)
{
    struct tenure tenure = {.changed_ms = member->time_ms};
    TRY(tenure_load(transaction, tenure_key(WHOLE_CLUSTER, member->number, 0), &tenure));
    *since_ms = tenure.changed_ms;
    return CONCLAVE_OK;
}
