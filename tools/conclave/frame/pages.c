/* See pages.h. */
#include "frame/pages.h"

#include <string.h>

#include "common/base/decimal.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"

void pages_open(struct pages *pages, struct cli *cli, const char *method, const char *cursor,
                struct body *params)
{
    ASSERT(pages != NULL && cli != NULL && method != NULL && cursor != NULL);
    *pages = (struct pages){.cli = cli,
                            .method = method,
                            .cursor = cursor,
                            .wanted = PAGES_ALL,
                            .page_items = LIMIT_PAGE_ITEMS};
    body_copy(&pages->params, params);
    if (params != NULL) {
        body_close(params);
    }
}

/* Returns whether the query's parameter `after` is a number instead of a text. */
static bool is_numbered(const char *method)
{
    const struct schema_query *schema = schema_find_query(slice_of_text(method));
    ASSERT(schema != NULL);
    const struct schema_field *field = schema->fields();
    while (field->name != NULL && strcmp(field->name, "after") != 0) {
        field++;
    }
    return field->name != NULL && schema_is_number(field->type);
}

void pages_take_options(struct pages *pages)
{
    struct cli *cli = pages->cli;
    const char *after = args_text(&cli->args, "after");
    pages->status = session_number(cli, "limit", 1, UINT64_MAX, PAGES_ALL, &pages->wanted);
    if (pages->status != 0 || after == NULL || after[0] == '\0') {
        return;
    }
    if (is_numbered(pages->method)) {
        uint64_t number;
        pages->status = session_number(cli, "after", 1, UINT64_MAX - 1, 0, &number);
    }
    pages->after = json_string_nocheck(after);
    if (pages->after == NULL && pages->status == 0) {
        pages->status =
            cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
}

static json_t *ask(struct pages *pages)
{
    struct body params;
    uint64_t number;
    const char *after = json_string_value(pages->after);
    body_copy(&params, &pages->params);
    if (after != NULL && is_numbered(pages->method) && decimal_parse_u64(after, &number)) {
        body_u64(&params, "after", number);
    } else {
        body_text(&params, "after", after);
    }
    body_u64(&params, "limit",
             pages->wanted < pages->page_items ? pages->wanted : pages->page_items);
    pages->page_items = LIMIT_PAGE_ITEMS;
    return session_query(pages->cli, pages->method, &params, &pages->status);
}

static void drop_page(struct pages *pages)
{
    json_decref(pages->page);
    pages->page = NULL;
    pages->items = NULL;
}

bool pages_next(struct pages *pages)
{
    drop_page(pages);
    if (pages->status != 0 || pages->is_last || !output_flush(&pages->cli->output)) {
        return false;
    }
    pages->page = ask(pages);
    if (pages->page == NULL) {
        return false;
    }
    pages->items = json_object_get(pages->page, "items");
    size_t count = json_array_size(pages->items);
    if (pages->wanted != PAGES_ALL) {
        pages->wanted -= count < pages->wanted ? count : pages->wanted;
    }
    json_decref(pages->after);
    pages->after = json_incref(convert_next_page(pages->page, pages->cursor));
    pages->is_last = pages->wanted == 0 || !json_is_string(pages->after);
    return true;
}

void pages_rewind(struct pages *pages)
{
    json_decref(pages->after);
    pages->after = NULL;
    pages->wanted = PAGES_ALL;
    pages->is_last = false;
}

int pages_close(struct pages *pages)
{
    drop_page(pages);
    json_decref(pages->after);
    body_close(&pages->params);
    return pages->status;
}
