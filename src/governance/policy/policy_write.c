/* Writes policies as maps and records, and defines the presets. */
#include "common/codec/writer.h"
#include "governance/policy/policy.h"

static void write_fraction(struct buffer *buffer, const char *key, struct tally_fraction fraction,
                           const char *third)
{
    codec_write_text(buffer, key);
    codec_write_array(buffer, third == NULL ? 2 : 3);
    codec_write_u64(buffer, fraction.numerator);
    codec_write_u64(buffer, fraction.denominator);
    if (third != NULL) {
        codec_write_text(buffer, third);
    }
}

static void write_veto(struct buffer *buffer, const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    codec_write_text(buffer, "veto");
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "class");
    codec_write_string(buffer, policy->veto_class);
    codec_write_text(buffer, "trigger");
    if (rule->trigger == TALLY_TRIGGER_EXPLICIT) {
        codec_write_text(buffer, "explicit");
    } else {
        codec_write_array(buffer, 2);
        codec_write_text(buffer, "score");
        codec_write_u64(buffer, rule->trigger_score);
    }
    codec_pair_u64(buffer, "justification", policy->justification_min);
    if (tally_has_veto_shares(rule)) {
        codec_pair_text(buffer, "share_of",
                        rule->veto_share_of == TALLY_OF_ROLL ? "roll" : "answered");
        write_fraction(buffer, "reject", rule->veto_reject, NULL);
        write_fraction(buffer, "revise", rule->veto_revise, NULL);
    }
    codec_map_end(map);
}

static void write_rationale(struct buffer *buffer, const struct policy *policy)
{
    static const char *const names[] = {"none", "optional", "required"};
    codec_write_text(buffer, "rationale");
    struct codec_map map = codec_map_begin(buffer);
    codec_pair_text(buffer, "mode", names[policy->rationale - RATIONALE_NONE]);
    codec_pair_u64(buffer, "min", policy->rationale_min);
    codec_pair_u64(buffer, "max", policy->rationale_max);
    codec_write_text(buffer, "sections");
    codec_write_array(buffer, policy->section_count);
    for (uint32_t i = 0; i < policy->section_count; i++) {
        codec_write_string(buffer, policy->sections[i]);
    }
    codec_map_end(map);
}

static const char *const method_names[] = {"yesno", "score", "approval", "ranked", "stv"};

const char *policy_method_name(enum tally_method method)
{
    ASSERT(method >= TALLY_YESNO && method <= TALLY_STV);
    return method_names[method - TALLY_YESNO];
}

static bool has_pass(const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    return !policy->omits_pass &&
           (rule->method <= TALLY_APPROVAL || (rule->method == TALLY_RANKED && rule->has_none));
}

/* Returns whether to write the field `tie`. The methods `score` and `yesno` omit it if it has its
 * default value, so that their maps are the same as in releases that lack the field. */
static bool has_tie(const struct tally_rule *rule)
{
    return rule->method >= TALLY_APPROVAL || rule->tie != TALLY_TIE_SAID;
}

/* Writes the pairs that depend on the method. */
static void write_method(struct buffer *buffer, const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    static const char *const bases[] = {"decisive", "cast", "eligible"};
    codec_pair_text(buffer, "method", policy_method_name(rule->method));
    if (rule->method == TALLY_YESNO || rule->method == TALLY_APPROVAL) {
        codec_pair_text(buffer, "base", bases[rule->base - TALLY_DECISIVE]);
    } else if (rule->method == TALLY_SCORE) {
        codec_pair_u64(buffer, "min", rule->score_min);
        codec_pair_u64(buffer, "max", rule->score_max);
    } else if (rule->method == TALLY_RANKED) {
        codec_pair_text(buffer, "unranked",
                        rule->unranked == TALLY_UNRANKED_LAST ? "last" : "skip");
        codec_write_text(buffer, "none");
        codec_write_bool(buffer, rule->has_none);
    }
    if (rule->most > 0) {
        codec_pair_u64(buffer, "most", rule->most);
    }
    if (has_pass(policy)) {
        write_fraction(buffer, "pass", rule->pass, rule->comparison == TALLY_GREATER ? ">" : ">=");
    }
    if (has_tie(rule)) {
        codec_pair_text(buffer, "tie", rule->tie == TALLY_TIE_LISTED ? "listed" : "said");
    }
}

