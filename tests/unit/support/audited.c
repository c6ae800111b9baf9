/* See audited.h. */
#include "unit/support/audited.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "proof/audit/core.h"
#include "unit/support/tracks.h"

struct machine_fixture audited;
struct audit *auditor;
static const char *const members[] = {"chair", "ann", "bob", "cy", "dee"};

json_t *audited_file_with(const char *changes)
{
    json_t *file = constitution_file(
        "{'groups':{'clerk':{'initial':['chair']},'board':{'seats':3,'term':%llu,'initial':['ann',"
        "'bob']}},'powers':{'rules':['clerk'],'nodes':['clerk'],'polls':['members'],'group:board':"
        "['clerk']},'tracks':{'office':{'may':['group:board'],'managers':['clerk'],'steps':"
        "[" CONSTITUTION_VOTE "]}}}",
        100 * (unsigned long long)DAY);
    json_t *patch = machine_json("{%s}", changes);
    assert_int_equal(json_object_update_recursive(file, patch), 0);
    json_decref(patch);
    return file;
}

void audited_set_up_at(unsigned rules)
{
    machine_audit_open_endorsing_at(&audited, rules);
    for (size_t i = 1; i < 5; i++) {
        machine_audit_admit(&audited, members[i]);
    }
    auditor = audited.auditor;
}

int audited_set_up(void **state)
{
    (void)state;
    audited_set_up_at(STATE_VERSION_MAX);
    return 0;
}

int audited_tear_down(void **state)
{
    (void)state;
    audited.auditor = auditor;
    machine_close(&audited);
    return 0;
}

void audited_adopt(const char *changes)
{
    constitution_put(&audited, "chair", audited_file_with(changes));
}

void audited_vote(const char *poll, const char *question, size_t voters)
{
    for (size_t i = 0; i < voters; i++) {
        machine_ok(&audited, members[i], "ballot.cast",
                   "{'poll':'%s','answers':[{'q':'%s','a':'yes'}]}", poll, question);
    }
}

void audited_expect_totals(uint64_t enacted, uint64_t effects, uint64_t notices)
{
    struct audit_summary summary;
    machine_audit_finish(&audited);
    audit_totals(auditor, &summary);
    assert_true(summary.has_constitution);
    assert_int_equal(summary.enacted, enacted);
    assert_int_equal(summary.effects, effects);
    assert_int_equal(summary.notices, notices);
}

void audited_amend_secretly(const char *changes)
{
    auditor->proof_only = true;
    audited_adopt(changes);
    tracks_pass(&audited, 1); /* the sweep */
    auditor->proof_only = false;
    auditor->summary.notices++;
}

void audited_hold_back(void)
{
    audited.auditor = NULL;
}

void audited_expect_broken(void (*tamper)(struct audit_events *events), const char *rule,
                           const char *text)
{
    const struct audit_fault *fault = audit_fault(auditor);
    char ending[32];
    (void)snprintf(ending, sizeof ending, "(rule %s)", rule);
    assert_int_equal(machine_audit_tampered(&audited, auditor, tamper), CONCLAVE_NOT_PROVEN);
    if (strstr(fault->text, text) == NULL || strstr(fault->text, ending) == NULL) {
        fail_msg("%s", fault->text);
    }
    assert_string_equal(audit_invariant_name(fault->invariant), rule);
    assert_int_equal(fault->index, audited.index);
}

void audited_start_again(void)
{
    assert_int_equal(audited_tear_down(NULL) + audited_set_up(NULL), 0);
}

void audited_expect_fault(void (*tamper)(struct audit_events *events), const char *text)
{
    assert_int_equal(machine_audit_tampered(&audited, auditor, tamper), CONCLAVE_NOT_PROVEN);
    if (strstr(audit_fault(auditor)->text, text) == NULL) {
        fail_msg("expected \"%s\" in: %s", text, audit_fault(auditor)->text);
    }
    assert_int_equal(audit_fault(auditor)->index, audited.index);
    audited_start_again();
}

static void accept_in_replay(struct audit_events *events)
{
    (void)events;
    auditor->replay.codes[0] = CONCLAVE_OK;
}

void audited_expect_objection(const char *text)
{
    json_t *reply = json_array_get(audited.replies, 0);
    assert_string_not_equal(json_string_value(json_object_get(reply, "code")), "ok");
    assert_int_equal(json_object_set_new(reply, "code", json_string("ok")), 0);
    audited_expect_fault(accept_in_replay, text);
}
