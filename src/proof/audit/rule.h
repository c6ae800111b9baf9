/* The auditor's own policies, read from the log (docs/reference/PROTOCOL.md, "policy_map"), and the
 * presets of docs/reference/SEMANTICS.md. It shares no code with src/governance or
 * src/governance/tally. */
#ifndef AUDIT_RULE_H
#define AUDIT_RULE_H

#include <conclave/limits.h>

#include "proof/audit/value.h"
#include "common/base/paged.h"

struct audit_share {
    uint64_t numerator, denominator;
};

enum audit_base {
    AUDIT_BASE_DECISIVE,
    AUDIT_BASE_CAST,
    AUDIT_BASE_ELIGIBLE
};

enum audit_quorum {
    AUDIT_QUORUM_NONE,
    AUDIT_QUORUM_HEADS,
    AUDIT_QUORUM_WEIGHT
};

enum audit_method {
    AUDIT_METHOD_YESNO,
    AUDIT_METHOD_SCORE,
    /* Only for questions with several options: */
    AUDIT_METHOD_APPROVAL,
    AUDIT_METHOD_RANKED,
    AUDIT_METHOD_STV
};

/* How a poll hides its ballots, from the least to the most strict. */
enum audit_mode {
    AUDIT_PUBLIC,
    AUDIT_SEALED,
    AUDIT_SECRET,
    AUDIT_IF_POSSIBLE /* only of a policy or step; audit_mode_settle replaces it */
};

struct audit_hiding {
    enum audit_mode mode; /* if it is AUDIT_PUBLIC, the other fields are 0 */
    uint64_t open_within_ms;
    uint64_t least;     /* 0 unless the poll is secret */
    uint64_t second_ms; /* 0: there is no second round */
};

/* What a policy demands of reasons. Only sealed ballots are checked against it. */
struct audit_rationale {
    bool required, refused, has_sections;
    uint64_t min_bytes, max_bytes; /* a `max_bytes` of 0: LIMIT_RATIONALE_BYTES */
};

struct audit_rule {
    enum audit_method method;
    uint64_t min, max; /* range of scores */
    enum audit_base base;
    uint64_t most;         /* approval: most options that a ballot may approve; 0: no limit */
    bool skips_unranked;   /* ranked: unranked options are not compared; false: they are last */
    bool none;             /* ranked: "none of these" can be ranked */
    bool listed;           /* a tie goes to the option that is listed first */
    bool wants_provenance; /* an AI model's ballot must have the key `by`, which names the model */
    struct audit_share pass;
    bool at_least; /* a share equal to `pass` is enough; false: it must be greater */
    enum audit_quorum quorum;
    struct audit_share quorum_share;
    bool veto, veto_explicit, veto_of_roll;
    char veto_class[LIMIT_LABEL_BYTES + 1];
    uint64_t veto_score, justification_bytes;
    struct audit_share reject, revise; /* 0/1 if only conditions count the vetoes */
    bool experts;
    char domain[LIMIT_LABEL_BYTES + 1];
    uint64_t approvals, objections;
    bool final;     /* revotes are not allowed */
    bool early;     /* the poll closes when it is settled, or by `close_when` */
    bool both_ways; /* it has `close_when`, which ends it at once, and also `early_close` */
    uint64_t min_open_ms;
    enum audit_mode mode;
    struct audit_rationale rationale;
    /* `conditions` is an array of texts, and `close_when` is one text. Each points into the file of
     * a constitution, or is NULL. */
    const msgpack_object *conditions, *close_when;
};

struct audit_policy {
    char id[LIMIT_ID_BYTES + 1];
    uint64_t version;
    struct audit_rule rule;
};

/* The newest version of each policy. */
struct audit_policies {
    struct paged *heap; /* allocator of `all`; NULL: ordinary memory */
    struct audit_policy *all;
    size_t count, capacity;
};

/* Returns a policy of docs/reference/SEMANTICS.md, "Quick questions", or NULL. */
const struct audit_policy *audit_quick_policy(struct slice id);

/* Starts with the presets. Errors: NO_MEMORY. */
enum conclave_code audit_policies_open(struct audit_policies *policies, struct paged *heap)
    MUST_USE;
void audit_policies_close(struct audit_policies *policies);

/* Starts with the map `policies` of a constitution, without presets. The caller closes the
 * policies, also after an error. Errors: BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_policies_read(struct audit_policies *policies, struct paged *heap,
                                       const msgpack_object *map) MUST_USE;

/* Returns "sealed" or "secret", or "" for a public poll. */
const char *audit_mode_name(enum audit_mode mode);

/* Reads how a poll is hidden, with its defaults. `map` is the body of a poll.open, or the vote of a
 * track. The mode is at least `of_policies`. */
struct audit_hiding audit_hiding_read(const msgpack_object *map, enum audit_mode of_policies,
                                      bool is_possible);

/* Replaces AUDIT_IF_POSSIBLE by AUDIT_SECRET if `is_possible`, and otherwise by AUDIT_PUBLIC. */
enum audit_mode audit_mode_settle(enum audit_mode mode, bool is_possible);

/* Reads the field `hidden` of an answer to poll.get, which may be NULL. */
struct audit_hiding audit_hiding_shown(const msgpack_object *hidden);

bool audit_hiding_equal(struct audit_hiding one, struct audit_hiding other);

/* Returns true if two rules decide every vote alike. */
bool audit_rule_equal(const struct audit_rule *one, const struct audit_rule *other);

/* Adds the presets that this state machine version has and earlier ones do not. Errors: NO_MEMORY.
 */
enum conclave_code audit_policies_upgrade(struct audit_policies *policies, uint64_t rules) MUST_USE;

const struct audit_policy *audit_policies_find(const struct audit_policies *policies,
                                               struct slice id);

/* Applies the body of policy.put: a new policy, or the next version of one. Errors: BAD_REQUEST,
 * NO_MEMORY. */
enum conclave_code audit_policies_put(struct audit_policies *policies, const msgpack_object *body)
    MUST_USE;

#endif
