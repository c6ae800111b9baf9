/* Tests that the auditor follows polls that the cluster opens itself, also if more happens in the
 * same entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "proof/audit/audit.h"
#include "support/actors.h"
#include "unit/support/machine_json.h"
#include "support/shorthands.h"

#define CREATED_MS UINT64_C(1000000)
#define COMMANDS   8u

static struct actor chair, ada, bob, cyd;
static struct audit *audit;
static uint8_t cluster_id[16];
static uint64_t index_now, time_ms;
static struct buffer commands[COMMANDS]; /* of the next entry */
static uint32_t command_count;

static struct buffer *next_command(void)
{
    assert_true(command_count < COMMANDS);
    buffer_init(&commands[command_count], LIMIT_FRAME_BYTES);
    return &commands[command_count++];
}

static void add(struct actor *author, const char *kind, const char *body)
{
    struct buffer packed;
    json_t *map = machine_json("%s", body);
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, map);
    actor_command(author, next_command(), cluster_id, time_ms + HOUR_MS, kind,
                  buffer_slice(&packed));
    buffer_close(&packed);
    json_decref(map);
}

/* Audits an entry with the added commands, all of which are accepted. It can also close a poll and
 * run timers. */
static void enter(const char *closes, bool timers)
{
    static const uint8_t run_timers[] = {0x92, 5, 10};
    struct audit_command given[COMMANDS];
    const struct slice close = slice_of_text(closes == NULL ? "" : closes);
    const struct slice internal_command = slice_of(run_timers, sizeof run_timers);
    for (uint32_t i = 0; i < command_count; i++) {
        given[i] = (struct audit_command){buffer_slice(&commands[i]), CONCLAVE_OK};
    }
    const struct audit_entry entry = {.index = ++index_now,
                                      .batch = true,
                                      .time_ms = time_ms,
                                      .closes = &close,
                                      .close_count = closes != NULL,
                                      .commands = given,
                                      .command_count = command_count,
                                      .with_internal_commands = true,
                                      .internal_commands = &internal_command,
                                      .internal_count = timers};
    enum conclave_code code = audit_entry(audit, &entry);
    assert_string_equal(audit_fault(audit)->text, "");
    assert_int_equal(code, CONCLAVE_OK);
    while (command_count > 0) {
        buffer_close(&commands[--command_count]);
    }
}

/* Founds a cluster with four members and a track: a second of work, then a vote. */
static int set_up(void **state)
{
    (void)state;
    actor_init(&chair, "chair");
    actor_init(&ada, "ada");
    actor_init(&bob, "bob");
    actor_init(&cyd, "cyd");
    index_now = 0;
    time_ms = CREATED_MS;
    assert_int_equal(audit_open(NULL, &audit), CONCLAVE_OK);
    actor_genesis_of(&chair, next_command(), 3, CREATED_MS, 4);
    enter(NULL, false);
    struct audit_summary summary;
    audit_summary(audit, &summary);
    memcpy(cluster_id, summary.cluster_id, sizeof cluster_id);
    actor_admit(&chair, next_command(), cluster_id, time_ms + HOUR_MS, &ada);
    actor_admit(&chair, next_command(), cluster_id, time_ms + HOUR_MS, &bob);
    add(&chair, "track.put",
        "{'id': 'quick', 'track': {'steps': ["
        "{'name': 'prepare', 'kind': 'work', 'within': 1000, 'late': 'next'}, "
        "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 5000}]}}");
    add(&chair, "track.put",
        "{'id': 'now', 'track': {'steps': ["
        "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 5000}]}}");
    enter(NULL, false);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    audit_close(audit);
    return 0;
}

static void vote(struct actor *author, const char *answer)
{
    char body[100];
    (void)snprintf(body, sizeof body, "{'poll': 'P-vote', 'answers': [{'q': 'P', 'a': '%s'}]}",
                   answer);
    add(author, "ballot.cast", body);
}

