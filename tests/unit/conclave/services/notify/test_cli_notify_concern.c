/* Tests which members' to-do lists are read again after an event. The expected members follow from
 * the table of to-do items in docs/reference/MEMBERSHIP.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/json/convert.h"
#include "tools/conclave/services/notify/concern.h"
#include "unit/support/client_calls.h"

/* Expects the ids of these members, such as "ada bob". NULL stands for all members. */
static void expect(json_t *event, const char *expected)
{
    struct cli cli = {.client = NULL};
    char text[256] = "";
    struct concern_memory memory = {NULL};
    json_t *ids = concern_members(&cli, &memory, answer_borrow(&cli.scope, event)).json;
    concern_forget(&memory);
    size_t i;
    json_t *id;
    json_array_foreach(ids, i, id)
    {
        size_t size = strlen(text);
        (void)snprintf(text + size, sizeof text - size, "%s%s", i == 0 ? "" : " ",
                       json_string_value(id));
    }
    if (expected == NULL) {
        assert_null(ids);
    } else {
        assert_non_null(ids);
        assert_string_equal(text, expected);
    }
    cli_release(&cli);
    json_decref(event);
}

static void events_concern_few_members(void **state)
{
    (void)state;
    expect(json_pack("{s:s, s:s}", "type", "ballot.in", "member", "ada"), "");
    expect(json_pack("{s:s}", "type", "node.changed"), "");
    expect(json_pack("{s:s, s:s, s:b}", "type", "member.joined", "member", "ada", "waits", 0),
           "ada");
    expect(json_pack("{s:s, s:s}", "type", "trustee.step", "poll", "lunch"), "");
    expect(json_pack("{s:s, s:s}", "type", "poll.closed", "poll", "lunch"), "");
    expect(json_pack("{s:s, s:s}", "type", "delegation.changed", "member", "ada"), "");
    expect(
        json_pack("{s:s, s:s, s:s}", "type", "member.changed", "member", "ada", "status", "active"),
        "ada");
    expect(json_pack("{s:s, s:s, s:s}", "type", "proposal.transferred", "from", "ada", "to", "bob"),
           "bob");
    expect(json_pack("{s:s, s:s, s:[s, s]}", "type", "comment.changed", "author", "ada", "mentions",
                     "bob", "cleo"),
           "ada bob cleo");
}

static void other_events_concern_everybody(void **state)
{
    (void)state;
    expect(json_pack("{s:s, s:s}", "type", "poll.opened", "poll", "lunch"), NULL);
    expect(json_pack("{s:s, s:s}", "type", "poll.ready", "poll", "lunch"), NULL);
    expect(json_pack("{s:s, s:s}", "type", "proposal.step", "proposal", "P-1"), NULL);
    expect(json_pack("{s:s, s:s, s:s}", "type", "member.changed", "member", "ada", "status",
                     "suspended"),
           NULL);
    expect(json_pack("{s:s, s:s, s:b}", "type", "member.joined", "member", "ada", "waits", 1),
           NULL);
    expect(json_pack("{s:s}", "type", "event.of.a.later.release"), NULL);
}

/* The owners of threads are listed in docs/guides/TRACKS.md. A poll and a meeting may have the
 * same id. */
static void comments_concern_the_owner_of_the_thread(void **state)
{
    (void)state;
    static const uint8_t answer[] = {0x81, 0xa6, 'a', 'u', 't', 'h', 'o', 'r', 0xa3, 'e', 'v', 'e'};
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(answer)}};
    static const struct {
        const char *on, *method;
    } cases[] = {{"proposal/weekly", "proposal.get"},
                 {"poll/weekly", "poll.get"},
                 {"decision/weekly/q", "poll.get"},
                 {"meeting/weekly", "meeting.get"}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct concern_memory memory = {NULL};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_t *event = json_pack("{s:s, s:s, s:s}", "type", "comment.added", "author", "ada", "on",
                                  cases[i].on);
        json_t *ids = concern_members(&cli, &memory, answer_borrow(&cli.scope, event)).json;
        assert_int_equal(json_array_size(ids), 2);
        assert_string_equal(json_string_value(json_array_get(ids, 1)), "eve");
        assert_true(slice_equal(fake_node_method(node, i), slice_of_text(cases[i].method)));
        json_t *params = convert_packed_to_json(fake_node_params(node, i));
        assert_string_equal(convert_text(params, "id"), "weekly");
        json_decref(params);
        cli_release(&cli);
        json_decref(event);
    }
    concern_forget(&memory);
    conclave_close(cli.client);
    fake_node_stop(node);
}

