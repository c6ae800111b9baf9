/* See sittings.h. */
#include "unit/support/sittings.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#define ENTRIES_MOST 1000u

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

static uint64_t next_due(void)
{
    struct kv_transaction *transaction;
    uint64_t due_ms = UINT64_MAX;
    assert_int_equal(kv_begin(audited.stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code = machine_next_due(transaction, &due_ms);
    kv_abort(transaction);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    return code == CONCLAVE_OK ? due_ms : UINT64_MAX;
}

void sittings_run_until(uint64_t time_ms)
{
    unsigned entries = 0;
    assert_true(time_ms >= audited.time_ms);
    for (uint64_t due_ms = next_due(); due_ms <= time_ms; due_ms = next_due()) {
        assert_true(++entries <= ENTRIES_MOST);
        tracks_pass(&audited, due_ms > audited.time_ms ? due_ms - audited.time_ms : 0);
    }
    tracks_pass(&audited, time_ms - audited.time_ms); /* queries see the time of the last entry */
}

void sittings_arrive(const char *who, const char *meeting)
{
    char id[32];
    for (int size = 0; sscanf(who, "%31s%n", id, &size) == 1; who += size) {
        machine_ok(&audited, id, "meeting.attend", "{'id':'%s'}", meeting);
    }
}

void sittings_vote(const char *who, const char *choice, const char *proposal)
{
    char id[32];
    json_t *shown = machine_ask(&audited, "proposal.get", "{'id':'%s'}", proposal);
    const char *poll = json_string_value(json_object_get(shown, "poll"));
    if (poll == NULL) {
        fail_msg("%s has no poll: %s", proposal, json_dumps(json_object_get(shown, "step"), 0));
    }
    for (int size = 0; sscanf(who, "%31s%n", id, &size) == 1; who += size) {
        machine_ok(&audited, id, "ballot.cast", "{'poll':'%s','answers':[{'q':'%s','a':'%s'}]}",
                   poll, proposal, choice);
    }
    json_decref(shown);
}
