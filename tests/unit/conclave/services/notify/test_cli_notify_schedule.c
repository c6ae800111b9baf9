/* Tests in which order the service reads the to-do lists. All monotonic times here are in the first
 * seconds after the machine's start, so they have passed, and nothing needs to wait. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/services/notify/schedule.h"

#define MEMBERS  4u
#define EVENT_MS 4000u

/* Members are due together after an event for everybody, and whenever they wait for a free command.
 * If the lowest id always won, the last members might never be served. */
static void of_members_who_are_due_together_the_last_served_goes_last(void **state)
{
    (void)state;
    static const uint64_t read_at_ms[MEMBERS] = {3000, 1000, 2000, 0 /* never */};
    static const size_t turns[MEMBERS] = {3, 1, 2, 0};
    const struct recipient recipient = {.channel = RECIPIENT_COMMAND};
    struct served members[MEMBERS];
    struct served *by_id[MEMBERS];
    const struct delivery delivery = {.members = by_id, .count = MEMBERS};
    struct schedule schedule = {.delivery = &delivery};
    for (size_t i = 0; i < MEMBERS; i++) {
        members[i] = (struct served){.recipient = &recipient,
                                     .stored = {.wake_ms = UINT64_MAX},
                                     .read_at_ms = read_at_ms[i],
                                     .concerned_at_ms = EVENT_MS};
        by_id[i] = &members[i];
    }
    assert_true(schedule_reserve(&schedule, MEMBERS));
    schedule_update_all(&schedule);
    for (size_t i = 0; i < MEMBERS; i++) {
        struct served *next = schedule_next(&schedule);
        assert_ptr_equal(next, &members[turns[i]]);
        schedule_remove(&schedule, next);
    }
    assert_null(schedule_next(&schedule));
    schedule_close(&schedule);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(of_members_who_are_due_together_the_last_served_goes_last),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
