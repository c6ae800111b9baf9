/* Handles a failed assertion: aborts, or jumps back to a guard (guard.h). */
#include "common/base/assert.h"

#include <poll.h>
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/guard.h"

#define ASSERT_WAIT_MS 1000

struct guard {
    jmp_buf jump;
    struct guard_failure *failure;
};

static thread_local struct guard *innermost;

enum conclave_code guard_run(enum conclave_code (*run)(void *context), void *context,
                             struct guard_failure *failure)
{
    struct guard *const outer = innermost;
    struct guard guard;
    guard.failure = failure;
    if (setjmp(guard.jump) != 0) {
        innermost = outer;
        return CONCLAVE_INTERNAL;
    }
    innermost = &guard;
    enum conclave_code code = run(context);
    innermost = outer;
    return code;
}

[[noreturn]] void assert_failed(const char *file, int line, const char *function, const char *what)
{
    /* A full pipe on standard error must not keep the process from aborting. */
    struct pollfd output = {.fd = STDERR_FILENO, .events = POLLOUT};
    if (poll(&output, 1, ASSERT_WAIT_MS) > 0) {
        fprintf(stderr, "%s:%d: %s: assertion failed: %s\n", file, line, function, what);
        fflush(stderr);
    }
    if (innermost != NULL) {
        const char *slash = strrchr(file, '/');
        *innermost->failure =
            (struct guard_failure){.file = slash == NULL ? file : slash + 1, .line = line};
        longjmp(innermost->jump, 1);
    }
    abort();
}
