/* Tests how `conclave vote` asks about options, and what it makes of the answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/conclave/commands/voting/ballot_json.h"
#include "tools/conclave/commands/voting/option_words.h"
#include "tools/conclave/commands/voting/vote_ask.h"

static struct scope scope; /* owns the drafts and texts of a test */

/* The voter sees the owl first. The last question has an id that is a number. */
static const char *const poll_text =
    "{'title':'Design','questions':["
    "{'question':'logo','title':'Which logo?','method':'ranked','none':'No logo','options':["
    "{'id':'fox','title':'Red fox'},{'id':'owl','title':'Owl'},{'id':'cat','title':'Cat'}],"
    "'shown':[{'id':'owl','title':'Owl'},{'id':'cat','title':'Cat'},"
    "{'id':'fox','title':'Red fox'},{'id':'none','title':'No logo'}],"
    "'rule':{'method':'ranked','unranked':'last','rationale':{'mode':'none'},"
    "'veto':{'class':'legal','trigger':'explicit'}}},"
    "{'question':'day','title':'Which days?','method':'approval','none':'None of these','options':["
    "{'id':'mon','title':'Monday'},{'id':'tue','title':'Tuesday'}],"
    "'shown':[{'id':'tue','title':'Tuesday'},{'id':'mon','title':'Monday'},"
    "{'id':'none','title':'None of these'}],"
    "'rule':{'method':'approval','most':'1','rationale':{'mode':'none'}}},"
    "{'question':'food','title':'How good?','method':'score','none':'None of these','options':["
    "{'id':'soup','title':'Soup'},{'id':'rice','title':'Rice'}],"
    "'shown':[{'id':'rice','title':'Rice'},{'id':'soup','title':'Soup'}],"
    "'rule':{'method':'score','min':'0','max':'9','rationale':{'mode':'none'}}},"
    "{'question':'year','title':'Which year?','method':'stv','none':null,'options':["
    "{'id':'2027','title':'Soon'},{'id':'2028','title':'Later'}],"
    "'shown':[{'id':'2028','title':'Later'},{'id':'2027','title':'Soon'}],"
    "'rule':{'method':'stv','rationale':{'mode':'none'}}}]}";

