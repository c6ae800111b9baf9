/* See eligibility_adopt.h. */
#include "governance/roster/eligibility_adopt.h"

#include "governance/group/eligibility_record.h"

static enum conclave_code load(struct machine_context *context, struct slice name,
                               struct group *group, struct eligibility *rules)
{
    TRY(group_named(context, name, group));
    return eligibility_load(context->transaction, group->number, rules);
}

static enum conclave_code read_groups(struct machine_context *context, const char *field,
                                      const msgpack_object *list, struct labels *names)
{
    struct group group;
    names->count = 0;
    TRY(list == NULL ? CONCLAVE_OK : labels_parse(context, field, list, LABELS_MAX, names));
    for (uint32_t i = 0; i < names->count; i++) {
        TRY(group_named(context, names->items[i], &group));
    }
    return CONCLAVE_OK;
}

enum conclave_code eligibility_define(struct machine_context *context, struct slice name,
                                      const struct eligibility_keys *keys)
{
    struct group group;
    struct eligibility old;
    TRY(load(context, name, &group, &old));
    if (keys->max_terms > 0 && group.term_ms == 0) {
        return refuse(context, REFUSAL_GROUP_NEEDS_TERM, .group = name,
                      .field = slice_of_text("max_terms"));
    }
    if (keys->ends_with_required && keys->required == NULL) {
        return refuse(context, REFUSAL_FIELD_MISSING, .field = slice_of_text("requires"));
    }
    struct eligibility rules = {.ends_with_required = keys->ends_with_required,
                                .max_terms = (uint32_t)keys->max_terms,
                                .terms_from_ms = old.max_terms > 0 ? old.terms_from_ms
                                                                   : context->head.time_ms,
                                .member_for_ms = keys->member_for_ms};
    TRY(read_groups(context, "requires", keys->required, &rules.required));
    TRY(read_groups(context, "excludes", keys->excluded, &rules.excluded));
    return eligibility_save(context, group.number, &rules);
}

/* Adds `name` to a list of the group `owner`, unless the list has it. */
static enum conclave_code add_once(struct machine_context *context, struct slice owner,
                                   struct labels *list, struct slice name)
{
    if (labels_have(list, name)) {
        return CONCLAVE_OK;
    }
    if (list->count == LABELS_MAX) {
        return refuse(context, REFUSAL_SEAT_RULES_MANY, .group = owner, .limit = LABELS_MAX);
    }
    list->items[list->count++] = name;
    return CONCLAVE_OK;
}

static enum conclave_code mark_required(struct machine_context *context,
                                        const struct eligibility_keys *keys)
{
    struct labels required;
    TRY(read_groups(context, "requires", keys->required, &required));
    for (uint32_t i = 0; i < required.count; i++) {
        struct group group;
        struct eligibility rules;
        TRY(load(context, required.items[i], &group, &rules));
        rules.has_dependents = true;
        TRY(eligibility_save(context, group.number, &rules));
    }
    return CONCLAVE_OK;
}

enum conclave_code eligibility_link(struct machine_context *context, struct slice name,
                                    const struct eligibility_keys *keys)
{
    struct group group;
    struct eligibility rules;
    struct labels excluded;
    struct labels needed = {.count = 1, .items = {name}}; /* also through other groups */
    for (uint32_t i = 0; i < needed.count; i++) {
        TRY(load(context, needed.items[i], &group, &rules));
        for (uint32_t j = 0; j < rules.required.count; j++) {
            TRY(add_once(context, name, &needed, rules.required.items[j]));
        }
    }
    for (uint32_t i = 0; i < needed.count; i++) {
        TRY(load(context, needed.items[i], &group, &rules));
        if (labels_have(&rules.required, name) || labels_have_any(&rules.excluded, &needed)) {
            return refuse(context, REFUSAL_SEAT_RULES_CONTRADICT, .group = name,
                          .other = needed.items[i]);
        }
    }
    TRY(read_groups(context, "excludes", keys->excluded, &excluded));
    for (uint32_t i = 0; i < excluded.count; i++) {
        TRY(load(context, excluded.items[i], &group, &rules));
        TRY(add_once(context, excluded.items[i], &rules.excluded, name));
        TRY(eligibility_save(context, group.number, &rules));
    }
    return keys->ends_with_required ? mark_required(context, keys) : CONCLAVE_OK;
}
