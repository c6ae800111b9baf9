/* Tests the votes of tracks that choose among rival texts or candidates. The five members have the
 * weight 1, and all figures are counted by hand. */
#include <stdio.h>
#include <string.h>

#include "unit/support/assembly.h"

#define ADD(member_) "'effects':[{'group.add':{'group':'board','members':['" member_ "']}}]"
#define ON_A         "'main':'a','track':'rival'"

#define TALK(takes_)                                                                           \
    "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,'late':'next'," \
    "'takes':[" takes_ "]}"
#define VOTE(more_) "{'name':'vote','kind':'vote','policy':'choice','open_for':86400000" more_ "}"
#define CASTING                                                                             \
    VOTE(",'routes':{'passed':'enact','tied':'casting'}")                                   \
    ",{'name':'casting','kind':'vote','by':['clerk'],'policy':'pick','open_for':86400000}," \
    "{'name':'enact','kind':'enact'}"

#define APPROVAL "{'method':'approval','pass':[0,1,'>=']}"
#define RANKED   "{'method':'ranked','unranked':'last'}"

/* ada is the clerk. Motions take rival texts, and can fill the board. */
static void adopt_motions(const char *policy, const char *votes, const char *rival)
{
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'groups':{'board':{},'clerk':{'initial':['ada']}},"
            "'policies':{'choice':%s,'pick':" APPROVAL "},'tracks':{"
            "'motion':{'may':['group:board'],'managers':['clerk'],"
            "'steps':[" TALK(
                "'rival'") ",%s]},"
                           "'rival':{'effects':[{'option.add':{}}],'managers':['clerk'],%s}}}",
            policy, votes, rival));
}

/* The board is empty, so its election begins at once. */
static const char *adopt_election(unsigned seats, const char *policy, const char *votes)
{
    static char id[LIMIT_ID_BYTES + 1];
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'groups':{'board':{'seats':%u,'term':31536000000},"
            "'clerk':{'initial':['ada']}},"
            "'policies':{'choice':%s,'pick':" APPROVAL "},'tracks':{"
            "'election':{'elects':{'group':'board','before':864000000},"
            "'steps':[" TALK(
                "'nominate'") ",%s]},"
                              "'nominate':{'effects':[{'option.add':{'member':'$member'}}],"
                              "'max_open':64,'steps':[]}}}",
            seats, policy, votes));
    assembly_pass(1);
    json_t *list = machine_ask(&assembly, "proposal.list", "{}");
    snprintf(id, sizeof id, "%s", json_string_value(machine_at(list, "items.0.id")));
    json_decref(list);
    return id;
}

static const char *nomination(const char *election, const char *member)
{
    static char fields[256];
    snprintf(fields, sizeof fields, "'main':'%s','member':'%s'", election, member);
    return fields;
}

/* Lets members nominate themselves. The nomination of ada has the id n-ada. */
static void stand(const char *election, const char *members)
{
    char member[32];
    for (int size = 0; sscanf(members, "%31s%n", member, &size) == 1; members += size) {
        char id[40];
        snprintf(id, sizeof id, "n-%s", member);
        assembly_submit(member, id, nomination(election, member));
    }
}

/* Expects the ids of the options in the latest poll of a proposal: "a b". */
static void expect_ballot(const char *id, const char *expected)
{
    char ids[1024] = "";
    size_t i;
    const json_t *option;
    json_t *proposal = machine_ask(&assembly, "proposal.get", "{'id':'%s'}", id);
    json_t *poll = machine_ask(&assembly, "poll.get", "{'id':'%s'}",
                               json_string_value(machine_at(proposal, "poll")));
    json_array_foreach(machine_at(poll, "questions.0.options"), i, option)
    {
        snprintf(ids + strlen(ids), sizeof ids - strlen(ids), "%s%s", i == 0 ? "" : " ",
                 json_string_value(machine_at(option, "id")));
    }
    assert_string_equal(ids, expected);
    json_decref(poll);
    json_decref(proposal);
}

/* Lets the fixture sign for `member`, in addition to ada, bob, cy and dee. This replaces the
 * previous such member. */
