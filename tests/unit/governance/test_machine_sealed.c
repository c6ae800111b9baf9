/* Sealed polls with one round: their phases, ballots and opening. All counts are by hand. */
#include <sodium.h>
#include <stdio.h>

#include "governance/text/withheld.h"
#include "unit/support/hidden_scene.h"
#include "unit/support/machine_audit.h"

#define SEALED "'hidden':'sealed'"
#define ALL    MACHINE_PLAY_TRUSTEES
#define WEEK   (7 * DAY)
#define ZEROS  "'hex:0000000000000000000000000000000000000000000000000000000000000000'"

static void expect_work(const char *trustee, const char *expected)
{
    char params[64];
    (void)snprintf(params, sizeof params, "{'trustee':'%s'}", trustee);
    machine_play_expect(&scene, "trustee.work", params, expected);
}

static void a_poll_goes_through_its_phases(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    machine_expect_at(scene.events, "0.type", "'poll.opened'");
    scene_expect_poll("{'state':'open','hidden.phase':'preparing','hidden.key':null,"
                      "'hidden.need':2,'hidden.may_lose':1,'hidden.one_operator':'chair',"
                      "'hidden.open_within_ms':604800000,'hidden.least':0}");
    expect_work("tr2", "{'items.0.due':'join','items.0.poll':'p'}");
    tracks_expect_todo(&scene, "ada", "vote p");
    scene_refused("poll_preparing", "ada", "ballot.cast",
                  "{'poll':'p','number':1,'key':" ZEROS ",'hidden':'hex:00'}");

    scene_pass(0, ALL);
    machine_expect_at(scene.events, "1.type", "'poll.ready'");
    scene_vote("ada", "[{'q':'q','a':'yes','why':'Marked reason'}]");
    machine_expect_at(scene.replies, "0.result", "{'ballot':1,'answered':0}");
    machine_expect_at(scene.events, "0.ballots", "1");
    scene_vote("bob", SCENE_NO);
    scene_expect_poll("{'hidden.phase':'open','ballots':2,'voted':2,'quorum_missing':1,"
                      "'questions.0.yes':[0,0],'questions.0.no':[0,0],'questions.0.left_out':0,"
                      "'questions.0.verdict.outcome':'hidden','questions.0.verdict.quorum':[2,5]}");
    scene_vote("cy", SCENE_YES);
    scene_expect_ballot("ada", "{'hidden':true,'answers':[],'next_number':2}");
    tracks_expect_todo(&scene, "ada", "");
    tracks_expect_todo(&scene, "dee", "vote p");
    expect_work("tr2", "{'items.0.due':null}");

    scene_pass(HOUR + 1, "");
    machine_expect_at(scene.events, "0.type", "'poll.opening'");
    scene_expect_poll("{'state':'open','closed_by':null,'hidden.phase':'opening',"
                      "'hidden.closed_at':4600001,'hidden.open_by':609400001}");
    expect_work("tr2", "{'items.0.due':'share','items.0.closed_by':'deadline'}");
    tracks_expect_todo(&scene, "dee", "");
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAWLESS, SCENE_NO), "poll_opening");
    scene_pass(1000, "tr2");
    scene_expect_poll("{'hidden.trustees.1.answered':true,'hidden.trustees.0.answered':false,"
                      "'hidden.secret_keys':[],'questions.0.yes':[0,0]}");

    scene_pass(0, "tr3");
    machine_expect_at(scene.events, "0.decisions", "[['q','passed']]");
    scene_expect_poll("{'state':'closed','closed_by':'deadline','hidden.phase':'ended',"
                      "'closed_early':null,'closed_at':4601001}");
    scene_expect_decision("q", "{'text':'2/3 > 1/2: yes','tally.yes':[2,2],'tally.no':[1,1],"
                               "'hidden':{'mode':'sealed','void':0,'illegal':0,'first':null,"
                               "'changed':0}}");
    scene_expect_ballot("ada", "{'hidden':false,'answers.0.a':'yes',"
                               "'answers.0.why':'Marked reason'}");
    machine_play_expect(&scene, "ballot.list", "{'poll':'p'}",
                        "{'items.0.answers.0.why':'Marked reason','items.1.answers.0.a':'no'}");
    machine_play_expect(&scene, "ballot.list", "{'poll':'p','brief':true}",
                        "{'items.0.answers.0.why':null}");
    machine_play_expect(&scene, "poll.box", "{'id':'p'}", "{'items':[]}");
    expect_work("tr2", "{'items':[]}");
}

