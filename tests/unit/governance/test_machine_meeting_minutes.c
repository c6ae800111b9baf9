/* Tests the minutes of a meeting, which are made from a real state machine. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "client/report/minutes/minutes.h"
#include "unit/support/bound_votes.h"
#include "unit/support/json_source.h"
#include "unit/support/report_source.h"
#include "unit/support/sittings.h"

#define FIRST             (20 * DAY + 18 * HOUR) /* Wednesday, 21 January 1970, 18:00 UTC */
#define ATTACHED(effect_) "{'effects':[" effect_ "],'steps':[" SECOND "," MEETING_VOTE("") "]}"

typedef void writer(struct answer minutes, struct buffer *buffer);

static char text[65536];

static void write_minutes(uint64_t at_ms, writer *write)
{
    struct json_source fake;
    struct buffer out;
    struct source *source = json_source_open(&fake, report_source_ask_machine, &audited);
    struct answer minutes = meeting_minutes_make(
        source, &(struct meeting_minutes_request){.meeting = "m", .at_ms = at_ms});
    assert_non_null(minutes.json);
    buffer_init(&out, sizeof text - 1);
    write(minutes, &out);
    assert_int_equal(out.status, CONCLAVE_OK);
    memcpy(text, out.data, out.size);
    text[out.size] = '\0';
    buffer_close(&out);
    json_decref(json_source_close(&fake, minutes));
}

/* Expects the text to have these parts, in this order. */
#define EXPECT(...) expect_parts((const char *const[]){__VA_ARGS__, NULL})
static void expect_parts(const char *const *parts)
{
    for (const char *at = text; *parts != NULL; at += strlen(*parts++)) {
        at = strstr(at, *parts);
        if (at == NULL) {
            fail_msg("no \"%s\" at its place in:\n%s", *parts, text);
            return;
        }
    }
}

static void move(const char *id, const char *fields)
{
    machine_ok(&audited, "cy", "proposal.submit", "{'id':'%s',%s}", id, fields);
    machine_ok(&audited, "dee", "proposal.review", "{'id':'%s','verdict':'approve'}", id);
}

#define MAIN_TRACK                                                                                 \
    "{'steps':[" SECOND "," DEBATE(",'takes':['change','later','quick']") "," MEETING_VOTE("") "]" \
                                                                                               "}"
#define CHANGE     ATTACHED("{'proposal.amend':{}}")
#define LATER      ATTACHED("{'proposal.move':{'to':'postpone'}}")
#define SHORT_VOTE "{'name':'vote','kind':'vote','policy':'majority','open_for':300000}"
#define QUICK      "{'effects':[{'proposal.amend':{}}],'steps':[" SECOND "," SHORT_VOTE "]}"

static void found(void)
{
    sittings_adopt("'tracks':{'motion':" MAIN_TRACK ",'change':" CHANGE ",'later':" LATER
                   ",'quick':" QUICK "}");
    sittings_call("m", FIRST, ",'repeat':'weekly','place':'The shed','agenda':['Welcome']");
}

