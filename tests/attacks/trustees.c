/* Trustees, and sealed and secret votes. */
#include "attacks/attack.h"

#define AMENDING_VOTE "tracks.amend.steps.0"

/* The template `steering-council`, whose 15 core members vote on amendments in this mode. */
static void found_hidden(const char *mode)
{
    hide(AMENDING_VOTE, mode);
    found_council();
}

static void propose_amendment(const char *key, const char *value)
{
    propose("eve", "a", AMENDMENT, amended("", key, value));
}

static void repeat(const char *status)
{
    expect_status("a", status);
    act("eve", "proposal.repeat", "{'id':'a'}");
}

static void expect_version(unsigned version)
{
    expect_answer("constitution.get", "{}", "version", "%u", version);
}

static void add_trustees(const char *operator_id, const char *who)
{
    answer_foreach (name, stage_names(who), "") {
        const char *id = answer_text(name, "");
        act(operator_id, "trustee.add", "{'id':'%s','key':'%s'}", id, machine_real_key(id));
    }
}

ATTACK(name_own_trustees_as_the_operator_of_the_nodes)
{
    seat("operators", "bob");
    found_hidden("secret");
    add_trustees("bob", "tr4 tr5 tr6");
    REFUSED("power_only_in_file", act("bob", "cluster.set", "{'trustees':['tr4','tr5','tr6']}"));
    REFUSED("power_only_in_file", act("bob", "cluster.set", "{'trustees':[]}"));
    propose_amendment("title", "'New'");
    REFUSED("trustee_idle", act("tr4", "trustee.join", "{'poll':'a-vote'}"));
}

ATTACK(take_over_a_trustee_or_seat_it_by_a_vote)
{
    found_hidden("secret");
    REFUSED("member_is_trustee", propose("ada", "a", TRACK("eject") ABOUT("tr1")));
    REFUSED("member_is_trustee", propose("ada", "a", TRACK("new-member") ABOUT("tr1")));
    REFUSED("member_is_trustee",
            propose("ada", "a", TRACK("staff") EFFECTS(ADD("operators", "tr1"))));
    REFUSED("member_is_trustee",
            propose("ada", "a",
                    TRACK("amend") EFFECTS("{'member.remove-key':{'id':'tr1','key':'%s'}}"),
                    machine_real_key("tr1")));
    REFUSED("author_is_trustee", propose("tr1", "a", CATEGORY("pep")));
}

ATTACK(void_an_admission_by_a_trustee_with_the_id_or_key_of_the_newcomer)
{
    found_council();
    propose("eve", "a", TRACK("amend") EFFECTS("{'member.admit':{'id':'zoe','key':'%s'}}"),
            machine_real_key("zoe"));
    REFUSED("trustee_id_form", add_trustees("m1", "zoe"));
    act("m1", "trustee.add", "{'id':'tr9','key':'%s'}", machine_real_key("zoe"));
    decide("a", COUNCIL, "m1");
    expect_member("zoe", "status", "'active'");
}

/* The amendment that replaces them passes with open ballots, and still among the core team. */
ATTACK(stop_the_trustees_so_that_no_amendment_can_pass)
{
    found_hidden("secret");
    add_trustees("bob", "tr4 tr5 tr6");
    propose_amendment("trustees", "['tr4','tr5','tr6']");
    wait_for_count("a");
    expect_result("a", "not_opened 0/0");
    expect_proposal("a", "step.open_ballots", "true");
    repeat("submitted at vote, stuck: no_poll");
    expect_proposal("a", "step.groups", "['core']");
    decide("a", "ada bob", "cy");
    expect_version(2);
    expect_member("tr4", "in_service", "true");
    expect_member("tr1", "in_service", "false");
}

ATTACK(refuse_to_open_a_sealed_amendment)
{
    found_hidden("sealed");
    propose_amendment("title", "'New'");
    vote_hidden(COUNCIL, "yes", "a");
    wait_for_count("a");
    trustees_work("tr1", "a");
    wait_for(7 * DAY - 1);
    expect_status("a", "voting at vote");
    wait_for(2);
    repeat("submitted at vote, stuck: no_poll");
    decide("a", COUNCIL, "");
    expect_version(2);
}

/* A further call would count half of the 10 absent, and 5 of 10 would then be a quorum. */
ATTACK(refuse_to_open_an_amendment_so_that_its_quorum_falls)
{
    write_in("policies.two-thirds", "quorum", "[1,2,'heads']");
    found_hidden("sealed");
    propose_amendment("title", "'New'");
    vote_hidden("m1..m10", "no", "a");
    wait_for_count("a");
    wait_for(7 * DAY + 1);
    act("eve", "proposal.repeat", "{'id':'a'}");
    decide("a", COUNCIL, "");
    expect_version(1);
}

