/* See listing.h. */
#include "frame/listing.h"

#include <stdarg.h>

#include "client/answer/format.h"
#include "arguments/past.h"
#include "common/json/convert.h"

#define LINE_BYTES 256u
/* The first page is small, so that the first line comes soon even if the items are large. If its
 * rows are short, they wait for the second page, because more rows give better widths. */
#define FIRST_PAGE_ITEMS 100u
#define FIRST_ROWS_BYTES 16384u

/* What the options ask for. */
struct wishes {
    uint64_t since_ms; /* 0: no limit */
    bool is_cut;       /* the default limit of short lists applies */
    bool is_recent;
};

/* Where the pages are printed. */
struct printer {
    struct cli *cli;
    const struct listing *listing;
    struct json_stream stream;
    struct output_table table;
    size_t page_count;
    bool more; /* whether the list continues after the latest page */
};

/* --- Printing --- */

void listing_table_init(struct output_table *table, const struct listing_column *columns)
{
    output_table_init(table);
    for (const struct listing_column *column = columns; column->header != NULL; column++) {
        output_table_column(table, column->header, column->flags);
    }
}

void listing_add_row(struct output_table *table, const struct listing_column *columns,
                     struct answer item, void *context)
{
    struct scope row = {.parent = item.scope};
    item.scope = &row;
    for (const struct listing_column *column = columns; column->header != NULL; column++) {
        output_table_styled(table, column->style == NULL ? OUTPUT_PLAIN : column->style(item),
                            column->template == NULL ? column->text(item, context)
                                                     : answer_format(item, column->template));
    }
    scope_clear(&row);
}