/* Stv has 4 valid ballots and so the quota 2. `a` has 3, and `b` gets its second vote from them. */
static void every_method_counts_as_with_open_ballots(void **state)
{
    (void)state;
    scene_compare_methods(SEALED, SCENE_METHODS("seats", 2));
    scene_expect_decision("one", "{'tally.score_sum':27,'tally.scored':[4,4]}");
    scene_expect_decision("each", "{'tally.result.sums':{'a':31,'b':20,'c':21}}");
    scene_expect_decision("some", "{'tally.result.approvals':{'a':3,'b':1,'c':1}}");
    scene_expect_decision("rank", "{'tally.result.winners':['a','b']}");
}

static void only_the_last_ballot_counts_and_numbers_rise(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    assert_string_equal(scene_cast("ada", 0, HIDDEN_FLAWLESS, SCENE_YES), "ballot_number");
    assert_string_equal(scene_cast("ada", 2, HIDDEN_FLAWLESS, SCENE_YES), "");
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAWLESS, SCENE_YES), "ballot_number");
    assert_string_equal(scene_cast("ada", 2, HIDDEN_FLAWLESS, SCENE_YES), "ballot_number");
    assert_string_equal(scene_cast("ada", 17, HIDDEN_FLAWLESS, SCENE_YES), "ballots_too_many");
    assert_string_equal(scene_cast("ada", 16, HIDDEN_FLAWLESS, SCENE_NO), "");
    machine_expect_at(scene.replies, "0.result.ballot", "2");
    assert_string_equal(scene_cast("ada", 16, HIDDEN_FLAWLESS, SCENE_YES), "ballots_too_many");
    scene_expect_poll("{'ballots':1}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'outcome':'no_quorum','tally.yes':[0,0],'tally.no':[1,1]}");
    scene_expect_ballot("ada", "{'ballot':2}");
}

static void one_final_policy_makes_all_final(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "policy.put",
               "{'id':'once','policy':{'method':'yesno','pass':[1,2,'>'],'revote':'final'}}");
    scene_start(SEALED, SCENE_YESNO ",{'id':'r','title':'R','policy':'once'}");
    scene_vote("ada", SCENE_YES);
    assert_string_equal(scene_cast("ada", 2, HIDDEN_FLAWLESS, SCENE_NO), "ballot_final");
}

static void ballots_of_the_wrong_form_are_refused(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("plain", "", SCENE_YESNO));
    scene_stop_auditing();
    tracks_admit(&scene, "late");
    scene_refused("ballot_not_hidden", "ada", "ballot.cast",
                  "{'poll':'p','answers':" SCENE_YES "}");
    scene_refused("ballot_not_hidden", "ada", "ballot.cast",
                  "{'poll':'p','hidden':'hex:00','answers':" SCENE_YES "}");
    scene_refused("ballot_not_hidden", "ada", "ballot.cast",
                  "{'poll':'p','hidden':'hex:00','by':{}}");
    scene_refused("ballot_not_hidden", "ada", "ballot.cast",
                  "{'poll':'p','hidden':'hex:00','imported':{}}");
    scene_refused("field_missing", "ada", "ballot.cast",
                  "{'poll':'p','hidden':'hex:00','number':1}");
    scene_refused("field_missing", "ada", "ballot.cast",
                  "{'poll':'p','hidden':'hex:00','key':" ZEROS "}");
    scene_refused("poll_not_hidden", "ada", "ballot.cast",
                  "{'poll':'plain','hidden':'hex:00','number':1,'key':" ZEROS "}");
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAW_KEY, SCENE_YES), "ballot_key");
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAW_SIZE, SCENE_YES), "ballot_hidden_size");
    assert_string_equal(scene_cast("late", 1, HIDDEN_FLAWLESS, SCENE_YES), "member_not_on_roll");
    scene.time_ms += HOUR + 1;
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAWLESS, SCENE_YES), "poll_past_closing");
    scene_expect_poll("{'ballots':0}");
}

