/* Two winners of one decision can be replaced by proposals of the same poll. If that poll decided
 * nothing, every node stopped: it removed the reservation of the decision for each of the two. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"

static struct machine_fixture fixture;

static void submit(const char *id, const char *replaces)
{
    (void)machine_ok(&fixture, "chair", "proposal.submit",
                     "{'id': '%s', 'title': 'T', 'body': 'b', 'replaces': [%s]}", id, replaces);
}

/* Opens a poll for two seats with these proposals as options. */
static void open_poll(const char *id, const char *first, const char *second)
{
    (void)machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': '%s', 'title': 'P', 'open_for_ms': 100, 'questions': [{'id': 'q', "
        "'title': 'Which?', 'policy': 'approval', 'winners': 2, 'options': [{'id': 'x', "
        "'proposal': '%s'}, {'id': 'y', 'proposal': '%s'}]}]}",
        id, first, second);
}

static void vote(const char *poll)
{
    (void)machine_ok(&fixture, "chair", "ballot.cast",
                     "{'poll': '%s', 'answers': [{'q': 'q', 'a': ['x', 'y']}]}", poll);
}

static void expect_superseded_by(const char *expected)
{
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'old', 'question': 'q'}");
    machine_expect_at(decision, "superseded_by", "%s", expected);
    json_decref(decision);
}

static void a_poll_without_quorum_releases_both(void **state)
{
    (void)state;
    machine_audit_open(&fixture, NULL, 4);
    submit("blue", "");
    submit("red", "");
    open_poll("old", "blue", "red");
    vote("old");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'old'}");
    submit("navy", "'blue'");
    submit("pink", "'red'");
    open_poll("silent", "navy", "pink");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'silent'}"); /* without a ballot */
    expect_superseded_by("null");
    open_poll("new", "navy", "pink");
    vote("new");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'new'}");
    expect_superseded_by("'new/q'");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_poll_without_quorum_releases_both)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
