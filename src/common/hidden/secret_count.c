/* See secret_count.h. */
#include "common/hidden/secret_count.h"

#include <stdlib.h>

#include "common/base/mutant.h"
#include "common/base/memory.h"
#include "common/base/sha256.h"
#include "common/hidden/decryption.h"
#include "common/hidden/embedding.h"
#include "common/hidden/secret_ballot.h"
#include "common/hidden/secret_result.h"
#include "common/hidden/shuffle.h"

#define CIPHERTEXTS_MAX (LIMIT_SECRET_CELLS + LIMIT_SECRET_RANKED_ROLL)

/* A set of seats has a bit for each seat. */
struct secret_count {
    uint8_t packed_terms[TERMS_BYTES_MAX];
    struct terms terms;
    struct secret_election election;
    struct pedersen ceremony;

    struct transcript box; /* the text of its hash */
    uint32_t ballots;
    bool ended;
    uint8_t void_bits[(LIMIT_HIDDEN_ROLL + 7) / 8];
    uint32_t ciphertext_count; /* the cells, and then the rankings */
    struct ciphertext ciphertexts[CIPHERTEXTS_MAX];

    uint32_t mixed_by;                   /* the seats whose mixes count */
    uint32_t mixes_sent[LIMIT_TRUSTEES]; /* for each step, the seats that have sent a mix */
    uint32_t decrypted_by;               /* the seats whose parts count */
    uint32_t parts_sent, results_sent;   /* also those that do not count */
    struct point factors[LIMIT_TRUSTEES][CIPHERTEXTS_MAX];
    struct point messages[CIPHERTEXTS_MAX];

    struct secret_result result;
    uint8_t ranks[LIMIT_SECRET_RANKED_ROLL][LIMIT_SECRET_RANKED];
    struct buffer packed_result; /* empty while the result is not known */
};

static bool has_seat(uint32_t seats, uint32_t seat)
{
    return (seats >> seat & 1) != 0;
}

static uint32_t size_of(uint32_t seats)
{
    return (uint32_t)__builtin_popcount(seats);
}

static bool fits_terms(const struct pedersen *ceremony, const struct terms *terms)
{
    struct point key;
    bool fits = ceremony->size == terms->seat_count && ceremony->need == terms_need(terms) &&
                pedersen_stage(ceremony) == PEDERSEN_DONE && pedersen_key(ceremony, &key) &&
                curve_equal(key, terms->key);
    for (uint32_t seat = 0; fits && seat < ceremony->size; seat++) {
        fits = curve_is_point(ceremony->seats[seat].confirm.share_key);
    }
    return fits;
}

enum conclave_code secret_count_open(struct secret_count **count, struct slice packed_terms,
                                     const struct pedersen *ceremony)
{
    *count = NULL;
    if (packed_terms.size == 0 || packed_terms.size > TERMS_BYTES_MAX) {
        return CONCLAVE_BAD_VALUE;
    }
    struct secret_count *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(made->packed_terms, packed_terms.data, packed_terms.size);
    enum conclave_code code =
        terms_read(&made->terms, slice_of(made->packed_terms, packed_terms.size));
    if (code != CONCLAVE_OK || !made->terms.secret || !fits_terms(ceremony, &made->terms)) {
        memory_free(made);
        return code == CONCLAVE_OK ? CONCLAVE_BAD_VALUE : code;
    }
    made->ceremony = *ceremony;
    secret_election_init(&made->election, &made->terms);
    made->box = transcript_begin("conclave box v1|");
    transcript_text(&made->box, made->election.fingerprint);
    transcript_text(&made->box, "|");
    while (made->ciphertext_count < made->election.cells) {
        made->ciphertexts[made->ciphertext_count++] =
            (struct ciphertext){CURVE_IDENTITY, CURVE_IDENTITY};
    }
    buffer_init(&made->packed_result, SECRET_RESULT_BYTES_MAX);
    *count = made;
    return CONCLAVE_OK;
}

