/* Abusing meetings. The association has five members here, so one is a quorum. */
#include "attacks/attack.h"

#define MINUTE (HOUR / 60)

static void call_meeting(const char *id, uint64_t in_ms)
{
    act("ada", "meeting.call",
        "{'id':'%s','title':'Title','at':%llu,'for_ms':%llu,'repeat':'weekly'}", id, time_in(in_ms),
        (unsigned long long)(3 * HOUR));
}

static void expect_waits(const char *id)
{
    expect_status(id, "submitted at debate");
    expect_proposal(id, "step.due", "0");
}

/* The president and one friend want to pass a motion while the others sleep. */
ATTACK(vote_at_a_sudden_meeting)
{
    found_association();
    propose("ada", "a", TEXT_ONLY);
    approve("bob", "a");
    call_meeting("sudden", MINUTE);
    wait_for(HOUR);
    act("ada bob", "meeting.attend", "{'id':'sudden'}");
    wait_for(HOUR);
    expect_waits("a");
    REFUSED("poll_unknown", vote("ada", "yes", "a"));
    act("ada", "meeting.cancel", "{'id':'sudden'}");

    /* A meeting with notice loses it if it is moved forward. */
    call_meeting("announced", 30 * DAY);
    wait_for(15 * DAY);
    act("ada", "meeting.update", "{'id':'announced','at':%llu}", time_in(MINUTE));
    wait_for(2 * HOUR);
    expect_waits("a");

    /* Its third occurrence has notice, so everybody has had time to come. */
    wait_for(14 * DAY - 2 * HOUR + 22 * MINUTE);
    expect_status("a", "voting at vote");
    decide("a", "ada bob", "cy dee eve");
    expect_status("a", "rejected");
}

/* The president stretches a meeting that had notice until the others have gone home. */
ATTACK(stretch_a_meeting_into_the_night)
{
    found_association();
    call_meeting("announced", 10 * DAY);
    wait_for(10 * DAY + 3 * HOUR - MINUTE);
    act("ada", "meeting.update", "{'id':'announced','for_ms':%llu}", (unsigned long long)DAY);
    wait_for(6 * HOUR);
    propose("ada", "a", TEXT_ONLY);
    approve("bob", "a");
    wait_for(HOUR);
    expect_waits("a");
}
