/* See real_lib25519.h. */
#include "support/real_lib25519.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <dlfcn.h>
#include <unistd.h>
#include <conclave_source_dir.h>

#include "common/auth/fast_verify.h"

#define UNPACKED CONCLAVE_SOURCE_DIR "/build/servers/lib25519/"

void real_lib25519_start(void)
{
    /* Once a library is loaded by its path, the loader also finds it by its name. */
    if (access(UNPACKED "lib25519.so.1", F_OK) == 0) {
        assert_non_null(dlopen(UNPACKED "librandombytes-kernel.so.1", RTLD_NOW));
        assert_non_null(dlopen(UNPACKED "lib25519.so.1", RTLD_NOW));
    }
    const char *problem;
    enum fast_verify_state state = fast_verify_start(&problem);
    if (state == FAST_VERIFY_MISSING) {
        print_message("skipped: %s; run tools/setup --tests\n", problem);
        skip();
    }
    if (state != FAST_VERIFY_ON) {
        fail_msg("%s", problem);
    }
}
