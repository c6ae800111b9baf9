/* The two ports of a running node: the peer port and the client port. Both use the daemon's own
 * code over byte streams of the simulated world.
 *
 * If the peer port accepts a message from a connection that is not a member's, I7 is broken.
 */
#ifndef TESTS_SIM_DOOR_H
#define TESTS_SIM_DOOR_H

#include "sim/sim.h"

/* Base of the tokens of the RPC server's requests, which tells them from those of sim_submit. */
#define SIM_DOOR_TOKENS (UINT64_C(1) << 40)

struct net;
struct certificate;
struct disk_shown;

/* Describes a node's current disk as its handshake does. */
void sim_door_show_disk(const struct sim_node *node, struct disk_shown *disk);

/* Returns the disk with which another node was last admitted. Returns false if there was none. */
bool sim_door_knows_disk(const struct sim_door *door, unsigned node, struct disk_shown *disk);

/* Open the ports together with the node's replica, and close them before it. */
void sim_door_open(struct sim_node *node);
void sim_door_close(struct sim_node *node);

/* Pass the replica's answers and events to the RPC server. sim_door_run then does the RPC server's
 * and the mesh's remaining work after each event. */
void sim_door_decided(struct sim_door *door, uint64_t token, enum conclave_code code,
                      struct slice reply);
void sim_door_readable(struct sim_door *door, uint64_t token, enum conclave_code code);
void sim_door_event(struct sim_door *door, struct slice event);
void sim_door_run(struct sim_door *door);

/* Delivers a message as a frame on the connection that node `from` has made. `broken` ends the
 * connection in the middle of the frame. */
void sim_door_deliver(struct sim_door *door, unsigned from, struct slice message, bool broken);

/* Called when a node has a new disk: closes its connections, so that it sends a new handshake. */
void sim_door_other_disk(struct sim *sim, unsigned node);

/* Connects a stranger to the peer port and sends `bytes`. It shows a certificate of the CA or none
 * (NULL). With `stays` the connection then stays open and silent. */
void sim_door_stranger(struct sim_door *door, const struct certificate *certificate,
                       struct slice bytes, bool stays);

/* Connects a client. Returns the connection's number, or 0 if the node accepts no more clients. The
 * answers may come in later events. */
uint64_t sim_door_call(struct sim_door *door);
void sim_door_say(struct sim_door *door, uint64_t caller, struct slice bytes);
struct slice sim_door_heard(const struct sim_door *door, uint64_t caller);
bool sim_door_has(const struct sim_door *door, uint64_t caller);
void sim_door_hang_up(struct sim_door *door, uint64_t caller);

#endif
