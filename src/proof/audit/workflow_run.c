/* Checks that each step of a proposal ended when it could, and for the reported reason
 * (docs/guides/TRACKS.md, "Steps").
 *
 * The replayed state machine reports each step that it ends or begins (replay.h). The auditor finds
 * the reason in its own records of comments, tasks, polls and deadlines. If a step ended too early,
 * too late or for a false reason, this is a fault of the log entry. workflow.c checks the order of
 * the steps at the end of the log. */
#include <stdlib.h>

#include "proof/audit/core.h"
#include "common/base/memory.h"

/* The type of the internal command that runs timers, [TIMERS, most], and the limit for `most`
 * (docs/reference/PROTOCOL.md, "Batches"). */
#define TIMERS      5u
#define TIMERS_MOST 1000u

/* --- Deadlines --- */

static uint64_t sooner(uint64_t one_ms, uint64_t other_ms)
{
    return one_ms < other_ms ? one_ms : other_ms;
}

/* Sets the next deadline of the proposal's step. A vote has no deadline of its own, because its
 * poll has one. */
static void set_timer(struct audit_rights *rights, struct audit_authorship *proposal,
                      uint64_t now_ms)
{
    struct audit_workflow_run *run = &proposal->run;
    const struct audit_step *step = &run->step;
    uint64_t least_ms = run->since_ms + step->at_least_ms;
    run->timer_ms = UINT64_MAX;
    if (run->state != AUDIT_RUN_ACTIVE || step->kind == AUDIT_STEP_VOTE) {
        return;
    }
    if (step->kind == AUDIT_STEP_DISCUSSION && now_ms <= least_ms) {
        run->timer_ms = least_ms;
    }
    if (!run->late) {
        run->timer_ms = sooner(run->timer_ms, run->since_ms + step->within_ms);
    }
    if (run->report_ms != 0) {
        run->timer_ms = sooner(run->timer_ms, run->report_ms);
    }
    if (!run->listed && run->timer_ms != UINT64_MAX) {
        run->listed = true;
        run->next_listed = rights->first_listed;
        rights->first_listed = proposal;
    }
}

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
    struct buffer answer;
    struct codec_tree tree = {0};
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    enum conclave_code code =
        audit_ask(audit, "proposal.get", slice_of_text(proposal->id), &answer, &tree);
    if (code == CONCLAVE_OK) {
        run->version = value_u64(value_get(value_get(&tree.root, "step"), "version"), 0);
        if (!value_copy_id(run->track, value_bytes(value_get(&tree.root, "track")))) {
            code = fault(audit, proposal, "began on a track without an id");
        }
    }
    codec_tree_close(&tree);
    buffer_close(&answer);
    return code;
}

/* Handles the state machine's report that the step `report->step` began. If a revision restarts a
 * review, the earlier reviews can still count. */
static enum conclave_code begin_step(struct audit *audit, struct audit_authorship *proposal,
                                     const struct audit_ended_step *report)
{
    struct audit_workflow_run *run = &proposal->run;
    struct audit_track_steps track;
    enum conclave_code code = run->state == AUDIT_RUN_NONE ? find_track(audit, proposal)
                                                           : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        code = audit_tracks_steps(&audit->tracks, slice_of_text(run->track), run->version, &track);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint32_t place = 0;
    while (place < track.count && strcmp(report->step, track.all[place].name) != 0) {
        place++;
    }
    if (place == track.count) {
        return fault(audit, proposal, "was followed by one that its track does not have");
    }
    bool revised = report->end[0] == '\0' || strcmp(report->end, "revised") == 0;
    if (!revised || place != run->place || !track.all[place].keeps_reviews) {
        run->reviews = (struct audit_reviews){.round = run->reviews.round + 1};
    }
    run->place = place;
    run->vote = UINT32_MAX;
    for (uint32_t i = 0; i < track.count; i++) {
        run->vote = track.all[i].kind == AUDIT_STEP_VOTE ? i : run->vote;
    }
    run->state = AUDIT_RUN_ACTIVE;
    run->step = track.all[run->place];
    run->late = false;
    run->since_ms = audit->times.now_ms;
    run->report_ms = run->step.report_ms == 0 ? 0 : run->since_ms + run->step.report_ms;
    set_timer(&audit->rights, proposal, run->since_ms);
    return CONCLAVE_OK;
}

/* Consumes the next reported step change, which is about this proposal, and updates the workflow
 * run. */
