/* See cluster.h. */
#include "governance/cluster/cluster.h"

#include "governance/roster/member_change.h"
#include "governance/state/set_pack.h"

#include <sodium.h>

#include "common/base/state_version.h"
#include "governance/cluster/former_members.h"
#include "governance/cluster/hosting.h"
#include "governance/cluster/node_trustees.h"
#include "governance/trustee/secrecy.h"
#include "governance/cluster/raise.h"
#include "governance/decision/in_force.h"
#include "governance/decision/poll_recent.h"
#include "governance/member/member.h"
#include "governance/member/member_table.h"
#include "governance/notice/notice.h"
#include "governance/policy/policy_store.h"
#include "governance/poll/roll_open.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/unvoted.h"
#include "governance/roster/group_term.h"
#include "governance/run/review_sweep.h"
#include "governance/state/events.h"
#include "governance/state/kept_version.h"
#include "governance/track/track_store.h"
#include "governance/workflow/workflow.h"

struct genesis_body {
    struct slice name;
    const msgpack_object *nodes;
    const msgpack_object *chair;
    uint64_t created_ms;
    struct slice reads;
    uint64_t rules;
};

struct chair_body {
    struct slice id;
    struct slice key;
    struct slice name;
};

const char *cluster_reads_name(enum cluster_reads reads)
{
    ASSERT(reads == CLUSTER_READS_PUBLIC || reads == CLUSTER_READS_MEMBERS);
    return reads == CLUSTER_READS_PUBLIC ? "public" : "members";
}

enum conclave_code cluster_parse_reads(struct machine_context *context, struct slice text,
                                       enum cluster_reads *reads)
{
    if (slice_is_text(text, "public")) {
        *reads = CLUSTER_READS_PUBLIC;
    } else if (slice_is_text(text, "members")) {
        *reads = CLUSTER_READS_MEMBERS;
    } else {
        return refuse(context, REFUSAL_READS_UNKNOWN, .value = text);
    }
    return CONCLAVE_OK;
}

/* Checks the nodes in `array`, and packs each as [id, peer address, client address, key]. */
static enum conclave_code pack_nodes(struct machine_context *context, const msgpack_object *array,
                                     struct buffer *packed)
{
    const msgpack_object *nodes;
    uint32_t count;
    if (codec_get_array(array, 1, LIMIT_NODES, &nodes, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_NODES_FORM, .limit = LIMIT_NODES);
    }
    uint64_t ids[LIMIT_NODES];
    codec_write_array(packed, count);
    for (uint32_t i = 0; i < count; i++) {
        const msgpack_object *parts;
        uint32_t part_count;
        struct slice peer;
        struct slice client;
        struct slice node_key;
        if (codec_get_array(&nodes[i], 4, 4, &parts, &part_count) != CONCLAVE_OK ||
            codec_get_u64(&parts[0], &ids[i]) != CONCLAVE_OK || ids[i] == 0 ||
            codec_get_string(&parts[1], &peer) != CONCLAVE_OK ||
            codec_get_string(&parts[2], &client) != CONCLAVE_OK ||
            codec_get_bytes(&parts[3], &node_key) != CONCLAVE_OK ||
            node_key.size != MEMBER_KEY_BYTES || peer.size < 1 || peer.size > LIMIT_ADDRESS_BYTES ||
            client.size < 1 || client.size > LIMIT_ADDRESS_BYTES) {
            return refuse(context, REFUSAL_NODE_FORM, .position = i + 1, .limit = MEMBER_KEY_BYTES);
        }
        for (uint32_t j = 0; j < i; j++) {
            if (ids[j] == ids[i]) {
                return refuse(context, REFUSAL_NODE_ID_TWICE, .node = ids[i]);
            }
        }
        codec_write_array(packed, 4);
        codec_write_u64(packed, ids[i]);
        codec_write_string(packed, peer);
        codec_write_string(packed, client);
        codec_write_bytes(packed, node_key);
    }
    return packed->status;
}

static enum conclave_code parse_chair(struct machine_context *context,
                                      const struct command *command, const msgpack_object *map,
                                      struct member *chair)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct chair_body, id), 0, 0},
        {"key", CODEC_BYTES, true, offsetof(struct chair_body, key), 0, 0},
        {"name", CODEC_STRING, false, offsetof(struct chair_body, name), 0, 0},
    };
    struct chair_body body = {0};
    TRY(codec_decode_map(map, fields, sizeof fields / sizeof fields[0], true, &body,
                         &context->error));
    TRY(check_id(context, "chair.id", body.id));
    if (body.name.size > LIMIT_NAME_BYTES) {
        return refuse(context, REFUSAL_CHAIR_NAME_SIZE, .got = body.name.size,
                      .limit = LIMIT_NAME_BYTES);
    }
    if (body.key.size != MEMBER_KEY_BYTES) {
        return refuse(context, REFUSAL_CHAIR_KEY_SIZE, .got = body.key.size);
    }
    if (!slice_equal(body.id, command->envelope->author)) {
        return refuse(context, REFUSAL_CHAIR_NOT_AUTHOR, .member = command->envelope->author,
                      .other = body.id);
    }
    *chair = (struct member){.id = body.id,
                             .name = body.name.size == 0 ? body.id : body.name,
                             .kind = MEMBER_PERSON,
                             .status = MEMBER_ACTIVE,
                             .weight = 1,
                             .roles = {.count = 1, .items = {slice_of_text("chair")}}};
    memcpy(chair->public_key, body.key.data, MEMBER_KEY_BYTES);
    return CONCLAVE_OK;
}

