/* Tests how `conclave poll open` reads questions with options from the command line and from
 * files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/commands/commands.h"
#include "tools/conclave/commands/voting/poll_questions.h"
#include "unit/support/client_calls.h"
#include "unit/support/machine_json.h"

#define WORDS_MAX 20u

/* Parses the options of `poll open`, separated by "|". The words point into `text`. */
static void parse(struct cli *cli, char *text)
{
    const struct command *command = cli_find_command(cli_find_group("poll"), "open");
    char *words[WORDS_MAX];
    size_t count = 0;
    for (char *word = strtok_r(text, "|", &text); word != NULL; word = strtok_r(NULL, "|", &text)) {
        assert_true(count < WORDS_MAX);
        words[count++] = word;
    }
    if (!args_parse(&cli->args, words, count, &command->options, 1)) {
        fail_msg("%s", cli->args.problem);
    }
}

static void options_become_questions(void **state)
{
    (void)state;
    static const struct {
        const char *words, *questions;
    } cases[] = {
        {"--option|fox=A fox|--option|owl=An owl|--policy|ranked|--none|Keep it",
         "[{'id': 'logo', 'title': 'Which?', 'policy': 'ranked', 'none': 'Keep it', 'options': "
         "[{'id': 'fox', 'title': 'A fox'}, {'id': 'owl', 'title': 'An owl'}]}]"},
        /* Options that are dates keep their order. */
        {"--option|2026-06-12=Friday|--option|2026-06-13=Saturday|--winners|2",
         "[{'id': 'logo', 'title': 'Which?', 'policy': 'approval', 'winners': 2, 'order': 'fixed', "
         "'options': [{'id': '2026-06-12', 'title': 'Friday'}, {'id': '2026-06-13', 'title': "
         "'Saturday'}]}]"},
        /* Options belong to the question before them. */
        {"--question|a,title=A?|--question|b,policy=seats,title=B?|--option|x=X|--option|y=Y=Z|"
         "--proposal|P-1",
         "[{'id': 'a', 'title': 'A?', 'policy': 'simple-majority'}, {'id': 'b', 'title': 'B?', "
         "'policy': 'seats', 'options': [{'id': 'x', 'title': 'X'}, {'id': 'y', 'title': 'Y=Z'}]}, "
         "{'id': 'P-1', 'proposal': 'P-1', 'policy': 'simple-majority'}]"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct cli cli = {.output = {.file = stdout, .error = stderr}};
        char text[400];
        snprintf(text, sizeof text, "%s", cases[i].words);
        parse(&cli, text);
        json_t *questions = json_array();
        assert_int_equal(poll_questions_read(&cli, "logo", "Which?", questions), 0);
        machine_expect(questions, "%s", cases[i].questions);
        json_decref(questions);
        cli_release(&cli);
        args_close(&cli.args);
    }
}

static void faults_are_usage_errors(void **state)
{
    (void)state;
    static const char *const cases[] = {
        "--question|a,title=A?|--winners|2",        /* no options */
        "--proposal|P-1|--option|x=X",              /* the question is about one proposal */
        "--option|a red fox",                       /* no id */
        "--option|x=X|--winners|two",               /* no number */
        "--option|x=X|--winners|0",                 /* too few */
        "--option|x=X|--order|fixed|--order|fixed", /* twice for a question */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct cli cli = {.output = {.file = stdout, .error = stderr}};
        char text[400];
        snprintf(text, sizeof text, "%s", cases[i]);
        parse(&cli, text);
        int status =
            poll_questions_read(&cli, "logo", "Which?", scope_json(&cli.scope, json_array()));
        assert_int_equal(status, 2); /* conclave(1), "EXIT STATUS": wrong usage */
        cli_release(&cli);
        args_close(&cli.args);
    }
}

/* An option without a title stands for the proposal with its id. Here the first option has such a
 * proposal, and the second has none. */
static void untitled_options_can_be_proposals(void **state)
{
    (void)state;
    static const uint8_t proposal[] = {0x81, 0xa5, 'i', 'n', 'd', 'e', 'x', 0x07};
    static const struct fake_script script[] = {
        {.step = FAKE_ANSWER, .result = PACKED(proposal)},
        {.step = FAKE_ERROR, .text = "unknown_proposal"},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS),
                      .output = {.file = stdout, .error = stderr}};
    json_t *questions = machine_json("[{'id': 'q', 'options': ['P-7', 'ada', {'id': 'x', 'title': "
                                     "'X'}]}, {'id': 'r', 'options': {'fox': 'A fox'}}, "
                                     "{'id': 's'}]");
    assert_int_equal(poll_questions_expand(&cli, questions), 0);
    machine_expect(questions,
                   "[{'id': 'q', 'options': [{'id': 'P-7', 'proposal': 'P-7'}, {'id': 'ada', "
                   "'title': 'ada'}, {'id': 'x', 'title': 'X'}]}, {'id': 'r', 'options': [{'id': "
                   "'fox', 'title': 'A fox'}]}, {'id': 's'}]");
    assert_int_equal(fake_node_request_count(node), 2);
    json_decref(questions);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(options_become_questions),
        cmocka_unit_test(faults_are_usage_errors),
        cmocka_unit_test(untitled_options_can_be_proposals),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
