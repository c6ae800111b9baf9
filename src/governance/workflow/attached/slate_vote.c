/* See slate_vote.h. */
#include "governance/workflow/attached/slate_vote.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/hidden/terms.h"
#include "governance/member/affiliation.h"
#include "governance/member/member.h"
#include "governance/policy/policy_store.h"
#include "governance/proposal/replaces.h"
#include "governance/roster/eligibility.h"
#include "governance/state/timer.h"
#include "governance/voting/poll_request.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/placement.h"

/* --- Drawing up --- */

#define OPTIONS_READ_MAX 256u /* the most qualified options that are considered for one slate */

/* Returns how many options a secret ballot can have under this rule. */
static uint32_t count_secret_places(const struct tally_rule *rule)
{
    uint32_t worth[TERMS_DIGITS_MAX];
    const struct terms_question question = {.min = rule->score_min, .max = rule->score_max};
    if (rule->method == TALLY_SCORE) {
        return (LIMIT_SECRET_CELLS - 1) / terms_digits(&question, worth);
    }
    return rule->method == TALLY_RANKED ? LIMIT_SECRET_RANKED - rule->has_none
           : rule->method == TALLY_STV  ? LIMIT_SECRET_RANKED
                                        : LIMIT_OPTIONS;
}

enum conclave_code slate_count_places(struct kv_transaction *transaction, const struct track *track,
                                      struct slice category, uint32_t *places)
{
    *places = LIMIT_OPTIONS;
    for (uint32_t i = 0; i < track->step_count; i++) {
        const struct track_step *step = &track->steps[i];
        struct policy_version found;
        enum conclave_code code =
            step->kind == STEP_VOTE
                ? policy_load(transaction, track_policy_for(step, category), 0, &found)
                : CONCLAVE_NOT_FOUND;
        if (store_failed(code)) {
            return code;
        }
        if (code == CONCLAVE_OK &&
            hiding_stricter(step->hiding.mode, found.policy.hidden, true) == HIDING_SECRET) {
            uint32_t most = count_secret_places(&found.policy.rule);
            *places = most < *places ? most : *places;
        }
    }
    return CONCLAVE_OK;
}

/* Inserts an option into the slate in the order of submission. `numbers` has the proposal number of
 * each option on the slate. */
static void insert(struct slate *slate, uint32_t *numbers, uint32_t number,
                   const struct slate_option *option)
{
    uint32_t place = slate->count++;
    for (; place > 0 && numbers[place - 1] > number; place--) {
        numbers[place] = numbers[place - 1];
        slate->options[place] = slate->options[place - 1];
    }
    numbers[place] = number;
    slate->options[place] = *option;
}

/* Sets `fits` to whether the main proposal could still take this option. Its track or category may
 * have changed since the option was attached. */
static enum conclave_code check_fit(struct machine_context *context, const struct track *track,
                                    const struct workflow_run *run, bool *fits)
{
    struct proposal option;
    struct replaces replaces;
    enum conclave_code code = proposal_load(context->transaction, run->id, &option);
    if (code == CONCLAVE_OK) {
        code = replaces_load(context->transaction, option.id, option.revision, &replaces);
    }
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    if (code == CONCLAVE_OK && replaces.count > 0) {
        code = option_check_replaces(context, run->main, &replaces);
    }
    if (code == CONCLAVE_OK && run->nominee != 0) {
        code = eligibility_check_candidate(context, run->main, run->nominee, ELIGIBILITY_BALLOT);
    }
    *fits = false;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < track->step_count; i++) {
        *fits = *fits || labels_have(&track->steps[i].takes, run->track);
    }
    return store_failed(code) ? code : CONCLAVE_OK;
}

enum conclave_code slate_next_option(struct machine_context *context, const struct track *track,
                                     struct scan *scan, uint32_t *reads, struct workflow_run *run)
{
    enum conclave_code code = CONCLAVE_OK;
    for (bool fits = false; code == CONCLAVE_OK && !fits; ++*reads) {
        code = *reads < OPTIONS_READ_MAX ? workflow_run_next(context->transaction, scan, run)
                                         : CONCLAVE_NOT_FOUND;
        code = code == CONCLAVE_OK ? check_fit(context, track, run, &fits) : code;
    }
    return code;
}