static enum conclave_code write_cluster(struct machine_context *context,
                                        const struct command *command,
                                        const struct genesis_body *body, struct slice nodes,
                                        enum cluster_reads reads, struct member *chair)
{
    uint8_t hash[crypto_hash_sha256_BYTES];
    crypto_hash_sha256(hash, command->envelope->bytes.data, command->envelope->bytes.size);
    memcpy(context->cluster_id, hash, ENVELOPE_CLUSTER_BYTES);
    context->has_cluster = true;
    struct cluster_record cluster = {.name = body->name,
                                     .chair = chair->id,
                                     .nodes = nodes,
                                     .created_ms = body->created_ms,
                                     .reads = reads};
    memcpy(cluster.id, context->cluster_id, ENVELOPE_CLUSTER_BYTES);
    enum conclave_code code = cluster_save(context, &cluster);
    if (code == CONCLAVE_OK) {
        code = member_insert(context, chair);
    }
    size_t count;
    const struct policy_preset *presets = policy_presets(&count);
    for (size_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        uint32_t version;
        code = policy_insert(context, slice_of_text(presets[i].id), chair->id, &presets[i].policy,
                             &version);
    }
    return code;
}

/* Puts a state machine version into force, and writes the records that it needs. `author` sent the
 * command. */
static enum conclave_code enter_version(struct machine_context *context, struct slice author,
                                        uint32_t version)
{
    bool had_tables = context->head.state_version >= STATE_VERSION_4;
    bool begins_packs = context->head.state_version < STATE_VERSION_5 && version >= STATE_VERSION_5;
    if (context->head.state_version < STATE_VERSION_7) { /* it has kept no note of them */
        context->head.may_have_departures = has_constitution(context);
    }
    context->head.state_version = version;
    if (begins_packs) {
        TRY(set_packs_begin(context));
    }
    if (had_tables && version >= STATE_VERSION_8) {
        TRY(policy_correct_presets(context, author));
    }
    if (had_tables) {
        return reviews_changed(context); /* reviewers may have left unnoticed */
    }
    if (version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    TRY(member_table_begin(context));
    TRY(roll_open_begin(context));
    TRY(events_begin(context));
    TRY(in_force_begin(context));
    TRY(poll_recent_begin(context));
    TRY(proposal_recent_begin(context));
    TRY(track_begin_presets(context, author));
    return policy_begin_presets(context, author);
}

/* `nodes` is an empty buffer for the packed list of nodes. */
static enum conclave_code found_cluster(struct machine_context *context, struct command *command,
                                        const struct genesis_body *body, struct buffer *nodes)
{
    enum cluster_reads reads = CLUSTER_READS_PUBLIC;
    struct member chair = {0};
    if (body->name.size < 1 || body->name.size > LIMIT_NAME_BYTES) {
        return refuse(context, REFUSAL_CLUSTER_NAME_SIZE, .got = body->name.size,
                      .limit = LIMIT_NAME_BYTES);
    }
    if (body->reads.data != NULL) {
        TRY(cluster_parse_reads(context, body->reads, &reads));
    }
    TRY(pack_nodes(context, body->nodes, nodes));
    TRY(parse_chair(context, command, body->chair, &chair));
    enum conclave_code code =
        write_cluster(context, command, body, buffer_slice(nodes), reads, &chair);
    command->author = chair.number;
    context->head.checks_ballots = body->rules >= STATE_VERSION_5;
    TRY(code);
    TRY(enter_version(context, chair.id, (uint32_t)body->rules));
    return hosting_found(context);
}

enum conclave_code cluster_apply_genesis(struct machine_context *context, struct command *command)
{
    static const struct codec_field fields[] = {
        {"name", CODEC_STRING, true, offsetof(struct genesis_body, name), 0, 0},
        {"nodes", CODEC_ARRAY, true, offsetof(struct genesis_body, nodes), 0, 0},
        {"chair", CODEC_MAP, true, offsetof(struct genesis_body, chair), 0, 0},
        {"created", CODEC_U64, true, offsetof(struct genesis_body, created_ms), 0, 0},
        {"reads", CODEC_STRING, false, offsetof(struct genesis_body, reads), 0, 0},
        {"rules", CODEC_U64, false, offsetof(struct genesis_body, rules), STATE_VERSION_2,
         UINT32_MAX},
    };
    /* The last field, `rules`, is allowed only in batches of format version 2, which older releases
     * cannot read. */
    size_t field_count = sizeof fields / sizeof fields[0] -
                         (context->batch_version < BATCH_WITH_INTERNAL_COMMANDS);
    ASSERT(!context->has_cluster && context->head.members == 0);
    struct genesis_body body = {.rules = STATE_VERSION_2};
    TRY(codec_decode_map(command->envelope->body, fields, field_count, true, &body,
                         &context->error));
    struct buffer nodes;
    buffer_init(&nodes, UINT16_MAX);
    enum conclave_code code = found_cluster(context, command, &body, &nodes);
    buffer_close(&nodes);
    return code;
}

/* Enters the version in the name of the founder, who becomes the author of new presets. */
static enum conclave_code enter_version_as_founder(struct machine_context *context,
                                                   uint32_t version)
{
    struct cluster_record cluster;
    uint8_t founder[LIMIT_ID_BYTES];
    TRY(cluster_load(context->transaction, &cluster));
    if (cluster.chair.size > sizeof founder) {
        return CONCLAVE_CORRUPT;
    }
    memcpy(founder, cluster.chair.data, cluster.chair.size); /* a write may move the record */
    return enter_version(context, slice_of(founder, cluster.chair.size), version);
}

/* Lets every node check the signatures of ballots, if the cluster was founded before version 5. Its
 * default was then that only the receiving node does. A later cluster has chosen that itself. */
static enum conclave_code correct_ballot_checks(struct machine_context *context, bool was_before_5)
{
    uint64_t reached_5_ms = 0;
    TRY(events_first_repair(context->transaction, &reached_5_ms));
    if (context->head.checks_ballots || (!was_before_5 && reached_5_ms == 0)) {
        return CONCLAVE_OK;
    }
    return cluster_set_ballot_checks(context, slice_of_text("every_node"));
}

enum conclave_code cluster_raise_version(struct machine_context *context, struct slice author,
                                         uint32_t version)
{
    const uint32_t former = context->head.state_version;
    bool had_repairs = former >= STATE_VERSION_5;
    TRY(author.size > 0 ? enter_version(context, author, version)
                        : enter_version_as_founder(context, version));
    if (version >= STATE_VERSION_8) {
        TRY(kept_version_begin(context, former));
    }
    if (!had_repairs && version >= STATE_VERSION_5) {
        TRY(events_begin_repairs(context));
    }
    if (version >= STATE_VERSION_6) {
        TRY(unvoted_begin(context));
        TRY(node_trustees_follow(context)); /* one or two may be enough now */
        TRY(group_terms_upgraded(context));
        TRY(workflow_upgraded(context));
    }
    if (former < STATE_VERSION_8 && version >= STATE_VERSION_8) {
        TRY(correct_ballot_checks(context, !had_repairs));
        struct trustee_list named;
        TRY(trustees_named(context->transaction, &named));
        TRY(secrecy_follow_trustees(context, named.count > 0));
        TRY(former_members_begin(context));
    }
    if (version >= STATE_VERSION_8) {
        const struct notice notice = {.kind = NOTICE_UPGRADE, .by = author, .version = version};
        TRY(notice_add(context, &notice));
    }
    return event_cluster_upgraded(context, version);
}

enum conclave_code cluster_apply_upgrade(struct machine_context *context,
                                         const struct command *command)
{
    struct upgrade_body {
        uint64_t rules;
    } body = {0};
    static const struct codec_field fields[] = {
        {"rules", CODEC_U64, true, offsetof(struct upgrade_body, rules), STATE_VERSION_2,
         UINT32_MAX},
    };
    TRY(codec_decode_map(command->envelope->body, fields, 1, true, &body, &context->error));
    /* From version 8 on, a version that is reached already is no error, because the leader may have
     * raised it a moment earlier. */
    const uint32_t former = context->head.state_version;
    if (body.rules > former) {
        TRY(cluster_raise_version(context, command->envelope->author, (uint32_t)body.rules));
        TRY(raise_note_by_hand(context, former));
    } else if (context->head.state_version < STATE_VERSION_8) {
        return refuse(context, REFUSAL_VERSION_NOT_LATER, .got = body.rules,
                      .current = context->head.state_version);
    }
    if (context->head.state_version >= STATE_VERSION_8) {
        context->power_used[0] = '\0'; /* the notice of the raise is the only one */
    }
    context_set_result(context, "rules", context->head.state_version);
    return CONCLAVE_OK;
}

enum conclave_code cluster_set_reads(struct machine_context *context, enum cluster_reads reads)
{
    struct key key;
    key_begin(&key, KEY_CLUSTER);
    struct slice value;
    TRY(store_get_known(context->transaction, &key, &value));
    /* `reads` is the last byte of the record. Everything else stays as genesis set it. */
    struct buffer *record = &context->record;
    buffer_clear(record);
    encode_bytes(record, value.data, value.size);
    if (record->status != CONCLAVE_OK) {
        return record->status;
    }
    record->data[record->size - 1] = (uint8_t)reads;
    return store_put(context->transaction, &key, record);
}
