/* Reads policies from maps. policy_write.c writes them. */
#include "governance/policy/policy.h"

#include "common/base/state_version.h"
#include "governance/policy/policy_conditions.h"
#include "governance/policy/policy_parts.h"
#include "governance/policy/policy_read.h"

/* The first two are the methods of state machine versions 2 and 3. */
static const struct policy_name methods[] = {{"yesno", TALLY_YESNO},
                                             {"score", TALLY_SCORE},
                                             {"approval", TALLY_APPROVAL},
                                             {"ranked", TALLY_RANKED},
                                             {"stv", TALLY_STV}};
#define METHODS_3 2u
static const struct policy_name unranked[] = {{"last", TALLY_UNRANKED_LAST},
                                              {"skip", TALLY_UNRANKED_SKIP}};
static const struct policy_name ties[] = {{"said", TALLY_TIE_SAID}, {"listed", TALLY_TIE_LISTED}};
static const struct policy_name origins[] = {{"optional", 0}, {"required", 1}};
static const struct policy_name bases[] = {
    {"decisive", TALLY_DECISIVE}, {"cast", TALLY_CAST}, {"eligible", TALLY_ELIGIBLE}};
static const struct policy_name comparisons[] = {{">", TALLY_GREATER}, {">=", TALLY_AT_LEAST}};
static const struct policy_name quorums[] = {{"heads", TALLY_QUORUM_HEADS},
                                             {"weight", TALLY_QUORUM_WEIGHT}};
static const struct policy_name revotes[] = {{"final", 0}, {"allowed", 1}};

struct policy_map {
    struct slice title;
    struct slice purpose;
    struct slice method;
    uint64_t min;
    uint64_t max;
    struct slice base;
    const msgpack_object *pass;
    const msgpack_object *quorum;
    const msgpack_object *veto;
    const msgpack_object *experts;
    const msgpack_object *rationale;
    struct slice revote;
    const msgpack_object *early_close;
    /* From STATE_VERSION_4 on: */
    uint64_t most;
    struct slice unranked;
    const msgpack_object *none;
    struct slice tie;
    struct slice by;
    /* From STATE_VERSION_5 on: */
    struct slice hidden;
    struct policy_condition_keys tests;
};

/* Refuses a field that the method does not have. */
static enum conclave_code check_belongs(struct machine_context *context,
                                        const struct policy_map *map, const char *field, bool given,
                                        bool belongs)
{
    return given && !belongs ? refuse(context, REFUSAL_POLICY_FIELD_METHOD,
                                      .field = slice_of_text(field), .value = map->method)
                             : CONCLAVE_OK;
}

/* Refuses fields of other methods. */
static enum conclave_code check_fields(struct machine_context *context,
                                       const struct policy_map *map, enum tally_method method)
{
    const struct {
        const char *name;
        bool given, belongs;
    } fields[] = {
        {"most", map->most != UINT64_MAX, method == TALLY_APPROVAL},
        {"unranked", map->unranked.data != NULL, method == TALLY_RANKED},
        {"none", map->none != NULL, method == TALLY_RANKED},
        {"tie", map->tie.data != NULL, method != TALLY_YESNO},
        {"pass", map->pass != NULL, method != TALLY_STV},
        {"veto", map->veto != NULL, method != TALLY_STV},
        {"experts", map->experts != NULL, method != TALLY_STV},
    };
    for (size_t i = 0; i < COUNT_OF(fields); i++) {
        TRY(check_belongs(context, map, fields[i].name, fields[i].given, fields[i].belongs));
    }
    return CONCLAVE_OK;
}

static enum conclave_code parse_base(struct machine_context *context, const struct policy_map *map,
                                     struct policy *policy)
{
    int base = TALLY_DECISIVE;
    enum conclave_code code = CONCLAVE_OK;
    if (map->base.data != NULL) {
        code = policy_read_name(context, "base", bases, COUNT_OF(bases), map->base, &base);
    }
    policy->rule.base = (enum tally_base)base;
    return code;
}

static enum conclave_code parse_range(struct machine_context *context, const struct policy_map *map,
                                      struct policy *policy)
{
    if (map->base.data != NULL) {
        return refuse(context, REFUSAL_POLICY_BASE_METHOD);
    }
    if (map->min == UINT64_MAX || map->max == UINT64_MAX) {
        return refuse(context, REFUSAL_POLICY_RANGE_MISSING);
    }
    if (map->min >= map->max || map->max > LIMIT_SCORE) {
        return refuse(context, REFUSAL_POLICY_RANGE, .min = map->min, .max = map->max,
                      .limit = LIMIT_SCORE);
    }
    policy->rule.base = TALLY_DECISIVE;
    policy->rule.score_min = (uint32_t)map->min;
    policy->rule.score_max = (uint32_t)map->max;
    return CONCLAVE_OK;
}

