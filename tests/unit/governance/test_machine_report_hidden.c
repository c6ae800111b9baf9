/* Tests reports and insights about sealed and secret polls, which are made from a real state
 * machine. Expected figures were counted by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "client/report/insight/insight.h"
#include "unit/support/audited_hidden.h"
#include "unit/support/report_source.h"
#include "unit/support/tracks.h"

#define SEALED "'hidden':'sealed'"
#define SECRET "'hidden':'secret'"
#define TWICE  SEALED ",'second':{'for_ms':3600000}"
#define REASON "We need to eat together more often."

enum form {
    INSIGHT,
    ANSWERS,
    REPORT
};

static char text[16384]; /* the last insight or report as text, on one line */

static void keep_text(struct slice lines)
{
    size_t size = 0;
    for (size_t i = 0; i < lines.size; i++) {
        bool is_space = lines.data[i] == ' ' || lines.data[i] == '\n';
        if (!is_space || (size > 0 && text[size - 1] != ' ')) {
            assert_true(size + 1 < sizeof text);
            text[size++] = is_space ? ' ' : (char)lines.data[i];
        }
    }
    text[size] = '\0';
}

/* Returns a new reference. */
static json_t *make(enum form form, const char *poll)
{
    struct json_source fake;
    struct source *source = json_source_open(&fake, report_source_ask_machine, &audited);
    const struct report_period period = {.name = "all", .until_ms = audited.time_ms + 1};
    const char *const ann[] = {"ann"};
    struct answer made = form == REPORT    ? report_make(source, &period)
                         : form == ANSWERS ? insight_answers(source, poll, 0, ann, 1)
                                           : insight_make(source, poll, 0);
    assert_non_null(made.json);
    if (form == REPORT) {
        struct buffer lines;
        buffer_init(&lines, LIMIT_ANSWER_BYTES);
        report_write_text(made, &lines);
        keep_text(buffer_slice(&lines));
        buffer_close(&lines);
    } else if (form == INSIGHT) {
        keep_text(slice_of_text(insight_text(made, NULL)));
    }
    return json_source_close(&fake, made);
}

static void expect(enum form form, const char *path, const char *expected)
{
    json_t *made = make(form, "p");
    machine_expect_at(made, path, "%s", expected);
    json_decref(made);
}

static void expect_text(enum form form, const char *part)
{
    json_decref(make(form, "p"));
    if (strstr(text, part) == NULL) {
        fail_msg("expected \"%s\" in: %s", part, text);
    }
}

static void close_and_open(const char *trustees)
{
    audited_pass(DAY + 1);
    audited_work(trustees);
    audited_pass(1);
}

static void revote(const char *member, const char *answers)
{
    assert_string_equal(
        audited_send(member, "ballot.cast", audited_ballot(member, 2, answers, HIDDEN_FLAWLESS)),
        "ok");
}

/* Three say yes, two of them with the same reason, and dee says no. */
static void vote_blindly(const char *how)
{
    audited_open(how);
    audited_work("123");
    audited_cast("ann", "[{'q':'q','a':'yes','why':'" REASON "'}]", HIDDEN_FLAWLESS);
    audited_cast("bob", "[{'q':'q','a':'yes','why':'" REASON "'}]", HIDDEN_FLAWLESS);
    audited_say("cy", "yes");
    audited_say("dee", "no");
}

static void before_the_opening_there_is_only_turnout(void **state)
{
    (void)state;
    vote_blindly(SEALED);
    expect(INSIGHT, "forecast.voted", "4");
    expect(REPORT, "open.polls.0.voted", "4");
    expect_text(REPORT, "sealed");
    for (int phase = 0; phase < 2; phase++) {
        expect(INSIGHT, "hidden", "{'mode':'sealed','answers':'none'}");
        expect(INSIGHT, "findings", "[]");
        expect(ANSWERS, "questions", "[]");
        expect_text(INSIGHT, "The ballots are still sealed");
        expect(REPORT, "rationales.ballots", "0");
        machine_submit(&audited, "chair", "poll.close", "{'id':'p'}");
    }
    expect(INSIGHT, "forecast", "null");
    expect_text(REPORT, "the trustees are opening the result");
    expect_text(REPORT, "4 of 5 voted: hidden");
}

