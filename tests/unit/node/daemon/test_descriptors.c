/* Tests how the process's file descriptors are divided between clients, handshakes and the node
 * itself. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <sys/resource.h>

#include "common/base/logger.h"
#include "node/daemon/descriptors.h"

/* The node itself needs about 45 descriptors for its files, 14 for its peers and 32 for probes. */
#define NODE_NEEDS 100u

static void test_clients_leave_a_reserve(void **state)
{
    (void)state;
    for (uint64_t allowed = 256; allowed < 20000; allowed++) {
        struct descriptors shares;
        descriptors_share(allowed, &shares);
        uint64_t others = shares.clients + shares.turned_away + 2 * shares.half_open;
        assert_true(others + NODE_NEEDS <= allowed);
        assert_in_range(shares.clients, 16, 4096);
        assert_in_range(shares.half_open, 1, 256);
    }
}

static void test_limits_on_clients_hold_for_any_number_of_descriptors(void **state)
{
    (void)state;
    struct descriptors shares;
    descriptors_share(1024, &shares);
    assert_in_range(shares.clients, 600, 800); /* clients get most of the descriptors */
    descriptors_share(65536, &shares);
    assert_int_equal(shares.clients, 4096);
    assert_int_equal(shares.half_open, 256);
    descriptors_share(64, &shares); /* too few for the node, which starts nevertheless */
    assert_int_equal(shares.clients, 16);
    assert_true(shares.half_open > 0);
}

/* On most systems the soft limit is 1,024, and the hard limit is higher. */
static void test_soft_limit_is_raised(void **state)
{
    (void)state;
    struct rlimit before, after;
    struct descriptors shares;
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &before), 0);
    if (before.rlim_max < 2048) {
        fail_msg("2,048 file descriptors are needed: raise the hard limit (ulimit -Hn)");
    }
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &(struct rlimit){1024, 2048}), 0);
    descriptors_open(&shares);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &after), 0);
    assert_int_equal(after.rlim_cur, 2048);
    assert_int_equal(shares.allowed, 2048);
    assert_true(shares.clients > 1024);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_clients_leave_a_reserve),
        cmocka_unit_test(test_limits_on_clients_hold_for_any_number_of_descriptors),
        cmocka_unit_test(test_soft_limit_is_raised),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
