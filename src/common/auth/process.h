/* Protects the secrets in a process's memory. */
#ifndef AUTH_PROCESS_H
#define AUTH_PROCESS_H

#include <conclave/codes.h>

#include "common/base/assert.h"

/* Disables core dumps, and tracing by other processes of the same user. Call it first in the main
 * of every program that holds keys. Errors: IO. Builds with a sanitizer only disable core dumps,
 * because the leak checker uses tracing. */
enum conclave_code auth_process_protect(void) MUST_USE;

#endif