/* Dee changes to the leading answer, which nobody could know. */
static void sealed_ballots_follow_no_count(void **state)
{
    (void)state;
    vote_blindly(SEALED);
    revote("dee", "[{'q':'q','a':'yes'}]");
    close_and_open("12");
    expect(INSIGHT, "changes.items", "[]");
    expect(INSIGHT, "changes.why", "null");
    expect(INSIGHT, "rounds", "null");
    expect_text(INSIGHT,
                "the reason of bob resembles that of ann (100 % alike, neither could read");
    expect(REPORT, "rationales.ballots", "4");
    expect(REPORT, "rationales.reasons", "2");
    expect(REPORT, "insight.questions", "1");
}

static void both_rounds_are_compared(void **state)
{
    (void)state;
    vote_blindly(TWICE);
    audited_say("chair", "no");
    close_and_open("12");
    audited_work("123");
    audited_cast("dee", "[{'q':'q','a':'yes','why':'" REASON "'}]", HIDDEN_FLAWLESS);
    audited_say("cy", "abstain");
    audited_say("chair", "abstain");
    expect(INSIGHT, "hidden.answers", "'first'");
    expect(INSIGHT, "rounds", "null");
    expect(ANSWERS, "questions.0.all", "{'yes':3,'no':2}");
    close_and_open("23");
    expect(INSIGHT, "rounds",
           "[{'question':'q','leader':'yes',"
           "'blind':[{'answer':'yes','voters':3},{'answer':'no','voters':2}],"
           "'final':[{'answer':'yes','voters':3},{'answer':'abstain','voters':2}],'changes':["
           "{'member':'chair','from':'no','to':'abstain','direction':'other'},"
           "{'member':'cy','from':'yes','to':'abstain','direction':'away'},"
           "{'member':'dee','from':'no','to':'yes','direction':'towards'}]}]");
    expect_text(INSIGHT,
                "For q, the blind round had yes 3; no 2. The final count has yes 3; abstain "
                "2. dee changed to the answer that led in the blind round. cy changed away");
    expect(INSIGHT, "reasons.items",
           "[{'question':'q','member':'bob','of':'ann','percent':100,'after':null,'blind':true},"
           "{'question':'q','member':'dee','of':'ann','percent':100,'after':null}]");
    expect_text(REPORT, "sealed, with one revision");
}

static void a_secret_poll_is_never_compared(void **state)
{
    (void)state;
    audited_open(SECRET);
    audited_work("123");
    audited_say("ann", "yes");
    audited_say("bob", "yes");
    audited_say("cy", "no");
    expect(INSIGHT, "forecast", "null");
    close_and_open("12");
    expect(INSIGHT, "questions", "0");
    expect(ANSWERS, "hidden", "true");
    expect_text(INSIGHT, "The poll is secret");
    expect(REPORT, "insight", "null");
    expect(REPORT, "rationales.ballots", "0");
    expect(REPORT, "people.0.ballots", "1");
    expect(REPORT, "decided.0.voted", "3");

    machine_ok(&audited, "chair", "poll.open",
               "{'id':'later','title':'L','open_for_ms':1000,'questions':[{'id':'q','title':'Q',"
               "'policy':'simple-majority'}]}");
    json_t *later = make(INSIGHT, "later");
    machine_expect_at(later, "earlier", "[]");
    json_decref(later);
}

static void a_report_warns_of_missing_trustees(void **state)
{
    (void)state;
    audited_open(SEALED);
    audited_work("1");
    expect(REPORT, "alerts.0.level", "'critical'");
    expect_text(REPORT, "waits for trustees to make its key. No answer has come from tr2, tr3.");
    audited_work("13");
    audited_pass(10001);
    audited_work("13");
    expect(REPORT, "alerts.0.level", "'warning'");
    expect_text(REPORT, "was made without tr2. It can be opened only if all of the other trustees");
    audited_say("ann", "yes");
    close_and_open("3");
    expect_text(REPORT, "waits for trustees to open it. No answer has come from tr1, tr2.");
    audited_pass(7 * DAY);
    expect_text(REPORT, "has no result, because too few trustees answered.");
    expect_text(INSIGHT, "The ballots were never opened");
}

/* Who can read the ballots is a matter of the rules. */
static void a_report_lists_the_naming_of_trustees(void **state)
{
    (void)state;
    audited_trustees();
    expect_text(REPORT, "chair changes the settings of the cluster (trustees: ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(before_the_opening_there_is_only_turnout),
        AUDITED_TEST(sealed_ballots_follow_no_count),
        AUDITED_TEST(both_rounds_are_compared),
        AUDITED_TEST(a_secret_poll_is_never_compared),
        AUDITED_TEST(a_report_warns_of_missing_trustees),
        AUDITED_TEST(a_report_lists_the_naming_of_trustees),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
