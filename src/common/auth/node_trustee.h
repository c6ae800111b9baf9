/* The id of the trustee that runs beside a node. It follows from the trustee's key, so a node
 * announces only that key, and a trustee keeps its id when its node is replaced. */
#ifndef AUTH_NODE_TRUSTEE_H
#define AUTH_NODE_TRUSTEE_H

#include <conclave/limits.h>

#include "common/auth/auth.h"

#define LIMIT_NODE_TRUSTEES 16u /* trustees that one node ever adds */

/* The only item of the list `trustees` if the trustees of later polls are those of the nodes. */
#define TRUSTEES_OF_NODES "nodes"

/* The only service that a host's trustee offers by host.serve: its key shares, for backups. */
#define TRUSTEE_SHARES_SERVICE "shares"

/* Writes an id such as "trustee-1a2b3c4d", which ends with the first four bytes of the key. */
void trustee_id_of_key(const uint8_t key[AUTH_PUBLIC_KEY_BYTES], char id[LIMIT_ID_BYTES + 1]);

#endif