/* Draws up the slate from the proposal's own text and the options with the most sponsors. */
static enum conclave_code draw_up(const struct workflow *workflow, const struct track_step *step,
                                  struct slate *slate)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    const struct track *track = &workflow->version.track;
    uint32_t numbers[LIMIT_OPTIONS] = {0};
    uint32_t seats = 1;
    uint32_t places = 0;
    struct slice category = workflow->proposal.category;
    struct policy_version found;
    struct slate_option option = {.proposal = ""};
    struct workflow_run run;
    struct scan scan;
    if (track->elects_group.size == 0 && !workflow->vote.rivals_only) {
        COPY_TEXT(option.proposal, workflow->run.id);
        insert(slate, numbers, workflow->run.number, &option);
    }
    enum conclave_code code = election_seats(transaction, workflow->run.number, &seats);
    code = code == CONCLAVE_OK ? slate_count_places(transaction, track, category, &places) : code;
    if (code == CONCLAVE_OK) {
        code = policy_load(transaction, track_policy_for(step, category), 0, &found);
    }
    /* A track that starts again keeps its qualified options, but they wait for a vote that can
     * choose among them. */
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    if (code == CONCLAVE_OK && found.policy.rule.method == TALLY_YESNO) {
        places = 0;
    }
    attached_scan(&scan, workflow->run.number, ATTACHED_OPTIONS);
    for (uint32_t reads = 0; code == CONCLAVE_OK && slate->count < places;) {
        code = slate_next_option(workflow->context, track, &scan, &reads, &run);
        if (code == CONCLAVE_OK) {
            COPY_TEXT(option.proposal, run.id);
            code = option_candidate(transaction, run.id, option.candidate);
            insert(slate, numbers, run.number, &option);
        }
    }
    slate->moment = affiliation_moment(workflow->context);
    slate->constitution = workflow->context->head.constitution;
    slate->ranked = slate->to = slate->count;
    slate->seats = (uint8_t)(seats < slate->count ? seats : slate->count);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Loads the slate, or draws it up for the first vote. Writes nothing. */
static enum conclave_code prepare(const struct workflow *workflow, const struct track_step *step,
                                  struct slate *slate)
{
    struct machine_context *context = workflow->context;
    enum conclave_code code = slate_load(context->transaction, workflow->run.number, slate);
    if (code == CONCLAVE_OK && context->head.state_version >= STATE_VERSION_7 &&
        workflow->version.track.elects_group.size > 0 && slate->decided == 0) {
        return slate_drop_leavers(context->transaction, slate);
    }
    return code == CONCLAVE_NOT_FOUND ? draw_up(workflow, step, slate) : code;
}

enum conclave_code slate_leave_to_rivals(struct workflow *workflow, const struct track_step *step)
{
    struct machine_context *context = workflow->context;
    struct slate slate;
    if (context->head.state_version < STATE_VERSION_6 ||
        workflow->version.track.elects_group.size > 0) {
        return CONCLAVE_OK;
    }
    const struct refusal why = context->error.refusal; /* options that do not fit overwrite it */
    workflow->vote.rivals_only = true;
    TRY(prepare(workflow, step, &slate));
    workflow->vote.rivals_only = slate.to > 0 && slate_find(&slate, workflow->run.id) >= slate.to;
    context->error.refusal = why;
    return CONCLAVE_OK;
}

/* --- The poll --- */

struct ballot_paper {
    struct poll_choice choice;
    char ids[LIMIT_OPTIONS][LIMIT_ID_BYTES + 1];
};

static const char *name_of(const struct slate_option *option)
{
    return option->candidate[0] != '\0' ? option->candidate : option->proposal;
}

static bool is_taken(const struct slate *slate, const char *id)
{
    bool taken = false;
    for (uint32_t i = 0; !taken && i < slate->count; i++) {
        taken = strcmp(name_of(&slate->options[i]), id) == 0;
    }
    return taken;
}

/* Chooses the id of an option on the ballot. It is `name`, with a number added if that is one of
 * the reserved answers "none" and "abstain". */
static void choose_id(const struct slate *slate, const char *name, char id[LIMIT_ID_BYTES + 1])
{
    placement_copy_text(id, LIMIT_ID_BYTES + 1, slice_of_text(name));
    if (strcmp(name, "none") != 0 && strcmp(name, "abstain") != 0) {
        return;
    }
    for (unsigned number = 1; is_taken(slate, id); number++) {
        (void)snprintf(id, LIMIT_ID_BYTES + 1, "%.8s-%u", name, number);
    }
}

