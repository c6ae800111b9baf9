/* Tests the overlay against a plain store that gets the same writes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "common/kv/kv_memory.h"
#include "common/kv/kv_overlay.h"

#define KEYS 30u

/* Makes one of KEYS keys: all texts of 1 to 4 letters a and b, so some begin with others. */
static struct slice key_of(uint32_t number, uint8_t bytes[4])
{
    size_t size = 0;
    for (uint32_t rest = number + 2; rest > 1; rest /= 2) {
        bytes[size++] = (uint8_t)('a' + rest % 2);
    }
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    return slice_of(bytes, size);
}

static uint32_t next_random(uint64_t *seed)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*seed >> 33);
}

static struct kv_transaction *open_store(void)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    assert_int_equal(kv_memory_open(&kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    return transaction;
}

static void close_store(struct kv_transaction *transaction)
{
    struct kv *kv = transaction->kv;
    kv_abort(transaction);
    kv_close(kv);
}

static void expect_same(struct kv_transaction *got, struct kv_transaction *want)
{
    for (uint32_t i = 0; i <= KEYS; i++) {
        uint8_t bytes[4];
        struct slice key = i < KEYS ? key_of(i, bytes) : slice_of("", 0);
        struct slice found[2][5] = {0};
        enum conclave_code codes[2][3];
        for (size_t j = 0; j < 2; j++) {
            struct kv_transaction *transaction = j == 0 ? got : want;
            codes[j][0] = kv_get(transaction, key, &found[j][0]);
            codes[j][1] = kv_seek(transaction, key, &found[j][1], &found[j][2]);
            codes[j][2] = kv_seek_last(transaction, key, &found[j][3], &found[j][4]);
        }
        assert_memory_equal(codes[0], codes[1], sizeof codes[0]);
        for (size_t j = 0; j < 5; j++) {
            assert_true(slice_equal(found[0][j], found[1][j]));
        }
    }
}

/* Makes the same random write in each of `count` transactions. */
static void write_to(struct kv_transaction **transactions, size_t count, uint64_t *seed)
{
    uint8_t bytes[4];
    uint32_t value = next_random(seed);
    struct slice key = key_of(next_random(seed) % KEYS, bytes);
    enum conclave_code expected = value % 2 == 0 ? CONCLAVE_OK
                                                 : kv_get(transactions[count - 1], key, NULL);
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(value % 2 == 0 ? kv_put(transactions[i], key, slice_of(&value, value % 5))
                                        : kv_remove(transactions[i], key),
                         expected);
    }
}

static void nested_overlays_read_like_a_store_and_leave_no_trace(void **state)
{
    (void)state;
    for (uint64_t round = 0; round < 20; round++) {
        uint64_t seed = round;
        struct kv_overlay outer;
        struct kv_overlay inner;
        struct kv_transaction *below = open_store();
        struct kv_transaction *models[] = {open_store(), open_store(), open_store()};
        for (int i = 0; i < 60; i++) {
            write_to((struct kv_transaction *[]){below, models[0], models[1], models[2]}, 4, &seed);
        }
        assert_int_equal(kv_overlay_open(&outer, below), CONCLAVE_OK);
        for (int i = 0; i < 40; i++) {
            write_to((struct kv_transaction *[]){&outer.base, models[1], models[2]}, 3, &seed);
            expect_same(&outer.base, models[1]);
        }
        assert_int_equal(kv_overlay_open(&inner, &outer.base), CONCLAVE_OK);
        for (int i = 0; i < 40; i++) {
            write_to((struct kv_transaction *[]){&inner.base, models[2]}, 2, &seed);
            expect_same(&inner.base, models[2]);
        }
        kv_overlay_close(&inner);
        expect_same(&outer.base, models[1]);
        kv_overlay_close(&outer);
        expect_same(below, models[0]);
        close_store(below);
        for (size_t i = 0; i < 3; i++) {
            close_store(models[i]);
        }
    }
}

