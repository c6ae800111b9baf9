/* Tests spills against ordinary memory, and long lists against Jansson, with a cache that is much
 * smaller than the data. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "client/answer/long_list.h"
#include "client/answer/spill.h"

#define CACHE_BYTES 8192u
#define ARRAYS      3u
#define ARRAY_BYTES 100000u
#define PART_BYTES  5000u

static uint32_t next_random(uint64_t *state)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*state >> 33);
}

/* Writes and reads at random places. Arrays are replaced too, so that new ones get used extents,
 * and must still read as zeros. */
static void arrays_are_like_memory(void **state)
{
    (void)state;
    static uint8_t expected[ARRAYS][ARRAY_BYTES + PART_BYTES];
    struct scope scopes[ARRAYS] = {0};
    struct spill *spills[ARRAYS];
    uint64_t random = 1;
    for (uint32_t step = 0; step < 3000; step++) {
        uint8_t part[PART_BYTES];
        size_t i = step % ARRAYS;
        if (step < ARRAYS || next_random(&random) % 50 == 0) {
            scope_clear(&scopes[i]);
            spills[i] = spill_new(&scopes[i]);
            memset(expected[i], 0, sizeof expected[i]);
        }
        size_t offset = next_random(&random) % ARRAY_BYTES;
        size_t size = next_random(&random) % PART_BYTES;
        for (size_t j = 0; j < size; j++) {
            expected[i][offset + j] = (uint8_t)next_random(&random);
        }
        spill_write(spills[i], offset, expected[i] + offset, size);
        offset = next_random(&random) % ARRAY_BYTES;
        spill_read(spills[i], offset, part, sizeof part);
        assert_memory_equal(part, expected[i] + offset, sizeof part);
    }
    for (size_t i = 0; i < ARRAYS; i++) {
        assert_false(scopes[i].failed);
        scope_clear(&scopes[i]);
    }
}

static void without_a_directory_all_stays_in_memory(void **state)
{
    struct scope scope = {0};
    const char *given = getenv("TMPDIR");
    const char *before = scope_copy(&scope, slice_of_text(given == NULL ? "" : given));
    assert_int_equal(setenv("TMPDIR", "/dev/null/missing", 1), 0);
    arrays_are_like_memory(state);
    assert_int_equal(setenv("TMPDIR", before, 1), 0);
    scope_clear(&scope);
}

static void a_file_that_cannot_grow_fails_the_scope(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct spill *spill = spill_new(&scope);
    struct rlimit before;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){ARRAY_BYTES, before.rlim_max}), 0);
    for (uint32_t i = 0; i < ARRAY_BYTES; i++) {
        spill_set_u32(spill, i, 7);
    }
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_true(scope.failed);
    assert_int_equal(spill_u32(spill, 0), 0);
    scope_clear(&scope);
}

/* --- Long lists --- */

static int append(const char *bytes, size_t size, void *builder)
{
    builder_add_slice(builder, slice_of(bytes, size));
    return 0;
}

static json_t *make_document(struct scope *scope)
{
    return scope_json(scope, json_pack("{s:n, s:[i, {s:[], s:{}}], s:{s:[]}}", "first", "deep", 1,
                                       "array", "object", "last", "empty"));
}

static void long_lists_are_written_as_by_jansson(void **state)
{
    (void)state;
    static const size_t flags[] = {JSON_COMPACT, JSON_INDENT(2),
                                   JSON_INDENT(2) | JSON_ENSURE_ASCII};
    struct scope scope = {0};
    struct answer moved = answer_borrow(&scope, make_document(&scope));
    struct answer plain = answer_borrow(&scope, make_document(&scope));
    for (size_t i = 0; i < 3 * LONG_LIST_IN_MEMORY; i++) {
        const char *key = scope_format(&scope, "é\"%zu", i);
        json_t *item = scope_json(&scope, json_pack("{s:i, s:[s, s, b, n, {}]}", "number",
                                                    5 - (int)i, "more", "a\nb é", "", i % 2 == 0));
        long_list_add(answer_at(moved, "deep.1.array"), item);
        long_list_add_field(answer_at(moved, "deep.1.object"), key, item);
        assert_int_equal(json_array_append(answer_at(plain, "deep.1.array").json, item), 0);
        assert_int_equal(json_object_set(answer_at(plain, "deep.1.object").json, key, item), 0);
        assert_int_equal(long_list_count(moved, "deep.1.array"), i + 1);
    }
    assert_int_equal(answer_count(moved, "deep.1.array"), 1); /* only the placeholder */
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        struct builder text = builder_begin(&scope);
        assert_int_equal(long_list_dump(moved.json, append, &text, flags[i]), 0);
        assert_string_equal(text.text, scope_own(&scope, json_dumps(plain.json, flags[i]), free));
    }
    assert_false(scope.failed);
    scope_clear(&scope);
}

/* The items are added in the order 0, 7, 14 and so on, modulo 1,000. Item n has the number n / 10,
 * and the last digit as its text. So they must come back as 10 to 999, and then 0 to 9. */
static void long_lists_are_sorted(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct answer list = answer_own(&scope, json_array());
    for (int i = 0; i < 1000; i++) {
        int n = i * 7 % 1000;
        long_list_add(list,
                      scope_json(&scope, json_pack("{s:i, s:i, s:o}", "n", n, "number", n / 10,
                                                   "text", json_sprintf("%d", n % 10))));
    }
    assert_true(long_list_sort_moved(list, "number", "text"));
    size_t count = 0;
    long_list_foreach (item, list, "") {
        assert_int_equal(answer_u64(item, "n"), (10 + count++) % 1000);
    }
    assert_int_equal(count, 1000);
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(arrays_are_like_memory),
                                       cmocka_unit_test(without_a_directory_all_stays_in_memory),
                                       cmocka_unit_test(a_file_that_cannot_grow_fails_the_scope),
                                       cmocka_unit_test(long_lists_are_written_as_by_jansson),
                                       cmocka_unit_test(long_lists_are_sorted)};
    spill_set_cache_bytes(CACHE_BYTES);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
