/* See sittings.h. */
#include "unit/support/sittings.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

void sittings_adopt(const char *changes)
{
    char all[4096];
    int size = snprintf(all, sizeof all,
                        "'powers':{'meetings':['clerk']},'policies':{'floor':{'method':'yesno',"
                        "'conditions':['present >= 3 else no_quorum','yes > no']}},%s",
                        changes);
    assert_in_range(size, 0, sizeof all - 1);
    audited_adopt(all);
    sittings_run_until(audited.time_ms + 1);
}

void sittings_call(const char *id, uint64_t at_ms, const char *more)
{
    machine_ok(&audited, "chair", "meeting.call",
               "{'id':'%s','title':'Meeting','at':%llu,'for_ms':10800000%s}", id,
               (unsigned long long)at_ms, more);
}

void sittings_run_until(uint64_t time_ms)
{
    tracks_run_until(&audited, time_ms);
    tracks_pass(&audited, 0); /* queries see the time of the last entry */
}

void sittings_arrive(const char *who, const char *meeting)
{
    char id[32];
    for (int size = 0; sscanf(who, "%31s%n", id, &size) == 1; who += size) {
        machine_ok(&audited, id, "meeting.attend", "{'id':'%s'}", meeting);
    }
}
