/* Tests the queries of the command line against a scripted node: when a command accepts an answer
 * from the node's own state, and how the tasks of many decisions are read. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/json/convert.h"
#include "tools/conclave/commands/proposals/task_print.h"
#include "unit/support/client_calls.h"

#define SHOWN 100u /* tasks listed for each subject (task_print.h) */

/* {"index": 7}, {"index": 6} and {"applied": 7, "index": 2} in MessagePack, written by hand */
static const uint8_t index_7[] = {0x81, 0xa5, 'i', 'n', 'd', 'e', 'x', 0x07};
static const uint8_t index_6[] = {0x81, 0xa5, 'i', 'n', 'd', 'e', 'x', 0x06};
static const uint8_t applied_7[] = {0x82, 0xa7, 'a', 'p', 'p', 'l', 'i', 'e', 'd',
                                    0x07, 0xa5, 'i', 'n', 'd', 'e', 'x', 0x02};

/* Returns true if the n-th request allowed the node to answer without asking the leader. */
static bool was_stale(struct fake_node *node, size_t n)
{
    json_t *params = convert_packed_to_json(fake_node_params(node, n));
    assert_string_equal(convert_text(params, "id"), "lunch");
    bool stale = convert_bool(params, "stale");
    json_decref(params);
    return stale;
}

/* Returns the field `index` of the answer. */
static uint64_t ask_since(struct cli *cli, uint64_t index)
{
    struct answer poll =
        /* cppcheck-suppress unknownMacro ; it is in a header that cppcheck does not read */
        cli_ask(cli, "poll.get", PARAMS(param_text("id", "lunch")), .since_index = index);
    assert_non_null(poll.json);
    assert_int_equal(cli->status, 0);
    uint64_t answered = answer_u64(poll, "index");
    cli_release(cli);
    return answered;
}

static void a_node_that_is_as_new_answers_at_once(void **state)
{
    (void)state;
    static const struct fake_script scripts[][1] = {
        {{.step = FAKE_ANSWER, .result = PACKED(index_7)}},
        {{.step = FAKE_ANSWER, .result = PACKED(applied_7)}}};
    for (size_t i = 0; i < 2; i++) {
        struct fake_node *node = fake_node_start(SCRIPT(scripts[i]));
        struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
        (void)ask_since(&cli, 7);
        assert_int_equal(fake_node_request_count(node), 1);
        assert_true(was_stale(node, 0));
        conclave_close(cli.client);
        fake_node_stop(node);
    }
}

static void a_node_that_is_behind_asks_the_leader(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(index_6)},
                                                {.step = FAKE_ANSWER, .result = PACKED(index_7)},
                                                {.step = FAKE_ERROR, .text = "unknown_poll"},
                                                {.step = FAKE_ANSWER, .result = PACKED(index_7)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(ask_since(&cli, 7), 7);
        assert_true(was_stale(node, 2 * i));
        assert_false(was_stale(node, 2 * i + 1));
    }
    conclave_close(cli.client);
    fake_node_stop(node);
}

static void the_first_query_asks_the_leader(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(index_7)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    (void)ask_since(&cli, 0);
    assert_int_equal(fake_node_request_count(node), 1);
    assert_false(was_stale(node, 0));
    conclave_close(cli.client);
    fake_node_stop(node);
}

/* --- Tasks --- */

/* Packs a page with `count` tasks on one subject, numbered from `first`. */
static void pack_page(struct buffer *page, const char *on, unsigned first, unsigned count,
                      bool more)
{
    const char *what;
    json_t *items = json_array();
    for (unsigned i = first; i < first + count; i++) {
        (void)json_array_append_new(items, json_pack("{s:i, s:s, s:s}", "task", (int)i, "on", on,
                                                     "place", i % 2 == 0 ? "even" : "odd"));
    }
    json_t *answer = json_pack("{s:i, s:o, s:b}", "index", 7, "items", items, "more", more);
    buffer_init(page, LIMIT_FRAME_BYTES);
    assert_true(convert_to_msgpack(page, answer, &what));
    json_decref(answer);
}

static void tasks_of_many_decisions_need_one_list(void **state)
{
    (void)state;
    struct buffer pages[2];
    pack_page(&pages[0], "decision/lunch/pizza", 1, SHOWN + 1, true);
    pack_page(&pages[1], "proposal/P-1", 500, 2, false);
    const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = buffer_slice(&pages[0])},
                                         {.step = FAKE_ANSWER, .result = buffer_slice(&pages[1])}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct answer tasks = task_list_all(&cli);
    assert_non_null(tasks.json);
    assert_int_equal(fake_node_request_count(node), 2);
    json_t *params = convert_packed_to_json(fake_node_params(node, 1));
    assert_string_equal(convert_text(params, "after"), "odd"); /* the place of task 101 */
    json_decref(params);

    json_t *decision = json_pack("{s:s, s:{s:s}}", "id", "lunch/pizza", "tally", "proposal", "P-1");
    task_add_listed(tasks, answer_borrow(&cli.scope, decision));
    const json_t *added = json_object_get(decision, "tasks");
    assert_int_equal(json_array_size(added), SHOWN + 2);
    assert_int_equal(convert_u64(json_array_get(added, SHOWN - 1), "task"), 100);
    assert_int_equal(convert_u64(json_array_get(added, SHOWN), "task"), 500);
    assert_true(convert_bool(decision, "tasks_more"));
    json_decref(decision);

    decision = json_pack("{s:s, s:{s:n}}", "id", "lunch/pasta", "tally", "proposal");
    task_add_listed(tasks, answer_borrow(&cli.scope, decision));
    assert_int_equal(json_array_size(json_object_get(decision, "tasks")), 0);
    json_decref(decision);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
    buffer_close(&pages[0]);
    buffer_close(&pages[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_that_is_as_new_answers_at_once),
        cmocka_unit_test(a_node_that_is_behind_asks_the_leader),
        cmocka_unit_test(the_first_query_asks_the_leader),
        cmocka_unit_test(tasks_of_many_decisions_need_one_list),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
