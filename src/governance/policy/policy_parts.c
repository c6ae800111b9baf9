/* See policy_parts.h. */
#include "governance/policy/policy_parts.h"

#include "governance/policy/policy_read.h"
#include "governance/state/query.h"

static const struct policy_name shares[] = {{"roll", TALLY_OF_ROLL},
                                            {"answered", TALLY_OF_ANSWERED}};
static const struct policy_name modes[] = {
    {"none", RATIONALE_NONE}, {"optional", RATIONALE_OPTIONAL}, {"required", RATIONALE_REQUIRED}};

static enum conclave_code parse_trigger(struct machine_context *context,
                                        const msgpack_object *trigger, struct policy *policy)
{
    struct slice name;
    if (codec_get_string(trigger, &name) == CONCLAVE_OK && slice_is_text(name, "explicit")) {
        policy->rule.trigger = TALLY_TRIGGER_EXPLICIT;
        return CONCLAVE_OK;
    }
    const msgpack_object *items;
    uint32_t count;
    uint64_t score;
    if (codec_get_array(trigger, 2, 2, &items, &count) != CONCLAVE_OK ||
        codec_get_string(&items[0], &name) != CONCLAVE_OK || !slice_is_text(name, "score") ||
        codec_get_u64(&items[1], &score) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_POLICY_TRIGGER);
    }
    if (policy->rule.method != TALLY_SCORE) {
        return refuse(context, REFUSAL_POLICY_TRIGGER_METHOD);
    }
    policy->rule.trigger = TALLY_TRIGGER_SCORE;
    return policy_read_number(context, "veto.trigger", score, LIMIT_SCORE,
                              &policy->rule.trigger_score);
}

struct veto_map {
    struct slice class;
    const msgpack_object *trigger;
    uint64_t justification;
    struct slice share_of;
    const msgpack_object *reject;
    const msgpack_object *revise;
};

static enum conclave_code parse_shares(struct machine_context *context, const struct veto_map *veto,
                                       struct tally_rule *rule)
{
    const msgpack_object *items;
    int share_of = 0;
    TRY(policy_read_name(context, "veto.share_of", shares, COUNT_OF(shares), veto->share_of,
                         &share_of));
    TRY(policy_read_fraction(context, "veto.reject", veto->reject, 2, &rule->veto_reject, &items));
    TRY(policy_read_fraction(context, "veto.revise", veto->revise, 2, &rule->veto_revise, &items));
    if (rule->veto_reject.numerator == 0 || rule->veto_revise.numerator == 0) {
        return refuse(context, REFUSAL_POLICY_VETO_ZERO);
    }
    rule->veto_share_of = (enum tally_share_of)share_of;
    return CONCLAVE_OK;
}

enum conclave_code policy_read_veto(struct machine_context *context, const msgpack_object *map,
                                    struct policy *policy)
{
    /* A constitution can omit all three keys of the thresholds (policy_conditions.h). */
    const bool has_shares = !has_constitution(context) ||
                            query_map_value(map, "share_of") != NULL ||
                            query_map_value(map, "reject") != NULL ||
                            query_map_value(map, "revise") != NULL;
    const struct codec_field fields[] = {
        POLICY_FIELD(veto_map, "class", CODEC_STRING, true, class),
        POLICY_FIELD(veto_map, "trigger", CODEC_ANY, true, trigger),
        POLICY_FIELD(veto_map, "justification", CODEC_U64, false, justification),
        POLICY_FIELD(veto_map, "share_of", CODEC_STRING, has_shares, share_of),
        POLICY_FIELD(veto_map, "reject", CODEC_ARRAY, has_shares, reject),
        POLICY_FIELD(veto_map, "revise", CODEC_ARRAY, has_shares, revise),
    };
    struct veto_map veto = {0};
    TRY(codec_decode_map(map, fields, COUNT_OF(fields), true, &veto, &context->error));
    TRY(policy_read_label(context, "veto.class", veto.class));
    TRY(parse_trigger(context, veto.trigger, policy));
    TRY(policy_read_number(context, "veto.justification", veto.justification, LIMIT_RATIONALE_BYTES,
                           &policy->justification_min));
    policy->rule.veto_share_of = TALLY_OF_ROLL;
    if (has_shares) {
        TRY(parse_shares(context, &veto, &policy->rule));
    }
    policy->rule.has_veto = true;
    policy->veto_class = veto.class;
    return CONCLAVE_OK;
}

