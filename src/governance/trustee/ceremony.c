/* The records of ceremonies, their attempts and their timers. See ceremony.h. */
#include "governance/trustee/ceremony.h"

#include "common/base/mutant.h"
#include "common/schema/hidden.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"

#define CEREMONY_VERSION 1u
#define ROUNDS           2u

/* The last byte of a key. */
enum {
    PART_HEAD,
    PART_TERMS,
    PART_SEATS /* plus the place */
};

static_assert((int)CEREMONY_JOIN == PEDERSEN_JOIN && (int)CEREMONY_DEAL == PEDERSEN_DEAL &&
                  (int)CEREMONY_CONFIRM == PEDERSEN_CONFIRM && (int)CEREMONY_DONE == PEDERSEN_DONE,
              "the stages are those of the cryptography");

const char *ceremony_stage_name(enum ceremony_stage stage)
{
    static const char *const names[] = {"join", "deal", "confirm", "done", "stopped"};
    ASSERT(stage <= CEREMONY_STOPPED);
    return names[stage];
}

bool ceremony_find_seated(const struct ceremony *ceremony, uint32_t member, uint32_t *place)
{
    for (*place = 0; *place < ceremony->trustees.count; (*place)++) {
        if (ceremony->trustees.members[*place] == member) {
            return (ceremony->seated >> *place & 1u) != 0;
        }
    }
    return false;
}

/* --- Records --- */

static void part_key(struct key *key, const struct ceremony *ceremony, uint32_t part)
{
    key_of_u32(key, KEY_CEREMONY, ceremony->poll);
    key_u8(key, (uint8_t)ceremony->round);
    key_u8(key, (uint8_t)part);
}

