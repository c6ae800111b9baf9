/* Tests the proposed agenda of a meeting, and the search for its previous occurrence. The agenda
 * lists the decisions that were made since then. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "common/json/convert.h"
#include "tools/conclave/commands/discussion/meeting_agenda.h"
#include "unit/support/client_calls.h"

/* The times were calculated with `date -u -d '2028-02-28 16:00' +%s`. */
#define MONDAY_2027_11_29  UINT64_C(1827504000000)
#define MONDAY_2028_02_21  UINT64_C(1834761600000)
#define MONDAY_2028_02_28  UINT64_C(1835366400000)
#define TUESDAY_2028_03_28 UINT64_C(1837872000000)
#define FRIDAY_2028_01_28  UINT64_C(1832688000000)
#define TUESDAY_2027_12_28 UINT64_C(1830009600000)

static uint64_t previous(uint64_t first_ms, const char *repeat, uint64_t next_ms)
{
    json_t *meeting =
        json_pack("{s:o, s:s?}", "at", json_sprintf("%" PRIu64, first_ms), "repeat", repeat);
    uint64_t previous_ms = meeting_previous(answer_borrow(NULL, meeting), next_ms);
    json_decref(meeting);
    return previous_ms;
}

static void the_meeting_before(void **state)
{
    (void)state;
    assert_int_equal(previous(MONDAY_2027_11_29, "weekly", MONDAY_2028_02_28), MONDAY_2028_02_21);
    assert_int_equal(previous(TUESDAY_2027_12_28, "monthly", TUESDAY_2028_03_28),
                     MONDAY_2028_02_28);
    assert_int_equal(previous(TUESDAY_2027_12_28, "monthly", FRIDAY_2028_01_28),
                     TUESDAY_2027_12_28);
}

static void the_first_meeting_has_none(void **state)
{
    (void)state;
    assert_int_equal(previous(MONDAY_2028_02_28, "weekly", MONDAY_2028_02_28), 0);
    assert_int_equal(previous(MONDAY_2028_02_28, NULL, MONDAY_2028_02_28), 0);
}

static void pack(struct buffer *packed, json_t *answer)
{
    const char *what;
    buffer_init(packed, LIMIT_FRAME_BYTES);
    assert_true(convert_to_msgpack(packed, answer, &what));
    json_decref(answer);
}

/* Three of the five members of the electorate have voted, and two experts outside of it. */
static void experts_outside_the_electorate_are_not_counted(void **state)
{
    (void)state;
    struct buffer polls;
    struct buffer nothing;
    char *text = NULL;
    size_t size = 0;
    pack(&polls, json_pack("{s:[{s:s, s:s, s:i, s:i, s:i, s:{s:i}}], s:b}", "items", "id", "lunch",
                           "title", "Lunch", "closes_at", 0, "ballots", 5, "voted", 3, "roll",
                           "heads", 5, "more", 0));
    pack(&nothing, json_pack("{s:[], s:b}", "items", "more", 0));
    const struct fake_script script[] = {{.step = FAKE_HELLO},
                                         {.step = FAKE_ANSWER, .result = buffer_slice(&nothing)},
                                         /* cluster.get, without a constitution */
                                         {.step = FAKE_ANSWER, .result = buffer_slice(&nothing)},
                                         {.step = FAKE_ANSWER, .result = buffer_slice(&polls)},
                                         {.step = FAKE_ANSWER, .result = buffer_slice(&nothing)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    FILE *file = open_memstream(&text, &size);
    assert_non_null(file);
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS),
                      .output = {.file = file, .error = stderr}};
    assert_int_equal(meeting_agenda_run(&cli), 0);
    cli_release(&cli);
    assert_int_equal(fclose(file), 0);
    assert_non_null(strstr(text, "\n  lunch  Lunch: 3 of 5 voted, closes "));
    free(text);
    conclave_close(cli.client);
    fake_node_stop(node);
    buffer_close(&polls);
    buffer_close(&nothing);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_meeting_before),
        cmocka_unit_test(the_first_meeting_has_none),
        cmocka_unit_test(experts_outside_the_electorate_are_not_counted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
