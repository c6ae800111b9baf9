/* See set_aside.h. */
#include "governance/set_aside.h"

#include "common/base/state_version.h"
#include "common/schema/cluster.h"
#include "governance/cluster/signers.h"
#include "governance/group/power.h"
#include "governance/machine.h"
#include "governance/state/body.h"
#include "governance/state/events.h"

/* --- Validity --- */

static bool signed_by(const struct machine_author *author, const struct warrant *warrant)
{
    bool valid = auth_verify(author->public_key, warrant->envelope, warrant->signature.data);
    for (unsigned i = 0; !valid && i < author->more_key_count; i++) {
        valid = auth_verify(author->more_keys[i], warrant->envelope, warrant->signature.data);
    }
    return valid;
}

/* Sets `holds` to whether the member holds the power `nodes`, as chairs do without a constitution.
 */
static enum conclave_code holds_nodes(struct kv_transaction *transaction, uint32_t number,
                                      bool *holds)
{
    struct member member;
    uint64_t now_ms;
    TRY(machine_time(transaction, &now_ms));
    TRY(member_load(transaction, number, &member));
    return power_holds(transaction, &member, POWER_NODES, slice_of("", 0), now_ms, holds);
}

enum conclave_code set_aside_check_chair(struct kv_transaction *transaction,
                                         const struct warrant *warrant)
{
    struct machine_founding founding;
    struct machine_author author;
    enum conclave_code code = machine_founding(transaction, &founding);
    if (code == CONCLAVE_OK) {
        code = machine_author(transaction, warrant->author, &author);
    }
    bool holds = false;
    if (code == CONCLAVE_OK) {
        code = holds_nodes(transaction, author.number, &holds);
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_BAD_SIGNATURE;
    }
    bool valid =
        slice_equal(warrant->cluster, slice_of(founding.cluster_id, sizeof founding.cluster_id)) &&
        holds && signed_by(&author, warrant);
    return valid ? CONCLAVE_OK : CONCLAVE_BAD_SIGNATURE;
}

enum conclave_code set_aside_signers(struct kv_transaction *transaction,
                                     struct set_aside_signers *signers)
{
    uint32_t version;
    signers->next.count = 0;
    TRY(machine_state_version(transaction, &version));
    TRY(signers_load(transaction, &signers->in_force));
    if (version >= STATE_VERSION_4) {
        TRY(signers_wanted(transaction, &signers->next));
    }
    if (signers->next.count == 0) {
        signers->next = signers->in_force;
    }
    return CONCLAVE_OK;
}

bool set_aside_endorsed(const struct warrant *warrant, const struct set_aside_signers *signers)
{
    return warrant_endorsers(warrant, &signers->in_force) >= signers_majority(&signers->in_force) &&
           warrant_endorsers(warrant, &signers->next) >= signers_majority(&signers->next);
}

enum conclave_code set_aside_check(struct kv_transaction *transaction, struct slice bytes,
                                   struct warrant *warrant)
{
    struct set_aside_signers signers;
    enum conclave_code code = warrant_read(warrant, bytes);
    if (code == CONCLAVE_OK) {
        code = set_aside_check_chair(transaction, warrant);
    }
    if (code == CONCLAVE_OK) {
        code = set_aside_signers(transaction, &signers);
    }
    if (code == CONCLAVE_OK && set_aside_endorsed(warrant, &signers)) {
        return CONCLAVE_OK;
    }
    return store_failed(code) ? code : CONCLAVE_NOT_FOUND;
}

/* If the warrant is valid for the entry `index` and names a new part, adds the part to `parts`,
 * sets `warrant` and returns OK. Otherwise returns NOT_FOUND or a failure. */
static enum conclave_code add_warrant(struct kv_transaction *transaction, uint64_t index,
                                      struct slice bytes, struct parts *parts,
                                      struct warrant *warrant)
{
    static const struct part whole = {.kind = PART_ENTRY};
    enum conclave_code code = warrant_read(warrant, bytes);
    if (code != CONCLAVE_OK || warrant->entry != index || parts_is_aside(parts, warrant->part) ||
        parts_is_aside(parts, whole) ||
        (parts->aside_count == PARTS_ASIDE_MAX && !part_equal(warrant->part, whole))) {
        return store_failed(code) ? code : CONCLAVE_NOT_FOUND;
    }
    TRY(set_aside_check(transaction, bytes, warrant));
    parts->aside[parts->aside_count++] = warrant->part;
    return CONCLAVE_OK;
}

static struct slice bytes_of(const msgpack_object *object)
{
    struct slice bytes;
    enum conclave_code code = codec_get_bytes(object, &bytes);
    ASSERT(code == CONCLAVE_OK); /* batch_decode has checked it */
    return bytes;
}

/* --- Amending --- */

/* The valid warrants for an entry. The first `own_count` are in the entry already; the others come
 * from later entries. */
struct amendment {
    struct parts parts;
    struct slice warrants[PARTS_ASIDE_MAX + 1];
    uint32_t own_count;
};

