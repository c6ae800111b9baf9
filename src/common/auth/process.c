/* See process.h. */
#include "common/auth/process.h"

#include <sys/prctl.h>
#include <sys/resource.h>

#include "common/base/sanitized.h"

enum conclave_code auth_process_protect(void)
{
    const struct rlimit none = {0, 0};
    if (setrlimit(RLIMIT_CORE, &none) != 0) {
        return CONCLAVE_IO;
    }
    /* A core handler that reads from a pipe ignores the limit, but not this flag. */
    if (!SANITIZED && prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0) {
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}
