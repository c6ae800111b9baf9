/* Assertions that also run in release builds.
 *
 * They check arguments and invariants, never data from outside, which needs an error instead.
 */
#ifndef BASE_ASSERT_H
#define BASE_ASSERT_H

#include "common/base/try.h"

/* Prints the place and the condition to standard error, and aborts. */
[[noreturn]] void assert_failed(const char *file, int line, const char *function, const char *what);

#define ASSERT(condition)                                            \
    do {                                                             \
        if (__builtin_expect(!(condition), 0)) {                     \
            assert_failed(__FILE__, __LINE__, __func__, #condition); \
        }                                                            \
    } while (0)

#define UNREACHABLE(what) assert_failed(__FILE__, __LINE__, __func__, "unreachable: " what)

#endif
