/* conclave track: creates and shows tracks. */
#include <stdio.h>
#include <string.h>

#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "files/map_file.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "common/json/convert.h"
#include "proposals/track_text.h"
#include "proposals/version_list.h"

/* Fields of a track that stay text, even if the value looks like a number. */
static const char *const text_keys[] = {"title",  "for",      "categories", "name", "kind", "by",
                                        "policy", "policies", "classes",    "late", NULL};

/* Fields of a step that are durations, in milliseconds on the wire. */
static const char *const duration_keys[] = {"within", "at_least", "at_most", "open_for",
                                            "report_every"};

/* Changes the durations in a step from text, such as "5 days", to milliseconds. Returns 0 or the
 * exit status. */
static int restore_step(struct cli *cli, size_t number, json_t *step)
{
    for (size_t i = 0; i < sizeof duration_keys / sizeof duration_keys[0]; i++) {
        const char *text = json_string_value(json_object_get(step, duration_keys[i]));
        uint64_t duration_ms;
        if (text == NULL) {
            continue;
        }
        if (!until_parse_duration(text, &duration_ms)) {
            map_file_point(cli, step, duration_keys[i]);
            return cli_error(cli, CONCLAVE_USAGE, "",
                             "step %zu: %s: \"%s\" is no duration, such as 5d or \"12 hours\"",
                             number, duration_keys[i], text);
        }
        (void)json_object_set_new(step, duration_keys[i], json_integer((json_int_t)duration_ms));
    }
    map_file_flag(step, "keep_reviews");
    map_file_flag(json_object_get(step, "delegation"), "quorum");
    return 0;
}

static int run_put(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct map_file file;
    int status = map_file_open(cli, &file, args_word(&cli->args, 1), text_keys);
    if (status != 0) {
        map_file_close(cli, &file);
        return status;
    }
    /* Accept the output of `track show --json`, which has the track in a member. */
    json_t *inner = json_object_get(file.value, "track");
    json_t *track = json_is_object(inner) ? inner : file.value;
    size_t i;
    json_t *step;
    convert_restore_integers(track, text_keys);
    map_file_flag(track, "admits");
    json_array_foreach(json_object_get(track, "steps"), i, step)
    {
        status = status == 0 ? restore_step(cli, i + 1, step) : status;
    }
    json_t *reply = NULL;
    if (status == 0) {
        struct body body;
        body_init(&body);
        body_text(&body, "id", id);
        body_json(&body, "track", track);
        status = session_submit(cli, "track.put", &body, &reply);
    }
    map_file_close(cli, &file);
    return status != 0 ? status
                       : session_done(cli, reply, "track %s is now version %s", id,
                                      convert_text(json_object_get(reply, "result"), "version"));
}

static int run_list(struct cli *cli)
{
    static const struct version_list list = {.method = "track.list",
                                             .items = "tracks",
                                             .item = "track",
                                             .column = "STEPS",
                                             .describe = track_steps_text};
    return version_list_run(cli, &list);
}

/* Returns the longest time that a step may take. */
static uint64_t time_of(const json_t *step)
{
    static const char *const names[] = {"within", "at_most", "open_for"};
    uint64_t time_ms = 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0] && time_ms == 0; i++) {
        time_ms = convert_u64(step, names[i]);
    }
    return time_ms;
}

static void print_steps(const struct output *output, const json_t *steps)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "STEP", OUTPUT_LEFT);
    output_table_column(&table, "KIND", OUTPUT_LEFT);
    output_table_column(&table, "TIME", OUTPUT_RIGHT);
    output_table_column(&table, "IF LATE", OUTPUT_LEFT);
    output_table_column(&table, "GOES ON WHEN", OUTPUT_WRAP);
    size_t i;
    const json_t *step;
    char text[TRACK_TEXT_BYTES];
    char time[FORMAT_DURATION_BYTES];
    json_array_foreach(steps, i, step)
    {
        track_step_condition(step, text);
        track_duration_text(time_of(step), time);
        output_table_cell(&table, convert_text(step, "name"));
        output_table_cell(&table, convert_text(step, "kind"));
        output_table_cell(&table, time);
        output_table_cell(&table, convert_text(step, "late"));
        output_table_cell(&table, text);
    }
    output_table_finish(&table, output, "no steps: a proposal waits until a chair opens a poll");
}

static void print_track(const struct output *output, const json_t *answer)
{
    const json_t *track = json_object_get(answer, "track");
    const json_t *categories = json_object_get(track, "categories");
    char time[FORMAT_TIME_BYTES];
    char text[TRACK_TEXT_BYTES] = "";
    output_field(output, "track", convert_text(answer, "id"));
    output_field(output, "version", convert_text(answer, "version"));
    output_field(output, "title", convert_text(track, "title"));
    output_field(output, "for", convert_text(track, "for"));
    for (size_t i = 0; i < json_array_size(categories); i++) {
        size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%s%s", i == 0 ? "" : ", ",
                       convert_item_text(categories, i));
    }
    output_field(output, "categories", text);
    output_field(output, "admits",
                 convert_bool(track, "admits") ? "applicants, if their proposal passes the vote"
                                               : "");
    format_time(convert_u64(answer, "time"), time);
    (void)snprintf(text, sizeof text, "by %s, %s (log %s)", convert_text(answer, "author"), time,
                   convert_text(answer, "index"));
    output_field(output, "changed", convert_text(answer, "author")[0] == '\0' ? "" : text);
    output_print(output, OUTPUT_PLAIN, "\n");
    print_steps(output, json_object_get(track, "steps"));
}

static int run_show(struct cli *cli)
{
    struct body params;
    uint64_t version;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    int status = session_number(cli, "version-number", 1, UINT32_MAX, 0, &version);
    if (status != 0) {
        body_close(&params);
        return status;
    }
    if (version > 0) {
        body_u64(&params, "version", version);
    }
    json_t *answer = session_query(cli, "track.get", &params, &status);
    if (answer == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "track", answer);
        return 0;
    }
    print_track(&cli->output, answer);
    json_decref(answer);
    return 0;
}

static const struct args_option show_options[] = {
    {.name = "version-number",
     .argument = "N",
     .help = "The version to show (default: the newest)"},
    ARGS_END};

static const struct args_option list_options[] = {PAGES_OPTIONS, ARGS_END};

static const struct command track_commands[] = {
    {.verb = "put",
     .summary = "Create a track, or its next version (chairs only)",
     .usage = "ID FILE",
     .details =
         "FILE (- for standard input) has the track in YAML or JSON (docs/guides/TRACKS.md), or "
         "the output of `conclave track show --json`. Times are durations such as 5d, or "
         "milliseconds. Proposals that are on the track keep their version.",
     .examples = "conclave track put quick quick.yaml\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_put},
    {.verb = "list",
     .summary = "List all tracks with their newest version",
     .examples = "conclave track list\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show the steps of a track",
     .usage = "ID [--version-number N]",
     .examples = "conclave track show charter\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_track = {"track",
                                              "Create and show tracks: the steps of proposals",
                                              track_commands, COMMANDS_COUNT(track_commands)};
