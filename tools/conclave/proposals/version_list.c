/* See version_list.h. */
#include "proposals/version_list.h"

#include <stdio.h>

#include "frame/listing.h"
#include "common/json/convert.h"

/* `context` is the struct version_list. */
static void add_row(struct output_table *table, const json_t *item, void *context)
{
    const struct version_list *list = context;
    const json_t *content = json_object_get(item, list->item);
    char text[VERSION_LIST_TEXT_BYTES];
    list->describe(content, text);
    output_table_cell(table, convert_text(item, "id"));
    output_table_cell(table, convert_text(item, "version"));
    output_table_cell(table, text[0] == '\0' ? "none" : text);
    output_table_cell(table, convert_text(content, "for"));
}

int version_list_run(struct cli *cli, const struct version_list *list)
{
    const struct listing_column columns[] = {{"ID", OUTPUT_LEFT},
                                             {"VERSION", OUTPUT_RIGHT},
                                             {list->column, OUTPUT_WRAP},
                                             {"FOR", OUTPUT_SHRINK},
                                             {NULL, 0}};
    struct version_list context = *list;
    char none[64];
    (void)snprintf(none, sizeof none, "no %s", list->items);
    const struct listing listing = {.method = list->method,
                                    .cursor = "id",
                                    .schema = list->items,
                                    .nothing = none,
                                    .columns = columns,
                                    .add_row = add_row,
                                    .context = &context};
    return listing_run(cli, &listing, NULL);
}