struct experts_map {
    struct slice domain;
    uint64_t approvals;
    uint64_t objections;
};

enum conclave_code policy_read_experts(struct machine_context *context, const msgpack_object *map,
                                       struct policy *policy)
{
    static const struct codec_field fields[] = {
        POLICY_FIELD(experts_map, "domain", CODEC_STRING, true, domain),
        POLICY_FIELD(experts_map, "approvals", CODEC_U64, true, approvals),
        POLICY_FIELD(experts_map, "objections", CODEC_U64, true, objections),
    };
    struct experts_map experts = {0};
    TRY(codec_decode_map(map, fields, COUNT_OF(fields), true, &experts, &context->error));
    TRY(policy_read_label(context, "experts.domain", experts.domain));
    TRY(policy_read_number(context, "experts.approvals", experts.approvals, LIMIT_MEMBERS,
                           &policy->rule.expert_approvals));
    TRY(policy_read_number(context, "experts.objections", experts.objections, LIMIT_MEMBERS,
                           &policy->rule.expert_objections));
    policy->rule.has_experts = true;
    policy->expert_domain = experts.domain;
    return CONCLAVE_OK;
}

struct rationale_map {
    struct slice mode;
    uint64_t min;
    uint64_t max;
    const msgpack_object *sections;
};

static enum conclave_code parse_sections(struct machine_context *context,
                                         const msgpack_object *array, struct policy *policy)
{
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(array, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK ||
        count > LIMIT_SECTIONS) {
        return refuse(context, REFUSAL_POLICY_SECTIONS_TOO_MANY, .limit = LIMIT_SECTIONS);
    }
    for (uint32_t i = 0; i < count; i++) {
        if (codec_get_string(&items[i], &policy->sections[i]) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_POLICY_SECTIONS_FORM);
        }
        TRY(check_text(
            context,
            field_name(context, "policy.rationale.sections", "policy: a section of the rationale"),
            policy->sections[i], 1, LIMIT_TITLE_BYTES));
    }
    policy->section_count = count;
    return CONCLAVE_OK;
}

enum conclave_code policy_read_rationale(struct machine_context *context, const msgpack_object *map,
                                         struct policy *policy)
{
    static const struct codec_field fields[] = {
        POLICY_FIELD(rationale_map, "mode", CODEC_STRING, true, mode),
        POLICY_FIELD(rationale_map, "min", CODEC_U64, false, min),
        POLICY_FIELD(rationale_map, "max", CODEC_U64, false, max),
        POLICY_FIELD(rationale_map, "sections", CODEC_ARRAY, false, sections),
    };
    struct rationale_map rationale = {.max = LIMIT_RATIONALE_BYTES};
    int mode = 0;
    TRY(codec_decode_map(map, fields, COUNT_OF(fields), true, &rationale, &context->error));
    TRY(policy_read_name(context, "rationale.mode", modes, COUNT_OF(modes), rationale.mode, &mode));
    TRY(policy_read_number(context, "rationale.min", rationale.min, LIMIT_RATIONALE_BYTES,
                           &policy->rationale_min));
    TRY(policy_read_number(context, "rationale.max", rationale.max, LIMIT_RATIONALE_BYTES,
                           &policy->rationale_max));
    if (rationale.sections != NULL) {
        TRY(parse_sections(context, rationale.sections, policy));
    }
    if (policy->rationale_min > policy->rationale_max) {
        return refuse(context, REFUSAL_POLICY_RATIONALE_RANGE, .got = policy->rationale_min,
                      .limit = policy->rationale_max);
    }
    policy->rationale = (enum rationale_mode)mode;
    return CONCLAVE_OK;
}
