/* What the programs do differently if they come from the archive for any Linux (tools/archive).
 *
 * The archive bundles Debian's libraries, glibc among them. Its TOP/bin/NAME is a script that
 * starts the program through glibc's loader, TOP/lib/conclave/loader/NAME. So /proc/self/exe names
 * the loader, and the libraries look for their data where only Debian has it. Variables could
 * correct that, but ssh, agents and other child processes would inherit them. */
#ifndef BASE_BUNDLE_H
#define BASE_BUNDLE_H

#include "common/base/assert.h"

/* Finds out whether this program comes from the archive, and then makes iconv use the archive's
 * converters. Call it before any thread starts. In any other program, the functions below return
 * NULL and change nothing. */
void bundle_start(void);

/* Returns TOP/bin. */
const char *bundle_programs(void);

/* Returns the file with the CAs of this system, or NULL if it has none in a known place. */
const char *bundle_system_cas(void);

/* Between these calls, setlocale and newlocale find the archive's locale C.UTF-8. The first
 * returns the argument for the second. They change the environment, so are not thread-safe. */
char *bundle_locale_begin(void) MUST_USE;
void bundle_locale_end(char *earlier);

#endif
