/* See shuffle.h, and "Shuffle algorithms" in Belenios' specification. Unlike in all its other
 * proofs, a response here is the nonce *plus* the secret times the challenge. */
#include "common/hidden/shuffle.h"

#include <sodium.h>

#include "common/base/memory.h"

/* Returns a generator whose logarithm nobody knows: one for each row, and -1 for the chain. */
static struct point generator(int64_t index)
{
    struct transcript text = transcript_begin("ggen|");
    transcript_number(&text, index, "");
    uint8_t digest[CURVE_WORD_BYTES];
    transcript_digest(text, digest);
    struct point point; /* the digest as a big-endian number, divided by 4 */
    for (size_t i = 0; i < CURVE_WORD_BYTES; i++) {
        point.bytes[CURVE_WORD_BYTES - 1 - i] =
            (uint8_t)(digest[i] >> 2 | (i > 0 ? digest[i - 1] << 6 : 0));
    }
    while (!curve_is_on_curve(point)) {
        sodium_increment(point.bytes, CURVE_WORD_BYTES);
    }
    return curve_clear_cofactor(point);
}

/* All that a shuffle's challenges cover. */
struct statement {
    const struct secret_election *election;
    const struct ciphertext *inputs;
    const struct shuffle *shuffle;
    uint32_t count;
};

static struct transcript begin(const char *label, const struct statement *statement)
{
    struct transcript text = transcript_begin(label);
    transcript_text(&text, statement->election->fingerprint);
    transcript_text(&text, "|");
    return text;
}

static void add_lists(struct transcript *text, const struct statement *statement)
{
    const struct shuffle_row *rows = statement->shuffle->rows;
    for (uint32_t i = 0; i < statement->count; i++) {
        transcript_ciphertext(text, statement->inputs[i], ",");
    }
    for (uint32_t i = 0; i < statement->count; i++) {
        transcript_ciphertext(text, rows[i].output, ",");
    }
    for (uint32_t i = 0; i < statement->count; i++) {
        transcript_point(text, rows[i].permutation, ",");
    }
}

/* Returns the start of the text from which input_challenge derives a challenge for each input. */
static struct transcript input_challenges(const struct statement *statement)
{
    struct transcript text = begin("shuffle-challenges|", statement);
    add_lists(&text, statement);
    char hex[TRANSCRIPT_HEX_BYTES];
    transcript_hex(text, hex);
    return transcript_begin(hex);
}

static struct scalar input_challenge(struct transcript start, uint32_t input)
{
    struct transcript number = transcript_begin("");
    transcript_number(&number, input, "");
    char hex[TRANSCRIPT_HEX_BYTES];
    transcript_hex(number, hex);
    transcript_text(&start, hex);
    return transcript_challenge(start);
}

static struct scalar last_challenge(const struct statement *statement)
{
    const struct shuffle *shuffle = statement->shuffle;
    struct transcript text = begin("shuffle-challenge|", statement);
    transcript_point(&text, shuffle->sum_commitment, ",");
    transcript_point(&text, shuffle->chain_commitment, ",");
    transcript_point(&text, shuffle->weighted_commitment, ",");
    transcript_point(&text, shuffle->beta_commitment, ",");
    transcript_point(&text, shuffle->alpha_commitment, ",");
    for (uint32_t i = 0; i < statement->count; i++) {
        transcript_point(&text, shuffle->rows[i].link_commitment, ",");
    }
    add_lists(&text, statement);
    for (uint32_t i = 0; i < statement->count; i++) {
        transcript_point(&text, shuffle->rows[i].link, ",");
    }
    transcript_point(&text, statement->election->key, "");
    return transcript_challenge(text);
}

/* Returns sum + factor * point. */
static struct point add_product(struct point sum, struct scalar factor, struct point point)
{
    return curve_add(sum, curve_multiply(factor, point));
}

/* Returns sum + a * b. */
static struct scalar add_scalar_product(struct scalar sum, struct scalar a, struct scalar b)
{
    return scalar_add(sum, scalar_multiply(a, b));
}

static struct scalar negative(struct scalar scalar)
{
    return scalar_subtract(scalar_of(0), scalar);
}

/* --- Making a shuffle ---
 *
 * The permutation is never used as an index, because another program could see the memory accesses
 * in the processor's cache. Each use visits all rows instead. */

/* The secrets of one output, or of the whole proof. */
struct row_secrets {
    uint32_t input;                              /* the input that becomes this output */
    struct scalar challenge;                     /* of that input */
    struct scalar encryption, permutation, link; /* randomness */
    struct scalar link_nonce, output_nonce;
};
struct head_secrets {
    struct scalar sum, chain, weighted, encryption;
};

