/* See shares.h. */
#include "services/trustee/shares.h"

#include <errno.h>
#include <sodium.h>
#include <unistd.h>

#include "client/answer/fields.h"
#include "client/trouble/trouble.h"
#include "common/auth/node_trustee.h"
#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/json/convert.h"
#include "proof/backup/backup_private.h"
#include "services/mailer/mailer.h"
#include "shared/hidden/key_shares.h"
#include "shared/hosts/settings.h"
#include "shared/keys/restorers.h"
#include "shared/receipts/audit_source.h"
#include "shell/files/kept_file.h"

/* Clocks differ a little, and a backup must not fail because of that. */
constexpr uint64_t LOG_AHEAD_MAX_MS = 60000;

/* --- The shares from a restore --- */

static const char *path_of(struct scope *scope, const char *directory)
{
    return scope_format(scope, "%s/" KEY_SHARES_FILE, directory);
}

struct answer shares_read_restored(struct scope *scope, const char *directory)
{
    struct buffer *text = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    if (text == nullptr || kept_file_read(path_of(scope, directory), text) != CONCLAVE_OK) {
        return answer_borrow(scope, nullptr);
    }
    return mailer_parse(scope, buffer_slice(text));
}

bool shares_write_restored(const char *directory, struct answer set)
{
    const char *path = path_of(set.scope, directory);
    struct buffer *text = scope_buffer(set.scope, BACKUP_PRIVATE_BYTES_MAX);
    if (text != nullptr) {
        mailer_append_json(text, set);
    }
    if (text == nullptr || set.scope->failed) {
        errno = ENOMEM;
        return false;
    }
    if (answer_count(set, "") == 0) {
        return unlink(path) == 0 || errno == ENOENT;
    }
    return kept_file_write(path, buffer_slice(text)) == CONCLAVE_OK;
}

struct listing {
    struct answer restored;
    const char *former;
    enum conclave_code (*each)(void *context, const struct trustee_task *task);
    void *context;
};

static enum conclave_code list_former_task(void *context, const struct trustee_task *listed)
{
    const struct listing *listing = context;
    struct trustee_task task = *listed;
    struct answer share =
        key_shares_find(listing->restored, listing->former, task.poll, task.round);
    if (!task.has_sealed_share ||
        !convert_hex_parse(answer_text(share, ""), task.share.bytes, sizeof task.share.bytes)) {
        return CONCLAVE_OK;
    }
    (void)snprintf(task.former, sizeof task.former, "%s", listing->former);
    return listing->each(listing->context, &task);
}

enum conclave_code shares_each_task(const struct shares *shares, const struct trustee_state *state,
                                    enum conclave_code (*each)(void *context,
                                                               const struct trustee_task *task),
                                    void *context)
{
    [[gnu::cleanup(scope_clear)]] struct scope scope = {};
    struct listing listing = {answer_borrow(&scope, shares->restored), "", each, context};
    answer_foreach_field (former, polls, listing.restored, "") {
        listing.former = former;
        /* A host that has survived still has its trustee, which needs no copy of its own shares. */
        enum conclave_code code = strcmp(former, shares->home->id) == 0
                                      ? CONCLAVE_OK
                                      : trustee_tasks(state, former, list_former_task, &listing);
        TRY(code == CONCLAVE_UNKNOWN_MEMBER ? CONCLAVE_OK : code);
    }
    return scope.failed ? CONCLAVE_NO_MEMORY
                        : trustee_tasks(state, shares->home->id, each, context);
}

static enum conclave_code keep_former_share(void *context, const struct trustee_task *task)
{
    const struct answer *kept = context;
    if (task->former[0] != '\0') {
        const char *hex = scope_hex(kept->scope, slice_of(task->share.bytes, CURVE_WORD_BYTES));
        key_shares_put(*kept, task->former, task->poll, task->round, json_string(hex));
    }
    return CONCLAVE_OK;
}

static void erase_ended(struct shares *shares, const struct trustee_state *state,
                        struct scope *scope)
{
    struct answer kept = answer_own(scope, json_object());
    if (shares_each_task(shares, state, keep_former_share, &kept) != CONCLAVE_OK ||
        json_equal(kept.json, shares->restored)) {
        return; /* the caller has reported such a failure when it listed the same tasks */
    }
    if (!shares_write_restored(shares->home->directory, kept)) {
        LOG_WARN("key shares from the restore cannot be erased",
                 FIELD_TEXT("why", strerror(errno)));
        return;
    }
    json_decref(shares->restored);
    shares->restored = answer_count(kept, "") > 0 ? json_incref(kept.json) : nullptr;
}

