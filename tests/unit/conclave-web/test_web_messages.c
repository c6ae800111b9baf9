/* Tests the messages of the web gateway. There is one for each log entry, even if its events are on
 * several pages. Readers can select messages by the types of their events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave-web/server/live/messages.h"
#include "tools/conclave-web/server/live/types.h"

#define ONE   "{\"type\":\"poll.opened\",\"index\":\"5\",\"position\":\"0\"}"
#define TWO   "{\"type\":\"ballot.in\",\"index\":\"7\",\"position\":\"0\"}"
#define THREE "{\"type\":\"ballot.in\",\"index\":\"7\",\"position\":\"1\"}"
#define FOUR  "{\"type\":\"poll.closed\",\"index\":\"7\",\"position\":\"2\"}"
#define FIVE  "{\"type\":\"task.added\",\"index\":\"9\",\"position\":\"0\"}"

#define ENTRY_5 "id: 5\ndata: {\"index\":\"5\",\"events\":[" ONE "]}\n\n"
#define ENTRY_7 "id: 7\ndata: {\"index\":\"7\",\"events\":[" TWO "," THREE "," FOUR "]}\n\n"
#define ENTRY_9 "id: 9\ndata: {\"index\":\"9\",\"events\":[" FIVE "]}\n\n"

/* A page of event.list, and the number of messages that are complete after it. */
struct page {
    const char *json;
    size_t complete;
};

static void add_message(void *context, uint64_t index, struct slice message)
{
    (void)index;
    buffer_append(context, message.data, message.size);
}

static size_t count_of(struct slice text)
{
    size_t count = 0;
    for (size_t i = 0; i + 4 < text.size; i++) {
        count += memcmp(text.data + i, "id: ", 4) == 0;
    }
    return count;
}

static void check_pages(const struct page *pages, size_t page_count)
{
    struct messages messages;
    struct buffer text;
    messages_open(&messages, 4);
    buffer_init(&text, SIZE_MAX);
    for (size_t i = 0; i < page_count; i++) {
        struct scope scope = {0};
        struct answer page = answer_own(&scope, json_loads(pages[i].json, 0, NULL));
        assert_non_null(page.json);
        messages_add_page(&messages, page, &text, add_message);
        assert_int_equal(count_of(buffer_slice(&text)), pages[i].complete);
        scope_clear(&scope);
    }
    assert_int_equal(messages.index, 12);
    assert_true(slice_is_text(buffer_slice(&text), ENTRY_5 ENTRY_7 ENTRY_9));
    buffer_close(&text);
    messages_close(&messages);
}

static void pages_may_end_anywhere(void **state)
{
    (void)state;
    static const struct page one[] = {
        {"{\"items\":[" ONE "," TWO "," THREE "," FOUR "," FIVE "],\"next\":[\"12\",\"0\"]}", 3}};
    static const struct page small[] = {
        {"{\"items\":[" ONE "],\"next\":[\"5\",\"1\"]}", 0},
        {"{\"items\":[" TWO "],\"next\":[\"7\",\"1\"]}", 1},
        {"{\"items\":[" THREE "],\"next\":[\"7\",\"2\"]}", 1},
        {"{\"items\":[" FOUR "],\"next\":[\"7\",\"3\"]}", 1},
        {"{\"items\":[],\"next\":[\"8\",\"0\"]}", 2},
        {"{\"items\":[" FIVE "],\"next\":[\"12\",\"0\"]}", 3},
    };
    static const struct page within[] = {
        {"{\"items\":[" ONE "," TWO "],\"next\":[\"7\",\"1\"]}", 1},
        {"{\"items\":[" THREE "," FOUR "," FIVE "],\"next\":[\"9\",\"1\"]}", 2},
        {"{\"items\":[],\"next\":[\"12\",\"0\"]}", 3},
    };
    check_pages(one, 1);
    check_pages(small, 6);
    check_pages(within, 3);
}

static bool matches(const char *list, const char *message)
{
    type_set types;
    struct slice unknown;
    assert_true(types_parse(list, &types, &unknown));
    return types_match(types, slice_of_text(message));
}

static void readers_choose_types(void **state)
{
    (void)state;
    assert_true(matches("poll.closed", ENTRY_7));
    assert_true(matches("task.added,ballot.in", ENTRY_7));
    assert_false(matches("task.added,poll.opened", ENTRY_7));
    assert_true(types_match(TYPES_ALL, slice_of_text(ENTRY_7)));
    /* Members cannot forge a type, because their quotes are escaped. */
    assert_false(matches("poll.closed", "data: {\"events\":[{\"type\":\"task.added\",\"title\":"
                                        "\"{\\\"type\\\":\\\"poll.closed\\\"}\"}]}"));
    assert_true(matches("poll.closed", "id: 7\nevent: reset\ndata: {}\n\n"));
}

static void unknown_types_are_named(void **state)
{
    (void)state;
    static const char *const lists[][2] = {
        {"", ""}, {"poll", "poll"}, {"poll.closed,", ""}, {"poll.closed,x,y", "x"}};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        type_set types;
        struct slice unknown;
        assert_false(types_parse(lists[i][0], &types, &unknown));
        assert_true(slice_is_text(unknown, lists[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pages_may_end_anywhere),
        cmocka_unit_test(readers_choose_types),
        cmocka_unit_test(unknown_types_are_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
