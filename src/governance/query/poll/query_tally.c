/* Writes the map "tally", and answers the query `tally`. */
#include "common/base/memory.h"
#include "common/schema/poll.h"
#include "governance/closing/first_count.h"
#include "governance/decision/decision.h"
#include "governance/decision/poll_subjects.h"
#include "governance/effect/effect_store.h"
#include "governance/poll/poll_conditions.h"
#include "governance/query/poll/query_contest.h"
#include "governance/query/poll/query_note.h"
#include "governance/query/poll/query_poll.h"
#include "governance/query/proposal/query_matter.h"
#include "governance/query/proposal/query_run.h"
#include "governance/query/proposal/query_standing.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/election/election.h"

enum conclave_code query_load_poll(const struct query *query, struct slice id, struct poll *poll)
{
    uint32_t number;
    TRY(query_poll_number(query, id, &number));
    return poll_load(query->transaction, number, poll);
}

static void write_verdict(struct buffer *buffer, const struct tally_verdict *verdict,
                          struct slice text)
{
    codec_write_text(buffer, "verdict");
    struct codec_map map = codec_map_begin(buffer);
    pair_text(buffer, "outcome",
              verdict->outcome == 0 ? "hidden" : tally_outcome_name(verdict->outcome));
    pair_string(buffer, "text", text);
    pair_two(buffer, "support", verdict->support, verdict->support_of);
    pair_bool(buffer, "passes", verdict->support_passes);
    pair_two(buffer, "quorum", verdict->quorum_have, verdict->quorum_of);
    pair_bool(buffer, "quorum_met", verdict->quorum_met);
    pair_two(buffer, "veto", verdict->veto_have, verdict->veto_of);
    pair_bool(buffer, "veto_rejects", verdict->veto_rejects);
    pair_bool(buffer, "veto_revises", verdict->veto_revises);
    pair_u64(buffer, "approvals", verdict->approvals);
    pair_u64(buffer, "objections", verdict->objections);
    pair_bool(buffer, "experts_met", verdict->experts_met);
    codec_map_end(map);
}

/* Loads the decision on a question of a closed poll. */
static enum conclave_code load_decision(const struct query *query, const struct poll *poll,
                                        uint32_t question, struct decision *decision)
{
    enum conclave_code code =
        decision_load(query->transaction, poll->id, poll->questions[question].id, decision);
    bool is_wrong = code == CONCLAVE_OK && decision->question != question;
    return code == CONCLAVE_NOT_FOUND || is_wrong ? CONCLAVE_CORRUPT : code;
}

/* Writes the verdict, and the result of a question with options. `stored` is the text of a
 * decision, or empty. */