static void write_conditions(struct buffer *buffer, const struct policy *policy)
{
    if (policy->conditions.count > 0) {
        codec_write_text(buffer, "conditions");
        condition_list_write(buffer, &policy->conditions, CONDITION_OF_VOTE);
    }
    if (policy->close_when.size > 0) {
        const struct condition condition = condition_of(policy->close_when, CONDITION_OF_VOTE);
        codec_write_text(buffer, "close_when");
        condition_write(buffer, &condition, NULL);
        if (!policy->early_close) {
            codec_pair_u64(buffer, "min_open_ms", policy->min_open_ms);
        }
    }
}

void policy_write(struct buffer *buffer, const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "title");
    codec_write_string(buffer, policy->title);
    codec_write_text(buffer, "for");
    codec_write_string(buffer, policy->purpose);
    write_method(buffer, policy);
    if (rule->quorum != TALLY_QUORUM_NONE) {
        write_fraction(buffer, "quorum", rule->quorum_share,
                       rule->quorum == TALLY_QUORUM_HEADS ? "heads" : "weight");
    }
    if (rule->has_veto) {
        write_veto(buffer, policy);
    }
    if (rule->has_experts) {
        codec_write_text(buffer, "experts");
        struct codec_map experts_map = codec_map_begin(buffer);
        codec_write_text(buffer, "domain");
        codec_write_string(buffer, policy->expert_domain);
        codec_pair_u64(buffer, "approvals", rule->expert_approvals);
        codec_pair_u64(buffer, "objections", rule->expert_objections);
        codec_map_end(experts_map);
    }
    write_rationale(buffer, policy);
    codec_pair_text(buffer, "revote", policy->revote_allowed ? "allowed" : "final");
    if (policy->early_close) {
        codec_write_text(buffer, "early_close");
        struct codec_map early_close_map = codec_map_begin(buffer);
        codec_pair_u64(buffer, "min_open_ms", policy->min_open_ms);
        codec_map_end(early_close_map);
    }
    if (policy->by_required) {
        codec_pair_text(buffer, "by", "required");
    }
    if (policy->hidden != HIDING_NONE) {
        codec_pair_text(buffer, "hidden", hiding_name(policy->hidden));
    }
    write_conditions(buffer, policy);
    codec_map_end(map);
}

/* --- Records. The fields of an absent gate are stored as zeros. --- */

static void encode_fraction(struct buffer *buffer, struct tally_fraction fraction)
{
    encode_u32(buffer, fraction.numerator);
    encode_u32(buffer, fraction.denominator);
}

static struct tally_fraction decode_fraction(struct decoder *decoder)
{
    struct tally_fraction fraction;
    fraction.numerator = decode_u32(decoder);
    fraction.denominator = decode_u32(decoder);
    return fraction;
}

/* A flag in the record's method byte: more fields follow at the end of the record. Releases with
 * state machine versions 2 and 3 never set it. */
#define EXTENDED 0x80u

/* The last byte of the extension has `by_required` in bit 0, and `hidden` in bits 1 and 2. This bit
 * is set if conditions follow. */
#define WITH_CONDITIONS 0x08u

static bool is_extended(const struct policy *policy)
{
    return policy->rule.method >= TALLY_APPROVAL || policy->rule.tie != TALLY_TIE_SAID ||
           policy->by_required || policy->hidden != HIDING_NONE || policy_has_conditions(policy);
}

