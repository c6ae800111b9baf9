/* decision.overdue: decisions with a task whose deadline has passed.
 *
 * The index TASK_DUE has one key for each decision or proposal with such a task, so a decision with
 * ten thousand tasks costs one step of the scan. A proposal is listed only if it was accepted, and
 * then as the decision that accepted it, or as itself if it was enacted without a vote. */
#include "common/schema/task.h"
#include "governance/decision/decision.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/standing.h"
#include "governance/query/poll/query_poll.h"
#include "governance/query/query_task.h"
#include "governance/task/task_record.h"

#define DUE_PLACE_BYTES 12u

/* Writes the pairs of the decision "poll/question". `poll` is space to load its poll into. */
static enum conclave_code write_decision(const struct query *query, struct buffer *item,
                                         struct slice id, struct poll *poll)
{
    struct slice poll_id;
    struct slice question_id;
    struct decision decision = {0};
    if (!decision_id_split(id, &poll_id, &question_id)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(query_load_poll(query, poll_id, poll));
    TRY(decision_load(query->transaction, poll_id, question_id, &decision));
    if (decision.question >= poll->question_count) {
        return CONCLAVE_CORRUPT;
    }
    pair_string(item, "id", id);
    pair_string(item, "poll", poll_id);
    pair_string(item, "question", question_id);
    pair_string(item, "title", poll->questions[decision.question].title);
    pair_text(item, "outcome", tally_outcome_name(decision.verdict.outcome));
    enum conclave_code code = decision_write_text(item, &decision, poll, query->wording);
    pair_u64(item, "time", decision.time_ms);
    return code;
}

/* Writes the same pairs for a proposal that was enacted without a vote. */
static enum conclave_code write_unvoted(const struct query *query, struct buffer *item,
                                        struct slice id, const struct standing *standing)
{
    struct proposal proposal;
    TRY(proposal_load(query->transaction, id, &proposal));
    pair_string(item, "id", id);
    pair_text(item, "poll", "");
    pair_text(item, "question", "");
    pair_string(item, "title", proposal.title);
    pair_text(item, "outcome", tally_outcome_name(TALLY_PASSED));
    pair_text(item, "text", "enacted without a vote");
    pair_u64(item, "time", standing->enacted_ms);
    return CONCLAVE_OK;
}

/* Writes an item for the subject `on`. Writes nothing for a meeting, or for a proposal that is not
 * accepted. */
static enum conclave_code write_subject(const struct query *query, struct slice place,
                                        struct slice on, struct poll *poll, struct buffer *item)
{
    struct subject subject;
    struct task_subject tasks;
    struct standing standing;
    if (!subject_parse(on, &subject)) {
        return CONCLAVE_CORRUPT;
    }
    bool is_proposal = subject.kind == SUBJECT_PROPOSAL;
    enum conclave_code code = is_proposal ? standing_load(query->transaction, subject.id, &standing)
                                          : CONCLAVE_OK;
    if (code == CONCLAVE_NOT_FOUND || subject.kind == SUBJECT_MEETING) {
        return CONCLAVE_OK;
    }
    TRY(code);
    TRY(task_subject_load(query->transaction, on, &tasks));
    query_write_place(item, place);
    pair_string(item, "on", on);
    pair_u64(item, "tasks", tasks.tasks);
    pair_u64(item, "unfinished", tasks.unfinished);
    pair_u64(item, "due", tasks.due_ms);
    if (!is_proposal) {
        return write_decision(query, item, subject.id, poll);
    }
    return standing_has_decision(&standing)
               ? write_decision(query, item, slice_of_text(standing.decision), poll)
               : write_unvoted(query, item, subject.id, &standing);
}

static enum conclave_code fill(const struct query *query, struct scan *scan, uint64_t before_ms,
                               struct poll *poll, struct page *page)
{
    struct slice rest;
    struct slice on;
    enum conclave_code code;
    while ((code = scan_next(query->transaction, scan, &rest, &on)) == CONCLAVE_OK) {
        ASSERT(rest.size == DUE_PLACE_BYTES);
        if (load_be64(rest.data) >= before_ms || page_full(page)) {
            return CONCLAVE_OK;
        }
        code = write_subject(query, rest, on, poll, &page->item);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        if (page->item.size > 0 && !page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_decision_overdue(const struct query *query)
{
    struct decision_overdue_params params;
    struct key prefix;
    struct scan scan;
    struct page page;
    TRY(query_decode(query, &params));
    if (params.due_before == SCHEMA_ABSENT) {
        TRY(query_now(query, &params.due_before));
    }
    key_begin(&prefix, KEY_TASK_DUE);
    scan_begin(&scan, &prefix);
    TRY(query_scan_after_place(query, &scan, params.after, DUE_PLACE_BYTES));
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    page_open(&page, params.limit);
    enum conclave_code code = fill(query, &scan, params.due_before, poll, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    poll_free(poll);
    return code;
}
