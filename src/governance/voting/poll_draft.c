/* See poll_draft.h. */
#include "governance/voting/poll_draft.h"

#include "common/base/state_version.h"
#include "governance/decision/poll_recent.h"
#include "governance/decision/poll_subjects.h"
#include "governance/decision/replace.h"
#include "governance/decision/supersede.h"
#include "governance/effect/effect_store.h"
#include "governance/hidden/hidden.h"
#include "governance/policy/policy_conditions.h"
#include "governance/policy/policy_store.h"
#include "governance/poll/poll_contest.h"
#include "governance/poll/poll_meter.h"
#include "governance/poll/poll_pool.h"
#include "governance/poll/poll_text_hash.h"
#include "governance/proposal/proposal.h"
#include "governance/state/events.h"
#include "governance/voting/draft_options.h"

#define AFFILIATION_ROLL_MAX 10000u /* voters of a poll whose conditions count affiliations */

/* --- Checking --- */

enum conclave_code poll_draft_spare_proposals(struct machine_context *context, struct slice id)
{
    struct key key;
    bool is_taken = false;
    key_of_id(&key, KEY_PROPOSAL, id);
    if (context->head.state_version >= STATE_VERSION_8) {
        TRY(store_has(context->transaction, &key, &is_taken));
    }
    return is_taken ? refuse(context, REFUSAL_POLL_ID_OF_PROPOSAL, .poll = id) : CONCLAVE_OK;
}

enum conclave_code poll_draft_place(struct machine_context *context, struct slice id)
{
    if (context->head.open_polls >= LIMIT_OPEN_POLLS) {
        return refuse(context, REFUSAL_POLLS_FULL, .limit = context->head.open_polls);
    }
    struct key key;
    key_of_id(&key, KEY_POLL_ID, id);
    bool taken;
    TRY(store_has(context->transaction, &key, &taken));
    if (taken) {
        return refuse(context, REFUSAL_POLL_EXISTS, .poll = id);
    }
    if (has_constitution(context) && !context->in_effect) {
        TRY(effects_want_poll_id(context->transaction, id, &taken));
    }
    return taken ? refuse(context, REFUSAL_POLL_ID_RESERVED, .poll = id) : CONCLAVE_OK;
}

enum conclave_code poll_draft_times(struct machine_context *context, struct poll *poll,
                                    uint64_t length_ms)
{
    if (length_ms < 1 || length_ms > LIMIT_POLL_DURATION_MS) {
        return refuse(context, REFUSAL_POLL_LENGTH, .got_ms = length_ms,
                      .limit_ms = LIMIT_POLL_DURATION_MS);
    }
    poll->constitution = context->head.constitution;
    poll->has_rules_8 = context->head.state_version >= STATE_VERSION_8;
    poll->opened_at_ms = context->head.time_ms;
    poll->closes_at_ms = poll->opened_at_ms + length_ms;
    return CONCLAVE_OK;
}

/* Returns the label's index in `labels`. Adds the label if it is new, or returns POLL_NO_LABEL if
 * there is no room. */
static uint8_t label_place(struct slice *labels, uint32_t *count, struct slice label)
{
    for (uint32_t i = 0; i < *count; i++) {
        if (slice_equal(labels[i], label)) {
            return (uint8_t)i;
        }
    }
    if (*count == LIMIT_QUESTIONS) {
        return POLL_NO_LABEL;
    }
    labels[*count] = label;
    return (uint8_t)(*count)++;
}

static enum conclave_code attach_policy(struct machine_context *context, struct poll *poll,
                                        struct poll_question *question)
{
    struct policy_version found;
    enum conclave_code code = policy_load_or_quick(
        context->transaction, context->head.state_version, question->policy_id, &found);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_QUESTION_POLICY_UNKNOWN, .question = question->id,
                      .policy = question->policy_id);
    }
    TRY(code);
    if (found.version == 0 && (question->proposal.size > 0 || question->supersedes.size > 0)) {
        return refuse(context, REFUSAL_QUESTION_QUICK, .question = question->id,
                      .policy = question->policy_id);
    }
    question->policy = found.policy;
    question->policy_version = found.version;
    question->veto_label = POLL_NO_LABEL;
    question->expert_label = POLL_NO_LABEL;
    if (found.policy.rule.has_veto) {
        question->veto_label =
            label_place(poll->veto_classes, &poll->veto_class_count, found.policy.veto_class);
    }
    if (found.policy.rule.has_experts) {
        question->expert_label =
            label_place(poll->domains, &poll->domain_count, found.policy.expert_domain);
    }
    const struct policy_needs needs = policy_needs_of(&found.policy);
    bool fits = !found.policy.rule.has_veto || question->veto_label != POLL_NO_LABEL;
    for (uint32_t i = 0; fits && i < needs.group_count; i++) {
        fits = label_place(poll->veto_classes, &poll->veto_class_count, needs.groups[i]) !=
               POLL_NO_LABEL;
    }
    return fits ? CONCLAVE_OK : refuse(context, REFUSAL_POLL_GROUPS_MANY, .limit = LIMIT_QUESTIONS);
}

