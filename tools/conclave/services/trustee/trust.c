/* See trust.h. */
#include "services/trustee/trust.h"

#include "common/base/logger.h"
#include "common/codec/writer.h"
#include "proof/audit/value.h"
#include "shell/files/kept_file.h"

/* Adds an endpoint unless it is known, or cannot be an address. Returns false if the list is full.
 */
static bool add_endpoint(struct trust *trust, struct slice address)
{
    bool is_new = address.size > 0 && address.size < CLIENT_ADDRESS_TEXT_BYTES;
    for (size_t i = 0; is_new && i < trust->endpoint_count; i++) {
        is_new = !slice_is_text(address, trust->endpoints[i]);
    }
    if (!is_new || trust->endpoint_count == TRUST_ENDPOINTS) {
        return !is_new;
    }
    (void)snprintf(trust->endpoints[trust->endpoint_count++], CLIENT_ADDRESS_TEXT_BYTES, "%.*s",
                   (int)address.size, (const char *)address.data);
    return true;
}

static const char *path_of(const struct home *home, struct scope *scope)
{
    return scope_format(scope, "%s/anchor-%s", home->directory,
                        scope_hex(scope, slice_of(home->cluster, sizeof home->cluster)));
}

static enum conclave_code decode(struct trust *trust, const msgpack_object *file)
{
    const msgpack_object *parts;
    uint32_t count;
    struct signer_set set;
    struct checkpoint_verdict verdict;
    struct codec_error error;
    TRY(codec_get_array(file, 3, 3, &parts, &count));
    TRY(signers_read_set(&parts[0], &set));
    const struct audit_signers anchor = anchor_of(trust->home->cluster, &set, NULL);
    struct slice note = value_bytes(&parts[1]);
    TRY(audit_checkpoint(note, &anchor.nodes, &verdict, &error));
    trust->signers = trust->anchor = set;
    trust->verified = (struct replay_head){verdict.checkpoint.size, verdict.checkpoint.root};
    trust->anchor_leaves = trust->verified.leaves;
    buffer_append(&trust->note, note.data, note.size);
    for (uint32_t i = 0; i < value_count(&parts[2]); i++) {
        (void)add_endpoint(trust, value_bytes(value_item(&parts[2], i)));
    }
    return CONCLAVE_OK;
}

void trust_open(struct trust *trust, const struct home *home)
{
    struct scope scope = {0};
    struct codec_tree file = {.zone = NULL};
    *trust = (struct trust){.home = home, .endpoint_count = home->endpoint_count};
    buffer_init(&trust->note, NOTE_BYTES_MAX);
    for (size_t i = 0; i < home->endpoint_count; i++) {
        (void)snprintf(trust->endpoints[i], CLIENT_ADDRESS_TEXT_BYTES, "%s", home->endpoints[i]);
    }
    const char *path = path_of(home, &scope);
    struct buffer *bytes = scope_buffer(&scope, LIMIT_ANSWER_BYTES);
    enum conclave_code code = scope.failed ? CONCLAVE_NO_MEMORY : kept_file_read(path, bytes);
    code = code == CONCLAVE_OK ? codec_parse(&file, buffer_slice(bytes)) : code;
    code = code == CONCLAVE_OK ? decode(trust, &file.root) : code;
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        LOG_WARN("the trust anchor cannot be read; starting from the cluster's id",
                 FIELD_TEXT("file", path), FIELD_TEXT("code", conclave_code_name(code)));
    }
    codec_tree_close(&file);
    scope_clear(&scope);
}

void trust_close(struct trust *trust)
{
    buffer_close(&trust->note);
}

void trust_advance(struct trust *trust, const struct replay *replay, struct slice note)
{
    replay_head(replay, &trust->verified);
    const struct signer_set *signers = &audit_present_signers(replay->audit)->set;
    trust->is_backed = trust->is_backed && signers->number == trust->signers.number;
    trust->signers = *signers;
    buffer_clear(&trust->note);
    buffer_append(&trust->note, note.data, note.size);
    if (trust->anchor_leaves == 0) {
        struct audit_signers founders;
        audit_founders(replay->audit, &founders);
        trust->anchor = founders.set;
    }
}