/* --- The offer --- */

struct packing {
    const struct home *home;
    const struct trustee_state *state;
    struct answer set, index;
};

static enum conclave_code pack_share(void *context, const struct trustee_task *task)
{
    const struct packing *packing = context;
    const struct home *home = packing->home;
    struct scalar share;
    if (!task->has_sealed_share) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        trustee_sealed_share(packing->state, home->id, home->secrets->for_seeds, task, &share);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* the index shows the gap */
    }
    const char *owner = task->former[0] != '\0' ? task->former : home->id;
    const char *hex = scope_hex(packing->set.scope, slice_of(share.bytes, sizeof share.bytes));
    key_shares_put(packing->set, owner, task->poll, task->round, json_string(hex));
    key_shares_put(packing->index, owner, task->poll, task->round, json_true());
    sodium_memzero(&share, sizeof share);
    return CONCLAVE_OK;
}

/* Encrypts the set for the members who may restore. */
static enum conclave_code encrypt_set(const struct packing *packing, uint64_t leaves,
                                      struct source *source, struct buffer *file)
{
    const struct home *home = packing->home;
    struct buffer *keys = scope_buffer(source->scope, BACKUP_PRIVATE_BYTES_MAX);
    struct buffer *contents = scope_buffer(source->scope, BACKUP_PRIVATE_BYTES_MAX);
    struct answer restorers = restorers_list(source);
    if (keys == nullptr || contents == nullptr || restorers.json == nullptr) {
        return CONCLAVE_NO_MEMORY;
    }
    restorers_append_keys(restorers, keys);
    mailer_append_json(contents, packing->set);
    TRY(keys->status);
    struct backup_private part = {.time_ms = clock_wall_ms(&clock_system)};
    memcpy(part.cluster_id, home->cluster, sizeof part.cluster_id);
    key_shares_hash_offer(leaves, packing->index, part.part_sha256);
    [[gnu::cleanup(auth_key_wipe)]] struct auth_key signer;
    auth_key_from_seed(&signer, home->secrets->key.secret_key);
    return backup_private_write(&part, keys, buffer_slice(contents), &signer, file);
}

static enum conclave_code make_offer(const struct shares *shares, const struct trustee_state *state,
                                     struct source *source, struct buffer *offer)
{
    struct scope *scope = source->scope;
    struct packing packing = {shares->home, state, answer_own(scope, json_object()),
                              answer_own(scope, json_object())};
    struct buffer *file = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    if (file == nullptr) {
        return CONCLAVE_NO_MEMORY;
    }
    TRY(shares_each_task(shares, state, pack_share, &packing));
    TRY(encrypt_set(&packing, shares->tended_leaves, source, file));
    const char *key = scope_hex(scope, auth_public_key_in(shares->home->secrets->key.secret_key));
    const char *text = scope_own(scope, convert_base64(buffer_slice(file)), memory_free);
    json_t *fields = json_pack("{s:o, s:O, s:{s:s, s:s}}", "leaves",
                               convert_number(shares->tended_leaves), "index", packing.index.json,
                               "parcel", "key", key, "file", text);
    mailer_append_json(offer, answer_own(scope, fields));
    return scope->failed ? CONCLAVE_NO_MEMORY : offer->status;
}

/* Returns why the members who may restore must not get the shares, or NULL. */
static const char *find_refusal(struct source *source)
{
    /* Terms of office end by the leader's timestamps, and no signature proves those. */
    if (answer_u64(source_ask(source, "cluster.get"), "time") >
        clock_wall_ms(&clock_system) + LOG_AHEAD_MAX_MS) {
        return "the log's time is ahead of the trustee's clock";
    }
    /* Either all of them hold the power, or nobody does, and then every member may restore. */
    struct answer restorers = source_ask(source, "cluster.restorers");
    const char *first = answer_text(answer_item(answer_at(restorers, "items"), 0), "id");
    if (!trouble_concerns(source_ask(source, "member.get", PARAMS(param_text("id", first))))) {
        return "nobody holds the power `nodes`, so every member could decrypt them";
    }
    return nullptr;
}

static void renew_offer(struct shares *shares, const struct trustee_state *state,
                        struct source *source)
{
    buffer_clear(&shares->offer);
    const char *refusal = find_refusal(source);
    if (refusal == nullptr) {
        enum conclave_code code = make_offer(shares, state, source, &shares->offer);
        if (code == CONCLAVE_OK) {
            return;
        }
        refusal =
            scope_format(source->scope, "they cannot be encrypted: %s", conclave_code_text(code));
    }
    buffer_clear(&shares->offer);
    mailer_append_json(&shares->offer,
                       answer_own(source->scope, json_pack("{s:s}", "refusal", refusal)));
}

