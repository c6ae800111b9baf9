/* See cluster.h. */
#include "life/cluster.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/constitution/planner.h"
#include "common/base/state_version.h"
#include "governance/cluster/pulse.h"
#include "common/auth/auth.h"
#include "common/auth/statement.h"
#include "common/base/state_version.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "common/kv/kv_memory.h"
#include "common/schema/schema.h"
#include "unit/support/machine_audit.h"

#define ENTRIES_MAX 65000u
#define KEYS_MAX    32u /* of one member */
#define CLOSES_MAX  16u
#define BUFFER_MAX  (64u * 1024u * 1024u)

#define MUST(call_) ASSERT((call_) == CONCLAVE_OK)

struct position {
    uint64_t index, time_ms, nonces;
    uint8_t keys[MEMBERS_MAX]; /* the number of each member's present key */
};

static struct {
    struct kv *store;
    struct kv_transaction *transaction; /* has all writes since the mark */
    struct position now, mark;
    uint8_t id[ENVELOPE_CLUSTER_BYTES];
    struct buffer log;
    struct scope answers;
    void (*listener)(const msgpack_object *events);
    unsigned version;
    bool is_narrated;
    bool reads_text; /* other answers skip the slow search for withheld texts */
    char refusal[REFUSAL_SENTENCE_BYTES];
} cluster;

static size_t entry_ends[ENTRIES_MAX]; /* offsets in cluster.log, by index */

/* --- Values --- */

static struct buffer *new_buffer(void)
{
    return scope_buffer(&cluster.answers, BUFFER_MAX);
}

static void close_tree(void *tree)
{
    codec_tree_close(tree);
}

static const msgpack_object *parse(struct slice packed)
{
    struct codec_tree *tree = scope_allocate(&cluster.answers, 1, sizeof *tree);
    MUST(codec_parse_next(tree, packed));
    scope_own(&cluster.answers, tree, close_tree);
    return &tree->root;
}

/* Takes over `json`. */
static struct slice pack(json_t *json)
{
    struct buffer *packed = new_buffer();
    machine_pack(packed, json);
    json_decref(json);
    return buffer_slice(packed);
}

void cluster_release_answers(void)
{
    ASSERT(!cluster.answers.failed);
    scope_clear(&cluster.answers);
}

const msgpack_object *at(const msgpack_object *value, const char *path)
{
    while (value != NULL && *path != '\0') {
        size_t size = (size_t)(strchrnul(path, '.') - path);
        value = value->type == MSGPACK_OBJECT_ARRAY
                    ? value_item(value, (uint32_t)strtoul(path, NULL, 10))
                    : value_find(value, slice_of(path, size));
        path += size + (path[size] == '.');
    }
    return value == NULL || value->type == MSGPACK_OBJECT_NIL ? NULL : value;
}

const char *text_at(const msgpack_object *value, const char *path)
{
    return scope_copy(&cluster.answers, value_bytes(at(value, path)));
}

uint64_t number_at(const msgpack_object *value, const char *path)
{
    return value_u64(at(value, path), 0);
}

bool is_at(const msgpack_object *value, const char *path, const char *text)
{
    return value_is(at(value, path), text);
}

member_set member_at(const msgpack_object *value, const char *path)
{
    char id[LIMIT_ID_BYTES + 1];
    bool is_member = value_copy_id(id, value_bytes(at(value, path))) && id[0] == 'm';
    return is_member ? only((unsigned)strtoul(id + 1, NULL, 10)) : 0;
}

const char *text_of(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *text = scope_vformat(&cluster.answers, format, arguments);
    va_end(arguments);
    return text;
}

static const char *id_of(unsigned member)
{
    static char ids[MEMBERS_MAX][8];
    ASSERT(member < MEMBERS_MAX);
    if (ids[member][0] == '\0') {
        (void)snprintf(ids[member], sizeof ids[member], "m%u", member);
    }
    return ids[member];
}

const char *names_of(member_set members)
{
    if (members == 0 || count_of(members) > 10) {
        return text_of("%u members", count_of(members));
    }
    struct builder names = builder_begin(&cluster.answers);
    members_foreach (member, members) {
        builder_add_item(&names, " ", id_of(member));
    }
    return names.text;
}

/* --- The story --- */

void cluster_narrate(const char *format, ...)
{
    if (cluster.is_narrated) {
        va_list arguments;
        va_start(arguments, format);
        printf("day %7.2f  %.300s\n", (double)(cluster.now.time_ms - START_MS) / (double)DAY,
               scope_vformat(&cluster.answers, format, arguments));
        va_end(arguments);
    }
}