void secret_count_close(struct secret_count *count)
{
    if (count != NULL) {
        buffer_close(&count->packed_result);
        memory_free(count);
    }
}

const struct terms *secret_count_terms(const struct secret_count *count)
{
    return &count->terms;
}

const struct secret_election *secret_count_election(const struct secret_count *count)
{
    return &count->election;
}

struct slice secret_count_result(const struct secret_count *count)
{
    return buffer_slice(&count->packed_result);
}

uint32_t secret_count_ciphertexts(const struct secret_count *count,
                                  const struct ciphertext **ciphertexts)
{
    ASSERT(count->ended);
    *ciphertexts = count->ciphertexts;
    return count->ciphertext_count;
}

const struct point *secret_count_messages(const struct secret_count *count)
{
    ASSERT(count->result.decrypted);
    return count->messages;
}

/* --- The box --- */

static void add_answers(struct secret_count *count, const uint8_t *ballot)
{
    struct ciphertext *sum = count->ciphertexts;
    for (uint32_t i = 0; i < count->election.question_count; i++) {
        const struct secret_question *question = &count->election.questions[i];
        const void *answer = ballot + question->offset;
        if (question->ranked) {
            const struct secret_ranking *ranking = answer;
            count->ciphertexts[count->ciphertext_count++] = ranking->ciphertext;
            continue;
        }
        const struct secret_cell *cells = answer;
        for (uint32_t cell = 0; cell < question->width; cell++, sum++) {
            *sum = curve_add_ciphertexts(*sum, cells[cell].ciphertext);
        }
    }
}

enum conclave_code secret_count_add_ballot(struct secret_count *count, struct slice member,
                                           struct slice ballot, bool valid)
{
    ASSERT(!count->ended && (!valid || ballot.size == count->election.ballot_bytes));
    uint32_t most = count->election.places > 0 ? LIMIT_SECRET_RANKED_ROLL : LIMIT_HIDDEN_ROLL;
    if (count->ballots == most) {
        return CONCLAVE_LIMIT_REACHED;
    }
    uint8_t zero_and_hash[1 + SHA256_BYTES] = {0};
    sha256(ballot, zero_and_hash + 1);
    transcript_bytes(&count->box, member);
    transcript_bytes(&count->box, slice_of(zero_and_hash, sizeof zero_and_hash));
    if (valid) {
        add_answers(count, ballot.data);
        count->result.valid++;
    } else {
        count->void_bits[count->ballots / 8] |= (uint8_t)(1u << count->ballots % 8);
    }
    count->ballots++;
    return CONCLAVE_OK;
}

static uint32_t ranking_count(const struct secret_count *count)
{
    return count->ciphertext_count - count->election.cells;
}

static bool has_too_few(const struct secret_count *count)
{
    return count->result.valid < count->terms.least && !MUTANT(too_few_decrypted);
}

static enum conclave_code pack_result(struct secret_count *count)
{
    secret_result_write(&count->packed_result, &count->terms, &count->result);
    return count->packed_result.status;
}

static int compare_ciphertexts(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct ciphertext));
}

enum conclave_code secret_count_end_ballots(struct secret_count *count,
                                            uint8_t box_hash[CURVE_WORD_BYTES])
{
    ASSERT(!count->ended);
    count->ended = true;
    /* belenios-tool expects this order before the first shuffle. */
    qsort(count->ciphertexts + count->election.cells, ranking_count(count),
          sizeof(struct ciphertext), compare_ciphertexts);
    transcript_digest(count->box, count->result.box_hash);
    memcpy(box_hash, count->result.box_hash, CURVE_WORD_BYTES);
    count->result.void_bits = slice_of(count->void_bits, (count->ballots + 7) / 8);
    return has_too_few(count) ? pack_result(count) : CONCLAVE_OK;
}

/* --- Decryption --- */