/* The intercom_handler. Another host gets nothing, so that no single host collects a poll's key. */
static void answer_call(void *context, uint64_t caller, struct slice, struct buffer *reply)
{
    struct shares *shares = context;
    (void)pthread_mutex_lock(&shares->lock);
    if (caller == shares->node || key_shares_are_pooled()) {
        buffer_append(reply, shares->offer.data, shares->offer.size);
        shares->is_wanted = true;
    }
    (void)pthread_mutex_unlock(&shares->lock);
}

/* A node names the caller, and could lie. So the service runs only at the host's own node: through
 * loopback, because behind NAT a host may not reach its own address, or at its address in the log.
 */
static void start_service(struct shares *shares)
{
    const struct home *home = shares->home;
    const char *endpoints[2];
    size_t count = 0;
    if (host_is_loopback(home->endpoints[0])) {
        endpoints[count++] = home->endpoints[0];
    }
    endpoints[count++] = shares->address;
    const struct conclave_options options = {.endpoints = endpoints,
                                             .endpoint_count = count,
                                             .ca_file = home->ca,
                                             .certificate_file = home->certificate,
                                             .certificate_key_file = home->certificate_key,
                                             .identify = conclave_identify_key,
                                             .identify_context = &home->secrets->key};
    enum conclave_code code =
        intercom_serve(&options, TRUSTEE_SHARES_SERVICE, answer_call, shares, &shares->service);
    if (code != CONCLAVE_OK) {
        LOG_WARN("backups cannot get the key shares", FIELD_TEXT("code", conclave_code_name(code)));
    }
}

/* Serves the backup while the log says that the trustee is a host's, and in service. */
static void follow_host(struct shares *shares, struct source *source)
{
    uint64_t node = 0;
    answer_foreach (trustee, source_ask(source, "trustee.list"), "trustees") {
        if (answer_is(trustee, "id", shares->home->id) && answer_has(trustee, "in_service")) {
            node = answer_u64(trustee, "node");
        }
    }
    const char *address = "";
    answer_foreach (item, source_ask(source, "node.list"), "items") {
        if (answer_u64(item, "id") == node) {
            address = answer_text(item, "client");
        }
    }
    if (node != shares->node || strcmp(address, shares->address) != 0) {
        intercom_stop(shares->service); /* so no other thread reads `node` */
        shares->service = nullptr;
        shares->node = node;
        (void)snprintf(shares->address, sizeof shares->address, "%s", address);
    }
    if (node != 0 && shares->service == nullptr) {
        start_service(shares);
    }
}

void shares_tend(struct shares *shares, const struct follower *follower,
                 const struct trustee_state *state)
{
    [[gnu::cleanup(scope_clear)]] struct scope scope = {};
    struct source *source = audit_source(&scope, follower->replay.audit);
    if (source == nullptr) {
        return; /* the next call tries again */
    }
    if (shares->tended_leaves != follower->replay.leaves) {
        shares->tended_leaves = follower->replay.leaves;
        follow_host(shares, source);
        if (shares->restored != nullptr) {
            erase_ended(shares, state, &scope);
        }
    }
    (void)pthread_mutex_lock(&shares->lock);
    if (shares->is_wanted) {
        shares->is_wanted = false;
        renew_offer(shares, state, source);
    }
    (void)pthread_mutex_unlock(&shares->lock);
}

/* --- Opening --- */

void shares_open(struct shares *shares, const struct home *home)
{
    [[gnu::cleanup(scope_clear)]] struct scope scope = {};
    *shares =
        (struct shares){.home = home,
                        .restored = json_incref(shares_read_restored(&scope, home->directory).json),
                        .lock = PTHREAD_MUTEX_INITIALIZER};
    buffer_init(&shares->offer, INTERCOM_BODY_BYTES);
    const char *path = path_of(&scope, home->directory);
    if (shares->restored == nullptr && access(path, F_OK) == 0) {
        LOG_ERROR("the key shares from the restore cannot be read", FIELD_TEXT("file", path));
    }
}

void shares_close(struct shares *shares)
{
    intercom_stop(shares->service);
    buffer_close(&shares->offer);
    json_decref(shares->restored);
    (void)pthread_mutex_destroy(&shares->lock);
}
