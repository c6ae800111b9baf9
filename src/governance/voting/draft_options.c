/* See draft_options.h. */
#include "governance/voting/draft_options.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/decision/poll_subjects.h"
#include "governance/decision/replace.h"
#include "governance/member/member.h"
#include "governance/member/out.h"
#include "governance/poll/straw.h"
#include "governance/proposal/proposal.h"
#include "governance/state/query.h"
#include "governance/voting/poll_request.h"

struct option_body {
    struct slice id;
    struct slice title;
    struct slice proposal;
    struct slice member; /* from STATE_VERSION_5 on, as is the next field */
    struct slice description;
};

/* Returns whether the method lets voters prefer none of the options. */
static bool can_reject_all(const struct tally_rule *rule)
{
    return rule->method == TALLY_APPROVAL || rule->method == TALLY_SCORE || rule->has_none;
}

/* --- One option --- */

/* Refuses a proposal whose stage does not allow a vote, or that the poll asks about already. */
static enum conclave_code attach_proposal(struct machine_context *context, const struct poll *poll,
                                          const struct poll_question *question,
                                          struct poll_option *option)
{
    struct proposal proposal;
    if (poll->imported) {
        return refuse(context, REFUSAL_OPTIONS_IMPORTED, .question = question->id);
    }
    if (poll_has_proposal(poll, option->proposal)) {
        return refuse(context, REFUSAL_PROPOSAL_TWICE, .proposal = option->proposal);
    }
    enum conclave_code code = replace_check_own(context, option->proposal);
    if (code == CONCLAVE_OK) {
        code = proposal_load(context->transaction, option->proposal, &proposal);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_QUESTION_PROPOSAL_UNKNOWN, .question = question->id,
                      .proposal = option->proposal);
    }
    TRY(code);
    bool may_be_put = false;
    TRY(poll_may_ask_again(context->transaction, &proposal, &may_be_put));
    if (!may_be_put && !proposal_may_be_put(&proposal, false)) {
        return refuse(context, REFUSAL_QUESTION_PROPOSAL_STAGE, .question = question->id,
                      .proposal = option->proposal,
                      .state = slice_of_text(proposal_stage_name(proposal.stage)));
    }
    option->proposal_revision = proposal.revision;
    option->title = option->title.size == 0 ? proposal.title : option->title;
    return CONCLAVE_OK;
}

/* Checks the fields that become the option's note (poll_note.h). `maps` are the question's options.
 * A member stands at most once, so that the opener cannot take the right to withdraw them all. */
static enum conclave_code check_note(struct machine_context *context, const struct poll *poll,
                                     const struct poll_question *question,
                                     const msgpack_object *maps, const struct option_body *body)
{
    if (body->description.size > LIMIT_OPTION_DESCRIPTION_BYTES) {
        return refuse(context, REFUSAL_TEXT_LONG,
                      .field = slice_of_text("questions.options.description"),
                      .got = body->description.size, .limit = LIMIT_OPTION_DESCRIPTION_BYTES);
    }
    if (body->proposal.size > 0 && question->policy_version == 0) {
        return refuse(context, REFUSAL_QUESTION_QUICK, .question = question->id,
                      .policy = question->policy_id);
    }
    if (body->member.data == NULL) {
        return CONCLAVE_OK;
    }
    if (body->proposal.size > 0) {
        return refuse(context, REFUSAL_CANDIDATE_PROPOSAL, .question = question->id,
                      .value = body->id);
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        const msgpack_object *other = query_map_value(&maps[i], "member");
        if (other != NULL && codec_is_text(other, body->member)) {
            return refuse(context, REFUSAL_CANDIDATE_TWICE, .member = body->member,
                          .question = question->id);
        }
    }
    TRY(member_check_named(context, body->member));
    enum member_exit exit = MEMBER_STAYS;
    if (poll->has_rules_8 && !poll->imported) {
        TRY(member_find_exit(context->transaction, body->member, UINT32_MAX, &exit));
    }
    if (exit != MEMBER_STAYS) {
        return refuse(context, REFUSAL_CANDIDATE_NOT_ACTIVE, .member = body->member);
    }
    return CONCLAVE_OK;
}

