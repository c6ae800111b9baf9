/* See past.h. */
#include "client/report/insight/past.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/poll_ballots.h"
#include "client/report/source.h"

/* Polls requested at a time. More than PAST_POLLS_MAX, because some of them are left out. */
#define PAGE_POLLS 100

static bool read_poll(struct past_poll *at, const struct report_source *source, const char *id)
{
    *at = (struct past_poll){
        .poll = source->ask(source->context, "poll.get", json_pack("{s:s}", "id", id))};
    if (at->poll == NULL) {
        return false;
    }
    at->ballots = poll_ballots_read(source, id);
    if (at->ballots == NULL && source_is_archived(source)) {
        at->is_archived = true;
        at->ballots = json_array();
    }
    return at->ballots != NULL;
}

/* Returns whether a closed poll can be compared with the first poll of `past`. It must have closed
 * at `since_ms` or later, and no later than the first poll. Either both polls are imported, or none
 * of them is. */
static bool is_earlier(const struct past *past, const json_t *poll, uint64_t since_ms)
{
    const json_t *first = past->polls[0].poll;
    bool is_open = strcmp(convert_text(first, "state"), "open") == 0;
    uint64_t closed_ms = convert_u64(poll, "closed_at");
    return strcmp(convert_text(poll, "id"), convert_text(first, "id")) != 0 &&
           convert_is_null(poll, "imported") == convert_is_null(first, "imported") &&
           closed_ms >= since_ms && (is_open || closed_ms <= convert_u64(first, "closed_at"));
}

bool past_read(struct past *past, const struct report_source *source, const char *id)
{
    return past_read_since(past, source, id, 0);
}

bool past_read_since(struct past *past, const struct report_source *source, const char *id,
                     uint64_t since_ms)
{
    ASSERT(past != NULL && source != NULL && id != NULL);
    size_t ballots = 0;
    bool more = true;
    json_t *after = NULL;
    *past = (struct past){.count = 0};
    bool good = read_poll(&past->polls[past->count++], source, id);
    while (good && more) {
        json_t *params =
            json_pack("{s:s, s:b, s:i}", "state", "closed", "newest", 1, "limit", PAGE_POLLS);
        if (after != NULL) {
            (void)json_object_set_new(params, "after", after);
        }
        json_t *page = source->ask(source->context, "poll.list", params);
        const json_t *items = json_object_get(page, "items");
        good = page != NULL;
        for (size_t i = 0; good && i < json_array_size(items); i++) {
            const json_t *poll = json_array_get(items, i);
            if (past->count <= PAST_POLLS_MAX && ballots < PAST_BALLOTS_MAX &&
                is_earlier(past, poll, since_ms)) {
                good = read_poll(&past->polls[past->count++], source, convert_text(poll, "id"));
                ballots += convert_u64(poll, "ballots");
            }
        }
        after = json_incref(convert_next_page(page, "id"));
        more = after != NULL && past->count <= PAST_POLLS_MAX && ballots < PAST_BALLOTS_MAX;
        json_decref(page);
    }
    json_decref(after);
    return good;
}

bool past_replace_open(struct past *past, const struct report_source *source, const char *id)
{
    ASSERT(past != NULL && past->count > 0);
    json_decref(past->polls[0].poll);
    json_decref(past->polls[0].ballots);
    return read_poll(&past->polls[0], source, id);
}

void past_close(struct past *past)
{
    for (size_t i = 0; i < past->count; i++) {
        json_decref(past->polls[i].poll);
        json_decref(past->polls[i].ballots);
    }
}
