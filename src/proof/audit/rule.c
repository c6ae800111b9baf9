/* Reads the policies from the log. */
#include "proof/audit/rule.h"

#include "proof/audit/condition.h"

#define POLICIES_FIRST_CAPACITY 32u

#define OPEN_WITHIN_MS (7 * UINT64_C(86400000))

#define HALF_OF_HEADS .quorum = AUDIT_QUORUM_HEADS, .quorum_share = {1, 2}
#define RULES_OPTIONS 4u /* first state machine version with questions with several options */
#define RULES_TIES    8u /* first in which no preset breaks a tie by the listed order */

/* The presets of docs/reference/SEMANTICS.md, "Presets". */
static const struct audit_policy presets[] = {
    {"expert-review",
     1,
     {.pass = {1, 2},
      .quorum = AUDIT_QUORUM_HEADS,
      .quorum_share = {1, 2},
      .experts = true,
      .domain = "technical",
      .approvals = 2,
      .objections = 0}},
    {"simple-majority", 1, {.pass = {1, 2}, .quorum = AUDIT_QUORUM_HEADS, .quorum_share = {1, 2}}},
    {"super-majority-80",
     1,
     {.pass = {80, 100}, .at_least = true, .quorum = AUDIT_QUORUM_HEADS, .quorum_share = {1, 2}}},
    {"unanimous",
     1,
     {.pass = {1, 1}, .at_least = true, .quorum = AUDIT_QUORUM_HEADS, .quorum_share = {1, 1}}},
};

/* The presets for questions with several options. */
static const struct audit_policy options_presets[] = {
    {"approval", 1, {.method = AUDIT_METHOD_APPROVAL, .pass = {1, 2}, HALF_OF_HEADS}},
    {"ranked", 1, {.method = AUDIT_METHOD_RANKED, .none = true, .pass = {1, 2}, HALF_OF_HEADS}},
    {"ranked-election", 1, {.method = AUDIT_METHOD_RANKED, .skips_unranked = true, HALF_OF_HEADS}},
    {"seats", 1, {.method = AUDIT_METHOD_STV, .listed = true, HALF_OF_HEADS}},
};

const struct audit_policy *audit_quick_policy(struct slice id)
{
    static const struct audit_policy quick[] = {
        {"yes-or-no", 0, {.pass = {1, 2}}},
        {"choose-one",
         0,
         {.method = AUDIT_METHOD_APPROVAL, .most = 1, .pass = {0, 1}, .at_least = true}},
        {"choose-several", 0, {.method = AUDIT_METHOD_APPROVAL, .pass = {0, 1}, .at_least = true}},
        {"rank", 0, {.method = AUDIT_METHOD_RANKED}},
    };
    for (size_t i = 0; i < sizeof quick / sizeof quick[0]; i++) {
        if (slice_is_text(id, quick[i].id)) {
            return &quick[i];
        }
    }
    return NULL;
}

