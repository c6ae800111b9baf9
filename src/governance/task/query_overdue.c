/* decision.overdue: decisions with a task whose deadline has passed.
 *
 * The index TASK_DUE has one key for each decision or proposal with such a task, so a decision with
 * ten thousand tasks costs one step of the scan. A proposal is listed only if it was accepted, and
 * then as the decision that accepted it. */
#include "governance/poll/decision.h"
#include "governance/poll/query_poll.h"
#include "governance/proposal/standing.h"
#include "governance/task/query_task.h"
#include "governance/task/task_record.h"
#include "common/schema/task.h"

#define OVERDUE_PAIRS   12u
#define DUE_PLACE_BYTES 12u

/* Finds the decision that a subject stands for. Sets `question` to UINT32_MAX if the subject is a
 * meeting or a proposal that no decision has accepted. */
static enum conclave_code find_decision(const struct query *query, const struct subject *subject,
                                        struct poll *poll, uint32_t *question)
{
    struct slice id = subject->id;
    struct slice poll_id;
    struct slice question_id;
    struct standing standing;
    *question = UINT32_MAX;
    if (subject->kind == SUBJECT_MEETING) {
        return CONCLAVE_OK;
    }
    if (subject->kind == SUBJECT_PROPOSAL) {
        enum conclave_code code = standing_load(query->transaction, id, &standing);
        if (code != CONCLAVE_OK || !standing_has_decision(&standing)) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        id = slice_of_text(standing.decision);
    }
    if (!decision_id_split(id, &poll_id, &question_id)) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = query_load_poll(query, poll_id, poll);
    *question = code == CONCLAVE_OK ? poll_question_find(poll, question_id) : UINT32_MAX;
    return code == CONCLAVE_OK && *question == UINT32_MAX ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code write_decision(const struct query *query, struct buffer *item,
                                         const struct poll *poll, uint32_t number)
{
    const struct poll_question *question = &poll->questions[number];
    struct decision decision;
    uint8_t id[2 * LIMIT_ID_BYTES + 1];
    enum conclave_code code = decision_load(query->transaction, poll->id, question->id, &decision);
    if (code != CONCLAVE_OK) {
        return code;
    }
    size_t size = poll->id.size + 1 + question->id.size;
    ASSERT(size <= sizeof id);
    memcpy(id, poll->id.data, poll->id.size);
    id[poll->id.size] = '/';
    memcpy(id + poll->id.size + 1, question->id.data, question->id.size);
    pair_string(item, "id", slice_of(id, size));
    pair_string(item, "poll", poll->id);
    pair_string(item, "question", question->id);
    pair_string(item, "title", question->title);
    pair_text(item, "outcome", tally_outcome_name(decision.verdict.outcome));
    code = decision_write_text(item, &decision, poll);
    pair_u64(item, "time", decision.time_ms);
    return code;
}

/* Writes an item for the subject `on`, or nothing if it stands for no decision. */
static enum conclave_code write_subject(const struct query *query, struct slice place,
                                        struct slice on, struct poll *poll, struct buffer *item)
{
    struct subject subject;
    struct task_subject tasks;
    uint32_t question;
    if (!subject_parse(on, &subject)) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = find_decision(query, &subject, poll, &question);
    if (code != CONCLAVE_OK || question == UINT32_MAX) {
        return code;
    }
    code = task_subject_load(query->transaction, on, &tasks);
    if (code != CONCLAVE_OK) {
        return code;
    }
    codec_write_map(item, OVERDUE_PAIRS);
    query_write_place(item, place);
    pair_string(item, "on", on);
    pair_u64(item, "tasks", tasks.tasks);
    pair_u64(item, "unfinished", tasks.unfinished);
    pair_u64(item, "due", tasks.due_ms);
    return write_decision(query, item, poll, question);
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
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK && params.due_before == SCHEMA_ABSENT) {
        code = query_now(query, &params.due_before);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    key_begin(&prefix, KEY_TASK_DUE);
    scan_begin(&scan, &prefix);
    code = query_scan_after_place(query, &scan, params.after, DUE_PLACE_BYTES);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    page_open(&page, params.limit);
    code = fill(query, &scan, params.due_before, poll, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    poll_free(poll);
    return code;
}
