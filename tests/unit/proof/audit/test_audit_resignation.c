/* Tests that the auditor demands the notice of a resignation. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"

#define ADD_DEE "{'group':'board','members':['dee']}"

static void lose_the_notice(struct audit_events *events)
{
    assert_int_equal(events->all[events->count - 1].type, AUDIT_EVENT_NOTICE);
    events->count--;
}

static void a_resignation_has_a_notice_from_version_6_on(void **state)
{
    static const char *const ways[][2] = {
        {"group.remove", "{'group':'board','members':['dee']}"},
        {"member.update", "{'id':'dee','remove_classes':['board']}"}};
    for (size_t i = 0; i < 2; i++) {
        audited_set_up_at(6);
        audited_adopt("");
        machine_ok(&audited, "chair", "group.add", ADD_DEE);
        machine_ok(&audited, "dee", ways[i][0], "%s", ways[i][1]);
        machine_ok(&audited, "chair", "group.add", ADD_DEE);
        audited_hold_back();
        machine_ok(&audited, "dee", ways[i][0], "%s", ways[i][1]);
        audited_expect_broken(lose_the_notice, "notices", "`act` is missing");
        audited_tear_down(state);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_resignation_has_a_notice_from_version_6_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
