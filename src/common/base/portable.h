/* The calls that only Linux has, for the command line and libconclave.
 *
 * Each function has a Linux way, and a fallback for other systems. The fallback uses POSIX, or the
 * BSD equivalent where POSIX has none. The CMake option CONCLAVE_POSIX selects the fallbacks on
 * Linux too. tools/dev/lint keeps such calls out of other files.
 *
 * Functions that can fail return false, -1 or NULL with errno set. Descriptors close on exec. */
#ifndef BASE_PORTABLE_H
#define BASE_PORTABLE_H

#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <time.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

/* POSIX has this variable, but requires no header to declare it. */
extern char **environ; // NOLINT(readability-redundant-declaration)

/* --- Waiting, and sockets --- */

/* Wakes a thread that polls `fd`: an eventfd, or else a pipe. */
struct portable_wakeup {
    int fd, write_fd; /* -1: closed */
};

bool portable_wakeup_open(struct portable_wakeup *wakeup) MUST_USE;
/* Makes `fd` readable until portable_wakeup_clear. Never blocks, and is safe in signal handlers. */
void portable_wakeup_send(const struct portable_wakeup *wakeup);
void portable_wakeup_clear(const struct portable_wakeup *wakeup);
void portable_wakeup_close(struct portable_wakeup *wakeup);

/* Waits until `fd` is readable, with this signal mask meanwhile; NULL: the present one. */
bool portable_wait_readable(int fd, const sigset_t *mask) MUST_USE;

int portable_socket(int family, int type, bool is_blocking) MUST_USE;

/* Like send, for a socket of portable_socket. Never raises SIGPIPE. */
ssize_t portable_send(int fd, struct slice bytes) MUST_USE;

/* --- Files --- */

/* Opens an empty file that has no name and never gets one. It is in memory, or else in the
 * directory for temporary files. */
int portable_open_anonymous(void) MUST_USE;

/* Opens a file in `directory` that has no name until portable_name_file gives it one. The fallback
 * always fails, as Linux does on some file systems. */
int portable_open_unnamed(const char *directory, mode_t mode) MUST_USE;
bool portable_name_file(int fd, const char *path) MUST_USE;

/* Renames a file unless `to` exists. Fails with EINVAL or ENOSYS if that cannot be atomic. */
bool portable_rename_new(const char *from, const char *to) MUST_USE;

/* Opens a file only for fstat and portable_change_owner. For a symbolic link, opens the link itself
 * or fails with ELOOP. */
int portable_open_path(int folder, const char *name) MUST_USE;
bool portable_change_owner(int fd, uid_t user, gid_t group) MUST_USE;

/* Like fsync and fdatasync. On macOS, they also flush the drive's cache, which fsync does not. */
bool portable_sync(int fd) MUST_USE;
bool portable_sync_data(int fd) MUST_USE;

/* Syncs a directory and the files in it. */
bool portable_sync_files(int directory) MUST_USE;

/* Allocates disk space for the bytes from `from` to `to`, and leaves the file's size. The fallback
 * always fails with ENOSYS. */
bool portable_reserve(int fd, off_t from, off_t to) MUST_USE;

/* Extends a file that ends at `from` with zeros, for which it allocates disk space. */
bool portable_extend(int fd, off_t from, off_t to) MUST_USE;

/* Writes zeros from `from` to `to`, on any system. */
bool portable_write_zeros(int fd, off_t from, off_t to) MUST_USE;

/* Lets the system drop the file's synced pages from its cache. */
void portable_drop_cache(int fd);

/* Returns true if no other process has the file open. The fallback returns false. */
bool portable_is_open_only_here(int fd);

struct timespec portable_modified(const struct stat *file);

/* --- Streams --- */

/* The functions behind a stream, as in fopencookie(3). It has either `read` or `write`. */
struct portable_stream {
    void *context;
    ssize_t (*read)(void *context, char *bytes, size_t capacity);
    ssize_t (*write)(void *context, const char *bytes, size_t size); /* 0: failed */
    int (*close)(void *context);                                     /* may be NULL */
};

FILE *portable_open_stream(struct portable_stream stream) MUST_USE;

/* Like fwrite, but faster where the stream's lock can be skipped. */
bool portable_write_unlocked(FILE *file, struct slice bytes) MUST_USE;

/* Drops the stream's unwritten output. */
void portable_discard_output(FILE *file);

/* --- Memory and text --- */

/* Returns the usable size of a block from malloc, or 0 for NULL. */
size_t portable_block_bytes(void *block);

/* Like memrchr. */
const void *portable_find_last(const void *bytes, int byte, size_t size);

/* Like strerror, but thread-safe. May use `text` for the result. */
const char *portable_error_text(int error, char *text, size_t size);

/* --- The process --- */

/* Fills at most 256 bytes from the system's random generator. */
bool portable_random(void *bytes, size_t size) MUST_USE;

/* Asks the system to read a part of a file in the background. The fallback does nothing. */
void portable_read_ahead(int file, off_t offset, off_t size);

/* Returns the number of processors that the process may use, at least 1. */
unsigned portable_processors(void);

/* Names the calling thread for debuggers, where that is possible. */
void portable_name_thread(const char *name);

/* Opens the file `name` of /proc/self. The fallback always fails. */
int portable_open_own(const char *name) MUST_USE;

/* Returns a path that runs this program again. The fallback is `name`, to be found in PATH. */
const char *portable_own_program(const char *name);

/* Like dlopen, for a name of the form libNAME.so.VERSION. macOS has libNAME.VERSION.dylib. */
void *portable_open_library(const char *name, int flags) MUST_USE;

/* Keeps debuggers and handlers of core dumps from reading the process. The fallback does nothing.
 */
bool portable_forbid_dumps(void) MUST_USE;

/* These serve `conclave host`, which needs systemd. Their fallbacks fail with ENOSYS. The first
 * has the process killed when its parent ends. The second says whether capabilities survive a
 * change of user. The third drops all but the one to read any file, which then survives exec. */
bool portable_end_with_parent(void) MUST_USE;
bool portable_keep_capabilities(bool keeps) MUST_USE;
bool portable_keep_only_reading(void) MUST_USE;

#endif
