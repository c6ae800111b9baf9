/* See show.h. */
#include "shared/constitutions/show.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/flow.h"
#include "client/words/meeting.h"
#include "client/words/rule.h"
#include "client/words/track.h"
#include "shared/constitutions/plan_print.h"
#include "shared/constitutions/rules_file.h"
#include "shared/constitutions/rewrite.h"
#include "shared/session/listing.h"

#define NO_CONSTITUTION "the cluster has no constitution, so its chairs can overrule everything"

/* Returns whether the text needs no escapes on a terminal, apart from tabs and line feeds. */
static bool is_printable(struct scope *scope, const char *text)
{
    struct scope round = {.parent = scope};
    bool is_safe = true;
    while (*text != '\0' && is_safe) {
        size_t size = strcspn(text, "\t\n");
        const char *piece = scope_copy(&round, slice_of(text, size));
        is_safe = strcmp(piece, scope_safe(&round, piece)) == 0;
        text += size + (text[size] != '\0');
        scope_clear(&round);
    }
    return is_safe;
}

/* Returns whether the stored text is safe to print, and has the same meaning as the stored map. */
static bool source_is_true(struct answer version)
{
    const char *source = answer_text(version, "source");
    struct rules_file draft;
    struct problems problems = {.file = "-"};
    rules_file_init(&draft, problems.file);
    buffer_append(&draft.text, source, strlen(source));
    bool is_true = source[0] != '\0' && is_printable(version.scope, source) &&
                   rules_file_parse(&draft, version.scope, &problems) &&
                   json_equal(draft.file.json, answer_at(version, "file").json);
    problems_close(&problems);
    rules_file_close(&draft);
    return is_true;
}

const char *show_text(struct answer version)
{
    return source_is_true(version) ? answer_text(version, "source")
                                   : rewrite_as_yaml(answer_at(version, "file"));
}

static const char *adopted_by(struct answer version, void *context)
{
    (void)context;
    return answer_format(version, answer_has(version, "proposal")
                                      ? "proposal {proposal}[, decision {decision}]"
                                      : "{by}, by hand");
}

/* Prints the policies and the tracks of a file in words. */
static void explain(const struct output *output, struct answer file)
{
    output_styled_words(output, OUTPUT_BOLD, 0, answer_text(file, "title"));
    answer_foreach (sentence, words_file_rules(file), "") {
        output_words(output, 0, answer_text(sentence, ""));
    }
    answer_foreach_field (name, policy, file, "policies") {
        output_print(output, OUTPUT_PLAIN, "\n");
        output_styled_words(output, OUTPUT_BOLD, 0,
                            scope_format(file.scope, "The policy %s", name));
        output_words(output, 0, words_list_join(words_policy(policy, WORDS_IDS), " "));
    }
    answer_foreach_field (name, track, file, "tracks") {
        plan_print_track(output, name, words_track(track),
                         words_flow(track, answer_at(file, "tracks")));
    }
}

int show_run(struct cli *cli)
{
    uint64_t number;
    TRY(cli_number(cli, "version-number", 1, UINT32_MAX, 0, &number));
    struct answer version = cli_ask(cli, "constitution.get",
                                    PARAMS(param_if(number > 0, param_number("version", number))),
                                    .may_be_missing = number == 0);
    if (version.json == NULL && number == 0 && cli_source(cli)->code == CONCLAVE_NOT_FOUND) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "`conclave constitution new FILE` writes one that you can edit",
                         NO_CONSTITUTION);
    }
    if (version.json != NULL && !source_is_true(version)) {
        (void)json_object_set_new(version.json, "source", json_null());
    }
    if (cli_printed(cli, "constitution", version)) {
        return cli->status;
    }
    if (args_given(&cli->args, "explain")) {
        explain(&cli->output, answer_at(version, "file"));
        return 0;
    }
    const char *text = show_text(version);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    /* The origin goes to standard error, so that the output is the file and nothing else. */
    if (!cli->output.quiet) {
        (void)fprintf(cli->output.error, "# %s%s\n",
                      answer_format(version, "version {version}, adopted {time:time}: "),
                      scope_safe(&cli->scope, adopted_by(version, NULL)));
    }
    if (cli->output.terminal) {
        output_block(&cli->output, 0, text);
    } else {
        output_print(&cli->output, OUTPUT_PLAIN, "%s", text);
    }
    return 0;
}

static const char *hash_cell(struct answer version, void *context)
{
    (void)context;
    return scope_format(version.scope, "%.12s", answer_text(version, "sha256"));
}

int show_run_list(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"VERSION", OUTPUT_RIGHT, "{version}"},  {"ADOPTED", OUTPUT_LEFT, "{time:time}"},
        {"BY", OUTPUT_LEFT, .text = adopted_by}, {"SHA-256", OUTPUT_SPARE, .text = hash_cell},
        {"TITLE", OUTPUT_SHRINK, "{title}"},     {NULL},
    };
    static const struct listing listing = {.method = "constitution.list",
                                           .cursor = "id",
                                           .schema = "constitutions",
                                           .nothing = NO_CONSTITUTION,
                                           .columns = columns};
    return listing_show(cli, &listing, NULL);
}
