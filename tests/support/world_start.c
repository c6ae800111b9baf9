/* Starts nodes, and exchanges the state machine versions that their programs support, as the peers'
 * handshakes do. */
#include "common/base/state_version.h"
#include "support/world.h"

static uint32_t rules_of(const struct world_node *node)
{
    return node->state_version_max == 0 ? STATE_VERSION_MAX : node->state_version_max;
}

void world_greet(struct world *world, unsigned node)
{
    struct world_node *greeted = &world->nodes[node];
    for (unsigned other = 1; other <= world->config.node_count; other++) {
        struct world_node *peer = &world->nodes[other];
        if (peer->up && other != node) {
            replica_peer_runs(greeted->replica, other, rules_of(peer));
            replica_peer_runs(peer->replica, node, rules_of(greeted));
        }
    }
}

void world_start_all(struct world *world)
{
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        if (!world->nodes[id].up) {
            enum conclave_code rv = world_start(world, id);
            ASSERT(rv == CONCLAVE_OK);
        }
    }
}
