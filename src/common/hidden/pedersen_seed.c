/* The private side of a ceremony: all that follows from a seat's seed. See pedersen.h. */
#include <sodium.h>

#include "common/hidden/pedersen.h"
#include "common/hidden/pedersen_statement.h"

/* The scalars that a seed gives. The state machine derives them too, to judge a complaint. */
enum {
    SIGNING,
    DECRYPTING,
    FIRST_COEFFICIENT
};

static struct scalar derive(const uint8_t seed[PEDERSEN_SEED_BYTES], uint32_t which)
{
    uint8_t wide[crypto_core_ed25519_NONREDUCEDSCALARBYTES];
    int failed = crypto_kdf_derive_from_key(wide, sizeof wide, which, "pollkey1", seed);
    ASSERT(failed == 0);
    return scalar_reduce(slice_of(wide, sizeof wide));
}

void pedersen_seed(uint8_t seed[PEDERSEN_SEED_BYTES], const uint8_t secret[PEDERSEN_SEED_BYTES],
                   const uint8_t salt[PEDERSEN_SEED_BYTES])
{
    int failed = crypto_generichash(seed, PEDERSEN_SEED_BYTES, salt, PEDERSEN_SEED_BYTES, secret,
                                    PEDERSEN_SEED_BYTES);
    ASSERT(failed == 0);
    curve_wipe_stack();
}

static bool joined_with(const struct pedersen *ceremony, uint32_t seat, const uint8_t *seed)
{
    const struct pedersen_join *join = &ceremony->seats[seat].join;
    return curve_equal(join->verification, curve_base(derive(seed, SIGNING))) &&
           curve_equal(join->encryption, curve_base(derive(seed, DECRYPTING)));
}

static void set_coefficients(struct pedersen_deal *deal, uint32_t need, const uint8_t *seed)
{
    for (uint32_t i = 0; i < need; i++) {
        deal->coefficients[i] = curve_base(derive(seed, FIRST_COEFFICIENT + i));
    }
}

static uint8_t *put(uint8_t *words, const void *source, size_t size)
{
    memcpy(words, source, size);
    return words + size;
}

static void make_join(const struct pedersen *ceremony, uint32_t seat, const uint8_t *seed,
                      uint8_t *words)
{
    struct pedersen_join join = {.verification = curve_base(derive(seed, SIGNING)),
                                 .encryption = curve_base(derive(seed, DECRYPTING))};
    join.certificate = knowledge_prove(pedersen_statement_certificate(ceremony, seat, &join),
                                       derive(seed, SIGNING));
    struct pedersen_deal deal = {0};
    set_coefficients(&deal, ceremony->need, seed);
    pedersen_statement_promise(ceremony, &deal, join.promise);
    put(words, &join, sizeof join);
}

static enum conclave_code make_deal(const struct pedersen *ceremony, const uint8_t *seed,
                                    uint8_t *words)
{
    struct pedersen_deal deal = {0};
    set_coefficients(&deal, ceremony->need, seed);
    for (uint32_t receiver = 0; receiver < ceremony->size; receiver++) {
        struct scalar value = scalar_of(0), position = scalar_of((int32_t)receiver + 1);
        for (uint32_t i = ceremony->need; i-- > 0;) {
            value =
                scalar_add(scalar_multiply(value, position), derive(seed, FIRST_COEFFICIENT + i));
        }
        if (!sealed_box_make(deal.boxes[receiver], slice_of(&value, sizeof value),
                             ceremony->seats[receiver].join.encryption)) {
            return CONCLAVE_BAD_VALUE;
        }
    }
    struct scalar signing = derive(seed, SIGNING);
    const struct knowledge signatures[] = {
        knowledge_prove(pedersen_statement_coefficients(ceremony, &deal), signing),
        knowledge_prove(pedersen_statement_certificates(ceremony, &deal), signing)};
    words = put(words, deal.coefficients, ceremony->need * sizeof(struct point));
    words = put(words, signatures, sizeof signatures);
    put(words, deal.boxes, (size_t)ceremony->size * PEDERSEN_BOX_BYTES);
    return CONCLAVE_OK;
}

/* Opens the seat's boxes, and adds their contents. Returns NOT_PROVEN with the dealer of the first
 * wrong box in `liar`. In all other cases, `liar` is the seat itself. */