static void combine_factors(struct secret_count *count)
{
    for (uint32_t i = 0; i < count->ciphertext_count; i++) {
        count->messages[i] = count->ciphertexts[i].beta;
    }
    for (uint32_t seat = 0; seat < count->ceremony.size; seat++) {
        if (!has_seat(count->decrypted_by, seat)) {
            continue;
        }
        struct scalar weight = pedersen_weight(count->decrypted_by, seat);
        for (uint32_t i = 0; i < count->ciphertext_count; i++) {
            count->messages[i] =
                curve_subtract(count->messages[i], curve_multiply(weight, count->factors[seat][i]));
        }
    }
}

/* Finds the logarithm of each sum, by trying all possible counts. */
static bool find_counts(struct secret_count *count)
{
    uint32_t missing = count->election.cells;
    struct point one = curve_base(scalar_of(1)), multiple = CURVE_IDENTITY;
    for (uint32_t votes = 0; missing > 0 && votes <= count->result.valid; votes++) {
        for (uint32_t cell = 0; cell < count->election.cells; cell++) {
            if (memcmp(&count->messages[cell], &multiple, sizeof multiple) == 0) {
                count->result.counts[cell] = votes;
                missing--;
            }
        }
        multiple = curve_add(multiple, one);
    }
    return missing == 0;
}

static enum conclave_code decrypt(struct secret_count *count)
{
    combine_factors(count);
    if (!find_counts(count)) {
        return CONCLAVE_NOT_PROVEN;
    }
    uint32_t places = count->election.places;
    for (uint32_t i = 0; i < ranking_count(count); i++) {
        bool fits =
            embedding_read(count->messages[count->election.cells + i], count->ranks[i], places);
        count->result.rankings[i] = slice_of(count->ranks[i], fits ? places : 0);
    }
    count->result.ranking_count = ranking_count(count);
    count->result.decrypted = true;
    return pack_result(count);
}

/* --- Steps --- */

/* Returns the kind of step that the count waits for. */
static enum secret_step_kind awaited(const struct secret_count *count)
{
    ASSERT(count->ended);
    if (count->packed_result.size > 0) {
        return SECRET_STEP_RESULT;
    }
    return count->election.places > 0 && size_of(count->mixed_by) < count->ceremony.need
               ? SECRET_STEP_MIX
               : SECRET_STEP_PART;
}

/* Adds the seat to the set. Returns false if it was already there. */
static bool add_seat(uint32_t *seats, uint32_t seat)
{
    bool is_new = !has_seat(*seats, seat);
    *seats |= 1u << seat;
    return is_new;
}

static enum secret_step_verdict add_mix(struct secret_count *count, struct secret_step step,
                                        struct slice data)
{
    if (step.number >= count->ceremony.need ||
        !add_seat(&count->mixes_sent[step.number], step.seat) ||
        has_seat(count->mixed_by, step.seat)) {
        return SECRET_STEP_WRONG;
    }
    if (step.number < size_of(count->mixed_by)) {
        return SECRET_STEP_LATE;
    }
    struct ciphertext *rankings = count->ciphertexts + count->election.cells;
    if (awaited(count) != SECRET_STEP_MIX || step.number > size_of(count->mixed_by) ||
        (!shuffle_valid(data, &count->election, rankings, ranking_count(count)) &&
         !MUTANT(false_mix_counts))) {
        return SECRET_STEP_WRONG;
    }
    const struct shuffle *shuffle = (const void *)data.data;
    for (uint32_t i = 0; i < ranking_count(count); i++) {
        rankings[i] = shuffle->rows[i].output;
    }
    count->mixed_by |= 1u << step.seat;
    return SECRET_STEP_COUNTS;
}