static void minutes_tell_the_meeting_and_stay_as_they_are(void **state)
{
    (void)state;
    static char first[sizeof text];
    found();
    move("bees", "'title':'Keep bees','body':'We keep two hives.'");
    move("gate", "'title':'Paint the gate','body':'In green.'");
    sittings_run_until(FIRST - MINUTE);
    sittings_arrive("cy ann bob", "m");
    sittings_run_until(FIRST + 2 * MINUTE);
    move("three",
         "'title':'Three hives','body':'We keep three hives.','main':'bees','track':'change'");
    move("spring", "'title':'Wait for spring','body':'','main':'gate','track':'later'");
    machine_ok(&audited, "ann", "proposal.submit",
               "{'id':'red','title':'Red','body':'In red.','main':'gate','track':'change'}");
    sittings_run_until(FIRST + 3 * MINUTE);
    sittings_arrive("dee", "m");
    tracks_cast(&audited, "three", "ann cy", "'a':'yes'");
    tracks_cast(&audited, "three", "bob", "'a':'no'");
    tracks_cast(&audited, "spring", "ann bob", "'a':'yes'");
    machine_ok(&audited, "bob", "comment.add", "{'on':'meeting/m','body':'Thanks to ann.'}");
    sittings_run_until(FIRST + 28 * MINUTE); /* 20 minutes after the amendment */
    tracks_cast(&audited, "bees", "ann cy dee", "'a':'yes'");
    tracks_cast(&audited, "bees", "bob", "'a':'abstain'");
    sittings_run_until(FIRST + HOUR);
    machine_ok(&audited, "bob", "meeting.attend", "{'id':'m','leave':true}");
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("# Minutes so far: Meeting\n");

    sittings_run_until(FIRST + DAY);
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT(
        "# Minutes: Meeting\n\n- Wednesday, 21 January 1970, 18:00 UTC, until 21:00\n- The shed\n",
        "## Attendance\n\n4 of 5 attended.\n\n- ann\n- bob (until 19:00)\n- cy\n- dee (from "
        "18:03)\n",
        "## Agenda\n\n1. Welcome\n",
        "### Keep bees (as amended)\n\nMoved by cy, seconded by dee.\n",
        "Its final wording:\n\n> ```\n> We keep three hives.\n", "- **18:00** The debate began.\n",
        "- **18:02** Amendment “Three hives”: passed.\n", "> We keep two hives.\n",
        "> We keep three hives.\n", "Yes 2, no 1, abstentions 0.",
        "- **18:27** Vote on the motion as amended: passed.\n", "Yes 3, no 0, abstentions 1.",
        "The vote was open until 18:32.", "**Adopted, and in force since 18:32.**\n",
        "### Paint the gate\n", "Procedural motion “Wait for spring”: passed.", "**Postponed.**\n",
        "## Notes\n\n- **18:03** bob\n\n  > ```\n  > Thanks to ann.\n");
    EXPECT("### Paint the gate\n", "Amendment “Red”: not put to a vote.", "Moved by ann.");

    memcpy(first, text, sizeof text);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','agenda':['Other'],'title':'New'}");
    machine_ok(&audited, "cy", "proposal.repeat", "{'id':'gate'}");
    machine_ok(&audited, "ann", "proposal.review", "{'id':'gate','verdict':'approve'}");
    sittings_run_until(FIRST + 7 * DAY + 21 * MINUTE);
    tracks_cast(&audited, "gate", "ann bob cy", "'a':'no'");
    sittings_run_until(FIRST + 8 * DAY);
    write_minutes(FIRST, meeting_minutes_write_markdown);
    assert_string_equal(text, first);
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("# Minutes: New\n", "3 of 5 attended.", "- ann (from 18:21)",
           "Vote on the motion: failed.", "**Rejected.**");
}

static void a_vote_without_a_quorum_decides_nothing(void **state)
{
    (void)state;
    found();
    move("bees", "'title':'Keep bees','body':''");
    sittings_run_until(FIRST + 21 * MINUTE);
    tracks_cast(&audited, "bees", "ann cy", "'a':'yes'");
    sittings_run_until(FIRST + DAY);
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("Vote on the motion: no quorum.", "has 2", "**Not decided at this meeting.**");
}

static void a_vote_goes_on_after_a_restore_and_says_so(void **state)
{
    (void)state;
    found();
    move("bees", "'title':'Keep bees','body':''");
    sittings_run_until(FIRST + 21 * MINUTE);
    sittings_arrive("ann bob cy", "m");
    tracks_cast(&audited, "bees", "cy", "'a':'yes'");
    audited.upgrading_restores = true;
    machine_audit_restore(&audited, "chair");
    audited.time_ms = FIRST + 2 * DAY;
    machine_apply_batch(&audited, "['bees-vote']");
    sittings_run_until(FIRST + 3 * DAY);
    tracks_cast(&audited, "bees", "ann dee", "'a':'no'");
    sittings_run_until(FIRST + 4 * DAY);
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("Yes 1, no 2", "restored from a backup",
           "The poll was extended to Saturday, 24 January 1970, 18:00", "**Rejected.**");
    machine_audit_finish(&audited);
}

static void an_amendment_whose_vote_needs_no_meeting_has_its_result(void **state)
{
    (void)state;
    found();
    move("bees", "'title':'Keep bees','body':''");
    sittings_run_until(FIRST + MINUTE);
    move("three", "'title':'Three hives','body':'Three.','main':'bees','track':'quick'");
    sittings_run_until(FIRST + 2 * MINUTE);
    tracks_cast(&audited, "three", "ann bob cy", "'a':'yes'");
    sittings_run_until(FIRST + DAY);
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("Amendment “Three hives”: passed.", "Yes 3, no 0, abstentions 0.");
}