/* Nobody could vote, and so every vote would fail without a fallback to open ballots. Or friends
 * could vote alone, in the last second of the 14 days. */
ATTACK(make_the_key_of_an_amendment_in_its_last_second)
{
    found_hidden("sealed");
    propose_amendment("title", "'New'");
    wait_for(14 * DAY - 1000);
    trustees_work(TRUSTEES, "a");
    wait_for(1001);
    expect_result("a", "not_opened 0/0");
    expect_proposal("a", "step.open_ballots", "true");
}

/* Only the amending track gives up secrecy. */
ATTACK(stop_the_trustees_to_get_open_ballots_on_a_recall)
{
    hide("tracks.dissolve.steps.1", "secret");
    found_council();
    propose("eve", "a", TRACK("dissolve"));
    approve("m1", "a");
    for (unsigned i = 0; i < 2; i++) {
        wait_for_count("a");
        repeat("submitted at vote, stuck: no_quorum");
        REFUSED("ballot_not_hidden", vote("m1", "yes", "a"));
    }
    wait_for_count("a");
    REFUSED("repeats_used", act("eve", "proposal.repeat", "{'id':'a'}"));
}

ATTACK(stay_away_until_a_secret_amendment_has_too_few_ballots)
{
    found_hidden("secret");
    propose_amendment("title", "'New'");
    vote_hidden("ada eve", "yes", "a");
    wait_for_opening("a");
    repeat("submitted at vote, stuck: absent");
    expect_proposal("a", "step.groups", "['core']");
    decide("a", "ada eve", "");
    expect_version(2);
}

/* Its count is all zeros, but that does not mean that nobody voted. */
ATTACK(miss_the_quorum_to_get_open_ballots_or_other_voters)
{
    write_in("policies.two-thirds", "quorum", "[1,1,'heads']");
    found_hidden("secret");
    propose_amendment("title", "'New'");
    for (unsigned call = 1; call <= 2; call++) {
        vote_hidden("ada bob eve", "yes", "a");
        wait_for_opening("a");
        repeat("submitted at vote, stuck: absent");
        expect_proposal("a", "step.groups", "['core']");
        REFUSED("ballot_not_hidden", vote("m1", "yes", "a"));
    }
}

ATTACK(lose_a_secret_amendment_and_call_it_again_in_the_open)
{
    found_hidden("secret");
    propose_amendment("title", "'New'");
    vote_hidden("eve", "yes", "a");
    vote_hidden("ada bob", "no", "a");
    wait_for_opening("a");
    expect_status("a", "rejected");
}

ATTACK(make_the_weights_unequal_so_that_no_secret_amendment_can_begin)
{
    weigh("ada", 2);
    found_hidden("secret");
    propose_amendment("title", "'New'");
    repeat("submitted at vote, stuck: no_poll");
    expect_proposal("a", "step.call", "0");
    decide("a", COUNCIL, "");
    expect_version(2);
}

ATTACK(reject_a_sealed_vote_after_its_close_by_setting_the_time_back)
{
    hide("tracks.vacancy.steps.0", "sealed");
    write_in("tracks.vacancy", "managers", "['returning-officer']");
    write_in("tracks.vacancy", "effects",
             "[{'group.add':{'group':'operators','members':['$member']}}]");
    seat("returning-officer", "m1");
    seat("operators", "m3");
    found_council();
    propose("eve", "a", TRACK("vacancy") ABOUT("m2"));
    vote_hidden(COUNCIL, "yes", "a");
    wait_for_count("a");
    REFUSED("step_over", reject("m1", "a"));
    stage_sign_as("m3");
    machine_set_back_as(&stage.machine, "m3", DAY);
    REFUSED("step_over", reject("m1", "a"));
}

ATTACK(withhold_the_title_of_a_vote_in_its_second_round)
{
    write_in(AMENDING_VOTE, "second", "86400000");
    found_hidden("sealed");
    propose_amendment("title", "'New'");
    vote_hidden(COUNCIL, "yes", "a");
    wait_for_opening("a");
    trustees_work(TRUSTEES, "a");
    act("ada", "text.withhold", /* the SHA-256 of "Title" */
        "{'ground':'other','digests':"
        "'hex:7e8cd2056da73a7fefb6cd91f4e5d199d08d9058c517b9a2476b1b520324d674'}");
    expect_answer("todo", "{'member':'bob'}", "items.0.kind", "'reconsider'");
    expect_answer("todo", "{'member':'bob'}", "items.0.title", "'Title'");
}
