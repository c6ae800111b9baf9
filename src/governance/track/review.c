/* See review.h. The command proposal.review. */
#include "governance/track/review.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/track/authors.h"
#include "governance/track/review_sweep.h"
#include "governance/track/reviewers.h"
#include "governance/track/workflow_step.h"
#include "common/schema/track.h"

#define REVIEW_VERSION 1u

#define REVIEW_FIELDS(FIELD) \
    FIELD(U8, verdict)       \
    FIELD(U32, revision)     \
    FIELD(U8, step)          \
    FIELD(U64, time_ms)      \
    FIELD(U64, index)        \
    FIELD(U32, position)
RECORD_FUNCTIONS(review, REVIEW_FIELDS)

const char *review_verdict_name(uint8_t verdict)
{
    ASSERT(verdict == REVIEW_APPROVE || verdict == REVIEW_OBJECT);
    return verdict == REVIEW_APPROVE ? "approve" : "object";
}

void review_key(struct key *key, uint32_t proposal, uint32_t round, uint32_t member)
{
    key_of_u32_u32(key, KEY_REVIEW, proposal, round);
    key_u32(key, member);
}

enum conclave_code review_read(struct slice value, struct review *review)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    review_decode(&decoder, review);
    bool whole = decoder_done(&decoder) && version == REVIEW_VERSION &&
                 (review->verdict == REVIEW_APPROVE || review->verdict == REVIEW_OBJECT);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code review_given(struct kv_transaction *transaction, uint32_t proposal,
                                uint32_t member, bool *given)
{
    struct key key;
    struct scan scan;
    struct slice rest;
    enum conclave_code code = CONCLAVE_OK;
    *given = false;
    key_of_u32(&key, KEY_REVIEW, proposal);
    scan_begin(&scan, &key);
    while (code == CONCLAVE_OK && !*given) {
        code = scan_next(transaction, &scan, &rest, NULL);
        if (code != CONCLAVE_OK || rest.size != 2 * sizeof(uint32_t)) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK
                   : code == CONCLAVE_OK      ? CONCLAVE_CORRUPT
                                              : code;
        }
        uint32_t round = load_be32(rest.data);
        review_key(&key, proposal, round, UINT32_MAX);
        scan_after(&scan, &key);
        review_key(&key, proposal, round, member);
        code = store_has(transaction, &key, given);
    }
    return code;
}

static enum conclave_code find_reviewers(const struct workflow *workflow,
                                         struct reviewers *reviewers)
{
    return reviewers_find(workflow->context->transaction, workflow->context->head.time_ms,
                          &workflow->run, &workflow->version.track, reviewers);
}

/* Sets the counts of the run from its reviews, and from the members as they are now. */
static enum conclave_code count(struct workflow *workflow, bool *can_end)
{
    struct workflow_run *run = &workflow->run;
    struct reviewers reviewers;
    struct review_tally tally;
    enum conclave_code code = find_reviewers(workflow, &reviewers);
    if (code == CONCLAVE_OK) {
        code =
            reviewers_tally(&reviewers, workflow->context->head.state_version, run, NULL, &tally);
    }
    if (code == CONCLAVE_OK) {
        run->by = reviewers.by;
        run->approvals = tally.approvals;
        run->objections = tally.objections;
        run->needed = tally.needed;
        *can_end = tally.can_end;
    }
    return code;
}

enum conclave_code review_begin(struct workflow *workflow, uint32_t round)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    bool can_end = false;
    run->round = round == 0 ? run->steps : round;
    run->by = MUTANT(wrong_reviewers_asked) && step->keep_reviews ? step[1].by : step->by;
    run->needed = step->approvals;
    run->allowed = step->objections;
    enum conclave_code code = count(workflow, &can_end);
    run->stuck = can_end ? STUCK_NOT : STUCK_NO_REVIEWERS;
    return code;
}

/* --- proposal.review --- */