static void sign_as(const char *member)
{
    assembly.signer_count = 4;
    machine_sign_with(&assembly, member, member);
}

static void admit(const char *member)
{
    sign_as(member);
    machine_ok(&assembly, "chair", "member.admit", "{'id':'%s','key':'%s'}", member,
               machine_real_key(member));
}

static void next_day(void)
{
    assembly_pass(DAY + 1);
}

/* Opens a vote among three texts. bob's motion `a` seats bob, cy's rival `b` seats cy, and dee's
 * rival `c` has no effects. */
static void open_three_texts(void)
{
    assembly_submit("bob", "a", "'category':'motion'," ADD("bob"));
    assembly_submit("cy", "b", ON_A "," ADD("cy"));
    assembly_submit("dee", "c", ON_A);
    next_day();
}

/* --- Rival texts --- */

static void the_winning_rival_is_in_force_and_only_its_effects_run(void **state)
{
    (void)state;
    adopt_motions(RANKED, VOTE(""), "'steps':[]");
    open_three_texts();
    expect_ballot("a", "a b c");
    assembly_expect_poll("a", "questions.0.effects", "[]");
    assembly_expect_poll("a", "questions.0.options.1.effects",
                         "[{'group.add':{'group':'board','members':['cy']}}]");
    assembly_expect("b", "step.option", "{'member':null,'sponsors':0,'place':'fixed'}");
    assembly_vote("a", "ada cy dee", "['b','a','none','c']");
    assembly_vote("a", "bob chair", "['a','b','c','none']");
    next_day();
    assembly_expect_holders("board", "cy");
    assembly_expect_notices("effect", "cy b");
    tracks_expect(&assembly, "b", "accepted: enact 1 done");
    assembly_expect("b", "standing.decision", "'a-vote/a'");
    assembly_expect("a", "stage", "'rejected'");
    assembly_expect("a", "step.why", "'the vote chose \\\"b\\\" instead'");
    assembly_expect("a", "step.reason", "'option_other_won'");
    assembly_expect("a", "step.details", "{'proposal':'b'}");
    assembly_expect("a", "standing", "null");
    assembly_expect("c", "stage", "'rejected'");
    assembly_expect("c", "step.reason", "'option_not_chosen'");
    const char *decision = "{'poll':'a-vote','question':'a'}";
    assembly_expect_answer("decision.get", decision, "in_force", "true");
    assembly_expect_answer("decision.get", decision, "tally.proposal", "'b'");
    assembly_expect_answer("decision.get", decision, "tally.effects.0",
                           "{'group.add':{'group':'board','members':['cy']}}");
}

static void the_main_text_can_win_and_none_rejects_all(void **state)
{
    (void)state;
    adopt_motions("{'method':'score','min':0,'max':5,'pass':[1,2,'>']}", VOTE(""), "'steps':[]");
    open_three_texts();
    assembly_vote("a", "ada bob", "{'a':5,'b':3,'c':0}");
    next_day();
    assembly_expect_holders("board", "bob");
    assembly_expect("a", "stage", "'accepted'");
    assembly_expect("b", "stage", "'rejected'");

    assembly_submit("bob", "d", "'category':'motion'");
    assembly_submit("cy", "e", "'main':'d'," ADD("cy"));
    next_day();
    assembly_vote("d", "ada bob", "{'d':2,'e':1}");
    next_day();
    assembly_expect("d", "stage", "'rejected'");
    assembly_expect("e", "stage", "'rejected'");
    assembly_expect_holders("board", "bob");
}

static void a_rival_replaces_and_is_replaced_as_its_main_proposal_would(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(""), "'steps':[]");
    open_three_texts();
    assembly_vote("a", "ada", "['c']");
    next_day();
    assembly_submit("bob", "d", "'category':'motion'");
    assembly_submit_refused("replaces_not_accepted", "cy", "'main':'d','replaces':['a']");
    assembly_submit("cy", "e", "'main':'d','replaces':['c']");
    next_day();
    assembly_expect_poll("d", "questions.0.options.1.replaces", "['c']");
    assembly_vote("d", "ada", "['e']");
    next_day();
    assembly_expect("c", "standing.superseded_by", "'e'");
    assembly_expect_answer("decision.get", "{'poll':'a-vote','question':'a'}", "in_force", "false");
    assembly_expect_answer("decision.get", "{'poll':'a-vote','question':'a'}", "replaced_by",
                           "'e'");
}

