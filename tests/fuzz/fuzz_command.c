/* Fuzzes src/governance: commands of every kind, without the check of signatures, in a state that
 * has every kind of object, in one of state machine version 2, in one with a constitution, and in
 * one with hidden polls. A ballot or share is also screened, as by the receiving node.
 *
 * Every command gets one reply, a map. A refused command writes only its reply and the counters.
 * The same batches from the same state give the same writes and replies, in memory and in LMDB. The
 * resulting state can be read.
 *
 * fuzz: -max_len=1280 -entropic=0
 */
#include <conclave/limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/codec/writer.h"
#include "fuzz/mutate.h"
#include "fuzz/state.h"
#include "fuzz/state_hidden.h"
#include "governance/state/keys.h"
#include "common/schema/schema.h"

#define COMMANDS_MAX 3u
#define BATCHES_MAX  3u

static struct machine_fixture *states[4];
static struct machine_fixture *state; /* of the present run */
static struct buffer batches[BATCHES_MAX], envelope, command, replies[2], answer;

void fuzz_open(void)
{
    states[0] = fuzz_state();
    states[1] = fuzz_state_before_upgrade();
    states[2] = fuzz_state_bound();
    states[3] = fuzz_state_hidden();
    for (unsigned i = 0; i < BATCHES_MAX; i++) {
        buffer_init(&batches[i], LIMIT_BATCH_BYTES * 2);
    }
    buffer_init(&envelope, LIMIT_FRAME_BYTES);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&replies[0], LIMIT_FRAME_BYTES);
    buffer_init(&replies[1], LIMIT_FRAME_BYTES);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
    return mutate_behind(1, data, size, size_max, seed, fuzz_words());
}

/* --- A transaction that notes writes other than replies and counters --- */

struct watched {
    struct kv_transaction base;
    struct kv_transaction *inner;
    bool wrote;
};

static struct watched *watched_of(struct kv_transaction *transaction)
{
    return (struct watched *)transaction;
}

static void note_write(struct watched *watched, struct slice key)
{
    watched->wrote = watched->wrote || key.data[0] > KEY_REPLY_QUEUE;
}

static enum conclave_code watched_get(struct kv_transaction *transaction, struct slice key,
                                      struct slice *value)
{
    return kv_get(watched_of(transaction)->inner, key, value);
}

static enum conclave_code watched_put(struct kv_transaction *transaction, struct slice key,
                                      struct slice value)
{
    note_write(watched_of(transaction), key);
    return kv_put(watched_of(transaction)->inner, key, value);
}

static enum conclave_code watched_remove(struct kv_transaction *transaction, struct slice key)
{
    note_write(watched_of(transaction), key);
    return kv_remove(watched_of(transaction)->inner, key);
}

static enum conclave_code watched_seek(struct kv_transaction *transaction, struct slice from,
                                       struct slice *key, struct slice *value)
{
    return kv_seek(watched_of(transaction)->inner, from, key, value);
}

static enum conclave_code watched_seek_last(struct kv_transaction *transaction, struct slice before,
                                            struct slice *key, struct slice *value)
{
    return kv_seek_last(watched_of(transaction)->inner, before, key, value);
}

static const struct kv_operations watched_operations = {
    .get = watched_get,
    .put = watched_put,
    .remove = watched_remove,
    .seek = watched_seek,
    .seek_last = watched_seek_last,
};

/* --- Applying --- */

struct sink {
    struct watched *watched;
    struct buffer *replies;
    uint32_t count;
    /* a command was accepted, or the batch closes polls; their writes may come later */
    bool accepted;
};

static void on_reply(void *context, const struct machine_decided *decided)
{
    static const char accepted[] = "\x86\xa4"
                                   "code\xa2ok";
    struct sink *sink = context;
    struct slice reply = decided->reply;
    ASSERT(decided->position == sink->count);
    sink->count++;
    bool ok = reply.size > sizeof accepted &&
              memcmp(reply.data, accepted, sizeof accepted - 1) == 0;
    ASSERT(ok == (decided->code == CONCLAVE_OK));
    sink->accepted = sink->accepted || ok;
    ASSERT(sink->accepted || !sink->watched->wrote);
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, reply);
    ASSERT(code == CONCLAVE_OK && tree.root.type == MSGPACK_OBJECT_MAP);
    codec_tree_close(&tree);
    buffer_append(sink->replies, reply.data, reply.size);
}

