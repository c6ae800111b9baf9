/* Checks that each step of a proposal ended when it could, and for the reported reason
 * (docs/guides/TRACKS.md, "Steps").
 *
 * The replayed state machine reports each step that it ends or begins (replay.h). The auditor finds
 * the reason in its own records of comments, tasks, polls and deadlines. If a step ended too early,
 * too late or for a false reason, this is a fault of the log entry. workflow.c checks the order of
 * the steps at the end of the log. */
#include <stdio.h>

#include "proof/audit/constitution/discussion.h"
#include "proof/audit/core.h"
#include "proof/audit/run.h"

/* The type of the internal command that runs timers, [TIMERS, most], and the limit for `most`
 * (docs/reference/PROTOCOL.md, "Batches"). */
#define TIMERS     5u
#define TIMERS_MAX 1000u

/* --- The steps that the state machine reports --- */

static enum conclave_code fault(struct audit *audit, const struct audit_authorship *proposal,
                                const char *text)
{
    return audit_fault_at(audit, audit->summary.last_index, "step \"%s\" of proposal \"%s\" %s",
                          proposal->run.step.name, proposal->id, text);
}

/* Reads the proposal's track from the replayed state. */
static enum conclave_code find_track(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "proposal.get", slice_of_text(proposal->id), &reply);
    if (code == CONCLAVE_OK) {
        run->version = value_u64(value_get(value_get(&reply.tree.root, "step"), "version"), 0);
        if (!value_copy_id(run->track, value_bytes(value_get(&reply.tree.root, "track")))) {
            code = fault(audit, proposal, "began on a track without an id");
        }
    }
    audit_reply_close(&reply);
    return code;
}

/* Handles the state machine's report that the step `report->step` began. If a revision restarts a
 * review, the earlier reviews can still count. */
static enum conclave_code begin_step(struct audit *audit, struct audit_authorship *proposal,
                                     const struct audit_ended_step *report)
{
    struct audit_workflow_run *run = &proposal->run;
    struct audit_track_steps track;
    if (run->state == AUDIT_RUN_NONE) {
        TRY(find_track(audit, proposal));
    }
    TRY(audit_tracks_steps(&audit->tracks, slice_of_text(run->track), run->version, &track));
    uint32_t place = audit_steps_named(&track, report->step);
    if (place == track.count) {
        return fault(audit, proposal, "was followed by one that its track does not have");
    }
    bool revised = report->end[0] == '\0' || strcmp(report->end, "revised") == 0;
    if (audit->links.rules >= AUDIT_RULES_CORRECTED) {
        return audit_run_begin(audit, proposal, &track, place);
    }
    /* Version 4 keeps reviews only if a revision restarts their own step. */
    const struct audit_reviews kept = run->reviews;
    bool keeps = revised && place == run->place && run->state != AUDIT_RUN_NONE &&
                 track.all[place].keeps_reviews;
    enum conclave_code code = audit_run_begin(audit, proposal, &track, place);
    run->reviews = keeps ? kept : run->reviews;
    return code;
}

/* Consumes the next reported step change, which is about this proposal, and updates the workflow
 * run. */
static enum conclave_code follow(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflows *workflows = &audit->replay.workflows;
    const struct audit_ended_step *report = &workflows->steps[workflows->taken++];
    if (strcmp(report->end, "moved") == 0) { /* after a chair's move, every review begins anew */
        proposal->run.done = 0;
        proposal->run.kept_round = 0;
    }
    if (report->step[0] != '\0') {
        return begin_step(audit, proposal, report);
    }
    audit_run_stop(audit, proposal,
                   strcmp(report->end, "returned") == 0   ? AUDIT_RUN_RETURNED
                   : strcmp(report->end, "rejected") == 0 ? AUDIT_RUN_REJECTED
                                                          : AUDIT_RUN_OVER);
    return CONCLAVE_OK;
}

/* --- Conditions --- */

/* Reports a fault, because nothing in the log explains the next step change that the state machine
 * reported. */
static enum conclave_code refute(struct audit *audit)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    struct audit_authorship *proposal = audit_authorship_find(
        &audit->rights, slice_of_text(workflows->steps[workflows->taken].proposal));
    if (proposal == NULL) { /* the proposal is submitted by a later command of the entry */
        return audit_fault_at(audit, audit->summary.last_index,
                              "proposal \"%s\" began a step before it was submitted",
                              workflows->steps[workflows->taken].proposal);
    }
    const char *obstacle;
    TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
    return fault(audit, proposal, obstacle == NULL ? "ended without a reason" : obstacle);
}