static void a_text_without_rivals_faces_none_or_is_unopposed(void **state)
{
    (void)state;
    adopt_motions(
        RANKED,
        VOTE(",'routes':{'passed':'enact','unopposed':'plain'}") ",{'name':'plain','kind':'vote','"
                                                                 "policy':'majority','open_for':"
                                                                 "86400000},"
                                                                 "{'name':'enact','kind':'enact'}",
        "'steps':[]");
    assembly_submit("bob", "a", "'category':'motion'," ADD("bob"));
    assembly_submit("bob", "d", "'category':'motion'");
    assembly_submit("cy", "e", "'main':'d'");
    next_day();
    tracks_expect_steps(&assembly, "a", "talk done, vote unopposed, plain");
    assembly_expect_poll("a", "questions.0.policy", "'majority'");
    expect_ballot("d", "d e");
    assembly_carry("a");
    assembly_expect_holders("board", "bob");
}

static void options_cannot_change_once_the_vote_has_opened(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(""), "'steps':[]");
    assembly_submit("bob", "a", "'category':'motion'");
    assembly_submit("cy", "b", ON_A);
    assembly_submit_refused("options_of_member_full", "cy", ON_A);
    machine_ok(&assembly, "cy", "proposal.withdraw", "{'id':'b'}");
    assembly_submit("cy", "c", ON_A);
    assembly_review("ada", "c", "approve");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'c','body':'Better'}");
    assembly_expect("c", "step.option", "{'member':null,'sponsors':0,'place':'ready'}");
    next_day();
    expect_ballot("a", "a c");
    assembly_expect_poll("a", "questions.0.options.1.proposal_revision", "2");
    assembly_refused("options_closed", "cy", "proposal.withdraw", "{'id':'c'}");
    assembly_refused("options_closed", "cy", "proposal.revise", "{'id':'c','body':'Other'}");
    assembly_refused("options_closed", "ada", "proposal.reject", "{'id':'c','reason':'no'}");
    assembly_refused("options_closed", "dee", "proposal.review", "{'id':'c','verdict':'approve'}");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'a','reason':'out of scope'}");
    assembly_expect("c", "stage", "'rejected'");
}

static void a_winner_that_cannot_be_enacted_frees_all_options(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(""), "'steps':[]");
    assembly_submit("bob", "a", "'category':'motion'");
    assembly_submit("cy", "b", ON_A "," ADD("dee"));
    next_day();
    assembly_vote("a", "ada", "['b']");
    machine_ok(&assembly, "dee", "member.revoke", "{'id':'dee'}");
    next_day();
    assembly_expect("a", "stage", "'revision'");
    assembly_expect("b", "step.option.place", "'ready'");
    machine_ok(&assembly, "cy", "proposal.withdraw", "{'id':'b'}");
}

static void an_option_must_meet_the_conditions_of_its_track(void **state)
{
    (void)state;
    adopt_motions(RANKED, VOTE(""), "'conditions':['yes >= 3/4 of yes + no'],'steps':[]");
    open_three_texts();
    assembly_vote("a", "ada bob cy", "['b','a','none']"); /* b has only 3 of 5 */
    assembly_vote("a", "chair dee", "['a','none','b']");
    next_day();
    assembly_expect_holders("board", "bob");
}

