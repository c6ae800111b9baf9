/* conclave watch: prints events, from now on or from a place in the log. libconclave reconnects and
 * reads the events that were missed. */
#include <inttypes.h>
#include <poll.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "client/answer/format.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"
#include "shared/counts/count.h"
#include "commands/voting/todo_watch.h"
#include "shared/receipts/tlog_ask.h"
#include "shared/session/restored.h"
#include "shared/session/target.h"

#define EVENT_WAIT_MS 1000u
#define RECONNECT_MS  200u
#define RECONNECT_MAX 2000u

struct watching {
    struct restored_news news;
    const char *poll;           /* show only this poll's events; NULL: all */
    struct conclave_place from; /* the place in the log at which to start; index 0: from now on */
    uint64_t events_left;
    uint64_t until_ms; /* when to stop, in monotonic time; UINT64_MAX: never */
    bool lost;         /* no node can be reached at the moment */
};

static bool is_time(struct answer event, const char *name)
{
    const struct schema_event *schema =
        schema_find_event(slice_of_text(answer_text(event, "type")));
    const struct schema_field *field = schema == NULL ? NULL : schema->fields();
    while (field != NULL && field->name != NULL && strcmp(field->name, name) != 0) {
        field++;
    }
    return field != NULL && field->name != NULL && field->type == SCHEMA_TIME;
}

/* Prints a field, unless it is empty. */
static void print_field(const struct output *output, struct answer event, const char *name)
{
    const char *text = answer_text(answer_field(event, name), "");
    if (is_time(event, name)) {
        uint64_t time_ms = answer_u64(answer_field(event, name), "");
        text = time_ms == 0 ? "" : scope_time(event.scope, time_ms);
    }
    if (text[0] != '\0') {
        output_print(output, OUTPUT_DIM, " ");
        output_safe(output, OUTPUT_DIM, name);
        output_print(output, OUTPUT_DIM, "=");
        output_safe(output, OUTPUT_PLAIN, text);
    }
}

/* Prints the fields of an event after its type. */
static void print_details(const struct output *output, struct answer event)
{
    static const char *const skipped[] = {"type",     "index",  "position", "time",
                                          "poll",     "member", "title",    "decisions",
                                          "proposal", "policy", "meeting"};
    static const char *const named[] = {"poll", "proposal", "policy", "meeting", "member", "title"};
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        const char *text = answer_text(event, named[i]);
        if (text[0] != '\0') {
            output_print(output, OUTPUT_PLAIN, " ");
            output_safe(output, i == 0 ? OUTPUT_BOLD : OUTPUT_PLAIN, text);
        }
    }
    const char *key;
    json_t *value;
    json_object_foreach(event.json, key, value)
    {
        bool skip = !json_is_string(value);
        for (size_t i = 0; i < sizeof skipped / sizeof skipped[0]; i++) {
            skip = skip || strcmp(key, skipped[i]) == 0;
        }
        if (!skip) {
            print_field(output, event, key);
        }
    }
    answer_foreach (decision, event, "decisions") {
        const char *outcome = answer_text(decision, "1");
        output_print(output, OUTPUT_PLAIN, " ");
        output_safe(output, OUTPUT_PLAIN, answer_text(decision, "0"));
        output_print(output, OUTPUT_PLAIN, "=");
        output_safe(output, count_outcome_style(outcome), outcome);
    }
}

static void print_event(struct cli *cli, struct answer event)
{
    const struct output *output = &cli->output;
    if (output->json) {
        output_json_line(output, "event", json_incref(event.json));
        return;
    }
    const char *time = scope_time_exact(event.scope, answer_u64(event, "time"));
    output_print(output, OUTPUT_DIM, "%s %6" PRIu64 "  ", time, answer_u64(event, "index"));
    output_safe(output, OUTPUT_ACCENT, answer_text(event, "type"));
    print_details(output, event);
    output_print(output, OUTPUT_PLAIN, "\n");
    (void)fflush(output->file);
}