static enum conclave_code parse_most(struct machine_context *context, const struct policy_map *map,
                                     struct policy *policy)
{
    if (map->most == UINT64_MAX) {
        return CONCLAVE_OK;
    }
    if (map->most < 1 || map->most > LIMIT_OPTIONS) {
        return refuse(context, REFUSAL_NUMBER_RANGE, .field = slice_of_text("policy.most"),
                      .got = map->most, .least = 1, .limit = LIMIT_OPTIONS);
    }
    policy->rule.most = (uint32_t)map->most;
    return CONCLAVE_OK;
}

/* Reads the fields of `ranked`. `unranked` has no default, because neither of its values is right
 * for every vote. */
static enum conclave_code parse_ranking(struct machine_context *context,
                                        const struct policy_map *map, struct policy *policy)
{
    int value = 0;
    policy->rule.has_none = true;
    if (map->unranked.data == NULL) {
        return refuse(context, REFUSAL_POLICY_UNRANKED_MISSING);
    }
    TRY(policy_read_name(context, "unranked", unranked, COUNT_OF(unranked), map->unranked, &value));
    policy->rule.unranked = (enum tally_unranked)value;
    if (map->none != NULL && codec_get_bool(map->none, &policy->rule.has_none) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_BOOLEAN, .field = slice_of_text("none"));
    }
    return check_belongs(context, map, "pass", map->pass != NULL, policy->rule.has_none);
}

static enum conclave_code parse_tie(struct machine_context *context, const struct policy_map *map,
                                    struct policy *policy)
{
    int tie = TALLY_TIE_SAID;
    enum conclave_code code = CONCLAVE_OK;
    if (map->tie.data != NULL) {
        code = policy_read_name(context, "tie", ties, COUNT_OF(ties), map->tie, &tie);
    }
    if (code == CONCLAVE_OK && policy->rule.method == TALLY_STV && tie != TALLY_TIE_LISTED &&
        context->head.state_version < STATE_VERSION_8) {
        return refuse(context, REFUSAL_POLICY_STV_TIE);
    }
    policy->rule.tie = (enum tally_tie)tie;
    return code;
}

/* Reads the method and the fields that depend on it. Refuses fields of other methods. */
static enum conclave_code parse_method(struct machine_context *context,
                                       const struct policy_map *map, struct policy *policy)
{
    int method = 0;
    size_t count = context->head.state_version < STATE_VERSION_4 ? METHODS_3 : COUNT_OF(methods);
    TRY(policy_read_name(context, "method", methods, count, map->method, &method));
    policy->rule.method = (enum tally_method)method;
    if (method != TALLY_SCORE && (map->min != UINT64_MAX || map->max != UINT64_MAX)) {
        return refuse(context, REFUSAL_POLICY_RANGE_METHOD);
    }
    if ((method == TALLY_RANKED || method == TALLY_STV) && map->base.data != NULL) {
        return refuse(context, REFUSAL_POLICY_BASE_METHOD);
    }
    TRY(method == TALLY_SCORE ? parse_range(context, map, policy)
                              : parse_base(context, map, policy));
    TRY(check_fields(context, map, policy->rule.method));
    if (method == TALLY_RANKED) {
        TRY(parse_ranking(context, map, policy));
    }
    TRY(parse_most(context, map, policy));
    return parse_tie(context, map, policy);
}

/* Reads the threshold `pass`. Only the method `ranked` has a default: more than half must prefer
 * the option to `none`. */
static enum conclave_code parse_pass(struct machine_context *context, const struct policy_map *map,
                                     struct policy *policy)
{
    int comparison = TALLY_GREATER;
    struct tally_rule *rule = &policy->rule;
    enum conclave_code code = CONCLAVE_OK;
    if (map->pass != NULL) {
        code = policy_read_named_fraction(context, "pass", map->pass, comparisons,
                                          COUNT_OF(comparisons), &rule->pass, &comparison);
    } else if (rule->method == TALLY_RANKED && rule->has_none) {
        rule->pass = (struct tally_fraction){.numerator = 1, .denominator = 2};
    } else if (rule->method != TALLY_RANKED && rule->method != TALLY_STV) {
        if (map->tests.conditions == NULL || map->base.data != NULL) {
            return refuse(context, REFUSAL_FIELD_MISSING, .field = slice_of_text("pass"));
        }
        policy->omits_pass = true;
        rule->pass = (struct tally_fraction){.numerator = 0, .denominator = 1};
        comparison = TALLY_AT_LEAST;
    }
    rule->comparison = (enum tally_comparison)comparison;
    bool is_low = rule->pass.numerator < rule->pass.denominator - rule->pass.numerator;
    return code == CONCLAVE_OK && rule->method == TALLY_RANKED && is_low
               ? refuse(context, REFUSAL_POLICY_RANKED_PASS)
               : code;
}