/* Consumes the next reported step change, which must say that the proposal's step ended as
 * `end`. */
static enum conclave_code expect(struct audit *audit, struct audit_authorship *proposal,
                                 const char *end)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    size_t at = workflows->taken;
    while (at < workflows->count && (strcmp(workflows->steps[at].proposal, proposal->id) != 0 ||
                                     strcmp(workflows->steps[at].end, end) != 0)) {
        at++;
    }
    if (at == workflows->count) {
        char text[64];
        (void)snprintf(text, sizeof text, "should have ended here as \"%s\"", end);
        return fault(audit, proposal, text);
    }
    return at == workflows->taken ? follow(audit, proposal) : refute(audit);
}

/* --- Votes --- */

/* Updates which decision accepted the proposal. Only imported minutes can undo an acceptance,
 * because they correct earlier ones. */
static void note_acceptance(struct audit_authorship *proposal, const struct audit_matter *matter)
{
    if (matter->passed) {
        proposal->accepted_by = matter->question;
    } else if (matter->imported) {
        proposal->accepted_by = NULL;
    }
}

/* Expects the end of a step after a poll. That may have opened before a constitution came, whose
 * checks then follow the step. */
static enum conclave_code expect_after_vote(struct audit *audit, struct audit_authorship *proposal,
                                            const char *end, enum audit_turn turn)
{
    if (audit->constitution.file == NULL) {
        return expect(audit, proposal, end);
    }
    audit_steps_turn(audit, proposal, turn);
    return CONCLAVE_OK;
}

enum conclave_code audit_workflow_run_vote(struct audit *audit, struct audit_authorship *proposal,
                                           const struct audit_matter *matter, const char *outcome)
{
    const struct audit_workflow_run *run = &proposal->run;
    bool active = run->state == AUDIT_RUN_ACTIVE;
    if (run->state == AUDIT_RUN_NONE || !audit_links_decides(outcome)) {
        return CONCLAVE_OK;
    }
    note_acceptance(proposal, matter);
    if (matter->passed) {
        bool votes = run->step.kind == AUDIT_STEP_VOTE;
        bool past_vote = run->vote == UINT32_MAX || run->place > run->vote;
        return run->state == AUDIT_RUN_OVER || (active && past_vote)
                   ? CONCLAVE_OK
                   : expect_after_vote(audit, proposal, votes ? "done" : "decided",
                                       AUDIT_TURN_PASS);
    }
    /* The vote did not pass. If it left no decision in force, the proposal returns for a
     * revision. */
    enum audit_workflow_run_state next = matter->in_force ? AUDIT_RUN_REJECTED : AUDIT_RUN_RETURNED;
    if (run->state == AUDIT_RUN_OVER || run->state == next ||
        (matter->in_force && proposal->accepted_by != NULL)) {
        return CONCLAVE_OK;
    }
    return matter->in_force ? expect_after_vote(audit, proposal, "rejected", AUDIT_TURN_REJECT)
                            : expect_after_vote(audit, proposal, "returned", AUDIT_TURN_RETURN);
}

/* --- Timers --- */

static bool can_be_revised(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_matter *latest =
        audit_links_latest(&audit->links, slice_of_text(proposal->id));
    return latest == NULL || (latest->decided && !latest->in_force);
}

/* Handles a step whose time is over. */
static enum conclave_code run_late(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    run->late = true;
    if (run->step.late == AUDIT_LATE_GOES_ON) {
        return expect(audit, proposal, "late");
    }
    if (run->step.late == AUDIT_LATE_RETURNS && can_be_revised(audit, proposal)) {
        return expect(audit, proposal, "returned");
    }
    audit_run_set_timer(audit, proposal);
    return CONCLAVE_OK;
}

static bool is_overdue(const struct audit *audit, const struct audit_workflow_run *run)
{
    return run->state == AUDIT_RUN_ACTIVE && !run->late &&
           audit->times.now_ms > audit_step_due_ms(run);
}

