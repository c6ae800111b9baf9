/* Runs a function so that a failed assertion in it ends only the function, not the process.
 *
 * The assertion jumps back to guard_run (longjmp). Whatever the function had allocated is lost, and
 * whatever it was changing is left half done. So guard only code that works in a transaction which
 * the caller then aborts, and limit how often it may fail. Guards may be nested, and each thread
 * has its own.
 */
#ifndef BASE_GUARD_H
#define BASE_GUARD_H

#include <conclave/codes.h>

#include "common/base/assert.h"

/* A failed assertion. */
struct guard_failure {
    const char *file; /* the source file's base name; NULL: no assertion has failed */
    int line;
};

/* Returns the result of `run`. If an assertion fails, sets `failure` and returns INTERNAL.
 * Otherwise `failure` is unchanged. */
enum conclave_code guard_run(enum conclave_code (*run)(void *context), void *context,
                             struct guard_failure *failure) MUST_USE;

#endif