static void a_void_ballot_leaves_its_member_without_one(void **state)
{
    (void)state;
    scene_admit(3);
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("chair", SCENE_YES);
    scene_vote("ada", SCENE_YES);
    assert_string_equal(scene_cast("ada", 2, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    assert_string_equal(scene_cast("bob", 1, HIDDEN_FLAW_COPIED, SCENE_YES), "");
    assert_string_equal(scene_cast("cy", 1, HIDDEN_FLAW_FOREIGN, SCENE_YES), "");
    scene_vote("dee", "[{'q':'q','a':'maybe'}]");
    scene_vote("m0", "[]");
    scene_vote("m1", "{'q':'q','a':'yes'}");
    scene_vote("m2", "[{'q':'q','a':'yes'},{'q':'other','a':'yes'}]");
    scene_expect_poll("{'ballots':8}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_poll("{'ballots':1,'voted':1,'hidden.void':7}");
    scene_expect_decision("q", "{'outcome':'no_quorum','tally.yes':[1,1],'hidden.void':7}");
    scene_expect_voter("bob", "{'items.0.voted':false,'items.0.void':'ballot_unreadable'}");
    scene_expect_voter("dee", "{'items.0.void':'answer_unknown'}");
    scene_expect_voter("m0", "{'items.0.void':'ballot_empty'}");
    scene_expect_voter("m2", "{'items.0.void':'question_unknown'}");
    machine_ask_refused(&scene, CONCLAVE_NOT_FOUND, "ballot.get", "{'poll':'p','member':'ada'}");
    assert_non_null(strstr(scene.query_error, "it was void (ballot_unreadable)"));
}

static void vetoes_reviews_and_weights_work(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "member.update", "{'id':'ada','weight':5,'classes':['all','red']}");
    machine_ok(&scene, "chair", "member.update", "{'id':'bob','classes':['all']}");
    machine_ok(&scene, "chair", "member.update", "{'id':'cy','roles':['expert:law']}");
    machine_ok(
        &scene, "chair", "policy.put",
        "{'id':'gates','policy':{'method':'yesno','pass':[1,2,'>'],'experts':{'domain':'law',"
        "'approvals':1,'objections':0},'veto':{'class':'red','trigger':'explicit',"
        "'share_of':'roll','reject':[1,1],'revise':[1,2]}}}");
    scene_start(SEALED ",'classes':['all']", "{'id':'q','title':'Q','policy':'gates'}");
    scene_expect_voter("ada", "{'items.0.vetoes':['red']}");
    scene_vote("ada", "[{'q':'q','a':'no','veto':true,'why':'It is against the law'}]");
    scene_vote("bob", "[{'q':'q','a':'no','veto':true,'why':'I have no veto'}]");
    scene_vote("cy", "[{'q':'q','review':'approve'}]");
    scene_expect_poll("{'ballots':3,'voted':2,'questions.0.verdict.veto':[0,0]}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'outcome':'rejected_by_veto','tally.no':[1,5],'tally.ballots':2,"
                               "'tally.verdict.approvals':1,'hidden.void':1}");
}

static void by_is_judged_as_of_the_ballot(void **state)
{
    char by[256];
    (void)state;
    scene_stop_auditing();
    machine_ok(&scene, "chair", "member.admit",
               "{'id':'bot','kind':'model','model':'m1','key':'%s'}", machine_key("bot"));
    scene_start(SEALED, SCENE_YESNO);
    json_t *poll = machine_play_ask(&scene, "poll.get", "{'id':'p'}");
    (void)snprintf(by, sizeof by, "{'model':'m1','prompt':" ZEROS ",'question':'%s'}",
                   json_string_value(machine_at(poll, "asked")));
    json_decref(poll);
    machine_play_add_ballot(&scene, "p", (struct hidden_vote){.member = "bot", .number = 1},
                            SCENE_YES, by);
    machine_play_add_ballot(&scene, "p", (struct hidden_vote){.member = "ada", .number = 1},
                            SCENE_YES, by);
    machine_apply_batch(&scene, NULL);
    scene_expect_ballot("bot", "{'by':null}");
    machine_ok(&scene, "chair", "member.update", "{'id':'bot','model':'m2'}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_ballot("bot", "{'by.model':'m1','answers.0.a':'yes'}");
    scene_expect_voter("ada", "{'items.0.void':'by_model_unknown'}");
}

static void delegations_are_those_of_the_close(void **state)
{
    (void)state;
    machine_ok(&scene, "bob", "delegation.set", "{'to':'ada'}");
    machine_ok(&scene, "cy", "delegation.set", "{'to':'ada'}");
    scene_start(SEALED ",'delegation':{}", SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    scene_vote("chair", SCENE_NO);
    assert_string_equal(scene_cast("cy", 1, HIDDEN_FLAW_GARBLED, SCENE_NO), "");
    scene_pass(HOUR + 1, "");
    machine_ok(&scene, "bob", "delegation.set", "{'to':'chair'}");
    machine_ok(&scene, "dee", "delegation.set", "{'to':'chair'}");
    machine_ok(&scene, "chair", "member.revoke", "{'id':'ada','reason':'R'}");
    scene_pass(0, ALL);
    scene_expect_decision("q", "{'tally.carried.yes':[2,2],'tally.carried.no':[0,0],"
                               "'delegation.carriers':[{'member':'ada','heads':2,'weight':2}]}");
}

static void a_delegate_who_was_revoked_before_the_close_carries_nothing(void **state)
{
    (void)state;
    machine_ok(&scene, "bob", "delegation.set", "{'to':'ada'}");
    scene_start(SEALED ",'delegation':{}", SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    machine_ok(&scene, "chair", "member.revoke", "{'id':'ada','reason':'R'}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'delegation.carried':[0,0],'delegation.lost.revoked':1}");
}

static const char *send_share_now(const char *trustee)
{
    const struct hidden_play play = machine_play(&scene, "p");
    struct hidden_step step;
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    assert_true(hidden_play_hasty(&play, trustee, &body, &step));
    machine_play_add(&scene, trustee, step.kind, buffer_slice(&body));
    buffer_close(&body);
    machine_apply_batch(&scene, NULL);
    return json_string_value(machine_at(scene.replies, "0.reason"));
}

static void only_true_shares_count_once_after_the_close(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    assert_string_equal(send_share_now("tr1"), "opening_early");
    scene_pass(HOUR + 1, "tr1");
    assert_string_equal(send_share_now("tr1"), "opening_twice");
    scene_refused("opening_share", "tr2", "trustee.share",
                  "{'poll':'p','round':1,'share':" ZEROS "}");
    scene_refused("opening_early", "tr2", "trustee.share",
                  "{'poll':'p','round':2,'share':" ZEROS "}");
    scene_refused("poll_not_hidden", "tr2", "trustee.part", "{'poll':'p','words':" ZEROS "}");
    machine_refused(&scene, "not_active", "chair", "trustee.share",
                    "{'poll':'p','round':1,'share':" ZEROS "}");
    assert_string_equal(machine_play_step(&scene, "p", "tr2", HIDDEN_HONEST), "");
    expect_work("tr3", "{'items.0.due':null}");
    assert_string_equal(send_share_now("tr3"), "opening_late");
}

static void a_trustee_without_a_seat_has_no_share(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    scene_pass(0, "tr2 tr3");
    scene_pass(10001, "tr2 tr3");
    scene_expect_poll("{'hidden.phase':'open','hidden.attempt':2,'hidden.may_lose':0,"
                      "'hidden.trustees.0.seated':false}");
    scene_vote("ada", SCENE_YES);
    scene_pass(HOUR, "");
    expect_work("tr1", "{'items.0.due':null,'items.0.seated':false}");
    scene_refused("opening_no_seat", "tr1", "trustee.share",
                  "{'poll':'p','round':1,'share':" ZEROS "}");
    scene_pass(0, "tr2 tr3");
    scene_expect_decision("q", "{'tally.yes':[1,1]}");
}

static void a_poll_keeps_its_trustees_until_it_ends(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':[]}");
    scene_refused("hidden_no_trustees", "chair", "poll.open", scene_body("n", SEALED, SCENE_YESNO));
    scene_pass(HOUR + 1, "tr1 tr2");
    scene_expect_decision("q", "{'tally.yes':[1,1]}");
    machine_play_expect(&scene, "member.get", "{'id':'tr1'}", "{'in_service':false}");
}

static void without_enough_trustees_it_is_not_opened(void **state)
{
    (void)state;
    machine_ok(&scene, "ada", "proposal.submit", "{'id':'P','title':'T','body':'B'}");
    scene_start(SEALED ",'open_within_ms':5000,'delegation':{}",
                "{'id':'q','proposal':'P','policy':'simple-majority'},"
                "{'id':'s','title':'S','policy':'seats'," SCENE_ABC "}");
    scene_vote("ada", SCENE_YES);
    scene_pass(HOUR + 1, "tr1");
    scene_pass(5000, "tr1");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "tr1");
    scene_expect_poll("{'state':'closed','closed_by':'deadline','ballots':1}");
    scene_expect_decision("q", "{'outcome':'not_opened','tally.yes':[0,0],'tally.left_out':0,"
                               "'text':'the trustees did not open the ballots'}");
    scene_expect_decision("s", "{'text':'the trustees did not open the ballots'}");
    scene_expect_ballot("ada", "{'hidden':true,'answers':[]}");
    machine_play_expect(&scene, "proposal.get", "{'id':'P'}", "{'stage':'submitted'}");
    assert_string_equal(send_share_now("tr2"), "opening_late");
}

static void a_poll_without_a_key_ends_after_half_of_its_time(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    scene_pass(HOUR / 2, "");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "");
    scene_expect_decision("q", "{'outcome':'not_opened'}");
    scene_expect_poll("{'closed_by':'deadline','closed_early':null}");
    machine_play_expect(&scene, "poll.ceremony", "{'id':'p'}", "{'stage':'stopped'}");
}

static void a_short_poll_waits_ten_minutes_for_its_key(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':700000," SEALED ",'questions':[" SCENE_YESNO
               "]}");
    scene_pass(600000, "");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "");
    scene_expect_decision("q", "{'outcome':'not_opened'}");
}

/* The poll opens at 1,000,000, and is extended to two hours. */
static void an_extension_gives_the_trustees_half_of_it(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    machine_ok(&scene, "chair", "poll.extend", "{'id':'p','closes_at':8200000}");
    scene_pass(HOUR, "");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "");
    scene_expect_decision("q", "{'outcome':'not_opened'}");
}

