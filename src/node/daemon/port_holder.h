/* Finds the process that already listens on an address. */
#ifndef DAEMON_PORT_HOLDER_H
#define DAEMON_PORT_HOLDER_H

#include "common/base/assert.h"

/* Returns the pid of the process that listens on `address` ("127.0.0.1:7101"), or on its port at
 * all addresses. Returns 0 if the process cannot be found, for example because it belongs to
 * another user. */
long port_holder_find(const char *address) MUST_USE;

#endif