static void an_overlay_that_is_written_down_leaves_the_same_pairs(void **state)
{
    (void)state;
    uint64_t seed = 1;
    struct kv_transaction *below = open_store();
    struct kv_transaction *model = open_store();
    for (int round = 0; round < 50; round++) {
        struct kv_overlay overlay;
        assert_int_equal(kv_overlay_open(&overlay, below), CONCLAVE_OK);
        for (int i = 0; i < 2 * round; i++) {
            write_to((struct kv_transaction *[]){&overlay.base, model}, 2, &seed);
        }
        assert_int_equal(kv_overlay_write_down(&overlay), CONCLAVE_OK);
        kv_overlay_close(&overlay);
        expect_same(below, model);
    }
    close_store(below);
    close_store(model);
}

/* Also passes a write the slices of the pair that it replaces, as kv.h allows. */
static void every_allocation_can_fail(void **state)
{
    (void)state;
    struct kv_transaction *below = open_store();
    enum conclave_code code = CONCLAVE_NO_MEMORY;
    for (uint64_t countdown = 1; code != CONCLAVE_OK; countdown++) {
        struct kv_overlay overlay;
        struct slice key = slice_of_text("key");
        struct slice value = slice_of_text("value");
        memory_fault_arm(countdown);
        code = kv_overlay_open(&overlay, below);
        if (code == CONCLAVE_OK) {
            for (int i = 0; code == CONCLAVE_OK && i < 2; i++) {
                code = kv_put(&overlay.base, key, value);
                code = code == CONCLAVE_OK ? kv_seek(&overlay.base, slice_of("", 0), &key, &value)
                                           : code;
            }
            code = code == CONCLAVE_OK ? kv_remove(&overlay.base, key) : code;
            kv_overlay_close(&overlay);
        }
        assert_int_equal(code, memory_fault_hit() ? CONCLAVE_NO_MEMORY : CONCLAVE_OK);
        memory_fault_arm(0);
    }
    close_store(below);
}

/* A transaction that counts the seeks in another one. */
struct counting {
    struct kv_transaction base;
    struct kv_transaction *below;
    unsigned seeks;
};

static enum conclave_code counting_get(struct kv_transaction *base, struct slice key,
                                       struct slice *value)
{
    return kv_get(((struct counting *)base)->below, key, value);
}

static enum conclave_code counting_seek(struct kv_transaction *base, struct slice from,
                                        struct slice *key, struct slice *value)
{
    struct counting *counting = (struct counting *)base;
    counting->seeks++;
    return kv_seek(counting->below, from, key, value);
}

static void emptying_a_queue_takes_linear_time(void **state)
{
    (void)state;
    static const struct kv_operations operations = {.get = counting_get, .seek = counting_seek};
    struct counting queue = {.base.operations = &operations, .below = open_store()};
    struct kv_overlay overlay;
    struct slice key;
    for (uint8_t i = 0; i < 200; i++) {
        assert_int_equal(kv_put(queue.below, slice_of(&i, 1), slice_of("", 0)), CONCLAVE_OK);
    }
    assert_int_equal(kv_overlay_open(&overlay, &queue.base), CONCLAVE_OK);
    for (uint8_t i = 0; i < 200; i++) {
        assert_int_equal(kv_seek(&overlay.base, slice_of("", 0), &key, NULL), CONCLAVE_OK);
        assert_int_equal(key.data[0], i);
        assert_int_equal(kv_remove(&overlay.base, key), CONCLAVE_OK);
    }
    assert_in_range(queue.seeks, 200, 3 * 200);
    kv_overlay_close(&overlay);
    close_store(queue.below);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nested_overlays_read_like_a_store_and_leave_no_trace),
        cmocka_unit_test(an_overlay_that_is_written_down_leaves_the_same_pairs),
        cmocka_unit_test(emptying_a_queue_takes_linear_time),
        cmocka_unit_test(every_allocation_can_fail),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
