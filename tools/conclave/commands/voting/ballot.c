/* conclave ballot: lists and shows the ballots of a poll. */
#include <string.h>

#include "client/words/words.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "shared/session/session.h"
#include "shared/ballots/answer_line.h"
#include "shared/ballots/option_answer.h"
#include "commands/voting/option_words.h"
#include "shared/ballots/reasons.h"

static const char *line_of(struct answer ballot, const char *list)
{
    struct builder line = builder_begin(ballot.scope);
    answer_foreach (answer, ballot, list) {
        builder_format(&line, "%s%s=%s", answer_index == 0 ? "" : " ", answer_text(answer, "q"),
                       answer_line(answer));
    }
    return line.text;
}

/* Says what became of a ballot in the second round, or returns "". */
static const char *revision_of(struct answer ballot)
{
    return answer_has(ballot, "revision") ? "revised, still sealed"
           : answer_has(ballot, "void_revision")
               ? answer_format(ballot, "revision void: {void_revision}")
           : answer_has(ballot, "changed")
               ? scope_format(ballot.scope, "changed from %s", line_of(ballot, "first"))
               : "";
}

static const char *answers_of(struct answer ballot, void *context)
{
    (void)context;
    return answer_has(ballot, "hidden")
               ? "(hidden)"
               : words_note(ballot.scope, line_of(ballot, "answers"), revision_of(ballot));
}

static const struct listing_column columns[] = {
    {"MEMBER", OUTPUT_LEFT, .template = "{member}"},
    {"BALLOT", OUTPUT_RIGHT, .template = "{ballot}"},
    {"WEIGHT", OUTPUT_RIGHT, .template = "{weight}"},
    {"LOG", OUTPUT_RIGHT, .template = "{index}"},
    {"ANSWERS", OUTPUT_WRAP, .text = answers_of},
    {0},
};

static int run_list(struct cli *cli)
{
    static const struct listing listing = {.method = "ballot.list",
                                           .cursor = "member",
                                           .schema = "ballots",
                                           .nothing = "no ballots",
                                           .columns = columns};
    /* `brief` leaves out the rationales. */
    return listing_show(cli, &listing,
                        PARAMS(param_text("poll", args_word(&cli->args, 0)),
                               param_if(!cli->output.json, param_flag("brief", true))));
}

static bool names_options(struct answer ballot)
{
    answer_foreach (answer, ballot, "answers") {
        const json_t *choice = answer_at(answer, "a").json;
        if (json_is_array(choice) || json_is_object(choice)) {
            return true;
        }
    }
    return false;
}

/* Prints an answer about options in words, and then its vetoes and reviews. */
static void print_options(const struct output *output, struct answer question, struct answer answer)
{
    static const char *const keys[] = {"veto", "review"};
    output_words(output, 4 + strlen(answer_text(answer, "q")),
                 option_words(question, answer_at(answer, "a").json));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (answer_count(answer, keys[i]) > 0) {
            output_print(output, OUTPUT_PLAIN, "      %s  ", keys[i]);
            output_safe(output, OUTPUT_PLAIN, option_answer_text(answer_at(answer, keys[i])));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

static void print_answers(const struct output *output, struct answer ballot, struct answer poll)
{
    answer_foreach (answer, ballot, "answers") {
        struct answer question = reasons_question(poll, answer_text(answer, "q"));
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_BOLD, answer_text(answer, "q"));
        output_print(output, OUTPUT_PLAIN, "  ");
        if (option_question(question) && answer_has(answer, "a")) {
            print_options(output, question, answer);
        } else {
            output_safe(output, OUTPUT_PLAIN, answer_line(answer));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
        output_block(output, 6, answer_text(answer, "why"));
    }
}

static int run_show(struct cli *cli)
{
    TRY(member_id_word(cli, 1));
    struct answer ballot = cli_ask(cli, "ballot.get",
                                   PARAMS(param_text("poll", args_word(&cli->args, 0)),
                                          param_text("member", args_word(&cli->args, 1))));
    if (cli_printed(cli, "ballot", ballot)) {
        return cli->status;
    }
    /* The answer of poll.get, for the titles of the options. */
    struct answer poll = answer_borrow(&cli->scope, NULL);
    if (names_options(ballot)) {
        poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", answer_text(ballot, "poll"))));
        if (poll.json == NULL) {
            return cli->status;
        }
    }
    const struct output *output = &cli->output;
    output_field(output, "poll", answer_text(ballot, "poll"));
    output_field(output, "member", answer_text(ballot, "member"));
    output_field(output, "ballot", answer_text(ballot, "ballot"));
    output_field(output, "weight", answer_text(ballot, "weight"));
    output_field(output, "log", answer_format(ballot, "{index|0}, position {position|0}"));
    output_field(output, "claimed time", answer_format(ballot, "{claimed_at:time}"));
    output_field(output, "imported", answer_text(ballot, "imported.file"));
    output_field(output, "  sha256", answer_text(ballot, "imported.sha256"));
    output_field(output, "  timestamp", answer_text(ballot, "imported.timestamp"));
    output_field(output, "model", answer_format(ballot, "{by.model}[ {by.version}]"));
    output_field(output, "  prompt", answer_text(ballot, "by.prompt"));
    output_field(output, "  question", answer_text(ballot, "by.question"));
    output_field(output, "second round", revision_of(ballot));
    if (answer_has(ballot, "hidden")) {
        output_field(output, "answers", "hidden");
        return 0;
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    print_answers(output, ballot, poll);
    return 0;
}

static const char *ranking_of(struct answer ranking, void *context)
{
    (void)context;
    return answer_has(ranking, "illegal") ? "abstain (it was not a valid ranking)"
                                          : option_answer_text(answer_at(ranking, "a"));
}

static int run_rankings(struct cli *cli)
{
    static const struct listing_column ranking_columns[] = {
        {"NUMBER", OUTPUT_RIGHT, .template = "{id}"},
        {"QUESTION", OUTPUT_LEFT, .template = "{q}"},
        {"RANKING", OUTPUT_WRAP, .text = ranking_of},
        {0},
    };
    static const struct listing listing = {.method = "poll.rankings",
                                           .cursor = "id",
                                           .schema = "rankings",
                                           .nothing = "no rankings",
                                           .columns = ranking_columns};
    return listing_show(cli, &listing, PARAMS(param_text("id", args_word(&cli->args, 0))));
}

static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};

static const struct command ballot_commands[] = {
    {.verb = "list",
     .summary = "List the ballots of a poll: the valid ballot of each voter",
     .usage = "POLL",
     .details = "The table has no rationales. --json and `conclave ballot show` have them.",
     .examples = "conclave ballot list minutes-0004\nconclave ballot list minutes-0004 --json\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_list},
    {.verb = "rankings",
     .summary = "List the rankings of a decided secret poll, shuffled and without names",
     .usage = "POLL",
     .details = "Anybody can count them again.",
     .examples = "conclave ballot rankings leads\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_rankings},
    {.verb = "show",
     .summary = "Show a member's ballot with its rationales",
     .usage = "POLL MEMBER",
     .examples = "conclave ballot show minutes-0004 bob\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_show},
};

const struct command_group cli_group_ballot = {"ballot", "Show ballots and their rationales",
                                               ballot_commands, COUNT_OF(ballot_commands)};