static enum conclave_code follow(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflows *workflows = &audit->replay.workflows;
    const struct audit_ended_step *report = &workflows->steps[workflows->taken++];
    if (report->step[0] != '\0') {
        return begin_step(audit, proposal, report);
    }
    proposal->run.state = strcmp(report->end, "returned") == 0   ? AUDIT_RUN_RETURNED
                          : strcmp(report->end, "rejected") == 0 ? AUDIT_RUN_REJECTED
                                                                 : AUDIT_RUN_OVER;
    proposal->run.timer_ms = UINT64_MAX;
    return CONCLAVE_OK;
}

/* --- Conditions --- */

/* Returns why the present step cannot end as "done" yet, or NULL if it can. */
static const char *find_obstacle(const struct audit_authorship *proposal, uint64_t now_ms)
{
    const struct audit_workflow_run *run = &proposal->run;
    const struct audit_matter *decision = proposal->accepted_by;
    uint64_t tasks = proposal->work.tasks + (decision == NULL ? 0 : decision->work.tasks);
    uint64_t unfinished = proposal->work.unfinished +
                          (decision == NULL ? 0 : decision->work.unfinished);
    switch (run->step.kind) {
    case AUDIT_STEP_DISCUSSION:
        return now_ms < run->since_ms + run->step.at_least_ms
                   ? "ended before its least time was over"
               : proposal->concerns > 0 ? "ended while a concern was open"
                                        : NULL;
    case AUDIT_STEP_WORK:
        return tasks == 0       ? "ended without a task"
               : unfinished > 0 ? "ended while a task was unfinished"
                                : NULL;
    case AUDIT_STEP_VOTE:
        return "ended without a poll that passed";
    case AUDIT_STEP_REVIEW:
        return run->reviews.approvals < run->step.approvals ? "ended without its approvals"
               : run->reviews.objections > run->step.objections
                   ? "ended despite too many objections"
                   : NULL;
    }
    UNREACHABLE("kind of step");
}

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
    const char *obstacle = find_obstacle(proposal, audit->times.now_ms);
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
                   : expect(audit, proposal, votes ? "done" : "decided");
    }
    /* The vote did not pass. If it left no decision in force, the proposal returns for a
     * revision. */
    enum audit_workflow_run_state next = matter->in_force ? AUDIT_RUN_REJECTED : AUDIT_RUN_RETURNED;
    if (run->state == AUDIT_RUN_OVER || run->state == next ||
        (matter->in_force && proposal->accepted_by != NULL)) {
        return CONCLAVE_OK;
    }
    return expect(audit, proposal, matter->in_force ? "rejected" : "returned");
}

/* --- Timers --- */

static bool can_be_revised(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_matter *latest =
        audit_links_latest(&audit->links, slice_of_text(proposal->id));
    return latest == NULL || (latest->decided && !latest->in_force);
}

/* Handles a deadline that has passed. */
static enum conclave_code run_timer(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    const struct audit_step *step = &run->step;
    uint64_t now_ms = audit->times.now_ms;
    if (step->kind == AUDIT_STEP_DISCUSSION && find_obstacle(proposal, now_ms) == NULL) {
        return expect(audit, proposal, "done");
    }
    if (run->report_ms != 0 && now_ms > run->report_ms) {
        uint64_t missed = (now_ms - run->report_ms) / step->report_ms;
        run->report_ms += (missed + 1) * step->report_ms;
    }
    if (!run->late && now_ms > run->since_ms + step->within_ms) {
        run->late = true;
        if (step->late == AUDIT_LATE_GOES_ON) {
            return expect(audit, proposal, "late");
        }
        if (step->late == AUDIT_LATE_RETURNS && can_be_revised(audit, proposal)) {
            return expect(audit, proposal, "returned");
        }
    }
    set_timer(&audit->rights, proposal, now_ms);
    return CONCLAVE_OK;
}

/* Orders proposals by deadline, and then by submission. */
static int compare_timers(const void *left, const void *right)
{
    const struct audit_authorship *one = *(struct audit_authorship *const *)left;
    const struct audit_authorship *other = *(struct audit_authorship *const *)right;
    return one->run.timer_ms != other->run.timer_ms
               ? (one->run.timer_ms < other->run.timer_ms ? -1 : 1)
               : (one->number < other->number ? -1 : one->number > other->number);
}

/* Returns the number of proposals with a deadline before `now_ms`, and writes them to `due` unless
 * it is NULL. Removes proposals without a deadline from the list. */
