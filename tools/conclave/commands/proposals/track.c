/* conclave track: creates and shows tracks. */
#include <stdio.h>

#include "client/answer/fields.h"
#include "client/words/flow.h"
#include "client/words/step.h"
#include "client/words/time.h"
#include "client/words/track.h"
#include "shared/constitutions/plan_print.h"
#include "shared/session/listing.h"
#include "shell/files/map_file.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "common/json/convert.h"
#include "commands/proposals/version_list.h"

/* Fields of a track that stay text, even if the value looks like a number. */
static const char *const text_keys[] = {"title",  "for",      "categories", "name", "kind", "by",
                                        "policy", "policies", "classes",    "late", NULL};

/* Fields of a step that are durations, in milliseconds on the wire. */
static const char *const duration_keys[] = {"within", "at_least",     "at_most",     "open_for",
                                            "extend", "report_every", "open_within", "second"};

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
    /* Accept the output of `track show --json`, which has the track in the field `track`. */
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
    if (status == 0) {
        struct answer reply =
            cli_submit(cli, "track.put", PARAMS(param_text("id", id), param_json("track", track)));
        status = cli_done(cli, reply,
                          scope_format(&cli->scope, "track %s is now version %s", id,
                                       answer_text(reply, "result.version")));
    }
    map_file_close(cli, &file);
    return status;
}

/* Returns the names of all steps in a row: "check > vote > work". */
static const char *step_names(struct answer track)
{
    struct builder names = builder_begin(track.scope);
    answer_foreach (step, track, "steps") {
        builder_add_item(&names, " > ", answer_text(step, "name"));
    }
    return names.text;
}

/* Returns what chooses the track: "categories: budget, events; effects: group:board". */
static const char *purpose(struct answer track)
{
    struct builder effects = builder_begin(track.scope);
    struct builder all = builder_begin(track.scope);
    builder_add(&effects, answer_format(track, "{may:list}"));
    answer_foreach (effect, track, "effects") {
        answer_foreach_field (kind, body, effect, "") {
            builder_add_item(&effects, ", ", kind);
        }
    }
    builder_add(&all, answer_format(track, "[categories: {categories:list}]"));
    if (effects.text[0] != '\0') {
        builder_add_item(&all, "; ", scope_format(track.scope, "effects: %s", effects.text));
    }
    return all.text;
}

static int run_list(struct cli *cli)
{
    static const struct version_list list = {.method = "track.list",
                                             .items = "tracks",
                                             .item = "track",
                                             .column = "STEPS",
                                             .describe = step_names,
                                             .purpose = purpose};
    return version_list_run(cli, &list);
}

/* Returns the longest time that a step may take. */
static const char *time_cell(struct answer step, void *context)
{
    (void)context;
    static const char *const names[] = {"within", "at_most", "open_for", "after"};
    uint64_t time_ms = 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0] && time_ms == 0; i++) {
        time_ms = answer_u64(step, names[i]);
    }
    return words_length_short(step.scope, time_ms);
}

static const char *condition_cell(struct answer step, void *context)
{
    (void)context;
    return words_track_step_short(step);
}

static void print_steps(const struct output *output, struct answer track)
{
    static const struct listing_column columns[] = {
        {"STEP", OUTPUT_LEFT, "{name}"},
        {"KIND", OUTPUT_LEFT, "{kind}"},
        {"TIME", OUTPUT_RIGHT, .text = time_cell},
        {"IF LATE", OUTPUT_LEFT, "{late}"},
        {"GOES ON WHEN", OUTPUT_WRAP, .text = condition_cell},
        {NULL},
    };
    struct output_table table;
    listing_table_init(&table, columns);
    answer_foreach (step, track, "steps") {
        listing_add_row(&table, columns, step, NULL);
    }
    output_table_finish(&table, output, "no steps: a proposal waits until a chair opens a poll");
}

/* Draws the track of a constitution. Only the file says where the tracks that it takes lead. */
static int draw_steps(struct cli *cli, struct answer track)
{
    struct answer tracks = answer_borrow(track.scope, NULL);
    answer_foreach (step, track, "steps") {
        if (answer_has(step, "takes") && tracks.json == NULL) {
            tracks = answer_at(cli_ask(cli, "constitution.get"), "file.tracks");
            if (tracks.json == NULL) {
                return cli->status;
            }
        }
    }
    plan_print_steps(&cli->output, words_flow(track, tracks));
    return 0;
}

static int run_show(struct cli *cli)
{
    struct answer version = version_ask(cli, "track.get");
    if (cli_printed(cli, "track", version)) {
        return cli->status;
    }
    const struct output *output = &cli->output;
    struct answer track = answer_at(version, "track");
    output_field(output, "track", answer_text(version, "id"));
    output_field(output, "version", answer_text(version, "version"));
    output_field(output, "title", answer_text(track, "title"));
    output_field(output, "for", answer_text(track, "for"));
    output_field(output, "categories", answer_format(track, "{categories:list}"));
    bool is_bound = words_track_is_bound(track);
    output_field(output, "admits",
                 answer_has(track, "admits") && !is_bound
                     ? "applicants, if their proposal passes the vote"
                     : "");
    output_field(output, "changed", version_origin(version));
    output_print(output, OUTPUT_PLAIN, "\n");
    if (is_bound) {
        answer_foreach (sentence, words_track(track), "") {
            output_words(output, 0, answer_text(sentence, ""));
        }
        output_print(output, OUTPUT_PLAIN, "\n");
        return draw_steps(cli, track);
    }
    print_steps(output, track);
    return 0;
}

static const struct args_option show_options[] = {
    {.name = "version-number",
     .argument = "N",
     .help = "The version to show (default: the newest)"},
    ARGS_END};

static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};

static const struct command track_commands[] = {
    {.verb = "put",
     .summary = "Create a track, or its next version (chair, without a constitution)",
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
                                              track_commands, COUNT_OF(track_commands)};
