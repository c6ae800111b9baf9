/* See review.h. The command proposal.review. */
#include "governance/workflow/review/review.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/schema/track.h"
#include "governance/group/group.h"
#include "governance/member/out.h"
#include "governance/run/authors.h"
#include "governance/run/review_sweep.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/ready.h"
#include "governance/workflow/review/reviewers.h"
#include "governance/workflow/workflow_step.h"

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
    bool whole = review_unpack(value, REVIEW_VERSION, review) == CONCLAVE_OK &&
                 (review->verdict == REVIEW_APPROVE || review->verdict == REVIEW_OBJECT);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code review_given(struct kv_transaction *transaction, uint32_t proposal,
                                uint32_t member, bool *given)
{
    struct key key;
    struct scan scan;
    struct slice rest;
    *given = false;
    key_of_u32(&key, KEY_REVIEW, proposal);
    scan_begin(&scan, &key);
    while (!*given) {
        enum conclave_code code = scan_next(transaction, &scan, &rest, NULL);
        if (code != CONCLAVE_OK || rest.size != 2 * sizeof(uint32_t)) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK
                   : code == CONCLAVE_OK      ? CONCLAVE_CORRUPT
                                              : code;
        }
        uint32_t round = load_be32(rest.data);
        review_key(&key, proposal, round, UINT32_MAX);
        scan_after(&scan, &key);
        review_key(&key, proposal, round, member);
        TRY(store_has(transaction, &key, given));
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_reviewers(const struct workflow *workflow,
                                         struct reviewers *reviewers)
{
    return reviewers_find(workflow->context->transaction, workflow->context->head.time_ms,
                          workflow->context->head.state_version, &workflow->run,
                          &workflow->version.track, reviewers);
}

/* --- Counting --- */

enum conclave_code review_test(struct kv_transaction *transaction, const struct workflow_run *run,
                               const struct track_step *step, struct review_rule *rule,
                               struct review_result *result)
{
    struct review_roll roll;
    struct review_counts counts = {.approvals = run->approvals, .objections = run->objections};
    if (step->condition_count == 0) {
        review_rule_of_numbers(run->needed, run->allowed + MUTANT(extra_objection_allowed), rule);
    } else {
        TRY(review_rule_of_step(step, rule));
    }
    if (rule->has_roll) {
        TRY(review_roll_load_counted(transaction, run->number, run->step, &roll));
        counts.roll = &roll;
    }
    review_rule_test(rule, &counts, result);
    return CONCLAVE_OK;
}

static const struct track_step *step_of(const struct workflow *workflow)
{
    return &workflow->version.track.steps[workflow->run.step];
}

static enum conclave_code test(const struct workflow *workflow, struct review_result *result)
{
    struct review_rule rule;
    return review_test(workflow->context->transaction, &workflow->run, step_of(workflow), &rule,
                       result);
}

/* Takes one review off the roll if its member is revoked, or has objected and is out. Puts the
 * objection back when the member returns. Sets `marked` if the roll may have changed. */
static enum conclave_code update_row(const struct workflow *workflow,
                                     const struct review_rule *rule, uint32_t number,
                                     struct slice record, struct review_roll *roll, bool *marked)
{
    struct machine_context *context = workflow->context;
    struct member member;
    struct review review;
    TRY(review_read(record, &review));
    TRY(member_load(context->transaction, number, &member));
    bool is_void = member.status == MEMBER_REVOKED;
    if (!is_void) {
        if (context->head.state_version < STATE_VERSION_6 || review.verdict != REVIEW_OBJECT ||
            step_of(workflow)->sponsors) {
            return CONCLAVE_OK;
        }
        TRY(member_is_out(context->transaction, number, &is_void));
    }
    *marked = true;
    return review_roll_mark(context, &workflow->run, rule, &member, is_void ? 0 : REVIEW_OBJECT,
                            roll);
}

static enum conclave_code update_roll(const struct workflow *workflow,
                                      const struct review_rule *rule)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct review_roll roll;
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    bool marked = false;
    key_of_u32_u32(&prefix, KEY_REVIEW, run->number, run->round);
    scan_begin(&scan, &prefix);
    enum conclave_code code = review_roll_load(context->transaction, run->number, run->step, &roll);
    timer_add_load(context, code == CONCLAVE_OK ? roll.count : 0);
    while (code == CONCLAVE_OK &&
           (code = scan_next(context->transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        code = rest.size == sizeof(uint32_t)
                   ? update_row(workflow, rule, load_be32(rest.data), value, &roll, &marked)
                   : CONCLAVE_CORRUPT;
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    return marked ? review_roll_save(context, run->number, run->step, &roll) : CONCLAVE_OK;
}

/* Sets the counts of the run from its reviews, and from the members as they are now. */
static enum conclave_code count(struct workflow *workflow, bool *can_end)
{
    struct workflow_run *run = &workflow->run;
    struct reviewers reviewers;
    struct review_tally tally;
    enum conclave_code code = find_reviewers(workflow, &reviewers);
    if (code == CONCLAVE_OK && reviewers.rule.has_roll) {
        code = update_roll(workflow, &reviewers.rule);
    }
    if (code == CONCLAVE_OK) {
        code = reviewers_tally(&reviewers, run, NULL, &tally);
    }
    if (code == CONCLAVE_OK) {
        run->by = reviewers.by;
        run->approvals = tally.approvals;
        run->objections = tally.objections;
        run->needed = tally.needed;
        *can_end = tally.can_end;
    }
    if (workflow->context->head.state_version >= STATE_VERSION_5) {
        timer_add_load(workflow->context, run->approvals + run->objections);
    }
    return code;
}

/* Writes the roll of a new round, if the step has one. If there are too many reviewers, the roll
 * stays empty and the step is stuck. */
static enum conclave_code begin_roll(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct reviewers reviewers;
    struct review_roll roll;
    TRY(find_reviewers(workflow, &reviewers));
    if (!reviewers.rule.has_roll) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = reviewers_enrol(workflow->context, &reviewers, run, &roll);
    if (code == CONCLAVE_LIMIT_REACHED) {
        timer_add_load(workflow->context, REVIEW_ROLL_ROWS);
        refusal_pack(&run->why, REFUSAL_REVIEW_ROLL_FULL,
                     &(struct refusal_details){.limit = REVIEW_ROLL_ROWS, .step = run->name});
        code = CONCLAVE_OK;
    }
    return code == CONCLAVE_OK ? review_roll_save(workflow->context, run->number, run->step, &roll)
                               : code;
}

enum conclave_code review_begin(struct workflow *workflow, uint32_t round)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = step_of(workflow);
    struct review_result result = {.met = false};
    bool can_end = false;
    run->round = round == 0 ? run->steps : round;
    run->by = MUTANT(wrong_reviewers_asked) && step->keep_reviews ? step[1].by : step->by;
    run->needed = step->approvals;
    run->allowed = step->objections;
    enum conclave_code code = round == 0 && step->condition_count > 0 ? begin_roll(workflow)
                                                                      : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        code = count(workflow, &can_end);
    }
    if (code == CONCLAVE_OK && workflow->context->head.state_version >= STATE_VERSION_5) {
        code = test(workflow, &result);
    }
    /* The command that begins a review never ends it. If the conditions are met already, a timer
     * ends the review. */
    if (result.met || step->at_least_ms > 0) {
        run->least_ms = run->since_ms + (MUTANT(silence_counts_at_once) ? 0 : step->at_least_ms);
    }
    if (!can_end && step->at_least_ms > 0) {
        run->least_ms = LEAST_UNKNOWN;
    }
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
    TRY(find_reviewers(workflow, &reviewers));
    TRY(member_load(context->transaction, command->author, &member));
    TRY(reviewers_include(&reviewers, &member, &included));
    if (included && reviewers.rule.freezes) {
        TRY(reviewers_admit(&reviewers, run, &member, &included));
        if (!included && !MUTANT(newcomer_reviews)) {
            return refuse(context, REFUSAL_REVIEW_NOT_ON_ROLL, .member = member.id,
                          .step = run->name);
        }
        return CONCLAVE_OK;
    }
    if (included || MUTANT(anybody_reviews)) {
        return CONCLAVE_OK;
    }
    if (!reviewers.of_constitution) {
        return refuse(context, REFUSAL_REVIEW_BY_OTHER, .member = member.id, .label = run->by,
                      .step = run->name);
    }
    if (!slice_equal(reviewers.by, step_of(workflow)->stand_in)) {
        TRY(groups_include(context->transaction, &step_of(workflow)->classes, &member,
                           context->head.time_ms, &included));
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
    if (run->state == RUN_ACTIVE && step_of(workflow)->ready) {
        return refuse(context, REFUSAL_READY_ONLY, .proposal = run->id, .step = run->name);
    }
    if (run->state != RUN_ACTIVE || run->kind != STEP_REVIEW) {
        return refuse(
            context, REFUSAL_PROPOSAL_NOT_IN_REVIEW, .proposal = run->id, .step = run->name,
            .state = slice_of_text(run->state == RUN_ACTIVE ? step_kind_name(run->kind)
                                                            : workflow_run_state_name(run->state)));
    }
    bool excludes_authors = !step_of(workflow)->self_review;
    if (excludes_authors && proposal_is_owner(proposal, command->envelope->author)) {
        return refuse(context, REFUSAL_REVIEW_OWN, .proposal = run->id);
    }
    bool was_author = false;
    TRY(former_author_is(context->transaction, proposal->number, command->author, &was_author));
    if (excludes_authors && was_author) {
        return refuse(context, REFUSAL_REVIEW_FORMER, .proposal = run->id);
    }
    if (command->author == run->recused) {
        return refuse(context, REFUSAL_REVIEW_RECUSED, .proposal = run->id);
    }
    return check_group(workflow, command);
}

static enum conclave_code check_revision(struct machine_context *context,
                                         const struct proposal_review_body *body,
                                         const struct proposal *proposal)
{
    if (body->revision != SCHEMA_ABSENT && body->revision != proposal->revision) {
        return refuse(context, REFUSAL_REVIEW_OUTDATED, .proposal = body->id, .got = body->revision,
                      .current = proposal->revision);
    }
    return CONCLAVE_OK;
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
    review->revision = proposal->revision;
    return check_revision(context, body, proposal);
}

/* Returns whether the present step counts reviews with this verdict. */
static bool is_counted(const struct workflow *workflow, uint8_t verdict)
{
    return verdict == REVIEW_APPROVE || !step_of(workflow)->sponsors;
}

/* Subtracts the review with this key from the counts. Returns NOT_FOUND if there is no such
 * review. */
static enum conclave_code subtract_review(struct workflow *workflow, const struct key *key)
{
    struct workflow_run *run = &workflow->run;
    struct slice value;
    struct review review;
    TRY(store_get(workflow->context->transaction, key, &value));
    TRY(review_read(value, &review));
    if (!is_counted(workflow, review.verdict)) {
        return CONCLAVE_OK;
    }
    uint32_t *counted = review.verdict == REVIEW_OBJECT ? &run->objections : &run->approvals;
    if (*counted == 0) {
        /* The objector may have been out until just now. The pending sweep then causes a new count.
         */
        return review.verdict == REVIEW_OBJECT ? CONCLAVE_OK : CONCLAVE_CORRUPT;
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

/* Writes the member's verdict into the roll, if the step has one. */
static enum conclave_code mark_on_roll(const struct workflow *workflow, uint32_t number,
                                       uint8_t verdict)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct review_rule rule;
    struct review_roll roll;
    struct member member;
    TRY(review_rule_of_step(step_of(workflow), &rule));
    if (!rule.has_roll) {
        return CONCLAVE_OK;
    }
    TRY(review_roll_load(context->transaction, run->number, run->step, &roll));
    TRY(member_load(context->transaction, number, &member));
    TRY(review_roll_mark(context, run, &rule, &member, is_counted(workflow, verdict) ? verdict : 0,
                         &roll));
    return review_roll_save(context, run->number, run->step, &roll);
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

/* Returns whether the step has `at_least`, and the timer for that time has not run. */
static bool is_held(const struct workflow *workflow)
{
    return step_of(workflow)->at_least_ms > 0 && workflow->run.least_ms != 0;
}

/* Ends the step if it is objected or done. Otherwise only saves the workflow run. `verdict` is that
 * of the latest review, because only a new objection ends a step as `objected`. */
static enum conclave_code evaluate(struct workflow *workflow, uint8_t verdict)
{
    struct workflow_run *run = &workflow->run;
    struct review_result result;
    TRY(test(workflow, &result));
    bool objects = verdict == REVIEW_OBJECT && is_counted(workflow, verdict);
    if ((result.objected || MUTANT(allowed_objection_returns)) && objects) {
        return workflow_leave(workflow, ROUTE_OBJECTED);
    }
    if ((result.met || (MUTANT(objections_ignored) && result.figures[0].met)) &&
        !is_held(workflow)) {
        return workflow_leave(workflow, ROUTE_DONE);
    }
    if (!result.objected && run->stuck == STUCK_OBJECTIONS) {
        run->stuck = STUCK_NOT;
    }
    return workflow_run_save(workflow->context, run);
}

/* Evaluates the reviews. If the step goes on, records whether it can end. Silence counts only while
 * there are reviewers, so a step with `at_least` starts again when it gets reviewers back. */
static enum conclave_code settle(struct workflow *workflow, uint8_t verdict, bool can_end)
{
    struct workflow_run *run = &workflow->run;
    uint32_t step = run->steps;
    if (can_end && run->stuck == STUCK_NO_REVIEWERS &&
        workflow->context->head.state_version >= STATE_VERSION_5) {
        run->stuck = STUCK_NOT;
    }
    if (!can_end && step_of(workflow)->at_least_ms > 0) {
        run->least_ms = LEAST_UNKNOWN;
    }
    TRY(evaluate(workflow, verdict));
    if (run->steps != step || run->state != RUN_ACTIVE) {
        return CONCLAVE_OK;
    }
    if (can_end && run->least_ms == LEAST_UNKNOWN) {
        return workflow_repeat(workflow, &(struct departure){.end = END_RESTARTED});
    }
    return run->stuck == STUCK_NOT && !can_end ? workflow_stuck(workflow, STUCK_NO_REVIEWERS)
                                               : CONCLAVE_OK;
}

enum conclave_code review_recount(struct workflow *workflow)
{
    bool can_end = false;
    ASSERT(workflow->run.state == RUN_ACTIVE && workflow->run.kind == STEP_REVIEW);
    TRY(count(workflow, &can_end));
    return settle(workflow, REVIEW_APPROVE, can_end);
}

enum conclave_code review_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    bool is_void = false;
    if (run->least_ms == 0 || workflow->context->head.time_ms <= run->least_ms) {
        return CONCLAVE_OK;
    }
    TRY(workflow_wait_is_void(workflow, &is_void));
    run->least_ms = 0;
    return is_void && !MUTANT(silence_counts_in_outage)
               ? workflow_repeat(workflow, &(struct departure){.end = END_RESTARTED})
               : review_recount(workflow);
}

static void write_result(struct workflow *workflow, const struct workflow_run *counted)
{
    const struct workflow_run *run = &workflow->run;
    struct buffer *result = &workflow->context->result;
    struct codec_map map = codec_map_begin(result);
    pair_u64(result, "approvals", counted->approvals);
    pair_u64(result, "needed", counted->needed);
    pair_u64(result, "objections", counted->objections);
    pair_u64(result, "allowed", counted->allowed);
    codec_write_text(result, "step");
    if (run->state == RUN_ACTIVE) {
        codec_write_string(result, run->name);
    } else {
        codec_write_nil(result);
    }
    codec_map_end(map);
}

/* Sets `gained` if the step may have gained a reviewer since its last count. Only a new member can
 * become one without a sweep. Under a constitution, an active member who is admitted or joins
 * starts a sweep while a step is stuck, and that sweep also counts all earlier newcomers. */
static enum conclave_code may_have_gained(const struct workflow *workflow, bool *gained)
{
    const struct machine_context *context = workflow->context;
    struct member newest;
    TRY(member_load(context->transaction, context->head.members, &newest));
    bool was_swept = workflow->run.constitution != 0 && newest.status == MEMBER_ACTIVE &&
                     member_has_joined(&newest);
    /* If log time was set back, the two times do not tell which event came first. */
    bool may_be_newer = newest.time_ms >= workflow->run.since_ms ||
                        workflow->run.since_ms <= context->head.epoch_until_ms;
    *gained = !was_swept && may_be_newer;
    return CONCLAVE_OK;
}

/* Sets `may_recover` if the step is stuck, and a new count may change that. */
static enum conclave_code check_stuck(const struct workflow *workflow, bool *may_recover)
{
    const struct workflow_run *run = &workflow->run;
    struct review_result result;
    if (run->stuck == STUCK_NO_REVIEWERS) {
        return may_have_gained(workflow, may_recover);
    }
    *may_recover = run->least_ms == LEAST_UNKNOWN;
    if (*may_recover || run->stuck != STUCK_OBJECTIONS) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = test(workflow, &result);
    *may_recover = code == CONCLAVE_OK && !result.objected;
    return code;
}

/* Sets `outdated` if the run's counts may differ from a new count, which reads all its reviews.
 * Every loss of a reviewer starts a sweep, but the sweep may not have run yet, and a term ends
 * before its timer runs. An admission may start none. It matters only if the step lacks reviewers,
 * or is one of an amendment: a newcomer can raise the number of sponsors that it needs, or give the
 * review back to its groups. */
static enum conclave_code is_count_outdated(const struct workflow *workflow, bool *outdated)
{
    const struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    TRY(check_stuck(workflow, outdated));
    if (!*outdated) {
        TRY(reviews_pending(context->transaction, outdated));
    }
    enum conclave_code code = CONCLAVE_OK;
    if (!*outdated && run->constitution != 0 && track->amends) {
        struct reviewers reviewers;
        code = find_reviewers(workflow, &reviewers);
        bool may_need_more = run->approvals >= run->needed &&
                             run->needed < step_of(workflow)->approvals;
        *outdated = code == CONCLAVE_OK && (may_need_more || !slice_equal(reviewers.by, run->by));
    }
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
    TRY(store_review(workflow, command->author, review));
    if (context->head.state_version >= STATE_VERSION_5 && is_counted(workflow, review->verdict)) {
        TRY(is_count_outdated(workflow, &outdated));
    }
    if (outdated) {
        TRY(count(workflow, &can_end));
    }
    TRY(emit_review(workflow, command->envelope->author, review));
    const struct workflow_run counted = workflow->run;
    TRY(settle(workflow, review->verdict, can_end));
    write_result(workflow, &counted);
    return CONCLAVE_OK;
}

/* Applies the review of an option that has qualified. It only changes the number of sponsors. */
static enum conclave_code sponsor(struct workflow *workflow, const struct command *command,
                                  const struct review *review)
{
    struct workflow_run *run = &workflow->run;
    run->approvals = run->sponsors;
    enum conclave_code code = emit_review(workflow, command->envelope->author, review);
    write_result(workflow, run);
    return code == CONCLAVE_OK ? workflow_run_save(workflow->context, run) : code;
}

static enum conclave_code review_or_sponsor(struct workflow *workflow,
                                            const struct command *command,
                                            const struct proposal_review_body *body,
                                            const struct proposal *proposal)
{
    struct review review = {0};
    bool sponsors = option_is_qualified(&workflow->run);
    TRY(sponsors ? option_check_sponsor(workflow, command)
                 : check_reviewer(workflow, command, proposal));
    TRY(check_review(workflow->context, body, proposal, &review));
    if (!sponsors) {
        TRY(mark_on_roll(workflow, command->author, review.verdict));
    }
    TRY(option_reviewed(workflow, command->author, review.revision,
                        review.verdict == REVIEW_APPROVE));
    return sponsors ? sponsor(workflow, command, &review)
                    : apply_review(workflow, command, &review);
}

static enum conclave_code apply_ready(struct workflow *workflow, const struct command *command,
                                      const struct proposal_review_body *body,
                                      const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    bool moved = false;
    TRY(check_revision(context, body, proposal));
    TRY(ready_say(workflow, command, proposal));
    struct workflow_run counted = workflow->run;
    TRY(ready_needed(context->transaction, context->head.time_ms, &counted,
                     &workflow->version.track, &counted.needed));
    TRY(workflow_try(workflow, &moved));
    if (counted.kind == STEP_WORK && workflow->run.kind == STEP_WORK) {
        TRY(workflow_try(workflow, &moved)); /* the plan's tasks may be finished already */
    }
    write_result(workflow, &counted);
    return CONCLAVE_OK;
}

enum conclave_code proposal_apply_review(struct machine_context *context,
                                         const struct command *command)
{
    struct proposal_review_body body = {0};
    struct workflow workflow;
    struct proposal proposal;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = workflow_open_named(&workflow, context, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        bool is_ready = context->head.state_version >= STATE_VERSION_6 &&
                        slice_is_text(body.verdict, "ready");
        code = (is_ready ? apply_ready : review_or_sponsor)(&workflow, command, &body, &proposal);
    }
    workflow_close(&workflow);
    return code;
}
