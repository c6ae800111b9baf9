/* Gives libsodium the fault CVE-2025-69277: its check accepts a point of the subgroup plus the
 * point of order 2. Ours must still refuse it, or nodes with different libraries would disagree. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <dlfcn.h>
#include <sodium.h>
#include <sys/wait.h>
#include <unistd.h>

#include "unit/support/spoiled_words.h"

static bool check_is_faulty = true; /* the multiplication always is */

int crypto_core_ed25519_is_valid_point(const unsigned char *p)
{
    int (*original)(const unsigned char *);
    *(void **)&original = dlsym(RTLD_NEXT, "crypto_core_ed25519_is_valid_point");
    ASSERT(original != NULL);
    struct point sum;
    return original(p) == 1 ||
           (check_is_faulty &&
            crypto_core_ed25519_add(sum.bytes, p, spoiled_order_two().bytes) == 0 &&
            original(sum.bytes) == 1);
}

int crypto_scalarmult_ed25519_noclamp(unsigned char *q, const unsigned char *n,
                                      const unsigned char *p)
{
    int (*original)(unsigned char *, const unsigned char *, const unsigned char *);
    *(void **)&original = dlsym(RTLD_NEXT, "crypto_scalarmult_ed25519_noclamp");
    ASSERT(original != NULL);
    struct point sum;
    bool accepts = original(q, n, p) == 0 ||
                   (crypto_core_ed25519_add(sum.bytes, p, spoiled_order_two().bytes) == 0 &&
                    original(q, n, sum.bytes) == 0);
    return accepts ? 0 : -1;
}

/* A process tests its libsodium only once. So this case runs first, and in a child process. */
static void a_fault_of_the_multiplication_alone_is_noticed(void **state)
{
    (void)state;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        check_is_faulty = false;
        struct point bad = curve_add(CURVE_BASE, spoiled_order_two()), product;
        _exit(curve_check_and_multiply(scalar_of(2), bad, &product) ? 1 : 0);
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
}

static void our_check_does_not_share_the_fault(void **state)
{
    (void)state;
    struct point good = curve_base(scalar_random()), bad = curve_add(good, spoiled_order_two());
    assert_int_equal(crypto_core_ed25519_is_valid_point(bad.bytes), 1);
    assert_false(curve_is_point(bad));
    assert_false(curve_is_point(CURVE_IDENTITY));
    assert_true(curve_is_point(good));
    struct point product;
    assert_int_equal(
        crypto_scalarmult_ed25519_noclamp(product.bytes, scalar_of(2).bytes, bad.bytes), 0);
    assert_false(curve_check_and_multiply(scalar_of(2), bad, &product));
    assert_true(curve_check_and_multiply(scalar_of(2), good, &product));
    assert_true(curve_equal(product, curve_add(good, good)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fault_of_the_multiplication_alone_is_noticed),
        cmocka_unit_test(our_check_does_not_share_the_fault)};
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