static enum conclave_code add(struct kv_transaction *transaction, uint64_t index,
                              struct slice bytes, struct amendment *amendment)
{
    struct warrant warrant;
    enum conclave_code code = add_warrant(transaction, index, bytes, &amendment->parts, &warrant);
    if (code == CONCLAVE_OK) {
        amendment->warrants[amendment->parts.aside_count - 1] = bytes;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Writes the batch with the new warrants after its internal commands, so that all parts keep their
 * numbers. */
static void write_amended(struct buffer *amended, const struct batch *batch,
                          const struct amendment *amendment)
{
    codec_write_array(amended, 5);
    codec_write_u64(amended, BATCH_WITH_INTERNAL_COMMANDS);
    codec_write_u64(amended, batch->time_ms);
    codec_write_array(amended, batch->close_count);
    for (uint32_t i = 0; i < batch->close_count; i++) {
        const msgpack_object_str *id = &batch->closes[i].via.str;
        codec_write_string(amended, slice_of(id->ptr, id->size));
    }
    codec_write_array(amended, batch->command_count);
    for (uint32_t i = 0; i < batch->command_count; i++) {
        codec_write_bytes(amended, bytes_of(&batch->commands[i]));
    }
    uint32_t count = amendment->parts.aside_count;
    codec_write_array(amended, batch->internal_count + count - amendment->own_count);
    for (uint32_t i = 0; i < batch->internal_count; i++) {
        codec_write_bytes(amended, bytes_of(&batch->internal_commands[i]));
    }
    for (uint32_t i = amendment->own_count; i < count; i++) {
        codec_write_bytes(amended, amendment->warrants[i]);
    }
}

/* Writes a batch that has only the warrants. It repeats the latest timestamp, because the entry's
 * own timestamp may have caused the halt. */
static enum conclave_code write_emptied(struct kv_transaction *transaction, struct buffer *amended,
                                        struct amendment *amendment)
{
    struct machine_times times;
    enum conclave_code code = machine_times(transaction, &times);
    amendment->own_count = 0;
    write_amended(amended, &(const struct batch){.time_ms = times.stamp_ms}, amendment);
    return code;
}

enum conclave_code set_aside_amend(struct kv_transaction *transaction, uint64_t index,
                                   struct slice data, const struct slice *warrants, size_t count,
                                   struct buffer *amended)
{
    ASSERT(amended != NULL && amended->size == 0);
    struct amendment amendment = {0};
    struct batch batch;
    enum conclave_code code = batch_decode(&batch, data);
    if (code == CONCLAVE_NO_MEMORY) {
        return code;
    }
    bool decoded = code == CONCLAVE_OK;
    code = CONCLAVE_OK;
    for (uint32_t i = 0; decoded && code == CONCLAVE_OK && i < batch.internal_count; i++) {
        code = add(transaction, index, bytes_of(&batch.internal_commands[i]), &amendment);
    }
    amendment.own_count = amendment.parts.aside_count;
    for (size_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        code = add(transaction, index, warrants[i], &amendment);
    }
    if (code == CONCLAVE_OK && amendment.parts.aside_count > amendment.own_count) {
        if (parts_is_aside(&amendment.parts, (struct part){.kind = PART_ENTRY})) {
            code = write_emptied(transaction, amended, &amendment);
        } else if (decoded) {
            write_amended(amended, &batch, &amendment);
        }
    }
    if (decoded) {
        batch_close(&batch);
    }
    return code == CONCLAVE_OK && amended->status != CONCLAVE_OK ? store_buffer_failure(amended)
                                                                 : code;
}

/* --- The state --- */

static void aside_key(struct key *key, uint64_t entry, struct part part)
{
    key_of_u64(key, KEY_SET_ASIDE, entry);
    key_u8(key, (uint8_t)part.kind);
    key_u32(key, part.number);
}

enum conclave_code set_aside_done(struct kv_transaction *transaction, uint64_t entry,
                                  struct part part, bool *done)
{
    struct key key;
    aside_key(&key, entry, part);
    return store_has(transaction, &key, done);
}

enum conclave_code set_aside_any(struct kv_transaction *transaction, bool *any)
{
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, KEY_SET_ASIDE);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, NULL, NULL);
    *any = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code set_aside_begin(struct machine_context *context, const struct batch *batch)
{
    for (uint32_t i = 0; i < batch->internal_count; i++) {
        struct warrant warrant;
        enum conclave_code code = add_warrant(context->transaction, context->index,
                                              bytes_of(&batch->internal_commands[i]),
                                              context->parts, &warrant);
        if (code == CONCLAVE_OK) {
            struct key key;
            uint8_t hash[AUTH_SHA256_BYTES];
            aside_key(&key, warrant.entry, warrant.part);
            auth_sha256(warrant.envelope, hash);
            code = kv_put(context->transaction, key_slice(&key), slice_of(hash, sizeof hash));
        }
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
            return code;
        }
    }
    return CONCLAVE_OK;
}

/* Applies cluster.set-aside, which only sends an event. The reply tells the chair whether this
 * command's warrant has set the part aside. */
enum conclave_code set_aside_apply(struct machine_context *context, const struct command *command)
{
    struct cluster_set_aside_body body = {0};
    struct part part;
    struct key key;
    struct slice hash;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (part_parse(body.part, &part)) {
        aside_key(&key, body.entry, part);
        code = store_get(context->transaction, &key, &hash);
    }
    if (store_failed(code)) {
        return code;
    }
    bool used = code == CONCLAVE_OK &&
                slice_equal(hash, slice_of(context->envelope_hash, REPLY_HASH_BYTES));
    return used ? event_cluster_repaired(context, command)
                : refuse(context, REFUSAL_NOT_HALTED, .entry = body.entry);
}
