/* The queries `cluster.get` and `request`. */
#include "common/codec/reply.h"
#include "common/schema/record.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/logo.h"
#include "governance/cluster/node.h"
#include "governance/cluster/replacement.h"
#include "governance/cluster/hosting.h"
#include "governance/group/group_record.h"
#include "governance/group/power.h"
#include "governance/member/author.h"
#include "governance/member/invitation.h"
#include "governance/query/query_member.h"
#include "governance/state/constitution.h"
#include "governance/state/head.h"
#include "governance/state/outage.h"
#include "governance/state/query.h"
#include "governance/state/replies.h"
#include "governance/trustee/trustee.h"

/* Writes the current nodes, including changes since genesis. */
static void write_nodes(struct buffer *answer, const struct node_list *list)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        count += list->nodes[i].role != NODE_REMOVED;
    }
    codec_write_text(answer, "nodes");
    codec_write_array(answer, count);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct node_record *node = &list->nodes[i];
        if (node->role == NODE_REMOVED) {
            continue;
        }
        codec_write_array(answer, 4);
        codec_write_u64(answer, node->id);
        codec_write_string(answer, node->peer);
        codec_write_string(answer, node->client);
        if (node->key.size > 0) {
            codec_write_bytes(answer, node->key);
        } else {
            codec_write_nil(answer);
        }
    }
}