/* Uses the candidate's name as the title, because the title of a nomination could mislead. */
static enum conclave_code name_candidate(struct kv_transaction *transaction, struct slice id,
                                         struct poll_option *option)
{
    struct member member;
    uint32_t number;
    bool key_ended;
    enum conclave_code code = member_find(transaction, id, &number, &key_ended);
    code = code == CONCLAVE_OK ? member_load(transaction, number, &member) : code;
    option->title = code == CONCLAVE_OK && member.name.size > 0 ? member.name : id;
    return code;
}

/* Describes an option for the poll. The slices point into the store and into `from`. A casting vote
 * has no conditions from the tracks, because its options have already met them. */
static enum conclave_code describe(struct kv_transaction *transaction,
                                   const struct slate_option *from, bool is_casting,
                                   struct poll_option *option)
{
    struct proposal proposal;
    struct workflow_view view;
    const struct track *track = &view.version.track;
    TRY(proposal_load(transaction, slice_of_text(from->proposal), &proposal));
    TRY(workflow_view_load(transaction, proposal.number, &view));
    option->title = proposal.title;
    option->proposal = proposal.id;
    option->proposal_revision = proposal.revision;
    if (!is_casting && !MUTANT(option_conditions_dropped)) {
        static_assert(sizeof option->conditions.texts == sizeof track->conditions,
                      "a track has as many conditions as an option");
        option->conditions.count = track->condition_count;
        memcpy(option->conditions.texts, track->conditions, sizeof track->conditions);
    }
    return from->candidate[0] != '\0'
               ? name_candidate(transaction, slice_of_text(from->candidate), option)
               : CONCLAVE_OK;
}