static void encode_extension(struct buffer *buffer, const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    encode_u8(buffer, (uint8_t)rule->most);
    encode_u8(buffer, (uint8_t)rule->unranked);
    encode_u8(buffer, rule->has_none ? 1 : 0);
    encode_u8(buffer, (uint8_t)rule->tie);
    encode_u8(buffer, (uint8_t)((policy->by_required ? 1u : 0u) | (unsigned)policy->hidden << 1 |
                                (policy_has_conditions(policy) ? WITH_CONDITIONS : 0u)));
    if (policy_has_conditions(policy)) {
        condition_list_encode(buffer, &policy->conditions);
        encode_u8(buffer, policy->omits_pass ? 1 : 0);
        encode_slice(buffer, policy->close_when);
    }
}

static void decode_conditions(struct decoder *decoder, struct policy *policy)
{
    struct condition condition;
    struct condition_fault fault;
    condition_list_decode(decoder, CONDITION_OF_VOTE, &policy->conditions);
    policy->omits_pass = decode_u8(decoder) != 0;
    policy->close_when = decode_slice(decoder);
    decoder->failed |= policy->close_when.size > 0 &&
                       !condition_parse(policy->close_when, CONDITION_OF_VOTE, &condition, &fault);
}

static void decode_extension(struct decoder *decoder, struct policy *policy)
{
    struct tally_rule *rule = &policy->rule;
    rule->most = decode_u8(decoder);
    rule->unranked = decode_u8(decoder);
    rule->has_none = decode_u8(decoder) != 0;
    rule->tie = decode_u8(decoder);
    uint8_t flags = decode_u8(decoder);
    policy->by_required = (flags & 1u) != 0;
    policy->hidden = (flags & ~WITH_CONDITIONS) >> 1;
    decoder->failed |= policy->hidden > HIDING_IF_POSSIBLE;
    if ((flags & WITH_CONDITIONS) != 0) {
        decode_conditions(decoder, policy);
    }
}

static void encode_rule(struct buffer *buffer, const struct tally_rule *rule, bool extended)
{
    encode_u8(buffer, (uint8_t)(rule->method | (extended ? EXTENDED : 0)));
    encode_u32(buffer, rule->score_min);
    encode_u32(buffer, rule->score_max);
    encode_u8(buffer, (uint8_t)rule->base);
    encode_fraction(buffer, rule->pass);
    encode_u8(buffer, (uint8_t)rule->comparison);
    encode_u8(buffer, (uint8_t)rule->quorum);
    encode_fraction(buffer, rule->quorum_share);
    encode_u8(buffer, rule->has_veto ? 1 : 0);
    encode_u8(buffer, (uint8_t)rule->trigger);
    encode_u32(buffer, rule->trigger_score);
    encode_u8(buffer, (uint8_t)rule->veto_share_of);
    encode_fraction(buffer, rule->veto_reject);
    encode_fraction(buffer, rule->veto_revise);
    encode_u8(buffer, rule->has_experts ? 1 : 0);
    encode_u32(buffer, rule->expert_approvals);
    encode_u32(buffer, rule->expert_objections);
}

/* Reads the rule of a policy. Returns whether more fields follow at the end of the record
 * (EXTENDED). */
static bool decode_rule(struct decoder *decoder, struct tally_rule *rule)
{
    uint8_t method = decode_u8(decoder);
    rule->method = method & ~EXTENDED;
    rule->score_min = decode_u32(decoder);
    rule->score_max = decode_u32(decoder);
    rule->base = decode_u8(decoder);
    rule->pass = decode_fraction(decoder);
    rule->comparison = decode_u8(decoder);
    rule->quorum = decode_u8(decoder);
    rule->quorum_share = decode_fraction(decoder);
    rule->has_veto = decode_u8(decoder) != 0;
    rule->trigger = decode_u8(decoder);
    rule->trigger_score = decode_u32(decoder);
    rule->veto_share_of = decode_u8(decoder);
    rule->veto_reject = decode_fraction(decoder);
    rule->veto_revise = decode_fraction(decoder);
    rule->has_experts = decode_u8(decoder) != 0;
    rule->expert_approvals = decode_u32(decoder);
    rule->expert_objections = decode_u32(decoder);
    return (method & EXTENDED) != 0;
}

