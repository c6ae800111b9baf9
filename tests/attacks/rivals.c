/* Attacks on votes among rival texts and candidates. */
#include "attacks/attack.h"

#define ELECTION      "election.leader.1"
#define RIVAL_OF(id_) MAIN(id_) TRACK("rival")

ATTACK(attach_a_forbidden_effect_as_an_option)
{
    found_debian("m1..m8");
    open_resolution("idea");
    REFUSED("effect_not_allowed",
            propose("m7", "coup", RIVAL_OF("idea") EFFECTS(ADD("leader", "m7"))));
    REFUSED("effect_not_allowed", propose("m7", "coup", RIVAL_OF("idea") AMENDMENT,
                                          amended("powers", "rules", "['secretary']")));
}

/* A secret ranking holds 29 candidates, and the surplus must not keep the vote from opening. */
ATTACK(fill_the_ballot_with_friends)
{
    hide("policies.schulze", "secret");
    found_debian("m1..m33 honest fan");
    answer_foreach (name, stage_names("m1..m33"), "") {
        const char *id = answer_text(name, "");
        propose(id, id, MAIN(ELECTION));
    }
    REFUSED("candidate_nominated", propose("m1", "again", MAIN(ELECTION)));
    propose("honest", "honest", MAIN(ELECTION));
    expect_proposal("honest", "step.option.place", "'outside'");
    wait_for(8 * DAY);
    approve("fan", "honest"); /* during the campaign */
    wait_for(21 * DAY);
    expect_status(ELECTION, "voting at vote");
    expect_proposal("honest", "step.option.place", "'fixed'");
    expect_proposal("m28", "step.option.place", "'fixed'");
    expect_proposal("m29", "step.option.place", "'left_out'");
}

/* The author of the main text waits for the moment between a tie and its casting vote. */
ATTACK(withdraw_the_main_text_to_kill_its_rival)
{
    write_in("tracks.resolution.steps.2", "routes", "{'passed':'enact','tied':'pause'}");
    write_in("tracks.resolution.steps.3", "name", "'pause'");
    write_in("tracks.resolution.steps.3", "meeting", "{'notice':86400000}");
    seat("leader", "ada");
    found_debian("m1..m8");
    open_resolution("idea");
    propose("m7", "rival", RIVAL_OF("idea"));
    approve("m2..m6", "rival");
    wait_for(14 * DAY + 1);
    vote("m1", "['idea','rival','none']", "idea");
    vote("m7", "['rival','idea','none']", "idea");
    wait_for_count("idea");
    expect_status("idea", "submitted at pause");
    REFUSED("attached_locks", act("m1", "proposal.withdraw", "{'id':'idea'}"));
    REFUSED("attached_locks", act("m1", "proposal.revise", "{'id':'idea','body':'Other'}"));
    REFUSED("options_closed", act("m7", "proposal.revise", "{'id':'rival','body':'Other'}"));
}

ATTACK(reject_the_main_text_after_its_rival_has_recalled_the_manager)
{
    write_in("tracks.resolution", "managers", "['secretary']");
    write_in("tracks.resolution.steps.4", "after", "86400000");
    found_debian("m1..m8");
    open_resolution("idea");
    propose("m7", "recall", RIVAL_OF("idea") EFFECTS(REMOVE("secretary", "ada")));
    approve("m2..m6", "recall");
    wait_for(14 * DAY + 1);
    vote("m1..m8", "['recall','none']", "idea");
    wait_for_count("idea");
    REFUSED("manager_concerned", reject("ada", "idea"));
    wait_for(DAY + 1);
    expect_holders("secretary", "");
}

/* The ballots are sealed, but the effects of all options are in view. */
ATTACK(hide_the_effects_of_a_rival_in_a_sealed_vote)
{
    hide("policies.schulze", "sealed");
    found_debian("m1..m8");
    open_resolution("idea");
    propose("m7", "rival", RIVAL_OF("idea") EFFECTS(ADD("delegates", "m7")));
    approve("m2..m6", "rival");
    wait_for(14 * DAY + 1);
    expect_answer("poll.get", "{'id':'idea-vote'}", "questions.0.options.1.effects",
                  "[" ADD("delegates", "m7") "]");
    vote_hidden("m1..m3", "['idea','none','rival']", "idea");
    vote_hidden("m7", "['rival','none']", "idea");
    wait_for_opening("idea");
    expect_status("idea", "accepted");
    expect_holders("delegates", "");
}