/* Handles a deadline that has passed. */
static enum conclave_code run_timer(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    const struct audit_step *step = &run->step;
    uint64_t now_ms = audit->times.now_ms;
    const char *obstacle;
    TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
    if (step->kind == AUDIT_STEP_DISCUSSION && obstacle == NULL) {
        return expect(audit, proposal, "done");
    }
    if (run->report_ms != 0 && now_ms > run->report_ms) {
        uint64_t missed = (now_ms - run->report_ms) / step->report_ms;
        run->report_ms += (missed + 1) * step->report_ms;
    }
    if (is_overdue(audit, run)) {
        return run_late(audit, proposal);
    }
    audit_run_set_timer(audit, proposal);
    return CONCLAVE_OK;
}

/* Handles at most `most` deadlines, the earliest first. */
static enum conclave_code run_timers(struct audit *audit, uint64_t most, uint32_t *timers)
{
    struct deadlines *deadlines = &audit->rights.deadlines;
    for (uint64_t i = 0; i < most; i++) {
        struct deadline *due = deadlines_before(deadlines, audit->times.now_ms);
        if (due == NULL) {
            break;
        }
        deadlines_set(deadlines, due, DEADLINE_NEVER);
        if (!parts_is_aside(&audit->replay.parts, (struct part){PART_TIMER, (*timers)++})) {
            TRY(run_timer(audit, due->owner));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_workflow_run_timers(struct audit *audit, struct slice internal_command,
                                             uint32_t *timers)
{
    struct codec_tree tree;
    TRY(codec_parse(&tree, internal_command));
    uint64_t most = value_u64(value_item(&tree.root, 1), 0);
    enum conclave_code code = CONCLAVE_OK;
    if (value_u64(value_item(&tree.root, 0), 0) == TIMERS && value_count(&tree.root) == 2 &&
        most <= TIMERS_MAX) {
        code = run_timers(audit, most, timers);
    }
    codec_tree_close(&tree);
    return code;
}

/* Checks the next reported change, which a timer has made. */
static enum conclave_code follow_timer(struct audit *audit)
{
    struct audit_workflows *workflows = &audit->replay.workflows;
    const struct audit_ended_step *report = &workflows->steps[workflows->taken];
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(report->proposal));
    if (proposal == NULL || proposal->run.state != AUDIT_RUN_ACTIVE) {
        return refute(audit);
    }
    if (report->late) {
        workflows->taken++;
        return is_overdue(audit, &proposal->run)
                   ? run_late(audit, proposal)
                   : fault(audit, proposal, "was late before its deadline");
    }
    const char *obstacle;
    TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
    bool ends = obstacle == NULL && strcmp(report->end, "done") == 0 &&
                proposal->run.step.kind != AUDIT_STEP_WORK;
    return ends ? follow(audit, proposal) : refute(audit);
}

enum conclave_code audit_workflow_run_follow_timers(struct audit *audit)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    while (workflows->taken < workflows->count && workflows->steps[workflows->taken].by_timer) {
        TRY(follow_timer(audit));
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_workflow_run_check_timers(struct audit *audit)
{
    const struct audit_authorship *proposal = audit_run_find_forgotten(audit);
    if (proposal == NULL) {
        return CONCLAVE_OK;
    }
    return audit->constitution.file == NULL
               ? fault(audit, proposal, "has no timer for its deadline")
               : audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                             "step \"%s\" of proposal \"%s\" has no timer for its deadline",
                             proposal->run.step.name, proposal->id);
}

/* --- Commands --- */

enum conclave_code audit_workflow_run_revise(struct audit *audit, struct audit_authorship *proposal,
                                             uint32_t position)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    struct audit_workflow_run *run = &proposal->run;
    struct audit_track_steps track;
    bool goes_back = false;
    if (run->state == AUDIT_RUN_NONE) {
        return CONCLAVE_OK;
    }
    TRY(audit_tracks_steps(&audit->tracks, slice_of_text(run->track), run->version, &track));
    TRY(audit_run_revise(audit, proposal, &track, &goes_back));
    if (!goes_back) {
        return CONCLAVE_OK;
    }
    const char *first = track.all[audit_run_first_to_repeat(run, &track)].name;
    bool went_back = workflows->taken < workflows->count &&
                     workflows->steps[workflows->taken].position <= position &&
                     strcmp(workflows->steps[workflows->taken].proposal, proposal->id) == 0 &&
                     strcmp(workflows->steps[workflows->taken].step, first) == 0;
    return went_back ? follow(audit, proposal)
                     : audit_fault_at(audit, audit->summary.last_index,
                                      "the revision of proposal \"%s\" did not take it back to the "
                                      "step \"%s\"",
                                      proposal->id, first);
}

/* Returns true if the review that was just counted sends the proposal back to its author. */
static bool is_objected(const struct audit *audit, const struct audit_authorship *proposal)
{
    return audit_run_is_objected(&proposal->run) && can_be_revised(audit, proposal);
}

/* Returns why a command of this kind cannot have ended the present step as `end`, or NULL if it
 * can. An empty `end` means that no step ended, and one began. `obstacle` is that of the step. */
static const char *object_to(const struct audit *audit, const struct audit_authorship *proposal,
                             const char *end, struct slice kind, const char *obstacle)
{
    static const struct {
        const char *end, *kind;
    } causes[] = {{"moved", "proposal.move"},
                  {"withdrawn", "proposal.withdraw"},
                  {"revised", "proposal.revise"}};
    const struct audit_workflow_run *run = &proposal->run;
    if (end[0] == '\0') {
        bool begins_track = run->state == AUDIT_RUN_NONE && slice_is_text(kind, "proposal.submit");
        bool restarts = run->state == AUDIT_RUN_RETURNED && slice_is_text(kind, "proposal.revise");
        return begins_track || restarts ? NULL : "was followed by another one without a reason";
    }
    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        if (strcmp(end, causes[i].end) == 0 && slice_is_text(kind, causes[i].kind)) {
            return NULL;
        }
    }
    if (strcmp(end, "returned") == 0 && slice_is_text(kind, "proposal.review")) {
        return is_objected(audit, proposal) ? NULL : "was returned without enough objections";
    }
    if (strcmp(end, "done") != 0 || run->state != AUDIT_RUN_ACTIVE) {
        return "ended without a reason";
    }
    return obstacle != NULL || audit_run_can_finish(run, kind) ? obstacle
                                                               : "ended without a reason";
}

