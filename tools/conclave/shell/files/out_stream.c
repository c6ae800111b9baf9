/* See out_stream.h. */
#include "shell/files/out_stream.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/portable.h"

/* The limit of unsynced data. An fsync of a node on the same disk may have to wait for this
 * much. */
#define SYNC_BYTES (1024u * 1024u)
/* A replaced file is freed in steps of this size. */
#define FREE_BYTES (4 * 1024 * 1024)

/* --- Signals, for file systems on which the unfinished file has a name --- */

static const int ending[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGXFSZ};
#define ENDING_COUNT (sizeof ending / sizeof ending[0])

/* The file that a signal removes; "": no handlers are installed. */
static char unfinished[PATH_MAX];
static struct sigaction actions_before[ENDING_COUNT];

static void on_ending(int number)
{
    (void)unlink(unfinished);
    (void)raise(number); /* SA_RESETHAND has restored the default action */
}

static void catch_signals(const char temporary[PATH_MAX])
{
    const struct sigaction action = {.sa_handler = on_ending, .sa_flags = (int)SA_RESETHAND};
    ASSERT(unfinished[0] == '\0');
    memcpy(unfinished, temporary, sizeof unfinished);
    for (size_t i = 0; i < ENDING_COUNT; i++) {
        (void)sigaction(ending[i], NULL, &actions_before[i]);
        /* An ignored signal stays ignored, such as SIGHUP under nohup. */
        if (actions_before[i].sa_handler == SIG_DFL) {
            (void)sigaction(ending[i], &action, NULL);
        }
    }
}

static void release_signals(void)
{
    for (size_t i = 0; unfinished[0] != '\0' && i < ENDING_COUNT; i++) {
        (void)sigaction(ending[i], &actions_before[i], NULL);
    }
    unfinished[0] = '\0';
}

/* --- Writing --- */

static bool write_back(struct out_stream *out)
{
    if (out->size_bytes - out->synced_bytes < SYNC_BYTES) {
        return true;
    }
    if (!portable_sync_data(out->whole.fd)) {
        return false;
    }
    out->synced_bytes = out->size_bytes;
    portable_drop_cache(out->whole.fd);
    return true;
}

static ssize_t on_write(void *context, const char *bytes, size_t size)
{
    struct out_stream *out = context;
    if (out->error != 0) {
        return 0;
    }
    out->size_bytes += size;
    if (!whole_file_append(&out->whole, slice_of(bytes, size)) || !write_back(out)) {
        out->error = errno;
        return 0;
    }
    if (out->hash != NULL) {
        backup_hash_add(out->hash, bytes, size);
    }
    return (ssize_t)size;
}

/* Frees a replaced file in steps, and closes it. Freeing hundreds of megabytes at once stalls the
 * file system. The first fsync makes the removal of the file's name durable. */
static void free_replaced(int fd)
{
    struct stat file;
    bool unused = fstat(fd, &file) == 0 && file.st_nlink == 0 && fsync(fd) == 0 &&
                  portable_is_open_only_here(fd);
    for (off_t size = unused ? file.st_size - FREE_BYTES : 0; size > 0; size -= FREE_BYTES) {
        if (ftruncate(fd, size) != 0 || fsync(fd) != 0) {
            break; /* close frees the rest */
        }
    }
    (void)close(fd);
}

/* --- Public functions --- */

int out_stream_open(struct cli *cli, struct out_stream *out, const char *path, mode_t mode)
{
    ASSERT(cli != NULL && out != NULL && path != NULL);
    struct stat existing;
    *out = (struct out_stream){.whole = {.fd = -1}};
    bool exists = stat(path, &existing) == 0;
    if (exists && !S_ISREG(existing.st_mode)) {
        return cli_usage(cli, "%s is not a regular file", path);
    }
    whole_file_remove_abandoned(path);
    /* A file that replaces a private one is private, too. */
    if (!whole_file_open(&out->whole, path, exists ? mode & existing.st_mode : mode)) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", path, strerror(errno));
    }
    if (out->whole.temporary[0] != '\0') {
        catch_signals(out->whole.temporary);
    }
    out->file = portable_open_stream((struct portable_stream){.context = out, .write = on_write});
    if (out->file == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    }
    (void)setvbuf(out->file, out->buffer, _IOFBF, sizeof out->buffer);
    return 0;
}

static int report(struct cli *cli, const struct out_stream *out, int error)
{
    return cli_error(cli, CONCLAVE_IO, "", "%s cannot be written: %s", out->whole.path,
                     strerror(error));
}

int out_stream_flush(struct cli *cli, struct out_stream *out)
{
    ASSERT(cli != NULL && out != NULL && out->file != NULL);
    (void)fflush(out->file); /* on_write stores the error */
    return out->error == 0 ? 0 : report(cli, out, out->error);
}

int out_stream_commit(struct cli *cli, struct out_stream *out, enum whole_file_place place)
{
    TRY(out_stream_flush(cli, out));
    int replaced = open(out->whole.path, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    int error = whole_file_commit(&out->whole, place) ? 0 : errno;
    if (replaced >= 0 && error == 0) {
        free_replaced(replaced);
    } else if (replaced >= 0) {
        (void)close(replaced);
    }
    if (error == EEXIST) {
        return cli_error(cli, CONCLAVE_BUSY, "",
                         "another process is writing %s, and has finished first", out->whole.path);
    }
    return error == 0 ? 0 : report(cli, out, error);
}

void out_stream_close(struct out_stream *out)
{
    ASSERT(out != NULL);
    if (out->file != NULL) {
        out->error = ECANCELED; /* discards what is still buffered */
        (void)fclose(out->file);
        out->file = NULL;
    }
    whole_file_close(&out->whole);
    release_signals();
}
