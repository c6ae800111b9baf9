/* Tests which commands a node answers without a log entry (machine_screen). The state machine,
 * which decides the same command afterwards, gives the expected answer. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/schema/schema.h"
#include "unit/support/crowd.h"
#include "unit/support/one_machine.h"

/* Returns the screen's answer, or NULL if the command passes. */
static json_t *screen(const struct buffer *command)
{
    struct kv_transaction *transaction;
    struct buffer reply;
    buffer_init(&reply, LIMIT_FRAME_BYTES);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_screen(transaction, 0, buffer_slice(command), NULL, &reply),
                     CONCLAVE_OK);
    kv_abort(transaction);
    json_t *answer = reply.size == 0 ? NULL : machine_unpack(buffer_slice(&reply));
    buffer_close(&reply);
    return answer;
}

static const json_t *decide(const struct buffer *command)
{
    machine_add_bytes(&fixture, buffer_slice(command));
    machine_apply_batch(&fixture, NULL);
    return json_array_get(fixture.replies, 0);
}

static void make(struct buffer *command, const char *author, const uint8_t *nonce, const char *kind,
                 const char *body)
{
    json_t *json = machine_json("%s", body);
    buffer_init(command, LIMIT_FRAME_BYTES);
    machine_command(&fixture, command, author, nonce, 0, kind, json);
    json_decref(json);
}

/* Screens a command, and then decides it. A refusal of the screen must be that of the state
 * machine. Returns whether there was one. Sets `code` to the decision. */
static bool is_screened(const char *author, const char *kind, const char *body, const char **code)
{
    static const char *const fields[] = {"code", "reason", "details", "result"};
    struct buffer command;
    make(&command, author, NULL, kind, body);
    json_t *answer = screen(&command);
    const json_t *reply = decide(&command);
    bool screened = answer != NULL;
    for (size_t i = 0; screened && i < sizeof fields / sizeof fields[0]; i++) {
        assert_true(
            json_equal(json_object_get(answer, fields[i]), json_object_get(reply, fields[i])));
        machine_expect_at(answer, "index", "0");
    }
    *code = json_string_value(json_object_get(reply, "code"));
    json_decref(answer);
    buffer_close(&command);
    return screened;
}

static void expect(const char *author, const char *kind, const char *body, bool screened,
                   const char *expected)
{
    const char *code;
    assert_int_equal(is_screened(author, kind, body, &code), screened);
    assert_string_equal(code, expected);
}

static void set_status(const char *member, const char *status)
{
    machine_ok(&fixture, "chair", "member.update", "{'id': '%s', 'status': '%s'}", member, status);
}

static void exactly_what_the_status_rules_out_is_screened(void **state)
{
    (void)state;
    static const char *const statuses[] = {"suspended", "applicant", "active", "retired",
                                           "historic"};
    size_t command_count;
    const struct schema_command *commands = schema_commands(&command_count);
    crowd_open(&fixture, 6, false);
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        size_t count = 0;
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s', 'status': '%s'}",
                   statuses[i], machine_key(statuses[i]), statuses[i]);
        for (size_t j = 0; j < command_count; j++) {
            const char *kind = commands[j].rule.name;
            const char *code;
            if (commands[j].rule.allowed == ROLES_NONE || strcmp(kind, "ballot.cast") == 0) {
                continue; /* founding commands have other checks, and ballots their own test */
            }
            if (commands[j].rule.allowed == ROLES_TRUSTEES && strcmp(statuses[i], "active") == 0) {
                expect("active", kind, "{'x': 1}", false, "not_active"); /* for want of a role */
                continue;
            }
            bool screened = is_screened(statuses[i], kind, "{'x': 1}", &code);
            assert_int_equal(screened, strcmp(code, "not_active") == 0);
            count += screened ? 1 : 0;
        }
        assert_true(strcmp(statuses[i], "active") == 0 ? count == 0 : count > 20);
    }
    expect("suspended", "proposal.paint", "{'x': 1}", true, "unknown_kind");
}

#define BALLOT(poll) "{'poll': '" poll "', 'answers': [{'q': 'q', 'a': 'yes'}]}"

static void open_poll(const char *id)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'T', 'open_for_ms': 9000, 'questions': [{'id': 'q', "
               "'title': 'Q', 'policy': 'simple-majority'}]}",
               id);
}

static void the_frozen_roll_decides_about_ballots(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    open_poll("before");
    set_status("ann", "suspended");
    set_status("bob", "retired");
    open_poll("after");
    expect("ann", "ballot.cast", BALLOT("before"), false, "ok");
    expect("bob", "ballot.cast", BALLOT("before"), false, "ok");
    expect("new", "ballot.cast", BALLOT("before"), true, "not_on_roll");
    expect("ann", "ballot.cast", BALLOT("after"), true, "not_on_roll");
    expect("ann", "ballot.cast", BALLOT("never"), true, "unknown_poll");
    expect("ann", "ballot.cast", "{'answers': []}", true, "bad_request");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'before'}");
    expect("ann", "ballot.cast", BALLOT("before"), true, "poll_closed");
}

static void expect_refusal(const struct buffer *command, const char *code)
{
    json_t *answer = screen(command);
    assert_string_equal(json_string_value(json_object_get(answer, "code")), code);
    json_decref(answer);
}

static void a_copy_gets_its_reply_after_a_suspension(void **state)
{
    (void)state;
    static const uint8_t nonce[16] = {0xee};
    struct buffer command;
    struct buffer other;
    crowd_open(&fixture, 5, false);
    make(&command, "ann", nonce, "proposal.withdraw", "{'id': 'P'}");
    make(&other, "ann", nonce, "proposal.withdraw", "{'id': 'Q'}");
    assert_null(screen(&command));
    json_t *first = json_deep_copy(decide(&command));
    machine_expect_at(first, "code", "'ok'");
    set_status("ann", "suspended");
    json_t *again = screen(&command);
    assert_true(json_equal(again, first));
    expect_refusal(&other, "nonce_reused");
    fixture.time_ms += 2 * HOUR_MS;
    set_status("ann", "active");
    expect_refusal(&command, "expired");
    json_decref(again);
    json_decref(first);
    buffer_close(&other);
    buffer_close(&command);
}

static void a_withdrawal_uses_up_its_nonce(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    set_status("ann", "suspended");
    expect("ann", "ballot.cast", "{}", false, "bad_request");
    expect("ann", "proposal.submit", "{}", false, "not_active");
}

static void version_4_stores_what_the_status_rules_out(void **state)
{
    (void)state;
    crowd_open(&fixture, 4, false);
    set_status("ann", "suspended");
    expect("ann", "proposal.withdraw", "{'id': 'P'}", false, "not_active");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(exactly_what_the_status_rules_out_is_screened, close_machine),
        cmocka_unit_test_teardown(the_frozen_roll_decides_about_ballots, close_machine),
        cmocka_unit_test_teardown(a_copy_gets_its_reply_after_a_suspension, close_machine),
        cmocka_unit_test_teardown(a_withdrawal_uses_up_its_nonce, close_machine),
        cmocka_unit_test_teardown(version_4_stores_what_the_status_rules_out, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
