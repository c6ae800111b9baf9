/* An audit without a second opinion has no records of its own. This file reads the data that the
 * proof needs from the replayed state instead: the members' keys. */
#include "proof/audit/core.h"

void audit_replayed_open(struct audit_replayed *replayed)
{
    *replayed = (struct audit_replayed){.chair_role = {"chair"}};
    buffer_init(&replayed->keys, LIMIT_ANSWER_BYTES);
    buffer_init(&replayed->new_keys, LIMIT_BATCH_COMMANDS * AUDIT_KEY_BYTES);
}

void audit_replayed_close(struct audit_replayed *replayed)
{
    buffer_close(&replayed->keys);
    buffer_close(&replayed->new_keys);
}

/* --- Members --- */

static bool is_new_key(const struct audit *audit, struct slice key)
{
    const struct audit_replayed *replayed = &audit->replayed;
    const struct audit_events *events = &audit->replay.events;
    for (size_t i = 0; i < events->count; i++) { /* timers run before commands */
        if (events->all[i].type == AUDIT_EVENT_RECOVERY &&
            slice_equal(key, slice_of(events->all[i].key, AUDIT_KEY_BYTES))) {
            return true;
        }
    }
    for (size_t at = 0; at < replayed->new_keys.size; at += AUDIT_KEY_BYTES) {
        if (slice_equal(key, slice_of(replayed->new_keys.data + at, AUDIT_KEY_BYTES))) {
            return true;
        }
    }
    return false;
}

/* Adds a key from the answer to member.get, which shows the state after the whole entry.
 *
 * A key that this entry adds is left out until its command has been checked. Otherwise a stranger
 * could add their own key by a command signed with that same key. A key that this entry ends still
 * counts, because the state machine itself checks the commands that come after the key's end. */
static void add_key(struct audit *audit, const msgpack_object *item)
{
    struct audit_replayed *replayed = &audit->replayed;
    uint64_t index = audit->summary.last_index + (replayed->within_entry ? 0 : 1);
    struct slice bytes = value_bytes(value_get(item, "key"));
    struct audit_key key = {.ended = value_u64(value_get(item, "until"), index) < index};
    ASSERT(bytes.size == sizeof key.bytes);
    if (value_u64(value_get(item, "from"), index) < index || is_new_key(audit, bytes)) {
        memcpy(key.bytes, bytes.data, sizeof key.bytes);
        buffer_append(&replayed->keys, &key, sizeof key);
    }
}

static enum conclave_code read_member(struct audit *audit, const msgpack_object *answer)
{
    struct audit_replayed *replayed = &audit->replayed;
    const msgpack_object *keys = value_get(answer, "keys");
    const msgpack_object *roles = value_get(answer, "roles");
    bool chair = false;
    buffer_clear(&replayed->keys);
    for (uint32_t i = 0; i < value_count(keys); i++) {
        add_key(audit, value_item(keys, i));
    }
    for (uint32_t i = 0; i < value_count(roles); i++) {
        chair = chair || value_is(value_item(roles, i), replayed->chair_role[0]);
    }
    replayed->has_nodes = value_lists_text(value_get(answer, "powers"), "nodes");
    replayed->member = (struct audit_person){
        .keys = (struct audit_key *)replayed->keys.data,
        .key_count = (uint32_t)(replayed->keys.size / sizeof(struct audit_key)),
        .active = value_is(value_get(answer, "status"), "active"),
        .roles = {.items = replayed->chair_role, .count = chair ? 1 : 0}};
    if (replayed->keys.status != CONCLAVE_OK || value_get(answer, "powers") != NULL ||
        !value_lists_text(roles, "operator")) {
        return replayed->keys.status;
    }
    /* Without a constitution, exactly the holders of `nodes` may restore. */
    return audit_replay_may_restore(&audit->replay, value_bytes(value_get(answer, "id")),
                                    &replayed->has_nodes);
}

enum conclave_code audit_member(struct audit *audit, struct slice id, struct audit_person **person)
{
    if (!audit->proof_only) {
        *person = audit_people_find(&audit->people, id);
        return CONCLAVE_OK;
    }
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "member.get", id, &reply);
    if (code == CONCLAVE_OK) {
        code = read_member(audit, &reply.tree.root);
    }
    audit_reply_close(&reply);
    /* A member without keys at this point is admitted only by a later command of this entry. */
    bool found = code == CONCLAVE_OK && audit->replayed.member.key_count > 0;
    *person = found ? &audit->replayed.member : NULL;
    return audit_is_failure(code) ? code : CONCLAVE_OK;
}

enum conclave_code audit_find_author(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_replayed *replayed = &audit->replayed;
    const struct audit_key_check *check = &audit->key_checks[command->position];
    if (!audit->proof_only || !check->accepted || check->repeated || !check->has_only_key) {
        return audit_member(audit, command->envelope->author, &command->author);
    }
    /* Only a key in force can sign a command that takes effect, so no query is needed. */
    memcpy(replayed->only_key.bytes, check->only_key, sizeof check->only_key);
    replayed->member = (struct audit_person){.keys = &replayed->only_key, .key_count = 1};
    command->author = &replayed->member;
    return CONCLAVE_OK;
}

/* --- Commands --- */

/* Records the first key of a stranger whom member.answer has admitted. */
static enum conclave_code note_answer(struct audit *audit, const msgpack_object *body)
{
    struct audit_reply reply;
    enum conclave_code code =
        audit_ask(audit, "member.get", value_bytes(value_get(body, "id")), &reply);
    struct slice key =
        value_bytes(value_get(value_item(value_get(&reply.tree.root, "keys"), 0), "key"));
    if (key.size == AUDIT_KEY_BYTES) {
        buffer_append(&audit->replayed.new_keys, key.data, key.size);
    }
    audit_reply_close(&reply);
    return audit_is_failure(code) ? code : audit->replayed.new_keys.status;
}

enum conclave_code audit_replayed_apply(const struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    if (command->code != CONCLAVE_OK || audit->key_checks[command->position].repeated) {
        return CONCLAVE_OK;
    }
    if (slice_is_text(envelope->kind, SIGNERS_KIND)) {
        return audit_record_link(audit, command->bytes, true);
    }
    if (slice_is_text(envelope->kind, "member.answer") &&
        !value_is(value_get(envelope->body, "status"), "refused")) {
        return note_answer(audit, envelope->body);
    }
    audit->summary.ballots += slice_is_text(envelope->kind, "ballot.cast");
    audit->times.was_set = audit->times.was_set || slice_is_text(envelope->kind, "cluster.time");
    bool founds = slice_is_text(envelope->kind, GENESIS_KIND);
    struct slice key =
        value_bytes(value_get(founds ? value_get(envelope->body, "chair") : envelope->body, "key"));
    if (key.size == AUDIT_KEY_BYTES) {
        buffer_append(&audit->replayed.new_keys, key.data, key.size);
    }
    return audit->replayed.new_keys.status;
}