static void a_casting_vote_has_only_the_tied_texts(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, CASTING, "'conditions':['yes >= 2'],'steps':[]");
    open_three_texts();
    assembly_vote("a", "bob cy", "['a','b']");
    assembly_vote("a", "dee", "['c']");
    next_day();
    expect_ballot("a", "a b");
    assembly_expect_poll("a", "casting", "true");
    assembly_refused("options_closed", "cy", "proposal.withdraw", "{'id':'b'}");
    assembly_vote("a", "ada", "['b']"); /* b has met its condition in the first vote */
    next_day();
    assembly_expect_holders("board", "cy");
    assembly_expect("b", "standing.decision", "'a-vote-2/a'");
    assembly_expect_answer("decision.get", "{'poll':'a-vote','question':'a'}", "tally.after_tie",
                           "{'next':'vote','step':'casting'}");
}

static void a_tally_says_that_its_tie_has_postponed_the_proposal(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(",'routes':{'tied':'postpone'}"), "'steps':[]");
    open_three_texts();
    assembly_vote("a", "bob cy", "['a','b']");
    next_day();
    assembly_expect_answer("poll.get", "{'id':'a-vote'}", "questions.0.after_tie",
                           "{'next':'postponed','step':'vote'}");
}

static void a_further_call_of_an_amendment_keeps_its_rivals(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'policies':{'choice':{'method':'ranked','unranked':'last',"
            "'quorum':[3,4,'heads']}},'tracks':{'amend':{'steps':[" TALK("'rival'") "," VOTE(
                "") "]},'rival':{'effects':[{'option.add':{}}],'steps':[]}}}"));
    assembly_propose("bob", "a", constitution_file("{'title':'Main'}"));
    machine_ok(&assembly, "cy", "proposal.submit",
               "{'id':'b','title':'T','body':'B','main':'a','effects':[{'constitution.apply':%s}]}",
               constitution_body(&assembly, constitution_file("{'title':'Rival'}")));
    assembly_expect_notices("amendment", "bob a, cy b");
    next_day();
    assembly_vote("a", "ada bob cy", "['b','none']"); /* 3 of 5 */
    next_day();
    assembly_expect("a", "step.stuck", "'absent'");
    machine_ok(&assembly, "bob", "proposal.repeat", "{'id':'a'}");
    assembly_pass(1);
    assembly_vote("a", "ada bob cy", "['b','none']"); /* 3 of 4, because half of the absent count */
    assembly_pass(90 * DAY + 1);
    assembly_expect_answer("constitution.get", "{}", "file.title", "'Rival'");
    assembly_expect("a", "stage", "'rejected'");
}

static void the_author_repeats_a_tie_as_long_as_attempts_are_left(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(",'attempts':2"), "'steps':[]");
    assembly_submit("bob", "a", "");
    assembly_submit("cy", "b", ON_A);
    assembly_submit("dee", "c", ON_A);
    next_day();
    assembly_vote("a", "ada", "['a','b']");
    next_day();
    assembly_expect("a", "step.stuck", "'tied'");
    assembly_expect_poll("a", "questions.0.after_tie", "{'next':'stuck','step':'vote'}");
    machine_ok(&assembly, "bob", "proposal.repeat", "{'id':'a'}");
    assembly_pass(1);
    expect_ballot("a", "a b");
    assembly_vote("a", "ada", "['a','b']");
    next_day();
    assembly_refused("repeats_used", "bob", "proposal.repeat", "{'id':'a'}");
    machine_ok(&assembly, "ada", "proposal.repeat", "{'id':'a'}"); /* the manager */
    assembly_pass(1);
    assembly_vote("a", "ada", "['b']");
    next_day();
    assembly_expect("b", "stage", "'accepted'");
}

/* Amendments are enacted a day after their vote. `rival` has the keys of that track. */
static json_t *file_with_rivals(const char *rival)
{
    return constitution_file(
        "{'policies':{'choice':" APPROVAL "},'tracks':{'amend':{'steps':[%s]},"
        "'motion':{'steps':[%s]},'rival':{'effects':[{'option.add':{}}],%s}}}",
        "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}," ASSEMBLY_WAIT,
        TALK("'rival'") "," VOTE(""), rival);
}

