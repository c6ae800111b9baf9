/* Compares the auditor with the state machine on polls whose roll has several chunks, and whose
 * questions do not fit on one sheet. For each decision both must have the same figures. The
 * auditor's records are in a temporary file, whose pages are unmapped again and again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "proof/audit/roll.h"
#include "unit/support/machine_audit.h"

#define MEMBERS 520u
#define GATES                                                                            \
    "'veto': {'class': 'v', 'trigger': 'explicit', 'reject': [2, 3], 'revise': [1, 3], " \
    "'share_of': 'roll', 'justification': 0}, "                                          \
    "'experts': {'domain': 'x', 'approvals': 1, 'objections': 0}"
#define OPTIONS "'options': [{'id': 'a', 'title': 'A'}, {'id': 'b', 'title': 'B'}]"

static struct machine_fixture fixture;

/* These members sign commands. Their numbers are at the borders of chunks. The last one only
 * delegates. */
static const char *const voters[] = {"m1", "m255", "m256", "m257", "m511", "m512", "m520"};
#define BALLOTS (sizeof voters / sizeof voters[0] - 1)

/* Admits members with runs of equal weights. Odd ones have a veto, and are experts. */
static void admit(void)
{
    for (unsigned number = 1; number <= MEMBERS; number++) {
        char id[16];
        bool special = number % 2 == 1 && (number < 4 || number > 250);
        (void)snprintf(id, sizeof id, "m%u", number);
        machine_add(&fixture, "chair", "member.admit",
                    "{'id': '%s', 'key': '%s', 'weight': %u, 'classes': ['%s'], 'roles': [%s]}", id,
                    machine_real_key(id), 1 + number / 100, special ? "v" : "general",
                    special ? "'expert:x'" : "");
    }
    machine_apply_batch(&fixture, NULL);
    for (size_t i = 0; i <= BALLOTS; i++) {
        machine_sign_with(&fixture, voters[i], voters[i]);
    }
}

static void hold_poll(unsigned number)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p%u', 'title': 'P', 'open_for_ms': 100000, 'delegation': {}, 'questions': ["
               "{'id': 'q0', 'title': 'Q', 'policy': 'simple-majority'}, "
               "{'id': 'q1', 'title': 'Q', 'policy': 'gated-approval', " OPTIONS "}, "
               "{'id': 'q2', 'title': 'Q', 'policy': 'simple-majority'}, "
               "{'id': 'q3', 'title': 'Q', 'policy': 'gated'}, "
               "{'id': 'q4', 'title': 'Q', 'policy': 'gated-approval', " OPTIONS "}]}",
               number);
    for (unsigned i = 0; i < BALLOTS; i++) {
        bool special = i == 0 || i == 1 || i == 3 || i == 4;
        machine_ok(
            &fixture, voters[i], "ballot.cast",
            "{'poll': 'p%u', 'answers': [{'q': 'q0', 'a': '%s'}, {'q': 'q1', 'a': ['%s']}, "
            "{'q': 'q2', 'a': '%s'}, {'q': 'q3', 'a': 'no' %s}, {'q': 'q4', 'a': ['%s'] %s}]}",
            number, i < 2 ? "yes" : "no", i < 1 ? "a" : "b", i < 5 ? "yes" : "abstain",
            special ? ", 'veto': true, 'review': 'approve'" : "", i < 5 ? "a" : "b",
            special ? ", 'veto': ['b'], 'review': {'a': 'approve'}" : "");
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p%u'}", number);
}

/* Returns the heap that has the sheet of a poll. */
static const struct paged *heap_of_sheet(const char *id)
{
    struct audit_sheet sheet = {0};
    const struct audit_poll *poll = audit_poll(fixture.auditor, slice_of_text(id));
    assert_int_equal(audit_sheet_load(&sheet, &fixture.auditor->polls, poll, 0), CONCLAVE_OK);
    const struct paged *heap = sheet.roll.heap;
    audit_sheet_close(&sheet);
    return heap;
}

static void the_size_of_a_sheet_does_not_matter(void **state)
{
    (void)state;
    struct resident_limit limit;
    resident_limit_open(&limit, 0);
    struct paged *heap = paged_open("/tmp", &limit);
    assert_non_null(heap);
    machine_open_empty(&fixture, NULL);
    assert_int_equal(audit_open_with(&(struct audit_options){.heap = heap}, &fixture.auditor),
                     CONCLAVE_OK);
    machine_sign_with(&fixture, "chair", "chair");
    machine_found(&fixture, 4, machine_real_key("chair"));
    admit();
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'gated', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], " GATES "}}");
    machine_ok(
        &fixture, "chair", "policy.put",
        "{'id': 'gated-approval', 'policy': {'method': 'approval', 'pass': [1, 2, '>'], " GATES
        "}}");
    /* The later carrier has more weight, so the decision lists it first. */
    machine_ok(&fixture, "chair", "delegation.set", "{'to': '%s'}", voters[0]);
    machine_ok(&fixture, voters[BALLOTS], "delegation.set", "{'to': '%s'}", voters[BALLOTS - 1]);
    for (unsigned number = 0; number < 8; number++) { /* from one question a sheet to all */
        fixture.auditor->polls.sheet_bytes = (size_t)number * 180;
        hold_poll(number);
    }
    machine_ok(&fixture, "chair", "member.update", "{'id': 'm256', 'weight': 50}");
    assert_ptr_equal(heap_of_sheet("p7"), heap);
    fixture.auditor->polls.sheet_bytes = 1000000;
    hold_poll(8);
    assert_null(heap_of_sheet("p8"));
    assert_int_equal(audit_poll(fixture.auditor, slice_of_text("p7"))->roll, 0);
    assert_int_equal(audit_poll(fixture.auditor, slice_of_text("p8"))->roll, 8);
    machine_audit_finish(&fixture);
    machine_close(&fixture);
    paged_close(heap);
    resident_limit_close(&limit);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_size_of_a_sheet_does_not_matter)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