static void narrate_map(const char *prefix, const msgpack_object *map)
{
    json_t *json = scope_json(&cluster.answers, convert_to_json(map));
    static const char *const omitted[] = {"type", "index", "time", "position", "key", "proof"};
    for (size_t i = 0; i < sizeof omitted / sizeof omitted[0]; i++) {
        json_object_del(json, omitted[i]);
    }
    char *text = json_dumps(json, JSON_COMPACT);
    cluster_narrate("%s%s %s", prefix, text_at(map, "type"), text);
    free(text);
}

/* --- Keys. Signatures are keyed hashes (sim/sim_sign.c). --- */

static const struct auth_key *key_of(unsigned member, unsigned number)
{
    static struct auth_key keys[MEMBERS_MAX][KEYS_MAX];
    static bool is_made[MEMBERS_MAX][KEYS_MAX];
    ASSERT(member < MEMBERS_MAX && number < KEYS_MAX);
    if (!is_made[member][number]) {
        const uint8_t seed[32] = {(uint8_t)member, (uint8_t)number};
        auth_key_from_seed(&keys[member][number], seed);
        is_made[member][number] = true;
    }
    return &keys[member][number];
}

static const char *hex_of(const uint8_t *bytes, size_t size)
{
    return text_of("hex:%s", scope_hex(&cluster.answers, slice_of(bytes, size)));
}

const char *cluster_key(unsigned member)
{
    return hex_of(key_of(member, 0)->public_key, AUTH_PUBLIC_KEY_BYTES);
}

const char *cluster_next_key(unsigned member)
{
    ASSERT(member < MEMBERS_MAX);
    const struct auth_key *key = key_of(member, cluster.now.keys[member] + 1u);
    struct buffer *statement = new_buffer();
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    statement_new_key(statement, cluster.id, slice_of_text(id_of(member)), key->public_key);
    auth_sign(key, buffer_slice(statement), proof);
    return text_of("'key':'%s','proof':'%s'", hex_of(key->public_key, sizeof key->public_key),
                   hex_of(proof, sizeof proof));
}

void cluster_use_next_key(unsigned member)
{
    ASSERT(member < MEMBERS_MAX);
    cluster.now.keys[member]++;
}

/* --- Entries --- */

struct outcome {
    member_set unanswered, accepted;
    struct buffer *events;
    uint32_t event_count;
};

static void take_reply(void *context, const struct machine_decided *decided)
{
    struct outcome *outcome = context;
    unsigned author = first_of(outcome->unanswered);
    outcome->unanswered &= ~only(author);
    if (decided->code == CONCLAVE_OK) {
        outcome->accepted |= only(author);
    } else {
        reply_sentence(parse(decided->reply), cluster.refusal);
        cluster_narrate("    m%u is refused: %s", author, cluster.refusal);
    }
}

static void take_event(void *context, struct slice event)
{
    struct outcome *outcome = context;
    codec_write_raw(outcome->events, event);
    outcome->event_count++;
    if (cluster.is_narrated && !is_at(parse(event), "type", "ballot.in")) {
        narrate_map("    ", parse(event));
    }
}

static bool vouch(void *context, const struct machine_signature *signature)
{
    (void)context;
    return signature->keys.size > 0;
}

static struct slice entry_at(uint64_t index)
{
    size_t start = entry_ends[index - 1];
    return slice_of(cluster.log.data + start, entry_ends[index] - start);
}

static member_set apply(struct batch_parts parts, member_set authors)
{
    struct outcome outcome = {.unanswered = authors, .events = new_buffer()};
    const struct machine_sink sink = {
        .context = &outcome, .reply = take_reply, .event = take_event, .vouch = vouch};
    const uint64_t index = ++cluster.now.index;
    parts.version = BATCH_WITH_INTERNAL_COMMANDS;
    parts.time_ms = cluster.now.time_ms;
    batch_write_parts(&cluster.log, &parts);
    ASSERT(index < ENTRIES_MAX && cluster.log.status == CONCLAVE_OK);
    entry_ends[index] = cluster.log.size;
    MUST(machine_apply(cluster.transaction, index, entry_at(index), &sink));
    if (outcome.event_count > 0) {
        struct buffer *list = new_buffer();
        codec_write_array(list, outcome.event_count);
        codec_write_raw(list, buffer_slice(outcome.events));
        cluster.listener(parse(buffer_slice(list)));
    }
    return outcome.accepted;
}

