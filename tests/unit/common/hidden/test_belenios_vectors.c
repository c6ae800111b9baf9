/* Checks a whole election that belenios-tool 3.0 made (make-belenios-vectors) with our code. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>
#include <conclave_source_dir.h>

#include "common/hidden/embedding.h"
#include "common/hidden/secret_ballot.h"
#include "common/hidden/shuffle.h"
#include "support/keyholders.h"
#include "unit/support/machine_json.h"

static json_t *vectors;
static struct buffer words;

/* Appends a point (64 hexadecimal digits) or a scalar (decimal) as a word. */
static void append_text(const char *text)
{
    uint8_t word[CURVE_WORD_BYTES] = {0};
    unsigned base = strlen(text) == 64 ? 16 : 10;
    for (; *text != '\0'; text++) {
        unsigned carry = (unsigned)(*text <= '9' ? *text - '0' : *text - 'a' + 10);
        for (size_t i = 0; i < sizeof word; i++, carry >>= 8) {
            carry += word[i] * base;
            word[i] = (uint8_t)carry;
        }
    }
    buffer_append(&words, word, sizeof word);
}

/* Appends all points and scalars in a value. A text may be JSON itself. */
// NOLINTNEXTLINE(misc-no-recursion): the vectors are a few levels deep
static void append(json_t *value)
{
    const char *text = json_string_value(value), *key;
    json_t *item;
    if (text != NULL && text[0] == '{') {
        item = json_loads(text, 0, NULL);
        append(item);
        json_decref(item);
    } else if (text != NULL && strcmp(text, "Ed25519") != 0) {
        append_text(text);
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        append(json_array_get(value, i));
    }
    json_object_foreach(value, key, item)
    {
        append(item);
    }
}

__attribute__((format(printf, 1, 2))) static void take(const char *format, ...)
{
    char path[100];
    va_list arguments;
    va_start(arguments, format);
    assert_in_range(vsnprintf(path, sizeof path, format, arguments), 1, sizeof path - 1);
    va_end(arguments);
    json_t *copy = json_deep_copy(machine_at(vectors, path));
    assert_non_null(copy);
    append(copy);
    json_decref(copy);
}

/* Moves the words that were taken to `target`. */
static void move_to(void *target, size_t size)
{
    assert_int_equal(words.size, size);
    memcpy(target, words.data, size);
    buffer_clear(&words);
}

static void check_ceremony(struct pedersen *ceremony)
{
    assert_true(pedersen_init(ceremony, 3, 2));
    for (enum pedersen_stage stage = PEDERSEN_JOIN; stage < PEDERSEN_DONE; stage++) {
        for (uint32_t seat = 0; seat < 3; seat++) {
            uint8_t ours[3 * PEDERSEN_BOX_BYTES] = {0}; /* Belenios has no promise and no boxes */
            if (stage == PEDERSEN_JOIN) {
                take("trustees.coefexps.%u.message", seat);
                crypto_hash_sha256(ours, words.data, words.size);
                buffer_clear(&words);
                take("trustees.certs.%u", seat);
                buffer_append(&words, ours, CURVE_WORD_BYTES);
            } else if (stage == PEDERSEN_DEAL) {
                take("trustees.coefexps.%u", seat);
                take("trustees.signatures.%u", seat);
                buffer_append(&words, ours, sizeof ours);
            } else {
                take("trustees.verification_keys.%u.public_key", seat);
                take("trustees.verification_keys.%u.pok", seat);
                take("trustees.verification_keys.%u.signature", seat);
            }
            assert_true(pedersen_accept(ceremony, seat, stage, buffer_slice(&words)));
            buffer_clear(&words);
        }
    }
}

static void check_election(const struct pedersen *ceremony, struct secret_election *election)
{
    static struct terms terms;
    terms.poll = slice_of_text("budget");
    memset(terms.cluster, 0x11, sizeof terms.cluster);
    memset(terms.asked, 0x22, sizeof terms.asked);
    assert_true(pedersen_key(ceremony, &terms.key));
    keyholders_ask(&terms, "tea", (struct terms_question){.method = TERMS_YESNO});
    keyholders_ask(&terms, "chair",
                   (struct terms_question){.method = TERMS_STV, .option_count = 4});
    secret_election_init(election, &terms);
    machine_expect_at(vectors, "ballots.0.election_hash", "'%s'", election->fingerprint);
}

