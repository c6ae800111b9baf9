/* See old_cluster.h. */
#include "client/library/old_cluster.h"

#include <inttypes.h>
#include <stdio.h>

#include "client/library/client.h"
#include "common/base/state_version.h"

static constexpr uint64_t OLDEST_KNOWN = STATE_VERSION_7;

bool old_cluster_explain(uint64_t version, char message[OLD_CLUSTER_MESSAGE_BYTES])
{
    message[0] = '\0';
    if (version >= OLDEST_KNOWN) {
        return false;
    }
    (void)snprintf(message, OLD_CLUSTER_MESSAGE_BYTES,
                   "the cluster is at state machine version %" PRIu64 ", and must be raised to "
                   "%" PRIu64 " or later first: `conclave status` shows what the raise waits for",
                   version == 0 ? STATE_VERSION_2 : version, OLDEST_KNOWN);
    return true;
}

/* Stores the version that the answer to `method` has. */
static enum conclave_code ask_version(struct conclave_client *client, const char *method,
                                      uint64_t deadline_ms)
{
    static const struct codec_field field = {"rules", CODEC_U64, false, 0, 0, 0};
    const struct client_call call = {
        .method = method, .params = client_no_params, .deadline_ms = deadline_ms};
    struct slice answer;
    struct codec_tree tree;
    struct codec_error error;
    TRY(client_run(client, &call, &answer));
    enum conclave_code code = codec_parse(&tree, answer);
    if (code == CONCLAVE_OK) {
        code = codec_decode_map(&tree.root, &field, 1, false, &client->state_version, &error);
        codec_tree_close(&tree);
    }
    if (code != CONCLAVE_OK) {
        return client_fail(client, code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_INTERNAL, nullptr,
                           "the node's state machine version was not understood");
    }
    return CONCLAVE_OK;
}

/* Finds the version after `hello`. Sends nothing if that has shown a known one. */
static enum conclave_code find_version(struct conclave_client *client, uint64_t deadline_ms)
{
    if (client->state_version == 0) { /* release 1.1.0 has no version in `hello` */
        TRY(ask_version(client, "status", deadline_ms));
    }
    if (client->state_version >= OLDEST_KNOWN) {
        return CONCLAVE_OK;
    }
    /* The node may only be catching up, so a refusal needs a linearizable read. */
    return ask_version(client, "cluster.get", deadline_ms);
}

enum conclave_code old_cluster_check(struct conclave_client *client, uint64_t deadline_ms)
{
    if (client->accepts_old_cluster || client->state_version >= OLDEST_KNOWN) {
        return CONCLAVE_OK;
    }
    TRY(client_confirm_cluster(client, deadline_ms));
    if (!client->cluster_known) {
        TRY(ask_version(client, "hello", deadline_ms));
    }
    enum conclave_code code = find_version(client, deadline_ms);
    if (conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_PROOF_NEEDED)) {
        client_clear_failure(client); /* this user may not read, so the cluster decides */
        return CONCLAVE_OK;
    }
    TRY(code);
    char message[OLD_CLUSTER_MESSAGE_BYTES];
    if (old_cluster_explain(client->state_version, message)) {
        return client_fail(client, CONCLAVE_NOT_SUPPORTED, nullptr, message);
    }
    return CONCLAVE_OK;
}

enum conclave_code old_cluster_reaches(struct conclave_client *client, uint64_t version,
                                       bool *is_reached)
{
    const uint64_t deadline_ms = client_now_ms() + client->timeout_ms;
    TRY(client_need_time(client, deadline_ms));
    if (client->state_version < version) {
        TRY(ask_version(client, "hello", deadline_ms));
    }
    *is_reached = client->state_version >= version;
    return CONCLAVE_OK;
}

void old_cluster_accept(struct conclave_client *client)
{
    client->accepts_old_cluster = true;
}