static struct slice sign_command(unsigned author, const char *kind, struct slice body)
{
    const uint64_t nonce[2] = {++cluster.now.nonces, 0};
    const struct envelope head = {.cluster = slice_of(cluster.id, sizeof cluster.id),
                                  .author = slice_of_text(id_of(author)),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = cluster.now.time_ms + HOUR,
                                  .kind = slice_of_text(kind)};
    struct buffer *envelope = new_buffer();
    struct buffer *command = new_buffer();
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    envelope_write_head(envelope, &head);
    codec_write_raw(envelope, body);
    auth_sign(key_of(author, cluster.now.keys[author]), buffer_slice(envelope), signature);
    envelope_write_command(command, buffer_slice(envelope), slice_of(signature, sizeof signature));
    return buffer_slice(command);
}

member_set cluster_send_json(member_set authors, const char *kind, json_t *body)
{
    struct slice packed = pack(body);
    struct slice commands[MEMBERS_MAX];
    struct batch_parts parts = {.commands = commands};
    members_foreach (author, authors) {
        commands[parts.command_count++] = sign_command(author, kind, packed);
    }
    if (cluster.is_narrated) {
        narrate_map(text_of("%s: %s", names_of(authors), kind), parse(packed));
    }
    return apply(parts, authors);
}

member_set cluster_send(member_set authors, const char *kind, const char *body, ...)
{
    if (authors == 0) {
        return 0;
    }
    va_list arguments;
    va_start(arguments, body);
    json_t *json = machine_json_of(body, arguments);
    va_end(arguments);
    return cluster_send_json(authors, kind, json);
}

const char *cluster_last_refusal(void)
{
    return cluster.refusal;
}

/* --- Time --- */

uint64_t cluster_now(void)
{
    return cluster.now.time_ms;
}

