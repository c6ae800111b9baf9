/* Tests the files in which `conclave notify` stores messages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "support/scratch.h"
#include "tools/conclave/services/notify/message.h"
#include "tools/conclave/services/notify/state.h"

#define NOW_MS UINT64_C(1797861600000)

/* Member ids have up to LIMIT_ID_BYTES, which is more than the id of a message has. */
static void messages_of_all_members_are_found(void **state)
{
    (void)state;
    char longest[LIMIT_ID_BYTES + 1] = "";
    char directory[SCRATCH_PATH_BYTES];
    const char *const members[] = {"ada", longest};
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    struct state files = {.lock = -1};
    memset(longest, 'm', LIMIT_ID_BYTES);
    scratch_make(directory);
    files.directory = directory;
    assert_int_equal(state_open(&cli, &files), 0);
    for (size_t i = 0; i < 2; i++) {
        json_t *items = json_array();
        struct state_member member = {
            .told = {.items = json_object()},
            .message = message_make("00ff", members[i], answer_borrow(&cli.scope, items), NOW_MS),
            .retry_ms = NOW_MS + i};
        assert_int_equal(state_write_member(&cli, &files, members[i], &member), 0);
        assert_int_equal(
            state_keep_undelivered(&cli, &files, member.message, "refused", NOW_MS + i), 0);
        state_member_close(&member);
        json_decref(items);
    }
    json_t *waiting = state_waiting(&cli, &files).json;
    assert_int_equal(cli.status, 0);
    assert_int_equal(json_array_size(waiting), 2);
    json_t *undelivered = state_undelivered(&cli, &files).json;
    assert_int_equal(cli.status, 0);
    assert_int_equal(json_array_size(undelivered), 2);
    const json_t *second = json_object_get(json_array_get(undelivered, 1), "message");
    assert_string_equal(json_string_value(json_object_get(second, "subject")), longest);
    cli_release(&cli);
    state_close(&files);
    scratch_remove(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(messages_of_all_members_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