/* The "inside-out" shuffle of Fisher and Yates. */
static void choose_permutation(struct row_secrets *secrets, uint32_t count)
{
    for (uint32_t next = 0; next < count; next++) {
        uint32_t place = randombytes_uniform(next + 1);
        for (uint32_t i = 0; i <= next; i++) {
            curve_copy_if(i == place, &secrets[next].input, &secrets[i].input, sizeof next);
            curve_copy_if(i == place, &secrets[i].input, &next, sizeof next);
        }
    }
}

/* Writes the outputs, the commitment to the permutation, and the commitments of the head. */
static void commit(struct shuffle *shuffle, const struct statement *statement,
                   struct row_secrets *secrets, const struct head_secrets *nonces)
{
    struct point key = statement->election->key;
    shuffle->sum_commitment = curve_base(nonces->sum);
    shuffle->chain_commitment = curve_base(nonces->chain);
    shuffle->weighted_commitment = curve_base(nonces->weighted);
    shuffle->beta_commitment = curve_multiply(negative(nonces->encryption), key);
    shuffle->alpha_commitment = curve_base(negative(nonces->encryption));
    for (uint32_t i = 0; i < statement->count; i++) {
        struct row_secrets *own = &secrets[i];
        own->encryption = scalar_random();
        own->permutation = scalar_random();
        own->output_nonce = scalar_random();
        struct point own_generator = generator(i);
        struct point permutation = curve_add(curve_base(own->permutation), own_generator);
        struct ciphertext input = {0};
        for (uint32_t other = 0; other < statement->count; other++) {
            curve_copy_if(other == own->input, &input, &statement->inputs[other], sizeof input);
            curve_copy_if(other == own->input, &shuffle->rows[other].permutation, &permutation,
                          sizeof permutation);
        }
        const struct ciphertext zero = {curve_base(own->encryption),
                                        curve_multiply(own->encryption, key)};
        struct ciphertext output = curve_add_ciphertexts(input, zero);
        shuffle->rows[i].output = output;
        shuffle->weighted_commitment =
            add_product(shuffle->weighted_commitment, own->output_nonce, own_generator);
        shuffle->beta_commitment =
            add_product(shuffle->beta_commitment, own->output_nonce, output.beta);
        shuffle->alpha_commitment =
            add_product(shuffle->alpha_commitment, own->output_nonce, output.alpha);
    }
}

/* Writes the chain of commitments, and returns the four secrets that the head proves. */
static struct head_secrets link_rows(struct shuffle *shuffle, const struct statement *statement,
                                     struct row_secrets *secrets)
{
    struct transcript start = input_challenges(statement);
    for (uint32_t input = 0; input < statement->count; input++) {
        struct scalar challenge = input_challenge(start, input);
        for (uint32_t i = 0; i < statement->count; i++) {
            curve_copy_if(secrets[i].input == input, &secrets[i].challenge, &challenge,
                          sizeof challenge);
        }
    }
    struct head_secrets proved = {0};
    struct point before = generator(-1);
    for (uint32_t i = 0; i < statement->count; i++) {
        struct row_secrets *own = &secrets[i];
        struct shuffle_row *row = &shuffle->rows[i];
        own->link = scalar_random();
        own->link_nonce = scalar_random();
        row->link = add_product(curve_base(own->link), own->challenge, before);
        row->link_commitment = add_product(curve_base(own->link_nonce), own->output_nonce, before);
        before = row->link;
        proved.sum = scalar_add(proved.sum, own->permutation);
        proved.chain = add_scalar_product(own->link, proved.chain, own->challenge);
        proved.weighted = add_scalar_product(proved.weighted, own->permutation, own->challenge);
        proved.encryption = add_scalar_product(proved.encryption, own->encryption, own->challenge);
    }
    return proved;
}

static CURVE_OWN_FRAME void make(struct shuffle *shuffle, const struct statement *statement,
                                 struct row_secrets *secrets)
{
    const struct head_secrets nonces = {scalar_random(), scalar_random(), scalar_random(),
                                        scalar_random()};
    choose_permutation(secrets, statement->count);
    commit(shuffle, statement, secrets, &nonces);
    const struct head_secrets proved = link_rows(shuffle, statement, secrets);

