/* What the tests of halting share: commands in JSON, the halt of a virtual cluster, and the checks
 * after it. */
#ifndef TESTS_UNIT_SUPPORT_HALT_WORLD_H
#define TESTS_UNIT_SUPPORT_HALT_WORLD_H

#include "support/world.h"

#define HALT_TIMEOUT_MS 20000u

struct replica_status halt_status(struct world *world, unsigned node);

/* Signs a command whose body is JSON with single quotes, and sends it to a node. Returns the token
 * for world_await. */
uint64_t halt_send(struct world *world, unsigned node, struct actor *author, const char *kind,
                   const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Returns the name of the code in the token's reply, or else that of its error. */
const char *halt_result(struct world *world, uint64_t token);

/* Sends the chair's cluster.set-aside for a place to a node. Returns the token. */
uint64_t halt_set_aside(struct world *world, unsigned node, struct replica_place place);

/* Runs until the node is halted, and returns where. */
struct replica_place halt_await(struct world *world, unsigned node);

/* Runs until all nodes are up, have applied the same log and have a final checkpoint over all of
 * it. Expects equal digests and roots, and no node that is halted or quarantined. */
void halt_expect_equal(struct world *world);

/* Gives what the node's log.read returns to an auditor, which must find no fault, and compute the
 * node's digest and root. */
void halt_expect_audit(struct world *world, unsigned node);

#endif