/* Returns whether to print an event. */
static bool is_wanted(const struct watching *watching, struct answer event)
{
    return watching->poll == NULL || answer_is(event, "poll", watching->poll);
}

static void show_event(struct cli *cli, struct watching *watching, struct slice packed)
{
    struct scope scope = {.parent = &cli->scope};
    struct answer event = answer_own(&scope, convert_packed_to_json(packed));
    if (json_is_object(event.json) && is_wanted(watching, event)) {
        print_event(cli, event);
        watching->events_left--;
    }
    scope_clear(&scope);
}

/* Starts to follow the events, and tries again until `give_up_ms`. Returns 0 or the exit status. */
static int begin(struct cli *cli, const struct conclave_place *from, uint64_t give_up_ms)
{
    uint64_t wait_ms = RECONNECT_MS;
    for (;;) {
        enum conclave_code code = conclave_follow(cli->client, from, from == NULL);
        if (code == CONCLAVE_OK) {
            return 0;
        }
        bool is_temporary = conclave_code_exit_status(code) ==
                            conclave_code_exit_status(CONCLAVE_UNREACHABLE);
        if (!is_temporary || monotonic_now_ms() >= give_up_ms) {
            return cli_failure(cli, NULL);
        }
        (void)poll(NULL, 0, (int)wait_ms);
        wait_ms = wait_ms * 2 > RECONNECT_MAX ? RECONNECT_MAX : wait_ms * 2;
    }
}

/* Skips to the newest events, because the cluster has not stored the missed ones (state machine
 * versions before 4). Prints the range of log entries that was skipped. */
static int skip_gap(struct cli *cli, const struct watching *watching)
{
    struct conclave_place place = conclave_follow_place(cli->client);
    uint64_t from = place.index + (place.position > 0);
    int status = begin(cli, NULL, watching->until_ms);
    uint64_t to = conclave_follow_place(cli->client).index - 1;
    if (status != 0 || from > to) {
        return status;
    }
    if (cli->output.json) {
        output_json_line(&cli->output, "event",
                         json_pack("{s:s, s:o, s:o}", "type", "watch.gap", "from",
                                   json_sprintf("%" PRIu64, from), "to",
                                   json_sprintf("%" PRIu64, to)));
    } else {
        output_print(&cli->output, OUTPUT_NOTICE,
                     "(reconnected; missed entries %" PRIu64 " to %" PRIu64
                     ": conclave log --from %" PRIu64 ")\n",
                     from, to, from);
        (void)fflush(cli->output.file);
    }
    return 0;
}

/* Waits for the next event and prints it. Returns 0 or the exit status. */
static int follow_next(struct cli *cli, struct watching *watching)
{
    uint64_t left_ms = watching->until_ms - monotonic_now_ms();
    struct conclave_event event;
    enum conclave_code code = conclave_follow_next(
        cli->client, left_ms < EVENT_WAIT_MS ? left_ms : EVENT_WAIT_MS, &event);
    struct conclave_place place = conclave_follow_place(cli->client);
    enum restored_step step = code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME
                                  ? RESTORED_NO
                                  : restored_follow(cli, &watching->news);
    bool was_lost = watching->lost;
    watching->lost = false;
    if (code == CONCLAVE_OK) {
        show_event(cli, watching, slice_of(event.packed.data, event.packed.size));
    } else if (step == RESTORED_MOVED) {
        TRY(begin(cli, NULL, watching->until_ms)); /* learns where the backup ends */
        place = restored_place(cli, place);
        return place.index == 0 ? 0 : begin(cli, &place, watching->until_ms);
    } else if (step == RESTORED_WAITS) {
        (void)poll(NULL, 0, RECONNECT_MAX);
    } else if (code == CONCLAVE_NOT_FOUND) {
        return skip_gap(cli, watching);
    } else if (conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE)) {
        watching->lost = true;
        if (!was_lost && !cli->output.quiet) {
            fprintf(cli->output.error, "conclave: connection lost, reconnecting\n");
        }
    } else if (code != CONCLAVE_UNKNOWN_OUTCOME) {
        return cli_failure(cli, NULL);
    }
    return 0;
}

