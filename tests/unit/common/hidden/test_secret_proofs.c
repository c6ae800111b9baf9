/* Tests that the checks of ballots, shuffles and decryptions refuse cheats and changed words. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/hidden/decryption.h"
#include "common/hidden/secret_ballot.h"
#include "common/hidden/secret_batch.h"
#include "common/hidden/shuffle.h"
#include "support/keyholders.h"
#include "unit/support/spoiled_words.h"

#define SECRET_KEY 42

static struct secret_election election;
static struct ciphertext inputs[3];
static uint8_t ballot[LIMIT_BALLOT_BYTES];

/* Two of three options, and a ranking of three. */
static void begin(const char *poll)
{
    static struct terms terms;
    terms = (struct terms){.poll = slice_of_text(poll), .key = curve_base(scalar_of(SECRET_KEY))};
    keyholders_ask(&terms, "a",
                   (struct terms_question){.method = TERMS_APPROVAL, .option_count = 3, .most = 2});
    keyholders_ask(&terms, "r", (struct terms_question){.method = TERMS_STV, .option_count = 3});
    secret_election_init(&election, &terms);
    for (int32_t i = 0; i < 3; i++) { /* the messages 0, G and 2 G */
        inputs[i] = (struct ciphertext){curve_base(scalar_of(i + 7)),
                                        curve_base(scalar_of((i + 7) * SECRET_KEY + i))};
    }
}

static struct slice cast(struct secret_choices choices)
{
    secret_ballot_make(ballot, &election, slice_of_text("ada"), &choices);
    return slice_of(ballot, election.ballot_bytes);
}

static bool ballot_accepted(struct slice words, void *context)
{
    (void)context;
    return secret_ballot_valid(words, &election, slice_of_text("ada"));
}

static void a_ballot_is_valid_exactly_if_its_cells_are_legal(void **state)
{
    (void)state;
    begin("tea");
    for (unsigned bits = 0; bits < 16; bits++) {
        struct secret_choices choices = {{bits & 1, bits >> 1 & 1, bits >> 2 & 1, bits >> 3 & 1},
                                         {0}};
        bool legal = (bits & 1) != 0 ? bits == 1 : bits != 14;
        assert_int_equal(ballot_accepted(cast(choices), NULL), legal);
    }
    assert_false(ballot_accepted(cast((struct secret_choices){.cells = {0, 2, 0, 0}}), NULL));
}

static void a_changed_or_copied_ballot_is_refused(void **state)
{
    (void)state;
    begin("tea");
    struct slice words = cast((struct secret_choices){{0, 1, 0, 1}, {2, 1, 3}});
    assert_int_equal(words.size, (4 * 6 + 4 * 2 + 2 * 2 + 4) * 32);
    spoiled_words_expect_refusal(words, words.size / 32, ballot_accepted, NULL);
    assert_false(secret_ballot_valid(words, &election, slice_of_text("bob")));
    begin("coffee");
    assert_false(ballot_accepted(words, NULL));
    begin("tea");
    struct secret_cell *cells = (void *)ballot, first = cells[1];
    cells[1] = cells[2]; /* each has a valid proof of its own, and the sum stays */
    cells[2] = first;
    assert_false(ballot_accepted(words, NULL));
}

static void a_batch_judges_each_ballot_alike_on_any_number_of_threads(void **state)
{
    (void)state;
    static const unsigned threads[] = {0, 1, 3, 1000};
    struct secret_batch batch = {.count = 0};
    begin("tea");
    struct slice words = cast((struct secret_choices){{0, 1, 0, 1}, {2, 1, 3}});
    for (size_t round = 0; round < sizeof threads / sizeof threads[0]; round++) {
        for (size_t i = 0; i < 7; i++) {
            struct slice member = slice_of_text(i % 2 == 0 ? "ada" : "bob");
            assert_int_equal(secret_batch_add(&batch, member, words), CONCLAVE_OK);
        }
        assert_int_equal(secret_batch_add(&batch, slice_of(NULL, 0), slice_of(NULL, 0)),
                         CONCLAVE_OK);
        secret_batch_check(&batch, &election, threads[round]);
        for (size_t i = 0; i < 8; i++) {
            assert_int_equal(batch.checks[i].valid, i % 2 == 0);
        }
        secret_batch_clear(&batch);
    }
}

static bool shuffle_accepted(struct slice words, void *context)
{
    return shuffle_valid(words, &election, inputs, *(const uint32_t *)context);
}

