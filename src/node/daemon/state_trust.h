/* Decides whether the state on disk can be trusted after a restart.
 *
 * Each transaction of the state's LMDB is synced, so it is whole after any crash. The file TRUST in
 * the state's directory says so with the word "clean", and names the node. Without that word, or
 * with another node, the state is deleted, and rebuilt from the log. The file is removed when the
 * state turns out to be damaged.
 *
 * Releases before state machine version 6 do not sync their state. They replace the word while they
 * run, and write it again after a clean stop, without a node. So each release can follow each
 * other. */
#ifndef DAEMON_STATE_TRUST_H
#define DAEMON_STATE_TRUST_H

#include "common/kv/kv.h"

/* Returns true if the state can be trusted. */
bool state_trust_holds(const char *directory, uint64_t node_id) MUST_USE;

/* Opens the state. Replaces one that is not trusted, or is damaged, by an empty one. Errors are
 * those of kv_lmdb_open. */
enum conclave_code state_trust_open(const char *directory, uint64_t node_id, struct kv **kv)
    MUST_USE;

/* Deletes the state, and sets `wiped` if there was one. Errors: IO. */
enum conclave_code state_trust_wipe(const char *directory, bool *wiped) MUST_USE;

/* Records that the state is wrong. The next state_trust_open deletes it. Errors: IO. */
enum conclave_code state_trust_withdraw(const char *directory) MUST_USE;

#endif
