/* Tests conclave_follow with scripted nodes: pages of stored events, then live events, over lost
 * connections and with a node that is behind. The answers are written from
 * docs/reference/PROTOCOL.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "unit/support/client_calls.h"

struct place {
    uint64_t index, position;
};

static struct buffer packed[16];
static unsigned packed_count;

static struct buffer *new_buffer(void)
{
    assert_true(packed_count < sizeof packed / sizeof packed[0]);
    struct buffer *buffer = &packed[packed_count++];
    buffer_init(buffer, 65536);
    return buffer;
}

static int free_packed(void **state)
{
    (void)state;
    while (packed_count > 0) {
        buffer_close(&packed[--packed_count]);
    }
    return 0;
}

static void write_event(struct buffer *buffer, const char *type, struct place place)
{
    codec_write_map(buffer, 3);
    codec_write_text(buffer, "type");
    codec_write_text(buffer, type);
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, place.index);
    codec_write_text(buffer, "position");
    codec_write_u64(buffer, place.position);
}

static struct slice event_at(uint64_t index, uint64_t position)
{
    struct buffer *buffer = new_buffer();
    write_event(buffer, "ballot.in", (struct place){index, position});
    return buffer_slice(buffer);
}

/* Returns an answer to event.list, with events of one entry from `first` on. */
static struct slice page_of(struct place first, unsigned count, struct place next, bool more)
{
    struct buffer *buffer = new_buffer();
    codec_write_map(buffer, 4);
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, 9);
    codec_write_text(buffer, "items");
    codec_write_array(buffer, count);
    for (unsigned i = 0; i < count; i++) {
        write_event(buffer, "ballot.in", (struct place){first.index, first.position + i});
    }
    codec_write_text(buffer, "more");
    codec_write_bool(buffer, more);
    codec_write_text(buffer, "next");
    codec_write_array(buffer, 2);
    codec_write_u64(buffer, next.index);
    codec_write_u64(buffer, next.position);
    return buffer_slice(buffer);
}

/* Returns an answer to `watch`. */
static struct slice watch_at(uint64_t index)
{
    struct buffer *buffer = new_buffer();
    codec_write_map(buffer, 1);
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, index);
    return buffer_slice(buffer);
}

static void expect_next(struct conclave_client *client, uint64_t index, uint64_t position)
{
    struct conclave_event event;
    assert_int_equal(conclave_follow_next(client, ENOUGH_MS, &event), CONCLAVE_OK);
    assert_int_equal(event.place.index, index);
    assert_int_equal(event.place.position, position);
    assert_true(event.logged);
    struct conclave_place place = conclave_follow_place(client);
    assert_int_equal(place.index, index);
    assert_int_equal(place.position, position + 1);
}

static void expect_request(struct fake_node *node, size_t n, const char *method)
{
    assert_true(slice_is_text(fake_node_method(node, n), method));
}

/* Expects the n-th request to be for the events from this place on. */
static void expect_page_from(struct fake_node *node, size_t n, struct place from)
{
    struct buffer start;
    buffer_init(&start, 256);
    codec_write_text(&start, "from");
    codec_write_u64(&start, from.index);
    codec_write_text(&start, "position");
    codec_write_u64(&start, from.position);
    expect_request(node, n, "event.list");
    assert_memory_equal(fake_node_params(node, n).data + 1, start.data, start.size);
    buffer_close(&start);
}

/* The watched node is at entry 5 when the client has read up to entry 7. It repeats an event of
 * entry 7 that was on a page. Then its connection breaks, and the client continues with a page. */
