/* See csv_options.h. */
#include "import/election/csv_options.h"

#include "shared/session/session.h"

const char *csv_option_of(enum csv_role role)
{
    ASSERT(role == CSV_RANK || role == CSV_CANDIDATE || role == CSV_LIST);
    return role == CSV_RANK ? "ranks" : role == CSV_CANDIDATE ? "candidates" : "ranking";
}

static int parse_map_option(struct csv_options *options, struct cli *cli, const char *text)
{
    const char *equals = strrchr(text, '=');
    if (options->answer_count == CSV_ANSWERS_MAX) {
        return cli_usage(cli, "more than %u of --map", CSV_ANSWERS_MAX);
    }
    struct csv_answer *answer = &options->answers[options->answer_count];
    answer->meaning.kind = CSV_TEXT;
    if (equals != NULL) {
        csv_key(answer->key, slice_of(text, (size_t)(equals - text)));
        answer->meaning = csv_cell_read(slice_of_text(equals + 1));
    }
    if (answer->meaning.kind == CSV_NUMBER && answer->meaning.number > 0) {
        answer->meaning.kind = CSV_ORDINAL;
    }
    if (answer->key[0] == '\0' || answer->meaning.kind == CSV_TEXT ||
        answer->meaning.kind == CSV_NUMBER) {
        return cli_usage(cli,
                         "--map %s: write ANSWER=yes, ANSWER=no, ANSWER=blank, ANSWER=overvote or "
                         "a rank, such as ANSWER=1",
                         text);
    }
    for (size_t i = 0; i < options->answer_count; i++) {
        if (strcmp(options->answers[i].key, answer->key) == 0) {
            return cli_usage(cli, "--map %s: this answer has a meaning already", text);
        }
    }
    struct csv_cell plain = csv_cell_read(slice_of_text(answer->key));
    if (plain.kind == CSV_NUMBER && plain.number != 1 && answer->meaning.kind == CSV_ORDINAL &&
        answer->meaning.number == 1) {
        options->has_best = true;
        options->best = plain.number;
    }
    options->answer_count++;
    return 0;
}

static int parse_column_options(struct csv_options *options, struct cli *cli)
{
    for (enum csv_role role = CSV_RANK; role <= CSV_LIST; role++) {
        if (!args_given(&cli->args, csv_option_of(role))) {
            continue;
        }
        if (options->named != CSV_LEFT_OUT || args_given(&cli->args, "contest")) {
            return cli_usage(cli, "--%s and --%s both choose the columns: give only one of them",
                             options->named == CSV_LEFT_OUT ? "contest"
                                                            : csv_option_of(options->named),
                             csv_option_of(role));
        }
        options->named = role;
    }
    if (options->header_line == CSV_NO_HEADER && options->named == CSV_LEFT_OUT) {
        return cli_usage(cli, "--header none: name the columns by their numbers with --ranks, "
                              "--candidates or --ranking, such as --ranks 1-3");
    }
    return 0;
}

int csv_options_parse(struct csv_options *options, struct cli *cli,
                      const struct recount_rules *rules)
{
    ASSERT(options != NULL && cli != NULL && rules != NULL);
    const char *header = args_text(&cli->args, "header");
    uint64_t line = CSV_NO_HEADER;
    if (header == NULL || strcmp(header, "none") != 0) {
        TRY(cli_number(cli, "header", 1, CSV_NO_HEADER - 1, 0, &line));
    }
    options->args = &cli->args;
    options->header_line = (uint32_t)line;
    options->count = args_text(&cli->args, "count");
    options->none = rules->none;
    options->needs_ranks = rules->rule.method == TALLY_STV && !args_given(&cli->args, "overvotes");
    for (size_t i = 0; i < args_count(&cli->args, "map"); i++) {
        TRY(parse_map_option(options, cli, args_nth(&cli->args, "map", i)));
    }
    const char *best = args_text(&cli->args, "best");
    options->has_direction = best != NULL;
    options->is_reversed = best != NULL && strcmp(best, "highest") == 0;
    if (best != NULL && !options->is_reversed && strcmp(best, "lowest") != 0) {
        return cli_usage(cli, "--best %s: write lowest or highest", best);
    }
    if (best != NULL && options->has_best) {
        return cli_usage(cli, "--best and --map both say which number is the best: give only one");
    }
    return parse_column_options(options, cli);
}

int csv_options_check(const struct csv_options *options, struct cli *cli)
{
    static const char *const names[] = {"ranks", "candidates", "ranking",
                                        "count", "header",     "best"};
    ASSERT(options != NULL && cli != NULL);
    for (size_t i = 0; !options->is_used && i < sizeof names / sizeof names[0]; i++) {
        if (args_given(&cli->args, names[i])) {
            return cli_usage(cli,
                             "--%s has no effect, because the file is not a table (CSV): "
                             "leave the option out, or give --format csv",
                             names[i]);
        }
    }
    for (size_t i = 0; i < options->answer_count; i++) {
        if (!options->answers[i].is_found) {
            return cli_usage(cli,
                             "--map %s has no effect, because no ballot has this answer where it "
                             "could mean that: check its spelling, or leave the option out",
                             args_nth(&cli->args, "map", i));
        }
    }
    return 0;
}