static void a_key_at_the_last_moment_leaves_the_voters_half_of_the_time(void **state)
{
    (void)state;
    scene_open(SEALED, SCENE_YESNO);
    scene_pass(HOUR / 2, ALL);
    scene_pass(HOUR / 2, "");
    scene_vote("ada", SCENE_YES);
    scene_pass(1, ALL);
    scene_expect_decision("q", "{'tally.yes':[1,1]}");
}

static void a_poll_without_ballots_needs_no_trustees(void **state)
{
    (void)state;
    scene_start(SEALED ",'delegation':{}", SCENE_YESNO);
    scene_pass(HOUR + 1, "");
    scene_expect_decision("q", "{'outcome':'no_quorum'}");
}

static void a_chair_can_close_but_then_change_nothing(void **state)
{
    (void)state;
    scene_start(SEALED,
                SCENE_YESNO ",{'id':'s','title':'S','policy':'approval','options':["
                            "{'id':'a','title':'A','member':'ada'},{'id':'b','title':'B'}]}");
    machine_ok(&scene, "chair", "poll.extend", "{'id':'p','closes_at':5000000}");
    scene_vote("ada", SCENE_YES);
    scene.time_ms += 1000;
    machine_expect(machine_ok(&scene, "chair", "poll.close", "{'id':'p'}"), "{'decisions':[]}");
    expect_work("tr1", "{'items.0.closed_by':'chair','items.0.closes_at':5000000}");
    tracks_expect_todo(&scene, "bob", "");
    machine_play_expect(&scene, "poll.waiting", "{'member':'bob'}", "{'items':[]}");
    scene_refused("poll_opening", "chair", "poll.close", "{'id':'p'}");
    scene_refused("poll_opening", "chair", "poll.cancel", "{'id':'p','reason':'R'}");
    scene_refused("change_too_late", "chair", "poll.extend", "{'id':'p','closes_at':6000000}");
    scene_refused("change_too_late", "ada", "poll.withdraw",
                  "{'id':'p','question':'s','option':'a'}");
    scene_pass(DAY, ALL);
    scene_expect_poll("{'closed_by':'chair','closed_early':{'by':'chair','before_end':3999000}}");
}