static void a_changed_shuffle_is_refused(void **state)
{
    (void)state;
    begin("tea");
    uint32_t count = 2;
    struct shuffle *shuffle = test_malloc(shuffle_size(count));
    struct slice words = slice_of(shuffle, shuffle_size(count));
    assert_int_equal(shuffle_make(shuffle, &election, inputs, count), CONCLAVE_OK);
    spoiled_words_expect_refusal(words, words.size / 32, shuffle_accepted, &count);
    const struct ciphertext doubled[] = {inputs[1], inputs[1]};
    assert_int_equal(shuffle_make(shuffle, &election, doubled, count), CONCLAVE_OK);
    assert_false(shuffle_accepted(words, &count));
    test_free(shuffle);
}

static unsigned message_of(struct ciphertext ciphertext)
{
    struct point message =
        curve_subtract(ciphertext.beta, curve_multiply(scalar_of(SECRET_KEY), ciphertext.alpha));
    int32_t number = 0;
    while (!curve_equal(message, curve_base(scalar_of(number)))) {
        assert_in_range(++number, 1, 2);
    }
    return (unsigned)number;
}

/* A fair shuffle misses one of the 6 orders in 200 tries with a probability below 10^-15. */
static void a_shuffle_encrypts_again_and_reaches_every_order(void **state)
{
    (void)state;
    begin("tea");
    struct shuffle *shuffle = test_malloc(shuffle_size(3));
    unsigned orders = 0;
    for (int tries = 0; tries < 200 && __builtin_popcount(orders) < 6; tries++) {
        assert_int_equal(shuffle_make(shuffle, &election, inputs, 3), CONCLAVE_OK);
        unsigned order = 0, messages = 0;
        for (uint32_t i = 0; i < 3; i++) {
            unsigned message = message_of(shuffle->rows[i].output);
            assert_false(curve_equal(shuffle->rows[i].output.alpha, inputs[message].alpha));
            order = order * 3 + message;
            messages |= 1u << message;
        }
        assert_int_equal(messages, 7);
        orders |= 1u << order;
    }
    assert_int_equal(__builtin_popcount(orders), 6);
    test_free(shuffle);
}

static bool decryption_accepted(struct slice words, void *context)
{
    return words.size == sizeof(struct decryption) &&
           decryption_valid((const void *)words.data, &election, election.key,
                            *(const struct ciphertext *)context);
}

static void a_changed_decryption_is_refused(void **state)
{
    (void)state;
    begin("tea");
    struct scalar share = scalar_of(SECRET_KEY);
    struct ciphertext ciphertexts[] = {inputs[1], {CURVE_IDENTITY, CURVE_IDENTITY}};
    for (size_t i = 0; i < 2; i++) {
        struct decryption decryption;
        decryption_make(&decryption, &election, election.key, ciphertexts[i], &share);
        struct slice words = slice_of(&decryption, sizeof decryption);
        spoiled_words_expect_refusal(words, 5, decryption_accepted, &ciphertexts[i]);
        assert_false(decryption_accepted(words, &inputs[0]));
    }
}

static struct transcript belenios_statement(void)
{
    struct transcript text = transcript_begin("decrypt|");
    transcript_text(&text, election.fingerprint);
    transcript_text(&text, "|");
    transcript_point(&text, election.key, "|");
    return text;
}

static void a_factor_chosen_after_the_challenge_passes_only_the_proof_of_belenios(void **state)
{
    (void)state;
    begin("tea");
    struct scalar share = scalar_of(SECRET_KEY), nonce = scalar_random();
    struct decryption forged;
    decryption_make(&forged, &election, election.key, inputs[1], &share);
    const struct ciphertext commitment = {curve_base(nonce), curve_base(scalar_random())};
    struct transcript text = belenios_statement();
    transcript_ciphertext(&text, commitment, "");
    struct scalar challenge = transcript_challenge(text);
    struct scalar response = scalar_subtract(nonce, scalar_multiply(share, challenge));
    forged.belenios = (struct knowledge){challenge, response};
    forged.factor =
        curve_multiply(scalar_invert(challenge),
                       curve_subtract(commitment.beta, curve_multiply(response, inputs[1].alpha)));
    const struct ciphertext claim = {election.key, forged.factor};
    assert_true(
        knowledge_check_zero(belenios_statement(), inputs[1].alpha, &claim, 1, &forged.belenios));
    assert_false(decryption_valid(&forged, &election, election.key, inputs[1]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_ballot_is_valid_exactly_if_its_cells_are_legal),
        cmocka_unit_test(a_changed_or_copied_ballot_is_refused),
        cmocka_unit_test(a_batch_judges_each_ballot_alike_on_any_number_of_threads),
        cmocka_unit_test(a_changed_shuffle_is_refused),
        cmocka_unit_test(a_shuffle_encrypts_again_and_reaches_every_order),
        cmocka_unit_test(a_changed_decryption_is_refused),
        cmocka_unit_test(a_factor_chosen_after_the_challenge_passes_only_the_proof_of_belenios),
    };
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