static enum conclave_code print_paper(struct kv_transaction *transaction, const struct slate *slate,
                                      struct ballot_paper *paper)
{
    struct poll_choice *choice = &paper->choice;
    enum conclave_code code = CONCLAVE_OK;
    choice->count = (uint32_t)(slate->to - slate->from);
    choice->seats = slate->seats;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < choice->count; i++) {
        const struct slate_option *option = &slate->options[slate->from + i];
        choose_id(slate, name_of(option), paper->ids[i]);
        choice->options[i] = (struct poll_option){.id = slice_of_text(paper->ids[i])};
        choice->candidates[i] = slice_of_text(option->candidate);
        code = describe(transaction, option, slate->casting != 0, &choice->options[i]);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Sets `has` to whether the question needs options. A text without rivals needs none, unless the
 * method of the policy can only count options. */
static enum conclave_code needs_options(const struct workflow *workflow, struct slice policy_id,
                                        const struct slate *slate, bool *has)
{
    struct policy_version found;
    enum conclave_code code = policy_load(workflow->context->transaction, policy_id, 0, &found);
    bool is_alone = slate->count == 1 &&
                    slice_is_text(workflow->run.id, slate->options[0].proposal);
    *has = !is_alone || (code == CONCLAVE_OK && found.policy.rule.method > TALLY_SCORE);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* opening refuses an unknown policy */
}

static bool is_skipped(const struct workflow *workflow, const struct slate *slate,
                       const struct track_step *step)
{
    /* The steps after `unopposed` are written for the main text, so a lone rival needs its vote. */
    if (workflow->version.track.elects_group.size == 0 && slate->decided == 0 &&
        slate_find(slate, workflow->run.id) == slate->count) {
        return false;
    }
    /* Candidates who have not passed a vote still need a majority, also if their rivals have left.
     * Those in a casting vote have passed. */
    bool has_lost_rivals = slate->to - slate->from < slate->count;
    if (has_lost_rivals && slate->decided == 0 && slate->casting == 0) {
        return false;
    }
    bool is_unopposed = slate->to - slate->from <=
                        slate->seats + (MUTANT(rival_overlooked) ? 1 : 0);
    return slate->count == 0 ||
           (is_unopposed && step_route_written(step, ROUTE_UNOPPOSED) != ROUTE_DEFAULT);
}

enum conclave_code slate_open_vote(struct workflow *workflow, const struct track_step *step,
                                   struct poll_request *request)
{
    struct machine_context *context = workflow->context;
    struct slate slate;
    struct ballot_paper paper;
    bool has_options = false;
    enum conclave_code code = prepare(workflow, step, &slate);
    workflow->vote.is_skipped = code == CONCLAVE_OK && is_skipped(workflow, &slate, step);
    if (code != CONCLAVE_OK || workflow->vote.is_skipped) {
        return code;
    }
    TRY(needs_options(workflow, request->policy, &slate, &has_options));
    if (!has_options) {
        return workflow_open_poll(workflow, request);
    }
    code = print_paper(context->transaction, &slate, &paper);
    request->choice = &paper.choice;
    request->rivals_only = workflow->vote.rivals_only;
    code = code == CONCLAVE_OK ? workflow_open_poll(workflow, request) : code;
    request->choice = NULL;
    return code == CONCLAVE_OK ? slate_save(context, workflow->run.number, &slate) : code;
}

enum conclave_code slate_skip_vote(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct slate slate;
    TRY(prepare(workflow, &workflow->version.track.steps[run->step], &slate));
    if (slate.count == 0) {
        TRY(eligibility_nobody_stands(workflow->context, run->number));
        return workflow_halt_for(workflow, RUN_REJECTED, REFUSAL_OPTIONS_NONE_STANDS,
                                 .proposal = run->id);
    }
    slate_decide(&slate, (uint32_t)(slate.to - slate.from));
    TRY(slate_save(workflow->context, run->number, &slate));
    return workflow_leave(workflow, ROUTE_UNOPPOSED);
}

/* --- The end --- */

/* Rejects an option for a reason, or accepts it if that is REFUSAL_NONE. */
static enum conclave_code end_option(const struct workflow *workflow, struct slice id,
                                     enum refusal_reason reason)
{
    struct proposal proposal;
    struct workflow option;
    enum conclave_code code = proposal_load(workflow->context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = workflow_open(&option, workflow->context, proposal.number);
    if (code == CONCLAVE_OK) {
        code = reason == REFUSAL_NONE
                   ? workflow_halt(&option, RUN_DONE, NULL)
                   : workflow_halt_for(&option, RUN_REJECTED, reason, .proposal = workflow->run.id);
    }
    workflow_close(&option);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code slate_end(struct workflow *workflow, bool is_enacted)
{
    struct machine_context *context = workflow->context;
    struct slate slate;
    enum conclave_code code = slate_load(context->transaction, workflow->run.number, &slate);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = slate_remove(context, workflow->run.number);
    contest_set chosen = is_enacted && slate.decided != 0 ? slate.chosen : CONTEST_SET_EMPTY;
    uint32_t won = slate.decided != 0 && context->head.state_version >= STATE_VERSION_6 ? slate.to
                                                                                        : 0;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < slate.count; i++) {
        struct slice id = slice_of_text(slate.options[i].proposal);
        if (!slice_equal(id, workflow->run.id)) {
            enum refusal_reason reason = i < won ? REFUSAL_OPTION_SKIPPED
                                                 : REFUSAL_OPTION_NOT_CHOSEN;
            code = end_option(workflow, id, contest_set_has(&chosen, i) ? REFUSAL_NONE : reason);
        }
    }
    timer_add_load(context, slate.count);
    return code;
}

enum conclave_code slate_release(struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    struct slate slate;
    enum conclave_code code = slate_load(context->transaction, workflow->run.number, &slate);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(slate_remove(context, workflow->run.number));
    /* If the constitution has changed meanwhile, the sweep has skipped these options. */
    return slate.constitution != context->head.constitution ? workflow_sweep_again(context)
                                                            : CONCLAVE_OK;
}

enum conclave_code slate_reopen(struct workflow *workflow)
{
    const struct labels *takes = &workflow->version.track.steps[workflow->run.step].takes;
    for (uint32_t i = 0; i < takes->count; i++) {
        struct track_version taken;
        enum conclave_code code =
            track_load(workflow->context->transaction, takes->items[i], 0, NULL, &taken);
        if (code == CONCLAVE_OK && taken.track.attaches == ATTACHES_OPTION) {
            return slate_release(workflow);
        }
        if (store_failed(code)) {
            return code;
        }
    }
    return CONCLAVE_OK;
}