static CURVE_OWN_FRAME enum conclave_code open_boxes(const struct pedersen *ceremony, uint32_t seat,
                                                     const uint8_t *seed, struct scalar *share,
                                                     uint32_t *liar)
{
    *share = scalar_of(0);
    *liar = seat;
    if (pedersen_stage(ceremony) < PEDERSEN_CONFIRM) {
        return CONCLAVE_WRONG_STAGE;
    }
    struct scalar decrypting = derive(seed, DECRYPTING);
    struct sealed_box_key key;
    if (!joined_with(ceremony, seat, seed) || !sealed_box_key_of(&key, &decrypting)) {
        return CONCLAVE_BAD_VALUE;
    }
    struct scalar sum = scalar_of(0);
    for (uint32_t dealer = 0; dealer < ceremony->size; dealer++) {
        const struct pedersen_deal *deal = &ceremony->seats[dealer].deal;
        struct scalar value = {{0}};
        struct point expected;
        if (!sealed_box_open(value.bytes, slice_of(deal->boxes[seat], PEDERSEN_BOX_BYTES), &key) ||
            !curve_is_scalar(value) ||
            !pedersen_statement_evaluate(deal->coefficients, ceremony->need, seat, &expected) ||
            !curve_equal(curve_base(value), expected)) {
            *liar = dealer;
            return CONCLAVE_NOT_PROVEN;
        }
        sum = scalar_add(sum, value);
    }
    *share = sum;
    return CONCLAVE_OK;
}

static enum conclave_code make_confirm(const struct pedersen *ceremony, uint32_t seat,
                                       const uint8_t *seed, uint8_t *words)
{
    struct scalar share;
    uint32_t liar;
    TRY(open_boxes(ceremony, seat, seed, &share, &liar));
    struct point share_key = curve_base(share);
    const struct pedersen_confirm confirm = {
        .share_key = share_key,
        .proof = knowledge_prove(pedersen_statement_share_known(share_key), share),
        .signature =
            knowledge_prove(pedersen_statement_share_signed(share_key), derive(seed, SIGNING))};
    put(words, &confirm, sizeof confirm);
    return CONCLAVE_OK;
}

static CURVE_OWN_FRAME enum conclave_code make(const struct pedersen *ceremony, uint32_t seat,
                                               enum pedersen_stage stage, const uint8_t *seed,
                                               uint8_t *words)
{
    if (pedersen_stage(ceremony) < stage) {
        return CONCLAVE_WRONG_STAGE;
    }
    if (stage == PEDERSEN_JOIN) {
        make_join(ceremony, seat, seed, words);
        return CONCLAVE_OK;
    }
    if (stage == PEDERSEN_DEAL) {
        return joined_with(ceremony, seat, seed) ? make_deal(ceremony, seed, words)
                                                 : CONCLAVE_BAD_VALUE;
    }
    return make_confirm(ceremony, seat, seed, words);
}

enum conclave_code pedersen_make(const struct pedersen *ceremony, uint32_t seat,
                                 enum pedersen_stage stage, const uint8_t seed[PEDERSEN_SEED_BYTES],
                                 uint8_t words[PEDERSEN_WORDS_BYTES_MAX])
{
    ASSERT(seat < ceremony->size && stage < PEDERSEN_DONE);
    enum conclave_code code = make(ceremony, seat, stage, seed, words);
    curve_wipe_stack();
    return code;
}

enum conclave_code pedersen_share(const struct pedersen *ceremony, uint32_t seat,
                                  const uint8_t seed[PEDERSEN_SEED_BYTES], struct scalar *share)
{
    ASSERT(seat < ceremony->size);
    uint32_t liar;
    enum conclave_code code = open_boxes(ceremony, seat, seed, share, &liar);
    curve_wipe_stack();
    return code;
}

uint32_t pedersen_blame(const struct pedersen *ceremony, uint32_t seat,
                        const uint8_t seed[PEDERSEN_SEED_BYTES])
{
    ASSERT(seat < ceremony->size && pedersen_stage(ceremony) >= PEDERSEN_CONFIRM);
    struct scalar share; /* public, like the seed */
    uint32_t liar;
    return open_boxes(ceremony, seat, seed, &share, &liar) == CONCLAVE_NOT_PROVEN ? liar : seat;
}
