/* Verifies signatures on threads. Requests are collected during an iteration of the event loop, and
 * then passed on in batches. */
#ifndef DAEMON_VERIFIER_H
#define DAEMON_VERIFIER_H

#include <uv.h>

#include "common/auth/verification.h"

struct verifier;

/* `done` is called on the event loop for each verification, with `valid` set. Errors: NO_MEMORY. */
enum conclave_code verifier_open(uv_loop_t *loop, unsigned workers,
                                 void (*done)(void *context,
                                              struct auth_verification *verification),
                                 void *context, struct verifier **verifier) MUST_USE;

/* verifier_add queues a verification, and verifier_run starts the queued ones. If only one is
 * queued and the threads are idle, verifier_run verifies it directly, calls `done`, and returns
 * true. */
void verifier_add(struct verifier *verifier, struct auth_verification *verification);
bool verifier_run(struct verifier *verifier);

bool verifier_busy(const struct verifier *verifier);

/* Frees the verifier. No verification may be in progress. */
void verifier_close(struct verifier *verifier);

#endif
