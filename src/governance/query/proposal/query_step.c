/* The queries proposal.steps and proposal.reviews. */
#include <stdio.h>
#include <stdlib.h>

#include "common/schema/track.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal.h"
#include "governance/run/workflow_run.h"
#include "governance/state/query.h"
#include "governance/track/track_store.h"
#include "governance/workflow/review/review.h"

/* The state of a query that lists the past steps or the reviews of one proposal. */
struct history {
    uint32_t proposal;
    uint32_t revision; /* number of the proposal's newest revision */
    struct workflow_run run;
    struct track_version version; /* of the current item */
    struct buffer command; /* the command, read from the log, that has the current item's reason */
};

/* Loads the workflow run of a proposal. Returns NOT_FOUND if it is on the track `direct`. */
static enum conclave_code open_history(const struct query *query, struct slice id,
                                       struct history *history)
{
    struct proposal proposal;
    buffer_init(&history->command, LIMIT_FRAME_BYTES);
    enum conclave_code code = proposal_load(query->transaction, id, &proposal);
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_UNKNOWN_PROPOSAL, "there is no proposal \"%.*s\"",
                            TEXT_ARGUMENTS(id));
    }
    TRY(code);
    history->proposal = proposal.number;
    history->revision = proposal.revision;
    return workflow_run_load(query->transaction, proposal.number, NULL, &history->run);
}

/* Reads a reason from the command at this place in the log. After OK the caller closes `envelope`.
 */
static enum conclave_code read_reason(const struct query *query, struct history *history,
                                      uint64_t index, uint32_t position, struct envelope *envelope,
                                      struct slice *reason)
{
    TRY(query_command(query, index, position, &history->command, envelope));
    const char *field = slice_is_text(envelope->kind, "proposal.move") ? "why" : "reason";
    const msgpack_object *value = query_map_value(envelope->body, field);
    if (value != NULL && codec_get_string(value, reason) != CONCLAVE_OK) {
        envelope_close(envelope);
        return CONCLAVE_CORRUPT;
    }
    return CONCLAVE_OK;
}

static struct slice step_name(const struct history *history, uint8_t step)
{
    return step < history->version.track.step_count ? history->version.track.steps[step].name
                                                    : slice_of("", 0);
}

/* Finds the name of the step to which a route or a motion led from a past step. Sets `name` to ""
 * if the past step ended in another way. */
static enum conclave_code find_next(const struct query *query, const struct history *history,
                                    uint32_t number, const struct past_step *past,
                                    struct slice *name)
{
    const struct workflow_run *run = &history->run;
    struct past_step next = {.step = run->step};
    bool leads_on = (past->cause != 0 || (past->end == END_MOVED && run->constitution != 0)) &&
                    (past->end == END_DONE || past->end == END_LATE || past->end == END_ROUTED ||
                     past->end == END_MOVED);
    *name = slice_of("", 0);
    if (!leads_on || number == run->steps) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        past_step_load(query->transaction, history->proposal, number + 1, &next);
    *name = step_name(history, next.step);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* the next step is the present one */
}

/* Writes the item of the step with this number in the history. */
static enum conclave_code write_past(const struct query *query, struct history *history,
                                     uint32_t number, struct buffer *item)
{
    const struct workflow_run *run = &history->run;
    struct past_step past = {.step = run->step, .since_ms = run->since_ms, .by = slice_of("", 0)};
    char id[16];
    struct envelope envelope;
    struct slice why = slice_of("", 0);
    bool is_present = number == run->steps && run->state == RUN_ACTIVE;
    if (!is_present) {
        TRY(past_step_load(query->transaction, history->proposal, number, &past));
    }
    TRY(workflow_run_track_at(query->transaction, run, number, &history->version));
    struct slice next = slice_of("", 0);
    TRY(find_next(query, history, number, &past, &next));
    bool has_reason = past.why_index != 0 && query->log != NULL;
    if (has_reason) {
        TRY(read_reason(query, history, past.why_index, past.why_position, &envelope, &why));
    }
    snprintf(id, sizeof id, "%u", number);
    if (past.step >= history->version.track.step_count) {
        return CONCLAVE_CORRUPT;
    }
    const struct proposal_steps_item steps_item = {
        .id = slice_of_text(id),
        .step = step_name(history, past.step),
        .kind = slice_of_text(step_kind_name(history->version.track.steps[past.step].kind)),
        .since = past.since_ms,
        .until = past.until_ms,
        .end = slice_of_text(step_end_name(past.end, past.cause)),
        .outcome =
            slice_of_text(past.cause == 0 ? "" : route_end_name((enum route_end)(past.cause - 1))),
        .next = next,
        .exhausted = past.exhausted,
        .by = past.by,
        .why = why};
    query_put_item(query, &steps_item, item);
    if (has_reason) {
        envelope_close(&envelope);
    }
    return CONCLAVE_OK;
}

