/* poll.waiting: the open polls in which a member can vote and has not voted. */
#include "common/schema/poll.h"
#include "governance/query/poll/open_polls.h"
#include "governance/query/query_member.h"

static enum conclave_code fill_page(const struct query *query, struct open_polls *polls,
                                    struct page *page)
{
    enum conclave_code code;
    while ((code = open_polls_next(polls)) == CONCLAVE_OK) {
        bool waits;
        TRY(open_polls_waits(polls, &waits));
        if (!waits) {
            continue;
        }
        const struct poll_waiting_item item = {.id = polls->poll->id,
                                               .title = polls->poll->title,
                                               .closes_at = polls->poll->closes_at_ms};
        if (page_full(page)) {
            return CONCLAVE_OK;
        }
        query_put_item(query, &item, &page->item);
        if (!page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_poll_waiting(const struct query *query)
{
    struct poll_waiting_params params;
    struct member member;
    struct open_polls polls;
    struct page page;
    uint32_t number;
    TRY(query_decode(query, &params));
    TRY(query_member_number(query, params.member, &number));
    TRY(member_load(query->transaction, number, &member));
    enum conclave_code code = open_polls_begin(&polls, query->transaction, &member);
    if (code == CONCLAVE_OK) {
        code = query_scan_after(query, &polls.scan, params.after);
    }
    if (code == CONCLAVE_OK) {
        page_open(&page, params.limit);
        code = fill_page(query, &polls, &page);
        if (code == CONCLAVE_OK) {
            code = page_finish(&page, query);
        }
        page_close(&page);
    }
    poll_free(polls.poll);
    return code;
}