static void on_event(void *context, struct slice event)
{
    struct sink *sink = context;
    buffer_append(sink->replies, event.data, event.size);
}

static bool vouch(void *context, const struct machine_signature *signature)
{
    (void)context;
    (void)signature;
    return true;
}

/* Reads every list of the state that the batches produced. */
static void read_state(struct kv_transaction *transaction, uint64_t index)
{
    static const char *const params[] = {"\x81\xa4poll\xa1p", "\x81\xa2id\xa1p", "\x80"};
    static const struct {
        const char *method;
        unsigned params;
    } queries[] = {{"tally", 0},         {"poll.get", 1},    {"poll.list", 2},
                   {"member.list", 2},   {"policy.list", 2}, {"proposal.list", 2},
                   {"decision.list", 2}, {"ballot.list", 0}};
    for (size_t i = 0; i < sizeof queries / sizeof *queries; i++) {
        struct codec_tree tree;
        struct codec_error error;
        enum conclave_code code = codec_parse(&tree, slice_of_text(params[queries[i].params]));
        ASSERT(code == CONCLAVE_OK);
        buffer_clear(&answer);
        code = machine_query(transaction, NULL, slice_of_text(queries[i].method), &tree.root, index,
                             slice_of("0123456789abcdef", 16), &answer, &error);
        ASSERT(code == CONCLAVE_OK);
        codec_tree_close(&tree);
        code = codec_parse(&tree, buffer_slice(&answer));
        ASSERT(code == CONCLAVE_OK);
        codec_tree_close(&tree);
    }
}

/* Sends the example of every query. Errors are allowed, because the object in an example may no
 * longer exist. */
static void read_examples(struct kv_transaction *transaction, uint64_t index)
{
    size_t count;
    struct buffer params;
    const struct schema_query *queries = schema_queries(&count);
    buffer_init(&params, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < count; i++) {
        struct codec_tree tree;
        struct codec_error error;
        buffer_clear(&params);
        fuzz_pack(&params, queries[i].example);
        enum conclave_code code = codec_parse(&tree, buffer_slice(&params));
        ASSERT(code == CONCLAVE_OK);
        buffer_clear(&answer);
        code = machine_query(transaction, NULL, slice_of_text(queries[i].rule.name), &tree.root,
                             index, slice_of("0123456789abcdef", 16), &answer, &error);
        ASSERT(code != CONCLAVE_CORRUPT && (code == CONCLAVE_OK || answer.size == 0));
        codec_tree_close(&tree);
    }
    buffer_close(&params);
}

struct plan {
    unsigned batch_count;
    uint32_t commands[BATCHES_MAX];
    bool closes[BATCHES_MAX];
};

static void apply_all(struct kv *kv, const struct plan *plan, struct buffer *out, bool look,
                      uint8_t digest_value[KV_DIGEST_BYTES])
{
    static const uint8_t zeros[KV_DIGEST_BYTES];
    struct kv_transaction *transaction;
    struct kv_digest digest;
    enum conclave_code code = kv_begin(kv, true, &transaction);
    ASSERT(code == CONCLAVE_OK);
    code = kv_digest_open(&digest, transaction, zeros);
    ASSERT(code == CONCLAVE_OK);
    struct watched watched = {.base = {kv, &watched_operations, true}, .inner = &digest.base};
    buffer_clear(out);
    for (unsigned i = 0; i < plan->batch_count; i++) {
        struct sink sink = {.watched = &watched, .replies = out, .accepted = plan->closes[i]};
        const struct machine_sink told = {
            .context = &sink, .reply = on_reply, .event = on_event, .vouch = vouch};
        watched.wrote = false;
        code = machine_apply(&watched.base, state->index + 1 + i, buffer_slice(&batches[i]), &told);
        /* an upgrade to an unknown state machine version stops the node */
        if (code == CONCLAVE_BAD_VERSION) {
            look = false;
            break;
        }
        ASSERT(code == CONCLAVE_OK);
        ASSERT(sink.count == plan->commands[i]);
        ASSERT(sink.accepted || !watched.wrote);
    }
    if (look) {
        read_state(transaction, state->index + plan->batch_count);
        read_examples(transaction, state->index + plan->batch_count);
    }
    kv_digest_value(&digest, digest_value);
    kv_digest_close(&digest);
    kv_abort(transaction);
}

/* --- From the input --- */

static int pack(void *context, const char *data, size_t size)
{
    buffer_append(context, data, size);
    return 0;
}