    struct scalar challenge = last_challenge(statement);
    shuffle->sum_response = add_scalar_product(nonces.sum, challenge, proved.sum);
    shuffle->chain_response = add_scalar_product(nonces.chain, challenge, proved.chain);
    shuffle->weighted_response = add_scalar_product(nonces.weighted, challenge, proved.weighted);
    shuffle->encryption_response =
        add_scalar_product(nonces.encryption, challenge, proved.encryption);
    for (uint32_t i = 0; i < statement->count; i++) {
        const struct row_secrets *own = &secrets[i];
        shuffle->rows[i].link_response = add_scalar_product(own->link_nonce, challenge, own->link);
        shuffle->rows[i].output_response =
            add_scalar_product(own->output_nonce, challenge, own->challenge);
    }
}

enum conclave_code shuffle_make(struct shuffle *shuffle, const struct secret_election *election,
                                const struct ciphertext *inputs, uint32_t count)
{
    ASSERT(count > 0 && count <= LIMIT_SECRET_RANKED_ROLL);
    struct row_secrets *secrets = memory_allocate_zeroed(count, sizeof *secrets);
    if (secrets == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memset(shuffle, 0, shuffle_size(count));
    const struct statement statement = {election, inputs, shuffle, count};
    make(shuffle, &statement, secrets);
    curve_wipe_stack();
    sodium_memzero(secrets, count * sizeof *secrets);
    memory_free(secrets);
    return CONCLAVE_OK;
}

/* --- Checking a shuffle --- */

/* The commitments need no check of their own, because they are compared with calculated points. */
static bool words_valid(const struct shuffle *shuffle, uint32_t count)
{
    bool valid = curve_is_scalar(shuffle->sum_response) &&
                 curve_is_scalar(shuffle->chain_response) &&
                 curve_is_scalar(shuffle->weighted_response) &&
                 curve_is_scalar(shuffle->encryption_response);
    for (const struct shuffle_row *row = shuffle->rows; valid && row < shuffle->rows + count;
         row++) {
        valid = curve_is_scalar(row->link_response) && curve_is_scalar(row->output_response) &&
                curve_is_point(row->output.alpha) && curve_is_point(row->output.beta) &&
                curve_is_point(row->permutation) && curve_is_point(row->link);
    }
    return valid;
}

static bool proof_valid(const struct statement *statement)
{
    const struct shuffle *shuffle = statement->shuffle;
    struct transcript start = input_challenges(statement);
    struct scalar minus_challenge = negative(last_challenge(statement)), product = scalar_of(1);
    struct scalar minus_encryption = negative(shuffle->encryption_response);
    struct point first = generator(-1), before = first, sum = CURVE_IDENTITY;
    struct point weighted = curve_base(shuffle->weighted_response);
    struct point beta = curve_multiply(minus_encryption, statement->election->key);
    struct point alpha = curve_base(minus_encryption);
    for (uint32_t i = 0; i < statement->count; i++) {
        const struct shuffle_row *row = &shuffle->rows[i];
        struct scalar response = row->output_response;
        struct point link = add_product(curve_base(row->link_response), response, before);
        if (!curve_equal(row->link_commitment, add_product(link, minus_challenge, row->link))) {
            return false;
        }
        before = row->link;
        struct point own_generator = generator(i);
        struct scalar challenge = input_challenge(start, i);
        struct scalar weight = scalar_multiply(minus_challenge, challenge);
        product = scalar_multiply(product, challenge);
        sum = curve_add(sum, curve_subtract(row->permutation, own_generator));
        weighted =
            add_product(add_product(weighted, response, own_generator), weight, row->permutation);
        beta = add_product(add_product(beta, response, row->output.beta), weight,
                           statement->inputs[i].beta);
        alpha = add_product(add_product(alpha, response, row->output.alpha), weight,
                            statement->inputs[i].alpha);
    }
    struct point chain = add_product(before, negative(product), first);
    return curve_equal(shuffle->sum_commitment,
                       add_product(curve_base(shuffle->sum_response), minus_challenge, sum)) &&
           curve_equal(shuffle->chain_commitment,
                       add_product(curve_base(shuffle->chain_response), minus_challenge, chain)) &&
           curve_equal(shuffle->weighted_commitment, weighted) &&
           curve_equal(shuffle->beta_commitment, beta) &&
           curve_equal(shuffle->alpha_commitment, alpha);
}

bool shuffle_valid(struct slice words, const struct secret_election *election,
                   const struct ciphertext *inputs, uint32_t count)
{
    ASSERT(count > 0 && count <= LIMIT_SECRET_RANKED_ROLL);
    const struct statement statement = {election, inputs, (const void *)words.data, count};
    return words.size == shuffle_size(count) && words_valid(statement.shuffle, count) &&
           proof_valid(&statement);
}