static void a_cancelled_poll_is_never_opened(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    machine_ok(&scene, "chair", "poll.cancel", "{'id':'p','reason':'R'}");
    expect_work("tr1", "{'items':[]}");
    assert_string_equal(send_share_now("tr1"), "opening_late");
    assert_string_equal(scene_cast("bob", 1, HIDDEN_FLAWLESS, SCENE_NO), "poll_not_open");
    scene_expect_decision("q", "{'outcome':'cancelled','tally.yes':[0,0]}");
    scene_expect_ballot("ada", "{'hidden':true}");
}

#define PAUSE_MS 8u /* between two entries that open ballots */

static void cast_120(void)
{
    scene_admit(120);
    scene_start(SEALED, SCENE_YESNO);
    for (unsigned i = 0; i < 120; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_play_add_ballot(&scene, "p", (struct hidden_vote){.member = id, .number = 1},
                                i % 3 == 0 ? SCENE_NO : SCENE_YES, NULL);
    }
    machine_apply_batch(&scene, NULL);
    scene_pass(HOUR + 1, "tr1");
    assert_string_equal(machine_play_step(&scene, "p", "tr2", HIDDEN_HONEST), "");
}

static void pass_pauses(unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        scene_pass(PAUSE_MS, "");
    }
}

static void an_entry_opens_20_ballots_and_then_pauses(void **state)
{
    (void)state;
    cast_120();
    assert_true(machine_play_lead(&scene));
    machine_play_expect(&scene, "poll.box", "{'id':'p','limit':1}", "{'items.0.member':'m20'}");
    scene_expect_poll("{'questions.0.yes':[0,0],'quorum_missing':0}");
    for (unsigned i = 0; i < 5; i++) {
        scene.time_ms += PAUSE_MS - 1;
        assert_false(machine_play_lead(&scene));
        scene.time_ms++;
        assert_true(machine_play_lead(&scene));
    }
    /* The poll is due now, which must not keep members from delegating in other polls. */
    machine_ok(&scene, "bob", "delegation.set", "{'to':'ada'}");
    scene_expect_poll("{'state':'open'}");
    assert_true(machine_play_lead(&scene));
    scene_expect_decision("q", "{'tally.yes':[80,80],'tally.no':[40,40]}");
    assert_false(machine_play_lead(&scene));
    machine_play_expect(&scene, "ballot.list", "{'poll':'p','limit':1000}",
                        "{'more':true,'items.99.member':'m99'}");
}

