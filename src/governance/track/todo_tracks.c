/* Adds proposals to a member's to-do list: those that the member may review, the member's own
 * proposals that need a revision or tasks, and for chairs those that wait for a chair. */
#include <stdio.h>

#include "governance/proposal/proposal.h"
#include "governance/state/subject.h"
#include "governance/state/todo.h"
#include "governance/track/authors.h"
#include "governance/track/review.h"
#include "governance/track/step_counts.h"

#define DETAIL_BYTES (LIMIT_NAME_BYTES + 64u) /* space for a step's name and a reason */

static enum conclave_code load_proposal(const struct todo *todo, const struct workflow_run *run,
                                        struct proposal *proposal)
{
    enum conclave_code code = proposal_load(todo->query->transaction, run->id, proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Adds a proposal to the to-do list, with these times. `detail` may be NULL. */
static enum conclave_code add_due(const struct todo *todo, const char *kind,
                                  const struct workflow_run *run, struct slice title,
                                  const char *detail, uint64_t since_ms, uint64_t due_ms)
{
    char on[SUBJECT_BYTES + 1];
    int size =
        snprintf(on, sizeof on, "proposal/%.*s", (int)run->id.size, (const char *)run->id.data);
    return todo_add(todo, &(struct todo_waiting){.kind = kind,
                                                 .id = run->id,
                                                 .on = slice_of(on, (size_t)size),
                                                 .title = title,
                                                 .detail = detail,
                                                 .from = run->author,
                                                 .since_ms = since_ms,
                                                 .due_ms = due_ms});
}

/* Adds a proposal to the to-do list, with the start and the deadline of its present step. `detail`
 * may be NULL. */
static enum conclave_code add(const struct todo *todo, const char *kind,
                              const struct workflow_run *run, struct slice title,
                              const char *detail)
{
    return add_due(todo, kind, run, title, detail, run->since_ms, run->due_ms);
}

/* --- Reviews --- */

static enum conclave_code add_review(const struct todo *todo, const struct workflow_run *run)
{
    struct proposal proposal;
    struct key key;
    bool reviewed;
    bool was_author = false;
    if (!reviewer_is(todo->member, run->by) || run->author == todo->member->number ||
        !todo_has_room(todo, run->author, run->due_ms, run->since_ms)) {
        return CONCLAVE_OK;
    }
    review_key(&key, run->number, run->round, todo->member->number);
    enum conclave_code code = store_has(todo->query->transaction, &key, &reviewed);
    if (code == CONCLAVE_OK) {
        code = former_author_is(todo->query->transaction, run->number, todo->member->number,
                                &was_author);
    }
    if (code != CONCLAVE_OK || reviewed || was_author) {
        return code;
    }
    code = load_proposal(todo, run, &proposal);
    return code == CONCLAVE_OK ? add(todo, "review", run, proposal.title, NULL) : code;
}

enum conclave_code todo_reviews(const struct todo *todo)
{
    struct scan scan;
    struct workflow_run run;
    enum conclave_code code;
    if (todo->member->status != MEMBER_ACTIVE) {
        return CONCLAVE_OK;
    }
    workflow_run_scan(&scan, LIST_REVIEWS, 0);
    while ((code = workflow_run_next(todo->query->transaction, &scan, &run)) == CONCLAVE_OK) {
        code = add_review(todo, &run);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Proposals of the member --- */

/* Adds a proposal in a work step if it has no unfinished tasks. `applicant` is NULL in the list of
 * the proposal's author. In a chair's list it is the author, who is an applicant and cannot add
 * tasks. */
static enum conclave_code add_plan(const struct todo *todo, const struct workflow_run *run,
                                   const struct member *applicant)
{
    struct proposal proposal;
    struct step_counts counts = {0};
    char detail[DETAIL_BYTES];
    enum conclave_code code = load_proposal(todo, run, &proposal);
    if (code == CONCLAVE_OK) {
        code = step_count(todo->query->transaction, &proposal, &counts);
    }
    if (code != CONCLAVE_OK || counts.unfinished > 0) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s%s%.*s", (int)run->name.size, (const char *)run->name.data,
             applicant == NULL ? "" : ": tasks for ",
             applicant == NULL ? 0 : (int)applicant->id.size,
             applicant == NULL ? "" : (const char *)applicant->id.data);
    return add(todo, "plan", run, proposal.title, detail);
}

/* Adds the member's own proposal if it was returned for revision, or needs a report or tasks.
 * Applicants cannot add tasks, so add_of_other lists their proposals for the chairs. */
static enum conclave_code add_own(const struct todo *todo, const struct workflow_run *run)
{
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    enum conclave_code code = load_proposal(todo, run, &proposal);
    if (code != CONCLAVE_OK || run->state == RUN_RETURNED) {
        return code == CONCLAVE_OK ? add(todo, "revise", run, proposal.title, NULL) : code;
    }
    if (run->asked_ms != 0) {
        snprintf(detail, sizeof detail, "%.*s", (int)run->name.size, (const char *)run->name.data);
        code = add_due(todo, "report", run, proposal.title, detail, run->asked_ms, run->asked_ms);
    }
    return code == CONCLAVE_OK && todo->member->status == MEMBER_ACTIVE ? add_plan(todo, run, NULL)
                                                                        : code;
}

enum conclave_code todo_own_proposals(const struct todo *todo)
{
    struct scan scan;
    struct workflow_run run;
    enum conclave_code code;
    if (!member_contributes(todo->member)) {
        return CONCLAVE_OK;
    }
    workflow_run_scan(&scan, LIST_AUTHOR, todo->member->number);
    while ((code = workflow_run_next(todo->query->transaction, &scan, &run)) == CONCLAVE_OK) {
        code = add_own(todo, &run);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Proposals that cannot go forward --- */

static const char *reason_of(const struct workflow_run *run)
{
    switch ((enum workflow_run_stuck)run->stuck) {
    case STUCK_NO_REVIEWERS:
        return "too few members may review it";
    case STUCK_OBJECTIONS:
        return "too many objections after its vote began";
    case STUCK_NO_POLL:
        return "its poll could not be opened";
    case STUCK_NO_QUORUM:
        return "its poll had no quorum";
    case STUCK_CANCELLED:
        return "its poll was cancelled";
    case STUCK_LATE:
        return "it is late";
    case STUCK_NOT:
        break;
    }
    UNREACHABLE("workflow run that is not stuck");
}

/* Adds a proposal to a chair's list if its author cannot take the next action. Either it was
 * returned and its author may not revise it, or it needs tasks and its author is an applicant. */
static enum conclave_code add_of_other(const struct todo *todo, const struct workflow_run *run)
{
    struct member author;
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    enum conclave_code code = member_load(todo->query->transaction, run->author, &author);
    if (code == CONCLAVE_OK && run->state == RUN_ACTIVE) {
        return author.status == MEMBER_APPLICANT ? add_plan(todo, run, &author) : CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK || member_contributes(&author)) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s: its author is %s", (int)run->name.size,
             (const char *)run->name.data, member_status_name(author.status));
    code = load_proposal(todo, run, &proposal);
    return code == CONCLAVE_OK ? add(todo, "stuck", run, proposal.title, detail) : code;
}

static enum conclave_code add_stuck(const struct todo *todo, struct reviewers *reviewers,
                                    const struct workflow_run *run)
{
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    bool enough = false;
    enum conclave_code code = CONCLAVE_OK;
    if (run->stuck == STUCK_NO_REVIEWERS) {
        /* Count the reviewers again, because a chair may have given the role to more members. */
        code = reviewers_enough(todo->query->transaction, reviewers, run, &enough);
    }
    if (code == CONCLAVE_OK) {
        code = load_proposal(todo, run, &proposal);
    }
    if (code != CONCLAVE_OK || enough || step_has_other_poll(run, &proposal)) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s: %s", (int)run->name.size, (const char *)run->name.data,
             reason_of(run));
    return add(todo, "stuck", run, proposal.title, detail);
}

enum conclave_code todo_stuck(const struct todo *todo)
{
    struct scan scan;
    struct workflow_run run;
    struct reviewers reviewers = {0};
    enum conclave_code code;
    if (!todo->is_chair) {
        return CONCLAVE_OK;
    }
    workflow_run_scan(&scan, LIST_STUCK, 0);
    while ((code = workflow_run_next(todo->query->transaction, &scan, &run)) == CONCLAVE_OK) {
        code = add_stuck(todo, &reviewers, &run);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    workflow_run_scan(&scan, LIST_AUTHOR, 0);
    while ((code = workflow_run_next(todo->query->transaction, &scan, &run)) == CONCLAVE_OK) {
        code = add_of_other(todo, &run);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