static enum secret_step_verdict add_part(struct secret_count *count, uint32_t seat,
                                         struct slice data)
{
    if (!add_seat(&count->parts_sent, seat) || has_too_few(count) ||
        awaited(count) == SECRET_STEP_MIX ||
        data.size != count->ciphertext_count * sizeof(struct decryption)) {
        return SECRET_STEP_WRONG;
    }
    if (awaited(count) == SECRET_STEP_RESULT) {
        return SECRET_STEP_LATE;
    }
    const struct decryption *decryptions = (const void *)data.data;
    for (uint32_t i = 0; i < count->ciphertext_count; i++) {
        if (!decryption_valid(&decryptions[i], &count->election,
                              count->ceremony.seats[seat].confirm.share_key,
                              count->ciphertexts[i]) &&
            !MUTANT(false_part_counts)) {
            return SECRET_STEP_WRONG;
        }
        count->factors[seat][i] = decryptions[i].factor;
    }
    count->decrypted_by |= 1u << seat;
    return SECRET_STEP_COUNTS;
}

enum conclave_code secret_count_add_step(struct secret_count *count, struct secret_step step,
                                         struct slice data, enum secret_step_verdict *verdict)
{
    ASSERT(count->ended);
    *verdict = SECRET_STEP_WRONG;
    if (step.seat >= count->ceremony.size) {
        return CONCLAVE_OK;
    }
    if (step.kind == SECRET_STEP_MIX) {
        *verdict = add_mix(count, step, data);
    } else if (step.kind == SECRET_STEP_PART) {
        *verdict = add_part(count, step.seat, data);
        if (*verdict == SECRET_STEP_COUNTS &&
            size_of(count->decrypted_by) == count->ceremony.need) {
            return decrypt(count);
        }
    } else if (step.kind == SECRET_STEP_RESULT && add_seat(&count->results_sent, step.seat) &&
               awaited(count) == SECRET_STEP_RESULT &&
               slice_equal(data, secret_count_result(count))) {
        *verdict = SECRET_STEP_COUNTS;
    }
    return CONCLAVE_OK;
}

struct secret_step secret_count_due(const struct secret_count *count, uint32_t seat)
{
    ASSERT(seat < count->ceremony.size);
    struct secret_step step = {.kind = awaited(count), .seat = seat};
    uint32_t finished = step.kind == SECRET_STEP_PART ? count->parts_sent : count->results_sent;
    if (step.kind == SECRET_STEP_MIX) {
        step.number = size_of(count->mixed_by);
        finished = count->mixed_by | count->mixes_sent[step.number];
    }
    if (has_seat(finished, seat)) {
        step.kind = SECRET_STEP_NONE;
    }
    return step;
}

static enum conclave_code make_mix(const struct secret_count *count, struct buffer *data)
{
    size_t size = shuffle_size(ranking_count(count));
    void *shuffle = buffer_reserve(data, size);
    if (shuffle == NULL) {
        return data->status;
    }
    enum conclave_code code = shuffle_make(shuffle, &count->election,
                                           count->ciphertexts + count->election.cells,
                                           ranking_count(count));
    data->size += code == CONCLAVE_OK ? size : 0;
    return code;
}

static enum conclave_code make_part(const struct secret_count *count, uint32_t seat,
                                    const struct scalar *share, struct buffer *data)
{
    if (!pedersen_share_valid(&count->ceremony, seat, share)) {
        return CONCLAVE_BAD_VALUE;
    }
    for (uint32_t i = 0; data->status == CONCLAVE_OK && i < count->ciphertext_count; i++) {
        struct decryption decryption;
        decryption_make(&decryption, &count->election,
                        count->ceremony.seats[seat].confirm.share_key, count->ciphertexts[i],
                        share);
        buffer_append(data, &decryption, sizeof decryption);
    }
    return data->status;
}

enum conclave_code secret_count_make(const struct secret_count *count, uint32_t seat,
                                     const struct scalar *share, struct buffer *data)
{
    switch (secret_count_due(count, seat).kind) {
    case SECRET_STEP_MIX:
        return make_mix(count, data);
    case SECRET_STEP_PART:
        return make_part(count, seat, share, data);
    case SECRET_STEP_RESULT:
        buffer_append(data, count->packed_result.data, count->packed_result.size);
        return data->status;
    default:
        return CONCLAVE_WRONG_STAGE;
    }
}