/* Reports a fault if a command of this kind had to end the proposal's step, but did not. The steps
 * that the command ended are in workflows->steps from `first` on. `proposal` may be NULL. */
static enum conclave_code check_stays(struct audit *audit, struct audit_authorship *proposal,
                                      struct slice kind, size_t first)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    if (proposal == NULL || proposal->run.state != AUDIT_RUN_ACTIVE) {
        return CONCLAVE_OK;
    }
    for (size_t i = first; i < workflows->taken; i++) {
        if (strcmp(workflows->steps[i].proposal, proposal->id) == 0) {
            return CONCLAVE_OK; /* a command ends at most one step */
        }
    }
    if (slice_is_text(kind, "proposal.review") && is_objected(audit, proposal)) {
        return fault(audit, proposal, "should have ended here as \"returned\"");
    }
    const char *obstacle;
    TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
    return obstacle == NULL && audit_run_can_finish(&proposal->run, kind)
               ? fault(audit, proposal, "should have ended here as \"done\"")
               : CONCLAVE_OK;
}

enum conclave_code audit_workflow_run_command(struct audit *audit, struct slice kind,
                                              uint32_t position)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    struct audit_authorship *relieved = audit->rights.relieved;
    const struct audit_matter *decision = audit->rights.carried_out;
    const size_t first = workflows->taken;
    audit->rights.relieved = NULL;
    audit->rights.carried_out = NULL;
    while (workflows->taken < workflows->count &&
           workflows->steps[workflows->taken].position <= position) {
        const struct audit_ended_step *next = &workflows->steps[workflows->taken];
        struct audit_authorship *proposal =
            audit_authorship_find(&audit->rights, slice_of_text(next->proposal));
        ASSERT(proposal != NULL); /* its submission was accepted */
        const char *obstacle;
        TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
        const char *objection = object_to(audit, proposal, next->end, kind, obstacle);
        TRY(objection == NULL ? follow(audit, proposal) : fault(audit, proposal, objection));
    }
    TRY(check_stays(audit, relieved, kind, first));
    const struct audit_matter *option = decision == NULL ? NULL : decision->next_option;
    for (; option != NULL; option = option->next_option) {
        if (option->passed) {
            TRY(check_stays(audit,
                            audit_authorship_find(&audit->rights, slice_of_text(option->proposal)),
                            kind, first));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_workflow_run_finish(struct audit *audit)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    return workflows->taken == workflows->count ? CONCLAVE_OK : refute(audit);
}