static void an_option_does_not_stand_under_rules_that_were_just_amended(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", file_with_rivals("'steps':[]"));
    assembly_propose("ada", "stricter", file_with_rivals("'conditions':['yes >= 4'],'steps':[]"));
    assembly_carry("stricter");
    assembly_pass(1000);
    assembly_submit("bob", "a", "'category':'motion'");
    assembly_submit("cy", "b", ON_A);
    next_day(); /* one entry enacts the amendment and ends the discussion */
    assembly_expect("stricter", "stage", "'accepted'");
    expect_ballot("a", "a");
    assembly_expect("b", "stage", "'withdrawn'");
}

/* --- Sponsors --- */

#define FIRST_30                                                                              \
    "m1 m2 m3 m4 m5 m6 m7 m8 m9 m10 m11 m12 m13 m14 m15 m16 m17 m18 m19 m20 m21 m22 m23 m24 " \
    "m25 m26 m27 m28 m29 m30"

/* Calls the function for the members m1, m2 and so on. */
static void for_members(unsigned count, void (*function)(const char *member))
{
    static char id[16]; /* the fixture keeps the name of its signer */
    for (unsigned i = 1; i <= count; i++) {
        snprintf(id, sizeof id, "m%u", i);
        function(id);
    }
}

/* Adds a rival to "a" that has the id of its author. */
static void add_rival(const char *member)
{
    sign_as(member);
    assembly_submit(member, member, ON_A);
}

static void a_revoked_member_is_no_sponsor(void **state)
{
    (void)state;
    for_members(32, admit);
    adopt_motions(APPROVAL, VOTE(""), "'steps':[]");
    assembly_submit("bob", "a", "'category':'motion'");
    for_members(32, add_rival);
    assembly_review("cy", "m32", "approve");
    assembly_review("cy", "m1", "approve");
    assembly_review("ada", "m1", "approve");
    assembly_expect("m31", "step.option.place", "'outside'");
    assembly.time_ms += DAY + 1; /* the discussion ends before the sponsors are counted again */
    machine_ok(&assembly, "cy", "member.revoke", "{'id':'cy'}");
    assembly_pass(0);
    expect_ballot("a", "a " FIRST_30 " m31");
    assembly_expect("m1", "step.option.sponsors", "1");
}

static void options_that_no_longer_fit_take_no_places(void **state)
{
    (void)state;
    for_members(31, admit);
    constitution_put(&assembly, "chair",
                     constitution_file(
                         "{'policies':{'choice':" APPROVAL "},'tracks':{'motion':{'steps':[%s]},"
                         "'remark':{'categories':['remark'],'steps':[%s]},'rival':%s,'other':%s}}",
                         TALK("'rival'") "," VOTE(",'routes':{'failed':'author'}"),
                         TALK("'other'") "," VOTE(""), "{'effects':[{'option.add':{}}],'steps':[]}",
                         "{'effects':[{'option.add':{}}],'steps':[]}"));
    assembly_submit("bob", "a", "'category':'motion'");
    for_members(31, add_rival);
    next_day();
    next_day();
    machine_ok(&assembly, "bob", "proposal.revise", "{'id':'a','category':'remark'}");
    assembly_submit("cy", "b", "'main':'a','track':'other'");
    assembly_expect("b", "step.option.place", "'ready'");
    assembly_expect("m1", "step.option.place", "'outside'");
    next_day();
    expect_ballot("a", "a b");
}

static void those_with_the_most_sponsors_fill_the_ballot(void **state)
{
    (void)state;
    char id[16];
    for_members(33, admit);
    adopt_motions(APPROVAL, VOTE(""),
                  "'steps':[" ASSEMBLY_REVIEW("second") ",'objections':'ignore'}]");
    assembly_submit("bob", "a", "'category':'motion'");
    for_members(33, add_rival);
    for (unsigned i = 1; i <= 33; i++) {
        snprintf(id, sizeof id, "m%u", i);
        assembly_review("ada", id, "approve");
    }
    assembly_expect("m31", "step.option.place", "'ready'");
    assembly_expect("m32", "step.option.place", "'outside'");
    assembly_review("ada", "m32", "approve"); /* again */
    assembly_review("cy", "m32", "approve");
    assembly_review("cy", "m32", "object");
    assembly_expect("m32", "step.option.sponsors", "1");
    assembly_review("cy", "m33", "approve");
    assembly_refused("review_own", "m33", "proposal.review", "{'id':'m33','verdict':'approve'}");
    next_day();
    expect_ballot("a", "a " FIRST_30 " m33");
    assembly_expect("m31", "step.option.place", "'left_out'");
    assembly_vote("a", "ada", "['m33']");
    next_day();
    assembly_expect("m33", "stage", "'accepted'");
    assembly_expect("m30", "stage", "'rejected'");
    assembly_expect("m31", "stage", "'withdrawn'");
}