/* Refuses a review by a member who is not among the reviewers of the step. */
static enum conclave_code check_group(const struct workflow *workflow,
                                      const struct command *command)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct reviewers reviewers;
    struct member member;
    bool included = false;
    enum conclave_code code = find_reviewers(workflow, &reviewers);
    if (code == CONCLAVE_OK) {
        code = member_load(context->transaction, command->author, &member);
    }
    if (code == CONCLAVE_OK) {
        code = reviewers_include(&reviewers, &member, &included);
    }
    if (code != CONCLAVE_OK || included || MUTANT(anybody_reviews)) {
        return code;
    }
    if (!reviewers.of_constitution) {
        return refuse(context, REFUSAL_REVIEW_BY_OTHER, .member = member.id, .label = run->by,
                      .step = run->name);
    }
    code = groups_include(context->transaction, &workflow->version.track.steps[run->step].classes,
                          &member, context->head.time_ms, &included);
    if (code != CONCLAVE_OK) {
        return code;
    }
    return refuse(context, included ? REFUSAL_REVIEW_SEATS : REFUSAL_REVIEW_GROUP,
                  .member = member.id, .group = reviewers.by, .step = run->name);
}

/* Refuses a review if the proposal's present step does not allow one, or this member may not
 * review. */
static enum conclave_code check_reviewer(const struct workflow *workflow,
                                         const struct command *command,
                                         const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    if (MUTANT(returned_proposal_reviewed) && run->state == RUN_RETURNED &&
        !slice_equal(proposal->author, command->envelope->author)) {
        return CONCLAVE_OK;
    }
    if (run->state == RUN_RETURNED) {
        return refuse(context, REFUSAL_REVIEW_RETURNED, .proposal = run->id);
    }
    if (run->state != RUN_ACTIVE || run->kind != STEP_REVIEW) {
        return refuse(
            context, REFUSAL_PROPOSAL_NOT_IN_REVIEW, .proposal = run->id, .step = run->name,
            .state = slice_of_text(run->state == RUN_ACTIVE ? step_kind_name(run->kind)
                                                            : workflow_run_state_name(run->state)));
    }
    if (slice_equal(proposal->author, command->envelope->author)) {
        return refuse(context, REFUSAL_REVIEW_OWN, .proposal = run->id);
    }
    bool was_author = false;
    enum conclave_code code =
        former_author_is(context->transaction, proposal->number, command->author, &was_author);
    if (code == CONCLAVE_OK && was_author) {
        return refuse(context, REFUSAL_REVIEW_FORMER, .proposal = run->id);
    }
    if (code == CONCLAVE_OK && command->author == run->recused) {
        return refuse(context, REFUSAL_REVIEW_RECUSED, .proposal = run->id);
    }
    return code == CONCLAVE_OK ? check_group(workflow, command) : code;
}

static enum conclave_code check_review(struct machine_context *context,
                                       const struct proposal_review_body *body,
                                       const struct proposal *proposal, struct review *review)
{
    if (slice_is_text(body->verdict, "approve")) {
        review->verdict = REVIEW_APPROVE;
    } else if (slice_is_text(body->verdict, "object")) {
        review->verdict = REVIEW_OBJECT;
    } else {
        return refuse(context, REFUSAL_REVIEW_VERDICT, .value = body->verdict);
    }
    if (review->verdict == REVIEW_OBJECT && body->reason.size == 0) {
        return refuse(context, REFUSAL_TEXT_SIZE, .field = slice_of_text("reason"), .got = 0,
                      .least = 1, .limit = LIMIT_RATIONALE_BYTES);
    }
    if (body->revision != SCHEMA_ABSENT && body->revision != proposal->revision) {
        return refuse(context, REFUSAL_REVIEW_OUTDATED, .proposal = body->id, .got = body->revision,
                      .current = proposal->revision);
    }
    review->revision = proposal->revision;
    return CONCLAVE_OK;
}

/* Returns whether the present step counts reviews with this verdict. */
static bool is_counted(const struct workflow *workflow, uint8_t verdict)
{
    return verdict == REVIEW_APPROVE || !workflow->version.track.steps[workflow->run.step].sponsors;
}