void policy_encode(struct buffer *buffer, const struct policy *policy)
{
    encode_slice(buffer, policy->title);
    encode_slice(buffer, policy->purpose);
    bool extended = is_extended(policy);
    encode_rule(buffer, &policy->rule, extended);
    encode_slice(buffer, policy->veto_class);
    encode_u32(buffer, policy->justification_min);
    encode_slice(buffer, policy->expert_domain);
    encode_u8(buffer, (uint8_t)policy->rationale);
    encode_u32(buffer, policy->rationale_min);
    encode_u32(buffer, policy->rationale_max);
    ASSERT(policy->section_count <= LIMIT_SECTIONS);
    encode_u8(buffer, (uint8_t)policy->section_count);
    for (uint32_t i = 0; i < policy->section_count; i++) {
        encode_slice(buffer, policy->sections[i]);
    }
    encode_u8(buffer, policy->revote_allowed ? 1 : 0);
    encode_u8(buffer, policy->early_close ? 1 : 0);
    encode_u64(buffer, policy->min_open_ms);
    if (extended) {
        encode_extension(buffer, policy);
    }
}

void policy_decode(struct decoder *decoder, struct policy *policy)
{
    *policy = (struct policy){0};
    policy->title = decode_slice(decoder);
    policy->purpose = decode_slice(decoder);
    bool extended = decode_rule(decoder, &policy->rule);
    policy->veto_class = decode_slice(decoder);
    policy->justification_min = decode_u32(decoder);
    policy->expert_domain = decode_slice(decoder);
    policy->rationale = decode_u8(decoder);
    policy->rationale_min = decode_u32(decoder);
    policy->rationale_max = decode_u32(decoder);
    policy->section_count = decode_u8(decoder);
    if (policy->section_count > LIMIT_SECTIONS) {
        policy->section_count = 0;
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < policy->section_count; i++) {
        policy->sections[i] = decode_slice(decoder);
    }
    policy->revote_allowed = decode_u8(decoder) != 0;
    policy->early_close = decode_u8(decoder) != 0;
    policy->min_open_ms = decode_u64(decoder);
    if (extended) {
        decode_extension(decoder, policy);
    }
    const char *why;
    if (policy->rationale < RATIONALE_NONE || policy->rationale > RATIONALE_REQUIRED ||
        !tally_rule_valid(&policy->rule, &why)) {
        decoder->failed = true;
    }
}

/* --- Presets --- */

#define TEXT(text_)                                                 \
    {                                                               \
        .data = (const uint8_t *)(text_), .size = sizeof(text_) - 1 \
    }
#define HALF_OF_HEADS .quorum = TALLY_QUORUM_HEADS, .quorum_share = {1, 2}
#define COMMON \
    .rationale = RATIONALE_OPTIONAL, .rationale_max = LIMIT_RATIONALE_BYTES, .revote_allowed = true