static int follow(struct cli *cli, struct watching *watching)
{
    TRY(begin(cli, watching->from.index == 0 ? NULL : &watching->from,
              monotonic_now_ms() + cli->timeout_ms));
    if (!cli->output.json && cli->output.terminal && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM,
                     "watching from entry %" PRIu64 "; press Ctrl-C to stop\n",
                     conclave_follow_place(cli->client).index);
    }
    /* The caller reports closed output, and a lack of memory. */
    while (watching->events_left > 0 && monotonic_now_ms() < watching->until_ms &&
           !ferror(cli->output.file) && !cli->scope.failed) {
        TRY(follow_next(cli, watching));
    }
    return 0;
}

/* Reads a place: "12", or "12:3" for the event with position 3 in entry 12. */
static bool parse_place(struct scope *scope, const char *text, struct conclave_place *place)
{
    size_t size = strcspn(text, ":");
    const char *index = scope_copy(scope, slice_of(text, size));
    return decimal_parse_u64(index, &place->index) && place->index > 0 &&
           (text[size] == '\0' || decimal_parse_u64(text + size + 1, &place->position));
}

static int run_watch(struct cli *cli)
{
    struct watching watching = {.poll = args_text(&cli->args, "poll"),
                                .until_ms = UINT64_MAX,
                                .news.file = cli->output.error};
    const char *duration = args_text(&cli->args, "for");
    const char *from = args_text(&cli->args, "from");
    uint64_t ms;
    TRY(cli_number(cli, "count", 1, UINT64_MAX, UINT64_MAX, &watching.events_left));
    if (from != NULL && !parse_place(&cli->scope, from, &watching.from)) {
        return cli_usage(cli, "--from %s: not a log index such as 12, or a place such as 12:3",
                         from);
    }
    if (duration != NULL) {
        if (!format_parse_duration(duration, &ms)) {
            return cli_usage(cli, "--for %s: not a duration such as 90s or 1h", duration);
        }
        watching.until_ms = monotonic_now_ms() + ms;
    }
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    if (target_variable(cli, "CONCLAVE_CLUSTER") != NULL) {
        TRY(tlog_cluster(cli, cluster));
    }
    if (args_given(&cli->args, "mine")) {
        return todo_watch(cli, watching.events_left, watching.until_ms);
    }
    TRY(session_connect(cli));
    return follow(cli, &watching);
}

static const struct args_option watch_options[] = {
    {.name = "from",
     .argument = "INDEX",
     .help = "Begin with the events of this log entry (12:3: with its event at position 3)"},
    {.name = "poll", .argument = "POLL", .help = "Show only events of this poll"},
    {.name = "mine", .help = "Show your to-do list, and follow what is added and settled"},
    {.name = "count", .argument = "N", .help = "Stop after N events"},
    {.name = "for", .argument = "DURATION", .help = "Stop after this time"},
    ARGS_END};

static const struct command watch_commands[] = {
    {.summary = "Show events live: polls, ballots, proposals, comments and tasks",
     .usage = "[[--from INDEX] [--poll POLL] | --mine] [--count N] [--for DURATION]",
     .details =
         "With --from, first shows all events since that log entry, in order. These are the events "
         "of the log, without changes of leader. After a lost connection, continues at another "
         "node without missing or repeating an event. If old log entries have no stored "
         "events, shows which ones were missed. With --json, prints one "
         "object a line; `index` and `position` identify the event.",
     .manual = "--mine also shows reminders a day, an hour and ten minutes before a deadline.",
     .examples = "conclave watch\nconclave watch --poll lunch --for 1h\nconclave watch --mine\n"
                 "conclave watch --json | jq -r .type\nconclave watch --from 1 --json\n",
     .options = watch_options,
     .run = run_watch},
};

const struct command_group cli_group_watch = {"watch", "Show events live", watch_commands, 1};
