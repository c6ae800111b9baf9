/* See conditions.h. */
#include "client/report/conditions.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "common/json/convert.h"

/* Returns the name of the share whose base is `base`. */
static const char *share_of(const char *base, const char *const names[3])
{
    return strcmp(base, "cast") == 0       ? names[1]
           : strcmp(base, "eligible") == 0 ? names[2]
                                           : names[0];
}

const char *conditions_measure(const json_t *rule)
{
    static const char *const yesno[] = {"yes / (yes + no)", "yes / (yes + no + abstain)",
                                        "yes / everyone on the roll"};
    static const char *const approval[] = {"approvals / (ballots without abstentions)",
                                           "approvals / ballots",
                                           "approvals / everyone on the roll"};
    const char *method = convert_text(rule, "method");
    if (strcmp(method, "score") == 0) {
        return "sum / (max x weight of those who scored)";
    }
    if (strcmp(method, "ranked") == 0) {
        return "share that prefers the option to none of these";
    }
    return share_of(convert_text(rule, "base"), strcmp(method, "approval") == 0 ? approval : yesno);
}

/* Adds a comparison such as "57/100 >= 60/100 of heads". */
static void add_comparison(struct condition *condition, const json_t *have, const char *sign,
                           const json_t *fraction, const char *of, bool holds, bool good)
{
    struct condition_part *part = &condition->parts[condition->part_count++];
    part->holds = holds;
    part->good = good;
    (void)snprintf(part->text, sizeof part->text,
                   "%" PRIu64 "/%" PRIu64 " %s %" PRIu64 "/%" PRIu64 "%s",
                   convert_item_u64(have, 0), convert_item_u64(have, 1), sign,
                   convert_item_u64(fraction, 0), convert_item_u64(fraction, 1), of);
}

static void read_quorum(const json_t *quorum, const json_t *verdict, struct condition *condition)
{
    bool met = convert_bool(verdict, "quorum_met");
    bool by_weight = strcmp(convert_item_text(quorum, 2), "weight") == 0;
    *condition = (struct condition){.name = "quorum"};
    add_comparison(condition, json_object_get(verdict, "quorum"), ">=", quorum,
                   by_weight ? " of weight" : " of heads", met, met);
}

static void read_veto(const json_t *veto, const json_t *verdict, struct condition *condition)
{
    const json_t *have = json_object_get(verdict, "veto");
    bool rejects = convert_bool(verdict, "veto_rejects");
    bool revises = rejects || convert_bool(verdict, "veto_revises");
    *condition = (struct condition){.name = "veto"};
    add_comparison(condition, have, ">=", json_object_get(veto, "reject"), " rejects", rejects,
                   !rejects);
    add_comparison(condition, have, ">=", json_object_get(veto, "revise"), " to revision", revises,
                   !revises);
    (void)snprintf(condition->note, sizeof condition->note, "of class %s",
                   convert_text(veto, "class"));
}

static void read_support(const json_t *rule, const json_t *verdict, struct condition *condition)
{
    const json_t *pass = json_object_get(rule, "pass");
    bool passes = convert_bool(verdict, "passes");
    *condition = (struct condition){.name = "support"};
    add_comparison(condition, json_object_get(verdict, "support"),
                   strcmp(convert_item_text(pass, 2), ">") == 0 ? ">" : ">=", pass, "", passes,
                   passes);
    (void)snprintf(condition->note, sizeof condition->note, "%s", conditions_measure(rule));
}

static void read_experts(const json_t *experts, const json_t *verdict, struct condition *condition)
{
    bool met = convert_bool(verdict, "experts_met");
    *condition = (struct condition){.name = "experts", .part_count = 1};
    condition->parts[0].holds = met;
    condition->parts[0].good = met;
    (void)snprintf(condition->parts[0].text, sizeof condition->parts[0].text,
                   "approvals %" PRIu64 " >= %" PRIu64 ", objections %" PRIu64 " <= %" PRIu64,
                   convert_u64(verdict, "approvals"), convert_u64(experts, "approvals"),
                   convert_u64(verdict, "objections"), convert_u64(experts, "objections"));
    (void)snprintf(condition->note, sizeof condition->note, "experts in %s",
                   convert_text(experts, "domain"));
}

size_t conditions_read(const json_t *tally, struct condition conditions[CONDITIONS_MAX])
{
    ASSERT(conditions != NULL);
    const json_t *rule = json_object_get(tally, "rule");
    const json_t *verdict = json_object_get(tally, "verdict");
    size_t count = 0;
    if (!convert_is_null(rule, "quorum")) {
        read_quorum(json_object_get(rule, "quorum"), verdict, &conditions[count++]);
    }
    if (!convert_is_null(rule, "veto")) {
        read_veto(json_object_get(rule, "veto"), verdict, &conditions[count++]);
    }
    if (json_array_size(json_object_get(tally, "options")) == 0) {
        read_support(rule, verdict, &conditions[count++]);
    }
    if (!convert_is_null(rule, "experts")) {
        read_experts(json_object_get(rule, "experts"), verdict, &conditions[count++]);
    }
    return count;
}
