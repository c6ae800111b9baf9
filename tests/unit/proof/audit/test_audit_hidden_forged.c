/* Tests that the auditor's own rules would find a state machine that errs about trustees, or about
 * sealed and secret polls. As in test_audit_forged.c, each history is true until its last entry,
 * whose refused command seems to be accepted. The rules are from docs/reference/HIDDEN.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited_hidden.h"
#include "unit/support/tracks.h"

#define SEND(...) machine_submit(&audited, __VA_ARGS__)
#define SEALED    "'hidden':'sealed'"
#define SECRET    "'hidden':'secret'"
#define TWICE     SEALED ",'second':{'for_ms':3600000}"
#define YES       "[{'q':'q','a':'yes'}]"
#define WORD      "'hex:0100000000000000000000000000000000000000000000000000000000000000'"

/* Returns the body with these fields replaced. */
static json_t *with(json_t *body, const char *fields)
{
    assert_int_equal(json_object_update_new(body, machine_json("{%s}", fields)), 0);
    return body;
}

/* Sends the command that is due for a trustee, with another author or other fields. */
static const char *send_as(const char *author, const char *trustee, const char *fields)
{
    const char *kind = "";
    json_t *body = audited_step_body(trustee, HIDDEN_HONEST, &kind);
    return audited_send(author, kind, with(body, fields));
}

static void steps(size_t count)
{
    static const char *const all[] = {"tr1", "tr2", "tr3"};
    for (size_t i = 0; i < count; i++) {
        assert_string_equal(audited_step(all[i % 3], HIDDEN_HONEST), "ok");
    }
}

/* --- Trustees --- */

static json_t *add(const char *author, const char *id)
{
    return SEND(author, "trustee.add", "{'id':'%s','key':'%s'}", id, machine_real_key("new"));
}

static void only_members_add_trustees(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','status':'suspended'}");
    FORGE("not an active member", add("ann", "tr9"));

    audited_trustees();
    FORGE("the author was a trustee", add("tr1", "tr9"));

    audited_trustees();
    FORGE("its id was in use", add("ann", "tr1"));

    FORGE("does not show that it is a trustee", add("ann", "mira"));
}

static json_t *name(const char *author, const char *ids)
{
    return SEND(author, "cluster.set", "{'trustees':[%s]}", ids);
}

static void only_chairs_or_the_file_name_trustees(void **state)
{
    (void)state;
    audited_trustees();
    FORGE("the author was no chair", name("ann", "'tr2','tr3','tr4'"));

    audited_trustees();
    FORGE("it names 2 trustees", name("chair", "'tr1','tr2'"));

    audited_trustees();
    FORGE("\"ann\" is no trustee", name("chair", "'tr1','tr2','ann'"));

    audited_trustees();
    FORGE("key twice", name("chair", "'tr1','tr2','tr1'"));

    audited_trustees();
    audited_adopt("");
    FORGE("only the file names trustees", name("chair", "'tr2','tr3','tr4'"));
}

static void a_trustee_is_no_member(void **state)
{
    (void)state;
    audited_trustees();
    FORGE("it is about a trustee",
          SEND("chair", "member.update", "{'id':'tr1','status':'active'}"));

    audited_trustees();
    FORGE("it is about a trustee", SEND("chair", "member.revoke", "{'id':'tr1'}"));

    audited_trustees();
    FORGE("it is about a trustee",
          SEND("chair", "member.invite", "{'people':[{'id':'tr1','link':'%s'}]}",
               machine_real_key("link")));

    audited_trustees();
    FORGE("the author was a trustee",
          SEND("tr1", "member.add-key", "{'key':'%s'}", machine_real_key("new")));
}

/* --- Opening a poll --- */

static json_t *open_poll(const char *policy, const char *more)
{
    return SEND("chair", "poll.open",
                "{'id':'p','title':'P','open_for_ms':1000,'questions':[{'id':'q','title':'Q',"
                "'policy':'%s'}],%s}",
                policy, more);
}

static void a_poll_must_allow_its_hiding(void **state)
{
    (void)state;
    FORGE("no trustees were named", open_poll("simple-majority", SEALED));

    audited_trustees();
    FORGE("would betray voters", open_poll("simple-majority", SECRET ",'delegation':{}"));

    audited_trustees();
    FORGE("would betray voters", open_poll("expert-review", SECRET));

    audited_trustees();
    FORGE("would betray voters", open_poll("simple-majority", SECRET ",'least':6"));

    audited_trustees();
    machine_ok(&audited, "chair", "member.update", "{'id':'ann','weight':2}");
    FORGE("would betray voters", open_poll("simple-majority", SECRET));
}

/* --- The ceremony --- */

