/* See process.h. */
#include "common/auth/process.h"

#include <sys/resource.h>

#include "common/base/portable.h"
#include "common/base/sanitized.h"

enum conclave_code auth_process_protect(void)
{
    const struct rlimit none = {0, 0};
    if (setrlimit(RLIMIT_CORE, &none) != 0) {
        return CONCLAVE_IO;
    }
    /* Linux ignores RLIMIT_CORE if it pipes core dumps to a handler, but obeys this flag. */
    if (!SANITIZED && !portable_forbid_dumps()) {
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}