/* Reads JSON with single quotes. */
static json_t *json_of(const char *text)
{
    char *copy = strdup(text);
    assert_non_null(copy);
    for (char *at = strchr(copy, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    json_t *json = json_loads(copy, JSON_DECODE_ANY, NULL);
    assert_non_null(json);
    free(copy);
    return json;
}

/* Answers the questions with these lines. Sets `said` to the printed text, which the caller frees.
 */
static void vote(const char *lines, struct draft *draft, char **said)
{
    size_t size;
    json_t *poll = json_of(poll_text);
    assert_int_equal(json_object_set_new(poll, "casting", json_true()), 0);
    json_t *voter = json_of("{'elector':true,'classes':['legal'],'domains':[]}");
    FILE *input = fmemopen((void *)(uintptr_t)lines, strlen(lines), "r");
    FILE *file = open_memstream(said, &size);
    assert_true(input != NULL && file != NULL);
    const struct output output = {.file = file, .error = file, .width = 80};
    int signal_number;
    draft_init(draft, &scope, "design");
    assert_int_equal(vote_ask(&output, input, answer_borrow(&scope, NULL),
                              answer_borrow(&scope, poll), answer_borrow(&scope, voter), true, NULL,
                              draft, &signal_number),
                     VOTE_ASK_SEND);
    (void)fclose(input);
    (void)fclose(file);
    json_decref(poll);
    json_decref(voter);
}

/* Expects the answers of ballot.cast to be this JSON, also after the ballot was saved to a file. */
static void expect_ballot(const struct draft *draft, const char *expected)
{
    json_t *answers = json_of(expected);
    json_t *ballot = draft_json(draft);
    struct draft again;
    struct body first;
    struct body second;
    assert_true(json_equal(json_object_get(ballot, "answers"), answers));
    draft_init(&again, &scope, "design");
    assert_true(draft_read_json(&again, ballot));
    body_init(&first);
    body_init(&second);
    draft_write(draft, 1, NULL, &first);
    draft_write(&again, 1, NULL, &second);
    assert_int_equal(first.pairs.size, second.pairs.size);
    assert_memory_equal(first.pairs.data, second.pairs.data, first.pairs.size);
    body_close(&first);
    body_close(&second);
    json_decref(answers);
}

static void expect_said(const char *said, const char *text)
{
    if (strstr(said, text) == NULL) {
        fail_msg("\"%s\" is missing in:\n%s", text, said);
    }
}

static void answers_are_numbers(void **state)
{
    (void)state;
    struct draft draft;
    char *said;
    vote("3 1=2\n\n" /* ranks the fox first, and vetoes nothing */
         "1 2\n1\n"  /* one day too many, then one */
         "7\n10\n3\n"
         "2 1\n2027 2028\n", /* these ids are numbers themselves */
         &draft, &said);
    expect_ballot(&draft, "[{'q':'logo','a':['fox',['owl','cat']]},{'q':'day','a':['tue']},"
                          "{'q':'food','a':{'rice':7,'soup':3}},{'q':'year','a':['2027','2028']}]");
    expect_said(said, "; a runoff: an earlier vote ended in a tie");
    expect_said(said, "    3  Red fox (fox)\n");
    expect_said(said, "Type the numbers, best first: 3 1 2, or 3 1=2 if two are equal.\n"
                      "  Those that you leave out count as last.\n");
    expect_said(said, "= 1. Red fox, 2. Owl and Cat equal; not ranked: No logo, which counts as");
    expect_said(said, "Type the numbers of all that you approve (at most 1).");
    expect_said(said, "you can approve at most 1 option here, not 2");
    expect_said(said, "please enter a whole number from 0 to 9; every option needs one");
    expect_said(said, "Type the ids, best first: 2027 2028.");
    expect_said(said, "there is no option \"2\"");
    expect_said(said, "  food  Soup 3, Rice 7\n");
    scope_clear(&scope);
    free(said);
}

static void questions_and_vetoes_are_optional(void **state)
{
    (void)state;
    struct draft draft;
    char *said;
    vote("cat\n3\nIt is not ours.\n" /* the veto needs a reason */
         "\n"
         "abstain\n"
         "\n",
         &draft, &said);
    expect_ballot(&draft, "[{'q':'logo','a':['cat'],'veto':['fox'],'why':'It is not ours.'},"
                          "{'q':'food','a':'abstain'}]");
    expect_said(said, "      veto  fox\n");
    scope_clear(&scope);
    free(said);
}

static void files_have_the_form_of_ballot_cast(void **state)
{
    (void)state;
    struct draft draft;
    json_t *ballot = json_of(
        "{'answers':[{'q':'food','a':{'rice':'7','soup':3},'veto':[],'review':{'rice':'object'}},"
        "{'q':'day','a':[],'veto':['mon'],'why':'w','review':null}],'by':{'model':'m','version':"
        "null,'prompt':'00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff',"
        "'question':'ff112233445566778899aabbccddeeff00112233445566778899aabbccddeeff'}}");
    draft_init(&draft, &scope, "design");
    assert_true(draft_read_json(&draft, ballot));
    assert_string_equal(draft.answers[0].choice, "rice:7,soup:3");
    assert_string_equal(draft.answers[0].review, "rice:object");
    assert_false(draft.answers[0].veto);
    assert_string_equal(draft.answers[1].choice, "none");
    assert_string_equal(draft.by.model, "m");
    assert_int_equal(draft.by.question[0], 0xff);
    expect_ballot(&draft, "[{'q':'food','a':{'rice':7,'soup':3},'review':{'rice':'object'}},"
                          "{'q':'day','a':[],'veto':['mon'],'why':'w'}]");
    scope_clear(&scope);
    json_decref(ballot);

    static const char *const wrong[] = {
        "{'answers':[{'q':'food','a':'rice'}]}", "{'answers':[{'q':'food','a':{'rice':'much'}}]}",
        "{'answers':[{'q':'food','a':[3]}]}", "{'answers':[{'q':'food','a':['rice',[]]}]}",
        "{'answers':[],'by':{'model':'m'}}"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        ballot = json_of(wrong[i]);
        draft_init(&draft, &scope, "design");
        assert_false(draft_read_json(&draft, ballot));
        assert_string_not_equal(draft.problem, "");
        scope_clear(&scope);
        json_decref(ballot);
    }
}

static void words_say_what_is_left_out(void **state)
{
    (void)state;
    static const struct {
        const char *question;
        const char *answer;
        const char *words;
    } cases[] = {
        {"'method':'ranked','none':null,'rule':{'unranked':'skip'}", "[['a','b']]",
         "1. A and B equal; not ranked: C, which is not compared with the others"},
        {"'method':'ranked','none':'Nothing','rule':{'unranked':'last'}", "['c','none']",
         "1. C, 2. Nothing; not ranked: A and B, which count as last"},
        {"'method':'stv','none':null,'rule':{}", "['a']",
         "1. A; not ranked: B and C, which never get your vote"},
        {"'method':'stv','none':null,'rule':{}", "['a','c','b']", "1. A, 2. C, 3. B"},
        {"'method':'approval','none':'Nothing','rule':{}", "[]", "Nothing"},
        {"'method':'approval','none':'Nothing','rule':{}", "['a','b','c']", "A, B and C"},
        {"'method':'score','none':'Nothing','rule':{}", "{'c':'1','a':'2','b':'0'}",
         "A 2, B 0, C 1"},
        {"'method':'score','none':'Nothing','rule':{}", "'abstain'", "abstain"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[512];
        (void)snprintf(text, sizeof text,
                       "{%s,'options':[{'id':'a','title':'A'},{'id':'b','title':'B'},"
                       "{'id':'c','title':'C'}]}",
                       cases[i].question);
        json_t *question = json_of(text);
        json_t *answer = json_of(cases[i].answer);
        assert_string_equal(option_words(answer_borrow(&scope, question), answer), cases[i].words);
        scope_clear(&scope);
        json_decref(question);
        json_decref(answer);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(answers_are_numbers),
        cmocka_unit_test(questions_and_vetoes_are_optional),
        cmocka_unit_test(files_have_the_form_of_ballot_cast),
        cmocka_unit_test(words_say_what_is_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
