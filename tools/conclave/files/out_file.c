/* See out_file.h. */
#include "files/out_file.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/whole_file.h"
#include "files/kept_file.h"

/* Mode of a new file: readable by all, so that a web server can serve it. */
#define MODE_NEW 0644u

static bool has_contents(const char *path, struct slice text)
{
    struct buffer old;
    buffer_init(&old, text.size + 1);
    bool has = kept_file_read(path, &old) == CONCLAVE_OK && slice_equal(buffer_slice(&old), text);
    buffer_close(&old);
    return has;
}

int out_file_write(struct cli *cli, const char *path, struct slice text, bool *changed)
{
    ASSERT(cli != NULL && path != NULL);
    struct stat file;
    bool exists = stat(path, &file) == 0;
    if (!exists && errno != ENOENT) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be read: %s", path, strerror(errno));
    }
    if (exists && !S_ISREG(file.st_mode)) {
        return cli_usage(cli, "%s: not a regular file", path);
    }
    if (changed != NULL) {
        *changed = !exists || !has_contents(path, text);
        if (!*changed) {
            return 0;
        }
    }
    if (!whole_file_write(path, text, exists ? file.st_mode & 0777u : MODE_NEW,
                          WHOLE_FILE_REPLACE)) {
        return cli_error(cli, errno == ENOSPC ? CONCLAVE_DISK_FULL : CONCLAVE_IO, "",
                         "%s cannot be written: %s", path, strerror(errno));
    }
    return 0;
}