static void a_known_key_opens_the_poll_however_late(void **state)
{
    (void)state;
    cast_120();
    assert_true(machine_play_lead(&scene));
    scene_pass(2 * WEEK, "");
    pass_pauses(4);
    scene_expect_decision("q", "{'outcome':'passed','tally.yes':[80,80]}");
}

static void a_chair_resumes_the_opening_after_time_was_set_back(void **state)
{
    (void)state;
    cast_120();
    machine_set_back(&scene, HOUR / 2);
    assert_false(machine_play_lead(&scene));
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_pass(0, "");
    pass_pauses(5);
    scene_expect_poll("{'closed_by':'deadline','questions.0.yes':[80,80]}");
    scene_pass(HOUR, ""); /* the earlier timer finds nothing to do */
    scene_expect_poll("{'questions.0.yes':[80,80]}");
}

static void a_restored_poll_goes_on(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("young", SEALED, SCENE_YESNO));
    assert_string_equal(machine_play_step(&scene, "young", "tr1", HIDDEN_HONEST), "");
    scene_vote("ada", SCENE_YES);
    scene_restore();
    machine_play_on(&scene, "young", ALL);
    machine_play_expect(&scene, "poll.get", "{'id':'young'}",
                        "{'hidden.phase':'open','hidden.attempt':2}");
    scene_vote("bob", SCENE_YES);
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'tally.yes':[2,2]}");
}