/* Writes the former clusters of a restored cluster, or nil. */
static enum conclave_code write_restored(const struct query *query,
                                         const struct cluster_record *cluster,
                                         const struct restore_record *restored)
{
    struct buffer *answer = query->answer;
    struct outage outage;
    codec_write_text(answer, "restored");
    if (restored->count == 0) {
        codec_write_nil(answer);
        return CONCLAVE_OK;
    }
    TRY(outage_latest(query->transaction, &outage));
    struct codec_map map = codec_map_begin(answer);
    pair_u64(answer, "index", restored->index);
    codec_write_text(answer, "clusters");
    codec_write_array(answer, restored->count);
    for (uint32_t i = 0; i < restored->count; i++) {
        codec_write_bytes(answer, slice_of(restored->clusters[i], ENVELOPE_CLUSTER_BYTES));
    }
    pair_string(answer, "by", cluster->chair);
    if (outage.index != 0) {
        TRY(outage_write(query, &outage, answer));
    } else { /* older releases sign the backup's last time as `created` */
        pair_u64(answer, "lost_from", cluster->created_ms);
    }
    if (restored->recovered) {
        codec_write_text(answer, "recovery");
        struct codec_map recovery_map = codec_map_begin(answer);
        pair_u64(answer, "node", restored->recovered_node);
        pair_u64(answer, "decided", restored->decided_index);
        pair_u64(answer, "signed", restored->signed_leaves);
        codec_map_end(recovery_map);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

/* `hello` repeats this for members who have no key to read with, so it names no person. */
static enum conclave_code write_way_back(const struct query *query,
                                         const struct constitution *constitution)
{
    struct labels officers, renewers;
    TRY(power_groups(query->transaction, POWER_RECOVER, slice_of("", 0), &officers));
    TRY(power_groups(query->transaction, POWER_MEMBERSHIP, slice_of("", 0), &renewers));
    codec_write_text(query->answer, "way_back");
    struct codec_map map = codec_map_begin(query->answer);
    codec_write_text(query->answer, "titles");
    codec_write_array(query->answer, officers.count);
    for (uint32_t i = 0; i < officers.count; i++) {
        struct group group;
        enum conclave_code code = group_load(query->transaction, officers.items[i], &group);
        if (store_failed(code)) {
            return code;
        }
        bool has_title = code == CONCLAVE_OK && group.title[0] != '\0';
        codec_write_string(query->answer,
                           has_title ? slice_of_text(group.title) : officers.items[i]);
    }
    pair_u64(query->answer, "officers", constitution->recovery_officers);
    pair_u64(query->answer, "wait_ms", constitution->recovery_wait_ms);
    pair_bool(query->answer, "renews", renewers.count > 0);
    codec_map_end(map);
    return CONCLAVE_OK;
}

static enum conclave_code write_constitution(const struct query *query)
{
    struct constitution constitution;
    enum conclave_code code = constitution_load(query->transaction, 0, &constitution);
    codec_write_text(query->answer, "constitution");
    if (code != CONCLAVE_OK) {
        codec_write_nil(query->answer);
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct codec_map map = codec_map_begin(query->answer);
    pair_u64(query->answer, "version", constitution.version);
    pair_bytes(query->answer, "sha256", slice_of(constitution.sha256, sizeof constitution.sha256));
    pair_string(query->answer, "title", constitution.title);
    codec_map_end(map);
    return write_way_back(query, &constitution);
}

enum conclave_code query_cluster_get(const struct query *query)
{
    struct cluster_record cluster;
    struct machine_head head;
    enum conclave_code code = cluster_load(query->transaction, &cluster);
    if (code == CONCLAVE_NOT_FOUND) {
        return query_refuse(query, code, "the cluster has no genesis yet");
    }
    TRY(code);
    TRY(head_load(query->transaction, &head));
    struct node_list nodes;
    TRY(node_list_load(query->transaction, &nodes));
    struct replacement_record replacement = {.auto_replace_s = 0};
    TRY(replacement_load(query->transaction, &replacement));
    uint64_t archive_before = 0;
    TRY(cluster_archive_before(query->transaction, &archive_before));
    struct joining joining = {0};
    TRY(joining_load(query->transaction, &joining));
    struct restore_record restored = {.count = 0};
    code = restore_load(query->transaction, &restored);
    code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    struct logo logo;
    TRY(code);
    TRY(logo_load_shown(query, &logo));
    struct member off_by = {0};
    if (joining_needs_second_chair(&joining, &head)) {
        TRY(member_load(query->transaction, joining.off_by, &off_by));
    }
    uint32_t trustees = 0;
    TRY(trustees_added(query->transaction, &trustees));
    struct buffer *answer = query->answer;
    query_begin(query);
    pair_string(answer, "name", cluster.name);
    if (logo.picture.size > 0) {
        pair_bytes(answer, "logo", slice_of(logo.sha256, sizeof logo.sha256));
    }
    TRY(hosting_write(query->transaction, answer));
    pair_bytes(answer, "cluster", slice_of(cluster.id, ENVELOPE_CLUSTER_BYTES));
    pair_u64(answer, "created", cluster.created_ms);
    pair_string(answer, "chair", cluster.chair);
    pair_text(answer, "reads", cluster_reads_name(cluster.reads));
    pair_u64(answer, "auto_replace_s", replacement.auto_replace_s);
    pair_text(answer, "ballot_checks", cluster_ballot_checks_name(&head));
    pair_bool(answer, "confirm_joins", joining.confirm);
    if (off_by.number != 0) {
        pair_string(answer, "confirm_joins_off_by", off_by.id);
    }
    pair_u64(answer, "archive_before", archive_before);
    write_nodes(answer, &nodes);
    TRY(write_restored(query, &cluster, &restored));
    pair_bytes(answer, "digest", query->digest);
    pair_u64(answer, "time", head.time_ms);
    pair_u64(answer, "rules", head.state_version);
    codec_write_text(answer, "counts");
    struct codec_map map = codec_map_begin(answer);
    pair_u64(answer, "members", head.members - trustees);
    pair_u64(answer, "invited", joining.invited);
    pair_u64(answer, "proposals", head.proposals);
    pair_u64(answer, "polls", head.polls);
    pair_u64(answer, "ballots", head.ballots);
    pair_u64(answer, "commands", head.commands);
    pair_u64(answer, "refused", head.refused);
    pair_u64(answer, "seats_taken", replacement.taken);
    codec_map_end(map);
    codec_write_text(answer, "notices");
    struct codec_map notices_map = codec_map_begin(answer);
    pair_u64(answer, "found", head.internal_commands);
    pair_u64(answer, "ignored", head.internal_commands_ignored);
    codec_map_end(notices_map);
    return write_constitution(query);
}

/* Returns whether the table of replies would have the reply to a command with this nonce, if the
 * command had been decided.
 *
 * A nonce starts with the time at which it was made, and the table reaches back 25 hours. If a
 * nonce does not start with a plausible time, or may be from before log time was set back, its age
 * is unknown. Then the table is conclusive only if it never dropped a reply. */
static bool table_reaches(const struct machine_head *head, struct slice nonce)
{
    uint64_t made_ms = load_be64(nonce.data);
    if (made_ms + LIMIT_NOT_AFTER_AHEAD_MS < head->time_ms &&
        made_ms <= UINT64_MAX - LIMIT_NOT_AFTER_AHEAD_MS) {
        return false;
    }
    bool is_time = made_ms <= UINT64_MAX / 2 && made_ms <= head->time_ms + LIMIT_NOT_AFTER_AHEAD_MS;
    bool is_new = made_ms > head->epoch_until_ms || cluster_time_has_epoch(head, nonce);
    return (is_time && is_new) || head->replies_dropped == 0;
}

enum conclave_code query_request(const struct query *query)
{
    struct request_params params;
    TRY(query_decode(query, &params));
    if (params.nonce.size != ENVELOPE_NONCE_BYTES) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "nonce has %zu bytes, not %u",
                            params.nonce.size, ENVELOPE_NONCE_BYTES);
    }
    struct machine_head head;
    TRY(head_load(query->transaction, &head));
    uint32_t author = 0;
    struct stored_reply reply;
    enum conclave_code code = CONCLAVE_OK;
    if (!slice_is_text(params.author, NODE_AUTHOR)) {
        code = query_member_number(query, params.author, &author); /* refuses an unknown author */
    }
    if (code == CONCLAVE_OK) {
        code = author_reply_load(query->transaction, params.author, params.nonce, &reply);
    }
    if (code == CONCLAVE_OK) {
        query_begin(query);
        pair_text(query->answer, "state", "committed");
        codec_write_text(query->answer, "reply");
        (void)reply_write_answer(query->answer, reply.packed);
        return CONCLAVE_OK;
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    query_begin(query);
    pair_text(query->answer, "state", table_reaches(&head, params.nonce) ? "absent" : "unknown");
    return CONCLAVE_OK;
}
