/* Replays the log through src/governance. */
#include "proof/audit/replay.h"

#include "proof/audit/value.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "governance/cluster/restore.h"
#include "governance/machine.h"
#include "governance/state/keys.h"
#include "common/kv/kv_memory.h"

/* A batch being applied. */
struct replaying {
    struct audit_replay *replay;
    uint64_t index, time_ms;
    const struct batch *batch;
    uint32_t decided; /* number of the batch's commands decided so far */
    enum conclave_code failure;
};

void audit_replay_open_in(struct audit_replay *replay, struct kv *store)
{
    *replay = (struct audit_replay){.kv = store};
    buffer_init(&replay->leaf, LEAF_BYTES_MAX);
    tree_append_open(&replay->append);
}

enum conclave_code audit_replay_open(struct audit_replay *replay)
{
    audit_replay_open_in(replay, NULL);
    enum conclave_code code = kv_memory_open(&replay->own);
    replay->kv = replay->own;
    return code;
}

void audit_replay_close(struct audit_replay *replay)
{
    kv_close(replay->own);
    replay->own = NULL;
    replay->kv = NULL;
    audit_expect_close(&replay->expect);
    buffer_close(&replay->leaf);
    memory_free(replay->opened.polls);
    memory_free(replay->workflows.steps);
    audit_events_close(&replay->events);
    tree_append_close(&replay->append);
}

/* --- Leaves --- */

/* Appends the encoded leaf in replay->leaf to the tree. `command` is the same leaf as a struct, or
 * NULL if the leaf is not that of a command. */
static void append_leaf(struct replaying *replaying, const struct leaf *command)
{
    struct audit_replay *replay = replaying->replay;
    struct merkle_hash nodes[MERKLE_LEVELS];
    struct merkle_hash hash;
    if (replay->leaf.status != CONCLAVE_OK) {
        replaying->failure = replay->leaf.status;
        return;
    }
    merkle_hash_leaf(buffer_slice(&replay->leaf), &hash);
    (void)merkle_append(&replay->tree, &hash, nodes);
    if (command != NULL) {
        tree_append_hashed_command(&replay->append, command, &hash);
    }
    if (replay->broken == NULL) {
        replay->broken = audit_expect_check(&replay->expect, &replay->tree, &hash);
        replay->broken_at = replay->tree.size - 1;
        replay->broken_position = command == NULL ? UINT32_MAX : command->position;
    }
}

static void on_begin(void *context, uint64_t time_ms, const struct batch *batch)
{
    struct replaying *replaying = context;
    replaying->time_ms = time_ms;
    replaying->batch = batch;
    struct audit_replay *replay = replaying->replay;
    replay->entry_ms = time_ms;
    memset(replay->closing_ended, 0, sizeof replay->closing_ended);
    memset(replay->command_ended, 0, sizeof replay->command_ended);
    tree_append_begin(&replay->append, &replay->kept, replaying->index, time_ms);
    if (batch->close_count > 0) {
        struct buffer *leaf = &replay->leaf;
        tree_append_closing(&replay->append, batch->closes, batch->close_count);
        buffer_clear(leaf);
        leaf_write_closing(leaf, replaying->index, time_ms, batch->closes, batch->close_count);
        append_leaf(replaying, NULL);
    }
    if (batch->internal_count > 0) {
        struct buffer *leaf = &replay->leaf;
        tree_append_internal_commands(&replay->append, batch->internal_commands,
                                      batch->internal_count);
        buffer_clear(leaf);
        leaf_write_internal_commands(leaf, replaying->index, time_ms, batch->internal_commands,
                                     batch->internal_count);
        append_leaf(replaying, NULL);
    }
}

