/* Monitors the node. It periodically sends itself a linearizable read, which succeeds only while a
 * majority is reachable. It also publishes a view of the node for the HTTP thread. */
#ifndef DAEMON_MONITORING_H
#define DAEMON_MONITORING_H

#include "node/daemon/settings.h"
#include "node/monitoring/health.h"

struct node;

struct monitoring {
    bool asking;             /* a read is in progress */
    bool awaits_leader;      /* the last read was refused, because no leader was known */
    bool answer_unpublished; /* a read was answered after the last view */
    /* monotonic times of the last read and the last view; 0: none yet */
    uint64_t asked_ms, published_ms;
    bool read_known;
    uint64_t read_ok_ms;
};

/* The token of the node's own reads. The RPC server counts its tokens up from 1. */
#define MONITORING_TOKEN UINT64_MAX

/* Starts monitoring. The replica and the RPC server must be open. */
void monitoring_serve(struct node *node);

/* Call monitoring_update in each iteration of the event loop. monitoring_deadline_ms returns when
 * the next one is due. */
void monitoring_update(struct node *node);
uint64_t monitoring_deadline_ms(const struct node *node);

/* Receives the result of the node's own read. */
void monitoring_readable(struct node *node, enum conclave_code code);

/* Fills in the current health of the node. */
void monitoring_report(struct node *node, struct health_report *report);

#endif
