/* Attacks with amendments and motions, and on them. */
#include "attacks/attack.h"

#define ON(track_) MAIN("main") TRACK(track_)

/* The association's first meeting debates ada's motion. */
static void debate(void)
{
    stage_run_until(UINT64_C(1796083200000)); /* December 2026, a month before that meeting */
    found_association();
    propose("ada", "main", TEXT_ONLY);
    approve("bob", "main");
    stage_run_until(answer_u64(stage_ask("meeting.get", "{'id':'regular'}"), "next") + MOMENT);
    act("ada", "meeting.attend", "{'id':'regular'}");
    take_up("ada", "regular", "main");
}

static void attach_seconded(const char *id, const char *fields)
{
    propose("dee", id, "%s", fields);
    approve("eve", id);
    wait_for(MOMENT);
}

ATTACK(attach_a_forbidden_effect_as_an_amendment)
{
    debate();
    REFUSED("effects_none",
            propose("dee", "coup", ON("amend-motion") EFFECTS(REMOVE("president", "ada"))));
    REFUSED("attached_carries_nothing",
            propose("dee", "coup", ON("postpone") EFFECTS(REMOVE("president", "ada"))));
    REFUSED("attached_track", propose("dee", "coup", ON("remove-officer") ABOUT("ada")));
}

ATTACK(write_a_move_as_the_effect_of_any_proposal)
{
    debate();
    REFUSED("effect_only_fixed",
            propose("dee", "skip",
                    TRACK("amend") EFFECTS("{'proposal.move':{'id':'main','to':'enact'}}")));
    REFUSED("attached_needs_main", propose("dee", "skip", TRACK("close-debate")));
}

ATTACK(amend_without_end)
{
    debate();
    for (unsigned i = 1; i <= 12; i++) { /* votes of five minutes fill the hour */
        attach_seconded(TEXT("a%u", i), ON("amend-motion"));
        decide(TEXT("a%u", i), i % 2 == 0 ? "cy dee eve" : "dee eve",
               i % 2 == 0 ? "ada bob" : "ada bob cy");
        wait_for(MOMENT);
    }
    put_to_vote("ada", "regular", "main");
    expect_status("main", "voting at vote");
    REFUSED("attached_not_now", propose("dee", "more", ON("amend-motion")));
}

ATTACK(hold_the_debate_with_motions_that_nobody_seconds)
{
    debate();
    propose("dee", "alone", ON("postpone"));
    REFUSED("attached_already", propose("dee", "another", ON("refer")));
    put_to_vote("ada", "regular", "main");
    expect_status("main", "voting at vote");
    expect_status("alone", "withdrawn");
}

ATTACK(escape_an_amendment_by_revising_or_withdrawing)
{
    debate();
    attach_seconded("better", ON("amend-motion"));
    REFUSED("attached_locks", act("ada", "proposal.revise", "{'id':'main','body':'Other'}"));
    REFUSED("attached_locks", act("ada", "proposal.withdraw", "{'id':'main'}"));
    decide("better", "cy dee eve", "ada bob");
    expect_proposal("main", "history.1.author", "'dee'");
}

ATTACK(undo_an_amendment_with_one_for_the_older_text)
{
    debate();
    propose("cy", "first", ON("amend-motion"));
    approve("eve", "first");
    attach_seconded("stale", ON("amend-motion"));
    decide("first", TEAM, "");
    wait_for(MOMENT);
    expect_status("stale", "revision");
}