/* An author or a kind: a number names one of those there are, a text stands for itself. */
static struct slice choose(const msgpack_object *object, bool kind)
{
    struct slice text;
    uint64_t number = 0;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    if (codec_get_string(object, &text) == CONCLAVE_OK) {
        return text;
    }
    (void)!codec_get_u64(object, &number);
    return slice_of_text(kind ? commands[number % count].rule.name
                              : fuzz_authors[number % FUZZ_AUTHORS]);
}

/* Screens the command if it can concern a hidden poll. That must not fail, whatever its body is. */
static void screen(struct slice kind)
{
    struct kv_transaction *transaction;
    struct envelope decoded;
    struct machine_screening screening = {.verdict = MACHINE_PASSES};
    if ((!slice_is_text(kind, "ballot.cast") && !machine_helps_to_open(kind)) ||
        envelope_decode(&decoded, buffer_slice(&command), &screening.error) != CONCLAVE_OK) {
        return;
    }
    envelope_close(&decoded);
    buffer_init(&screening.bytes, LIMIT_FRAME_BYTES);
    ASSERT(kv_begin(state->stores[0], false, &transaction) == CONCLAVE_OK);
    ASSERT(machine_screen_hidden(transaction, 0, buffer_slice(&command), &screening) ==
           CONCLAVE_OK);
    kv_abort(transaction);
    buffer_close(&screening.bytes);
}

/* Makes a command from [author, kind, body, nonce?]. */
static bool make_command(const msgpack_object *object, unsigned number)
{
    static const uint8_t signature[ENVELOPE_SIGNATURE_BYTES];
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(object, 3, 4, &items, &count) != CONCLAVE_OK) {
        return false;
    }
    uint8_t nonce[ENVELOPE_NONCE_BYTES] = {0xfe, (uint8_t)number};
    uint64_t chosen;
    if (count == 4 && codec_get_u64(&items[3], &chosen) == CONCLAVE_OK) {
        nonce[1] = (uint8_t)(chosen % COMMANDS_MAX);
    }
    const struct envelope head = {.cluster = slice_of(state->cluster, sizeof state->cluster),
                                  .author = choose(&items[0], false),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = state->time_ms + HOUR_MS,
                                  .kind = choose(&items[1], true)};
    buffer_clear(&envelope);
    buffer_clear(&command);
    envelope_write_head(&envelope, &head);
    msgpack_packer packer;
    msgpack_packer_init(&packer, &envelope, pack);
    ASSERT(msgpack_pack_object(&packer, items[2]) == 0);
    envelope_write_command(&command, buffer_slice(&envelope),
                           slice_of(signature, sizeof signature));
    ASSERT(command.status == CONCLAVE_OK);
    screen(head.kind);
    return true;
}

/* Makes batches from the array's items. A command is added to the current batch. A number ends the
 * batch and gives the time in ms until the next one. */
static void make_batches(const msgpack_object *items, uint32_t count, struct plan *plan)
{
    static const char *const polls[] = {"p",          "s",    "v",     "e",
                                        "voted-vote", "next", "which", "recall-vote"};
    const struct slice timers = slice_of("\x92\x05\x64", 3); /* runs up to 100 due timers */
    bool has_timers = state != states[1];                    /* version 2 has none */
    struct slice commands[COMMANDS_MAX];
    uint8_t *copies[COMMANDS_MAX];
    struct slice closes[2] = {{0}};
    uint64_t time_ms = state->time_ms;
    unsigned number = 0;
    uint32_t gathered = 0;
    *plan = (struct plan){0};
    for (uint32_t i = 0; i <= count && plan->batch_count < BATCHES_MAX; i++) {
        uint64_t passed = 0;
        if (i < count && number < COMMANDS_MAX && make_command(&items[i], number)) {
            copies[gathered] = fuzz_copy(buffer_slice(&command));
            commands[gathered] = slice_of(copies[gathered], command.size);
            gathered++;
            number++;
            continue;
        }
        bool waits = i < count && codec_get_u64(&items[i], &passed) == CONCLAVE_OK;
        if (i < count && !waits) {
            continue;
        }
        unsigned b = plan->batch_count++;
        plan->closes[b] = b > 0;
        plan->commands[b] = gathered;
        buffer_clear(&batches[b]);
        const struct batch_parts parts = {
            .version = b < 2 ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST,
            .time_ms = time_ms,
            .closes = closes,
            .close_count = b > 0 ? 2 : 0,
            .commands = commands,
            .command_count = gathered,
            .internal_commands = &timers,
            .internal_count = b == 1 && has_timers ? 1 : 0,
        };
        batch_write_parts(&batches[b], &parts);
        ASSERT(batches[b].status == CONCLAVE_OK);
        if (waits) {
            time_ms += passed % (2 * HOUR_MS);
            const char *const *ids = state == states[3] ? state_hidden_polls : polls;
            closes[0] = slice_of_text(ids[passed % 8]);
            closes[1] = slice_of_text(ids[passed / 8 % 8]);
        }
        while (gathered > 0) {
            free(copies[--gathered]);
        }
    }
    while (gathered > 0) {
        free(copies[--gathered]);
    }
}