/* Appends the leaf of a command. docs/reference/RECORD.md, "Leaves", has the format. */
static void on_reply(void *context, const struct machine_decided *decided)
{
    struct replaying *replaying = context;
    replaying->decided++;
    if (replaying->replay->key_checks != NULL) {
        replaying->replay->key_checks[decided->position].repeated = decided->repeated;
        replaying->replay->key_checks[decided->position].forged = decided->forged;
    }
    struct buffer *buffer = &replaying->replay->leaf;
    uint8_t envelope[LEAF_DIGEST_BYTES];
    uint8_t reply[AUTH_SHA256_BYTES];
    struct slice command;
    struct leaf leaf = {
        .kind = decided->repeated ? LEAF_COPY : LEAF_COMMAND,
        .index = replaying->index,
        .time_ms = replaying->time_ms,
        .position = decided->position,
        .code = slice_of_text(conclave_code_name(decided->code)),
        /* cppcheck-suppress uninitvar ; it is written before it is read */
        .envelope = slice_of(envelope, sizeof envelope),
        /* cppcheck-suppress uninitvar ; it is written before it is read */
        .reply = slice_of(reply, sizeof reply),
    };
    enum conclave_code code =
        codec_get_bytes(&replaying->batch->commands[decided->position], &command);
    if (code == CONCLAVE_OK) {
        code = leaf_bind(command, envelope, &leaf.signature);
    }
    if (code != CONCLAVE_OK) {
        replaying->failure = code;
        return;
    }
    auth_sha256(decided->reply, reply);
    buffer_clear(buffer);
    leaf_write(buffer, &leaf);
    append_leaf(replaying, &leaf);
}

