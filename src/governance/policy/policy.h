/* A policy is the rule by which a question is decided. It exists as a struct, as the map that
 * clients read and write, and as a record.
 *
 * docs/reference/PROTOCOL.md, "policy_map", lists the keys, and docs/reference/SEMANTICS.md
 * explains them.
 */
#ifndef GOVERNANCE_POLICY_H
#define GOVERNANCE_POLICY_H

#include "governance/policy/condition_map.h"
#include "governance/policy/hiding.h"
#include "governance/state/context.h"
#include "governance/tally/tally.h"

enum rationale_mode {
    RATIONALE_NONE = 1,
    RATIONALE_OPTIONAL = 2,
    RATIONALE_REQUIRED = 3
};

/* The slices point into the map or record from which the policy was read. */
struct policy {
    struct slice title;
    struct slice purpose; /* key "for": the proposals that the policy is meant for */
    struct tally_rule rule;
    struct slice veto_class;    /* the class whose members may veto; only if rule.has_veto */
    uint32_t justification_min; /* fewest bytes that justify a veto; only if rule.has_veto */
    struct slice expert_domain; /* the domain whose experts review; only if rule.has_experts */
    enum rationale_mode rationale;
    uint32_t rationale_min; /* shortest rationale, in bytes */
    uint32_t rationale_max;
    uint32_t section_count;
    struct slice sections[LIMIT_SECTIONS];
    bool revote_allowed;
    bool early_close;
    uint64_t min_open_ms;    /* the poll stays open at least this long; see `close_when` too */
    bool by_required;        /* an AI model's ballot must name the model, in the key "by" */
    enum hiding_mode hidden; /* from STATE_VERSION_5 on: its polls hide at least this much */
    /* Only under a constitution (policy_conditions.h): */
    struct condition_list conditions;
    bool omits_pass;         /* conditions take the place of `pass`, and rule.pass is >= 0/1 */
    struct slice close_when; /* a condition that ends a poll after `min_open_ms`; empty: none */
};

static inline bool policy_has_conditions(const struct policy *policy)
{
    return policy->conditions.count > 0 || policy->close_when.size > 0;
}

/* Returns whether the policy has both `close_when` and `early_close`, which needs
 * STATE_VERSION_7. Such a poll closes early in two cases: as soon as `close_when` is true, or after
 * `min_open_ms` if the missing ballots cannot change the outcome. */
static inline bool policy_closes_both_ways(const struct policy *policy)
{
    return policy->early_close && policy->close_when.size > 0;
}

/* Returns the key of the policy that a poll in this mode cannot have, or NULL. */
const char *policy_excluded(const struct machine_context *context, const struct policy *policy,
                            enum hiding_mode mode);

/* Reads the name of a mode. `name` without data stands for HIDING_NONE. */
enum conclave_code policy_read_hidden(struct machine_context *context, struct slice name,
                                      enum hiding_mode *mode) MUST_USE;

/* Reads and checks a policy map. Refuses it with BAD_REQUEST, BAD_VALUE or LIMIT_REACHED. */
enum conclave_code policy_parse(struct machine_context *context, const msgpack_object *map,
                                struct policy *policy) MUST_USE;

/* Writes the policy as a map, including defaults. policy_parse reads the same policy from it,
 * unless it has conditions: answers have those in parsed form. */
void policy_write(struct buffer *buffer, const struct policy *policy);

/* Returns the name of a method: "yesno", "score", "approval", "ranked" or "stv". */
const char *policy_method_name(enum tally_method method);

/* Encode and decode the policy in a record. */
void policy_encode(struct buffer *buffer, const struct policy *policy);
void policy_decode(struct decoder *decoder, struct policy *policy);

/* A policy that every cluster has from genesis on. policy_presets returns `count` of them. Their
 * ids never change. */
struct policy_preset {
    const char *id;
    struct policy policy;
};
const struct policy_preset *policy_presets(size_t *count);

/* The policies that state machine version 4 adds, for questions with several options. A cluster
 * that has a policy with the same id keeps its own. */
const struct policy_preset *policy_presets_4(size_t *count);

/* Returns the built-in policy of a quick question, or NULL. These are never stored, so a
 * constitution cannot end them, and a track cannot name them. */
const struct policy *policy_quick(struct slice id);

#endif