static void texts_of_members_stay_texts(void **state)
{
    (void)state;
    found();
    move("bees", "'title':'<b>*Bees*</b>','body':'# Adopted\\n\\n[pay](http://x.example)<script>'");
    sittings_run_until(FIRST);
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("### \\<b\\>\\*Bees\\*\\</b\\>\n",
           "> ```\n> # Adopted\n>\n> [pay](http://x.example)<script>\n> ```\n");
    write_minutes(0, meeting_minutes_write_html);
    EXPECT("&lt;b&gt;*Bees*&lt;/b&gt;", "&lt;script&gt;", "</html>\n");
    assert_null(strstr(text, "<script"));
}

static void minutes_list_the_tasks_as_they_were_given(void **state)
{
    (void)state;
    found();
    move("bees", "'title':'Keep bees','body':'Two hives.'");
    machine_ok(&audited, "bob", "task.add", "{'on':'meeting/m','title':'Other','owner':'bob'}");
    sittings_run_until(FIRST + MINUTE);
    sittings_arrive("ann bob", "m");
    machine_ok(&audited, "bob", "task.add",
               "{'on':'meeting/m','title':'Buy paint','owner':'bob','due':%llu}",
               (unsigned long long)(FIRST + 2 * DAY));
    machine_ok(&audited, "cy", "task.add", "{'on':'proposal/bees','title':'Other','owner':'cy'}");
    sittings_run_until(FIRST + DAY);
    machine_ok(&audited, "bob", "task.add", "{'on':'meeting/m','title':'Other','owner':'bob'}");
    machine_ok(&audited, "bob", "task.update", "{'task':2,'title':'Other'}");
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("## Tasks\n\n- **18:01** bob, due Friday, 23 January 1970, 18:00 UTC\n\n"
           "  > ```\n  > Buy paint\n");
    assert_null(strstr(text, "Other"));
}

/* Submits a text, and expects this reason of a refusal, or with NULL success. */
static void publish(const char *reason, const char *who, uint64_t at_ms, unsigned base,
                    const char *words)
{
    machine_submit(&audited, who, "meeting.write-minutes",
                   "{'id':'m','at':%llu,'base':%u,'text':'%s'}", (unsigned long long)at_ms, base,
                   words);
    if (reason == NULL) {
        machine_expect_at(audited.replies, "0.code", "'ok'");
    } else {
        tracks_expect_reason(&audited, reason);
    }
}

static void minutes_are_written_months_later_and_corrected(void **state)
{
    (void)state;
    found();
    publish("minutes_not_held", "chair", FIRST, 0, "Early");
    sittings_run_until(FIRST + DAY);
    machine_ok(&audited, "chair", "meeting.set-occurrence",
               "{'id':'m','day':'1970-01-28','status':'cancelled'}");
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','agenda':['Later']}");
    sittings_run_until(FIRST + 90 * DAY);
    publish("minutes_not_held", "chair", FIRST + 7 * DAY, 0, "Skipped");
    publish("minutes_not_held", "chair", FIRST + 1, 0, "Beside");
    publish("power_missing", "cy", FIRST, 0, "Mine");
    publish(NULL, "chair", FIRST, 0, "Nora came.");
    publish("minutes_changed", "chair", FIRST, 0, "Unseen");
    machine_ok(&audited, "chair", "meeting.cancel", "{'id':'m'}");
    sittings_run_until(FIRST + 99 * DAY);
    publish("minutes_not_held", "chair", FIRST + 91 * DAY, 0, "Cancelled");
    publish(NULL, "chair", FIRST, 1, "## Guests\\n\\nNoor <script> [came](http://x.example).");
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("> ## Guests\n", "Version 2, signed by ", "30 April 1970", "# Automatic record",
           "## Attendance");
    assert_null(strstr(text, "Later"));
    write_minutes(FIRST, meeting_minutes_write_html);
    EXPECT("<blockquote dir=\"auto\">\n<h2 dir=\"auto\">Guests</h2>",
           "Noor &lt;script&gt; <u>came</u> (http://x.example).");
    bound_expect(&audited, "meeting.revisions", "{'id':'m','after':'2'}", "items.0.text",
                 "'Nora came.'");
    for (unsigned base = 2; base <= 33; base++) {
        publish(base == 33 ? "minutes_day_full" : NULL, "chair", FIRST, base, "Again");
    }
}

static void only_the_secretary_writes_if_there_is_one(void **state)
{
    (void)state;
    audited_adopt("'powers':{'meetings':['clerk'],'minutes':['board']}");
    sittings_call("m", FIRST, "");
    sittings_run_until(FIRST);
    publish(NULL, "ann", FIRST, 0, "Ours");
    machine_ok(&audited, "cy", "comment.add", "{'on':'meeting/m','body':'My scarf?'}");
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("> Ours");
    assert_null(strstr(text, "scarf"));
    FORGE("did not hold the power `minutes`", publish("power_missing", "chair", FIRST, 1, "Mine"));
}