/* Refuses a proposal whose stage does not allow a vote. Copies the question's title and revision
 * from the proposal. */
static enum conclave_code attach_proposal(struct machine_context *context,
                                          struct poll_question *question)
{
    struct proposal proposal;
    enum conclave_code code = proposal_load(context->transaction, question->proposal, &proposal);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_QUESTION_PROPOSAL_UNKNOWN, .question = question->id,
                      .proposal = question->proposal);
    }
    TRY(code);
    bool supersedes = false;
    if (question->supersedes.size > 0) {
        TRY(supersede_is_about(context->transaction, question->supersedes, question->proposal,
                               &supersedes));
    }
    bool may_be_put = false;
    if (context->head.state_version >= STATE_VERSION_4 && !has_constitution(context)) {
        TRY(poll_may_ask_again(context->transaction, &proposal, &may_be_put));
    }
    if (!may_be_put && !proposal_may_be_put(&proposal, supersedes)) {
        bool supersedable = context->head.state_version >= STATE_VERSION_4 &&
                            proposal_may_be_put(&proposal, true);
        return refuse(context,
                      supersedable ? REFUSAL_QUESTION_PROPOSAL_DECIDED
                                   : REFUSAL_QUESTION_PROPOSAL_STAGE,
                      .question = question->id, .proposal = question->proposal,
                      .state = slice_of_text(proposal_stage_name(proposal.stage)));
    }
    question->proposal_revision = proposal.revision;
    if (question->title.size == 0) {
        question->title = proposal.title;
    }
    return CONCLAVE_OK;
}

/* Refuses a poll in which an id, a proposal or a superseded decision occurs twice. */
static enum conclave_code check_unique(struct machine_context *context, const struct poll *poll,
                                       const struct poll_question *question)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *earlier = &poll->questions[i];
        if (slice_equal(earlier->id, question->id)) {
            return refuse(context, REFUSAL_QUESTION_TWICE, .question = question->id);
        }
        if (question->proposal.size > 0 && slice_equal(earlier->proposal, question->proposal)) {
            return refuse(context, REFUSAL_PROPOSAL_TWICE, .proposal = question->proposal);
        }
        if (question->supersedes.size > 0 &&
            slice_equal(earlier->supersedes, question->supersedes)) {
            return refuse(context, REFUSAL_DECISION_TWICE, .decision = question->supersedes);
        }
    }
    if (question->proposal.size > 0 && poll_has_proposal(poll, question->proposal)) {
        return refuse(context, REFUSAL_PROPOSAL_TWICE, .proposal = question->proposal);
    }
    return CONCLAVE_OK;
}

/* Returns whether a question can end before the deadline. It cannot if an option has conditions,
 * because contest_settled does not test them. */
static bool may_close_early(const struct poll *poll, const struct poll_question *question)
{
    bool may = question->policy.early_close || question->policy.close_when.size > 0;
    for (uint32_t i = 0; i < question->option_count; i++) {
        may = may && poll_options(poll, question)[i].conditions.count == 0;
    }
    return may;
}

enum conclave_code poll_draft_question(struct machine_context *context, struct poll *poll,
                                       const struct poll_draft_question *body)
{
    ASSERT(poll->question_count < LIMIT_QUESTIONS);
    struct poll_question *question = &poll->questions[poll->question_count];
    *question = (struct poll_question){.id = body->id,
                                       .title = body->title,
                                       .proposal = body->proposal,
                                       .policy_id = body->policy,
                                       .supersedes = body->supersedes};
    TRY(check_unique(context, poll, question));
    TRY(attach_policy(context, poll, question));
    TRY(draft_options(context, poll, question, body));
    if (body->proposal.data != NULL) {
        TRY(replace_check_own(context, body->proposal));
    }
    if (body->supersedes.data != NULL) {
        TRY(supersede_check(context, poll, question));
    }
    if (body->proposal.data != NULL) {
        TRY(attach_proposal(context, question));
    }
    if (question->title.size == 0) {
        return refuse(context, REFUSAL_QUESTION_EMPTY, .question = question->id);
    }
    const struct policy *policy = &question->policy;
    poll->early_close = (poll->question_count == 0 || poll->early_close) &&
                        may_close_early(poll, question);
    poll->min_open_ms = policy->min_open_ms > poll->min_open_ms ? policy->min_open_ms
                                                                : poll->min_open_ms;
    poll->question_count++;
    return CONCLAVE_OK;
}