/* Subtracts the review with this key from the counts. Returns NOT_FOUND if there is no such
 * review. */
static enum conclave_code subtract_review(struct workflow *workflow, const struct key *key)
{
    struct workflow_run *run = &workflow->run;
    struct slice value;
    struct review review;
    enum conclave_code code = store_get(workflow->context->transaction, key, &value);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = review_read(value, &review);
    if (code != CONCLAVE_OK || !is_counted(workflow, review.verdict)) {
        return code;
    }
    uint32_t *counted = review.verdict == REVIEW_OBJECT ? &run->objections : &run->approvals;
    if (*counted == 0) {
        return CONCLAVE_CORRUPT;
    }
    (*counted)--;
    return CONCLAVE_OK;
}

enum conclave_code review_drop(struct workflow *workflow, uint32_t member)
{
    struct key key;
    review_key(&key, workflow->run.number, workflow->run.round, member);
    enum conclave_code code = subtract_review(workflow, &key);
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_OK;
    }
    return code == CONCLAVE_OK ? store_remove(workflow->context->transaction, &key) : code;
}

/* Stores the review, and updates the counts. The review replaces an earlier one by the same member
 * in this round. */
static enum conclave_code store_review(struct workflow *workflow, uint32_t member,
                                       const struct review *review)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    struct key key;
    review_key(&key, run->number, run->round, member);
    enum conclave_code code = subtract_review(workflow, &key);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    run->approvals += review->verdict == REVIEW_APPROVE ? 1 : 0;
    run->objections += review->verdict == REVIEW_OBJECT && is_counted(workflow, REVIEW_OBJECT) ? 1
                                                                                               : 0;
    review_encode(record_begin(context, REVIEW_VERSION), review);
    return store_put(context->transaction, &key, &context->record);
}

static enum conclave_code emit_review(const struct workflow *workflow, struct slice member,
                                      const struct review *review)
{
    const struct workflow_run *run = &workflow->run;
    const struct proposal_reviewed_event event = {
        .proposal = run->id,
        .step = run->name,
        .member = member,
        .verdict = slice_of_text(review_verdict_name(review->verdict)),
        .revision = review->revision,
        .approvals = run->approvals,
        .objections = run->objections};
    return event_emit(workflow->context, "proposal.reviewed", &event);
}

/* Sends the proposal back to its author if there are too many objections, or ends the review step
 * if there are enough approvals. Otherwise only saves the workflow run. `verdict` is that of the
 * latest review, because only a new objection returns a proposal. */
static enum conclave_code evaluate(struct workflow *workflow, uint8_t verdict)
{
    struct workflow_run *run = &workflow->run;
    bool objected = run->objections > run->allowed + (MUTANT(extra_objection_allowed) ? 1u : 0u);
    if ((objected || MUTANT(allowed_objection_returns)) && verdict == REVIEW_OBJECT) {
        return workflow_leave(workflow, ROUTE_OBJECTED);
    }
    if ((!objected || MUTANT(objections_ignored)) && run->approvals >= run->needed) {
        return workflow_leave(workflow, ROUTE_DONE);
    }
    if (!objected && run->stuck == STUCK_OBJECTIONS) {
        run->stuck = STUCK_NOT;
    }
    return workflow_run_save(workflow->context, run);
}

/* Evaluates the reviews. If the step goes on, records whether it can end. */
static enum conclave_code settle(struct workflow *workflow, uint8_t verdict, bool can_end)
{
    struct workflow_run *run = &workflow->run;
    uint32_t step = run->steps;
    if (can_end && run->stuck == STUCK_NO_REVIEWERS &&
        workflow->context->head.state_version >= STATE_VERSION_5) {
        run->stuck = STUCK_NOT;
    }
    enum conclave_code code = evaluate(workflow, verdict);
    bool goes_on = run->steps == step && run->state == RUN_ACTIVE && run->stuck == STUCK_NOT;
    return code == CONCLAVE_OK && goes_on && !can_end ? workflow_stuck(workflow, STUCK_NO_REVIEWERS)
                                                      : code;
}

