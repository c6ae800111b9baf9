/* See source.h. */
#include "client/report/source.h"

#include <conclave/limits.h>

#include "common/json/convert.h"

/* Requests one page. Does not take the reference to `params`. */
static json_t *ask_page(const struct report_source *source, const char *method,
                        const json_t *params)
{
    json_t *copy = json_copy((json_t *)(uintptr_t)params);
    return copy == NULL ? NULL : source->ask(source->context, method, copy);
}

static bool pass_items(const json_t *page, source_item *item, void *context)
{
    const json_t *items = json_object_get(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        if (!item(context, json_array_get(items, i))) {
            return false;
        }
    }
    return true;
}

bool source_list(const struct report_source *source, const char *method, json_t *params,
                 const char *cursor, source_item *item, void *context)
{
    ASSERT(source != NULL && cursor != NULL);
    bool more = true;
    bool good = params != NULL &&
                json_object_set_new(params, "limit", json_integer(LIMIT_PAGE_ITEMS)) == 0;
    while (good && more) {
        json_t *page = ask_page(source, method, params);
        good = page != NULL && pass_items(page, item, context);
        json_t *after = convert_next_page(page, cursor);
        more = after != NULL;
        good = good && (!more || json_object_set(params, "after", after) == 0);
        json_decref(page);
    }
    json_decref(params);
    return good;
}

bool source_events(const struct report_source *source, uint64_t since_ms, uint64_t until_ms,
                   uint64_t *stored_ms, source_item *item, void *context)
{
    bool more = true;
    bool good = true;
    json_t *params = json_pack("{s:I, s:I, s:i}", "since", (json_int_t)since_ms, "until",
                               (json_int_t)until_ms, "limit", (int)LIMIT_PAGE_ITEMS);
    while (good && more) {
        json_t *page = params == NULL ? NULL : ask_page(source, "event.list", params);
        const json_t *next = json_object_get(page, "next");
        good = page != NULL && pass_items(page, item, context);
        more = convert_bool(page, "more");
        *stored_ms = convert_u64(page, "stored_since");
        json_decref(params);
        params = json_pack("{s:I, s:I, s:I, s:i}", "from", (json_int_t)convert_item_u64(next, 0),
                           "position", (json_int_t)convert_item_u64(next, 1), "until",
                           (json_int_t)until_ms, "limit", (int)LIMIT_PAGE_ITEMS);
        json_decref(page);
    }
    json_decref(params);
    return good;
}

bool source_append(void *context, json_t *item)
{
    return json_array_append(context, item) == 0;
}

bool source_add_by_id(void *context, json_t *item)
{
    return json_object_set(context, convert_text(item, "id"), item) == 0;
}

bool source_is_archived(const struct report_source *source)
{
    return source->is_archived != NULL && source->is_archived(source->context);
}