static enum conclave_code note_opened(struct audit_opened *opened, uint32_t position,
                                      struct slice id)
{
    ASSERT(id.size > 0 && id.size <= LIMIT_ID_BYTES);
    if (opened->count == opened->capacity) {
        size_t capacity = opened->capacity == 0 ? 16 : 2 * opened->capacity;
        struct audit_opened_poll *polls =
            memory_resize(opened->polls, capacity * sizeof *opened->polls);
        if (polls == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        opened->polls = polls;
        opened->capacity = capacity;
    }
    struct audit_opened_poll *poll = &opened->polls[opened->count++];
    *poll = (struct audit_opened_poll){.position = position};
    memcpy(poll->id, id.data, id.size);
    return CONCLAVE_OK;
}

static void copy_text(char *text, size_t size, const msgpack_object *value)
{
    struct slice from = value_bytes(value);
    ASSERT(from.size < size);
    memcpy(text, from.data, from.size);
    text[from.size] = '\0';
}

static enum conclave_code note_ended_step(struct audit_replay *replay, uint32_t position,
                                          const msgpack_object *event)
{
    struct audit_workflows *workflows = &replay->workflows;
    if (workflows->count == workflows->capacity) {
        size_t capacity = workflows->capacity == 0 ? 16 : 2 * workflows->capacity;
        struct audit_ended_step *steps =
            memory_resize(workflows->steps, capacity * sizeof *workflows->steps);
        if (steps == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        workflows->steps = steps;
        workflows->capacity = capacity;
    }
    struct audit_ended_step *step = &workflows->steps[workflows->count++];
    step->position = position;
    step->by_timer = replay->parts.current.kind == PART_TIMER;
    step->late = value_get(event, "late") != NULL;
    copy_text(step->proposal, sizeof step->proposal, value_get(event, "proposal"));
    copy_text(step->end, sizeof step->end, value_get(event, "end"));
    copy_text(step->step, sizeof step->step, value_get(event, "step"));
    return CONCLAVE_OK;
}

/* Returns true for a notice that names no proposal. */
static bool is_general_notice(struct slice event)
{
    struct codec_tree tree;
    if (!audit_event_is(event, "notice.added") || codec_parse(&tree, event) != CONCLAVE_OK) {
        return false; /* audit_events_add reports an event that cannot be parsed */
    }
    bool is_general = value_bytes(value_get(&tree.root, "proposal")).size == 0;
    codec_tree_close(&tree);
    return is_general;
}

/* Returns the part that has sent an event. Two things run outside of their parts: what makes up for
 * a timer that was set aside, and a restore. Only the restore sends a general notice. */
static struct part part_of(const struct replaying *replaying, struct slice event)
{
    const struct parts *parts = &replaying->replay->parts;
    const struct part timer = {PART_TIMER, parts->timer_count - 1};
    enum part_kind kind = parts->current.kind;
    if ((kind == PART_ENTRY || kind == PART_INTERNAL) && parts->timer_count > 0 &&
        parts_is_aside(parts, timer) && !is_general_notice(event)) {
        return timer;
    }
    return kind == PART_ENTRY ? (struct part){PART_COMMAND, replaying->decided} : parts->current;
}

static void note_end(struct audit_replay *replay, struct part part)
{
    if (part.kind == PART_CLOSING && part.number < LIMIT_OPEN_POLLS) {
        replay->closing_ended[part.number] = true;
    } else if (part.kind == PART_COMMAND && part.number < LIMIT_BATCH_COMMANDS) {
        replay->command_ended[part.number] = true;
    }
}

bool audit_replay_has_ended(const struct audit_replay *replay, struct part part)
{
    return part.kind == PART_CLOSING
               ? part.number < LIMIT_OPEN_POLLS && replay->closing_ended[part.number]
               : part.kind == PART_COMMAND && replay->command_ended[part.number];
}

/* Records which polls were opened, and which steps of proposals ended or began; or under a
 * constitution, the events of events.h. Does not decode other events. */
static void on_event(void *context, struct slice event)
{
    struct replaying *replaying = context;
    struct codec_tree tree;
    struct audit_events *events = &replaying->replay->events;
    if (audit_event_is(event, "ballot.in")) { /* by far the most frequent one */
        return;
    }
    enum conclave_code code = audit_events_add(events, part_of(replaying, event), event);
    if (audit_event_is(event, "poll.closed") || audit_event_is(event, "poll.revealed")) {
        note_end(replaying->replay, part_of(replaying, event));
    }
    bool opened = audit_event_is(event, "poll.opened");
    replaying->failure = code == CONCLAVE_OK ? replaying->failure : code;
    bool late = replaying->replay->follows_timers && audit_event_is(event, "proposal.late");
    if (events->bound || (!opened && !late && !audit_event_is(event, "proposal.step"))) {
        return;
    }
    code = codec_parse(&tree, event);
    if (code == CONCLAVE_OK) {
        code = opened ? note_opened(&replaying->replay->opened, replaying->decided,
                                    value_bytes(value_get(&tree.root, "poll")))
                      : note_ended_step(replaying->replay, replaying->decided, &tree.root);
        codec_tree_close(&tree);
    }
    replaying->failure = code == CONCLAVE_OK ? replaying->failure : code;
}

/* --- Entries --- */

/* Defers to the auditor the signature checks that must pass if the export is right (struct
 * audit_key_check). */
static bool vouch(void *context, const struct machine_signature *signature)
{
    const struct replaying *replaying = context;
    if (replaying->replay->key_checks == NULL) {
        return false;
    }
    struct audit_key_check *check = &replaying->replay->key_checks[signature->position];
    if (!signature->in_force) {
        check->has_only_key = signature->keys.size == sizeof check->only_key;
        if (check->has_only_key) {
            memcpy(check->only_key, signature->keys.data, sizeof check->only_key);
        }
        return !check->disputed;
    }
    if (check->accepted) {
        struct slice keys = signature->keys;
        ASSERT(keys.size > 0 && keys.size <= sizeof check->keys);
        memcpy(check->keys, keys.data, keys.size);
        check->key_count = (uint32_t)(keys.size / sizeof check->keys[0]);
    }
    return check->accepted;
}

/* Reads the codes of the batch's commands, and the timers, version and time that it left. */
static enum conclave_code read_outcome(struct audit_replay *replay,
                                       struct kv_transaction *transaction, uint64_t index)
{
    enum conclave_code code = machine_codes(transaction, index, replay->codes, LIMIT_BATCH_COMMANDS,
                                            &replay->command_count);
    TRY(code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code); /* the batch has no commands */
    if (replay->follows_timers || replay->events.bound) {
        code = machine_next_due(transaction, &replay->next_due_ms);
        replay->next_due_ms = code == CONCLAVE_OK ? replay->next_due_ms : UINT64_MAX;
        TRY(code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code);
    }
    TRY(machine_state_version(transaction, &replay->state_version));
    return machine_time(transaction, &replay->time_ms);
}

static enum conclave_code apply(struct audit_replay *replay, struct kv_transaction *transaction,
                                uint64_t index, struct slice batch)
{
    struct replaying replaying = {.replay = replay, .index = index};
    const struct machine_sink sink = {.context = &replaying,
                                      .begin = on_begin,
                                      .reply = on_reply,
                                      .event = on_event,
                                      .parts = &replay->parts,
                                      .vouch = vouch};
    struct kv_digest digest;
    memcpy(replay->digest_before, replay->digest, sizeof replay->digest);
    replay->tree_before = replay->tree;
    replay->parts = (struct parts){0};
    replay->opened.count = 0;
    replay->opened.taken = 0;
    replay->workflows.count = 0;
    replay->workflows.taken = 0;
    replay->events.count = 0;
    replay->events.taken = 0;
    TRY(kv_digest_open(&digest, transaction, replay->digest));
    enum conclave_code code = machine_apply(&digest.base, index, batch, &sink);
    code = code == CONCLAVE_OK ? replaying.failure : code;
    if (code == CONCLAVE_OK) {
        code = tree_append_finish(&replay->append, &digest.base);
    }
    kv_digest_value(&digest, replay->digest);
    kv_digest_close(&digest);
    replay->command_count = 0;
    return code == CONCLAVE_OK ? read_outcome(replay, transaction, index) : code;
}

enum conclave_code audit_replay_batch(struct audit_replay *replay, uint64_t index,
                                      struct slice batch)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replay->kv, true, &transaction));
    enum conclave_code code = apply(replay, transaction, index, batch);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return audit_is_failure(code) || code == CONCLAVE_BAD_VERSION ? code : CONCLAVE_BAD_REQUEST;
    }
    return kv_commit(transaction);
}

