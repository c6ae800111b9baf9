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
    /* The kernel ignores RLIMIT_CORE if it pipes core dumps to a handler, but obeys this flag. */
    if (!SANITIZED && prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0) {
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}