static void each_event_arrives_once(void **state)
{
    (void)state;
    const struct fake_script script[] = {
        {.step = FAKE_HELLO},

        {.step = FAKE_ANSWER,
         .result = page_of((struct place){3, 1}, 2, (struct place){3, 3}, true)},
        {.step = FAKE_ANSWER,
         .result = page_of((struct place){7, 0}, 2, (struct place){8, 0}, false)},
        {.step = FAKE_HELLO},
        {.step = FAKE_EVENT, .result = watch_at(5), .event = event_at(7, 1)},
        {.step = FAKE_HELLO},
        {.step = FAKE_ANSWER,
         .result = page_of((struct place){9, 0}, 1, (struct place){10, 0}, false)},
        {.step = FAKE_HELLO},
        {.step = FAKE_EVENT, .result = watch_at(9), .event = event_at(10, 0)},
        {.step = FAKE_SILENCE},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    const struct conclave_place from = {.index = 3, .position = 1};
    assert_int_equal(conclave_follow(client, &from, false), CONCLAVE_OK);
    expect_next(client, 3, 1);
    expect_next(client, 3, 2);
    expect_next(client, 7, 0);
    expect_next(client, 7, 1);
    expect_next(client, 9, 0);
    expect_next(client, 10, 0);
    expect_page_from(node, 1, (struct place){3, 1});
    expect_page_from(node, 2, (struct place){3, 3});
    expect_request(node, 4, "watch");
    expect_page_from(node, 6, (struct place){8, 0});
    expect_request(node, 8, "watch");
    conclave_close(client);
    fake_node_stop(node);
}

/* New entries are written after the last page was read, and before the watch begins. */
static void events_before_the_watch_are_read(void **state)
{
    (void)state;
    const struct fake_script script[] = {
        {.step = FAKE_HELLO},

        {.step = FAKE_ANSWER,
         .result = page_of((struct place){2, 0}, 0, (struct place){3, 0}, false)},
        {.step = FAKE_HELLO},
        {.step = FAKE_ANSWER, .result = watch_at(4)},
        {.step = FAKE_ANSWER,
         .result = page_of((struct place){4, 0}, 1, (struct place){5, 0}, false)},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    const struct conclave_place from = {.index = 2};
    struct conclave_event event;
    assert_int_equal(conclave_follow(client, &from, false), CONCLAVE_OK);
    expect_next(client, 4, 0);
    assert_int_equal(conclave_follow_next(client, 20, &event), CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(fake_node_request_count(node), 5);
    expect_page_from(node, 4, (struct place){3, 0});
    conclave_close(client);
    fake_node_stop(node);
}

/* Follows new events and changes of leader. After the connection is lost, a node answers that it
 * has not stored the events. */
static void events_that_were_not_stored_leave_a_gap(void **state)
{
    (void)state;
    struct buffer *leader = new_buffer();
    write_event(leader, "leader.changed", (struct place){5, 0});
    const struct fake_script script[] = {
        {.step = FAKE_HELLO},

        {.step = FAKE_HELLO},
        {.step = FAKE_EVENT, .result = watch_at(5), .event = buffer_slice(leader)},
        {.step = FAKE_HELLO},
        {.step = FAKE_ERROR, .text = "not_found"},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_event event;
    assert_int_equal(conclave_follow_next(client, 1, &event), CONCLAVE_BAD_REQUEST);
    assert_int_equal(conclave_follow(client, NULL, true), CONCLAVE_OK);
    assert_int_equal(conclave_follow_next(client, ENOUGH_MS, &event), CONCLAVE_OK);
    assert_false(event.logged);
    assert_int_equal(conclave_follow_place(client).index, 6);
    assert_int_equal(conclave_follow_next(client, ENOUGH_MS, &event), CONCLAVE_NOT_FOUND);
    assert_int_equal(conclave_follow_place(client).index, 6);
    conclave_close(client);
    fake_node_stop(node);
}

static void another_cluster_ends_the_events(void **state)
{
    (void)state;
    static const char other[] = "\x81\xa7"
                                "cluster\xc4\x10ZZZZZZZZZZZZZZZZ";
    const struct fake_script script[] = {
        {.step = FAKE_HELLO},
        {.step = FAKE_HELLO},
        {.step = FAKE_EVENT, .result = watch_at(5), .event = event_at(6, 0)},
        {.step = FAKE_ANSWER, .result = slice_of_text(other)},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_event event;
    assert_int_equal(conclave_follow(client, NULL, false), CONCLAVE_OK);
    expect_next(client, 6, 0);
    assert_int_equal(conclave_follow_next(client, ENOUGH_MS, &event), CONCLAVE_WRONG_CLUSTER);
    conclave_close(client);
    fake_node_stop(node);
}

static void invalid_answers_are_reported(void **state)
{
    (void)state;
    const struct fake_script script[] = {{.step = FAKE_HELLO},
                                         {.step = FAKE_ANSWER, .result = watch_at(5)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    const struct conclave_place from = {.index = 2};
    assert_int_equal(conclave_follow(client, &from, false), CONCLAVE_INTERNAL);
    conclave_close(client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(each_event_arrives_once, free_packed),
        cmocka_unit_test_teardown(events_before_the_watch_are_read, free_packed),
        cmocka_unit_test_teardown(events_that_were_not_stored_leave_a_gap, free_packed),
        cmocka_unit_test_teardown(another_cluster_ends_the_events, free_packed),
        cmocka_unit_test_teardown(invalid_answers_are_reported, free_packed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
