/* See temporary_file.h. */
#include "common/base/temporary_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

const char *temporary_file_directory(void)
{
    const char *directory = getenv("TMPDIR");
    return directory == NULL || directory[0] == '\0' ? "/var/tmp" : directory;
}

FILE *temporary_file_open(void)
{
    char path[PATH_MAX];
    if (snprintf(path, sizeof path, "%s/conclave-XXXXXX", temporary_file_directory()) >= PATH_MAX) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    int fd = mkostemp(path, O_CLOEXEC);
    if (fd < 0) {
        return NULL;
    }
    FILE *file = unlink(path) == 0 ? fdopen(fd, "w+b") : NULL;
    if (file == NULL) {
        int error = errno;
        /* cppcheck-suppress doubleFree ; a failed fdopen leaves the file open */
        (void)close(fd);
        errno = error;
    }
    return file;
}