enum conclave_code audit_replay_has_code(const struct audit_replay *replay, struct slice id,
                                         const uint8_t *key, bool *has)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replay->kv, false, &transaction));
    enum conclave_code code = restore_find_code(transaction, id, key, has);
    kv_abort(transaction);
    return code;
}

enum conclave_code audit_replay_may_restore(const struct audit_replay *replay, struct slice id,
                                            bool *may)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replay->kv, false, &transaction));
    enum conclave_code code = machine_may_restore(transaction, id, may);
    kv_abort(transaction);
    return code;
}

enum conclave_code audit_replay_code_may_restore(const struct audit_replay *replay,
                                                 const uint8_t *key, bool *may)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replay->kv, false, &transaction));
    enum conclave_code code = restore_code_may_sign(transaction, key, may);
    kv_abort(transaction);
    return code;
}

enum conclave_code audit_replay_count(const struct audit_replay *replay, uint64_t *decided)
{
    struct kv_transaction *transaction;
    uint8_t next[KV_KEY_BYTES + 1] = {KEY_DECISION};
    struct slice key;
    TRY(kv_begin(replay->kv, false, &transaction));
    enum conclave_code code = kv_seek(transaction, slice_of(next, 1), &key, NULL);
    for (*decided = 0; code == CONCLAVE_OK && key.data[0] == KEY_DECISION; ++*decided) {
        code = kv_seek(transaction, kv_key_after(key, next), &key, NULL);
    }
    kv_abort(transaction);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code audit_replay_query(const struct audit_replay *replay, uint64_t index,
                                      const char *method, struct slice params,
                                      struct buffer *answer)
{
    struct kv_transaction *transaction;
    struct codec_tree tree;
    struct codec_error error;
    TRY(codec_parse(&tree, params));
    enum conclave_code code = kv_begin(replay->kv, false, &transaction);
    if (code == CONCLAVE_OK) {
        code = machine_query(transaction, NULL, slice_of_text(method), &tree.root, index,
                             slice_of(replay->digest, sizeof replay->digest), answer, &error);
        kv_abort(transaction);
    }
    codec_tree_close(&tree);
    return code;
}