/* --- Candidates --- */

/* Expects the ids of the nominations on a member's to-do list. */
static void expect_nominated(const char *member, const char *expected)
{
    char ids[256] = "";
    size_t i;
    const json_t *item;
    json_t *todo = machine_ask(&assembly, "todo", "{'member':'%s'}", member);
    json_array_foreach(machine_at(todo, "items"), i, item)
    {
        if (strcmp(json_string_value(machine_at(item, "kind")), "nominated") == 0) {
            snprintf(ids + strlen(ids), sizeof ids - strlen(ids), "%s",
                     json_string_value(machine_at(item, "id")));
        }
    }
    assert_string_equal(ids, expected);
    json_decref(todo);
}

static void a_nomination_by_another_is_on_the_list_until_the_vote_opens(void **state)
{
    (void)state;
    const char *id = adopt_election(2, APPROVAL, VOTE(""));
    assembly_submit("ada", "n1", nomination(id, "bob"));
    assembly_submit("ada", "n2", nomination(id, "cy"));
    stand(id, "dee");
    expect_nominated("ada", "");
    expect_nominated("bob", "n1");
    expect_nominated("cy", "n2");
    expect_nominated("dee", "");
    machine_ok(&assembly, "bob", "proposal.withdraw", "{'id':'n1'}");
    expect_nominated("bob", "");

    machine_ok(&assembly, "dee", "proposal.revise", "{'id':'n-dee','member':'ada'}");
    expect_nominated("ada", "n-dee");
    next_day();
    expect_ballot(id, "cy ada");
    expect_nominated("ada", "");
    expect_nominated("cy", "");
}

static void a_candidate_stands_once_and_can_decline(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.admit", "{'id':'new','key':'%s','status':'applicant'}",
               machine_real_key("new"));
    const char *id = adopt_election(2, APPROVAL, VOTE(""));
    assembly_submit("ada", "n1", nomination(id, "bob"));
    assembly_submit_refused("candidate_nominated", "cy", nomination(id, "bob"));
    assembly_submit_refused("candidate_not_active", "cy", nomination(id, "new"));
    assembly_submit("ada", "n2", nomination(id, "cy"));
    assembly_submit_refused("options_of_member_full", "ada", nomination(id, "dee"));

    assembly_refused("proposal_not_own", "dee", "proposal.withdraw", "{'id':'n1'}");
    assembly_refused("proposal_not_own", "bob", "proposal.revise", "{'id':'n1','body':'Mine'}");
    machine_ok(&assembly, "bob", "proposal.withdraw", "{'id':'n1'}");
    assembly_submit_refused("candidate_declined", "ada", nomination(id, "bob"));
    stand(id, "bob");

    assembly_review("dee", "n2", "approve");
    assembly_refused("candidate_sponsored", "ada", "proposal.withdraw", "{'id':'n2'}");
    assembly_refused("candidate_sponsored", "ada", "proposal.revise", "{'id':'n2','member':'dee'}");
    next_day();
    expect_ballot(id, "cy bob");
    assembly_expect_poll(id, "questions.0.options.0.member", "'cy'");
    assembly_refused("options_closed", "cy", "proposal.withdraw", "{'id':'n2'}");
}