static enum conclave_code parse_gates(struct machine_context *context, const struct policy_map *map,
                                      struct policy *policy)
{
    int quorum = TALLY_QUORUM_NONE;
    TRY(parse_pass(context, map, policy));
    if (map->quorum != NULL) {
        TRY(policy_read_named_fraction(context, "quorum", map->quorum, quorums, COUNT_OF(quorums),
                                       &policy->rule.quorum_share, &quorum));
    }
    policy->rule.quorum = (enum tally_quorum)quorum;
    if (map->veto != NULL) {
        TRY(policy_read_veto(context, map->veto, policy));
    }
    if (map->experts != NULL) {
        TRY(policy_read_experts(context, map->experts, policy));
    }
    return CONCLAVE_OK;
}

struct early_close_map {
    uint64_t min_open_ms;
};

static enum conclave_code parse_conduct(struct machine_context *context,
                                        const struct policy_map *map, struct policy *policy)
{
    static const struct codec_field fields[] = {
        POLICY_FIELD(early_close_map, "min_open_ms", CODEC_U64, true, min_open_ms)};
    int revote_allowed = 1;
    int by_required = 0;
    if (map->rationale != NULL) {
        TRY(policy_read_rationale(context, map->rationale, policy));
    }
    if (map->by.data != NULL) {
        TRY(policy_read_name(context, "by", origins, COUNT_OF(origins), map->by, &by_required));
    }
    policy->by_required = by_required != 0;
    if (map->revote.data != NULL) {
        TRY(policy_read_name(context, "revote", revotes, COUNT_OF(revotes), map->revote,
                             &revote_allowed));
    }
    policy->revote_allowed = revote_allowed != 0;
    if (map->early_close == NULL) {
        return CONCLAVE_OK;
    }
    struct early_close_map early = {0};
    TRY(codec_decode_map(map->early_close, fields, COUNT_OF(fields), true, &early,
                         &context->error));
    bool has_both_ways = map->tests.close_when.data != NULL &&
                         context->head.state_version >= STATE_VERSION_7;
    if (policy->revote_allowed && !has_both_ways) {
        return refuse(context, REFUSAL_POLICY_EARLY_REVOTE);
    }
    if (early.min_open_ms > LIMIT_POLL_DURATION_MS) {
        return refuse(context, REFUSAL_POLICY_EARLY_LATE, .got_ms = early.min_open_ms,
                      .limit_ms = LIMIT_POLL_DURATION_MS);
    }
    policy->early_close = true;
    policy->min_open_ms = early.min_open_ms;
    return CONCLAVE_OK;
}

/* Refuses a rule that tally_rule_valid has rejected. Either the trigger score is out of range or
 * the two veto shares are in the wrong order, because the parser has already refused every other
 * fault. */
static enum conclave_code refuse_rule(struct machine_context *context,
                                      const struct tally_rule *rule)
{
    bool outside = rule->trigger == TALLY_TRIGGER_SCORE &&
                   (rule->trigger_score < rule->score_min || rule->trigger_score > rule->score_max);
    return outside ? refuse(context, REFUSAL_POLICY_TRIGGER_RANGE, .got = rule->trigger_score,
                            .least = rule->score_min, .limit = rule->score_max)
                   : refuse(context, REFUSAL_POLICY_VETO_ORDER);
}

const char *policy_excluded(const struct machine_context *context, const struct policy *policy,
                            enum hiding_mode mode)
{
    if (mode != HIDING_NONE && policy->early_close && !policy_closes_both_ways(policy)) {
        return "early_close";
    }
    if (mode != HIDING_NONE && policy->close_when.size > 0 &&
        context->head.state_version < STATE_VERSION_6) {
        return "close_when";
    }
    if (mode != HIDING_SECRET && mode != HIDING_IF_POSSIBLE) {
        return NULL;
    }
    const struct policy_needs needs = policy_needs_of(policy);
    if (needs.group_count > 0 || needs.affiliations) {
        return needs.affiliations ? "conditions by affiliation" : "conditions in a group";
    }
    return policy->rule.has_veto                     ? "veto"
           : policy->rule.has_experts                ? "experts"
           : policy->rationale == RATIONALE_REQUIRED ? "rationale"
           : policy->by_required                     ? "by"
                                                     : NULL;
}

enum conclave_code policy_read_hidden(struct machine_context *context, struct slice name,
                                      enum hiding_mode *mode)
{
    *mode = slice_is_text(name, "sealed")   ? HIDING_SEALED
            : slice_is_text(name, "secret") ? HIDING_SECRET
                                            : HIDING_NONE;
    if (slice_is_text(name, hiding_name(HIDING_IF_POSSIBLE)) &&
        context->head.state_version >= STATE_VERSION_8) {
        *mode = HIDING_IF_POSSIBLE;
    }
    return name.data != NULL && *mode == HIDING_NONE
               ? refuse(context, REFUSAL_HIDDEN_MODE, .value = name)
               : CONCLAVE_OK;
}

