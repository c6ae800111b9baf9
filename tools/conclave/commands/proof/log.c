/* conclave log: shows log entries. */
#include <inttypes.h>
#include <string.h>

#include "common/auth/set_aside.h"
#include "common/base/numbers.h"
#include "common/schema/texts.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "commands/proof/log_range.h"

#define SHOWN_COMMANDS 5u /* most commands shown per entry in the short list */
/* Types of internal commands. */
#define VOTER_REPLACED 2u /* a standby replaces a voter */
#define TIMERS         5u /* deadlines have passed */
#define PULSE          7u /* the cluster is up, perhaps after an outage */

/* Returns the id in a command's body, such as that of the poll. */
static const char *subject(struct answer command)
{
    return answer_text(command, answer_is(command, "body.poll", "") ? "body.id" : "body.poll");
}

static void print_command(const struct output *output, struct answer command)
{
    const char *code = answer_text(command, "code");
    bool accepted = strcmp(code, "ok") == 0;
    output_print(output, OUTPUT_PLAIN, "    ");
    output_safe(output, accepted ? OUTPUT_GOOD : OUTPUT_BAD, accepted ? "ok" : code);
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_ACCENT, answer_text(command, "kind"));
    output_print(output, OUTPUT_PLAIN, " ");
    output_safe(output, OUTPUT_BOLD, subject(command));
    uint64_t before = answer_u64(command, "body.before");
    if (before > 0) {
        output_print(output, OUTPUT_BOLD, "before %" PRIu64, before);
    }
    output_print(output, OUTPUT_PLAIN, " by ");
    output_safe(output, OUTPUT_PLAIN, answer_text(command, "author"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_DIM, answer_text(command, "request"));
    if (answer_has(command, "withheld")) {
        output_print(output, OUTPUT_NOTICE, "  " TEXTS_WITHHELD_PREFIX "%" PRIu64 "]",
                     answer_u64(command, "withheld"));
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Prints a chair's command cluster.set-aside, given in hex. Returns false if it is malformed. */
static bool print_set_aside(const struct output *output, struct answer fields)
{
    const char *hex = answer_text(fields, "0");
    uint8_t command[SET_ASIDE_COMMAND_BYTES];
    size_t size = strlen(hex) / 2;
    struct warrant warrant;
    char part[PART_TEXT_BYTES];
    if (size > sizeof command || !convert_hex_parse(hex, command, size) ||
        warrant_read_command(&warrant, slice_of(command, size)) != CONCLAVE_OK) {
        return false;
    }
    output_print(output, OUTPUT_BOLD, "%s of entry %" PRIu64, part_text(warrant.part, part),
                 warrant.entry);
    output_print(output, OUTPUT_PLAIN, " set aside by ");
    output_safe(output, OUTPUT_PLAIN, scope_copy(fields.scope, warrant.author));
    output_print(output, OUTPUT_PLAIN, "\n");
    return true;
}

/* Prints an internal command of the leader. docs/reference/PROTOCOL.md, "Batches", has the types.
 */
static void print_internal_command(const struct output *output, struct answer internal_command)
{
    struct answer fields = answer_at(internal_command, "fields");
    output_print(output, OUTPUT_PLAIN, "    notices ");
    if (answer_u64(internal_command, "type") == VOTER_REPLACED && answer_count(fields, "") == 2) {
        output_print(output, OUTPUT_BOLD, "seat taken");
        output_print(output, OUTPUT_PLAIN, ": node %" PRIu64 " was replaced by node %" PRIu64 "\n",
                     answer_u64(fields, "0"), answer_u64(fields, "1"));
        return;
    }
    if (answer_u64(internal_command, "type") == TIMERS && answer_count(fields, "") == 1) {
        output_print(output, OUTPUT_BOLD, "deadlines");
        output_print(output, OUTPUT_PLAIN, " that have passed: %" PRIu64 "\n",
                     answer_u64(fields, "0"));
        return;
    }
    if (answer_u64(internal_command, "type") == PULSE && answer_count(fields, "") == 2) {
        output_print(output, OUTPUT_BOLD, "pulse");
        output_print(output, OUTPUT_PLAIN, ": the cluster is %s\n",
                     answer_has(fields, "0") ? "back after an outage" : "up");
        return;
    }
    if (answer_u64(internal_command, "type") == SET_ASIDE_INTERNAL_TYPE &&
        print_set_aside(output, fields)) {
        return;
    }
    output_print(output, OUTPUT_BOLD, "type %" PRIu64, answer_u64(internal_command, "type"));
    for (size_t i = 0; i < answer_count(fields, ""); i++) {
        output_print(output, OUTPUT_PLAIN, " ");
        output_safe(output, OUTPUT_PLAIN, answer_text(answer_item(fields, i), ""));
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

static void print_entry(const struct output *output, struct answer entry)
{
    const char *time = scope_time_exact(entry.scope, log_range_time_ms(entry));
    output_print(output, OUTPUT_NOTICE, "%" PRIu64, answer_u64(entry, "index"));
    output_print(output, OUTPUT_DIM, "  term %" PRIu64 "  %s  ", answer_u64(entry, "term"), time);
    output_safe(output, OUTPUT_PLAIN, answer_text(entry, "type"));
    output_print(output, OUTPUT_PLAIN, "\n");
    answer_foreach (poll, entry, "closes") {
        output_print(output, OUTPUT_PLAIN, "    closes ");
        output_safe(output, OUTPUT_BOLD, answer_text(poll, ""));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    answer_foreach (command, entry, "notices") {
        print_internal_command(output, command);
    }
    answer_foreach (command, entry, "commands") {
        print_command(output, command);
    }
}

/* The state of one run of `conclave log`. */
struct log_view {
    struct cli *cli;
    struct log_range range;
    const char *author, *kind; /* the values of --author and --kind; NULL: any */
    uint64_t limit;
    bool is_short;  /* no option says which entries or how many are wanted */
    uint64_t shown; /* number of entries printed so far */
    bool more;      /* the range has entries that were not read */
    struct json_stream stream;
    struct pager log;
};

static bool is_filtered(const struct log_view *view)
{
    return view->author != NULL || view->kind != NULL;
}

/* Removes everything but the matching commands from an entry. Returns false if no command
 * matches. */
static bool filter_entry(const struct log_view *view, struct answer entry)
{
    struct answer commands = answer_at(entry, "commands");
    if (!is_filtered(view)) {
        return true;
    }
    for (size_t i = answer_count(commands, ""); i-- > 0;) {
        struct answer command = answer_item(commands, i);
        if ((view->author != NULL && !answer_is(command, "author", view->author)) ||
            (view->kind != NULL && !answer_is(command, "kind", view->kind))) {
            (void)json_array_remove(commands.json, i);
        }
    }
    (void)json_array_clear(answer_at(entry, "closes").json);
    (void)json_array_clear(answer_at(entry, "notices").json);
    return answer_count(commands, "") > 0;
}

/* Removes the commands after the first SHOWN_COMMANDS. Returns how many were removed. */
static size_t cut_commands(struct answer entry)
{
    struct answer commands = answer_at(entry, "commands");
    size_t count = answer_count(commands, "");
    for (size_t i = count; i > SHOWN_COMMANDS; i--) {
        (void)json_array_remove(commands.json, i - 1);
    }
    return count - answer_count(commands, "");
}

/* Prints the entry if it matches. Then empties it, because a decoded entry needs much memory. */
static void show_entry(struct log_view *view, struct answer entry)
{
    if (!log_range_has(&view->range, entry)) {
        return;
    }
    bool is_cut = view->is_short && view->cli->output.terminal && !is_filtered(view);
    size_t left_out = is_cut ? cut_commands(entry) : 0;
    entry_json_expand(entry.json);
    if (filter_entry(view, entry)) {
        view->shown++;
        if (view->cli->output.json) {
            json_stream_array(&view->stream, "items");
            json_stream_item(&view->stream, entry.json);
        } else {
            print_entry(&view->cli->output, entry);
        }
    }
    if (left_out > 0) {
        output_print(&view->cli->output, OUTPUT_DIM,
                     "    and %zu more: conclave log --from %" PRIu64 " --limit 1\n", left_out,
                     answer_u64(entry, "index"));
    }
    (void)json_object_clear(entry.json);
}

/* Reads one page of at most `limit` entries. Returns false after a failure, which sets
 * cli->status. */
static bool read_page_at(struct log_view *view, uint64_t from, uint64_t limit)
{
    pager_seek(&view->log, from);
    view->log.page_items = limit;
    return pager_next(&view->log);
}

/* Prints the matching entries from index `from` on. Returns 0, or the exit status. */
static int show_forward(struct log_view *view, uint64_t from)
{
    struct log_range *range = &view->range;
    struct answer entry;
    if (from >= range->end) {
        return 0;
    }
    pager_seek(&view->log, from);
    while (from < range->end && view->shown < view->limit) {
        /* The node cannot filter, so it does not know how many entries will be shown. */
        uint64_t wanted = is_filtered(view) ? PAGER_ALL : view->limit - view->shown;
        view->log.page_items = min_u64(min_u64(wanted, LIMIT_PAGE_ITEMS), range->end - from);
        if (!pager_next_item(&view->log, &entry)) {
            break;
        }
        from = answer_u64(entry, "index") + 1;
        show_entry(view, entry);
    }
    range->last = answer_u64(view->log.page, "last");
    view->more = from <= range->last && from < range->end;
    return view->log.code == CONCLAVE_OK ? 0 : view->cli->status;
}

/* Prints the matching entries before index `end`, the newest first. Nodes only read forward, and a
 * page may have fewer entries than were asked for. Such a page does not reach `end`, so it is
 * dropped, and a shorter one is read. Returns 0, or the exit status. */
static int show_backward(struct log_view *view, uint64_t end)
{
    uint64_t wanted = 1;
    while (end > 1 && view->shown < view->limit) {
        wanted = min_u64(min_u64(wanted, LIMIT_PAGE_ITEMS), end - 1);
        wanted = is_filtered(view) ? wanted : min_u64(wanted, view->limit - view->shown);
        if (!read_page_at(view, end - wanted, wanted)) {
            return view->cli->status;
        }
        struct answer entries = answer_at(view->log.page, "items");
        size_t count = answer_count(entries, "");
        for (size_t i = count; count == wanted && i-- > 0 && view->shown < view->limit; end--) {
            show_entry(view, answer_item(entries, i));
        }
        if (count == 0) {
            return cli_error(view->cli, CONCLAVE_NOT_FOUND, "try again without --stale",
                             "the node does not have entry %" PRIu64 " yet", end - wanted);
        }
        wanted = count == wanted ? wanted + wanted / 2 + 1 : (count + 1) / 2;
    }
    view->more = end > 1;
    return 0;
}

/* Prints the last entries of the range. --json has them in the order of the log. Returns 0, or the
 * exit status. */
static int show_last(struct log_view *view)
{
    uint64_t end = view->range.end;
    if (end == UINT64_MAX) {
        if (!read_page_at(view, INT64_MAX, 1)) { /* an empty page, to get the last log index */
            return view->cli->status;
        }
        end = answer_u64(view->log.page, "last") + 1;
    }
    return view->cli->output.json ? show_forward(view, end > view->limit ? end - view->limit : 1)
                                  : show_backward(view, end);
}

static int finish_json(struct log_view *view, int status)
{
    if (status == 0) {
        json_t *last = scope_json(&view->cli->scope, json_sprintf("%" PRIu64, view->range.last));
        json_stream_array(&view->stream, "items");
        json_stream_field(&view->stream, "more", json_boolean(view->more));
        json_stream_field(&view->stream, "last", last);
    }
    return json_stream_close(&view->stream, status);
}

static int run_log(struct cli *cli)
{
    const struct args *args = &cli->args;
    struct log_view view = {.cli = cli,
                            .log = pager_open(cli_source(cli), NULL, "log.read"),
                            .author = args_text(args, "author"),
                            .kind = args_text(args, "kind")};
    bool from_end = !args_given(args, "from") && !args_given(args, "since") &&
                    !(cli->output.json && is_filtered(&view));
    view.is_short = from_end && !cli->output.json && !args_given(args, "limit");
    uint64_t from;
    TRY(cli_number(cli, "limit", 1, UINT64_MAX, from_end ? LISTING_SHORT_ITEMS : UINT64_MAX,
                   &view.limit));
    TRY(cli_number(cli, "from", 1, UINT64_MAX, 1, &from));
    TRY(log_range_find(cli, &view.range));
    TRY(member_id_resolve(cli, &view.author));
    json_stream_open(&view.stream, &cli->output, "log");
    int status = from_end ? show_last(&view)
                          : show_forward(&view, from > view.range.first ? from : view.range.first);
    if (cli->output.json) {
        return finish_json(&view, status);
    }
    TRY(status);
    if (view.shown == 0) {
        output_print(&cli->output, OUTPUT_DIM, "no entries\n");
    } else if (view.is_short && view.more) {
        listing_say_more(&cli->output,
                         "there are earlier entries: add --limit N, --since TIME or --from INDEX");
    }
    return 0;
}

static const struct args_option log_options[] = {
    {.name = "from", .argument = "INDEX", .help = "Show the entries from this one on"},
    {.name = "since",
     .argument = "TIME",
     .help = "Show only entries since this time: yesterday, monday, 2026-08-01, 'monday 17:00', "
             "2026-08-01T12:00:00Z, or a duration before now, such as 2h"},
    {.name = "until",
     .argument = "TIME",
     .help = "Show only entries until this time; a day means its end"},
    {.name = "author", .argument = "ID", .help = "Show only this member's commands"},
    {.name = "kind",
     .argument = "KIND",
     .help = "Show only commands of this kind, such as poll.open"},
    {.name = "limit",
     .argument = "N",
     .help = "Show at most N entries (default: 20; all with --from or --since)"},
    ARGS_END};

static const struct command log_commands[] = {
    {.summary = "Show log entries: the decided commands with their results",
     .usage = "[--from INDEX] [--since TIME] [--until TIME] [--author ID] [--kind KIND] [--limit "
              "N]",
     .details = "Shows the last 20 entries, the newest first. A terminal shows the first 5 "
                "commands of each. With --from or --since it shows all "
                "entries from there on, the oldest first. --json always has the oldest first, and "
                "with --author or --kind it starts at the first entry.\n\n"
                "Days and times of day are in your time zone (TZ). Entries are shown with their "
                "time in UTC. The command finds the first entry without reading the earlier ones. "
                "With --author or --kind it reads every entry in the range.",
     .examples = "conclave log\nconclave log --since yesterday\n"
                 "conclave log --since monday --until 'monday 12:00' --author ada\n"
                 "conclave log --from 1 --limit 100\nconclave log --from 1 --json\n",
     .options = log_options,
     .run = run_log},
};

const struct command_group cli_group_log = {"log", "Show log entries", log_commands, 1};
