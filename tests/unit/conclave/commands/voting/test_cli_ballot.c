/* Tests ballots in JSON, rationales in files, and the veto by a low score. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/numbers.h"
#include "tools/conclave/commands/voting/ballot_json.h"
#include "tools/conclave/shared/ballots/ballot_draft.h"
#include "tools/conclave/commands/voting/reason_file.h"
#include "tools/conclave/commands/voting/vote_ask.h"

static struct scope scope; /* owns the drafts and texts of a test */

/* Reads one answer from JSON and checks the reported problem; "" expects none. */
static void take(struct draft *draft, const char *answer, const char *problem)
{
    char text[256];
    snprintf(text, sizeof text, "{\"answers\":[%s]}", answer);
    json_t *ballot = json_loads(text, 0, NULL);
    assert_non_null(ballot);
    draft_init(draft, &scope, "p");
    assert_int_equal(draft_read_json(draft, ballot), problem[0] == '\0');
    assert_non_null(strstr(draft->problem, problem));
    json_decref(ballot);
}

static void json_answers_are_read_as_meant(void **state)
{
    (void)state;
    static const struct {
        const char *answer;
        const char *choice;
        bool veto;
        const char *why;
    } cases[] = {
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"It breaks.\"}", "no", true, "It breaks."},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":true,\"why\":\"w\"}", "no", true, "w"},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":false,\"why\":null}", "no", false, NULL},
        {"{\"q\":\"a\",\"a\":8}", "8", false, NULL},
        {"{\"q\":\"a\",\"a\":8.0}", "8", false, NULL},
        {"{\"q\":\"a\",\"a\":\"8\"}", "8", false, NULL},
        {"{\"q\":\"a\",\"a\":\"8.0\"}", "8", false, NULL},
        {"{\"q\":\"a\",\"a\":\"Yes\"}", "yes", false, NULL},
        /* Earlier releases accept these as no veto and no rationale. */
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":0,\"why\":false}", "no", false, NULL},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"\",\"why\":[]}", "no", false, NULL},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"false\",\"why\":{}}", "no", false, NULL},
        {"{\"q\":\"a\",\"a\":\"no\"}],\"why\":\"\",\"veto\":false,\"review\":null,\"more\":[", "no",
         false, NULL},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct draft draft;
        take(&draft, cases[i].answer, "");
        assert_int_equal(draft.answer_count, 1);
        assert_string_equal(draft.answers[0].choice, cases[i].choice);
        assert_int_equal(draft.answers[0].veto, cases[i].veto);
        if (cases[i].why == NULL) {
            assert_null(draft.answers[0].why);
        } else {
            assert_string_equal(draft.answers[0].why, cases[i].why);
        }
        scope_clear(&scope);
    }
}

static void invalid_ballots_are_refused(void **state)
{
    (void)state;
    static const struct {
        const char *answer;
        const char *problem;
    } cases[] = {
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"true\"}", "a: \"veto\" is \"true\""},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"Yes\"}", "a: \"veto\" is \"Yes\""},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":1}", "a: \"veto\" is 1"},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"nein\"}", "a: \"veto\" is \"nein\""},
        {"{\"q\":\"a\",\"a\":\"no\",\"veto\":\"It breaks.\",\"why\":\"y\"}", "both have a text"},
        {"{\"q\":\"a\",\"a\":\"no\",\"why\":[\"x\"]}", "a: \"why\" is [\"x\"]"},
        {"{\"q\":\"a\",\"a\":\"no\",\"vetto\":true}", "did you mean \"veto\"?"},
        {"{\"question\":\"a\",\"a\":\"no\"}", "did you mean \"q\"?"},
        {"{\"q\":\"a\",\"a\":8.5}", "a: \"a\" is 8.5"},
        {"{\"q\":\"a\",\"a\":-1}", "a=-1"},
        {"{\"q\":\"a\",\"a\":true}", "a: \"a\" is true"},
        {"{\"q\":\"a\",\"a\":\"no\"},{\"q\":\"a\",\"a\":\"no\"}", "answered twice"},
        {"{\"a\":\"no\"}", "no question id"},
        {"\"a\"", "an answer is an object"},
        {"{\"q\":\"a\",\"a\":\"no\"}],\"why\":\"It breaks.\",\"more\":[",
         "\"why\" is outside the answers"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct draft draft;
        take(&draft, cases[i].answer, cases[i].problem);
        scope_clear(&scope);
    }
}

