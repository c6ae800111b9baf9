/* See news.h. The record `told` is {cluster, index, position, time, full}: the place of the next
 * event, the log time of the last one, and the time at which the rate limit allows a whole burst
 * again. That is the algorithm of common/base/rate.h, which has no rates below one a second. */
#include "services/notify/news.h"

#include "shared/session/session.h"
#include "shared/session/restored.h"

#define BURST_MESSAGES 20u
#define MESSAGE_GAP_MS UINT64_C(180000)

struct search {
    struct cli *cli;
    struct answer items;
    struct conclave_place place;
    uint64_t time_ms;
    bool takes_all;    /* older items are dropped to make room, instead of ending the search */
    uint64_t left_out; /* number of dropped items */
    bool is_full;      /* the event at `place` is for the next message */
};

/* Returns the kind of item that announces an event, or NULL. */
static const char *kind_of(struct answer event)
{
    return answer_is(event, "type", "poll.opened")    ? "poll"
           : answer_is(event, "type", "poll.closed")  ? "result"
           : answer_is(event, "type", "notice.added") ? "notice"
                                                      : NULL;
}

bool news_is_event(struct answer event)
{
    return kind_of(event) != NULL;
}

static void insert(struct answer items, size_t at, const char *kind, const char *id)
{
    if (json_array_insert_new(items.json, at, json_pack("{s:s, s:s}", "kind", kind, "id", id)) !=
        0) {
        scope_fail(items.scope);
    }
}

static void drop_oldest(struct search *search)
{
    (void)json_array_remove(search->items.json, 0);
    search->left_out++;
}

/* Adds an item. Returns false if the message has no room for it. */
static bool add(struct search *search, const char *kind, const char *id)
{
    if (answer_count(search->items, "") == NEWS_ITEMS_MAX) {
        if (!search->takes_all) {
            return false;
        }
        drop_oldest(search);
    }
    insert(search->items, answer_count(search->items, ""), kind, id);
    return true;
}

/* Adds the open polls, and sets the place to the end of the log. */
static enum conclave_code add_open_polls(struct search *search)
{
    struct answer page = cli_ask(search->cli, "poll.list",
                                 PARAMS(param_text("state", "open"), param_flag("recent", true),
                                        param_number("limit", LIMIT_PAGE_ITEMS)),
                                 .scope = search->items.scope, .is_quiet = true);
    struct answer polls = answer_at(page, "items");
    for (size_t i = answer_count(polls, ""); i-- > 0;) {
        (void)add(search, "poll", answer_text(answer_item(polls, i), "id"));
    }
    search->place = (struct conclave_place){.index = answer_u64(page, "index") + 1};
    return cli_source(search->cli)->code;
}

/* Asks for the events from the place on. If the log is shorter because the cluster was restored,
 * asks for those after the time of the last event. */
static struct answer ask_events(const struct search *search, struct scope *scope)
{
    struct answer page = cli_ask(search->cli, "event.list",
                                 PARAMS(param_number("from", search->place.index),
                                        param_number("position", search->place.position),
                                        param_number("limit", LIMIT_PAGE_ITEMS)),
                                 .scope = scope, .is_quiet = true);
    enum conclave_code code = cli_source(search->cli)->code;
    if (code != CONCLAVE_BAD_REQUEST && code != CONCLAVE_NOT_FOUND) {
        return page;
    }
    return cli_ask(
        search->cli, "event.list",
        PARAMS(param_number("since", search->time_ms + 1), param_number("limit", LIMIT_PAGE_ITEMS)),
        .scope = scope, .is_quiet = true);
}

static void add_page(struct search *search, struct answer page)
{
    answer_foreach (event, page, "items") {
        const char *kind = kind_of(event);
        if (kind != NULL && !add(search, kind, answer_format(event, "{poll}{notice}"))) {
            search->place =
                (struct conclave_place){answer_u64(event, "index"), answer_u64(event, "position")};
            search->is_full = true;
            return;
        }
        search->time_ms = answer_u64(event, "time");
    }
    search->place = (struct conclave_place){answer_u64(page, "next.0"), answer_u64(page, "next.1")};
}

static enum conclave_code add_events(struct search *search)
{
    enum conclave_code code = CONCLAVE_OK;
    for (bool has_more = true; has_more && !search->is_full;) {
        struct scope round = {.parent = search->items.scope};
        struct answer page = ask_events(search, &round);
        code = cli_source(search->cli)->code;
        if (page.json != NULL) {
            add_page(search, page);
        }
        has_more = answer_has(page, "more");
        scope_clear(&round);
    }
    return code;
}

enum conclave_code news_find(struct cli *cli, const char *cluster, struct answer told,
                             uint64_t now_ms, struct news *news)
{
    ASSERT(cli != NULL && cluster != NULL && news != NULL);
    struct scope *scope = told.scope;
    *news = (struct news){answer_own(scope, json_array()), told, UINT64_MAX};
    /* The debt is capped, because the clock may have been set back. */
    const uint64_t burst_ms = BURST_MESSAGES * MESSAGE_GAP_MS;
    uint64_t full_ms = answer_u64(told, "full");
    full_ms = full_ms < now_ms + burst_ms ? full_ms : now_ms + burst_ms;
    uint64_t debt_ms = full_ms > now_ms ? full_ms - now_ms : 0;
    bool is_first = !answer_is(told, "cluster", cluster);
    struct search search = {
        .cli = cli,
        .items = news->items,
        .place = {answer_u64(told, "index"), answer_u64(told, "position")},
        .time_ms = is_first ? now_ms : answer_u64(told, "time"),
        .takes_all = is_first || debt_ms + 2 * MESSAGE_GAP_MS > burst_ms,
    };
    enum conclave_code code = is_first ? add_open_polls(&search) : CONCLAVE_OK;
    if (is_first && answer_has(told, "cluster") && client_identity(cli->client)->index > 0) {
        search.place = restored_place(cli, search.place); /* announces the restore */
    }
    if (!is_first && debt_ms + MESSAGE_GAP_MS > burst_ms) {
        news->wake_ms = full_ms + MESSAGE_GAP_MS - burst_ms;
    } else if (code == CONCLAVE_OK) {
        code = add_events(&search);
        news->wake_ms = search.is_full ? 0 : UINT64_MAX;
    }
    if (search.left_out > 0) {
        drop_oldest(&search);
        insert(news->items, 0, "more", scope_number(scope, search.left_out));
    }
    if (answer_count(news->items, "") > 0) {
        full_ms = now_ms + debt_ms + MESSAGE_GAP_MS;
    }
    news->told =
        answer_own(scope, json_pack("{s:s, s:I, s:I, s:I, s:I}", "cluster", cluster, "index",
                                    (json_int_t)search.place.index, "position",
                                    (json_int_t)search.place.position, "time",
                                    (json_int_t)search.time_ms, "full", (json_int_t)full_ms));
    return scope->failed ? CONCLAVE_NO_MEMORY : code;
}