static void a_restore_gives_the_trustees_their_time_again(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    scene_pass(HOUR + 1, "");
    scene.time_ms += 2 * WEEK;
    scene_restore();
    scene_pass(WEEK, ALL);
    scene_expect_decision("q", "{'tally.yes':[1,1]}");
}

static void a_chair_takes_a_step_that_was_set_aside(void **state)
{
    (void)state;
    machine_close(&scene);
    machine_audit_open_endorsing(&scene);
    machine_play_name_trustees(&scene);
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("chair", SCENE_YES);
    scene.time_ms += HOUR + 1;
    machine_audit_add_set_aside(&scene, "chair", "closing:0");
    machine_apply_batch(&scene, "['p']");
    scene_pass(2 * WEEK, ALL);
    scene_expect_poll("{'hidden.phase':'open'}");
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_pass(0, ALL);
    scene_expect_decision("q", "{'outcome':'passed'}");
}

static void withhold(struct slice text)
{
    uint8_t digest[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof digest + 1];
    (void)crypto_hash_sha256(digest, text.data, text.size);
    machine_ok(&scene, "chair", "text.withhold", "{'ground':'other','digests':'hex:%s'}",
               sodium_bin2hex(hex, sizeof hex, digest, sizeof digest));
}

/* Returns how many bytes of the accepted ballot in this entry the public can read. */
static size_t public_bytes(uint64_t index)
{
    struct kv_transaction *transaction;
    struct batch batch;
    struct slice command;
    struct buffer masked;
    uint32_t withholding;
    buffer_init(&masked, LIMIT_FRAME_BYTES);
    assert_int_equal(batch_decode(&batch, buffer_slice(&scene.log[index])), CONCLAVE_OK);
    assert_int_equal(codec_get_bytes(&batch.commands[0], &command), CONCLAVE_OK);
    assert_int_equal(kv_begin(scene.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(withheld_from_command(transaction, command, true, &withholding, &masked),
                     CONCLAVE_OK);
    size_t size = withholding == 0 ? command.size : masked.size;
    kv_abort(transaction);
    batch_close(&batch);
    buffer_close(&masked);
    return size;
}

static void a_withheld_reason_takes_its_ciphertext_out_of_the_public_log(void **state)
{
    (void)state;
    scene_start(SEALED, SCENE_YESNO);
    const uint64_t first = scene.index + 1;
    scene_vote("ada", "[{'q':'q','a':'yes','why':'Rude'}]");
    scene_vote("bob", "[{'q':'q','a':'yes','why':'Rude'}]");
    assert_string_equal(scene_cast("bob", 2, HIDDEN_FLAWLESS, SCENE_YES), "");
    withhold(slice_of_text("Rude"));
    withhold(slice_of_text("yes"));
    assert_true(public_bytes(first) >
                1072); /* otherwise a guess could be tested before the close */
    scene_pass(HOUR + 1, ALL);
    scene_expect_ballot("ada", "{'answers.0.why':'[withheld #1]','answers.0.a':'yes'}");
    assert_true(public_bytes(first) < 300);
    assert_true(public_bytes(first + 1) < 300);
    assert_true(public_bytes(first + 2) > 1072);
}

/* A void ballot can have thousands of reasons, and every reader of the log would wait for their
 * hashes. */
static void only_as_many_reasons_are_searched_as_a_ballot_can_have(void **state)
{
    char answers[2048] = "[";
    size_t size = 1;
    (void)state;
    for (unsigned i = 0; i < LIMIT_QUESTIONS; i++) {
        size += (size_t)snprintf(answers + size, sizeof answers - size, "{'why':'%u'},", i + 1);
    }
    (void)snprintf(answers + size, sizeof answers - size, "{'why':'Further'}]");
    scene_start(SEALED, SCENE_YESNO);
    scene_vote("ada", answers);
    const uint64_t index = scene.index;
    scene_pass(HOUR + 1, ALL);
    withhold(slice_of_text("Further"));
    assert_true(public_bytes(index) > 1072);
    withhold(slice_of_text("64"));
    assert_true(public_bytes(index) < 300);
}

static void expect_not_withheld(const char *method, const char *path)
{
    uint8_t bytes[2048];
    size_t size;
    json_t *before = machine_play_ask(&scene, method, "{'id':'p'}");
    const char *hex = json_string_value(machine_at(before, path)) + strlen("hex:");
    assert_int_equal(sodium_hex2bin(bytes, sizeof bytes, hex, strlen(hex), NULL, &size, NULL), 0);
    withhold(slice_of(bytes, size));
    json_t *after = machine_play_ask(&scene, method, "{'id':'p'}");
    assert_true(json_equal(machine_at(before, path), machine_at(after, path)));
    json_decref(before);
    json_decref(after);
}

static void an_officer_cannot_withhold_what_voters_and_trustees_need(void **state)
{
    (void)state;
    scene_start("'hidden':'secret'", SCENE_YESNO);
    expect_not_withheld("poll.key", "terms");
    expect_not_withheld("poll.key", "confirms.0.command");
    expect_not_withheld("poll.ceremony", "seats.0.join");
    expect_not_withheld("poll.ceremony", "seats.0.deal");
    expect_not_withheld("poll.ceremony", "seats.0.confirm");
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_YES);
    scene_vote("cy", SCENE_YES);
    scene_pass(HOUR + 1, ALL);
    expect_not_withheld("poll.box", "items.0.hidden");
    expect_not_withheld("poll.steps", "items.0.data");
    expect_not_withheld("poll.steps", "result");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(a_poll_goes_through_its_phases),
        SCENE_TEST(every_method_counts_as_with_open_ballots),
        SCENE_TEST(only_the_last_ballot_counts_and_numbers_rise),
        SCENE_TEST(one_final_policy_makes_all_final),
        SCENE_TEST(ballots_of_the_wrong_form_are_refused),
        SCENE_TEST(a_void_ballot_leaves_its_member_without_one),
        SCENE_TEST(vetoes_reviews_and_weights_work),
        SCENE_TEST(by_is_judged_as_of_the_ballot),
        SCENE_TEST(delegations_are_those_of_the_close),
        SCENE_TEST(a_delegate_who_was_revoked_before_the_close_carries_nothing),
        SCENE_TEST(only_true_shares_count_once_after_the_close),
        SCENE_TEST(a_trustee_without_a_seat_has_no_share),
        SCENE_TEST(a_poll_keeps_its_trustees_until_it_ends),
        SCENE_TEST(without_enough_trustees_it_is_not_opened),
        SCENE_TEST(a_poll_without_a_key_ends_after_half_of_its_time),
        SCENE_TEST(a_short_poll_waits_ten_minutes_for_its_key),
        SCENE_TEST(an_extension_gives_the_trustees_half_of_it),
        SCENE_TEST(a_key_at_the_last_moment_leaves_the_voters_half_of_the_time),
        SCENE_TEST(a_poll_without_ballots_needs_no_trustees),
        SCENE_TEST(a_chair_can_close_but_then_change_nothing),
        SCENE_TEST(a_cancelled_poll_is_never_opened),
        SCENE_TEST(an_entry_opens_20_ballots_and_then_pauses),
        SCENE_TEST(a_known_key_opens_the_poll_however_late),
        SCENE_TEST(a_chair_resumes_the_opening_after_time_was_set_back),
        SCENE_TEST(a_restored_poll_goes_on),
        SCENE_TEST(a_restore_gives_the_trustees_their_time_again),
        SCENE_TEST(a_chair_takes_a_step_that_was_set_aside),
        SCENE_TEST(a_withheld_reason_takes_its_ciphertext_out_of_the_public_log),
        SCENE_TEST(only_as_many_reasons_are_searched_as_a_ballot_can_have),
        SCENE_TEST(an_officer_cannot_withhold_what_voters_and_trustees_need),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