enum conclave_code review_recount(struct workflow *workflow)
{
    bool can_end = false;
    ASSERT(workflow->run.state == RUN_ACTIVE && workflow->run.kind == STEP_REVIEW);
    enum conclave_code code = count(workflow, &can_end);
    return code == CONCLAVE_OK ? settle(workflow, REVIEW_APPROVE, can_end) : code;
}

static void write_result(struct workflow *workflow, const struct workflow_run *counted)
{
    const struct workflow_run *run = &workflow->run;
    struct buffer *result = &workflow->context->result;
    codec_write_map(result, 5);
    codec_write_text(result, "approvals");
    codec_write_u64(result, counted->approvals);
    codec_write_text(result, "needed");
    codec_write_u64(result, counted->needed);
    codec_write_text(result, "objections");
    codec_write_u64(result, counted->objections);
    codec_write_text(result, "allowed");
    codec_write_u64(result, counted->allowed);
    codec_write_text(result, "step");
    if (run->state == RUN_ACTIVE) {
        codec_write_string(result, run->name);
    } else {
        codec_write_nil(result);
    }
}

/* Sets `outdated` if the run's counts may differ from a new count, which reads all its reviews.
 * Every loss of a reviewer starts a sweep, but the sweep may not have run yet, and a term ends
 * before its timer runs. An admission starts no sweep. It matters only if the step lacks reviewers.
 */
static enum conclave_code is_count_outdated(const struct workflow *workflow, bool *outdated)
{
    const struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    *outdated = run->stuck == STUCK_NO_REVIEWERS || run->stuck == STUCK_OBJECTIONS ||
                (run->constitution != 0 && track->amends);
    enum conclave_code code = *outdated ? CONCLAVE_OK
                                        : reviews_pending(context->transaction, outdated);
    if (code == CONCLAVE_OK && !*outdated && run->constitution != 0) {
        code = groups_lapsed(context->transaction, &track->steps[run->step].classes,
                             context->head.time_ms, outdated);
    }
    return code;
}

static enum conclave_code apply_review(struct workflow *workflow, const struct command *command,
                                       struct review *review)
{
    struct machine_context *context = workflow->context;
    review->step = workflow->run.step;
    review->time_ms = context->head.time_ms;
    review->index = context->index;
    review->position = context->position;
    bool can_end = workflow->run.stuck != STUCK_NO_REVIEWERS;
    bool outdated = false;
    enum conclave_code code = store_review(workflow, command->author, review);
    if (code == CONCLAVE_OK && context->head.state_version >= STATE_VERSION_5 &&
        is_counted(workflow, review->verdict)) {
        code = is_count_outdated(workflow, &outdated);
    }
    if (code == CONCLAVE_OK && outdated) {
        code = count(workflow, &can_end);
    }
    if (code == CONCLAVE_OK) {
        code = emit_review(workflow, command->envelope->author, review);
    }
    const struct workflow_run counted = workflow->run;
    if (code == CONCLAVE_OK) {
        code = settle(workflow, review->verdict, can_end);
    }
    write_result(workflow, &counted);
    return code;
}

enum conclave_code proposal_apply_review(struct machine_context *context,
                                         const struct command *command)
{
    struct proposal_review_body body = {0};
    struct workflow workflow;
    struct proposal proposal;
    struct review review = {0};
    enum conclave_code code = body_decode(context, command, &body);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = workflow_open_named(&workflow, context, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        code = check_reviewer(&workflow, command, &proposal);
    }
    if (code == CONCLAVE_OK) {
        code = check_review(context, &body, &proposal, &review);
    }
    if (code == CONCLAVE_OK) {
        code = apply_review(&workflow, command, &review);
    }
    workflow_close(&workflow);
    return code;
}