uint64_t cluster_next_due(void)
{
    uint64_t due_ms;
    enum conclave_code code = machine_next_due(cluster.transaction, &due_ms);
    ASSERT(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    return code == CONCLAVE_OK ? due_ms : NEVER;
}

static void write_pulse(bool is_resumed)
{
    struct buffer *pulse = new_buffer();
    pulse_write_internal_command(pulse, is_resumed, 0);
    const struct slice command = buffer_slice(pulse);
    apply((struct batch_parts){.internal_commands = &command, .internal_count = 1}, 0);
}

void cluster_go_down(uint64_t length_ms)
{
    write_pulse(false);
    cluster.now.time_ms += length_ms;
    write_pulse(true);
}

bool cluster_gives_time_back(void)
{
    return cluster.version >= STATE_VERSION_7;
}

void cluster_advance(uint64_t time_ms)
{
    const struct slice run_timers = slice_of_text("\x92\x05\x64"); /* [5, 100] */
    struct slice closes[CLOSES_MAX];
    struct batch_parts parts = {
        .closes = closes, .internal_commands = &run_timers, .internal_count = 1};
    if (time_ms > cluster.now.time_ms) {
        cluster.now.time_ms = time_ms;
    }
    if (cluster_next_due() <= cluster.now.time_ms) {
        MUST(machine_due(cluster.transaction, cluster.now.time_ms, closes, CLOSES_MAX,
                         &parts.close_count));
        apply(parts, 0);
    }
}

/* --- Queries --- */

static enum conclave_code read_command(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command)
{
    (void)context;
    codec_write_raw(command, value_bytes(value_item(at(parse(entry_at(index)), "3"), position)));
    return command->status;
}

static enum conclave_code query(void *context, const char *method, struct slice params,
                                struct slice *answer)
{
    static const uint8_t digest[KV_DIGEST_BYTES];
    const struct machine_log log = {context, read_command, .now_ms = cluster.now.time_ms,
                                    .withholds_nothing = !cluster.reads_text};
    struct buffer *packed = new_buffer();
    struct codec_error error = {.text = ""};
    enum conclave_code code = machine_query(cluster.transaction, &log, slice_of_text(method),
                                            parse(params), cluster.now.index,
                                            slice_of(digest, sizeof digest), packed, &error);
    *answer = buffer_slice(packed);
    return code;
}

const msgpack_object *cluster_ask(const char *method, const char *params, ...)
{
    struct slice answer;
    va_list arguments;
    va_start(arguments, params);
    MUST(query(NULL, method, pack(machine_json_of(params, arguments)), &answer));
    va_end(arguments);
    return parse(answer);
}

const msgpack_object *cluster_proposal(const char *id)
{
    return cluster_ask("proposal.get", "{'id':'%s','brief':true}", id);
}

const char *cluster_read_text(const char *id)
{
    cluster.reads_text = true;
    const char *text = text_at(cluster_ask("proposal.get", "{'id':'%s'}", id), "body");
    cluster.reads_text = false;
    return text;
}

json_t *cluster_copy_file(void)
{
    struct slice answer;
    MUST(query(NULL, "constitution.get", pack(json_object()), &answer));
    const json_t *in_force = scope_json(&cluster.answers, machine_unpack(answer));
    return json_pack("{s:O,s:O,s:O*}", "file", json_object_get(in_force, "file"), "replaces",
                     json_object_get(in_force, "sha256"), "base",
                     cluster.version > STATE_VERSION_5 ? json_object_get(in_force, "version")
                                                       : NULL);
}

static void report_failure(void *context, enum conclave_code code, const char *problem)
{
    (void)context;
    (void)fprintf(stderr, "the planner failed: %s\n",
                  problem != NULL ? problem : conclave_code_name(code));
    abort();
}

struct answer cluster_plan(struct scope *scope)
{
    struct source source = {.send = query, .report = report_failure, .scope = scope};
    struct answer file = answer_at(source_ask(&source, "constitution.get"), "file");
    struct answer plan = planner_make(&source, file, file, "");
    ASSERT(plan.json != NULL);
    return plan;
}

bool cluster_lets_read(unsigned member)
{
    struct machine_author reader = {.roles = ROLE_SET(ROLE_NOBODY)};
    bool is_public;
    MUST(machine_reads_public(cluster.transaction, &is_public));
    if (member != NOBODY) {
        MUST(machine_session_author(cluster.transaction, slice_of_text(id_of(member)), &reader));
    }
    return role_allows(&schema_find_query(slice_of_text("proposal.get"))->rule, reader.roles,
                       is_public);
}

bool cluster_shows_poll(unsigned member, const char *poll)
{
    struct slice answer;
    json_t *params = json_pack("{s:s,s:s+}", "id", id_of(member), "votes_on", "poll/", poll);
    return (query(NULL, "member.get", pack(params), &answer) == CONCLAVE_OK &&
            value_true(at(parse(answer), "has_vote"))) ||
           cluster_lets_read(member);
}

/* --- The whole log --- */

void cluster_open(unsigned version, bool is_narrated, void (*listener)(const msgpack_object *))
{
    struct machine_cluster founded;
    memset(&cluster, 0, sizeof cluster);
    cluster.now.time_ms = START_MS;
    cluster.is_narrated = is_narrated;
    cluster.listener = listener;
    cluster.version = version;
    buffer_init(&cluster.log, BUFFER_MAX);
    MUST(kv_memory_open(&cluster.store));
    MUST(kv_begin(cluster.store, true, &cluster.transaction));
    cluster_send(only(0), "genesis",
                 "{'name':'life','nodes':[[1,'127.0.0.1:7101','127.0.0.1:7001','%s']],"
                 "'chair':{'id':'m0','key':'%s'},'created':%llu,'rules':%u}",
                 machine_key("node"), cluster_key(0), (unsigned long long)START_MS, version);
    MUST(machine_cluster(cluster.transaction, &founded));
    memcpy(cluster.id, founded.id, sizeof cluster.id);
}

void cluster_close(void)
{
    kv_abort(cluster.transaction);
    kv_close(cluster.store);
    buffer_close(&cluster.log);
    cluster_release_answers();
}

void cluster_mark(void)
{
    MUST(kv_commit(cluster.transaction));
    MUST(kv_begin(cluster.store, true, &cluster.transaction));
    cluster.mark = cluster.now;
}

void cluster_rewind(void)
{
    kv_abort(cluster.transaction);
    MUST(kv_begin(cluster.store, true, &cluster.transaction));
    cluster.now = cluster.mark;
    cluster.log.size = entry_ends[cluster.now.index];
}

void cluster_audit(void)
{
    static struct machine_fixture fixture;
    machine_audit_open_empty(&fixture, NULL);
    fixture.later_batches = true;
    for (uint64_t index = 1; index <= cluster.now.index; index++) {
        const msgpack_object *batch = parse(entry_at(index));
        struct builder closes = builder_begin(&cluster.answers);
        fixture.time_ms = number_at(batch, "1");
        items_foreach (poll, at(batch, "2")) {
            builder_add_item(&closes, ",", text_of("'%s'", text_at(poll, "")));
        }
        items_foreach (command, at(batch, "3")) {
            machine_add_bytes(&fixture, value_bytes(command));
        }
        if (at(batch, "4.0") != NULL) {
            struct slice command = value_bytes(at(batch, "4.0"));
            buffer_init(&fixture.internal_commands[0], LIMIT_NOTICE_BYTES);
            buffer_append(&fixture.internal_commands[0], command.data, command.size);
            fixture.internal_count = 1;
        }
        machine_apply_batch(&fixture, text_of("[%s]", closes.text));
        cluster_release_answers();
    }
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}