/* Runs in a directory with the file reasons.txt. */
static void a_missing_file_is_not_taken_for_a_rationale(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        enum reason_kind kind;
        const char *near;
    } cases[] = {
        {"plain", REASON_TEXT, ""},
        {"@", REASON_TEXT, ""},
        {"@-", REASON_INPUT, ""},
        {"@reasons.txt", REASON_FILE, ""},
        {"@./reasons.txt", REASON_FILE, ""},
        {"@reason.txt", REASON_MISTAKE, "reasons.txt"},
        {"@raesons", REASON_MISTAKE, "reasons.txt"},
        {"@notes.md", REASON_MISTAKE, ""},
        {"@notes/why", REASON_MISTAKE, ""},
        {"@bob is right", REASON_TEXT, ""},
        {"@bob is right, see https://example.org/x.txt", REASON_TEXT, ""},
        {"@bob", REASON_TEXT, ""},
        {"@bob.", REASON_TEXT, ""},
    };
    char directory[] = "/tmp/test_cli_ballot_XXXXXX";
    char before[4096];
    assert_non_null(getcwd(before, sizeof before));
    assert_non_null(mkdtemp(directory));
    assert_int_equal(chdir(directory), 0);
    FILE *file = fopen("reasons.txt", "we");
    assert_non_null(file);
    (void)fclose(file);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const char *near;
        assert_int_equal(reason_kind_of(&scope, cases[i].text, &near), cases[i].kind);
        assert_string_equal(near, cases[i].near);
        scope_clear(&scope);
    }
    assert_int_equal(unlink("reasons.txt"), 0);
    assert_int_equal(chdir(before), 0);
    assert_int_equal(rmdir(directory), 0);
}

static void final_questions_are_known(void **state)
{
    (void)state;
    json_t *poll =
        json_loads("{\"questions\":[{\"question\":\"a\",\"rule\":{\"revote\":\"allowed\"}},"
                   "{\"question\":\"b\",\"rule\":{\"revote\":\"final\"}}]}",
                   0, NULL);
    assert_true(vote_ask_has_final(answer_borrow(&scope, poll), NULL));
    assert_true(vote_ask_has_final(answer_borrow(&scope, poll), "b"));
    assert_false(vote_ask_has_final(answer_borrow(&scope, poll), "a"));
    json_decref(poll);
}

/* Expects a prompt for a rationale only if the score is a veto, because the policy takes no
 * others. */
static void a_low_score_needs_a_justification(void **state)
{
    (void)state;
    static const struct {
        const char *lines;
        const char *why;
    } cases[] = {{"2\nno\nIt breaks.\n", "It breaks."}, {"3\n", NULL}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        json_t *poll = json_loads(
            "{\"title\":\"P\",\"questions\":[{\"question\":\"a\",\"title\":\"A\",\"method\":"
            "\"score\",\"proposal\":null,\"rule\":{\"method\":\"score\",\"min\":\"1\",\"max\":"
            "\"9\",\"pass\":[\"1\",\"2\",\">\"],\"rationale\":{\"mode\":\"none\"},\"veto\":{"
            "\"class\":\"c\",\"trigger\":[\"score\",\"2\"],\"justification\":\"5\"}}}]}",
            0, NULL);
        json_t *voter =
            json_loads("{\"elector\":true,\"classes\":[\"c\"],\"domains\":[]}", 0, NULL);
        FILE *input = fmemopen((void *)(uintptr_t)cases[i].lines, strlen(cases[i].lines), "r");
        FILE *nowhere = fopen("/dev/null", "we");
        assert_true(poll != NULL && voter != NULL && input != NULL && nowhere != NULL);
        const struct output output = {.file = nowhere, .error = nowhere, .width = 80};
        struct draft draft;
        int signal_number;
        draft_init(&draft, &scope, "p");
        assert_int_equal(vote_ask(&output, input, answer_borrow(&scope, NULL),
                                  answer_borrow(&scope, poll), answer_borrow(&scope, voter), true,
                                  NULL, &draft, &signal_number),
                         VOTE_ASK_SEND);
        assert_int_equal(draft.answer_count, 1);
        if (cases[i].why == NULL) {
            assert_null(draft.answers[0].why);
        } else {
            assert_string_equal(draft.answers[0].why, cases[i].why);
        }
        scope_clear(&scope);
        (void)fclose(input);
        (void)fclose(nowhere);
        json_decref(poll);
        json_decref(voter);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(json_answers_are_read_as_meant),
        cmocka_unit_test(invalid_ballots_are_refused),
        cmocka_unit_test(a_missing_file_is_not_taken_for_a_rationale),
        cmocka_unit_test(final_questions_are_known),
        cmocka_unit_test(a_low_score_needs_a_justification),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