static enum conclave_code save(struct machine_context *context, const struct ceremony *ceremony)
{
    struct key key;
    struct buffer *record = record_begin(context, CEREMONY_VERSION);
    encode_u32(record, ceremony->attempt);
    encode_u8(record, (uint8_t)ceremony->stage);
    encode_u8(record, ceremony->secret ? 1 : 0);
    encode_u8(record, (uint8_t)ceremony->seated);
    encode_u8(record, (uint8_t)ceremony->answered);
    encode_u8(record, (uint8_t)ceremony->liars);
    encode_u32(record, ceremony->restarts);
    encode_u64(record, ceremony->due_ms);
    encode_bytes(record, ceremony->key.bytes, CURVE_WORD_BYTES);
    encode_slice(record, slice_of(ceremony->poll_id, ceremony->poll_id_size));
    encode_u8(record, (uint8_t)ceremony->trustees.count);
    for (uint32_t i = 0; i < ceremony->trustees.count; i++) {
        encode_u32(record, ceremony->trustees.members[i]);
    }
    part_key(&key, ceremony, PART_HEAD);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code load_round(struct kv_transaction *transaction, uint32_t poll,
                                     uint32_t round, struct ceremony *ceremony)
{
    struct key key;
    struct slice value;
    *ceremony = (struct ceremony){.poll = poll, .round = round};
    part_key(&key, ceremony, PART_HEAD);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    ceremony->attempt = decode_u32(&decoder);
    ceremony->stage = decode_u8(&decoder);
    ceremony->secret = decode_u8(&decoder) != 0;
    ceremony->seated = decode_u8(&decoder);
    ceremony->answered = decode_u8(&decoder);
    ceremony->liars = decode_u8(&decoder);
    ceremony->restarts = decode_u32(&decoder);
    ceremony->due_ms = decode_u64(&decoder);
    decode_bytes(&decoder, ceremony->key.bytes, CURVE_WORD_BYTES);
    struct slice id = decode_slice(&decoder);
    uint8_t count = decode_u8(&decoder);
    if (version != CEREMONY_VERSION || ceremony->stage > CEREMONY_STOPPED || id.size == 0 ||
        id.size > LIMIT_ID_BYTES || count > LIMIT_TRUSTEES || ceremony->seated >> count != 0) {
        return CONCLAVE_CORRUPT;
    }
    memcpy(ceremony->poll_id, id.data, id.size);
    ceremony->poll_id_size = id.size;
    while (ceremony->trustees.count < count) {
        ceremony->trustees.members[ceremony->trustees.count++] = decode_u32(&decoder);
    }
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code ceremony_load(struct kv_transaction *transaction, uint32_t poll, uint32_t round,
                                 struct ceremony *ceremony)
{
    ASSERT(round <= ROUNDS);
    enum conclave_code code = load_round(transaction, poll, round == 0 ? ROUNDS : round, ceremony);
    return code == CONCLAVE_NOT_FOUND && round == 0 ? load_round(transaction, poll, 1, ceremony)
                                                    : code;
}

enum conclave_code ceremony_terms(struct kv_transaction *transaction,
                                  const struct ceremony *ceremony, struct slice *packed)
{
    struct key key;
    part_key(&key, ceremony, PART_TERMS);
    return store_get_known(transaction, &key, packed);
}

static enum conclave_code save_seat(struct machine_context *context,
                                    const struct ceremony *ceremony, uint32_t place,
                                    const struct ceremony_seat *seat)
{
    struct key key;
    struct buffer *record = record_begin(context, CEREMONY_VERSION);
    encode_slice(record, seat->salt);
    for (uint32_t stage = 0; stage < CEREMONY_DONE; stage++) {
        encode_slice(record, seat->words[stage]);
    }
    encode_slice(record, seat->confirm);
    encode_u64(record, seat->confirm_index);
    encode_u32(record, seat->confirm_position);
    part_key(&key, ceremony, PART_SEATS + place);
    return store_put(context->transaction, &key, record);
}

enum conclave_code ceremony_load_seat(struct kv_transaction *transaction,
                                      const struct ceremony *ceremony, uint32_t place,
                                      struct ceremony_seat *seat)
{
    struct key key;
    struct slice value;
    *seat = (struct ceremony_seat){0};
    part_key(&key, ceremony, PART_SEATS + place);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    seat->salt = decode_slice(&decoder);
    for (uint32_t stage = 0; stage < CEREMONY_DONE; stage++) {
        seat->words[stage] = decode_slice(&decoder);
    }
    seat->confirm = decode_slice(&decoder);
    seat->confirm_index = decode_u64(&decoder);
    seat->confirm_position = decode_u32(&decoder);
    return decoder_done(&decoder) && version == CEREMONY_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code ceremony_load_words(struct kv_transaction *transaction,
                                       const struct ceremony *ceremony, struct pedersen *words)
{
    if (!pedersen_init(words, ceremony_count(ceremony->seated),
                       trustees_need(ceremony->trustees.count))) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t place = 0; place < ceremony->trustees.count; place++) {
        struct ceremony_seat seat;
        TRY(ceremony_load_seat(transaction, ceremony, place, &seat));
        for (uint32_t stage = 0; stage < CEREMONY_DONE && seat.words[stage].size > 0; stage++) {
            if (!pedersen_restore(words, ceremony_seat_of(ceremony, place),
                                  (enum pedersen_stage)stage, seat.words[stage])) {
                return CONCLAVE_CORRUPT;
            }
        }
    }
    return CONCLAVE_OK;
}

/* --- Terms --- */

static enum conclave_code name_trustees(struct kv_transaction *transaction,
                                        const struct trustee_list *trustees, struct terms *terms)
{
    terms->trustee_count = trustees->count;
    for (uint32_t i = 0; i < trustees->count; i++) {
        struct trustee trustee;
        struct member member;
        struct member runs_it;
        TRY(trustee_load(transaction, trustees->members[i], &trustee));
        TRY(member_load(transaction, trustees->members[i], &member));
        TRY(member_load(transaction, trustee.operator_member, &runs_it));
        terms->trustees[i] = (struct terms_trustee){.id = member.id, .operator_id = runs_it.id};
        memcpy(terms->trustees[i].public_key, member.public_key, MEMBER_KEY_BYTES);
    }
    return CONCLAVE_OK;
}

/* Sets the fields of the terms that depend on the attempt, and stores them. */
static enum conclave_code save_terms(struct machine_context *context,
                                     const struct ceremony *ceremony, uint32_t seated,
                                     struct point poll_key, struct terms *terms)
{
    struct key key;
    memcpy(terms->cluster, context->cluster_id, TERMS_CLUSTER_BYTES);
    terms->attempt = ceremony->attempt;
    terms->key = poll_key;
    terms->seat_count = 0;
    for (uint32_t place = 0; place < ceremony->trustees.count; place++) {
        if ((seated >> place & 1u) != 0) {
            terms->seats[terms->seat_count++] = place;
        }
    }
    buffer_clear(&context->record);
    terms_write(&context->record, terms);
    part_key(&key, ceremony, PART_TERMS);
    return store_put(context->transaction, &key, &context->record);
}

static enum conclave_code complete_terms(struct machine_context *context,
                                         const struct ceremony *ceremony)
{
    struct terms terms;
    struct slice packed;
    enum conclave_code code = ceremony_terms(context->transaction, ceremony, &packed);
    code = code == CONCLAVE_OK ? terms_read(&terms, packed) : code;
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_CORRUPT;
    }
    return save_terms(context, ceremony, ceremony->seated, ceremony->key, &terms);
}

/* --- Attempts --- */

static uint32_t all_but_liars(const struct ceremony *ceremony)
{
    return ((1u << ceremony->trustees.count) - 1u) & ~ceremony->liars;
}

static bool are_enough(const struct ceremony *ceremony, uint32_t set)
{
    return ceremony_count(set) >= trustees_need(ceremony->trustees.count);
}

static enum conclave_code clear_timer(struct machine_context *context, struct ceremony *ceremony)
{
    uint64_t due_ms = ceremony->due_ms;
    ceremony->due_ms = 0;
    return due_ms == 0 ? CONCLAVE_OK : timer_clear(context, due_ms, TIMER_CEREMONY, ceremony->poll);
}

/* Starts the time of the present stage, unless it runs already or must not run yet. */
static enum conclave_code start_timer(struct machine_context *context, struct ceremony *ceremony)
{
    bool waits_for_joins = ceremony->stage == CEREMONY_JOIN &&
                           ceremony->seated == all_but_liars(ceremony) &&
                           !are_enough(ceremony, ceremony->answered);
    if (ceremony->due_ms != 0 || ceremony->stage >= CEREMONY_DONE || waits_for_joins) {
        return CONCLAVE_OK;
    }
    uint64_t stage_ms = CEREMONY_STAGE_MS;
    for (uint32_t i = 0; i < ceremony->restarts && stage_ms < CEREMONY_STAGE_MAX_MS; i++) {
        stage_ms *= 2;
    }
    stage_ms = stage_ms < CEREMONY_STAGE_MAX_MS ? stage_ms : CEREMONY_STAGE_MAX_MS;
    ceremony->due_ms = context->head.time_ms + stage_ms;
    return timer_set(context, ceremony->due_ms, TIMER_CEREMONY, ceremony->poll);
}

/* Begins the next attempt with the trustees `wanted`, or with all except the liars if these are too
 * few. Stops the ceremony if even those are. */
static enum conclave_code next_attempt(struct machine_context *context, struct ceremony *ceremony,
                                       uint32_t wanted)
{
    const struct trustee_step_event event = {
        .poll = slice_of(ceremony->poll_id, ceremony->poll_id_size),
        .trustee = slice_of_text(""),
        .kind = slice_of_text("attempt")};
    enum conclave_code code = clear_timer(context, ceremony);
    for (uint32_t place = 0; code == CONCLAVE_OK && place < ceremony->trustees.count; place++) {
        struct key key;
        part_key(&key, ceremony, PART_SEATS + place);
        code = store_remove_if_present(context->transaction, &key);
    }
    ceremony->restarts += are_enough(ceremony, wanted) ? 0 : 1;
    ceremony->seated = are_enough(ceremony, wanted) ? wanted : all_but_liars(ceremony);
    ceremony->stage = are_enough(ceremony, ceremony->seated) ? CEREMONY_JOIN : CEREMONY_STOPPED;
    ceremony->attempt++;
    ceremony->answered = 0;
    ceremony->key = (struct point){{0}};
    TRY(code);
    TRY(start_timer(context, ceremony));
    TRY(save(context, ceremony));
    return event_emit(context, "trustee.step", &event);
}

enum conclave_code ceremony_begin(struct machine_context *context, uint32_t poll,
                                  const struct trustee_list *trustees, struct terms *terms)
{
    ASSERT(terms->round >= 1 && terms->round <= ROUNDS && terms->poll.size <= LIMIT_ID_BYTES);
    ASSERT(trustees->count > 0);
    struct ceremony before;
    enum conclave_code code = ceremony_load(context->transaction, poll, 0, &before);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    struct ceremony ceremony = {.poll = poll,
                                .round = terms->round,
                                .attempt = before.attempt + 1,
                                .secret = terms->secret,
                                .trustees = *trustees,
                                .liars = before.liars,
                                .due_ms = before.due_ms,
                                .poll_id_size = terms->poll.size};
    memcpy(ceremony.poll_id, terms->poll.data, terms->poll.size);
    TRY(name_trustees(context->transaction, trustees, terms));
    TRY(save_terms(context, &ceremony, (1u << trustees->count) - 1u, curve_base(scalar_of(1)),
                   terms));
    ceremony.attempt = before.attempt; /* next_attempt counts it */
    return next_attempt(context, &ceremony, all_but_liars(&ceremony));
}

enum conclave_code ceremony_stop(struct machine_context *context, uint32_t poll)
{
    struct ceremony ceremony;
    enum conclave_code code = ceremony_load(context->transaction, poll, 0, &ceremony);
    if (code != CONCLAVE_OK || ceremony.stage >= CEREMONY_DONE) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    ceremony.stage = CEREMONY_STOPPED;
    TRY(clear_timer(context, &ceremony));
    return save(context, &ceremony);
}

enum conclave_code ceremony_answer(struct machine_context *context, struct ceremony *ceremony,
                                   uint32_t place, const struct ceremony_seat *seat,
                                   const struct pedersen *words)
{
    ASSERT(ceremony_due(ceremony, place));
    enum conclave_code code = save_seat(context, ceremony, place, seat);
    ceremony->answered |= 1u << place;
    TRY(code);
    if (ceremony->answered == ceremony->seated) {
        if (ceremony->stage == CEREMONY_DEAL && !pedersen_key(words, &ceremony->key)) {
            return next_attempt(context, ceremony, 0); /* the seats have agreed on the key 0 */
        }
        ceremony->stage++;
        ceremony->answered = ceremony->stage == CEREMONY_DONE ? ceremony->seated : 0;
        TRY(clear_timer(context, ceremony));
        if (ceremony->stage == CEREMONY_CONFIRM) {
            TRY(complete_terms(context, ceremony));
        }
    }
    TRY(start_timer(context, ceremony));
    return save(context, ceremony);
}

enum conclave_code ceremony_expel(struct machine_context *context, struct ceremony *ceremony,
                                  uint32_t place)
{
    ceremony->liars |= MUTANT(liar_keeps_seat) ? 0 : 1u << place;
    return next_attempt(context, ceremony, ceremony->seated & ~ceremony->liars);
}

enum conclave_code ceremony_timer(struct machine_context *context, uint32_t number)
{
    struct ceremony ceremony;
    enum conclave_code code = ceremony_load(context->transaction, number, 0, &ceremony);
    if (code != CONCLAVE_OK || ceremony.due_ms == 0 || ceremony.due_ms >= context->head.time_ms) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return next_attempt(context, &ceremony, MUTANT(silent_trustee_stays) ? 0 : ceremony.answered);
}