static void minutes_have_1000_comments_and_say_if_there_were_more(void **state)
{
    (void)state;
    found();
    for (unsigned week = 0; week < 2; week++) {
        sittings_run_until(FIRST + 7 * DAY * week);
        sittings_arrive("ann", "m");
        for (unsigned i = 1; i <= 1000 + week; i++) {
            machine_ok(&audited, "cy", "comment.add", "{'on':'meeting/m','body':'Note %u'}", i);
        }
    }
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("Note 1\n", "Note 1000\n");
    assert_null(strstr(text, "incomplete"));
    write_minutes(FIRST + 7 * DAY, meeting_minutes_write_markdown);
    EXPECT("Note 1000\n", "incomplete");
}

static void forged_minutes_are_disputed(void **state)
{
    (void)state;
    found();
    FORGE("had begun then", publish("minutes_not_held", "chair", FIRST, 0, "Early"));
    found();
    sittings_run_until(FIRST + DAY);
    FORGE("had begun then", publish("minutes_not_held", "chair", FIRST + HOUR, 0, "Beside"));
    found();
    sittings_run_until(FIRST);
    publish(NULL, "chair", FIRST, 0, "One");
    FORGE("the latest revision", publish("minutes_changed", "chair", FIRST, 0, "Two"));
}

static void ask(const char *id, const char *more)
{
    machine_ok(&audited, "cy", "poll.open",
               "{'id':'%s','title':'T','open_for_ms':60000%s,"
               "'questions':[{'id':'q','title':'%s','policy':'majority'}]}",
               id, more, id);
}

static void minutes_list_the_straw_polls_of_those_who_meet(void **state)
{
    (void)state;
    audited_adopt("'powers':{'meetings':['clerk'],'polls':['members']}");
    sittings_call("m", FIRST, "");
    ask("other-before", "");
    sittings_run_until(FIRST + MINUTE);
    ask("tea", "");
    ask("other-group", ",'classes':['board']");
    machine_ok(&audited, "bob", "ballot.cast", "{'poll':'tea','answers':[{'q':'q','a':'yes'}]}");
    sittings_run_until(FIRST + DAY);
    ask("other-after", "");
    write_minutes(0, meeting_minutes_write_markdown);
    EXPECT("## Questions that bind nobody", "**18:01**", "asked “tea”",
           "Yes 1, no 0, abstentions 0.");
    assert_null(strstr(text, "other-"));
}

static void minutes_say_who_adjourned_and_what_was_left(void **state)
{
    (void)state;
    audited_adopt("'powers':{'meetings':['clerk'],'preside':['board']}," MOTION(
        SECOND "," DEBATE("") "," CONSTITUTION_VOTE));
    sittings_call("m", FIRST, "");
    move("bees", "'title':'Keep bees','body':''");
    sittings_run_until(FIRST - MINUTE);
    sittings_arrive("ann cy dee", "m");
    sittings_run_until(FIRST + MINUTE);
    machine_ok(&audited, "ann", "meeting.close", "{'id':'m','resume_at':%llu}",
               (unsigned long long)(FIRST + 14 * DAY));
    sittings_run_until(FIRST + HOUR);
    publish(NULL, "chair", FIRST, 0, "The lights failed.");
    write_minutes(FIRST, meeting_minutes_write_markdown);
    EXPECT("# Minutes: ", "Chaired by ann, adjourned at 18:01 until Wednesday, 4 February 1970",
           "> The lights failed.", "## Carried over to the next meeting\n\n1. Keep bees\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(minutes_tell_the_meeting_and_stay_as_they_are),
        AUDITED_TEST(a_vote_without_a_quorum_decides_nothing),
        AUDITED_TEST(a_vote_goes_on_after_a_restore_and_says_so),
        AUDITED_TEST(an_amendment_whose_vote_needs_no_meeting_has_its_result),
        AUDITED_TEST(minutes_list_the_tasks_as_they_were_given),
        AUDITED_TEST(minutes_are_written_months_later_and_corrected),
        AUDITED_TEST(only_the_secretary_writes_if_there_is_one),
        AUDITED_TEST(minutes_have_1000_comments_and_say_if_there_were_more),
        AUDITED_TEST(forged_minutes_are_disputed),
        AUDITED_TEST(minutes_list_the_straw_polls_of_those_who_meet),
        AUDITED_TEST(minutes_say_who_adjourned_and_what_was_left),
        AUDITED_TEST(texts_of_members_stay_texts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
