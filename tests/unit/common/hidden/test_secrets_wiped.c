/* Runs each function that handles a seed, a share or a voter's choices on a stack of its own, and
 * then searches that stack for them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <pthread.h>
#include <sodium.h>

#include "common/base/sanitized.h"
#include "common/hidden/decryption.h"
#include "common/hidden/embedding.h"
#include "common/hidden/secret_ballot.h"
#include "support/keyholders.h"

static struct keyholders holders;
static struct secret_election election;
static const struct secret_choices choices = {.ranks = {3, 1, 4, 2}};
static alignas(4096) uint8_t stack[512 * 1024];

/* The results are not on the stack. */
static struct scalar share;
static struct sealed_box_key box_key;
static struct decryption decryption;
static uint8_t words[PEDERSEN_WORDS_BYTES_MAX];

static void *calculate_without_wiping(void *unused)
{
    share = scalar_add(holders.shares[0], scalar_of(0));
    return unused;
}

static void *get_share(void *unused)
{
    return pedersen_share(&holders.ceremony, 0, holders.seeds[0], &share) == CONCLAVE_OK ? unused
                                                                                         : &share;
}

static void *confirm(void *unused)
{
    enum conclave_code code =
        pedersen_make(&holders.ceremony, 0, PEDERSEN_CONFIRM, holders.seeds[0], words);
    return code == CONCLAVE_OK ? unused : &share;
}

static void *check_share(void *unused)
{
    return pedersen_share_valid(&holders.ceremony, 0, &holders.shares[0]) ? unused : &share;
}

static void *derive_box_key(void *unused)
{
    return sealed_box_key_of(&box_key, &holders.shares[0]) ? unused : &share;
}

static void *decrypt(void *unused)
{
    decryption_make(&decryption, &election, holders.key,
                    (struct ciphertext){holders.key, holders.key}, &holders.shares[0]);
    return unused;
}

static void *vote(void *unused)
{
    secret_ballot_make(words, &election, slice_of_text("ada"), &choices);
    return unused;
}

/* `work` returns NULL if it succeeds. */
static bool leaves(void *(*work)(void *), const void *secret)
{
    pthread_attr_t attributes;
    pthread_t thread;
    void *failed;
    memset(stack, 0, sizeof stack);
    assert_int_equal(pthread_attr_init(&attributes), 0);
    assert_int_equal(pthread_attr_setstack(&attributes, stack, sizeof stack), 0);
    assert_int_equal(pthread_create(&thread, &attributes, work, NULL), 0);
    assert_int_equal(pthread_join(thread, &failed), 0);
    assert_int_equal(pthread_attr_destroy(&attributes), 0);
    assert_null(failed);
    return memmem(stack, sizeof stack, secret, CURVE_WORD_BYTES) != NULL;
}

static void no_secret_stays_on_the_stack(void **state)
{
    (void)state;
    if (SANITIZED) { /* sanitizers move variables off the stack, and need a larger one */
        skip();
    }
    static struct terms terms;
    keyholders_meet(&holders, 3, 2, PEDERSEN_DONE);
    keyholders_terms(&holders, &terms);
    keyholders_ask(&terms, "r", (struct terms_question){.method = TERMS_STV, .option_count = 4});
    secret_election_init(&election, &terms);

    assert_true(leaves(calculate_without_wiping, &holders.shares[0]));
    void *(*const works[])(void *) = {get_share, confirm, check_share, derive_box_key, decrypt};
    for (size_t i = 0; i < sizeof works / sizeof works[0]; i++) {
        assert_false(leaves(works[i], &holders.shares[0]));
        assert_false(leaves(works[i], holders.seeds[0]));
    }
    assert_false(leaves(derive_box_key, box_key.secret_key));
    struct point ranking = embedding_make(choices.ranks, 4);
    assert_false(leaves(vote, &ranking));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_secret_stays_on_the_stack)};
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