static void only_seats_make_the_key(void **state)
{
    (void)state;
    audited_open(SEALED);
    FORGE("the author was no trustee", send_as("ann", "tr1", ""));

    audited_open(SEALED);
    FORGE("no trustee of this poll", send_as("tr4", "tr1", ""));

    audited_open(SEALED);
    audited_work("12");
    audited_pass(10000);
    FORGE("no part in the present attempt", send_as("tr3", "tr1", ""));

    audited_open(SEALED);
    audited_work("12");
    FORGE("had not had its time", send_as("tr1", "tr3", "'attempt':2"));

    audited_open(SEALED);
    audited_work("1");
    audited_pass(60000);
    FORGE("still waited for enough trustees", send_as("tr2", "tr2", "'attempt':2"));
}

static void each_step_is_proven(void **state)
{
    (void)state;
    for (size_t stage = 0; stage < 3; stage++) {
        audited_open(SEALED);
        steps(3 * stage);
        FORGE("its proofs are not valid", send_as("tr1", "tr1", "'words':" WORD));
    }
    audited_open(SEALED);
    steps(3);
    FORGE("its proofs are not valid", send_as("tr1", "tr2", ""));

    audited_open(SEALED);
    steps(1);
    FORGE("out of turn", send_as("tr1", "tr2", ""));

    audited_open(SECRET);
    steps(6);
    FORGE("other terms", audited_step("tr1", HIDDEN_LIE_TERMS));

    audited_open(SEALED);
    steps(7);
    FORGE("the author had confirmed",
          SEND("tr1", "trustee.complain", "{'poll':'p','attempt':1,'seed':" WORD "}"));
}

/* --- Ballots --- */

static void open_with_key(const char *how)
{
    audited_open(how);
    audited_work("123");
}

static const char *cast(const char *member, uint64_t number, enum hidden_flaw flaw)
{
    return audited_send(member, "ballot.cast", audited_ballot(member, number, YES, flaw));
}

static void a_ballot_is_encrypted_in_order_and_in_time(void **state)
{
    (void)state;
    open_with_key(SEALED);
    FORGE("it is not encrypted", SEND("ann", "ballot.cast", "{'poll':'p','answers':" YES "}"));

    open_with_key(SECRET);
    FORGE("for another key", cast("ann", 1, HIDDEN_FLAW_KEY));

    open_with_key(SEALED);
    FORGE("no sealed ballot has its size", cast("ann", 1, HIDDEN_FLAW_SIZE));

    open_with_key(SEALED);
    assert_string_equal(cast("ann", 2, HIDDEN_FLAWLESS), "ok");
    FORGE("out of order", cast("ann", 2, HIDDEN_FLAWLESS));

    open_with_key(SEALED);
    FORGE("out of order", cast("ann", 17, HIDDEN_FLAWLESS));

    open_with_key(SECRET);
    FORGE("not on the roll", cast("tr1", 1, HIDDEN_FLAWLESS));

    open_with_key(SEALED);
    audited_say("bob", "no");
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    FORGE("had closed", cast("ann", 1, HIDDEN_FLAWLESS));

    open_with_key(TWICE);
    audited_say("bob", "no");
    audited_cast("ann", YES, HIDDEN_FLAW_GARBLED);
    audited_pass(DAY + 1);
    audited_work("12");
    audited_pass(1);
    audited_work("123");
    FORGE("no valid first ballot", cast("ann", 1, HIDDEN_FLAWLESS));
}

/* --- Closing and opening --- */

static void vote(const char *how, bool closes)
{
    open_with_key(how);
    audited_say("ann", "yes");
    audited_say("bob", "yes");
    audited_say("cy", "no");
    audited_pass(closes ? DAY + 1 : 1);
}

static void nothing_is_opened_before_the_close(void **state)
{
    (void)state;
    vote(SEALED, false);
    FORGE("was not being opened",
          SEND("tr1", "trustee.share", "{'poll':'p','round':1,'share':" WORD "}"));

    vote(SECRET, false);
    FORGE("was not being opened", SEND("tr1", "trustee.part", "{'poll':'p','words':" WORD "}"));

    vote(SECRET, false);
    FORGE("closed before all had voted", SEND("chair", "poll.close", "{'id':'p'}"));

    vote(SEALED, false);
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    FORGE("cancelled after its close", SEND("chair", "poll.cancel", "{'id':'p','reason':'No.'}"));

    vote(SEALED, false);
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    FORGE("while it was being opened", SEND("chair", "poll.close", "{'id':'p'}"));
}

static void shares_and_results_fit_the_poll(void **state)
{
    (void)state;
    vote(SEALED, true);
    FORGE("not the key share", send_as("tr1", "tr2", ""));

    vote(SEALED, true);
    steps(1);
    FORGE("came twice", send_as("tr1", "tr2", ""));

    vote(SECRET, true);
    FORGE("does not fit the way",
          SEND("tr1", "trustee.share", "{'poll':'p','round':1,'share':" WORD "}"));

    vote(SECRET, true);
    steps(1);
    FORGE("had sent it before", send_as("tr1", "tr2", ""));

    vote(SECRET, true);
    steps(2);
    FORGE("no ballots have this result", send_as("tr1", "tr1", "'result':'hex:90'"));
}