/* Input: a byte that selects the state, then an array for make_batches. */
void fuzz_run(struct slice input)
{
    struct codec_tree tree;
    const msgpack_object *items;
    uint32_t count;
    struct plan plan;
    uint8_t digests[2][KV_DIGEST_BYTES];
    state = states[fuzz_take(&input) % 4];
    if (codec_parse(&tree, input) != CONCLAVE_OK) {
        return;
    }
    if (codec_get_array(&tree.root, 1, 32, &items, &count) == CONCLAVE_OK) {
        make_batches(items, count, &plan);
        apply_all(state->stores[0], &plan, &replies[0], input.size % 32 == 0, digests[0]);
        if (input.size % 64 == 1) {
            apply_all(state->stores[1], &plan, &replies[1], false, digests[1]);
            ASSERT(memcmp(digests[0], digests[1], KV_DIGEST_BYTES) == 0);
            ASSERT(slice_equal(buffer_slice(&replies[0]), buffer_slice(&replies[1])));
        }
    }
    codec_tree_close(&tree);
}

static void write_body(struct buffer *seed, const struct fuzz_body *body)
{
    codec_write_array(seed, 3);
    codec_write_u64(seed, body->author);
    codec_write_text(seed, body->kind);
    fuzz_pack(seed, body->json);
}

static void add_bound_seeds(struct buffer *seed)
{
    for (size_t i = 0; i < fuzz_bound_body_count; i++) {
        char name[32];
        codec_write_array(seed, 2);
        write_body(seed, &fuzz_bound_bodies[i]);
        codec_write_u64(seed, 200007); /* closes `recall-vote`, and ends a term */
        (void)snprintf(name, sizeof name, "bound-%zu", i);
        fuzz_seed_buffer(name, "2", seed);
    }
}

static void add_hidden_seeds(struct buffer *seed)
{
    for (unsigned i = 0; i < STATE_HIDDEN_POLLS; i++) {
        codec_write_array(seed, 3);
        state_hidden_write_next(states[3], i, seed);
        codec_write_u64(seed, 64 + 9 * i); /* runs the timers, and names this poll in closings */
        codec_write_u64(seed, 128000 + 9 * i);
        fuzz_seed_buffer(state_hidden_polls[i], "3", seed);
    }
}

/* Adds a seed for each state without a constitution. Empties the buffer. */
static void add_seeds(const char *name, struct buffer *seed)
{
    char early[64];
    struct buffer copy;
    buffer_init(&copy, LIMIT_FRAME_BYTES);
    buffer_append(&copy, seed->data, seed->size);
    (void)snprintf(early, sizeof early, "early-%s", name);
    fuzz_seed_buffer(name, "0", seed);
    fuzz_seed_buffer(early, "1", &copy);
    buffer_close(&copy);
}

void fuzz_seeds(void)
{
    struct buffer seed;
    char name[32];
    buffer_init(&seed, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i <= fuzz_body_count; i++) {
        size_t first = i < fuzz_body_count ? i : 0;
        size_t end = i < fuzz_body_count ? i + 1 : 3;
        codec_write_array(&seed, (uint32_t)(end - first) + 1);
        for (size_t j = first; j < end; j++) {
            write_body(&seed, &fuzz_bodies[j]);
        }
        codec_write_u64(&seed, 200000); /* enough time for all polls to be due */
        (void)snprintf(name, sizeof name, "%zu", i);
        add_seeds(name, &seed);
    }
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        codec_write_array(&seed, 1);
        codec_write_array(&seed, 3);
        codec_write_text(&seed, "chair");
        codec_write_u64(&seed, i);
        fuzz_pack(&seed, commands[i].example);
        add_seeds(commands[i].rule.name, &seed);
    }
    add_bound_seeds(&seed);
    add_hidden_seeds(&seed);
    buffer_close(&seed);
}
