/* See version_list.h. */
#include "commands/proposals/version_list.h"

#include "shared/session/listing.h"

/* `context` is the struct version_list. */
static const char *description_cell(struct answer item, void *context)
{
    const struct version_list *list = context;
    const char *text = list->describe(answer_at(item, list->item));
    return text[0] == '\0' ? "none" : text;
}

static const char *purpose_cell(struct answer item, void *context)
{
    const struct version_list *list = context;
    struct answer content = answer_at(item, list->item);
    const char *text = answer_format(content, "{for}");
    return text[0] == '\0' && list->purpose != NULL ? list->purpose(content) : text;
}

int version_list_run(struct cli *cli, const struct version_list *list)
{
    const struct listing_column columns[] = {
        {"ID", OUTPUT_LEFT, "{id}"},
        {"VERSION", OUTPUT_RIGHT, "{version}"},
        {list->column, OUTPUT_WRAP, .text = description_cell},
        {"FOR", OUTPUT_SHRINK, .text = purpose_cell},
        {NULL},
    };
    struct version_list context = *list;
    const struct listing listing = {.method = list->method,
                                    .cursor = "id",
                                    .schema = list->items,
                                    .nothing = scope_format(&cli->scope, "no %s", list->items),
                                    .columns = columns,
                                    .context = &context};
    return listing_show(cli, &listing, NULL);
}

struct answer version_ask(struct cli *cli, const char *method)
{
    uint64_t version;
    cli->status = cli_number(cli, "version-number", 1, UINT32_MAX, 0, &version);
    if (cli->status != 0) {
        return answer_borrow(&cli->scope, NULL);
    }
    return cli_ask(cli, method,
                   PARAMS(param_text("id", args_word(&cli->args, 0)),
                          param_if(version > 0, param_number("version", version))));
}

const char *version_origin(struct answer version)
{
    return answer_format(version, "[by {author}, {time:time} (log {index})]");
}