/* Refuses a roll that is too large for reading the affiliation of each voter. */
static enum conclave_code check_affiliations(struct machine_context *context,
                                             const struct poll *poll)
{
    bool is_large = poll->roll_heads > AFFILIATION_ROLL_MAX && poll->pool != POLL_POOL_AMENDMENT;
    for (uint32_t i = 0; is_large && i < poll->question_count; i++) {
        if (policy_needs_of(&poll->questions[i].policy).affiliations) {
            return refuse(context, REFUSAL_ROLL_TOO_LARGE, .got = poll->roll_heads,
                          .limit = AFFILIATION_ROLL_MAX);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_draft_roll(struct machine_context *context, struct poll *poll,
                                   struct roll_draft *roll)
{
    TRY(roll_draft_make(context, poll, roll));
    if (poll->roll_heads == 0) {
        return refuse(context, REFUSAL_ROLL_EMPTY);
    }
    if (poll->recused != 0 && poll->roll_heads < VOTERS_BESIDE_RECUSED) {
        return refuse(context, REFUSAL_ROLL_RECUSED_FEW, .least = VOTERS_BESIDE_RECUSED);
    }
    /* An amendment must always be possible, also where the roll is too large for delegations. */
    if (poll->pool == POLL_POOL_AMENDMENT && poll->roll_heads > LIMIT_READ_ROLL) {
        poll->delegation_steps = 0;
    }
    TRY(check_affiliations(context, poll));
    return draft_check_roll(context, poll);
}

/* --- Writing --- */

/* Updates a proposal that the poll asks about, and reserves the decisions on the proposals that it
 * replaces, except under a constitution (decision/enact.h). */
static enum conclave_code write_subject(struct machine_context *context, const struct poll *poll,
                                        const struct poll_question *question)
{
    if (poll->constitution == 0) {
        TRY(replace_claim(context, poll, question));
    }
    return question->proposal.size > 0 ? proposal_put_to_vote(context, question->proposal, poll->id)
                                       : CONCLAVE_OK;
}

/* Updates the proposals that the poll asks about. Reserves the decisions that it may supersede, so
 * that no other open poll can supersede them. */
static enum conclave_code write_links(struct machine_context *context, const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        struct poll_question subject;
        if (question->supersedes.size > 0) {
            TRY(supersede_claim(context, poll->id, question));
        }
        TRY(write_subject(context, poll, question));
        for (uint32_t option = 0; poll_next_option(poll, question, &option, &subject);) {
            TRY(write_subject(context, poll, &subject));
        }
    }
    return CONCLAVE_OK;
}

/* Writes the records of a poll that has passed all checks. */
static enum conclave_code write_records(struct machine_context *context, struct poll *poll,
                                        const struct roll_draft *roll)
{
    poll->number = ++context->head.polls;
    poll->roll = poll->roll == 0 ? poll->number : poll->roll;
    poll->roll_changes = POLL_CHANGES_ALL;
    poll->index = context->index;
    poll->state = POLL_STATE_OPEN;
    poll->ends_when_complete = poll->early_close && context->head.state_version >= STATE_VERSION_6;
    poll->due_ms = poll_regular_due(poll);
    context->head.open_polls++;
    TRY(poll_set_text_hash(context, poll));
    TRY(poll_clear_sums(poll));

    /* The poll's slices still point into the store and the command. Encode and decode the poll, so
     * that they point into its own bytes. */
    buffer_clear(&context->record);
    poll_encode(&context->record, poll);
    if (context->record.status != CONCLAVE_OK) {
        return context->record.status;
    }
    TRY(poll_decode(poll, buffer_slice(&context->record)));
    TRY(roll_draft_write(context, poll, roll));
    if (poll->metered) {
        TRY(poll_meter_open(context, poll));
    }
    poll->held = true;
    poll->dirty = true;
    buffer_clear(&context->record);
    poll_encode(&context->record, poll);
    struct key key;
    key_of_u32(&key, KEY_POLL, poll->number);
    TRY(store_put(context->transaction, &key, &context->record));
    key_of_id(&key, KEY_POLL_ID, poll->id);
    TRY(store_put_u32(context->transaction, &key, poll->number));
    TRY(poll_put_state(context->transaction, poll));
    TRY(poll_put_due(context->transaction, poll));
    TRY(poll_pool_take(context, poll));
    return poll_recent_put(context, poll);
}

enum conclave_code poll_draft_write(struct machine_context *context, struct poll *poll,
                                    const struct roll_draft *roll)
{
    TRY(write_records(context, poll, roll));
    TRY(write_links(context, poll));
    TRY(event_poll_opened(context, poll->id, poll->title, poll->closes_at_ms));
    return poll_is_hidden(poll) ? hidden_begin(context, poll) : CONCLAVE_OK;
}
