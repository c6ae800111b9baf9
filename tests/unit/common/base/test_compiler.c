/* Tests what our code expects from the compiler beyond the standard. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define WORDS 4

struct value {
    union {
        uint8_t first;
        uint64_t words[WORDS];
    };
};

static void fill_stack(void)
{
    volatile uint8_t bytes[1024];
    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = 0xff;
    }
}

static uint64_t last_word(const struct value *value)
{
    return value->words[WORDS - 1];
}

static uint64_t last_word_of_cleared(void)
{
    uint64_t (*volatile read)(const struct value *) = last_word;
    struct value value = {0};
    return read(&value);
}

/* The volatile pointers prevent inlining, so both functions use the same part of the stack. */
static void test_zero_clears_a_whole_union(void **state)
{
    (void)state;
    void (*volatile fill)(void) = fill_stack;
    uint64_t (*volatile read)(void) = last_word_of_cleared;
    fill();
    assert_int_equal(read(), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_zero_clears_a_whole_union)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