enum conclave_code audit_policies_open(struct audit_policies *policies, struct paged *heap)
{
    *policies = (struct audit_policies){
        .heap = heap,
        .all = paged_allocate(heap, POLICIES_FIRST_CAPACITY, sizeof *policies->all),
        .capacity = POLICIES_FIRST_CAPACITY,
        .count = sizeof presets / sizeof presets[0]};
    if (policies->all == NULL) {
        *policies = (struct audit_policies){0};
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(policies->all, presets, sizeof presets);
    return CONCLAVE_OK;
}

void audit_policies_close(struct audit_policies *policies)
{
    paged_free(policies->heap, policies->all);
    *policies = (struct audit_policies){0};
}

static struct audit_policy *find(const struct audit_policies *policies, struct slice id)
{
    for (size_t i = 0; i < policies->count; i++) {
        paged_enforce_limit(policies->heap);
        if (slice_is_text(id, policies->all[i].id)) {
            return &policies->all[i];
        }
    }
    return NULL;
}

const struct audit_policy *audit_policies_find(const struct audit_policies *policies,
                                               struct slice id)
{
    return find(policies, id);
}

static struct audit_share share_of(const msgpack_object *array)
{
    return (struct audit_share){value_u64(value_item(array, 0), 0),
                                value_u64(value_item(array, 1), 1)};
}

/* Copies a label. Returns false if it is too long. */
static bool copy_label(char label[LIMIT_LABEL_BYTES + 1], const msgpack_object *value)
{
    struct slice text = value_bytes(value);
    if (text.size > LIMIT_LABEL_BYTES) {
        return false;
    }
    memset(label, 0, LIMIT_LABEL_BYTES + 1);
    memcpy(label, text.data, text.size);
    return true;
}

static bool read_veto(struct audit_rule *rule, const msgpack_object *veto)
{
    if (veto == NULL) {
        return true;
    }
    const msgpack_object *trigger = value_get(veto, "trigger");
    rule->veto = true;
    rule->veto_explicit = value_is(trigger, "explicit");
    rule->veto_score = value_u64(value_item(trigger, 1), 0);
    rule->justification_bytes = value_u64(value_get(veto, "justification"), 0);
    rule->veto_of_roll = !value_is(value_get(veto, "share_of"), "answered");
    rule->reject = share_of(value_get(veto, "reject"));
    rule->revise = share_of(value_get(veto, "revise"));
    return copy_label(rule->veto_class, value_get(veto, "class"));
}

static bool read_experts(struct audit_rule *rule, const msgpack_object *experts)
{
    if (experts == NULL) {
        return true;
    }
    rule->experts = true;
    rule->approvals = value_u64(value_get(experts, "approvals"), 0);
    rule->objections = value_u64(value_get(experts, "objections"), 0);
    return copy_label(rule->domain, value_get(experts, "domain"));
}

static enum audit_method read_method(const msgpack_object *name)
{
    static const char *const names[] = {"yesno", "score", "approval", "ranked", "stv"};
    unsigned method = AUDIT_METHOD_STV;
    while (method > AUDIT_METHOD_YESNO && !value_is(name, names[method])) {
        method--;
    }
    return (enum audit_method)method;
}

/* Reads the fields of a policy that only questions with several options have. */
static void read_options_rule(struct audit_rule *rule, const msgpack_object *map)
{
    const msgpack_object *none = value_get(map, "none");
    rule->most = value_u64(value_get(map, "most"), 0);
    rule->skips_unranked = value_is(value_get(map, "unranked"), "skip");
    rule->none = rule->method == AUDIT_METHOD_RANKED && (none == NULL || value_true(none));
    rule->listed = value_is(value_get(map, "tie"), "listed");
    if (rule->none && value_get(map, "pass") == NULL) {
        rule->pass = (struct audit_share){1, 2};
    }
}

const char *audit_mode_name(enum audit_mode mode)
{
    return mode == AUDIT_SECRET ? "secret" : mode == AUDIT_SEALED ? "sealed" : "";
}

static enum audit_mode read_mode(const msgpack_object *name)
{
    return value_is(name, "secret")               ? AUDIT_SECRET
           : value_is(name, "secret-if-possible") ? AUDIT_IF_POSSIBLE
           : value_is(name, "sealed")             ? AUDIT_SEALED
                                                  : AUDIT_PUBLIC;
}

enum audit_mode audit_mode_settle(enum audit_mode mode, bool is_possible)
{
    return mode != AUDIT_IF_POSSIBLE ? mode : is_possible ? AUDIT_SECRET : AUDIT_PUBLIC;
}

struct audit_hiding audit_hiding_read(const msgpack_object *map, enum audit_mode of_policies,
                                      bool is_possible)
{
    const msgpack_object *second = value_get(map, "second");
    enum audit_mode own = audit_mode_settle(read_mode(value_get(map, "hidden")), is_possible);
    of_policies = audit_mode_settle(of_policies, is_possible);
    struct audit_hiding hiding = {.mode = own > of_policies ? own : of_policies};
    if (hiding.mode != AUDIT_PUBLIC) {
        hiding.open_within_ms = value_u64(value_get(map, "open_within_ms"),
                                          value_u64(value_get(map, "open_within"), OPEN_WITHIN_MS));
        hiding.second_ms = value_u64(value_get(second, "for_ms"), value_u64(second, 0));
    }
    if (hiding.mode == AUDIT_SECRET) {
        hiding.least = value_u64(value_get(map, "least"), LIMIT_SECRET_LEAST);
    }
    return hiding;
}

struct audit_hiding audit_hiding_shown(const msgpack_object *hidden)
{
    return (struct audit_hiding){
        .mode = read_mode(value_get(hidden, "mode")),
        .open_within_ms = value_u64(value_get(hidden, "open_within_ms"), 0),
        .least = value_u64(value_get(hidden, "least"), 0),
        .second_ms = value_u64(value_get(hidden, "second_for_ms"), 0)};
}

bool audit_hiding_equal(struct audit_hiding one, struct audit_hiding other)
{
    return one.mode == other.mode && one.open_within_ms == other.open_within_ms &&
           one.least == other.least && one.second_ms == other.second_ms;
}

static struct audit_rationale read_rationale(const msgpack_object *map)
{
    return (struct audit_rationale){.required = value_is(value_get(map, "mode"), "required"),
                                    .refused = value_is(value_get(map, "mode"), "none") ||
                                               value_u64(value_get(map, "max"), 1) == 0,
                                    .has_sections = value_count(value_get(map, "sections")) > 0,
                                    .min_bytes = value_u64(value_get(map, "min"), 0),
                                    .max_bytes = value_u64(value_get(map, "max"), 0)};
}

static bool read_rule(struct audit_rule *rule, const msgpack_object *map)
{
    *rule = (struct audit_rule){.method = read_method(value_get(map, "method")),
                                .min = value_u64(value_get(map, "min"), 0),
                                .max = value_u64(value_get(map, "max"), 0),
                                .pass = share_of(value_get(map, "pass")),
                                .at_least = value_is(value_item(value_get(map, "pass"), 2), ">="),
                                .wants_provenance = value_is(value_get(map, "by"), "required"),
                                .final = value_is(value_get(map, "revote"), "final")};
    read_options_rule(rule, map);
    rule->mode = read_mode(value_get(map, "hidden"));
    rule->rationale = read_rationale(value_get(map, "rationale"));
    const msgpack_object *base = value_get(map, "base");
    if (value_is(base, "cast")) {
        rule->base = AUDIT_BASE_CAST;
    } else if (value_is(base, "eligible")) {
        rule->base = AUDIT_BASE_ELIGIBLE;
    }
    const msgpack_object *quorum = value_get(map, "quorum");
    if (quorum != NULL) {
        rule->quorum = value_is(value_item(quorum, 2), "weight") ? AUDIT_QUORUM_WEIGHT
                                                                 : AUDIT_QUORUM_HEADS;
        rule->quorum_share = share_of(quorum);
    }
    const msgpack_object *early = value_get(map, "early_close");
    rule->early = early != NULL;
    rule->min_open_ms = value_u64(value_get(early, "min_open_ms"), 0);
    return read_veto(rule, value_get(map, "veto")) && read_experts(rule, value_get(map, "experts"));
}

/* Reads the keys that only the policies of a constitution have. Returns false if a condition is
 * malformed. */
static bool read_conditions(struct audit_rule *rule, const msgpack_object *map)
{
    struct audit_condition condition;
    rule->conditions = value_get(map, "conditions");
    rule->close_when = value_get(map, "close_when");
    bool valid = value_count(rule->conditions) <= AUDIT_CONDITIONS &&
                 (!rule->early || rule->conditions == NULL);
    for (uint32_t i = 0; valid && i < value_count(rule->conditions); i++) {
        valid =
            audit_condition_parse(value_bytes(value_item(rule->conditions, i)), false, &condition);
    }
    if (rule->conditions != NULL && value_get(map, "pass") == NULL && !rule->none) {
        rule->at_least = true; /* any support above zero is enough */
    }
    if (rule->close_when != NULL) {
        rule->both_ways = rule->early;
        rule->early = true;
        rule->min_open_ms = value_u64(value_get(map, "min_open_ms"), rule->min_open_ms);
        valid = valid && audit_condition_parse(value_bytes(rule->close_when), false, &condition);
    }
    return valid;
}

static enum conclave_code grow(struct audit_policies *policies)
{
    if (policies->count < policies->capacity) {
        return CONCLAVE_OK;
    }
    struct audit_policy *all =
        paged_resize(policies->heap, policies->all, 2 * policies->capacity * sizeof *policies->all);
    if (all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    policies->all = all;
    policies->capacity *= 2;
    return CONCLAVE_OK;
}

enum conclave_code audit_policies_put(struct audit_policies *policies, const msgpack_object *body)
{
    struct slice id = value_bytes(value_get(body, "id"));
    struct audit_rule rule;
    if (id.size == 0 || id.size > LIMIT_ID_BYTES || !read_rule(&rule, value_get(body, "policy"))) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_policy *policy = find(policies, id);
    if (policy == NULL) {
        TRY(grow(policies));
        policy = &policies->all[policies->count++];
        *policy = (struct audit_policy){0};
        memcpy(policy->id, id.data, id.size);
    }
    policy->version++;
    policy->rule = rule;
    return CONCLAVE_OK;
}

enum conclave_code audit_policies_read(struct audit_policies *policies, struct paged *heap,
                                       const msgpack_object *map)
{
    uint32_t count = value_pairs(map);
    *policies =
        (struct audit_policies){.heap = heap,
                                .all = paged_allocate(heap, count + 1u, sizeof *policies->all),
                                .capacity = count + 1u};
    if (policies->all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct audit_policy *policy = &policies->all[policies->count++];
        if (!value_copy_id(policy->id, value_key(map, i)) ||
            !read_rule(&policy->rule, value_at(map, i)) ||
            !read_conditions(&policy->rule, value_at(map, i))) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

static bool same_share(struct audit_share one, struct audit_share other)
{
    return one.numerator * other.denominator == other.numerator * one.denominator;
}

bool audit_rule_equal(const struct audit_rule *one, const struct audit_rule *other)
{
#define SAME(field_) (one->field_ == other->field_)
    return SAME(method) && SAME(min) && SAME(max) && SAME(base) && SAME(at_least) &&
           same_share(one->pass, other->pass) && SAME(quorum) &&
           same_share(one->quorum_share, other->quorum_share) && SAME(veto) &&
           strcmp(one->veto_class, other->veto_class) == 0 && SAME(veto_explicit) &&
           SAME(veto_of_roll) && SAME(veto_score) && same_share(one->reject, other->reject) &&
           same_share(one->revise, other->revise) && SAME(experts) &&
           strcmp(one->domain, other->domain) == 0 && SAME(approvals) && SAME(objections) &&
           SAME(final) && SAME(early) && SAME(both_ways) && SAME(min_open_ms) && SAME(mode) &&
           SAME(most) && SAME(skips_unranked) && SAME(none) && SAME(listed) &&
           value_equal(one->conditions, other->conditions) &&
           value_equal(one->close_when, other->close_when);
#undef SAME
}

/* Keeps any policy that a chair has already stored under the id of a new preset. */
enum conclave_code audit_policies_upgrade(struct audit_policies *policies, uint64_t rules)
{
    size_t count = rules >= RULES_OPTIONS ? sizeof options_presets / sizeof options_presets[0] : 0;
    for (size_t i = 0; i < count; i++) {
        struct audit_policy *policy = find(policies, slice_of_text(options_presets[i].id));
        const bool is_new = policy == nullptr;
        if (is_new) {
            TRY(grow(policies));
            policy = &policies->all[policies->count++];
            *policy = options_presets[i];
        }
        if (rules >= RULES_TIES && policy->version == 1 && policy->rule.listed) {
            policy->rule.listed = false;
            policy->version = is_new ? 1 : 2;
        }
    }
    return CONCLAVE_OK;
}
