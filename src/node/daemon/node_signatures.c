/* Connects the RPC server and the replica with the threads that verify signatures (verifier.h) and
 * proofs (proof_thread.h), and saves how far the log has been checked (checked_file.h). */
#include "node/daemon/node_internal.h"

#define CHECKED_SAVE_MS 10000u

static void on_verified_for_rpc(void *context, struct auth_verification *verification)
{
    struct node *node = context;
    replica_note_signature(node->replica, verification);
    rpc_verified(node->rpc, verification);
}

static void on_verified_for_replica(void *context, struct auth_verification *verification)
{
    replica_verified(((struct node *)context)->replica, verification);
}

static void on_proofs_checked(void *context, struct proof_check *check)
{
    rpc_proofs_checked(((struct node *)context)->rpc, check);
}

enum conclave_code node_open_signatures(struct node *node)
{
    unsigned workers = node->config->workers;
    checked_file_open(&node->checked_file, settings_text(&node->config->settings, SETTING_DATA_DIR),
                      &node->storage.identity);
    TRY(verifier_open(&node->loop, workers, on_verified_for_rpc, node, &node->verifier));
    TRY(proof_thread_open(&node->proof_thread, &node->loop, on_proofs_checked, node));
    return verifier_open(&node->loop, workers, on_verified_for_replica, node,
                         &node->replica_verifier);
}

void node_verify_for_rpc(void *context, struct auth_verification *verification)
{
    verifier_add(((struct node *)context)->verifier, verification);
}

void node_verify_for_replica(void *context, struct auth_verification *verification)
{
    verifier_add(((struct node *)context)->replica_verifier, verification);
}

void node_check_proofs(void *context, struct proof_check *check)
{
    proof_thread_start(&((struct node *)context)->proof_thread, check);
}

static void run_replica_verifier(struct node *node)
{
    while (verifier_run(node->replica_verifier)) {
        /* A single signature was verified directly. If it failed, the author's next key is queued
         * now. */
    }
}

void node_run_signatures(struct node *node)
{
    rpc_run(node->rpc);
    while (verifier_run(node->verifier)) {
        /* A single signature was verified directly, so continue its request now. That may queue
         * another signature. */
        rpc_run(node->rpc);
    }
    run_replica_verifier(node);
    replica_end_iteration(node->replica);
    run_replica_verifier(node);
    if (uv_now(&node->loop) - node->checked_saved_ms >= CHECKED_SAVE_MS) {
        node->checked_saved_ms = uv_now(&node->loop);
        checked_file_save(&node->checked_file, &node->loop, replica_checked(node->replica));
    }
}

void node_close_signatures(struct node *node)
{
    if (node->replica != NULL) {
        checked_file_save(&node->checked_file, NULL, replica_checked(node->replica));
    }
    if (node->verifier != NULL) {
        verifier_close(node->verifier);
    }
    if (node->replica_verifier != NULL) {
        verifier_close(node->replica_verifier);
    }
}
