/* Judges the health of a node from its view, check by check. Pure functions.
 *
 * A node is alive if its event loop runs. It is ready if it can serve a linearizable read now: it
 * knows a leader, and its own last read was answered recently, which needs a majority. It is
 * degraded if it is ready but an operator should look at something.
 */
#ifndef MONITORING_HEALTH_H
#define MONITORING_HEALTH_H

#include "common/base/buffer.h"
#include "node/monitoring/http.h"

/* After HEALTH_STUCK_MS without an iteration the event loop counts as stuck, and after
 * HEALTH_DEAD_MS as dead. */
#define HEALTH_STUCK_MS 2000u
#define HEALTH_DEAD_MS  30000u

/* A log write that takes longer is reported as a hanging disk. */
#define HEALTH_WRITE_MS 2000u

/* The node is not ready if its own test read was last answered longer ago than this. */
#define HEALTH_READ_MS 1500u

/* How far log time may be ahead of the voters' clocks before that is reported. A leader with a
 * correct clock stays below this limit. */
#define HEALTH_LOG_AHEAD_MS 60000u

/* The node is degraded for this long before a certificate expires. */
#define HEALTH_CERTIFICATE_SOON_MS (7ull * 24u * 3600u * 1000u)

enum health {
    HEALTH_OK,
    HEALTH_DEGRADED,
    HEALTH_NOT_READY
};

/* Returns "ok", "degraded" or "not ready". */
const char *health_name(enum health health);

#define HEALTH_CHECKS     9u
#define HEALTH_TEXT_BYTES 160u
#define HEALTH_WHY_BYTES  (HEALTH_TEXT_BYTES + 16u)

struct health_check {
    const char *name;
    enum health health;
    char text[HEALTH_TEXT_BYTES];
};

struct health_report {
    enum health health; /* the worst of the checks */
    unsigned count;
    struct health_check checks[HEALTH_CHECKS];
};

void health_evaluate(const struct monitoring_view *view, uint64_t now_ms,
                     struct health_report *report);

/* Writes the first reason for the report's health, for example "leader: none is known, ...", or ""
 * if the node is healthy. */
void health_reason(const struct health_report *report, char text[HEALTH_WHY_BYTES]);

/* Returns false, with a reason, if the event loop no longer runs. */
bool health_alive(const struct monitoring_view *view, uint64_t now_ms,
                  char text[HEALTH_TEXT_BYTES]);

/* Writes one line. With `verbose`, writes a line for each check before it. */
void health_write(struct buffer *answer, const struct health_report *report, bool verbose);

#endif