/* Reads the next of the question's options, which are `maps`. */
static enum conclave_code parse_option(struct machine_context *context, struct poll *poll,
                                       struct poll_question *question, const msgpack_object *maps)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct option_body, id), 0, 0},
        {"title", CODEC_STRING, false, offsetof(struct option_body, title), 0, 0},
        {"proposal", CODEC_STRING, false, offsetof(struct option_body, proposal), 0, 0},
        {"member", CODEC_STRING, false, offsetof(struct option_body, member), 0, 0},
        {"description", CODEC_STRING, false, offsetof(struct option_body, description), 0, 0},
    };
    struct option_body body = {0};
    size_t count = sizeof fields / sizeof fields[0] -
                   (context->head.state_version < STATE_VERSION_5 ? 2 : 0);
    TRY(codec_decode_map(&maps[question->option_count], fields, count, true, &body,
                         &context->error));
    TRY(check_id(context, "questions.options.id", body.id));
    TRY(check_text(context, "questions.options.title", body.title, 0, LIMIT_TITLE_BYTES));
    TRY(check_note(context, poll, question, maps, &body));
    if (slice_is_text(body.id, "none") || slice_is_text(body.id, "abstain")) {
        return refuse(context, REFUSAL_OPTION_RESERVED, .value = body.id, .question = question->id);
    }
    if (poll_option_find(poll, question, body.id) != UINT32_MAX) {
        return refuse(context, REFUSAL_OPTION_ID_TWICE, .value = body.id, .question = question->id);
    }
    struct poll_option *option = &poll->options[poll->option_count];
    *option = (struct poll_option){.id = body.id, .title = body.title, .proposal = body.proposal};
    if (body.proposal.size > 0) {
        TRY(straw_refuse_field(context, "questions.options.proposal"));
        TRY(attach_proposal(context, poll, question, option));
    }
    if (option->title.size == 0) {
        return refuse(context, REFUSAL_OPTION_UNTITLED, .value = body.id, .question = question->id);
    }
    poll->option_count++;
    question->option_count++;
    return CONCLAVE_OK;
}

/* --- The question --- */

static enum conclave_code parse_options(struct machine_context *context, struct poll *poll,
                                        struct poll_question *question, const msgpack_object *array)
{
    const msgpack_object *items;
    uint32_t count;
    uint32_t least = can_reject_all(&question->policy.rule) ? 1 : 2;
    if (codec_get_array(array, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("options"));
    }
    if (count < least || count > LIMIT_OPTIONS) {
        return refuse(context, REFUSAL_OPTIONS_COUNT, .question = question->id, .got = count,
                      .least = least, .limit = LIMIT_OPTIONS);
    }
    if (poll->option_count + count > LIMIT_POLL_OPTIONS) {
        return refuse(context, REFUSAL_POLL_OPTIONS_FULL, .limit = LIMIT_POLL_OPTIONS);
    }
    question->first_option = poll->option_count;
    for (uint32_t i = 0; i < count; i++) {
        TRY(parse_option(context, poll, question, items));
    }
    return CONCLAVE_OK;
}

static void take_choice(struct poll *poll, struct poll_question *question,
                        const struct poll_choice *choice)
{
    ASSERT(poll->option_count == 0 && choice->count >= 1 && choice->count <= LIMIT_OPTIONS);
    memcpy(poll->options, choice->options, choice->count * sizeof choice->options[0]);
    poll->option_count = question->option_count = choice->count;
}

/* Sets the number of winners. An stv count needs more options than seats, except in the vote of a
 * track, which must be held with the candidates that it has. */
static enum conclave_code parse_seats(struct machine_context *context,
                                      struct poll_question *question, uint64_t winners)
{
    const struct tally_rule *rule = &question->policy.rule;
    bool needs_loser = rule->method == TALLY_STV && question->proposal.size == 0;
    uint32_t most = question->option_count - (needs_loser ? 1 : 0);
    uint64_t seats = winners == UINT64_MAX ? 1 : winners;
    if (seats < 1 || seats > most) {
        return refuse(context, REFUSAL_WINNERS_COUNT, .question = question->id, .got = seats,
                      .limit = most);
    }
    if (seats > 1 && (rule->has_veto || rule->has_experts)) {
        return refuse(context, REFUSAL_WINNERS_GATES, .question = question->id,
                      .policy = question->policy_id);
    }
    if (rule->has_veto && rule->trigger != TALLY_TRIGGER_EXPLICIT) {
        return refuse(context, REFUSAL_OPTIONS_TRIGGER, .question = question->id,
                      .policy = question->policy_id);
    }
    question->seats = (uint32_t)seats;
    return CONCLAVE_OK;
}