static const struct policy_preset presets[] = {
    {"simple-majority",
     {.title = TEXT("Simple majority"),
      .purpose = TEXT("routine proposals"),
      .rule = {.method = TALLY_YESNO,
               .base = TALLY_DECISIVE,
               .pass = {1, 2},
               .comparison = TALLY_GREATER,
               HALF_OF_HEADS},
      COMMON}},
    {"super-majority-80",
     {.title = TEXT("Super majority of 80 in 100"),
      .purpose = TEXT("architecture"),
      .rule = {.method = TALLY_YESNO,
               .base = TALLY_DECISIVE,
               .pass = {80, 100},
               .comparison = TALLY_AT_LEAST,
               HALF_OF_HEADS},
      COMMON}},
    /* Everybody must answer, and nobody may say no. If all abstain, the question does not pass,
     * because zero support never passes. */
    {"unanimous",
     {.title = TEXT("Unanimous"),
      .purpose = TEXT("breaking changes and security"),
      .rule = {.method = TALLY_YESNO,
               .base = TALLY_DECISIVE,
               .pass = {1, 1},
               .comparison = TALLY_AT_LEAST,
               .quorum = TALLY_QUORUM_HEADS,
               .quorum_share = {1, 1}},
      COMMON}},
    {"expert-review",
     {.title = TEXT("Simple majority with expert review"),
      .purpose = TEXT("technical proposals"),
      .rule = {.method = TALLY_YESNO,
               .base = TALLY_DECISIVE,
               .pass = {1, 2},
               .comparison = TALLY_GREATER,
               HALF_OF_HEADS,
               .has_experts = true,
               .expert_approvals = 2,
               .expert_objections = 0},
      .expert_domain = TEXT("technical"),
      COMMON}},
};

const struct policy_preset *policy_presets(size_t *count)
{
    *count = sizeof presets / sizeof presets[0];
    return presets;
}

static const struct policy_preset presets_4[] = {
    {"approval",
     {.title = TEXT("Approval"),
      .purpose = TEXT("one of several options, where each voter approves as many as they like"),
      .rule = {.method = TALLY_APPROVAL,
               .base = TALLY_DECISIVE,
               .pass = {1, 2},
               .comparison = TALLY_GREATER,
               HALF_OF_HEADS},
      COMMON}},
    {"ranked",
     {.title = TEXT("Ranked"),
      .purpose = TEXT("one of several options, which each voter ranks; for decisions"),
      .rule = {.method = TALLY_RANKED,
               .unranked = TALLY_UNRANKED_LAST,
               .has_none = true,
               .pass = {1, 2},
               .comparison = TALLY_GREATER,
               HALF_OF_HEADS},
      COMMON}},
    {"ranked-election",
     {.title = TEXT("Ranked election"),
      .purpose = TEXT("people for an office, whom not every voter knows"),
      .rule = {.method = TALLY_RANKED, .unranked = TALLY_UNRANKED_SKIP, HALF_OF_HEADS},
      COMMON}},
    {"seats",
     {.title = TEXT("Seats"),
      .purpose = TEXT("several seats that mirror the voters (single transferable vote)"),
      .rule = {.method = TALLY_STV, .tie = TALLY_TIE_LISTED, HALF_OF_HEADS},
      COMMON}},
};

const struct policy_preset *policy_presets_4(size_t *count)
{
    *count = sizeof presets_4 / sizeof presets_4[0];
    return presets_4;
}

#define QUICK(title_) .title = TEXT(title_), .purpose = TEXT("quick questions")
#define MOST_VOTES \
    .method = TALLY_APPROVAL, .base = TALLY_DECISIVE, .pass = {0, 1}, .comparison = TALLY_AT_LEAST

static const struct policy_preset quick[] = {
    {"yes-or-no",
     {QUICK("Yes or no"),
      .rule = {.method = TALLY_YESNO,
               .base = TALLY_DECISIVE,
               .pass = {1, 2},
               .comparison = TALLY_GREATER},
      COMMON}},
    {"choose-one", {QUICK("Choose one"), .rule = {MOST_VOTES, .most = 1}, COMMON}},
    {"choose-several", {QUICK("Choose several"), .rule = {MOST_VOTES}, COMMON}},
    {"rank",
     {QUICK("Rank"), .rule = {.method = TALLY_RANKED, .unranked = TALLY_UNRANKED_LAST}, COMMON}},
};

const struct policy *policy_quick(struct slice id)
{
    for (size_t i = 0; i < sizeof quick / sizeof quick[0]; i++) {
        if (slice_is_text(id, quick[i].id)) {
            return &quick[i].policy;
        }
    }
    return NULL;
}
