/* Tests the readers of a gateway's stream and of a page of events, with seeded random input. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <inttypes.h>
#include <stdio.h>

#include "client/library/gateway.h"
#include "common/base/buffer.h"

#define ROUNDS       2000u
#define STREAM_BYTES 65536u

/* xorshift64, by Marsaglia. Returns a number below `bound`. */
static uint64_t pick(uint64_t *seed, uint64_t bound)
{
    *seed ^= *seed << 13u;
    *seed ^= *seed >> 7u;
    *seed ^= *seed << 17u;
    return *seed % bound;
}

/* Appends a line that must have no effect, although parts of it look like an id or a reset. */
static void append_noise(struct buffer *stream, uint64_t *seed)
{
    static const char *const starts[] = {
        "data: ", ":", " ", "id: -", "id: 18446744073709551616", "event: resets"};
    static const char *const parts[] = {"id: 9999999", "event: reset", "\r", "%s%n"};
    buffer_append_text(stream, starts[pick(seed, sizeof starts / sizeof starts[0])]);
    for (uint64_t count = pick(seed, 40); count > 0; count--) {
        uint8_t byte = (uint8_t)pick(seed, 256);
        if (byte == '\n' || pick(seed, 2) == 0) {
            buffer_append_text(stream, parts[pick(seed, sizeof parts / sizeof parts[0])]);
        } else {
            buffer_append(stream, &byte, 1);
        }
    }
    buffer_append_text(stream, "\n");
}

/* Writes random lines, and returns the highest id among them. */
static uint64_t write_stream(struct buffer *stream, uint64_t *seed)
{
    uint64_t highest = 0;
    for (uint64_t count = pick(seed, 12); count > 0; count--) {
        char line[40];
        uint64_t id = pick(seed, 1000000);
        append_noise(stream, seed);
        snprintf(line, sizeof line, "id: %" PRIu64 "\n\n", id);
        buffer_append_text(stream, line);
        highest = id > highest ? id : highest;
    }
    return highest;
}

static void a_stream_means_the_same_however_it_is_cut(void **state)
{
    (void)state;
    uint64_t seed = 1;
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct buffer stream, body;
        buffer_init(&stream, STREAM_BYTES);
        buffer_init(&body, STREAM_BYTES);
        uint64_t highest = write_stream(&stream, &seed);
        bool resets = pick(&seed, 4) == 0;
        buffer_append_text(&stream,
                           resets ? "event: reset\n" : "id: 1000000"); /* an incomplete line */
        uint64_t announced = 0;
        bool goes_on = true;
        for (size_t at = 0; at < stream.size;) {
            size_t size = 1 + pick(&seed, round % 2 == 0 ? 8 : 500);
            size = size < stream.size - at ? size : stream.size - at;
            assert_true(goes_on);
            assert_in_range(body.size, 0, 32); /* a long line takes no memory */
            buffer_append(&body, stream.data + at, size);
            goes_on = gateway_read_stream(&body, &announced);
            at += size;
        }
        assert_int_equal(goes_on, !resets);
        assert_int_equal(announced, highest);
        buffer_close(&stream);
        buffer_close(&body);
    }
}

/* Reads a page. Returns the number of its events, or -1 if it is refused. */
static int count_events(struct slice answer)
{
    struct client_page page;
    struct slice event;
    client_page_init(&page);
    int count = client_page_read(&page, answer) == CONCLAVE_OK ? 0 : -1;
    while (client_page_next(&page, &event)) { /* a caller may ask after an error too */
        assert_in_range(event.size, 1, answer.size);
        count += count >= 0;
    }
    buffer_close(&page.events);
    return count;
}

static void a_damaged_page_is_refused_or_has_whole_events(void **state)
{
    (void)state;
    /* {items: [{i: 1}, {i: [2, "x"]}], more: false, next: [7, 0]} */
    static const char good[] =
        "\x83\xa5items\x92\x81\xa1i\x01\x81\xa1i\x92\x02\xa1x\xa4more\xc2\xa4next\x92\x07\x00";
    uint8_t bytes[sizeof good - 1];
    uint64_t seed = 1;
    assert_int_equal(count_events(slice_of(good, sizeof bytes)), 2);
    for (size_t size = 0; size < sizeof bytes; size++) {
        assert_int_equal(count_events(slice_of(good, size)), -1);
    }
    for (unsigned round = 0; round < 20 * ROUNDS; round++) {
        memcpy(bytes, good, sizeof bytes);
        for (uint64_t count = 1 + pick(&seed, 3); count > 0; count--) {
            bytes[pick(&seed, sizeof bytes)] = (uint8_t)pick(&seed, 256);
        }
        assert_true(count_events(slice_of(bytes, sizeof bytes)) < (int)sizeof bytes);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_stream_means_the_same_however_it_is_cut),
        cmocka_unit_test(a_damaged_page_is_refused_or_has_whole_events),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
