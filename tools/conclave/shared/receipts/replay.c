/* See replay.h. */
#include "shared/receipts/replay.h"

#include <inttypes.h>

#include "common/base/memory.h"
#include "common/base/portable.h"
#include "proof/audit/resume.h"
#include "proof/audit/value.h"
#include "proof/tlog/tree.h"

#define MAPPED_BYTES (32u * 1024u * 1024u)

enum conclave_code replay_open(struct replay *replay, const char *directory,
                               const struct replay_cache_wish *cache)
{
    ASSERT(replay != NULL && directory != NULL);
    *replay = (struct replay){
        .signatures = verify_signatures_open(portable_processors()),
        .slices = memory_allocate((LIMIT_OPEN_POLLS + LIMIT_BATCH_NOTICES) * sizeof(struct slice)),
        .commands = memory_allocate(LIMIT_BATCH_COMMANDS * sizeof(struct audit_command))};
    resident_limit_open(&replay->limit, MAPPED_BYTES);
    if (replay->slices == NULL || replay->commands == NULL || replay->signatures == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    struct audit_progress progress = {.batch_index = 0};
    if (cache->directory != NULL) {
        replay->cache_problem =
            replay_cache_open(&replay->cache, cache, &replay->limit, &progress, sizeof progress);
        replay->store = replay->cache.store;
    }
    if (replay->store == NULL) {
        TRY(kv_scratch_open(directory, &replay->limit, &replay->store));
    }
    const struct audit_options options = {.store = replay->store, .proof_only = true};
    TRY(audit_open_with(&options, &replay->audit));
    audit_set_checker(replay->audit, verify_signatures_checker(replay->signatures));
    if (replay->cache.is_saved) {
        audit_resume(replay->audit, &progress);
        replay->index = replay->resumed_index = progress.summary.last_index;
        replay->leaves = replay->saved_leaves = progress.summary.leaves;
    }
    return CONCLAVE_OK;
}

void replay_close(struct replay *replay)
{
    audit_close(replay->audit);
    verify_signatures_close(replay->signatures);
    kv_close(replay->cache.store == NULL ? replay->store : NULL);
    replay_cache_close(&replay->cache);
    resident_limit_close(&replay->limit);
    memory_free(replay->slices);
    memory_free(replay->commands);
    *replay = (struct replay){.limit.statm = -1};
}

enum conclave_code replay_save(struct replay *replay)
{
    struct audit_progress progress;
    if (replay->cache.store == NULL || !replay->covered || replay->saved_leaves == replay->leaves) {
        return CONCLAVE_OK;
    }
    replay->saved_leaves = replay->leaves;
    audit_suspend(replay->audit, &progress);
    return replay_cache_save(&replay->cache, slice_of(&progress, sizeof progress));
}

enum conclave_code replay_cache_failure(const struct replay *replay)
{
    return replay->cache.store == NULL ? CONCLAVE_OK : kv_scratch_failure(replay->store);
}

/* --- Entries --- */

static const struct slice *read_slices(const msgpack_object *list, struct slice *slices)
{
    for (uint32_t i = 0; i < value_count(list); i++) {
        slices[i] = value_bytes(value_item(list, i));
    }
    return slices;
}

static enum conclave_code read_commands(const msgpack_object *list, struct audit_command *commands)
{
    for (uint32_t i = 0; i < value_count(list); i++) {
        const msgpack_object *item = value_item(list, i);
        struct slice code = value_bytes(value_get(item, "code"));
        commands[i].bytes = value_bytes(value_get(item, "command"));
        commands[i].code = conclave_code_from_name((const char *)code.data, code.size);
        if (value_get(item, "withheld") != NULL) {
            return CONCLAVE_UNAUTHORISED;
        }
        if (commands[i].code == CONCLAVE_CODE_COUNT) {
            return CONCLAVE_NOT_PROVEN;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_entry(struct replay *replay, const msgpack_object *item,
                                     struct audit_entry *entry)
{
    const msgpack_object *closes = value_get(item, "closes");
    const msgpack_object *commands = value_get(item, "commands");
    const msgpack_object *internal = value_get(item, "notices");
    if (value_count(closes) > LIMIT_OPEN_POLLS || value_count(commands) > LIMIT_BATCH_COMMANDS ||
        value_count(internal) > LIMIT_BATCH_NOTICES) {
        return CONCLAVE_NOT_PROVEN;
    }
    *entry = (struct audit_entry){
        .index = value_u64(value_get(item, "index"), 0),
        .batch = value_is(value_get(item, "type"), "batch"),
        .time_ms = value_u64(value_get(item, "time"), 0),
        .closes = read_slices(closes, replay->slices),
        .close_count = value_count(closes),
        .commands = replay->commands,
        .command_count = value_count(commands),
        .with_internal_commands = internal != NULL,
        .internal_commands = read_slices(internal, replay->slices + LIMIT_OPEN_POLLS),
        .internal_count = value_count(internal)};
    return read_commands(commands, replay->commands);
}

/* Waits for the signature checks. A false signature precedes `code`, the next entry's failure. */
static enum conclave_code settle(struct replay *replay, enum conclave_code code,
                                 struct codec_error *error)
{
    const struct audit_signature *wrong = verify_signatures_finish(replay->signatures);
    code = wrong == NULL ? code : audit_signature_fault(replay->audit, wrong);
    if (code != CONCLAVE_OK) {
        const struct audit_fault *fault = audit_fault(replay->audit);
        codec_error_set(error, "entry %" PRIu64 ": %.160s",
                        wrong == NULL ? replay->index + 1 : wrong->index,
                        fault->found ? fault->text : conclave_code_text(code));
    }
    return code;
}

enum conclave_code replay_apply(struct replay *replay, const msgpack_object *entries,
                                uint64_t leaves, struct codec_error *error)
{
    ASSERT(replay != NULL && replay->audit != NULL && error != NULL);
    for (uint32_t i = 0; i < value_count(entries) && replay->leaves < leaves; i++) {
        struct audit_entry entry;
        struct audit_summary summary;
        enum conclave_code code = read_entry(replay, value_item(entries, i), &entry);
        if (code == CONCLAVE_OK) {
            replay->covered = false;
            code = audit_entry(replay->audit, &entry);
        }
        if (code != CONCLAVE_OK || verify_signatures_failed(replay->signatures)) {
            return settle(replay, code, error);
        }
        audit_totals(replay->audit, &summary);
        replay->index = summary.last_index;
        replay->leaves = summary.leaves;
    }
    /* The other threads go on checking while the caller fetches the next page. */
    return replay->leaves < leaves ? CONCLAVE_OK : settle(replay, CONCLAVE_OK, error);
}

/* --- Checkpoints --- */

bool replay_read_note(struct slice note, struct replay_head *head)
{
    struct checkpoint checkpoint;
    struct note *decoded = memory_allocate(sizeof *decoded);
    bool is_note = decoded != NULL && note_decode(decoded, note) == CONCLAVE_OK &&
                   checkpoint_decode(&checkpoint, decoded->text) == CONCLAVE_OK;
    if (is_note) {
        *head = (struct replay_head){checkpoint.size, checkpoint.root};
    }
    memory_free(decoded);
    return is_note;
}

bool replay_is_final(const struct replay *replay, const uint8_t cluster[AUTH_CLUSTER_ID_BYTES],
                     struct slice note)
{
    const struct audit_signers *signers = audit_present_signers(replay->audit);
    struct checkpoint_verdict verdict;
    struct codec_error error;
    return verify_signatures_finish(replay->signatures) == NULL && signers->nodes.count > 0 &&
           memcmp(signers->nodes.cluster_id, cluster, AUTH_CLUSTER_ID_BYTES) == 0 &&
           audit_checkpoint(note, &signers->nodes, &verdict, &error) == CONCLAVE_OK;
}

bool replay_is_signed(struct audit_signers *signers, const msgpack_object *answer)
{
    struct checkpoint_verdict verdict;
    struct codec_error error;
    const msgpack_object *links = value_get(answer, "links");
    return signers->set.count > 0 &&
           anchor_follow_all(signers, value_count(links) > 0 ? value_item(links, 0) : NULL,
                             value_count(links), &error) == CONCLAVE_OK &&
           audit_checkpoint(value_bytes(value_get(answer, "note")), &signers->nodes, &verdict,
                            &error) == CONCLAVE_OK;
}

enum replay_match replay_compare(const struct replay *replay, const struct replay_head *head)
{
    struct kv_transaction *transaction;
    struct merkle_hash root;
    if (head->leaves == 0) {
        return REPLAY_SAME;
    }
    if (head->leaves > replay->leaves ||
        kv_begin(replay->store, false, &transaction) != CONCLAVE_OK) {
        return REPLAY_UNKNOWN;
    }
    const struct merkle_reader reader = tree_reader(transaction);
    enum conclave_code code = merkle_root_at(&reader, head->leaves, &root);
    kv_abort(transaction);
    return code != CONCLAVE_OK                     ? REPLAY_UNKNOWN
           : merkle_hash_equal(&root, &head->root) ? REPLAY_SAME
                                                   : REPLAY_DIFFERENT;
}

void replay_head(const struct replay *replay, struct replay_head *head)
{
    struct audit_summary summary;
    audit_summary(replay->audit, &summary);
    *head = (struct replay_head){summary.leaves, summary.root};
}