void listing_say_more(const struct output *output, const char *format, ...)
{
    char text[LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (output->terminal) {
        output_styled_words(output, OUTPUT_DIM, 0, text);
    } else if (output->error_terminal && output_flush(output)) {
        (void)fprintf(output->error, "conclave: %s\n", text);
    }
}

void listing_print_json(struct json_stream *stream, json_t *page, bool is_last)
{
    if (is_last && !stream->begun) {
        json_stream_field(stream, "index", json_object_get(page, "index"));
        (void)json_object_del(page, "index");
    }
    json_stream_items(stream, "items", json_object_get(page, "items"));
    if (is_last) {
        (void)json_object_del(page, "items");
        json_stream_fields(stream, page);
    }
}

static void print_page(struct printer *printer, json_t *page, bool is_last)
{
    const struct listing *listing = printer->listing;
    json_t *items = json_object_get(page, "items");
    printer->more = convert_bool(page, "more");
    if (printer->cli->output.json) {
        listing_print_json(&printer->stream, page, is_last);
        return;
    }
    for (size_t i = 0; i < json_array_size(items); i++) {
        if (listing->add_row != NULL) {
            listing->add_row(&printer->table, json_array_get(items, i), listing->context);
        } else {
            listing_add_row(&printer->table, listing->columns,
                            answer_borrow(&printer->cli->scope, json_array_get(items, i)),
                            listing->context);
        }
    }
    bool waits = printer->page_count++ == 0 && printer->table.text_bytes < FIRST_ROWS_BYTES;
    if (!is_last && !waits) {
        output_table_flush(&printer->table, &printer->cli->output);
    }
}

static int finish(struct printer *printer, const struct wishes *wishes, int status)
{
    struct cli *cli = printer->cli;
    if (status == 0 && printer->table.failed) {
        status =
            cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
    if (cli->output.json || status != 0) {
        output_table_drop(&printer->table);
        return json_stream_close(&printer->stream, status);
    }
    char since[FORMAT_TIME_BYTES];
    char nothing[LINE_BYTES];
    format_time(wishes->since_ms, since);
    (void)snprintf(nothing, sizeof nothing, "%s since %s", printer->listing->nothing, since);
    output_table_finish(&printer->table, &cli->output,
                        wishes->since_ms > 0 ? nothing : printer->listing->nothing);
    if (wishes->is_cut && printer->more) {
        listing_say_more(&cli->output,
                         "there are more than these %u: add --all, --limit N or --since TIME",
                         LISTING_SHORT_ITEMS);
    }
    return 0;
}

/* --- Reading --- */

/* Prints the list in the order `recent`, although the cluster does not have that order. */
static void print_sorted(struct printer *printer, struct pages *pages, uint64_t since_ms,
                         uint64_t wanted)
{
    struct recent_sorter sorter = {
        .pages = pages, .rank = printer->listing->rank, .since_ms = since_ms, .wanted = wanted};
    json_t *page;
    while ((page = recent_next_page(&sorter)) != NULL) {
        print_page(printer, page, sorter.is_last);
        json_decref(page);
    }
}

/* Removes the items of the current page that are not shown, and those after the first `*wanted`.
 * Counts `*wanted` down, and ends the list if it reaches 0. */
static void filter_page(const struct listing *listing, struct pages *pages, uint64_t *wanted)
{
    for (size_t i = 0; i < json_array_size(pages->items);) {
        bool is_shown = listing->is_shown(json_array_get(pages->items, i));
        if (is_shown && *wanted > 0) {
            (*wanted)--;
            i++;
            continue;
        }
        if (is_shown && json_object_set(pages->page, "more", json_true()) != 0) {
            pages->status = cli_error(pages->cli, CONCLAVE_NO_MEMORY, NULL, "%s",
                                      conclave_code_text(CONCLAVE_NO_MEMORY));
        }
        (void)json_array_remove(pages->items, i);
    }
    pages->is_last = pages->is_last || *wanted == 0;
}

static void print_pages(struct printer *printer, struct pages *pages, const struct wishes *wishes)
{
    uint64_t wanted = pages->wanted;
    /* Sorting all items of an old cluster would delay the first row for a long time. */
    bool needs_order = wanted != PAGES_ALL || wishes->since_ms > 0 ||
                       args_given(&pages->cli->args, "recent");
    if (printer->listing->is_shown != NULL) {
        pages->wanted = PAGES_ALL; /* the node cannot count the items that are shown */
    }
    while (pages_next(pages)) {
        if (printer->listing->is_shown != NULL) {
            filter_page(printer->listing, pages, &wanted);
        }
        if (convert_bool(pages->page, "recent")) {
            (void)json_object_del(pages->page, "recent");
            (void)json_object_del(pages->page, "next"); /* --after does not take it */
        } else if (wishes->is_recent && needs_order && printer->listing->rank != NULL) {
            print_sorted(printer, pages, wishes->since_ms, wanted);
            return;
        }
        print_page(printer, pages->page, pages->is_last);
    }
}

/* Reads the options of a short list, and adds them to the params. Returns 0 or the exit status. */
static int take_wishes(struct cli *cli, const struct listing *listing, struct pages *pages,
                       struct wishes *wishes)
{
    const struct args *args = &cli->args;
    bool has_since = args_given(args, "since");
    bool asks_recent = has_since || args_given(args, "recent");
    bool is_for_people = !cli->output.json && !args_given(args, "after");
    if (asks_recent && args_given(args, "after")) {
        return cli_usage(cli, "--after continues a list by id: leave out --%s",
                         has_since ? "since" : "recent");
    }
    int status = past_take(cli, "since", true, &wishes->since_ms);
    wishes->is_recent = listing->is_recent && (is_for_people || asks_recent);
    wishes->is_cut = is_for_people && cli->output.terminal && !has_since &&
                     !args_given(args, "all") && !args_given(args, "limit");
    if (wishes->is_cut) {
        pages->wanted = LISTING_SHORT_ITEMS;
    }
    if (wishes->is_recent) {
        body_bool(&pages->params, "recent", true);
    }
    if (has_since) {
        body_u64(&pages->params, "since", wishes->since_ms);
    }
    return status;
}

int listing_run(struct cli *cli, const struct listing *listing, struct body *params)
{
    ASSERT(cli != NULL && listing != NULL);
    struct pages pages;
    struct wishes wishes = {.since_ms = 0};
    struct printer printer = {.cli = cli, .listing = listing};
    pages_open(&pages, cli, listing->method, listing->cursor, params);
    pages.page_items = FIRST_PAGE_ITEMS;
    pages_take_options(&pages);
    if (pages.status == 0 && listing->is_short) {
        pages.status = take_wishes(cli, listing, &pages, &wishes);
    }
    json_stream_open(&printer.stream, &cli->output, listing->schema);
    listing_table_init(&printer.table, listing->columns);
    print_pages(&printer, &pages, &wishes);
    return finish(&printer, &wishes, pages_close(&pages));
}

int listing_show(struct cli *cli, const struct listing *listing, const struct param *params)
{
    struct body body;
    body_init(&body);
    params_write(params, &body);
    return listing_run(cli, listing, &body);
}
