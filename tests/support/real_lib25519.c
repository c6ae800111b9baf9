/* See real_lib25519.h. */
#include "support/real_lib25519.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/auth/fast_verify.h"

void real_lib25519_start(void)
{
    const char *problem;
    enum fast_verify_state state = fast_verify_start(&problem);
    if (state == FAST_VERIFY_MISSING) {
        print_message("skipped: %s; run tools/setup --build\n", problem);
        skip();
    }
    if (state != FAST_VERIFY_ON) {
        fail_msg("%s", problem);
    }
}
