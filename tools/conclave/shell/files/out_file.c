/* See out_file.h. */
#include "shell/files/out_file.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/whole_file.h"
#include "shell/files/kept_file.h"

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

/* Checks that the path can be replaced, and finds the mode for the file. Returns 0 or the exit
 * status. */
static int find_mode(struct cli *cli, const char *path, mode_t *mode)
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
    *mode = exists ? file.st_mode & 0777u : MODE_NEW;
    return 0;
}

static int fail_writing(struct cli *cli, const char *path)
{
    return cli_error(cli, errno == ENOSPC ? CONCLAVE_DISK_FULL : CONCLAVE_IO, "",
                     "%s cannot be written: %s", path, strerror(errno));
}

int out_file_write(struct cli *cli, const char *path, struct slice text, bool *changed)
{
    mode_t mode = 0;
    TRY(find_mode(cli, path, &mode));
    if (changed != NULL) {
        *changed = !has_contents(path, text);
        if (!*changed) {
            return 0;
        }
    }
    return whole_file_write(path, text, mode, WHOLE_FILE_REPLACE) ? 0 : fail_writing(cli, path);
}

int out_file_stream(struct cli *cli, const char *path, bool (*write)(FILE *stream, void *context),
                    void *context)
{
    mode_t mode = 0;
    TRY(find_mode(cli, path, &mode));
    struct whole_file file;
    int fd = whole_file_open(&file, path, mode) ? dup(file.fd) : -1;
    FILE *stream = fd < 0 ? NULL : fdopen(fd, "w");
    bool is_complete = stream != NULL && write(stream, context);
    int status = 0;
    if (stream == NULL || ferror(stream) || fflush(stream) != 0 ||
        (is_complete && !whole_file_commit(&file, WHOLE_FILE_REPLACE))) {
        status = fail_writing(cli, path);
    } else if (!is_complete) {
        status = cli_no_memory(cli);
    }
    if (stream != NULL) {
        (void)fclose(stream); /* it was flushed above */
    } else if (fd >= 0) {
        (void)close(fd);
    }
    whole_file_close(&file);
    return status;
}
