/* See hidden_play.h. */
#include "support/hidden_play.h"

#include <sodium.h>
#include <stdlib.h>

#include "common/codec/writer.h"
#include "common/hidden/decryption.h"
#include "common/hidden/sealed_ballot.h"
#include "common/hidden/secret_ballot.h"
#include "common/hidden/secret_count.h"
#include "common/hidden/secret_result.h"
#include "common/hidden/shuffle.h"
#include "sim/sim_random.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

/* --- Random numbers --- */

static struct sim_random stream;

static const char *stream_name(void)
{
    return "seeded";
}

static uint32_t stream_number(void)
{
    return (uint32_t)sim_random_next(&stream);
}

static void stream_bytes(void *const bytes, const size_t size)
{
    for (size_t i = 0; i < size; i++) {
        ((uint8_t *)bytes)[i] = (uint8_t)stream_number();
    }
}

void hidden_play_seed(uint64_t seed)
{
    static randombytes_implementation seeded = {
        .implementation_name = stream_name, .random = stream_number, .buf = stream_bytes};
    ASSERT(sodium_init() >= 0 && randombytes_set_implementation(&seeded) == 0);
    stream.state = seed;
}

/* --- Queries --- */

struct reply {
    struct buffer bytes;
    msgpack_unpacked unpacked;
};

/* Returns the answer to a query with one parameter, or NULL. Call reply_close in both cases. */
static const msgpack_object *ask(const struct hidden_play *play, const char *method,
                                 const char *name, const char *value, struct reply *reply)
{
    struct buffer params;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    buffer_init(&reply->bytes, LIMIT_ANSWER_BYTES);
    msgpack_unpacked_init(&reply->unpacked);
    codec_write_map(&params, 1);
    pair(&params, name, value);
    bool answered = play->ask(play->context, method, buffer_slice(&params), &reply->bytes);
    buffer_close(&params);
    if (!answered) {
        return NULL;
    }
    ASSERT(msgpack_unpack_next(&reply->unpacked, (const char *)reply->bytes.data, reply->bytes.size,
                               NULL) == MSGPACK_UNPACK_SUCCESS);
    return &reply->unpacked.data;
}

static void reply_close(struct reply *reply)
{
    msgpack_unpacked_destroy(&reply->unpacked);
    buffer_close(&reply->bytes);
}

/* --- Spoiling bytes --- */

/* Flips a bit, or replaces a word with the identity, with zeros or with bytes that are no scalar.
 */
static void garble(struct buffer *data)
{
    size_t at = randombytes_uniform((uint32_t)data->size);
    uint8_t word[CURVE_WORD_BYTES] = {0};
    uint8_t *place = data->data + at / sizeof word * sizeof word;
    uint32_t choice = randombytes_uniform(6);
    memset(word, choice == 0 ? 0xff : 0, sizeof word);
    word[0] |= choice == 1;
    if (choice < 3 && place + sizeof word <= data->data + data->size &&
        memcmp(place, word, sizeof word) != 0) {
        memcpy(place, word, sizeof word);
    } else {
        data->data[at] ^= (uint8_t)(1u << randombytes_uniform(7)); /* X25519 ignores a top bit */
    }
}

static void resize(struct buffer *data)
{
    if (data->size > CURVE_WORD_BYTES && randombytes_uniform(2) == 0) {
        data->size -= CURVE_WORD_BYTES;
    } else {
        buffer_append(data, CURVE_IDENTITY.bytes, CURVE_WORD_BYTES);
    }
}

/* --- A trustee in the latest attempt --- */

struct seat {
    const struct hidden_play *play;
    enum hidden_lie lie;
    struct hidden_step *step;
    struct buffer *body;
    struct reply reply; /* poll.ceremony */
    struct slice terms;
    bool is_secret;
    struct pedersen ceremony;
    uint32_t number;
    uint8_t salt[PEDERSEN_SEED_BYTES], seed[PEDERSEN_SEED_BYTES];
    struct buffer data; /* the words of its command */
};

/* Returns the seat of a trustee, or LIMIT_TRUSTEES. */
static uint32_t find_seat(const struct seat *seat, struct slice trustee)
{
    const msgpack_object *seats = unpack_get(&seat->reply.unpacked.data, "seats");
    for (uint32_t i = 0; i < unpack_size(seats); i++) {
        if (slice_equal(unpack_bytes(unpack_get(unpack_item(seats, i), "trustee")), trustee)) {
            return i;
        }
    }
    return LIMIT_TRUSTEES;
}

