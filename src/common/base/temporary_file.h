/* Files without a name, for data that is too large for memory. */
#ifndef BASE_TEMPORARY_FILE_H
#define BASE_TEMPORARY_FILE_H

#include <stdio.h>

#include "common/base/assert.h"

/* Returns TMPDIR, or else /var/tmp, because /tmp may be in memory. */
const char *temporary_file_directory(void);

/* Opens a new file in the temporary directory. The file disappears when it is closed. On failure
 * returns NULL with errno set. */
FILE *temporary_file_open(void) MUST_USE;

#endif
