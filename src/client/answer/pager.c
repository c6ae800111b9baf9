/* See pager.h. */
#include "client/answer/pager.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/codec/reader.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"

static void fail_for_memory(struct pager *pager)
{
    struct source *source = pager->source;
    source->code = pager->code = CONCLAVE_NO_MEMORY;
    if (!pager->query.is_quiet) {
        source->report(source->context, pager->code, conclave_code_text(pager->code));
    }
}

struct pager pager_begin(struct source *source, const char *cursor,
                         const struct source_query *query)
{
    ASSERT(source != NULL && query != NULL);
    struct scope *owner = query->scope == NULL ? source->scope : query->scope;
    struct pager pager = {.wanted = PAGER_ALL,
                          .page_items = LIMIT_PAGE_ITEMS,
                          .params = body_new(owner),
                          .source = source,
                          .query = *query,
                          .cursor = cursor};
    pager.query.params = NULL;
    pager.query.scope = scope_child(owner);
    pager.page = answer_borrow(owner, NULL);
    if (pager.params == NULL || pager.query.scope == NULL) {
        fail_for_memory(&pager);
        return pager;
    }
    params_write(query->params, pager.params);
    return pager;
}

bool pager_is_numbered(const char *method)
{
    const struct schema_query *schema = schema_find_query(slice_of_text(method));
    ASSERT(schema != NULL);
    const struct schema_field *field = schema->fields();
    while (field->name != NULL && strcmp(field->name, "after") != 0) {
        field++;
    }
    return field->name != NULL && schema_is_number(field->type);
}

static struct param after_param(const struct pager *pager, const char *after)
{
    uint64_t number;
    return after != NULL && pager_is_numbered(pager->query.method) &&
                   decimal_parse_u64(after, &number)
               ? param_number("after", number)
               : param_text("after", after);
}

/* Replaces the current page by the next one. */
static void read_page(struct pager *pager)
{
    struct source_query query = pager->query;
    struct body params; /* built before the page is released, because `after` may point into it */
    uint64_t limit = pager->wanted < pager->page_items ? pager->wanted : pager->page_items;
    body_copy(&params, pager->params);
    if (pager->from > 0) {
        params_write(
            PARAMS(param_number("from", pager->from),
                   param_if(pager->cursor != NULL, param_number("position", pager->position))),
            &params);
    } else if (pager->after == NULL) {
        params_write(PARAMS(pager->start), &params);
    }
    params_write(PARAMS(after_param(pager, pager->after), param_number("limit", limit)), &params);
    scope_clear(query.scope);
    if (query.packed != NULL) {
        *query.packed = (struct source_packed){.count = 0};
    }
    query.params = PARAMS(param_body(&params));
    pager->page = source_run(pager->source, &query);
    body_close(&params);
    pager->code = pager->source->code;
    pager->page_items = LIMIT_PAGE_ITEMS;
    pager->next_item = 0;
}

/* Returns the cursor of the last packed item as a new reference, or NULL if no page follows. */
static json_t *packed_cursor(struct pager *pager)
{
    const struct source_packed *packed = pager->query.packed;
    const struct codec_field field = {pager->cursor, CODEC_ANY, true, 0, 0, 0};
    const msgpack_object *value;
    struct codec_error error;
    if (!answer_has(pager->page, "more") || packed->count == 0 ||
        codec_decode_map(&packed->items[packed->count - 1], &field, 1, false, &value, &error) !=
            CONCLAVE_OK) {
        return NULL;
    }
    json_t *cursor = convert_to_json(value);
    if (cursor == NULL) {
        fail_for_memory(pager);
    }
    return cursor;
}

/* Finds where the page after the current one begins. */
static void move_cursor(struct pager *pager)
{
    /* The cursor has its own reference, because the caller may remove items from the page. */
    json_t *next = json_incref(convert_next_page(pager->page.json, pager->cursor));
    if (next == NULL && pager->query.packed != NULL) {
        next = packed_cursor(pager);
    }
    if (next != NULL && (next = scope_json(pager->query.scope, next)) == NULL) {
        fail_for_memory(pager);
    }
    pager->after = json_string_value(next);
    pager->from = answer_has(pager->page, "more") ? answer_u64(pager->page, "next.0") : 0;
    pager->position = answer_u64(pager->page, "next.1");
}

bool pager_next(struct pager *pager)
{
    const struct source *source = pager->source;
    if (pager->code != CONCLAVE_OK || pager->is_last) {
        return false;
    }
    if (source->wants_page != NULL && !source->wants_page(source->context)) {
        pager->code = CONCLAVE_IO;
        return false;
    }
    read_page(pager);
    size_t count = pager->query.packed != NULL ? pager->query.packed->count
                                               : answer_count(pager->page, "items");
    if (pager->wanted != PAGER_ALL) {
        pager->wanted -= count < pager->wanted ? count : pager->wanted;
    }
    if (pager->cursor != NULL) {
        move_cursor(pager);
    } else {
        pager->from = count > 0 && answer_has(pager->page, "more") ? pager->from + count : 0;
    }
    pager->is_last = pager->wanted == 0 || (pager->after == NULL && pager->from == 0);
    return pager->code == CONCLAVE_OK;
}

bool pager_next_item(struct pager *pager, struct answer *item)
{
    while (pager->next_item >= answer_count(pager->page, "items")) {
        if (!pager_next(pager)) {
            return false;
        }
    }
    *item = answer_item(answer_at(pager->page, "items"), pager->next_item++);
    return true;
}

void pager_seek(struct pager *pager, uint64_t from)
{
    ASSERT(pager->cursor == NULL && from > 0);
    pager->from = from;
    pager->is_last = false;
    pager->page.json = NULL;
}