static void derive_seed(struct seat *seat, const char *trustee)
{
    uint8_t secret[PEDERSEN_SEED_BYTES];
    char text[3 * LIMIT_ID_BYTES];
    int size = snprintf(text, sizeof text, "%s %s %u", trustee, seat->play->poll,
                        (unsigned)seat->step->attempt);
    crypto_hash_sha256(seat->salt, (const uint8_t *)text, (unsigned)size);
    crypto_hash_sha256(secret, (const uint8_t *)trustee, strlen(trustee));
    pedersen_seed(seat->seed, secret, seat->salt);
}

/* Reads the ceremony. Returns false if the trustee has no seat. Call seat_close in both cases. */
static bool seat_open(struct seat *seat, const char *trustee)
{
    static const char *const stages[] = {"join", "deal", "confirm"};
    buffer_init(&seat->data, 2 * LIMIT_COMMAND_BYTES);
    const msgpack_object *map =
        ask(seat->play, "poll.ceremony", "id", seat->play->poll, &seat->reply);
    const msgpack_object *seats = unpack_get(map, "seats");
    if (map == NULL || find_seat(seat, slice_of_text(trustee)) == LIMIT_TRUSTEES) {
        return false;
    }
    seat->number = find_seat(seat, slice_of_text(trustee));
    seat->terms = unpack_bytes(unpack_get(map, "terms"));
    seat->is_secret = unpack_is(unpack_get(map, "mode"), "secret");
    *seat->step = (struct hidden_step){.round = unpack_u64(unpack_get(map, "round"), 0),
                                       .attempt = unpack_u64(unpack_get(map, "attempt"), 0)};
    ASSERT(pedersen_init(&seat->ceremony, unpack_size(seats),
                         (uint32_t)unpack_u64(unpack_get(map, "need"), 0)));
    for (uint32_t i = 0; i < unpack_size(seats); i++) {
        for (unsigned stage = 0; stage < PEDERSEN_DONE; stage++) {
            struct slice words = unpack_bytes(unpack_get(unpack_item(seats, i), stages[stage]));
            ASSERT(words.size == 0 ||
                   pedersen_restore(&seat->ceremony, i, (enum pedersen_stage)stage, words));
        }
    }
    derive_seed(seat, trustee);
    return true;
}

static void seat_close(struct seat *seat)
{
    buffer_close(&seat->data);
    reply_close(&seat->reply);
}

/* Begins the body with the poll and the seat's data as `field`. `more` pairs must follow. */
static void begin_body(struct seat *seat, const char *kind, const char *field, uint32_t more)
{
    if (seat->lie == HIDDEN_LIE_GARBLED || seat->lie == HIDDEN_LIE_SIZE) {
        (seat->lie == HIDDEN_LIE_GARBLED ? garble : resize)(&seat->data);
        seat->step->is_false = true;
    }
    seat->step->kind = kind;
    buffer_clear(seat->body);
    codec_write_map(seat->body, 2 + more);
    pair(seat->body, "poll", seat->play->poll);
    codec_pair_bytes(seat->body, field, buffer_slice(&seat->data));
}

/* --- Making the key --- */

static void write_complaint(struct seat *seat)
{
    buffer_append(&seat->data, seat->seed, sizeof seat->seed);
    begin_body(seat, "trustee.complain", "seed", 1);
}

/* Replaces the box for another seat with one that opens, and has a false share. */
static void deal_false_share(struct seat *seat)
{
    const uint32_t size = seat->ceremony.size;
    const uint32_t victim = (seat->number + 1 + randombytes_uniform(size - 1)) % size;
    const struct scalar share = scalar_random();
    uint8_t *box = seat->data.data + seat->data.size - (size_t)(size - victim) * PEDERSEN_BOX_BYTES;
    ASSERT(sealed_box_make(box, slice_of(share.bytes, sizeof share.bytes),
                           seat->ceremony.seats[victim].join.encryption));
    seat->step->is_false = true;
}

static void write_confirm(struct seat *seat)
{
    struct buffer terms;
    buffer_init(&terms, TERMS_BYTES_MAX);
    buffer_append(&terms, seat->terms.data, seat->terms.size);
    if (seat->lie == HIDDEN_LIE_TERMS) {
        garble(&terms);
        seat->step->is_false = true;
    }
    begin_body(seat, "trustee.confirm", "words", 2);
    codec_pair_bytes(seat->body, "terms", buffer_slice(&terms));
    buffer_close(&terms);
}

