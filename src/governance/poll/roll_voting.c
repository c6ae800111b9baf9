/* See roll_voting.h. */
#include "governance/poll/roll_voting.h"

#include "governance/group/group.h"
#include "governance/policy/policy_conditions.h"

struct slice roll_expert_group(struct slice domain, uint8_t bytes[EXPERT_GROUP_BYTES])
{
    size_t prefix = sizeof LABEL_EXPERT_PREFIX - 1;
    ASSERT(domain.size > 0 && domain.size <= LIMIT_LABEL_BYTES);
    memcpy(bytes, LABEL_EXPERT_PREFIX, prefix);
    memcpy(bytes + prefix, domain.data, domain.size);
    return slice_of(bytes, prefix + domain.size);
}

/* Sets `lapsed` to the group if it is lapsed, and `lapsed` is still empty. */
static enum conclave_code note_lapsed(const struct machine_context *context, struct slice name,
                                      struct slice *lapsed)
{
    const struct labels group = {.count = 1, .items = {name}};
    bool is_lapsed = false;
    enum conclave_code code =
        groups_lapsed(context->transaction, &group, context->head.time_ms, &is_lapsed);
    *lapsed = is_lapsed && lapsed->size == 0 ? name : *lapsed;
    return code;
}

enum conclave_code roll_voting_lapsed(const struct machine_context *context,
                                      const struct labels *electorate, const struct policy *policy,
                                      uint8_t bytes[EXPERT_GROUP_BYTES], struct slice *lapsed)
{
    *lapsed = slice_of("", 0);
    for (uint32_t i = 0; i < electorate->count; i++) {
        TRY(note_lapsed(context, electorate->items[i], lapsed));
    }
    if (policy->rule.has_veto) {
        TRY(note_lapsed(context, policy->veto_class, lapsed));
    }
    const struct policy_needs needs = policy_needs_of(policy);
    for (uint32_t i = 0; i < needs.group_count; i++) {
        TRY(note_lapsed(context, needs.groups[i], lapsed));
    }
    if (policy->rule.has_experts) {
        TRY(note_lapsed(context, roll_expert_group(policy->expert_domain, bytes), lapsed));
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_lapsed(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        uint8_t bytes[EXPERT_GROUP_BYTES];
        struct slice lapsed;
        TRY(roll_voting_lapsed(context, &poll->electorate, &poll->questions[i].policy, bytes,
                               &lapsed));
        if (lapsed.size > 0) {
            return refuse(context, REFUSAL_ROLL_LAPSED, .group = lapsed);
        }
    }
    return CONCLAVE_OK;
}

/* Sets a bit of `mask` if the group has a say in the poll. */
static enum conclave_code note_voting(const struct machine_context *context,
                                      const struct poll *poll, struct slice name, uint32_t bit,
                                      uint64_t *mask)
{
    bool has_say = false;
    enum conclave_code code = group_has_say(context, name, &poll->electorate, &has_say);
    *mask |= (uint64_t)has_say << bit;
    return code;
}

static enum conclave_code narrow_electorate(struct machine_context *context, struct poll *poll)
{
    struct labels voting = {0};
    if (poll->electorate.count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = groups_voting(context->transaction, &poll->electorate,
                                            context->head.time_ms, context->head.state_version,
                                            &voting);
    if (code == CONCLAVE_OK && voting.count == 0 && poll->pool != POLL_POOL_AMENDMENT) {
        return refuse(context, REFUSAL_ROLL_GROUP_CANNOT_VOTE, .group = poll->electorate.items[0]);
    }
    poll->electorate = voting;
    return code;
}

enum conclave_code roll_voting_find(struct machine_context *context, struct poll *poll,
                                    struct roll_voting *voting)
{
    *voting = (struct roll_voting){0};
    TRY(check_lapsed(context, poll));
    TRY(narrow_electorate(context, poll));
    for (uint32_t i = 0; i < poll->veto_class_count; i++) {
        TRY(note_voting(context, poll, poll->veto_classes[i], i, &voting->veto_mask));
    }
    for (uint32_t i = 0; i < poll->domain_count; i++) {
        uint8_t bytes[EXPERT_GROUP_BYTES];
        TRY(note_voting(context, poll, roll_expert_group(poll->domains[i], bytes), i,
                        &voting->expert_mask));
    }
    return CONCLAVE_OK;
}
