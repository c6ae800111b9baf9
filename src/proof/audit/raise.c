/* See raise.h. */
#include "proof/audit/raise.h"

#include "proof/audit/pulse.h"
#include "proof/audit/trustees.h"
#include "proof/audit/value.h"

constexpr uint64_t RAISE_TYPE = 8; /* of the internal command */
/* The first version to which the leader raises, and of which members get a notice. */
constexpr uint64_t RULES_BY_ITSELF = 8;

/* `by` is the id of the member who raises the version, or "". */
static enum conclave_code raise_to(struct audit *audit, uint64_t rules, const char *by)
{
    audit_links_raise(&audit->links, rules);
    /* `people.rules` decides the powers, vetoes and counts that later versions have corrected. A
     * raise that needs no consent leaves these as they were, until the next file is adopted. */
    if (rules < RULES_BY_ITSELF || audit->constitution.file == nullptr ||
        audit->people.rules >= AUDIT_RULES_FAILURES) {
        audit->people.rules = rules;
    }
    audit_trustees_follow(audit);
    TRY(audit_policies_upgrade(&audit->policies, rules));
    if (rules < RULES_BY_ITSELF || audit->constitution.file == nullptr) {
        return CONCLAVE_OK;
    }
    return audit_expect_notice(audit, (struct audit_notice){.kind = "upgrade", .by = by});
}

static uint64_t wanted_rules(const struct envelope *envelope)
{
    return value_u64(value_get(envelope->body, "rules"), 0);
}

enum conclave_code audit_raise_by_command(struct audit *audit, const struct audit_person *by,
                                          const struct envelope *envelope)
{
    const uint64_t rules = wanted_rules(envelope);
    if (audit->links.rules < AUDIT_RULES_FAILURES && rules >= RULES_BY_ITSELF) {
        audit->raise_owes_time = true;
    }
    return rules > audit->links.rules ? raise_to(audit, rules, by->id) : CONCLAVE_OK;
}

bool audit_raise_has_own_notice(const struct audit *audit, const struct envelope *envelope)
{
    return slice_is_text(envelope->kind, "cluster.upgrade") &&
           (wanted_rules(envelope) >= RULES_BY_ITSELF || audit->links.rules >= RULES_BY_ITSELF);
}

enum conclave_code audit_raise_by_restore(struct audit *audit, const struct audit_person *by,
                                          const struct envelope *envelope)
{
    const struct slice mark = slice_of(envelope->nonce.data, strlen("version8"));
    uint64_t rules = 0;
    if (slice_is_text(mark, "version6")) {
        rules = 6;
    } else if (slice_is_text(mark, "version8")) {
        rules = 8;
    }
    return rules > audit->links.rules ? raise_to(audit, rules, by->id) : CONCLAVE_OK;
}

/* Returns whether somebody has the role `operator` under a version in which it means nothing. */
static bool would_give_power(struct audit *audit)
{
    for (size_t i = 0; audit->links.rules < AUDIT_RULES_CORRECTED && i < audit->people.count; i++) {
        paged_enforce_limit(audit->people.heap);
        const struct audit_person *person = audit->people.all[i];
        if (!person->revoked && audit_labels_have(&person->roles, "", slice_of_text("operator"))) {
            return true;
        }
    }
    return false;
}

enum conclave_code audit_raise_follow(struct audit *audit, const struct audit_entry *entry)
{
    const bool is_alone = entry->internal_count == 1 && entry->close_count == 0 &&
                          entry->command_count == 0;
    if (!is_alone || !audit->has_cluster ||
        parts_is_aside(&audit->replay.parts, (struct part){PART_INTERNAL, 0})) {
        return CONCLAVE_OK;
    }
    struct codec_tree tree;
    TRY(codec_parse(&tree, entry->internal_commands[0]));
    const bool is_raise = value_u64(value_item(&tree.root, 0), 0) == RAISE_TYPE;
    const uint64_t rules = is_raise ? value_u64(value_item(&tree.root, 1), 0) : 0;
    const bool follows_hand = audit->raise_owes_time && rules == audit->links.rules;
    const bool names_outage = value_count(&tree.root) == 3 &&
                              (follows_hand || audit->links.rules < AUDIT_RULES_FAILURES);
    const uint64_t shut_out_ms = names_outage ? value_u64(value_item(&tree.root, 2), UINT64_MAX)
                                              : UINT64_MAX;
    codec_tree_close(&tree);
    const bool is_valid = rules >= RULES_BY_ITSELF && rules <= UINT32_MAX &&
                          rules > audit->links.rules && !would_give_power(audit);
    if (is_raise && audit->replay.state_version != (is_valid ? rules : audit->links.rules)) {
        return audit_fault_at(audit, entry->index,
                              "the state machine version is not the one that this raise gives");
    }
    if (!is_valid && !follows_hand) {
        return CONCLAVE_OK;
    }
    audit_part_begin(audit, PART_INTERNAL, 0);
    if (follows_hand) {
        audit->raise_owes_time = false;
    } else {
        TRY(raise_to(audit, rules, ""));
    }
    if (shut_out_ms < audit->times.now_ms) {
        TRY(audit_pulse_make_up(audit, shut_out_ms));
    }
    return audit_part_end(audit);
}
