/* After an upgrade from version 4 to 5, the auditor disputed every decision whose proposal another
 * one had replaced: '"superseded_by" shows "b/q", but the signed bytes give nothing'.
 *
 * It dropped the links between different proposals at each upgrade, although only the first one to
 * version 4 or later ends them. Found by conclave-generate. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"

static void pass(struct machine_fixture *fixture, const char *id, const char *replaces)
{
    machine_ok(fixture, "chair", "proposal.submit",
               "{'id': '%s', 'title': 'T', 'body': '', 'replaces': [%s]}", id, replaces);
    machine_ok(fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'T', 'open_for_ms': 60000, 'questions': [{'id': 'q', "
               "'title': 'T', 'policy': 'simple-majority', 'proposal': '%s'}]}",
               id, id);
    machine_ok(fixture, "chair", "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'yes'}]}", id);
    machine_ok(fixture, "chair", "poll.close", "{'id': '%s'}", id);
}

static void a_replaced_proposal_passes_the_audit_after_an_upgrade(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    machine_audit_open(&fixture, NULL, 4);
    pass(&fixture, "a", "");
    pass(&fixture, "b", "'a'");
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 5}");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'a', 'question': 'q'}");
    machine_expect_at(decision, "superseded_by", "'b/q'");
    json_decref(decision);
    const struct audit_matter *old =
        audit_matter(fixture.auditor, slice_of_text("a"), slice_of_text("q"));
    assert_non_null(old->superseded_by);
    assert_string_equal(old->superseded_by->id, "b/q");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_replaced_proposal_passes_the_audit_after_an_upgrade),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