static void check_ballot(const struct secret_election *election, uint32_t voter)
{
    struct point credential;
    take("ballots.%u.credential", voter);
    move_to(&credential, sizeof credential);
    for (uint32_t cell = 0; cell < 3; cell++) {
        take("ballots.%u.answers.0.choices.%u", voter, cell);
        take("ballots.%u.answers.0.individual_proofs.%u", voter, cell);
    }
    take("ballots.%u.answers.0.overall_proof", voter);
    take("ballots.%u.answers.0.blank_proof", voter);
    take("ballots.%u.answers.1", voter);
    assert_true(secret_ballot_proves(buffer_slice(&words), election, credential));
    assert_false(secret_ballot_proves(buffer_slice(&words), election, election->key));
    buffer_clear(&words);
}

static void check_shuffle(const struct secret_election *election)
{
    struct ciphertext inputs[3];
    take("tally.1");
    move_to(inputs, sizeof inputs);
    for (uint32_t part = 0; part < 8; part++) {
        take("shuffle.proofs.0.%u.%u", part / 4, part % 4);
    }
    for (uint32_t row = 0; row < 3; row++) {
        take("shuffle.ciphertexts.0.%u", row);
        take("shuffle.proofs.0.2.%u", row);
        take("shuffle.proofs.0.3.%u", row);
        take("shuffle.proofs.0.0.4.%u", row);
        take("shuffle.proofs.0.1.4.%u", row);
        take("shuffle.proofs.0.1.5.%u", row);
    }
    assert_true(shuffle_valid(buffer_slice(&words), election, inputs, 3));
    buffer_clear(&words);
}

/* Decrypts with the factors of the first and the third seat. */
static struct point decrypt(uint32_t question, uint32_t item)
{
    struct ciphertext ciphertext;
    take("%s.0.%u", question == 0 ? "tally" : "shuffle.ciphertexts", item);
    move_to(&ciphertext, sizeof ciphertext);
    struct point message = ciphertext.beta;
    for (uint32_t part = 0; part < 2; part++) {
        struct point factor;
        take("parts.%u.decryption_factors.%u.%u", part, question, item);
        move_to(&factor, sizeof factor);
        assert_true(curve_is_point(factor));
        message = curve_subtract(message, curve_multiply(pedersen_weight(5, 2 * part), factor));
    }
    return message;
}

static void check_result(void)
{
    static const int32_t counts[] = {1, 2, 0}; /* abstain, yes, no */
    for (uint32_t i = 0; i < 3; i++) {
        assert_true(curve_equal(decrypt(0, i), curve_base(scalar_of(counts[i]))));
        struct point message = decrypt(1, i);
        uint8_t ranks[4];
        assert_true(embedding_read(message, ranks, sizeof ranks));
        machine_expect(json_array_get(machine_at(vectors, "result.1"), i), "[%d,%d,%d,%d]",
                       ranks[0], ranks[1], ranks[2], ranks[3]);
        assert_true(curve_equal(embedding_make(ranks, sizeof ranks), message));
    }
}

static void our_checks_accept_what_belenios_made(void **state)
{
    (void)state;
    vectors =
        json_load_file(CONCLAVE_SOURCE_DIR "/tests/unit/common/hidden/belenios.json", 0, NULL);
    assert_non_null(vectors);
    buffer_init(&words, LIMIT_COMMAND_BYTES);
    struct pedersen ceremony;
    struct secret_election election;
    check_ceremony(&ceremony);
    check_election(&ceremony, &election);
    for (uint32_t voter = 0; voter < 3; voter++) {
        check_ballot(&election, voter);
    }
    check_shuffle(&election);
    check_result();
    buffer_close(&words);
    json_decref(vectors);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(our_checks_accept_what_belenios_made),
    };
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
