/* Runs an event loop until a condition holds or a time limit is over. */
#ifndef TESTS_SUPPORT_LOOP_H
#define TESTS_SUPPORT_LOOP_H

#include <uv.h>

/* Runs `loop` until `condition(context)` holds. Returns false after `timeout_ms`. */
bool loop_run_until(uv_loop_t *loop, bool (*condition)(void *context), void *context,
                    uint64_t timeout_ms);

/* Closes the loop, which must have no open handles. */
void loop_finish(uv_loop_t *loop);

/* Returns a blocking socket connected to `address`, or -1. */
int loop_connect(const char *address);

/* Writes an unused local address. Each test process has its own loopback address and uses each port
 * once, so that no other test can take it. */
void loop_free_address(char *text, size_t size);

#endif
