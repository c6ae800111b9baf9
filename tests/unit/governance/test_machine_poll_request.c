/* Tests polls that the cluster opens itself (governance/voting/poll_request.h). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "governance/poll/poll.h"
#include "governance/voting/poll_request.h"
#include "unit/support/machine_direct.h"

static struct machine_fixture fixture;

struct opening {
    struct poll_request request;
    const char *held; /* a poll that the caller works on meanwhile, or NULL */
    char id[LIMIT_ID_BYTES + 1];
};

static enum conclave_code open_it(struct machine_context *context, void *argument)
{
    struct opening *opening = argument;
    size_t size = 0;
    struct poll *held = NULL;
    if (opening->held != NULL) {
        assert_int_equal(poll_hold(context, slice_of_text(opening->held), &held), CONCLAVE_OK);
    }
    enum conclave_code code =
        poll_open_requested(context, &opening->request, (uint8_t *)opening->id, &size);
    opening->id[code == CONCLAVE_OK ? size : 0] = '\0';
    assert_int_equal(context->result.size, 0);
    if (held != NULL) {
        assert_ptr_equal(context->poll, held);
        assert_true(slice_is_text(held->id, opening->held));
    }
    return code;
}

static struct opening opening_of(const char *proposal, const char *policy)
{
    return (struct opening){.request = {.proposal = slice_of_text(proposal),
                                        .policy = slice_of_text(policy),
                                        .open_for_ms = 1000}};
}

/* Expects the poll to be refused, and nothing to be written. */
static void refused(struct opening opening, enum conclave_code expected)
{
    char *before = machine_dump(fixture.stores[0], NULL);
    assert_int_equal(machine_direct(&fixture, open_it, &opening), expected);
    char *after = machine_dump(fixture.stores[0], NULL);
    assert_string_equal(before, after);
    free(before);
    free(after);
}

static void prepare(void)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s', 'classes': ['team']}",
               machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'P-003', 'title': 'A longer lunch', 'body': 'one'}");
}

static void vote(const char *author, const char *poll, const char *answer)
{
    machine_ok(&fixture, author, "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'P-003', 'a': '%s'}]}", poll, answer);
}

/* The whole life of such a poll: it is announced, decided and moves its proposal. */
static void a_poll_without_an_author(void **state)
{
    (void)state;
    prepare();
    struct opening opening = opening_of("P-003", "simple-majority");
    assert_int_equal(machine_direct(&fixture, open_it, &opening), CONCLAVE_OK);
    assert_string_equal(opening.id, "P-003-vote");
    machine_expect_at(fixture.events, "0.type", "'proposal.changed'");
    machine_expect_at(fixture.events, "1.type", "'poll.opened'");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'P-003-vote'}");
    machine_expect_at(poll, "author", "''");
    machine_expect_at(poll, "title", "'A longer lunch'");
    machine_expect_at(poll, "roll.heads", "3");
    machine_expect_at(poll, "closes_at", "%llu", (unsigned long long)fixture.time_ms + 1000);
    machine_expect_at(poll, "questions.0.question", "'P-003'");
    json_decref(poll);
    refused(opening_of("P-003", "simple-majority"), CONCLAVE_WRONG_STAGE);
    vote("ann", "P-003-vote", "yes");
    vote("bob", "P-003-vote", "yes");
    fixture.time_ms += 1001;
    assert_int_equal(machine_close_due(&fixture), 1);
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'P-003'}");
    machine_expect_at(proposal, "stage", "'accepted'");
    json_decref(proposal);
}

/* poll.open with the same content writes the same keys. */
static void the_same_records_as_the_command(void **state)
{
    (void)state;
    prepare();
    struct opening opening = opening_of("P-003", "simple-majority");
    assert_int_equal(machine_direct(&fixture, open_it, &opening), CONCLAVE_OK);
    json_t *requested = machine_ask(&fixture, "poll.get", "{'id': 'P-003-vote'}");
    char *dump = machine_dump(fixture.stores[0], "\x10\x12\x13\x14\x41");
    machine_close(&fixture);

    machine_open_rules(&fixture, NULL, 4);
    prepare();
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'P-003-vote', 'title': 'A longer lunch', 'open_for_ms': 1000, 'questions': "
               "[{'id': 'P-003', 'proposal': 'P-003', 'policy': 'simple-majority'}]}");
    json_t *opened = machine_ask(&fixture, "poll.get", "{'id': 'P-003-vote'}");
    char *other = machine_dump(fixture.stores[0], "\x10\x12\x13\x14\x41");
    assert_string_equal(dump, other);
    json_object_set_new(requested, "author", json_string("chair"));
    json_object_set(requested, "index", json_object_get(opened, "index"));
    json_object_set(requested, "applied", json_object_get(opened, "applied"));
    /* The hash has the cluster's id, which machine_direct does not know. */
    json_object_set(requested, "asked", json_object_get(opened, "asked"));
    assert_true(json_equal(requested, opened));
    json_decref(requested);
    json_decref(opened);
    free(dump);
    free(other);
}

static void ids_are_free_and_short(void **state)
{
    (void)state;
    prepare();
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'P-003-vote', 'title': 'In the way', 'open_for_ms': 1000, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
    struct opening opening = opening_of("P-003", "simple-majority");
    opening.held = "P-003-vote";
    assert_int_equal(machine_direct(&fixture, open_it, &opening), CONCLAVE_OK);
    assert_string_equal(opening.id, "P-003-vote-2");

    char longest[LIMIT_ID_BYTES + 1];
    memset(longest, 'x', LIMIT_ID_BYTES);
    longest[LIMIT_ID_BYTES] = '\0';
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': '%s', 'title': 'T', 'body': 'one'}",
               longest);
    opening = opening_of(longest, "simple-majority");
    assert_int_equal(machine_direct(&fixture, open_it, &opening), CONCLAVE_OK);
    assert_int_equal(strlen(opening.id), LIMIT_ID_BYTES);
    assert_string_equal(opening.id + LIMIT_ID_BYTES - 5, "-vote");
}

static void refusals_write_nothing(void **state)
{
    (void)state;
    prepare();
    refused(opening_of("P-003", "no-such"), CONCLAVE_UNKNOWN_POLICY);
    refused(opening_of("P-004", "simple-majority"), CONCLAVE_UNKNOWN_PROPOSAL);
    struct opening opening = opening_of("P-003", "simple-majority");
    opening.request.open_for_ms = 0;
    refused(opening, CONCLAVE_BAD_VALUE);
    struct labels classes = {.count = 1, .items = {slice_of_text("nobody")}};
    opening = opening_of("P-003", "simple-majority");
    opening.request.classes = &classes;
    refused(opening, CONCLAVE_EMPTY_ROLL);
    classes.items[0] = slice_of_text("team");
    assert_int_equal(machine_direct(&fixture, open_it, &opening), CONCLAVE_OK);
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'P-003-vote'}");
    assert_int_equal(json_array_size(machine_at(roll, "items")), 1);
    machine_expect_at(roll, "items.0.member", "'ann'");
    json_decref(roll);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_poll_without_an_author, &fixture, 4),
        MACHINE_TEST(the_same_records_as_the_command, &fixture, 4),
        MACHINE_TEST(ids_are_free_and_short, &fixture, 4),
        MACHINE_TEST(refusals_write_nothing, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