static enum conclave_code parse_presentation(struct machine_context *context,
                                             struct poll_question *question,
                                             const struct poll_draft_question *body)
{
    bool has_none = can_reject_all(&question->policy.rule);
    if (body->none.data != NULL && !has_none) {
        return refuse(context, REFUSAL_NONE_METHOD, .question = question->id,
                      .policy = question->policy_id);
    }
    enum conclave_code code =
        check_text(context, "questions.none", body->none, 0, LIMIT_TITLE_BYTES);
    question->none = !has_none             ? slice_of("", 0)
                     : body->none.size > 0 ? body->none
                                           : slice_of_text(POLL_NONE_TITLE);
    question->fixed_order = slice_is_text(body->order, "fixed");
    if (code == CONCLAVE_OK && body->order.data != NULL && !question->fixed_order &&
        !slice_is_text(body->order, "shuffled")) {
        return refuse(context, REFUSAL_ORDER_UNKNOWN, .value = body->order,
                      .question = question->id);
    }
    return code;
}

/* Refuses a question that supersedes a decision if one of its options is a proposal. Such a
 * proposal can replace earlier proposals instead. */
static enum conclave_code check_links(struct machine_context *context, const struct poll *poll,
                                      const struct poll_question *question)
{
    for (uint32_t i = 0; question->supersedes.size > 0 && i < question->option_count; i++) {
        if (poll_options(poll, question)[i].proposal.size > 0) {
            return refuse(context, REFUSAL_OPTIONS_SUPERSEDE, .question = question->id);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code draft_options(struct machine_context *context, struct poll *poll,
                                 struct poll_question *question,
                                 const struct poll_draft_question *body)
{
    enum tally_method method = question->policy.rule.method;
    struct slice name = slice_of_text(policy_method_name(method));
    if (body->options == NULL && body->choice == NULL) {
        bool has_extra = body->winners != UINT64_MAX || body->none.data != NULL ||
                         body->order.data != NULL;
        return method > TALLY_SCORE || has_extra ? refuse(context, REFUSAL_OPTIONS_MISSING,
                                                          .question = question->id, .value = name)
                                                 : CONCLAVE_OK;
    }
    if (method == TALLY_YESNO) {
        return refuse(context, REFUSAL_OPTIONS_YESNO, .question = question->id,
                      .policy = question->policy_id);
    }
    if (body->choice != NULL) {
        take_choice(poll, question, body->choice);
    } else if (question->proposal.size > 0) {
        return refuse(context, REFUSAL_OPTIONS_AND_PROPOSAL, .question = question->id);
    } else {
        TRY(parse_options(context, poll, question, body->options));
    }
    TRY(parse_seats(context, question, body->choice != NULL ? body->choice->seats : body->winners));
    TRY(parse_presentation(context, question, body));
    TRY(check_links(context, poll, question));
    question->contest = poll->contest_count++;
    return CONCLAVE_OK;
}

enum conclave_code draft_check_roll(struct machine_context *context, const struct poll *poll)
{
    uint64_t counted = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        counted += poll->questions[i].policy.rule.method == TALLY_STV ? 1 : 0;
    }
    if (counted == 0 && poll->delegation_steps == 0) {
        return CONCLAVE_OK;
    }
    uint64_t most = LIMIT_READ_ROLL;
    if (counted * LIMIT_READ_ROLL > LIMIT_STV_PAPERS) {
        most = LIMIT_STV_PAPERS / counted;
    }
    if (poll->roll_heads > most) {
        return refuse(context, REFUSAL_ROLL_TOO_LARGE, .got = poll->roll_heads, .limit = most);
    }
    return counted > 0 && poll->roll_weight > LIMIT_STV_WEIGHT
               ? refuse(context, REFUSAL_ROLL_TOO_HEAVY, .got = poll->roll_weight,
                        .limit = LIMIT_STV_WEIGHT)
               : CONCLAVE_OK;
}
