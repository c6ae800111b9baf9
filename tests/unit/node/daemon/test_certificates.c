/* Tests when the log warns of a certificate that expires: early, and more often as the end
 * approaches. Also tests when a node renews the certificate that it has made itself. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include "common/base/numbers.h"
#include "node/daemon/certificates.h"
#include "support/certificates.h"

#define ENDS_MS (UINT64_C(1700000000000) + 100 * DAY_MS)

/* Counts the warnings between two times before the end. The certificate is checked as often as on a
 * node. */
static unsigned count(struct certificates_warning *warning, uint64_t from_ms, uint64_t to_ms)
{
    unsigned warnings = 0;
    for (uint64_t left_ms = from_ms; left_ms > to_ms; left_ms -= CERTIFICATES_WATCH_MS) {
        uint64_t wall_ms = ENDS_MS - left_ms;
        warnings += certificates_due(warning, ENDS_MS, wall_ms, 1000 + 100 * DAY_MS - left_ms);
    }
    return warnings;
}

static void test_warnings_are_more_frequent_near_the_end(void **state)
{
    (void)state;
    struct certificates_warning warning = {0};
    assert_int_equal(count(&warning, 90 * DAY_MS, 30 * DAY_MS), 0);
    assert_int_equal(count(&warning, 30 * DAY_MS, 7 * DAY_MS), 23);   /* once a day */
    assert_int_equal(count(&warning, 7 * DAY_MS, 1 * DAY_MS), 6 * 4); /* every 6 hours */
    assert_int_equal(count(&warning, 1 * DAY_MS, 0), 24);             /* every hour */
}

/* Expects a warning at the end itself, and then every ten minutes. */
static void test_an_expired_certificate_is_reported(void **state)
{
    (void)state;
    struct certificates_warning warning = {0};
    uint64_t at_ms = 5000;
    assert_true(certificates_due(&warning, ENDS_MS, ENDS_MS - 10000, at_ms));
    assert_false(certificates_due(&warning, ENDS_MS, ENDS_MS - 1, at_ms + 9999));
    assert_true(certificates_due(&warning, ENDS_MS, ENDS_MS, at_ms + 10000));
    assert_false(certificates_due(&warning, ENDS_MS, ENDS_MS + 599999, at_ms + 609999));
    assert_true(certificates_due(&warning, ENDS_MS, ENDS_MS + 600000, at_ms + 610000));
}

/* Expects no warnings after a renewal, and a new schedule for the new certificate. */
static void test_a_renewed_certificate_ends_the_warnings(void **state)
{
    (void)state;
    struct certificates_warning warning = {0};
    assert_true(certificates_due(&warning, ENDS_MS, ENDS_MS - DAY_MS, 1000));
    assert_false(certificates_due(&warning, ENDS_MS + 60 * DAY_MS, ENDS_MS - DAY_MS, 2000));
    assert_true(certificates_due(&warning, ENDS_MS, ENDS_MS - DAY_MS, 3000));
}

/* Returns whether a node renews at `now_ms` the certificate that it has made at `made_ms`. */
static bool renews(const struct test_ca *ca, uint64_t made_ms, uint64_t now_ms)
{
    struct tls_context *context = test_issuer(ca, 1, 1, made_ms);
    bool due = certificates_need_renewal(context, now_ms);
    tls_context_release(context);
    return due;
}

static void test_renewal_of_an_own_certificate(void **state)
{
    (void)state;
    struct test_ca ca;
    struct test_pair pair;
    struct tls_error error;
    struct issue_request lasting = {.kind = CERTIFICATE_CA, .name = "test", .days = 3650};
    test_ca_make(&ca, 'c', ISSUE_P256);
    memcpy(lasting.cluster_id, ca.cluster_id, sizeof lasting.cluster_id);
    const struct issue_files files = test_ca_files(&ca, "ca", &pair);
    assert_int_equal(issue_ca(&lasting, &files, true, &error), CONCLAVE_OK);
    uint64_t now_ms = clock_wall_ms(&clock_system);
    struct tls_context *context = test_issuer(&ca, 1, 1, now_ms);
    uint64_t ca_ends_ms = tls_context_ca_expires_ms(context);
    tls_context_release(context);

    assert_false(renews(&ca, now_ms, now_ms + 29 * DAY_MS));
    assert_true(renews(&ca, now_ms, now_ms + 31 * DAY_MS));
    assert_true(renews(&ca, now_ms + 5 * DAY_MS, now_ms)); /* the clock was set back */
    /* A new certificate would be no better while the clock is not set, or at the end of the CA. */
    assert_false(renews(&ca, 1000, 2000));
    assert_false(renews(&ca, ca_ends_ms - 20 * DAY_MS, ca_ends_ms - DAY_MS));
    test_ca_remove(&ca);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_warnings_are_more_frequent_near_the_end),
        cmocka_unit_test(test_an_expired_certificate_is_reported),
        cmocka_unit_test(test_a_renewed_certificate_ends_the_warnings),
        cmocka_unit_test(test_renewal_of_an_own_certificate),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