static size_t find_due(struct audit_rights *rights, uint64_t now_ms, struct audit_authorship **due)
{
    struct audit_authorship **link = &rights->first_listed;
    size_t count = 0;
    while (*link != NULL) {
        struct audit_authorship *proposal = *link;
        struct audit_workflow_run *run = &proposal->run;
        if (run->timer_ms == UINT64_MAX) {
            run->listed = false;
            *link = run->next_listed;
            continue;
        }
        if (run->timer_ms < now_ms) {
            if (due != NULL) {
                due[count] = proposal;
            }
            count++;
        }
        link = &run->next_listed;
    }
    return count;
}

/* Handles at most `most` deadlines, the earliest first. */
static enum conclave_code run_timers(struct audit *audit, uint64_t most, uint32_t *timers)
{
    size_t count = find_due(&audit->rights, audit->times.now_ms, NULL);
    enum conclave_code code = CONCLAVE_OK;
    if (count == 0) {
        return CONCLAVE_OK;
    }
    struct audit_authorship **due = memory_allocate(count * sizeof *due);
    if (due == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    (void)find_due(&audit->rights, audit->times.now_ms, due);
    qsort(due, count, sizeof *due, compare_timers);
    for (size_t i = 0; code == CONCLAVE_OK && i < count && i < most; i++) {
        if (parts_is_aside(&audit->replay.parts, (struct part){PART_TIMER, (*timers)++})) {
            due[i]->run.timer_ms = UINT64_MAX;
        } else {
            code = run_timer(audit, due[i]);
        }
    }
    memory_free(due);
    return code;
}

enum conclave_code audit_workflow_run_timers(struct audit *audit, struct slice internal_command,
                                             uint32_t *timers)
{
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, internal_command);
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint64_t most = value_u64(value_item(&tree.root, 1), 0);
    if (value_u64(value_item(&tree.root, 0), 0) == TIMERS && value_count(&tree.root) == 2 &&
        most <= TIMERS_MOST) {
        code = run_timers(audit, most, timers);
    }
    codec_tree_close(&tree);
    return code;
}

/* --- Commands --- */

static bool begins(struct slice kind, const char *area)
{
    return kind.size > strlen(area) && memcmp(kind.data, area, strlen(area)) == 0;
}

/* Returns true if commands of this kind can end the present step as "done". */
static bool can_finish(const struct audit_workflow_run *run, struct slice kind)
{
    switch (run->step.kind) {
    case AUDIT_STEP_REVIEW:
        return slice_is_text(kind, "proposal.review") || slice_is_text(kind, "proposal.transfer");
    case AUDIT_STEP_DISCUSSION:
        return begins(kind, "comment.");
    case AUDIT_STEP_WORK:
        return begins(kind, "task.");
    case AUDIT_STEP_VOTE:
        return false;
    }
    UNREACHABLE("kind of step");
}

/* Returns true if the review that was just counted sends the proposal back to its author. */
static bool is_objected(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return run->state == AUDIT_RUN_ACTIVE && run->reviews.last_objects &&
           run->reviews.objections > run->step.objections && can_be_revised(audit, proposal);
}

/* Returns why a command of this kind cannot have ended the present step as `end`, or NULL if it
 * can. An empty `end` means that no step ended, and one began. */
static const char *object_to(const struct audit *audit, const struct audit_authorship *proposal,
                             const char *end, struct slice kind)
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
    const char *obstacle = find_obstacle(proposal, audit->times.now_ms);
    return obstacle != NULL || can_finish(run, kind) ? obstacle : "ended without a reason";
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
    return can_finish(&proposal->run, kind) && find_obstacle(proposal, audit->times.now_ms) == NULL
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
        const char *objection = object_to(audit, proposal, next->end, kind);
        if (objection != NULL) {
            return fault(audit, proposal, objection);
        }
        enum conclave_code code = follow(audit, proposal);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    enum conclave_code code = check_stays(audit, relieved, kind, first);
    const struct audit_matter *option = decision == NULL ? NULL : decision->next_option;
    for (; code == CONCLAVE_OK && option != NULL; option = option->next_option) {
        if (option->passed) {
            code = check_stays(
                audit, audit_authorship_find(&audit->rights, slice_of_text(option->proposal)), kind,
                first);
        }
    }
    return code;
}

enum conclave_code audit_workflow_run_finish(struct audit *audit)
{
    const struct audit_workflows *workflows = &audit->replay.workflows;
    return workflows->taken == workflows->count ? CONCLAVE_OK : refute(audit);
}