/* Returns the last member whom the event concerns, or "". */
static const char *last_concerned(struct cli *cli, struct concern_memory *memory, json_t *event)
{
    struct answer ids = concern_members(cli, memory, answer_own(&cli->scope, event));
    return answer_text(answer_item(ids, answer_count(ids, "") - 1), "");
}

static json_t *comment(const char *number, const char *author, const char *reply_to)
{
    return json_pack("{s:s, s:s, s:s, s:s, s:s}", "type", "comment.added", "on", "proposal/P-1",
                     "comment", number, "author", author, "reply_to", reply_to);
}

/* The node answers "eve" once, and then "zoe". So each further query would show. */
static void a_discussion_costs_one_query_until_a_transfer(void **state)
{
    (void)state;
    static const uint8_t eve[] = {0x81, 0xa6, 'a', 'u', 't', 'h', 'o', 'r', 0xa3, 'e', 'v', 'e'};
    static const uint8_t zoe[] = {0x81, 0xa6, 'a', 'u', 't', 'h', 'o', 'r', 0xa3, 'z', 'o', 'e'};
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(eve)},
                                                {.step = FAKE_ANSWER, .result = PACKED(zoe)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct concern_memory memory = {NULL};
    assert_string_equal(last_concerned(&cli, &memory, comment("1", "ada", "0")), "eve");
    assert_string_equal(last_concerned(&cli, &memory, comment("2", "bob", "0")), "eve");
    assert_string_equal(last_concerned(&cli, &memory, comment("3", "cyd", "1")), "ada");
    json_t *transfer = json_pack("{s:s, s:s}", "type", "proposal.transferred", "to", "zoe");
    assert_string_equal(last_concerned(&cli, &memory, transfer), "zoe");
    assert_string_equal(last_concerned(&cli, &memory, comment("4", "bob", "0")), "zoe");
    concern_forget(&memory);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
}

static void a_flood_of_replies_costs_one_query_in_each_gap(void **state)
{
    (void)state;
    static const uint8_t eve[] = {0x81, 0xa6, 'a', 'u', 't', 'h', 'o', 'r', 0xa3, 'e', 'v', 'e'};
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(eve)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct concern_memory memory = {.gap_ms = 3600000};
    assert_string_equal(last_concerned(&cli, &memory, comment("8", "ada", "0")), "eve");
    assert_string_equal(last_concerned(&cli, &memory, comment("9", "bob", "8")), "ada");
    assert_null(
        concern_members(&cli, &memory, answer_own(&cli.scope, comment("10", "bob", "1"))).json);
    concern_forget(&memory);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
}

static json_t *ask(const char *id, const char *state)
{
    return json_pack("{s:s, s:s, s:s}", "type", "ask.changed", "ask", id, "state", state);
}

/* The officers' item has the id of the oldest request, which is m-1 here. */
static void a_request_to_join_behind_another_concerns_nobody(void **state)
{
    (void)state;
    static const uint8_t oldest[] = {0x81, 0xa5, 'i', 't', 'e',  'm', 's', 0x91,
                                     0x81, 0xa2, 'i', 'd', 0xa3, 'm', '-', '1'};
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(oldest)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS)};
    struct concern_memory memory = {NULL};
    struct answer first = answer_own(&cli.scope, ask("m-1", "waiting"));
    struct answer second = answer_own(&cli.scope, ask("m-2", "waiting"));
    assert_null(concern_members(&cli, &memory, first).json);
    json_t *ids = concern_members(&cli, &memory, second).json;
    assert_true(json_is_array(ids) && json_array_size(ids) == 0);
    assert_true(slice_equal(fake_node_method(node, 1), slice_of_text("ask.list")));
    /* After an answer, the next request is the oldest. */
    assert_null(concern_members(&cli, &memory, answer_own(&cli.scope, ask("m-0", "refused"))).json);
    memory.next_ms = UINT64_MAX; /* without a query, any request may be the oldest */
    assert_null(concern_members(&cli, &memory, second).json);
    cli_release(&cli);
    conclave_close(cli.client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(events_concern_few_members),
        cmocka_unit_test(other_events_concern_everybody),
        cmocka_unit_test(comments_concern_the_owner_of_the_thread),
        cmocka_unit_test(a_discussion_costs_one_query_until_a_transfer),
        cmocka_unit_test(a_flood_of_replies_costs_one_query_in_each_gap),
        cmocka_unit_test(a_request_to_join_behind_another_concerns_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
