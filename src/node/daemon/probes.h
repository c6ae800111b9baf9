/* The HTTP server of a node: health probes and metrics. It runs from before the storage is opened
 * until the process ends. Otherwise a service manager would kill a node whose start takes long,
 * because its probes get no answer. */
#ifndef DAEMON_PROBES_H
#define DAEMON_PROBES_H

#include "node/daemon/config.h"
#include "node/monitoring/http.h"

struct probes {
    const struct config *config;
    struct monitoring_server *http; /* NULL: no address was set */
    struct monitoring_instruments instruments;
};

/* Starts the HTTP server, if an address is configured. Errors, with `error` set: BUSY, CONFIG,
 * BAD_VALUE (not an address of this machine, or not yet), IO, NO_MEMORY. */
enum conclave_code probes_open(const struct config *config, struct probes *probes,
                               struct settings_error *error) MUST_USE;

/* Reports the current step of the start to the probes, for example "reading the log". */
void probes_start(struct probes *probes, const char *step);

void probes_close(struct probes *probes);

#endif
