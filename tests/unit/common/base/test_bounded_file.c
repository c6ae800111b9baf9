/* Tests that files, streams, lines and JSON are taken up to their limit, and refused past it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>

#include "common/base/bounded_file.h"
#include "common/base/temporary_file.h"
#include "common/json/bounds.h"

#define LARGE_BYTES (BOUNDED_FILE_MEMORY_BYTES + 100001u)

static void expect_limit(FILE *file, struct slice bytes)
{
    struct buffer contents;
    buffer_init(&contents, bytes.size);
    rewind(file);
    assert_int_equal(bounded_file_read(file, bytes.size - 1, &contents), CONCLAVE_TOO_LARGE);
    assert_true(contents.size <= BOUNDED_FILE_MEMORY_BYTES);
    buffer_clear(&contents);
    rewind(file);
    assert_int_equal(bounded_file_read(file, bytes.size, &contents), CONCLAVE_OK);
    assert_true(slice_equal(buffer_slice(&contents), bytes));
    buffer_close(&contents);
    assert_int_equal(fclose(file), 0);
}

static void large_input_arrives_whole(void **state)
{
    (void)state;
    uint8_t *bytes = malloc(LARGE_BYTES);
    assert_non_null(bytes);
    for (size_t i = 0; i < LARGE_BYTES; i++) {
        bytes[i] = (uint8_t)(i % 251);
    }
    FILE *regular = temporary_file_open();
    assert_non_null(regular);
    assert_int_equal(fwrite(bytes, 1, LARGE_BYTES, regular), LARGE_BYTES);
    expect_limit(regular, slice_of(bytes, LARGE_BYTES));
    expect_limit(fmemopen(bytes, LARGE_BYTES, "r"), slice_of(bytes, LARGE_BYTES)); /* has no size */
    free(bytes);
}

static void an_endless_file_is_refused(void **state)
{
    (void)state;
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code code;
    assert_null(bounded_file_open("/dev/zero", 2048, NULL, &code, why));
    assert_int_equal(code, CONCLAVE_CONFIG);
    assert_string_equal(why, "it is larger than the limit of 2 KiB");
    FILE *empty = bounded_file_open("/dev/null", 2048, NULL, &code, why);
    assert_non_null(empty);
    assert_int_equal(fgetc(empty), EOF);
    assert_int_equal(fclose(empty), 0);
}

static void lines_keep_their_bytes(void **state)
{
    (void)state;
    char text[] = "a\0b\n\nlast";
    FILE *file = fmemopen(text, sizeof text - 1, "r");
    struct buffer line;
    buffer_init(&line, 5);
    assert_int_equal(bounded_file_read_line(file, &line), CONCLAVE_OK);
    assert_true(slice_equal(buffer_slice(&line), slice_of("a\0b\n", 4)));
    assert_int_equal(bounded_file_read_line(file, &line), CONCLAVE_OK);
    assert_string_equal((const char *)line.data, "\n");
    assert_int_equal(bounded_file_read_line(file, &line), CONCLAVE_OK);
    assert_string_equal((const char *)line.data, "last");
    assert_int_equal(bounded_file_read_line(file, &line), CONCLAVE_NOT_FOUND);
    buffer_close(&line);
    buffer_init(&line, 4);
    rewind(file);
    assert_int_equal(bounded_file_read_line(file, &line), CONCLAVE_TOO_LARGE);
    buffer_close(&line);
    assert_int_equal(fclose(file), 0);
}

static void json_is_counted_however_it_is_cut(void **state)
{
    (void)state;
    static const struct bounds_limits limits = {.value_bytes = 8, .items = 3, .values = 7};
    static const struct {
        const char *text;
        enum bounds_fault fault;
        uint32_t line;
    } cases[] = {
        {"{\"a\": [1, [], {}],\n\"b,[\\\"[\\\\\": \"12345678\", \"c\": null}", BOUNDS_KEPT, 2},
        {"[1,\n\"123456789\"]", BOUNDS_TOO_LONG, 2},
        {"[123456789]", BOUNDS_TOO_LONG, 1},
        {"[[], {},\n3,\n4]", BOUNDS_TOO_MANY_ITEMS, 3},
        {"[[1, 2, 3],\n[4, 5]]", BOUNDS_TOO_MANY_VALUES, 2},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        size_t size = strlen(cases[i].text);
        for (size_t cut = 0; cut <= size; cut++) {
            struct bounds bounds;
            bounds_init(&bounds, &limits);
            bool kept = bounds_scan_json(&bounds, slice_of(cases[i].text, cut)) &&
                        bounds_scan_json(&bounds, slice_of(cases[i].text + cut, size - cut));
            assert_int_equal(kept, cases[i].fault == BOUNDS_KEPT);
            assert_int_equal(bounds.fault, cases[i].fault);
            assert_int_equal(bounds.line, cases[i].line);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(large_input_arrives_whole),
        cmocka_unit_test(an_endless_file_is_refused),
        cmocka_unit_test(lines_keep_their_bytes),
        cmocka_unit_test(json_is_counted_however_it_is_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
