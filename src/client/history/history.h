/* Notices, before a client sends a command, that a cluster has lost or changed its history.
 * docs/reference/RECORD.md, "Forks", is the contract.
 *
 * A client remembers the newest final checkpoint of each cluster id. It keeps it as a receipt,
 * usually of the genesis command, because a receipt can be verified without any other file. Only
 * verified checkpoints are remembered, so a single node cannot make a client distrust the others.
 *
 * The happy path is: `hello` names the cluster -> get the node's checkpoint if it is newer -> the
 * node proves that its tree continues the remembered checkpoint, and that of the newest stored
 * receipt -> remember the node's checkpoint. These reads are stale, so they need no leader. If the
 * proof fails, the node may only be lagging, so the check is repeated after a linearizable read. If
 * it fails again, the evidence is stored, and the command is not sent to the node. A node that
 * permanently refuses these reads, for example to a non-member, cannot be checked, and the command
 * is sent anyway. */
#ifndef HISTORY_HISTORY_H
#define HISTORY_HISTORY_H

#include <conclave/client.h>

#include "common/base/assert.h"

struct history_options {
    /* The directory that has a subdirectory for each cluster. The text is copied. NULL: nothing is
     * stored. */
    const char *root;
    const uint8_t *chair_key; /* as for audit_receipt_open_with */
    /* Reports a problem that does not stop the command. Called by the thread of the client. */
    void (*warn)(void *context, const char *message);
    void *context;
};

struct history;

/* Returns NO_MEMORY, TOO_LARGE (the path) or OK. */
enum conclave_code history_open(const struct history_options *options, struct history **history)
    MUST_USE;
void history_close(struct history *history);

/* Makes the client's commands fail with FORK if the cluster contradicts `history`. Clients on
 * several threads may share a history, which must outlive them. */
void history_guard(struct history *history, struct conclave_client *client);

/* Like history_guard, but with a history that the client owns. Fails as history_open does. */
enum conclave_code history_guard_own(const struct history_options *options,
                                     struct conclave_client *client) MUST_USE;

/* Checks a node of a guarded client now, and remembers its checkpoint. Fails with FORK, or as
 * conclave_query does. */
enum conclave_code history_refresh(struct conclave_client *client) MUST_USE;

#endif
