/* An implementation of net.h without sockets. The mesh of peers (net/peers*.c, frames, handshakes)
 * is the daemon's own code, and its connections are byte streams of the simulated world.
 *
 * sim_net.c defines the functions of net.h and the libuv functions that the mesh calls. The mesh's
 * timers never fire, because the simulator makes all connections. Programs link this file instead
 * of net.c, connection.c and listener.c.
 */
#ifndef TESTS_SIM_NET_H
#define TESTS_SIM_NET_H

#include "common/net/net.h"
#include "sim/sim.h"

struct net *sim_net_open(struct sim *sim);

/* Closes the net. All connections must be closed, and sim_net_run must have been called since. */
void sim_net_close(struct net *net);

/* Handles delayed events: the ends of connections, and deadlines. */
void sim_net_run(struct net *net);

/* Connects to the listener. The other side shows a certificate of the CA or none (NULL), which
 * matters only in worlds with certificates. *at is set to the connection, and to NULL when the
 * connection is gone. */
void sim_net_connect(struct net *net, const struct certificate *certificate,
                     struct net_connection **at);

/* Sends bytes from the other side, in pieces. */
void sim_net_send(struct net_connection *connection, struct slice bytes);

/* Returns everything that the node has sent on a connection. */
struct slice sim_net_heard(const struct net_connection *connection);

/* Forgets the pointer `at` of sim_net_connect. */
void sim_net_forget(struct net_connection *connection);

/* Closes a connection from the other side. */
void sim_net_hang_up(struct net_connection *connection);

#endif