static bool write_stage(struct seat *seat, enum pedersen_stage stage)
{
    uint8_t words[PEDERSEN_WORDS_BYTES_MAX];
    enum conclave_code code =
        pedersen_make(&seat->ceremony, seat->number, stage, seat->seed, words);
    if (code == CONCLAVE_BAD_VALUE) {
        return false; /* its own join was garbled */
    }
    ASSERT(code == CONCLAVE_OK || code == CONCLAVE_NOT_PROVEN);
    if (code != CONCLAVE_OK || (stage == PEDERSEN_CONFIRM && seat->lie == HIDDEN_LIE_COMPLAINT)) {
        seat->step->is_false = code == CONCLAVE_OK;
        write_complaint(seat);
    } else {
        buffer_append(&seat->data, words, pedersen_words_size(&seat->ceremony, stage));
        if (stage == PEDERSEN_JOIN) {
            begin_body(seat, "trustee.join", "words", seat->is_secret ? 1 : 2);
        } else if (stage == PEDERSEN_CONFIRM) {
            write_confirm(seat);
        } else {
            if (seat->lie == HIDDEN_LIE_BOX) {
                deal_false_share(seat);
            }
            begin_body(seat, "trustee.deal", "words", 1);
        }
    }
    if (stage == PEDERSEN_JOIN && !seat->is_secret) {
        pair_key(seat->body, "salt", seat->salt);
    }
    pair_number(seat->body, "attempt", seat->step->attempt);
    return true;
}

/* --- Opening --- */

static bool find_share(const struct seat *seat, struct scalar *share)
{
    return pedersen_stage(&seat->ceremony) == PEDERSEN_DONE &&
           pedersen_share(&seat->ceremony, seat->number, seat->seed, share) == CONCLAVE_OK;
}

static bool write_share(struct seat *seat)
{
    struct scalar share;
    if (!find_share(seat, &share)) {
        return false;
    }
    buffer_append(&seat->data, share.bytes, sizeof share.bytes);
    begin_body(seat, "trustee.share", "share", 1);
    pair_number(seat->body, "round", seat->step->round);
    return true;
}

/* Adds the ballots of the box, and sets their number. Returns false if the query fails. */
static bool add_ballots(const struct seat *seat, struct secret_count *count, uint32_t *ballots)
{
    struct reply reply;
    uint8_t box_hash[CURVE_WORD_BYTES];
    const msgpack_object *map = ask(seat->play, "poll.box", "id", seat->play->poll, &reply);
    const msgpack_object *items = unpack_get(map, "items");
    ASSERT(!unpack_true(unpack_get(map, "more")));
    *ballots = unpack_size(items);
    for (uint32_t i = 0; i < *ballots; i++) {
        struct slice member = unpack_bytes(unpack_get(unpack_item(items, i), "member"));
        struct slice ballot = unpack_bytes(unpack_get(unpack_item(items, i), "hidden"));
        bool valid = secret_ballot_valid(ballot, secret_count_election(count), member);
        ASSERT(secret_count_add_ballot(count, member, ballot, valid) == CONCLAVE_OK);
    }
    ASSERT(secret_count_end_ballots(count, box_hash) == CONCLAVE_OK);
    reply_close(&reply);
    return map != NULL;
}

static bool add_steps(const struct seat *seat, struct secret_count *count)
{
    struct reply reply;
    const msgpack_object *map = ask(seat->play, "poll.steps", "id", seat->play->poll, &reply);
    const msgpack_object *items = unpack_get(map, "items");
    ASSERT(!unpack_true(unpack_get(map, "more")));
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *item = unpack_item(items, i);
        const msgpack_object *kind = unpack_get(item, "kind");
        const struct secret_step step = {
            .kind = unpack_is(kind, "mix")    ? SECRET_STEP_MIX
                    : unpack_is(kind, "part") ? SECRET_STEP_PART
                                              : SECRET_STEP_RESULT,
            .seat = find_seat(seat, unpack_bytes(unpack_get(item, "trustee"))),
            .number = (uint32_t)unpack_u64(unpack_get(item, "step"), 0)};
        enum secret_step_verdict verdict;
        ASSERT(secret_count_add_step(count, step, unpack_bytes(unpack_get(item, "data")),
                                     &verdict) == CONCLAVE_OK);
    }
    reply_close(&reply);
    return map != NULL;
}

