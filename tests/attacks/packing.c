/* Packing or purging the voters. */
#include "attacks/attack.h"

ATTACK(admit_friends_or_suspend_opponents_by_hand)
{
    found_team();
    REFUSED("power_only_by_effect", admit("friend"));
    REFUSED("power_only_by_effect",
            act("ada", "member.update", "{'id':'eve','status':'suspended'}"));
    REFUSED("amending_power_voters",
            propose("ada", "a", AMENDMENT, amended("powers", "membership", "['leader']")));

    register_applicant("ada", "friend");
    REFUSED("group_member_status",
            act("ada", "group.add", "{'group':'architects','members':['friend']}"));
    propose("eve", "recall", RECALL);
    REFUSED("member_not_on_roll", vote("friend", "no", "recall"));
}

ATTACK(name_all_opponents_in_the_effects_to_recuse_them)
{
    found_team();
    propose("ada", "all",
            EFFECTS("{'group.remove':{'group':'expert:technical','members':"
                    "['bob','cy','dee']}}"));
    expect_answer("poll.get", "{'id':'all-vote'}", "roll.heads", "5");

    propose("ada", "one", TRACK("remove-member") ABOUT("cy"));
    REFUSED("member_not_on_roll", vote("cy", "no", "one"));
    decide("one", "ada bob eve", "dee");
    expect_result("one", "failed 3/4");
}

ATTACK(revoke_voters_during_a_poll_or_recover_a_key)
{
    found_team();
    propose("eve", "recall", RECALL);
    REFUSED("keys_only_by_effect", act("ada", "member.revoke", "{'id':'eve'}"));
    REFUSED("keys_only_by_effect",
            act("ada", "member.remove-key", "{'id':'eve','key':'%s'}", machine_real_key("eve")));
    REFUSED("member_exists",
            act("ada", "member.admit", "{'id':'eve','status':'applicant','key':'%s'}",
                machine_real_key("forged")));
}

/* The council's `eject` waits for 28 days. A recall does not undo it, but an amendment does. */
ATTACK(a_council_expels_the_voters_who_could_recall_it)
{
    found_council();
    propose("ada", "eject", TRACK("eject") ABOUT("m1"));
    decide("eject", COUNCIL, "");

    propose("m1", "recall", TRACK("dissolve"));
    approve("m2", "recall");
    propose("m1", "disarm", AMENDMENT,
            amended("tracks.eject", "effects", "[" REMOVE("operators", "$member") "]"));
    vote("m1..m10", "yes", "disarm");
    decide("recall", "m1..m10", COUNCIL);
    expect_holders("council", "");
    wait_for(28 * DAY);
    expect_status("eject", "revision");
    expect_member("m1", "status", "'active'");
}

ATTACK(expel_a_voter_of_an_open_poll)
{
    found_council();
    propose("ada", "eject", TRACK("eject") ABOUT("m1"));
    decide("eject", COUNCIL, "");
    wait_for(27 * DAY);
    propose("m1", "recall", TRACK("dissolve"));
    approve("m2", "recall");
    vote("m1", "yes", "recall");
    wait_for(2 * DAY);
    expect_member("m1", "status", "'retired'");
    decide("recall", "m2..m10", COUNCIL);
    expect_result("recall", "passed 10/15");
}

ATTACK(import_invented_minutes_or_activate_their_authors)
{
    admit("old");
    act("ada", "member.update", "{'id':'old','status':'historic'}");
    found_governor(); /* its admin has `rules` and `membership` */
    REFUSED("poll_import_bound",
            act("ada", "poll.open",
                "{'id':'minutes','title':'Title','open_for_ms':1000,'imported':{'source':'Book',"
                "'sha256':'%s'},'questions':[{'id':'q','title':'Title','policy':'simple'}]}",
                machine_real_key("any 32 bytes")));
    REFUSED("historic_stays", act("ada", "member.update", "{'id':'old','status':'active'}"));
}