static void lose_the_timer(struct audit_events *events)
{
    (void)events;
    auditor->replay.next_due_ms = UINT64_MAX;
}

static void a_closed_poll_has_a_time_limit(void **state)
{
    (void)state;
    vote(SEALED, false);
    audited_hold_back();
    machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
    audited_expect_fault(lose_the_timer, "nothing ends poll \"p\"");
}

/* --- Decisions --- */

/* Presents a decision that has the auditor's own figures, but for `more_yes`, and expects a
 * fault. */
static void expect_dispute(uint64_t more_yes, const char *text)
{
    struct audit_published published = {.poll = slice_of_text("p"),
                                        .question = slice_of_text("q"),
                                        .outcome = slice_of_text("passed")};
    struct buffer written;
    const struct audit_poll *poll = audit_poll(auditor, published.poll);
    buffer_init(&written, KV_VALUE_BYTES);
    assert_int_equal(audit_polls_counted(&auditor->polls, poll, 0, &published.figures, &written),
                     CONCLAVE_OK);
    buffer_close(&written);
    published.index = poll->closed_index;
    published.figures.yes[0] += more_yes;
    assert_int_equal(audit_decision(auditor, &published), CONCLAVE_NOT_PROVEN);
    if (strstr(audit_fault(auditor)->text, text) == NULL) {
        fail_msg("expected \"%s\" in: %s", text, audit_fault(auditor)->text);
    }
    audited_start_again();
}

static void count(void)
{
    audited_work("12");
    audited_pass(1);
}

/* Gives the auditor another last ballot of cy than the nodes have, as if they had opened it
 * wrongly. */
static void swap_ballot(const char *answers)
{
    const struct audit_poll *poll = audit_poll(auditor, slice_of_text("p"));
    const struct audit_hidden_ballot head = {.number = 1};
    json_t *body = audited_ballot("cy", 1, answers, HIDDEN_FLAWLESS);
    struct buffer packed;
    struct buffer note;
    struct codec_tree tree;
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    buffer_init(&note, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, json_object_get(body, "hidden"));
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    buffer_append(&note, &head, sizeof head);
    buffer_append(&note, value_bytes(&tree.root).data, value_bytes(&tree.root).size);
    uint32_t cy = audit_people_find(&auditor->people, slice_of_text("cy"))->number;
    assert_int_equal(
        audit_note_write(auditor->polls.store, audit_hidden_key(poll, cy), buffer_slice(&note)),
        CONCLAVE_OK);
    codec_tree_close(&tree);
    buffer_close(&note);
    buffer_close(&packed);
    json_decref(body);
}

static void decisions_follow_from_the_ballots(void **state)
{
    (void)state;
    vote(SEALED, true);
    count();
    expect_dispute(1, "yes.0 = 3; its ballots say 2");

    vote(SECRET, true);
    count();
    expect_dispute(1, "yes.0 = 3; its ballots say 2");

    open_with_key(SEALED);
    audited_say("ann", "yes");
    audited_say("bob", "yes");
    audited_say("dee", "yes");
    audited_say("cy", "maybe");
    swap_ballot(YES);
    audited_pass(DAY + 1);
    count();
    expect_dispute(0, "hidden.void = 1; its ballots say 0");

    vote(TWICE, false);
    swap_ballot(YES);
    audited_pass(DAY);
    count();
    audited_work("123");
    audited_say("cy", "abstain");
    audited_pass(DAY);
    count();
    expect_dispute(0, "hidden.first.yes.0 = 2; its ballots say 3");
}

/* The trustees are honest, but have counted another box than that of the log. */
static void a_result_is_of_the_last_ballots(void **state)
{
    (void)state;
    vote(SECRET, false);
    swap_ballot("[{'q':'q','a':'no'}]");
    audited_pass(DAY);
    count();
    assert_int_equal(auditor->summary.false_results, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(only_members_add_trustees),
        AUDITED_TEST(only_chairs_or_the_file_name_trustees),
        AUDITED_TEST(a_trustee_is_no_member),
        AUDITED_TEST(a_poll_must_allow_its_hiding),
        AUDITED_TEST(only_seats_make_the_key),
        AUDITED_TEST(each_step_is_proven),
        AUDITED_TEST(a_ballot_is_encrypted_in_order_and_in_time),
        AUDITED_TEST(nothing_is_opened_before_the_close),
        AUDITED_TEST(shares_and_results_fit_the_poll),
        AUDITED_TEST(a_closed_poll_has_a_time_limit),
        AUDITED_TEST(decisions_follow_from_the_ballots),
        AUDITED_TEST(a_result_is_of_the_last_ballots),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
