/* One meeting.call with for_ms = 2^64-1 stopped every node at the next read of the meeting. The
 * same number in other fields made `conclave verify` refuse a valid log.
 *
 * Decoders use this number for a missing field, so it passed their range checks. State machine
 * version 4 is released, and must go on accepting it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define LARGEST "'u64:18446744073709551615'"
#define CALL    "{'id': 'm', 'title': 'M', 'at': 5000000, 'for_ms': " LARGEST "}"
#define OPEN    "{'id': 'p', 'title': 'P', 'open_for_ms': 60000, "
#define OPTIONS "'options': [{'id': 'a', 'title': 'A'}, {'id': 'b', 'title': 'B'}]"

static void a_meeting_without_an_end_can_be_read_and_cancelled(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    tracks_open_audited(&fixture);
    machine_ok(&fixture, "chair", "meeting.call", CALL);
    tracks_pass(&fixture, 400 * DAY);
    tracks_expect_todo(&fixture, "ann", "meeting m");
    machine_ok(&fixture, "ann", "comment.add",
               "{'on': 'meeting/m', 'kind': 'question', 'body': 'How long?'}");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'repeat': 'weekly'}");
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id': 'm'}");
    tracks_expect_todo(&fixture, "ann", "");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

static void the_auditor_takes_the_number_as_absent(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    tracks_open_audited(&fixture);
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'gus', 'key': '%s', 'weight': " LARGEST "}", machine_real_key("gus"));
    machine_ok(
        &fixture, "chair", "policy.put",
        "{'id': 'any', 'policy': {'method': 'approval', 'pass': [1, 2, '>'], 'most': " LARGEST
        "}}");
    machine_ok(&fixture, "chair", "poll.open",
               OPEN "'closes_at': " LARGEST ", 'questions': [{'id': 'q', 'title': 'Q', 'policy': "
                    "'any', 'winners': " LARGEST ", " OPTIONS "}]}");
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'p', 'answers': [{'q': 'q', 'a': ['a']}]}");
    fixture.time_ms += HOUR;
    assert_int_equal(machine_close_due(&fixture), 1);
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

static void version_5_refuses_the_number_at_any_depth(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    machine_open_rules(&fixture, NULL, 5);
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "meeting.call", CALL),
        "field \"for_ms\": 18446744073709551615, at most 18446744073709551614 are allowed");
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "poll.open",
                        OPEN "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'simple-majority', "
                             "'winners': " LARGEST "}]}"),
        "field \"winners\": 18446744073709551615, at most 18446744073709551614 are allowed");
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_meeting_without_an_end_can_be_read_and_cancelled),
        cmocka_unit_test(the_auditor_takes_the_number_as_absent),
        cmocka_unit_test(version_5_refuses_the_number_at_any_depth),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
