/* Adds proposals to a member's to-do list: those that the member may review, the member's own
 * proposals that need a revision or tasks, and for chairs those that wait for a chair. */
#include <stdio.h>

#include "governance/proposal/proposal.h"
#include "governance/state/subject.h"
#include "governance/state/todo.h"
#include "governance/track/authors.h"
#include "governance/track/review.h"
#include "governance/track/step_counts.h"

#define DETAIL_BYTES (LIMIT_NAME_BYTES + 64u) /* the name of a step, and the reason */

static enum conclave_code load_proposal(const struct todo *todo, const struct journey *journey,
                                        struct proposal *proposal)
{
    enum conclave_code code = proposal_load(todo->query->transaction, journey->id, proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Adds a proposal. `detail` may be NULL. */
static enum conclave_code add_due(const struct todo *todo, const char *kind,
                                  const struct journey *journey, struct slice title,
                                  const char *detail, uint64_t since_ms, uint64_t due_ms)
{
    char on[SUBJECT_BYTES + 1];
    int size = snprintf(on, sizeof on, "proposal/%.*s", (int)journey->id.size,
                        (const char *)journey->id.data);
    return todo_add(todo, &(struct todo_waiting){.kind = kind,
                                                 .id = journey->id,
                                                 .on = slice_of(on, (size_t)size),
                                                 .title = title,
                                                 .detail = detail,
                                                 .from = journey->author,
                                                 .since_ms = since_ms,
                                                 .due_ms = due_ms});
}

/* Adds a proposal with the beginning and the deadline of its present step. `detail` may be NULL. */
static enum conclave_code add(const struct todo *todo, const char *kind,
                              const struct journey *journey, struct slice title, const char *detail)
{
    return add_due(todo, kind, journey, title, detail, journey->since_ms, journey->due_ms);
}

/* --- Reviews --- */

static enum conclave_code add_review(const struct todo *todo, const struct journey *journey)
{
    struct proposal proposal;
    struct key key;
    bool reviewed;
    bool was_author = false;
    if (!reviewer_is(todo->member, journey->by) || journey->author == todo->member->number ||
        !todo_has_room(todo, journey->author, journey->due_ms, journey->since_ms)) {
        return CONCLAVE_OK;
    }
    review_key(&key, journey->number, journey->round, todo->member->number);
    enum conclave_code code = store_has(todo->query->transaction, &key, &reviewed);
    if (code == CONCLAVE_OK) {
        code = former_author_is(todo->query->transaction, journey->number, todo->member->number,
                                &was_author);
    }
    if (code != CONCLAVE_OK || reviewed || was_author) {
        return code;
    }
    code = load_proposal(todo, journey, &proposal);
    return code == CONCLAVE_OK ? add(todo, "review", journey, proposal.title, NULL) : code;
}

enum conclave_code todo_reviews(const struct todo *todo)
{
    struct scan scan;
    struct journey journey;
    enum conclave_code code;
    if (todo->member->status != MEMBER_ACTIVE) {
        return CONCLAVE_OK;
    }
    journey_scan(&scan, LIST_REVIEWS, 0);
    while ((code = journey_next(todo->query->transaction, &scan, &journey)) == CONCLAVE_OK) {
        code = add_review(todo, &journey);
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
static enum conclave_code add_plan(const struct todo *todo, const struct journey *journey,
                                   const struct member *applicant)
{
    struct proposal proposal;
    struct step_counts counts = {0};
    char detail[DETAIL_BYTES];
    enum conclave_code code = load_proposal(todo, journey, &proposal);
    if (code == CONCLAVE_OK) {
        code = step_count(todo->query->transaction, &proposal, &counts);
    }
    if (code != CONCLAVE_OK || counts.unfinished > 0) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s%s%.*s", (int)journey->name.size,
             (const char *)journey->name.data, applicant == NULL ? "" : ": tasks for ",
             applicant == NULL ? 0 : (int)applicant->id.size,
             applicant == NULL ? "" : (const char *)applicant->id.data);
    return add(todo, "plan", journey, proposal.title, detail);
}

/* Adds a proposal that was returned, or that needs a report or tasks. Applicants cannot add tasks,
 * so add_of_other asks the chairs for them. */
static enum conclave_code add_own(const struct todo *todo, const struct journey *journey)
{
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    enum conclave_code code = load_proposal(todo, journey, &proposal);
    if (code != CONCLAVE_OK || journey->state == JOURNEY_RETURNED) {
        return code == CONCLAVE_OK ? add(todo, "revise", journey, proposal.title, NULL) : code;
    }
    if (journey->asked_ms != 0) {
        snprintf(detail, sizeof detail, "%.*s", (int)journey->name.size,
                 (const char *)journey->name.data);
        code = add_due(todo, "report", journey, proposal.title, detail, journey->asked_ms,
                       journey->asked_ms);
    }
    return code == CONCLAVE_OK && todo->member->status == MEMBER_ACTIVE
               ? add_plan(todo, journey, NULL)
               : code;
}

enum conclave_code todo_own_proposals(const struct todo *todo)
{
    struct scan scan;
    struct journey journey;
    enum conclave_code code;
    if (!member_contributes(todo->member)) {
        return CONCLAVE_OK;
    }
    journey_scan(&scan, LIST_AUTHOR, todo->member->number);
    while ((code = journey_next(todo->query->transaction, &scan, &journey)) == CONCLAVE_OK) {
        code = add_own(todo, &journey);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Proposals that cannot go forward --- */

static const char *reason_of(const struct journey *journey)
{
    switch ((enum journey_stuck)journey->stuck) {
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
    UNREACHABLE("journey that is not stuck");
}

/* Adds a proposal to a chair's list if its author cannot do what comes next. Either it was returned
 * and its author may not revise it, or it needs tasks and its author is an applicant. */
static enum conclave_code add_of_other(const struct todo *todo, const struct journey *journey)
{
    struct member author;
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    enum conclave_code code = member_load(todo->query->transaction, journey->author, &author);
    if (code == CONCLAVE_OK && journey->state == JOURNEY_ACTIVE) {
        return author.status == MEMBER_APPLICANT ? add_plan(todo, journey, &author) : CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK || member_contributes(&author)) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s: its author is %s", (int)journey->name.size,
             (const char *)journey->name.data, member_status_name(author.status));
    code = load_proposal(todo, journey, &proposal);
    return code == CONCLAVE_OK ? add(todo, "stuck", journey, proposal.title, detail) : code;
}

static enum conclave_code add_stuck(const struct todo *todo, struct reviewers *reviewers,
                                    const struct journey *journey)
{
    struct proposal proposal;
    char detail[DETAIL_BYTES];
    bool enough = false;
    enum conclave_code code = CONCLAVE_OK;
    if (journey->stuck == STUCK_NO_REVIEWERS) {
        /* A chair may have given the role to more members since. */
        code = reviewers_enough(todo->query->transaction, reviewers, journey, &enough);
    }
    if (code == CONCLAVE_OK) {
        code = load_proposal(todo, journey, &proposal);
    }
    if (code != CONCLAVE_OK || enough || step_has_other_poll(journey, &proposal)) {
        return code;
    }
    snprintf(detail, sizeof detail, "%.*s: %s", (int)journey->name.size,
             (const char *)journey->name.data, reason_of(journey));
    return add(todo, "stuck", journey, proposal.title, detail);
}

enum conclave_code todo_stuck(const struct todo *todo)
{
    struct scan scan;
    struct journey journey;
    struct reviewers reviewers = {0};
    enum conclave_code code;
    if (!todo->is_chair) {
        return CONCLAVE_OK;
    }
    journey_scan(&scan, LIST_STUCK, 0);
    while ((code = journey_next(todo->query->transaction, &scan, &journey)) == CONCLAVE_OK) {
        code = add_stuck(todo, &reviewers, &journey);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    journey_scan(&scan, LIST_AUTHOR, 0);
    while ((code = journey_next(todo->query->transaction, &scan, &journey)) == CONCLAVE_OK) {
        code = add_of_other(todo, &journey);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