static enum conclave_code list_steps(const struct query *query, struct history *history,
                                     uint32_t after, uint64_t limit)
{
    struct page page;
    enum conclave_code code = CONCLAVE_OK;
    page_open(&page, limit);
    for (uint64_t number = after + UINT64_C(1); number <= history->run.steps; number++) {
        if (page_full(&page)) {
            break;
        }
        code = write_past(query, history, (uint32_t)number, &page.item);
        if (code != CONCLAVE_OK || !page_claim_item(&page)) {
            break;
        }
    }
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Answers a list without items. */
static enum conclave_code answer_empty(const struct query *query)
{
    struct page page;
    page_open(&page, 0);
    enum conclave_code code = page_finish(&page, query);
    page_close(&page);
    return code;
}

enum conclave_code query_proposal_steps(const struct query *query)
{
    struct proposal_steps_params params;
    struct history history = {0};
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    if (query_read_number(params.after, &after) != params.after.size) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "after \"%.*s\" is not a number",
                            TEXT_ARGUMENTS(params.after));
    }
    enum conclave_code code = open_history(query, params.id, &history);
    if (code == CONCLAVE_OK) {
        code = list_steps(query, &history, after, params.limit);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = answer_empty(query);
    }
    buffer_close(&history.command);
    return code;
}

static enum conclave_code write_review(const struct query *query, void *context, struct slice rest,
                                       struct slice value, struct buffer *item)
{
    struct history *history = context;
    struct review review;
    struct member member;
    struct envelope envelope;
    struct slice reason = slice_of("", 0);
    char id[16 + LIMIT_ID_BYTES];
    if (rest.size != 8) {
        return CONCLAVE_CORRUPT;
    }
    uint32_t round = load_be32(rest.data);
    TRY(review_read(value, &review));
    TRY(member_load(query->transaction, load_be32(rest.data + 4), &member));
    TRY(workflow_run_track_at(query->transaction, &history->run, round, &history->version));
    if (query->log != NULL) {
        TRY(read_reason(query, history, review.index, review.position, &envelope, &reason));
    }
    snprintf(id, sizeof id, "%u/%.*s", round, (int)member.id.size, (const char *)member.id.data);
    const struct proposal_reviews_item reviews_item = {
        .id = slice_of_text(id),
        .member = member.id,
        .step = step_name(history, review.step),
        .verdict = slice_of_text(review_verdict_name(review.verdict)),
        .revision = review.revision,
        .outdated = review.revision < history->revision,
        .revoked = member.status == MEMBER_REVOKED,
        .time = review.time_ms,
        .reason = reason};
    query_put_item(query, &reviews_item, item);
    if (query->log != NULL) {
        envelope_close(&envelope);
    }
    return CONCLAVE_OK;
}

/* Continues the scan after the review "round/member". */
static enum conclave_code scan_after_review(const struct query *query, struct slice after,
                                            uint32_t proposal, struct scan *scan)
{
    uint32_t round;
    uint32_t member;
    bool key_ended;
    struct key key;
    if (after.size == 0) {
        return CONCLAVE_OK;
    }
    size_t size = query_read_number(after, &round);
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (size > 0 && size < after.size && after.data[size] == '/') {
        struct slice id = slice_of(after.data + size + 1, after.size - size - 1);
        code = member_find(query->transaction, id, &member, &key_ended);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "after \"%.*s\" is not \"round/member\"",
                            TEXT_ARGUMENTS(after));
    }
    if (code == CONCLAVE_OK) {
        review_key(&key, proposal, round, member);
        scan_after(scan, &key);
    }
    return code;
}

enum conclave_code query_proposal_reviews(const struct query *query)
{
    struct proposal_reviews_params params;
    struct history history = {0};
    struct key prefix;
    struct scan scan;
    TRY(query_decode(query, &params));
    enum conclave_code code = open_history(query, params.id, &history);
    if (code == CONCLAVE_OK) {
        key_of_u32(&prefix, KEY_REVIEW, history.proposal);
        scan_begin(&scan, &prefix);
        code = scan_after_review(query, params.after, history.proposal, &scan);
        if (code == CONCLAVE_OK) {
            code = query_list(query, params.limit, &scan, write_review, &history);
        }
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = answer_empty(query);
    }
    buffer_close(&history.command);
    return code;
}