/* Checks fields that depend on each other. */
static enum conclave_code check_whole(struct machine_context *context, const struct policy *policy)
{
    if (policy->rule.has_veto && policy->rationale != RATIONALE_NONE &&
        policy->justification_min > policy->rationale_max) {
        return refuse(context, REFUSAL_POLICY_JUSTIFICATION, .got = policy->justification_min,
                      .limit = policy->rationale_max);
    }
    const char *why = "";
    if (!tally_rule_valid(&policy->rule, &why)) {
        return refuse_rule(context, &policy->rule);
    }
    const char *excluded = policy_excluded(context, policy, policy->hidden);
    return excluded != NULL
               ? refuse(context, REFUSAL_POLICY_HIDDEN, .field = slice_of_text(excluded),
                        .state = slice_of_text(hiding_name(policy->hidden)))
               : CONCLAVE_OK;
}

#define FIELDS_SINCE_4 5u
#define FIELDS_SINCE_5 4u

enum conclave_code policy_parse(struct machine_context *context, const msgpack_object *map,
                                struct policy *policy)
{
    bool is_3 = context->head.state_version < STATE_VERSION_4;
    const struct codec_field fields[] = {
        POLICY_FIELD(policy_map, "title", CODEC_STRING, false, title),
        POLICY_FIELD(policy_map, "for", CODEC_STRING, false, purpose),
        POLICY_FIELD(policy_map, "method", CODEC_STRING, true, method),
        POLICY_FIELD(policy_map, "min", CODEC_U64, false, min),
        POLICY_FIELD(policy_map, "max", CODEC_U64, false, max),
        POLICY_FIELD(policy_map, "base", CODEC_STRING, false, base),
        POLICY_FIELD(policy_map, "pass", CODEC_ARRAY, is_3, pass),
        POLICY_FIELD(policy_map, "quorum", CODEC_ARRAY, false, quorum),
        POLICY_FIELD(policy_map, "veto", CODEC_MAP, false, veto),
        POLICY_FIELD(policy_map, "experts", CODEC_MAP, false, experts),
        POLICY_FIELD(policy_map, "rationale", CODEC_MAP, false, rationale),
        POLICY_FIELD(policy_map, "revote", CODEC_STRING, false, revote),
        POLICY_FIELD(policy_map, "early_close", CODEC_MAP, false, early_close),
        /* FIELDS_SINCE_4: */
        POLICY_FIELD(policy_map, "most", CODEC_U64, false, most),
        POLICY_FIELD(policy_map, "unranked", CODEC_STRING, false, unranked),
        POLICY_FIELD(policy_map, "none", CODEC_ANY, false, none),
        POLICY_FIELD(policy_map, "tie", CODEC_STRING, false, tie),
        POLICY_FIELD(policy_map, "by", CODEC_STRING, false, by),
        /* FIELDS_SINCE_5: */
        POLICY_FIELD(policy_map, "hidden", CODEC_STRING, false, hidden),
        POLICY_FIELD(policy_map, "conditions", CODEC_ANY, false, tests.conditions),
        POLICY_FIELD(policy_map, "close_when", CODEC_STRING, false, tests.close_when),
        POLICY_FIELD(policy_map, "min_open_ms", CODEC_U64, false, tests.min_open_ms),
    };
    size_t field_count = COUNT_OF(fields) - (is_3 ? FIELDS_SINCE_4 : 0) -
                         (context->head.state_version < STATE_VERSION_5 ? FIELDS_SINCE_5 : 0);
    *policy = (struct policy){.rationale = RATIONALE_OPTIONAL,
                              .rationale_max = LIMIT_RATIONALE_BYTES,
                              .revote_allowed = true};
    struct policy_map parts = {
        .min = UINT64_MAX, .max = UINT64_MAX, .most = UINT64_MAX, .tests.min_open_ms = UINT64_MAX};
    TRY(codec_decode_map(map, fields, field_count, true, &parts, &context->error));
    TRY(check_text(context, field_name(context, "policy.title", "policy: title"), parts.title, 0,
                   LIMIT_TITLE_BYTES));
    TRY(check_text(context, field_name(context, "policy.for", "policy: for"), parts.purpose, 0,
                   LIMIT_TITLE_BYTES));
    TRY(parse_method(context, &parts, policy));
    TRY(parse_gates(context, &parts, policy));
    TRY(parse_conduct(context, &parts, policy));
    TRY(policy_read_conditions(context, &parts.tests, policy));
    TRY(policy_read_hidden(context, parts.hidden, &policy->hidden));
    policy->title = parts.title;
    policy->purpose = parts.purpose;
    return check_whole(context, policy);
}