static enum conclave_code write_result(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll, uint32_t question,
                                       const struct contest_result *result, struct slice stored)
{
    const struct poll_question *asked = &poll->questions[question];
    char text[CONTEST_TEXT_BYTES];
    struct slice shown = stored;
    if (result->verdict.outcome == 0) {
        shown = slice_of_text("hidden until the trustees open the poll");
    } else if (asked->option_count > 0 || stored.size == 0) {
        poll_explain(poll, question, &result->verdict, result, query->wording, text);
        shown = slice_of_text(text);
    }
    write_verdict(buffer, &result->verdict, shown);
    if (asked->option_count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = poll_options_write(query, poll, asked, buffer);
    query_write_contest(buffer, poll, question, result);
    return code;
}

/* Writes the result of the decision, or the provisional one of an open poll. */
static enum conclave_code write_verdict_of(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll, uint32_t question)
{
    struct contest_result result = {0};
    struct decision decision = {0};
    if (poll->state == POLL_STATE_OPEN) {
        poll_verdict_now(poll, question, &decision.verdict, &result);
    } else {
        TRY(load_decision(query, poll, question, &decision));
        if (poll->questions[question].option_count > 0) {
            TRY(decision_result(&decision, poll, &result));
        }
    }
    result.verdict = decision.verdict;
    return write_result(query, buffer, poll, question, &result, decision.text);
}

static void write_figures(struct buffer *buffer, const struct poll *poll, uint32_t question)
{
    const struct tally *tally = &poll->counts[question].tally;
    uint64_t answers = tally->yes_heads + tally->no_heads + tally->abstain_heads +
                       tally->scored_heads;
    ASSERT(answers <= poll->cast_heads);
    pair_u64(buffer, "ballots", poll->voters);
    pair_u64(buffer, "answers", answers);
    pair_two(buffer, "yes", tally->yes_heads, tally->yes_weight);
    pair_two(buffer, "no", tally->no_heads, tally->no_weight);
    pair_two(buffer, "abstain", tally->abstain_heads, tally->abstain_weight);
    pair_two(buffer, "scored", tally->scored_heads, tally->scored_weight);
    pair_u64(buffer, "score_sum", tally->score_sum);
    pair_u64(buffer, "left_out", poll_hides_answers(poll) ? 0 : poll->cast_heads - answers);
}

/* Writes the proposals that the question replaces. Under a constitution, also writes its binding
 * force and its effects. A slate has neither proposals nor effects until a text is chosen. */
static enum conclave_code write_effects(const struct query *query, struct buffer *buffer,
                                        const struct poll *poll, const struct poll_question *asked,
                                        bool is_chosen)
{
    struct slice proposal = poll_has_slate(asked) && !is_chosen ? slice_of("", 0) : asked->proposal;
    struct buffer effects;
    enum conclave_code code =
        query_write_replaces(query, buffer, proposal, asked->proposal_revision);
    if (poll->constitution == 0) {
        return code;
    }
    buffer_init(&effects, KV_VALUE_BYTES);
    if (code == CONCLAVE_OK && proposal.size > 0) {
        code = option_effects(query->transaction, proposal, asked->proposal_revision,
                              slice_equal(proposal, asked->id), &effects);
    }
    query_write_binding(buffer, poll);
    codec_write_text(buffer, "effects");
    effects_write(buffer, buffer_slice(&effects));
    if (is_chosen) {
        pair_bool(buffer, "chosen", true);
    }
    buffer_close(&effects);
    return code;
}

/* Sets `follows` if the step in which an election's poll was open has led to a runoff. */
static enum conclave_code find_runoff(struct kv_transaction *transaction, uint32_t election,
                                      const struct poll *poll, bool *follows)
{
    struct workflow_view view;
    TRY(workflow_view_load(transaction, election, &view));
    /* The route `runoff` also takes earlier winners to `enact` if the runoffs have ended. */
    uint32_t next = view.run.step;
    for (uint32_t number = view.run.steps; number-- > 1;) {
        struct past_step past;
        TRY(past_step_load(transaction, election, number, &past));
        if (past.until_ms <= poll->opened_at_ms) {
            break;
        }
        *follows = past.cause == ROUTE_RUNOFF + 1 && !past.exhausted &&
                   view.version.track.steps[next].kind == STEP_VOTE;
        next = past.step;
    }
    return CONCLAVE_OK;
}

/* Writes the members that an election has seated. It may have skipped some of the winners. */
static enum conclave_code write_election(const struct query *query, struct buffer *buffer,
                                         const struct poll *poll, struct slice id)
{
    struct proposal proposal;
    bool has_runoff = false;
    TRY(proposal_load(query->transaction, id, &proposal));
    TRY(find_runoff(query->transaction, proposal.number, poll, &has_runoff));
    if (has_runoff) {
        pair_bool(buffer, "to_runoff", true);
    }
    return election_write(query->transaction, proposal.number, buffer);
}

static enum conclave_code write_unenacted(const struct query *query, struct buffer *buffer,
                                          const struct poll *poll, uint32_t question,
                                          const struct poll_question *chosen)
{
    struct decision decision;
    TRY(load_decision(query, poll, question, &decision));
    return decision.verdict.outcome == TALLY_PASSED
               ? workflow_write_unenacted(query, poll->questions[question].proposal,
                                          chosen->proposal, chosen->proposal_revision, buffer)
               : CONCLAVE_OK;
}

/* Writes all pairs of the map "tally" but those of write_result. `is_final` is false for the first
 * of two rounds, which chooses no text and seats nobody. */
static enum conclave_code write_question(const struct query *query, struct buffer *buffer,
                                         const struct poll *poll, uint32_t question, bool is_final)
{
    struct poll_question subject = poll->questions[question];
    const struct poll_question *asked = &subject;
    bool is_decided = is_final && poll->state == POLL_STATE_CLOSED;
    bool is_chosen = false;
    enum conclave_code code =
        is_decided ? poll_find_chosen(query->transaction, poll, question, &subject, &is_chosen)
                   : CONCLAVE_OK;
    struct tally_roll roll = poll_question_roll(poll, question);
    bool is_uncounted = poll->state != POLL_STATE_OPEN && poll_hides_answers(poll);
    bool may_elect = is_decided && poll_has_slate(asked) && !is_chosen;
    struct option_tie tie;
    bool was_tied = false;
    if (code == CONCLAVE_OK && may_elect) {
        code = option_load_tie(query->transaction, poll->number, &tie);
        was_tied = code == CONCLAVE_OK;
        code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    pair_string(buffer, "question", asked->id);
    pair_string(buffer, "title", asked->title);
    pair_string_or_nil(buffer, "proposal", asked->proposal);
    pair_u64(buffer, "proposal_revision", asked->proposal_revision);
    pair_string(buffer, "policy", asked->policy_id);
    pair_u64(buffer, "policy_version", asked->policy_version);
    pair_text(buffer, "method", policy_method_name(asked->policy.rule.method));
    codec_write_text(buffer, "rule");
    policy_write(buffer, &asked->policy);
    write_figures(buffer, poll, question);
    if (is_uncounted) {
        pair_bool(buffer, "uncounted", true);
    }
    codec_write_text(buffer, "roll");
    struct codec_map map = codec_map_begin(buffer);
    pair_u64(buffer, "heads", roll.heads);
    pair_u64(buffer, "weight", roll.weight);
    pair_u64(buffer, "veto_class", roll.veto_heads);
    pair_u64(buffer, "experts", roll.expert_heads);
    codec_map_end(map);
    poll_conditions_write(buffer, poll, question);
    query_write_carried(buffer, poll, question);
    pair_string_or_nil(buffer, "supersedes", asked->supersedes);
    if (was_tied) {
        codec_write_text(buffer, "after_tie");
        struct codec_map after_tie_map = codec_map_begin(buffer);
        pair_string(buffer, "next", tie.next);
        pair_string(buffer, "step", tie.step);
        codec_map_end(after_tie_map);
    }
    TRY(code);
    if (may_elect) {
        TRY(write_election(query, buffer, poll, asked->proposal));
    }
    if (is_decided && poll->constitution != 0 && asked->proposal.size > 0) {
        TRY(write_unenacted(query, buffer, poll, question, asked));
    }
    return write_effects(query, buffer, poll, asked, is_chosen);
}

/* --- Hidden polls --- */

/* A poll with other figures in one question. It shares all bytes with the poll that it copies. */
struct view {
    struct poll poll;
    struct first_count count;
};

static void fill_view(struct view *view, const struct poll *poll, uint32_t question)
{
    struct poll *copy = &view->poll;
    memcpy(copy, poll,
           offsetof(struct poll, options) + poll->option_count * sizeof poll->options[0]);
    copy->counts[question].tally = view->count.cast;
    copy->carried.tallies[question] = view->count.carried;
    copy->sums = &view->count.sums;
    copy->questions[question].contest = 0;
}

static enum conclave_code write_view(const struct query *query, struct buffer *buffer,
                                     struct view *view, uint32_t question)
{
    struct codec_map map = codec_map_begin(buffer);
    TRY(write_question(query, buffer, &view->poll, question, false));
    TRY(write_result(query, buffer, &view->poll, question, &view->count.result, slice_of("", 0)));
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* Shows only the turnout, also while the timers have opened some of the ballots. */
static enum conclave_code write_masked(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll, uint32_t question)
{
    struct view *view = memory_allocate_zeroed(1, sizeof *view);
    if (view == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    fill_view(view, poll, question);
    poll_judge_quorum(poll, question, &view->count.result.verdict);
    enum conclave_code code = write_view(query, buffer, view, question);
    memory_free(view);
    return code;
}

enum conclave_code query_write_first_tally(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll, uint32_t question)
{
    struct view *view = memory_allocate_zeroed(1, sizeof *view);
    if (view == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = first_count_load(query->transaction, poll, question, &view->count);
    if (code == CONCLAVE_OK) {
        fill_view(view, poll, question);
        view->poll.first_meter = &view->count.meter;
        view->poll.overruled = 0;
        view->poll.state = POLL_STATE_CLOSED; /* so that the carried votes are shown */
        view->poll.questions[question].withdrawn = view->count.withdrawn;
        code = write_view(query, buffer, view, question);
    }
    memory_free(view);
    return code;
}

enum conclave_code query_write_tally(const struct query *query, struct buffer *buffer,
                                     const struct poll *poll, uint32_t question)
{
    if (poll_is_hidden(poll) && poll->state == POLL_STATE_OPEN) {
        return (poll->hidden.round > 1 ? query_write_first_tally : write_masked)(query, buffer,
                                                                                 poll, question);
    }
    struct codec_map map = codec_map_begin(buffer);
    TRY(write_question(query, buffer, poll, question, true));
    TRY(write_verdict_of(query, buffer, poll, question));
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* --- The query --- */

static enum conclave_code write_tallies(const struct query *query,
                                        const struct tally_params *params, const struct poll *poll)
{
    uint32_t first = 0;
    uint32_t count = poll->question_count;
    if (params->question.data != NULL) {
        first = poll_question_find(poll, params->question);
        count = 1;
        if (first == UINT32_MAX) {
            return query_refuse(query, CONCLAVE_NOT_FOUND, "poll \"%.*s\" has no question \"%.*s\"",
                                TEXT_ARGUMENTS(params->poll), TEXT_ARGUMENTS(params->question));
        }
    }
    query_begin(query);
    pair_string(query->answer, "poll", poll->id);
    pair_text(query->answer, "state", poll_state_name(poll->state));
    query_write_early(query->answer, poll);
    TRY(query_write_poll_matter(query, query->answer, poll));
    codec_write_text(query->answer, "questions");
    codec_write_array(query->answer, count);
    for (uint32_t i = first; i < first + count; i++) {
        TRY(query_write_tally(query, query->answer, poll, i));
    }
    return CONCLAVE_OK;
}

enum conclave_code query_tally(const struct query *query)
{
    struct tally_params params;
    TRY(query_decode(query, &params));
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = query_load_poll(query, params.poll, poll);
    if (code == CONCLAVE_OK) {
        code = write_tallies(query, &params, poll);
    }
    poll_free(poll);
    return code;
}
