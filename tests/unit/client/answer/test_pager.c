/* Tests the query function and the pager against a source that has the polls p1 to p5. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "client/answer/pager.h"
#include "common/base/memory.h"
#include "common/json/convert.h"

#define POLL_COUNT 5
#define PAGE_ITEMS 2

struct node {
    struct source source;
    struct scope scope;
    struct buffer packed;
    json_int_t stale_index; /* of its own state; the leader has 100 */
    size_t query_count, stale_count, report_count;
    size_t fails_at; /* the number of the query that fails with `failure`; 0: none */
    enum conclave_code failure;
};

static enum conclave_code answer_page(void *context, const char *method, struct slice packed,
                                      struct slice *answer)
{
    (void)method;
    struct node *node = context;
    json_t *params = convert_packed_to_json(packed);
    if (params == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    const char *after = convert_text(params, "after");
    long last = after[0] == '\0' ? 0 : strtol(after + 1, NULL, 10);
    uint64_t limit = convert_u64(params, "limit");
    bool is_stale = convert_bool(params, "stale");
    json_decref(params);
    node->stale_count += is_stale;
    if (++node->query_count == node->fails_at) {
        return node->failure;
    }
    json_t *items = json_array();
    while (last < POLL_COUNT &&
           json_array_size(items) < (limit < PAGE_ITEMS ? limit : PAGE_ITEMS)) {
        (void)json_array_append_new(items, json_pack("{s:o}", "id", json_sprintf("p%ld", ++last)));
    }
    json_t *page = json_pack("{s:I, s:o, s:b}", "index", is_stale ? node->stale_index : 100,
                             "items", items, "more", last < POLL_COUNT);
    const char *what;
    buffer_clear(&node->packed);
    assert_true(convert_to_msgpack(&node->packed, page, &what));
    json_decref(page);
    *answer = buffer_slice(&node->packed);
    return node->packed.status;
}

static void count_report(void *context, enum conclave_code code, const char *problem)
{
    (void)problem;
    assert_int_not_equal(code, CONCLAVE_OK);
    ((struct node *)context)->report_count++;
}

static int open_node(void **state)
{
    static struct node node;
    node = (struct node){
        .source = {
            .context = &node, .send = answer_page, .report = count_report, .scope = &node.scope}};
    buffer_init(&node.packed, 4096);
    *state = &node;
    return 0;
}

static int close_node(void **state)
{
    struct node *node = *state;
    scope_clear(&node->scope);
    buffer_close(&node->packed);
    return 0;
}

static const char *ids_of(struct node *node, struct pager *polls)
{
    struct builder ids = builder_begin(&node->scope);
    pager_foreach (poll, polls) {
        builder_add_item(&ids, " ", answer_text(poll, "id"));
    }
    return ids.text;
}

static void all_pages_are_read(void **state)
{
    struct node *node = *state;
    struct pager polls = pager_open(&node->source, "id", "poll.list");
    assert_string_equal(ids_of(node, &polls), "p1 p2 p3 p4 p5");
    assert_int_equal(polls.code, CONCLAVE_OK);
    assert_int_equal(node->query_count, 3);
    polls = pager_open(&node->source, "id", "poll.list");
    polls.after = "p1";
    polls.wanted = 3;
    assert_string_equal(ids_of(node, &polls), "p2 p3 p4");
}

static void a_failure_ends_the_list_and_is_reported_once(void **state)
{
    struct node *node = *state;
    node->fails_at = 2;
    node->failure = CONCLAVE_NO_LEADER;
    struct pager polls = pager_open(&node->source, "id", "poll.list");
    assert_string_equal(ids_of(node, &polls), "p1 p2");
    assert_false(pager_next(&polls));
    assert_int_equal(polls.code, CONCLAVE_NO_LEADER);
    assert_int_equal(node->report_count, 1);
}

static void expected_failures_are_not_reported(void **state)
{
    struct node *node = *state;
    node->fails_at = 1;
    node->failure = CONCLAVE_NOT_FOUND;
    assert_null(source_ask(&node->source, "poll.list", NULL, .may_be_missing = true).json);
    assert_int_equal(node->source.code, CONCLAVE_NOT_FOUND);
    node->fails_at = 2;
    node->failure = CONCLAVE_BUSY;
    assert_null(source_ask(&node->source, "poll.list", NULL, .is_quiet = true).json);
    assert_int_equal(node->report_count, 0);
    node->fails_at = 3;
    assert_null(source_ask(&node->source, "poll.list", NULL, .may_be_missing = true).json);
    assert_int_equal(node->report_count, 1);
}

static void an_answer_is_never_older_than_an_earlier_one(void **state)
{
    struct node *node = *state;
    struct source *source = &node->source;
    node->stale_index = 50;
    assert_int_equal(answer_u64(source_ask(source, "poll.list", NULL, .since_index = 50), "index"),
                     50);
    assert_int_equal(answer_u64(source_ask(source, "poll.list", NULL, .since_index = 51), "index"),
                     100);
    source->is_stale = true;
    assert_int_equal(answer_u64(source_ask(source, "poll.list"), "index"), 50);
    assert_int_equal(answer_u64(source_ask(source, "poll.list", NULL, .is_fresh = true), "index"),
                     100);
}

static void a_lack_of_memory_never_shortens_a_list_silently(void **state)
{
    struct node *node = *state;
    bool hit = true;
    for (uint64_t nth = 1; hit; nth++) {
        size_t count = 0;
        node->report_count = 0;
        memory_fault_arm(nth);
        struct pager polls = pager_open(&node->source, "id", "poll.list");
        pager_foreach (poll, &polls) {
            count++;
        }
        hit = memory_fault_hit();
        memory_fault_arm(0);
        assert_int_equal(node->report_count, polls.code != CONCLAVE_OK);
        assert_true(polls.code == CONCLAVE_OK ? count == POLL_COUNT : hit);
        scope_clear(&node->scope);
    }
}

/* Answers event.list with two pages, whose only items are the params of their queries. */
static enum conclave_code answer_events(void *context, const char *method, struct slice packed,
                                        struct slice *answer)
{
    (void)method;
    struct node *node = context;
    json_t *page = json_pack("{s:[o], s:b, s:[i, i]}", "items", convert_packed_to_json(packed),
                             "more", ++node->query_count == 1, "next", 12, 3);
    const char *what;
    buffer_clear(&node->packed);
    assert_true(convert_to_msgpack(&node->packed, page, &what));
    json_decref(page);
    *answer = buffer_slice(&node->packed);
    return node->packed.status;
}

static void events_continue_at_a_place_in_the_log(void **state)
{
    struct node *node = *state;
    node->source.send = answer_events;
    struct builder asked = builder_begin(&node->scope);
    struct pager events =
        pager_open(&node->source, "", "event.list", PARAMS(param_number("until", 9)));
    events.start = param_number("since", 5);
    pager_foreach (params, &events) {
        builder_add_item(
            &asked, "; ",
            answer_format(params, "[since {since}, ][from {from}:{position}, ]until {until}"));
    }
    assert_string_equal(asked.text, "since 5, until 9; from 12:3, until 9");
    assert_int_equal(events.code, CONCLAVE_OK);
}

static void items_can_stay_packed(void **state)
{
    struct node *node = *state;
    bool hit = true;
    for (uint64_t nth = 1; hit; nth++) {
        struct source_packed page = {0};
        size_t count = 0;
        node->scope.failed = false;
        node->report_count = 0;
        memory_fault_arm(nth);
        struct pager polls = pager_open(&node->source, "id", "poll.list", .packed = &page);
        while (pager_next(&polls)) {
            assert_int_equal(answer_count(polls.page, "items"), 0);
            for (uint32_t i = 0; i < page.count; i++) {
                assert_int_equal(page.items[i].via.map.ptr[0].val.via.str.ptr[1], '1' + count++);
            }
        }
        hit = memory_fault_hit();
        memory_fault_arm(0);
        assert_int_equal(node->report_count, polls.code != CONCLAVE_OK);
        assert_true(polls.code == CONCLAVE_OK ? count == POLL_COUNT : hit);
        scope_clear(&node->scope);
    }
}

/* Answers the first query with an empty page that names the next one. */
static enum conclave_code answer_after_a_gap(void *context, const char *method, struct slice packed,
                                             struct slice *answer)
{
    struct node *node = context;
    if (node->query_count > 0) {
        return answer_page(context, method, packed, answer);
    }
    json_t *page = json_pack("{s:[], s:b, s:s}", "items", "more", true, "next", "p2");
    const char *what;
    assert_true(convert_to_msgpack(&node->packed, page, &what));
    json_decref(page);
    node->query_count++;
    *answer = buffer_slice(&node->packed);
    return node->packed.status;
}

static void packed_items_continue_after_an_empty_page(void **state)
{
    struct node *node = *state;
    struct source_packed page = {.count = 0};
    size_t count = 0;
    node->source.send = answer_after_a_gap;
    struct pager polls = pager_open(&node->source, "id", "poll.list", .packed = &page);
    while (pager_next(&polls)) {
        count += page.count;
    }
    assert_int_equal(polls.code, CONCLAVE_OK);
    assert_int_equal(count, POLL_COUNT - 2);
}

static void log_entries_continue_at_the_next_index(void **state)
{
    struct node *node = *state;
    node->source.send = answer_events;
    struct builder asked = builder_begin(&node->scope);
    struct pager log = pager_open(&node->source, NULL, "log.read");
    log.wanted = 9;
    for (int round = 0; round < 2; round++) {
        pager_seek(&log, round == 0 ? 7 : 3);
        pager_foreach (params, &log) {
            builder_add_item(&asked, "; ",
                             answer_format(params, "{limit} from {from}[:{position}]"));
        }
    }
    assert_string_equal(asked.text, "9 from 7; 8 from 8; 7 from 3");
    assert_int_equal(log.code, CONCLAVE_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(all_pages_are_read, open_node, close_node),
        cmocka_unit_test_setup_teardown(items_can_stay_packed, open_node, close_node),
        cmocka_unit_test_setup_teardown(packed_items_continue_after_an_empty_page, open_node,
                                        close_node),
        cmocka_unit_test_setup_teardown(log_entries_continue_at_the_next_index, open_node,
                                        close_node),
        cmocka_unit_test_setup_teardown(events_continue_at_a_place_in_the_log, open_node,
                                        close_node),
        cmocka_unit_test_setup_teardown(a_failure_ends_the_list_and_is_reported_once, open_node,
                                        close_node),
        cmocka_unit_test_setup_teardown(expected_failures_are_not_reported, open_node, close_node),
        cmocka_unit_test_setup_teardown(an_answer_is_never_older_than_an_earlier_one, open_node,
                                        close_node),
        cmocka_unit_test_setup_teardown(a_lack_of_memory_never_shortens_a_list_silently, open_node,
                                        close_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
