/* Generates the closed loop of load.h at a web gateway. Each client has an HTTP connection with
 * keep-alive and one pending request. Runs on the calling thread. */
#ifndef BENCH_GATEWAY_LOAD_H
#define BENCH_GATEWAY_LOAD_H

#include "load.h"

/* Runs the load as load_run does. `url` is the gateway's route: one that ends in /rpc gets the
 * whole requests, and any other only their commands. `ca_path` has the certificate for https.
 * Of `config`, only the connections, the requests and the times apply. */
void gateway_load_run(const char *url, const char *ca_path, const struct load_config *config,
                      struct load_result *result, void (*started)(void *context),
                      void (*ended)(void *context), void *context);

#endif
