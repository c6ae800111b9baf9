/* The queries poll.box, poll.steps and poll.rankings, with which anybody can check a count. */
#include <stdio.h>

#include "common/schema/hidden.h"
#include "governance/hidden/box.h"
#include "governance/hidden/counting_step.h"
#include "governance/hidden/secret_tally.h"
#include "governance/query/poll/query_poll.h"
#include "governance/query/query_member.h"

/* --- poll.box --- */

static enum conclave_code write_boxed(const struct query *query, void *context, struct slice number,
                                      struct slice value, struct buffer *item)
{
    struct box_ballot boxed;
    struct member member;
    (void)context;
    if (number.size != sizeof(uint32_t)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(box_decode(value, &boxed));
    TRY(member_load(query->transaction, load_be32(number.data), &member));
    pair_string(item, "member", member.id);
    pair_u64(item, "index", boxed.index);
    pair_u64(item, "position", boxed.position);
    pair_bytes(item, "hidden", boxed.hidden);
    return CONCLAVE_OK;
}

/* The page is empty for a poll that is not hidden. */
enum conclave_code query_poll_box(const struct query *query)
{
    struct poll_box_params params;
    struct scan scan;
    uint32_t poll = 0;
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    TRY(query_poll_number(query, params.id, &poll));
    if (params.after.size > 0) {
        TRY(query_member_number(query, params.after, &after));
    }
    box_scan(&scan, poll, after);
    return query_list(query, params.limit, &scan, write_boxed, NULL);
}

/* --- Lists whose items are numbered from 1 --- */

/* Fills and writes a page of the items above number `after`. */
typedef enum conclave_code answer_numbered(const struct query *query, const struct poll *poll,
                                           uint32_t after, struct page *page);

static void pair_id(struct buffer *item, uint32_t number)
{
    char id[sizeof "4294967295"];
    (void)snprintf(id, sizeof id, "%u", number);
    pair_text(item, "id", id);
}

static enum conclave_code query_numbered(const struct query *query, answer_numbered *answer)
{
    struct poll_steps_params params; /* poll.rankings has the same fields */
    struct page page;
    uint64_t after = 0;
    TRY(query_decode(query, &params));
    TRY(query_read_after(query, params.after, UINT32_MAX, &after));
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    page_open(&page, params.limit);
    enum conclave_code code = query_load_poll(query, params.id, poll);
    if (code == CONCLAVE_OK) {
        code = answer(query, poll, (uint32_t)after, &page);
    }
    page_close(&page);
    poll_free(poll);
    return code;
}

/* --- poll.steps --- */

static enum conclave_code write_step(const struct query *query, const struct poll *poll,
                                     uint32_t number, struct buffer *item)
{
    struct counting_step step;
    struct member trustee;
    TRY(counting_step_load(query->transaction, poll->number, number, &step));
    TRY(member_load(query->transaction, step.trustee, &trustee));
    pair_id(item, number);
    pair_string(item, "trustee", trustee.id);
    pair_text(item, "kind", counting_kind_name(step.kind));
    pair_u64(item, "step", step.step);
    pair_bytes(item, "data", step.data);
    return CONCLAVE_OK;
}

static enum conclave_code answer_steps(const struct query *query, const struct poll *poll,
                                       uint32_t after, struct page *page)
{
    struct counting_step result = {0};
    for (uint32_t i = after; i < poll->hidden.step_count && !page_full(page); i++) {
        TRY(write_step(query, poll, i + 1, &page->item));
        if (!page_claim_item(page)) {
            break;
        }
    }
    if (poll->hidden.result_step != 0) {
        TRY(counting_step_load(query->transaction, poll->number, poll->hidden.result_step,
                               &result));
    }
    TRY(page_finish(page, query));
    codec_write_text(query->answer, "result");
    if (poll->hidden.result_step == 0) {
        codec_write_nil(query->answer);
    } else {
        codec_write_bytes(query->answer, result.data);
    }
    return CONCLAVE_OK;
}

enum conclave_code query_poll_steps(const struct query *query)
{
    return query_numbered(query, answer_steps);
}

/* --- poll.rankings --- */

static void write_ranking(const struct poll *poll, const struct secret_tally *tally, uint32_t index,
                          struct buffer *item)
{
    const struct poll_question *question = &poll->questions[secret_tally_ranked(poll)];
    struct contest_answer answer;
    bool illegal;
    enum tally_choice choice = secret_tally_ranking(tally, index, &answer, &illegal);
    pair_id(item, index + 1);
    pair_string(item, "q", question->id);
    codec_write_text(item, "a");
    if (choice == TALLY_CHOSEN) {
        query_write_ranking(item, poll, question, answer.values);
    } else {
        codec_write_text(item, "abstain");
    }
    pair_bool(item, "illegal", illegal);
    pair_u64(item, "weight", poll_equal_weight(poll));
}

static enum conclave_code answer_rankings(const struct query *query, const struct poll *poll,
                                          uint32_t after, struct page *page)
{
    struct counting_step result;
    struct secret_tally tally;
    if (poll->hidden.result_step == 0) {
        return page_finish(page, query);
    }
    enum conclave_code code =
        counting_step_load(query->transaction, poll->number, poll->hidden.result_step, &result);
    if (code == CONCLAVE_OK) {
        code = secret_tally_read(&tally, poll, poll->voters + poll->hidden.void_count, result.data);
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_CORRUPT;
    }
    for (uint32_t i = after; i < tally.result.ranking_count && !page_full(page); i++) {
        write_ranking(poll, &tally, i, &page->item);
        if (!page_claim_item(page)) {
            break;
        }
    }
    return page_finish(page, query);
}

enum conclave_code query_poll_rankings(const struct query *query)
{
    return query_numbered(query, answer_rankings);
}
