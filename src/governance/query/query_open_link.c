/* link.list, ask.list, and the item on the officers' to-do lists for all requests to join. */
#include <stdio.h>

#include "common/schema/open_link.h"
#include "governance/open_link/open_link.h"
#include "governance/query/todo/todo.h"

#define NUMBER_BYTES sizeof "4294967295"

/* --- link.list --- */

static enum conclave_code write_link(struct kv_transaction *transaction, uint32_t number,
                                     uint64_t now_ms, struct buffer *item)
{
    struct open_link link;
    struct member officer;
    enum open_link_state state = OPEN_LINK_OPEN;
    char id[NUMBER_BYTES];
    TRY(open_link_load(transaction, number, &link));
    TRY(open_link_state(transaction, &link, now_ms, &state));
    TRY(member_load(transaction, link.officer, &officer));
    (void)snprintf(id, sizeof id, "%u", number);
    pair_text(item, "id", id);
    pair_bytes(item, "key", slice_of(link.key, sizeof link.key));
    pair_string_or_nil(item, "name", slice_of(link.name, link.name_size));
    pair_string(item, "by", officer.id);
    pair_text(item, "state", open_link_state_name(state));
    pair_u64(item, "asked", link.asked);
    pair_u64(item, "most", link.most);
    pair_u64(item, "time", link.time_ms);
    pair_u64(item, "until", link.until_ms);
    return CONCLAVE_OK;
}

enum conclave_code query_link_list(const struct query *query)
{
    struct link_list_params params;
    uint64_t now_ms = 0;
    uint32_t number = 0;
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    TRY(query_now(query, &now_ms));
    TRY(open_link_latest(query->transaction, &number));
    if (params.after.size > 0) {
        if (query_read_number(params.after, &after) != params.after.size || after == 0) {
            return query_refuse(query, CONCLAVE_BAD_REQUEST, "after is not the number of a link");
        }
        number = after <= number ? after - 1 : number;
    }
    struct page page;
    page_open(&page, params.limit);
    enum conclave_code code = CONCLAVE_OK;
    for (; number > 0 && !page_full(&page); number--) {
        code = write_link(query->transaction, number, now_ms, &page.item);
        if (code != CONCLAVE_OK || !page_claim_item(&page)) {
            break;
        }
    }
    code = code == CONCLAVE_OK ? page_finish(&page, query) : code;
    page_close(&page);
    return code;
}

/* --- ask.list --- */

static void write_ask(const struct ask *ask, struct buffer *item)
{
    pair_string(item, "id", ask_id(ask));
    pair_string(item, "name", slice_of(ask->name, ask->name_size));
    pair_bytes(item, "key", slice_of(ask->key, sizeof ask->key));
    pair_u64(item, "link", ask->link);
    pair_u64(item, "time", ask->time_ms);
    pair_u64(item, "until", ask->time_ms + ASK_LASTS_MS);
}

enum conclave_code query_ask_list(const struct query *query)
{
    struct ask_list_params params;
    struct ask ask;
    uint64_t now_ms = 0;
    enum conclave_code code = query_decode(query, &params);
    code = code == CONCLAVE_OK ? query_now(query, &now_ms) : code;
    if (code == CONCLAVE_OK && params.after.size > 0) {
        code = ask_load(query->transaction, params.after, &ask);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND
                   ? query_refuse(query, CONCLAVE_BAD_REQUEST, "after is not the id of a request")
                   : code;
    }
    struct scan scan;
    struct page page;
    ask_scan(&scan, now_ms, params.after.size > 0 ? &ask : NULL);
    page_open(&page, params.limit);
    while ((code = ask_next(query->transaction, &scan, &ask)) == CONCLAVE_OK && !page_full(&page)) {
        write_ask(&ask, &page.item);
        if (!page_claim_item(&page)) {
            break;
        }
    }
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}

/* --- The to-do list --- */

/* One item stands for all requests and has none of their names, so strangers can neither flood the
 * list nor write into the mails that are made from it. */
enum conclave_code todo_asks(const struct todo *todo)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct scan scan;
    struct ask oldest;
    bool is_officer = false;
    ask_scan(&scan, todo->now_ms, NULL);
    enum conclave_code code = ask_next(transaction, &scan, &oldest);
    if (code == CONCLAVE_OK) {
        code = open_link_is_officer(transaction, todo->member, todo->now_ms, &is_officer);
    }
    if (code != CONCLAVE_OK || !is_officer) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return todo_add(todo, &(struct todo_waiting){.kind = "asks",
                                                 .id = ask_id(&oldest),
                                                 .title = slice_of_text("Requests to join"),
                                                 .since_ms = oldest.time_ms,
                                                 .due_ms = oldest.time_ms + ASK_LASTS_MS});
}
