/* Tests when `conclave agent` reads proposals and its to-do list again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/services/agent/items.h"
#include "unit/support/client_calls.h"

/* Reads a list with a review of P-1 and a discussion of P-2. Returns their revisions. */
static const char *revisions(struct cli *cli, struct items_source *source, const char *since)
{
    uint64_t wake_ms = UINT64_MAX;
    json_t *todo = json_pack("{s:[{s:s, s:s, s:s}, {s:s, s:s, s:s}]}", "items", "kind", "review",
                             "id", "P-1", "since", since, "kind", "discuss", "id", "P-2", "since",
                             "1");
    struct answer list = items_read(cli, source, answer_own(&cli->scope, todo), 1, &wake_ms);
    return answer_format(list, "{items.0.revision} {items.1.revision}");
}

/* The node answers 1 twice, then 2, then 3. So each further query would show. */
static void only_a_changed_proposal_is_read_again(void **state)
{
    (void)state;
#define REVISION(number_)                                           \
    {                                                               \
        0x81, 0xa8, 'r', 'e', 'v', 'i', 's', 'i', 'o', 'n', number_ \
    }
    static const uint8_t one[] = REVISION(1);
    static const uint8_t two[] = REVISION(2);
    static const uint8_t three[] = REVISION(3);
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(one)},
                                                {.step = FAKE_ANSWER, .result = PACKED(one)},
                                                {.step = FAKE_ANSWER, .result = PACKED(two)},
                                                {.step = FAKE_ANSWER, .result = PACKED(three)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct items_source source = {.polls = NULL};
    assert_string_equal(revisions(&cli, &source, "1"), "1 1");
    assert_string_equal(revisions(&cli, &source, "1"), "1 1");
    json_t *event = json_pack("{s:s, s:s, s:s}", "type", "proposal.changed", "proposal", "P-2",
                              "revision", "2");
    items_note_event(&source, answer_own(&cli.scope, event));
    assert_string_equal(revisions(&cli, &source, "1"), "1 2");
    assert_string_equal(revisions(&cli, &source, "5"), "3 2"); /* P-1 has a new step */
    items_forget(&source);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
}

/* No event announces a meeting, and it is a duty only once the node says that it has begun. */
static void a_node_that_lags_behind_a_meeting_is_asked_again(void **state)
{
    (void)state;
    struct cli cli = {0};
    struct items_source source = {.member = "ada"};
    uint64_t wake_ms = UINT64_MAX;
    json_t *todo = json_pack("{s:[{s:s, s:s}]}", "items", "kind", "meeting", "due", "5000");
    struct answer list = items_read(&cli, &source, answer_own(&cli.scope, todo), 5000, &wake_ms);
    assert_false(answer_has(list, "items.0.begun"));
    assert_in_range(wake_ms, 5001, 10000);
    cli_release(&cli);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_changed_proposal_is_read_again),
        cmocka_unit_test(a_node_that_lags_behind_a_meeting_is_asked_again)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