/* Replaces the data with the result in which every ballot is valid and abstains. */
static void make_false_result(struct seat *seat, const struct terms *terms, uint32_t ballots)
{
    static const uint8_t zeros[LIMIT_HIDDEN_ROLL / 8 + 1];
    struct secret_result result = {
        .void_bits = slice_of(zeros, (ballots + 7) / 8), .valid = ballots, .decrypted = true};
    struct secret_result truth;
    ASSERT(secret_result_read(&truth, terms, ballots, buffer_slice(&seat->data)) == CONCLAVE_OK);
    memcpy(result.box_hash, truth.box_hash, sizeof result.box_hash);
    for (uint32_t q = 0, cell = 0; q < terms->question_count; q++) {
        const struct terms_question *question = &terms->questions[q];
        if (!terms_is_ranking(question)) {
            result.counts[cell] = ballots;
            cell += terms_cells(question);
        }
        for (; terms_is_ranking(question) && result.ranking_count < ballots;) {
            result.rankings[result.ranking_count++] = slice_of(zeros, terms_places(question));
        }
    }
    buffer_clear(&seat->data);
    secret_result_write(&seat->data, terms, &result);
    seat->step->is_false = true;
}

/* Changes what a mix or part says, but keeps its proofs and puts only valid points into it. */
static void forge(struct seat *seat, enum secret_step_kind kind)
{
    if (kind == SECRET_STEP_MIX) {
        struct shuffle *shuffle = (void *)seat->data.data;
        for (uint32_t i = 1; shuffle_size(i) < seat->data.size; i++) {
            shuffle->rows[i].output = shuffle->rows[0].output;
        }
        seat->step->is_false = true;
    } else if (kind == SECRET_STEP_PART) {
        ((struct decryption *)(void *)seat->data.data)->factor = curve_base(scalar_random());
        seat->step->is_false = true;
    }
}

static bool write_count(struct seat *seat)
{
    struct secret_count *count;
    struct scalar share;
    struct secret_step due = {.kind = SECRET_STEP_NONE};
    uint32_t ballots = 0;
    ASSERT(find_share(seat, &share));
    ASSERT(secret_count_open(&count, seat->terms, &seat->ceremony) == CONCLAVE_OK);
    if (add_ballots(seat, count, &ballots) && add_steps(seat, count)) {
        due = secret_count_due(count, seat->number);
    }
    if (due.kind != SECRET_STEP_NONE) {
        ASSERT(secret_count_make(count, seat->number, &share, &seat->data) == CONCLAVE_OK);
    }
    if (seat->lie == HIDDEN_LIE_FORGED) {
        forge(seat, due.kind);
    }
    if (due.kind == SECRET_STEP_MIX) {
        begin_body(seat, "trustee.mix", "words", 1);
        pair_number(seat->body, "step", due.number);
    } else if (due.kind == SECRET_STEP_PART) {
        begin_body(seat, "trustee.part", "words", 0);
    } else if (due.kind == SECRET_STEP_RESULT) {
        if (seat->lie == HIDDEN_LIE_RESULT) {
            make_false_result(seat, secret_count_terms(count), ballots);
        }
        begin_body(seat, "trustee.result", "result", 0);
    }
    secret_count_close(count);
    return due.kind != SECRET_STEP_NONE;
}

static bool write_due(struct seat *seat, const msgpack_object *due)
{
    return unpack_is(due, "join")      ? write_stage(seat, PEDERSEN_JOIN)
           : unpack_is(due, "deal")    ? write_stage(seat, PEDERSEN_DEAL)
           : unpack_is(due, "confirm") ? write_stage(seat, PEDERSEN_CONFIRM)
           : unpack_is(due, "share")   ? write_share(seat)
                                       : write_count(seat);
}

bool hidden_play_trustee(const struct hidden_play *play, const char *trustee, enum hidden_lie lie,
                         struct buffer *body, struct hidden_step *step)
{
    struct reply work;
    bool written = false;
    const msgpack_object *items =
        unpack_get(ask(play, "trustee.work", "trustee", trustee, &work), "items");
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *due = unpack_get(unpack_item(items, i), "due");
        if (unpack_is(unpack_get(unpack_item(items, i), "poll"), play->poll) &&
            unpack_bytes(due).size > 0) {
            struct seat seat = {.play = play, .lie = lie, .step = step, .body = body};
            written = seat_open(&seat, trustee) && write_due(&seat, due);
            seat_close(&seat);
        }
    }
    reply_close(&work);
    return written;
}

bool hidden_play_hasty(const struct hidden_play *play, const char *trustee, struct buffer *body,
                       struct hidden_step *step)
{
    struct seat seat = {.play = play, .step = step, .body = body};
    bool written = seat_open(&seat, trustee) && (seat.is_secret || write_share(&seat));
    if (written && seat.is_secret) {
        uint8_t words[3 * 5 * CURVE_WORD_BYTES]; /* the size of a part for one yes or no */
        randombytes_buf(words, sizeof words);
        buffer_append(&seat.data, words, sizeof words);
        begin_body(&seat, "trustee.part", "words", 0);
        step->is_false = true;
    }
    seat_close(&seat);
    return written;
}