/* Closes the poll, and expects the auditor to count two yes, one no and a roll of three. */
static void expect_count(void)
{
    time_ms += 5001;
    enter("P-vote", false);
    const struct audit_published published = {.poll = slice_of_text("P-vote"),
                                              .question = slice_of_text("P"),
                                              .outcome = slice_of_text("passed"),
                                              .index = index_now,
                                              .figures = {.ballots = 3,
                                                          .answers = 3,
                                                          .yes = {2, 2},
                                                          .no = {1, 1},
                                                          .roll_heads = 3,
                                                          .roll_weight = 3,
                                                          .support = {2, 3},
                                                          .quorum = {3, 3}}};
    enum conclave_code code = audit_decision(audit, &published);
    assert_string_equal(audit_fault(audit)->text, "");
    assert_int_equal(code, CONCLAVE_OK);
    assert_int_equal(audit_finish(audit), CONCLAVE_OK);
}

/* A timer opens the poll before the commands of the entry: cyd is admitted too late for its roll,
 * and ada's ballot counts. */
static void a_timer_opens_a_poll(void **state)
{
    (void)state;
    add(&ada, "proposal.submit", "{'id': 'P', 'title': 'T', 'body': 'B', 'track': 'quick'}");
    enter(NULL, false);
    time_ms += 1001;
    actor_admit(&chair, next_command(), cluster_id, time_ms + HOUR_MS, &cyd);
    vote(&ada, "yes");
    enter(NULL, true);
    vote(&bob, "no");
    vote(&chair, "yes");
    enter(NULL, false);
    expect_count();
}

/* The poll opens in the middle of an entry: bob is on its roll, and cyd is not. */
static void a_command_opens_a_poll(void **state)
{
    (void)state;
    add(&ada, "proposal.submit", "{'id': 'P', 'title': 'T', 'body': 'B', 'track': 'now'}");
    vote(&ada, "yes");
    actor_admit(&chair, next_command(), cluster_id, time_ms + HOUR_MS, &cyd);
    vote(&bob, "no");
    vote(&chair, "yes");
    enter(NULL, false);
    expect_count();
}

/* When the auditor looks at the poll, the entry has already cancelled it, and moved the proposal to
 * another place. */
static void a_poll_ends_in_its_first_entry(void **state)
{
    (void)state;
    add(&ada, "proposal.submit", "{'id': 'P', 'title': 'T', 'body': 'B', 'track': 'quick'}");
    enter(NULL, false);
    time_ms += 1001;
    add(&chair, "poll.cancel", "{'id': 'P-vote', 'reason': 'Not yet'}");
    add(&chair, "proposal.move", "{'id': 'P', 'to': 'prepare', 'why': 'More work'}");
    add(&chair, "track.put",
        "{'id': 'quick', 'track': {'steps': [{'name': 'a', 'kind': 'work', 'within': 5}]}}");
    enter(NULL, true);
    time_ms += 1001;
    enter(NULL, true); /* opens P-vote-2 */
    add(&chair, "poll.close", "{'id': 'P-vote-2'}");
    enter(NULL, false);
}

/* The vote returns the proposal, so its revision opens the next poll. */
static void a_revision_opens_a_poll(void **state)
{
    (void)state;
    add(&chair, "member.update", "{'id': 'ada', 'add_roles': ['expert:x']}");
    add(&chair, "policy.put",
        "{'id': 'gate', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'experts': {'domain': "
        "'x', 'approvals': 1, 'objections': 0}}}");
    add(&chair, "track.put",
        "{'id': 'gated', 'track': {'steps': ["
        "{'name': 'vote', 'kind': 'vote', 'policy': 'gate', 'open_for': 5000}]}}");
    add(&ada, "proposal.submit", "{'id': 'P', 'title': 'T', 'body': 'B', 'track': 'gated'}");
    add(&bob, "ballot.cast", "{'poll': 'P-vote', 'answers': [{'q': 'P', 'a': 'yes'}]}");
    add(&chair, "poll.close", "{'id': 'P-vote'}"); /* the approval of an expert is missing */
    enter(NULL, false);
    add(&ada, "proposal.revise", "{'id': 'P', 'body': 'C'}");
    add(&bob, "ballot.cast", "{'poll': 'P-vote-2', 'answers': [{'q': 'P', 'a': 'yes'}]}");
    enter(NULL, false);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_timer_opens_a_poll, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_command_opens_a_poll, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_poll_ends_in_its_first_entry, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_revision_opens_a_poll, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
