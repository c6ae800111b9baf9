/* See eligibility.h. */
#include "governance/roster/eligibility.h"

#include "common/base/state_version.h"
#include "governance/group/absence.h"
#include "governance/group/election_plan.h"
#include "governance/run/election_record.h"
#include "governance/run/option_record.h"
#include "governance/state/constitution.h"

/* Returns NOT_FOUND unless the member is a candidate in a running election of the group. */
static enum conclave_code find_candidacy(struct kv_transaction *transaction,
                                         const struct group *group, const struct member *member)
{
    struct election_plan plan;
    struct workflow_run election;
    struct workflow_run nomination;
    struct key key;
    uint32_t number;
    TRY(election_plan_load(transaction, group->number, &plan));
    option_key(&key, OPTION_NOMINATION, plan.running);
    key_bytes(&key, member->id);
    TRY(store_get_u32(transaction, &key, &number));
    TRY(workflow_run_load(transaction, number, NULL, &nomination));
    TRY(workflow_run_load(transaction, plan.running, NULL, &election));
    bool is_running = election.state == RUN_ACTIVE && nomination.state == RUN_ACTIVE;
    return is_running && nomination.nominee == member->number ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

enum conclave_code eligibility_is_candidate(struct kv_transaction *transaction,
                                            const struct member *member, bool *is_candidate)
{
    struct scan scan;
    struct group group;
    enum conclave_code code = CONCLAVE_OK;
    *is_candidate = false;
    group_scan(&scan);
    while (!*is_candidate && (code = group_next(transaction, &scan, &group)) == CONCLAVE_OK) {
        code = find_candidacy(transaction, &group, member);
        if (store_failed(code)) {
            return code;
        }
        *is_candidate = code == CONCLAVE_OK;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code check_excluded(struct machine_context *context, const struct group *group,
                                         const struct member *member, struct slice name)
{
    struct kv_transaction *transaction = context->transaction;
    struct group other;
    struct seats seats;
    bool holds;
    bool awaits;
    TRY(group_load(transaction, name, &other));
    TRY(group_has_place(transaction, &other, member, &holds));
    TRY(seats_have_successor(transaction, &other, &awaits));
    if (awaits) {
        TRY(seats_load(transaction, &other, &seats));
        awaits = seats_promised_to(&seats, member->number) != NULL;
    }
    enum conclave_code code = holds || awaits ? CONCLAVE_OK
                                              : find_candidacy(transaction, &other, member);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return refuse(context, REFUSAL_SEAT_EXCLUDED, .member = member->id, .group = group_name(group),
                  .other = name);
}

static enum conclave_code check_terms(struct machine_context *context, const struct group *group,
                                      const struct member *member, const struct eligibility *rules)
{
    bool has_place;
    uint64_t served_ms;
    TRY(group_has_place(context->transaction, group, member, &has_place));
    TRY(eligibility_served(context, group, rules, member->number, has_place, &served_ms));
    return served_ms + group->term_ms / 2 < rules->max_terms * group->term_ms
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_SEAT_TERMS_SERVED, .member = member->id,
                        .group = group_name(group), .limit = rules->max_terms);
}

/* Refuses a member who is too new, unless the first constitution found them a member. */
static enum conclave_code check_membership(struct machine_context *context,
                                           const struct group *group, const struct member *member,
                                           uint64_t member_for_ms)
{
    struct constitution first;
    uint64_t since_ms;
    enum conclave_code code = constitution_load(context->transaction, 1, &first);
    if (code != CONCLAVE_OK) { /* NOT_FOUND: it is being adopted */
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(membership_since(context->transaction, member, &since_ms));
    return since_ms <= first.time_ms || since_ms + member_for_ms <= context->head.time_ms
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_SEAT_MEMBER_NEW, .member = member->id,
                        .group = group_name(group), .time = since_ms + member_for_ms);
}

static enum conclave_code check(struct machine_context *context, const struct group *group,
                                const struct member *member, enum eligibility_occasion occasion,
                                bool defends)
{
    struct eligibility rules;
    TRY(eligibility_load(context->transaction, group->number, &rules));
    /* Otherwise anybody could keep a rival from one office by a nomination for another. */
    if (occasion == ELIGIBILITY_NOMINATED && rules.excluded.count > 0) {
        return refuse(context, REFUSAL_SEAT_OWN_NOMINATION, .member = member->id,
                      .group = group_name(group), .other = rules.excluded.items[0]);
    }
    for (uint32_t i = 0; i < rules.excluded.count; i++) {
        TRY(check_excluded(context, group, member, rules.excluded.items[i]));
    }
    if (rules.waived && occasion != ELIGIBILITY_SEAT) {
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < rules.required.count; i++) {
        if (!member_has_label(member, rules.required.items[i])) {
            return refuse(context, REFUSAL_SEAT_REQUIRES, .member = member->id,
                          .group = group_name(group), .other = rules.required.items[i]);
        }
    }
    if (rules.max_terms > 0 && occasion != ELIGIBILITY_BALLOT && !defends) {
        TRY(check_terms(context, group, member, &rules));
    }
    return rules.member_for_ms > 0 && occasion != ELIGIBILITY_BALLOT
               ? check_membership(context, group, member, rules.member_for_ms)
               : CONCLAVE_OK;
}

enum conclave_code eligibility_check(struct machine_context *context, const struct group *group,
                                     const struct member *member,
                                     enum eligibility_occasion occasion)
{
    return check(context, group, member, occasion, false);
}

enum conclave_code eligibility_check_terms(struct machine_context *context,
                                           const struct group *group, const struct member *member)
{
    struct eligibility rules;
    TRY(eligibility_load(context->transaction, group->number, &rules));
    return rules.max_terms > 0 && !rules.waived ? check_terms(context, group, member, &rules)
                                                : CONCLAVE_OK;
}

static enum conclave_code load_elected(struct kv_transaction *transaction, uint32_t proposal,
                                       struct election *election, struct group *group)
{
    TRY(election_load(transaction, proposal, election));
    return group_load(transaction, slice_of_text(election->group), group);
}

enum conclave_code eligibility_check_candidate(struct machine_context *context, uint32_t proposal,
                                               uint32_t member, enum eligibility_occasion occasion)
{
    struct group group;
    struct member candidate;
    struct seats seats;
    struct election election;
    enum conclave_code code = load_elected(context->transaction, proposal, &election, &group);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(member_load(context->transaction, member, &candidate));
    if (occasion == ELIGIBILITY_BALLOT) {
        bool has_left = candidate.status == MEMBER_RETIRED || candidate.status == MEMBER_REVOKED;
        if (has_left && context->head.state_version >= STATE_VERSION_7) {
            return refuse(context, REFUSAL_GROUP_MEMBER_STATUS, .member = candidate.id,
                          .state = slice_of_text(member_status_name(candidate.status)),
                          .group = group_name(&group));
        }
        return eligibility_check(context, &group, &candidate, occasion);
    }
    TRY(seats_load(context->transaction, &group, &seats));
    return check(context, &group, &candidate, occasion,
                 seat_is_called_early(seats_held_by(&seats, member), &election.stake));
}

enum conclave_code eligibility_nobody_stands(struct machine_context *context, uint32_t proposal)
{
    struct group group;
    struct group_counts counts;
    struct eligibility rules;
    struct election election;
    enum conclave_code code = load_elected(context->transaction, proposal, &election, &group);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(group_counts_load(context->transaction, &group, &counts));
    TRY(eligibility_load(context->transaction, group.number, &rules));
    rules.waived = 2 * counts.taken <= group.seats;
    return eligibility_save(context, group.number, &rules);
}
