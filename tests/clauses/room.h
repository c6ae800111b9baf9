/* Helpers for scenarios at the annual meeting of `club` or `association`. See scenario.h. */
#ifndef TESTS_CLAUSES_ROOM_H
#define TESTS_CLAUSES_ROOM_H

#include "clauses/scenario.h"

#define ANNUAL_MS UINT64_C(1805551200000) /* 20 March 2027, 14:00 UTC */

/* Waits until the annual meeting begins, which these members attend. */
static inline void meet_annually(const char *who)
{
    stage_run_until(answer_u64(stage_ask("meeting.get", "{'id':'annual'}"), "next") + MOMENT);
    act(who, "meeting.attend", "{'id':'annual'}");
}

#endif