static void a_casting_vote_fills_only_the_disputed_seats(void **state)
{
    (void)state;
    const char *id = adopt_election(2, APPROVAL, CASTING);
    stand(id, "chair bob cy dee");
    next_day();
    assembly_vote(id, "ada bob", "['bob','cy','dee']");
    assembly_vote(id, "dee", "['dee','chair']"); /* dee 3, bob and cy 2, chair 1 */
    next_day();
    expect_ballot(id, "bob cy");
    assembly_expect_poll(id, "questions.0.seats", "1");
    assembly_expect(id, "step.casting.won", "[{'proposal':'n-dee','member':'dee'}]");
    assembly_vote(id, "ada", "['cy']");
    next_day();
    assembly_expect_holders("board", "cy, dee");
    assembly_expect("n-cy", "stage", "'accepted'");
    assembly_expect("n-bob", "stage", "'rejected'");
}

static void a_winner_who_has_left_gives_way_to_the_next(void **state)
{
    (void)state;
    const char *id = adopt_election(1, "{'method':'stv','tie':'listed'}", VOTE(""));
    stand(id, "bob cy dee");
    next_day();
    assembly_vote(id, "ada dee chair", "['dee']");
    assembly_vote(id, "cy", "['cy']");
    assembly_vote(id, "bob", "['cy','bob']"); /* dee 3, cy 2, bob 0 */
    machine_ok(&assembly, "dee", "member.revoke", "{'id':'dee'}");
    next_day();
    assembly_expect_holders("board", "cy");
    assembly_expect("n-dee", "stage", "'rejected'");
}

static void stv_can_have_as_many_seats_as_candidates(void **state)
{
    (void)state;
    const char *id = adopt_election(3, "{'method':'stv','tie':'listed'}", VOTE(""));
    stand(id, "bob cy");
    next_day();
    assembly_expect_poll(id, "questions.0.seats", "2");
    assembly_vote(id, "ada", "['cy','bob']");
    next_day();
    assembly_expect_holders("board", "bob, cy");
}

static void unopposed_candidates_need_no_poll(void **state)
{
    (void)state;
    const char *id = adopt_election(2, APPROVAL, VOTE(",'routes':{'unopposed':'enact'}"));
    stand(id, "bob cy");
    next_day();
    assembly_expect(id, "poll", "null");
    assembly_expect_holders("board", "bob, cy");
}

static void an_election_without_candidates_is_rejected(void **state)
{
    (void)state;
    const char *id = adopt_election(1, APPROVAL, VOTE(",'routes':{'unopposed':'enact'}"));
    next_day();
    assembly_expect(id, "stage", "'rejected'");
    assembly_expect(id, "poll", "null");
}

static void a_failed_ballot_is_repeated_with_the_same_candidates(void **state)
{
    (void)state;
    const char *id = adopt_election(1, "{'method':'approval','most':1,'pass':[1,2,'>']}",
                                    VOTE(",'routes':{'failed':'vote'}"));
    stand(id, "bob cy dee");
    next_day();
    assembly_vote(id, "ada bob", "['bob']");
    assembly_vote(id, "cy chair", "['cy']");
    assembly_vote(id, "dee", "['dee']");
    next_day();
    expect_ballot(id, "bob cy dee");
    assembly_vote(id, "cy chair dee", "['cy']");
    assembly_vote(id, "ada bob", "['bob']");
    next_day();
    assembly_expect_holders("board", "cy");
}

static void a_candidate_may_have_the_name_of_an_answer(void **state)
{
    (void)state;
    admit("none");
    const char *id = adopt_election(1, RANKED, VOTE(""));
    stand(id, "none bob");
    next_day();
    expect_ballot(id, "none-1 bob");
    assembly_vote(id, "ada", "['none-1','none','bob']");
    next_day();
    assembly_expect_holders("board", "none");
}

static void a_manager_rejects_an_option_that_waits_for_the_ballot(void **state)
{
    (void)state;
    adopt_motions(APPROVAL, VOTE(""), "'steps':[]");
    assembly_submit("bob", "a", "");
    assembly_submit("cy", "b", ON_A);
    assembly_pass(HOUR);
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'b','reason':'Off topic'}");
    assembly_expect("b", "stage", "'rejected'");
}