/* --- Voters --- */

static struct slice owner_of(const struct hidden_vote *vote)
{
    return slice_of_text(vote->flaw == HIDDEN_FLAW_COPIED ? "somebody-else" : vote->member);
}

static bool seal(const struct terms *terms, const struct hidden_vote *vote, struct buffer *data)
{
    const struct sealed_ballot_owner owner = {
        .poll = terms->poll,
        .member = owner_of(vote),
        .round = vote->flaw == HIDDEN_FLAW_FOREIGN ? 3 - terms->round : terms->round};
    return sealed_ballot_make(data, terms->key, &owner, vote->answers, vote->by) == CONCLAVE_OK;
}

/* Reads the choices from packed answers. Ignores their rationales. */
static bool read_choices(const struct terms *terms, struct slice packed,
                         struct secret_choices *choices)
{
    struct codec_tree answers;
    struct codec_error error;
    if (codec_parse(&answers, packed) != CONCLAVE_OK) {
        return false;
    }
    for (uint32_t i = 0; i < unpack_size(&answers.root); i++) {
        msgpack_object *answer = &answers.root.via.array.ptr[i];
        const msgpack_object *why = unpack_get(answer, "why");
        for (uint32_t j = 0; why != NULL && j < answer->via.map.size; j++) {
            msgpack_object_kv *pairs = answer->via.map.ptr;
            if (&pairs[j].val == why) {
                pairs[j] = pairs[--answer->via.map.size];
            }
        }
    }
    bool legal = secret_choices_read(choices, terms, &answers.root, &error) == CONCLAVE_OK;
    codec_tree_close(&answers);
    return legal;
}

static bool encrypt_choices(const struct terms *terms, const struct hidden_vote *vote,
                            struct buffer *data)
{
    struct secret_choices choices;
    struct secret_election election;
    if (!read_choices(terms, vote->answers, &choices)) {
        return false;
    }
    secret_election_init(&election, terms);
    for (uint32_t i = 0; vote->ranks_at_random && i < election.places; i++) {
        choices.ranks[i] = (uint8_t)randombytes_uniform(i % 4 == 3 ? 256 : election.places + 2);
    }
    bool has_two = vote->flaw == HIDDEN_FLAW_FOREIGN && election.cells > 0;
    if (has_two) {
        choices.cells[1] = 2;
    }
    uint8_t *ballot = malloc(election.ballot_bytes);
    ASSERT(ballot != NULL);
    secret_ballot_make(ballot, &election, owner_of(vote), &choices);
    buffer_append(data, ballot, election.ballot_bytes);
    free(ballot);
    if (vote->flaw == HIDDEN_FLAW_FOREIGN && !has_two) {
        garble(data);
    }
    return true;
}

static void write_ballot(struct terms *terms, const struct hidden_vote *vote, struct buffer *data,
                         struct buffer *body)
{
    if (vote->flaw == HIDDEN_FLAW_GARBLED) {
        garble(data);
    } else if (vote->flaw == HIDDEN_FLAW_SIZE) {
        resize(data);
    } else if (vote->flaw == HIDDEN_FLAW_KEY) {
        terms->key = curve_base(scalar_random());
    }
    buffer_clear(body);
    codec_write_map(body, 4);
    codec_write_text(body, "poll");
    codec_write_string(body, terms->poll);
    pair_number(body, "number", vote->number);
    pair_key(body, "key", terms->key.bytes);
    codec_pair_bytes(body, "hidden", buffer_slice(data));
}

bool hidden_play_ballot(const struct hidden_play *play, struct hidden_vote *vote,
                        struct buffer *body)
{
    struct reply reply;
    struct buffer data;
    struct terms terms;
    buffer_init(&data, LIMIT_COMMAND_BYTES);
    struct slice packed =
        unpack_bytes(unpack_get(ask(play, "poll.ceremony", "id", play->poll, &reply), "terms"));
    bool written = packed.size > 0;
    if (written) {
        ASSERT(terms_read(&terms, packed) == CONCLAVE_OK);
        vote->round = terms.round;
        written = terms.secret ? encrypt_choices(&terms, vote, &data) : seal(&terms, vote, &data);
    }
    if (written) {
        write_ballot(&terms, vote, &data, body);
    }
    buffer_close(&data);
    reply_close(&reply);
    return written;
}