enum conclave_code trust_learn_nodes(struct trust *trust, const struct replay *replay)
{
    static const uint8_t no_params[] = {0x80};
    struct buffer answer;
    struct codec_tree tree = {.zone = NULL};
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    enum conclave_code code =
        audit_query(replay->audit, "node.list", slice_of(no_params, sizeof no_params), &answer);
    code = code == CONCLAVE_OK ? codec_parse(&tree, buffer_slice(&answer)) : code;
    const msgpack_object *nodes = value_get(&tree.root, "items");
    trust->endpoint_count = trust->home->endpoint_count;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(nodes); i++) {
        const msgpack_object *node = value_item(nodes, i);
        if (!value_is(value_get(node, "role"), "removed") &&
            !add_endpoint(trust, value_bytes(value_get(node, "client")))) {
            code = CONCLAVE_LIMIT_REACHED;
        }
    }
    codec_tree_close(&tree);
    buffer_close(&answer);
    return code;
}

void trust_keep(struct trust *trust)
{
    if (trust->anchor_leaves == trust->verified.leaves ||
        (trust->anchor_leaves == 0 && trust->signers.count == 1)) {
        return;
    }
    struct scope scope = {0};
    struct buffer file;
    trust->anchor = trust->signers;
    trust->anchor_leaves = trust->verified.leaves;
    buffer_init(&file, LIMIT_ANSWER_BYTES);
    codec_write_array(&file, 3);
    signers_write_set(&file, &trust->anchor);
    codec_write_bytes(&file, buffer_slice(&trust->note));
    codec_write_array(&file, (uint32_t)trust->endpoint_count);
    for (size_t i = 0; i < trust->endpoint_count; i++) {
        codec_write_text(&file, trust->endpoints[i]);
    }
    const char *path = path_of(trust->home, &scope);
    enum conclave_code code =
        file.status != CONCLAVE_OK ? file.status : kept_file_write(path, buffer_slice(&file));
    if (code != CONCLAVE_OK) {
        LOG_WARN("the trust anchor cannot be written", FIELD_TEXT("file", path),
                 FIELD_TEXT("code", conclave_code_name(code)));
    }
    buffer_close(&file);
    scope_clear(&scope);
}

bool trust_rests_on_lone_founder(const struct trust *trust)
{
    return trust->anchor_leaves == 0 && trust->anchor.count == 1;
}

bool trust_is_in_doubt(const struct trust *trust)
{
    return trust_rests_on_lone_founder(trust) && !trust->is_backed;
}

bool trust_has_say(const struct trust *trust, const msgpack_object *answer)
{
    struct audit_signers signers = anchor_of(trust->home->cluster, &trust->anchor, NULL);
    struct slice note = value_bytes(value_get(answer, "note"));
    const size_t origin_bytes = strlen("conclave/") + 2 * sizeof trust->home->cluster;
    return note.size > origin_bytes && trust->note.size > origin_bytes &&
           memcmp(note.data, trust->note.data, origin_bytes) == 0 &&
           !(replay_is_signed(&signers, answer) && signers.set.number == 0);
}

enum trust_weight trust_weigh(const struct trust *trust, const msgpack_object *answer)
{
    struct audit_signers later = anchor_of(trust->home->cluster, &trust->signers, NULL);
    struct audit_signers rival = anchor_of(trust->home->cluster, &trust->anchor, NULL);
    if (trust_is_in_doubt(trust)) {
        return TRUST_MISLED;
    }
    if (replay_is_signed(&later, answer)) {
        bool is_lone_founder = trust->signers.number == 0 && trust->signers.count == 1;
        return is_lone_founder && later.set.count > 1 ? TRUST_MISLED : TRUST_FORK;
    }
    return !trust_rests_on_lone_founder(trust) && replay_is_signed(&rival, answer) &&
                   rival.set.count > 1
               ? TRUST_FORK
               : TRUST_NOTHING;
}
