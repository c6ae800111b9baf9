/* Helpers for the attacks on the rules of the room. See room.c. */
#ifndef TESTS_ATTACKS_ROOM_H
#define TESTS_ATTACKS_ROOM_H

#include "attacks/attack.h"

#define ROOM_FOUNDED_MS UINT64_C(1796083200000) /* 1 December 2026 */
#define ROOM_ANNUAL_MS  UINT64_C(1805551200000) /* 20 March 2027, 14:00 */

/* The members are ada, bob, cy and m1..m17. ada, bob and cy are the board. */
static inline void room_found_club(void)
{
    stage_run_until(ROOM_FOUNDED_MS);
    admit("bob cy m1..m17");
    seat("board", "ada bob cy");
    adopt("club");
}

/* The members are the same. ada is the president, and bob the secretary. */
static inline void room_found_association(void)
{
    stage_run_until(ROOM_FOUNDED_MS);
    admit("bob cy m1..m17");
    seat("president", "ada");
    seat("secretary", "bob");
    adopt("association");
}

/* Waits until the next occurrence begins, which these members attend. */
static inline void room_meet(const char *id, const char *who)
{
    stage_run_until(answer_u64(stage_ask("meeting.get", "{'id':'%s'}", id), "next") + MOMENT);
    act(who, "meeting.attend", "{'id':'%s'}", id);
    wait_for(MOMENT);
}

static inline uint64_t room_deadline(const char *id)
{
    return answer_u64(stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(id)), "closes_at");
}

static inline void room_extend(const char *who, const char *id, uint64_t by_ms)
{
    const unsigned long long closes_ms = room_deadline(id) + by_ms;
    act(who, "poll.extend", "{'id':'%s','closes_at':%llu,'reason':'Slow'}", stage_poll_of(id),
        closes_ms);
}

static inline void room_pulse(bool is_resumed)
{
    machine_add_internal_command(&stage.machine, "[7, %s, %llu]", is_resumed ? "true" : "false",
                                 (unsigned long long)stage.machine.back_ms);
    machine_apply_batch(&stage.machine, NULL);
}

/* The cluster writes a last entry now, and the next one after `ms`. */
static inline void room_outage(uint64_t ms)
{
    room_pulse(false);
    stage.machine.time_ms += ms;
    room_pulse(true);
}

#endif