static void a_rival_amendment_that_starts_again_is_a_notice(void **state)
{
    (void)state;
    json_t *file = constitution_file(
        "{'policies':{'choice':" APPROVAL "},'tracks':{'amend':{'steps':[" TALK("'rival'") "," VOTE(
            "") "]},'rival':{'effects':[{'option.add':{}}],'steps':[{'name':'second',"
                "'kind':'review','by':['members'],'approvals':1,'within':9,"
                "'routes':{'late':'postpone'}}]}}}");
    constitution_put(&assembly, "chair", json_incref(file));
    assembly_propose("bob", "a", file);
    assembly_submit("cy", "b", ON_A ",'effects':[{'member.update':{'id':'dee','weight':2}}]");
    assembly_pass(HOUR);
    machine_ok(&assembly, "cy", "proposal.repeat", "{'id':'b'}");
    assembly_expect_notices("amendment", "bob a, cy b, cy b");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_ASSEMBLY_TEST(the_winning_rival_is_in_force_and_only_its_effects_run),
        AUDITED_ASSEMBLY_TEST(the_main_text_can_win_and_none_rejects_all),
        AUDITED_ASSEMBLY_TEST(a_rival_replaces_and_is_replaced_as_its_main_proposal_would),
        AUDITED_ASSEMBLY_TEST(a_text_without_rivals_faces_none_or_is_unopposed),
        AUDITED_ASSEMBLY_TEST(options_cannot_change_once_the_vote_has_opened),
        AUDITED_ASSEMBLY_TEST(a_winner_that_cannot_be_enacted_frees_all_options),
        AUDITED_ASSEMBLY_TEST(an_option_must_meet_the_conditions_of_its_track),
        AUDITED_ASSEMBLY_TEST(a_casting_vote_has_only_the_tied_texts),
        AUDITED_ASSEMBLY_TEST(a_tally_says_that_its_tie_has_postponed_the_proposal),
        AUDITED_ASSEMBLY_TEST(a_further_call_of_an_amendment_keeps_its_rivals),
        AUDITED_ASSEMBLY_TEST(the_author_repeats_a_tie_as_long_as_attempts_are_left),
        AUDITED_ASSEMBLY_TEST(an_option_does_not_stand_under_rules_that_were_just_amended),
        AUDITED_ASSEMBLY_TEST(a_revoked_member_is_no_sponsor),
        AUDITED_ASSEMBLY_TEST(options_that_no_longer_fit_take_no_places),
        AUDITED_ASSEMBLY_TEST(those_with_the_most_sponsors_fill_the_ballot),
        AUDITED_ASSEMBLY_TEST(a_nomination_by_another_is_on_the_list_until_the_vote_opens),
        AUDITED_ASSEMBLY_TEST(a_candidate_stands_once_and_can_decline),
        AUDITED_ASSEMBLY_TEST(a_casting_vote_fills_only_the_disputed_seats),
        AUDITED_ASSEMBLY_TEST(a_winner_who_has_left_gives_way_to_the_next),
        AUDITED_ASSEMBLY_TEST(stv_can_have_as_many_seats_as_candidates),
        AUDITED_ASSEMBLY_TEST(unopposed_candidates_need_no_poll),
        AUDITED_ASSEMBLY_TEST(an_election_without_candidates_is_rejected),
        AUDITED_ASSEMBLY_TEST(a_failed_ballot_is_repeated_with_the_same_candidates),
        AUDITED_ASSEMBLY_TEST(a_candidate_may_have_the_name_of_an_answer),
        AUDITED_ASSEMBLY_TEST(a_manager_rejects_an_option_that_waits_for_the_ballot),
        AUDITED_ASSEMBLY_TEST(a_rival_amendment_that_starts_again_is_a_notice),
        PROOF_ONLY_ASSEMBLY_TEST(the_winning_rival_is_in_force_and_only_its_effects_run),
        PROOF_ONLY_ASSEMBLY_TEST(a_casting_vote_fills_only_the_disputed_seats),
        PROOF_ONLY_ASSEMBLY_TEST(unopposed_candidates_need_no_poll),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
