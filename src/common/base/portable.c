/* See portable.h. The file has three parts: the Linux ways, the POSIX ways, and the functions that
 * depend on the C library instead, because POSIX has nothing like them. */
#include "common/base/portable.h"

#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/temporary_file.h"

#define ZEROS_BYTES ((size_t)256 * 1024)

/* Closes a descriptor after a failure, and returns -1. */
static int abandon(int fd)
{
    int error = errno;
    (void)close(fd);
    errno = error;
    return -1;
}

#if defined(__linux__) && !defined(CONCLAVE_POSIX)

/* --- Linux --- */

#include <linux/capability.h>
#include <sched.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#define OWN_PATH_BYTES 48u

bool portable_wakeup_open(struct portable_wakeup *wakeup)
{
    wakeup->fd = wakeup->write_fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    return wakeup->fd >= 0;
}

bool portable_wait_readable(int fd, const sigset_t *mask)
{
    struct pollfd ready = {.fd = fd, .events = POLLIN};
    return ppoll(&ready, 1, NULL, mask) >= 0;
}

int portable_socket(int family, int type, bool is_blocking)
{
    return socket(family, type | SOCK_CLOEXEC | (is_blocking ? 0 : SOCK_NONBLOCK), 0);
}

int portable_open_anonymous(void)
{
    return memfd_create("conclave", MFD_CLOEXEC);
}

/* Writes the path by which linkat finds a file that has no name (open(2), O_TMPFILE). */
static void name_descriptor(int fd, char path[OWN_PATH_BYTES])
{
    (void)snprintf(path, OWN_PATH_BYTES, "/proc/self/fd/%d", fd);
}

int portable_open_unnamed(const char *directory, mode_t mode)
{
    char own[OWN_PATH_BYTES];
    int fd = open(directory, O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
    name_descriptor(fd, own);
    return fd >= 0 && access(own, F_OK) != 0 ? abandon(fd) : fd; /* /proc may not be mounted */
}

bool portable_name_file(int fd, const char *path)
{
    char own[OWN_PATH_BYTES];
    name_descriptor(fd, own);
    return linkat(AT_FDCWD, own, AT_FDCWD, path, AT_SYMLINK_FOLLOW) == 0;
}

bool portable_rename_new(const char *from, const char *to)
{
#ifdef __GLIBC__
    return renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE) == 0;
#else /* musl has no wrapper; 1 is RENAME_NOREPLACE */
    return syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 1) == 0;
#endif
}

int portable_open_path(int folder, const char *name)
{
    return openat(folder, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
}

bool portable_change_owner(int fd, uid_t user, gid_t group)
{
    return fchownat(fd, "", user, group, AT_EMPTY_PATH) == 0;
}

bool portable_sync_data(int fd)
{
    return fdatasync(fd) == 0;
}

bool portable_sync_files(int directory)
{
    return syncfs(directory) == 0;
}

bool portable_reserve(int fd, off_t from, off_t to)
{
    return fallocate(fd, FALLOC_FL_KEEP_SIZE, from, to - from) == 0;
}

bool portable_extend(int fd, off_t from, off_t to)
{
    errno = posix_fallocate(fd, from, to - from);
    return errno == 0;
}

/* The kernel grants this lease only if no other process has the file open. */
bool portable_is_open_only_here(int fd)
{
    return fcntl(fd, F_SETLEASE, F_WRLCK) == 0 && fcntl(fd, F_SETLEASE, F_UNLCK) == 0;
}

bool portable_write_unlocked(FILE *file, struct slice bytes)
{
    return fwrite_unlocked(bytes.data, 1, bytes.size, file) == bytes.size;
}

bool portable_random(void *bytes, size_t size)
{
    return getrandom(bytes, size, 0) == (ssize_t)size; /* up to 256 bytes come in full */
}

void portable_read_ahead(int file, off_t offset, off_t size)
{
    (void)posix_fadvise(file, offset, size, POSIX_FADV_WILLNEED);
}

unsigned portable_processors(void)
{
    cpu_set_t allowed;
    /* The call fails on a machine with more processors than the set can hold. */
    return sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? (unsigned)CPU_COUNT(&allowed)
                                                               : CPU_SETSIZE;
}

void portable_name_thread(const char *name)
{
    (void)pthread_setname_np(pthread_self(), name);
}

const char *portable_own_program(const char *name)
{
    return access("/proc/self/exe", X_OK) == 0 ? "/proc/self/exe" : name;
}

int portable_open_own(const char *name)
{
    char path[OWN_PATH_BYTES];
    (void)snprintf(path, sizeof path, "/proc/self/%s", name);
    return open(path, O_RDONLY | O_CLOEXEC);
}

bool portable_forbid_dumps(void)
{
    return prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) == 0;
}

bool portable_end_with_parent(void)
{
    return prctl(PR_SET_PDEATHSIG, SIGKILL) == 0;
}

bool portable_keep_capabilities(bool keeps)
{
    return prctl(PR_SET_KEEPCAPS, keeps ? 1L : 0L) == 0;
}

bool portable_keep_only_reading(void)
{
    const uint32_t mask = CAP_TO_MASK(CAP_DAC_READ_SEARCH);
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {
        {.effective = mask, .permitted = mask, .inheritable = mask}};
    return syscall(SYS_capset, &header, sets) == 0 &&
           prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_DAC_READ_SEARCH, 0L, 0L) == 0;
}

#else

/* --- POSIX --- */

static bool unsupported(void)
{
    errno = ENOSYS;
    return false;
}

/* A thread that starts a program just before this call passes the descriptor on. */
static bool set_flags(int fd, bool is_blocking)
{
    return fcntl(fd, F_SETFD, FD_CLOEXEC) == 0 &&
           (is_blocking || fcntl(fd, F_SETFL, O_NONBLOCK) == 0);
}

bool portable_wakeup_open(struct portable_wakeup *wakeup)
{
    int ends[2];
    *wakeup = (struct portable_wakeup){-1, -1};
    if (pipe(ends) != 0) {
        return false;
    }
    *wakeup = (struct portable_wakeup){ends[0], ends[1]};
    if (!set_flags(ends[0], false) || !set_flags(ends[1], false)) {
        *wakeup = (struct portable_wakeup){abandon(ends[0]), abandon(ends[1])};
    }
    return wakeup->fd >= 0;
}

bool portable_wait_readable(int fd, const sigset_t *mask)
{
    fd_set ready;
    if (fd < 0 || fd >= FD_SETSIZE) {
        errno = EBADF;
        return false;
    }
    FD_ZERO(&ready);
    FD_SET(fd, &ready);
    return pselect(fd + 1, &ready, NULL, NULL, NULL, mask) >= 0;
}

int portable_socket(int family, int type, bool is_blocking)
{
    int fd = socket(family, type, 0);
#ifdef SO_NOSIGPIPE
    const int one = 1;
    if (fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_NOSIGPIPE, &one, sizeof one) != 0) {
        return abandon(fd);
    }
#endif
    return fd >= 0 && !set_flags(fd, is_blocking) ? abandon(fd) : fd;
}

int portable_open_anonymous(void)
{
    FILE *file = temporary_file_open();
    if (file == NULL) {
        return -1;
    }
    int fd = fcntl(fileno(file), F_DUPFD_CLOEXEC, 0);
    int error = errno;
    (void)fclose(file);
    errno = error;
    return fd;
}

int portable_open_unnamed(const char *directory, mode_t mode)
{
    (void)directory, (void)mode, (void)unsupported();
    return -1;
}

bool portable_name_file(int fd, const char *path)
{
    (void)fd, (void)path;
    return unsupported();
}

bool portable_rename_new(const char *from, const char *to)
{
    (void)from, (void)to;
    return unsupported();
}

int portable_open_path(int folder, const char *name)
{
    int fd = openat(folder, name, O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
    errno = fd < 0 && errno == EMLINK ? ELOOP : errno; /* FreeBSD's error for a symbolic link */
    return fd;
}

bool portable_change_owner(int fd, uid_t user, gid_t group)
{
    return fchown(fd, user, group) == 0;
}

bool portable_sync_data(int fd)
{
    return portable_sync(fd);
}

/* sync() may return before the data is written, so each file is synced. */
bool portable_sync_files(int directory)
{
    int copy = fcntl(directory, F_DUPFD_CLOEXEC, 0);
    DIR *names = copy < 0 ? NULL : fdopendir(copy);
    if (names == NULL) {
        (void)abandon(copy);
        return false;
    }
    int error = 0;
    for (const struct dirent *entry; error == 0 && (entry = readdir(names)) != NULL;) {
        struct stat file;
        int fd = portable_open_path(directory, entry->d_name); /* -1: not a file of this user */
        if (fd >= 0) {
            error = fstat(fd, &file) != 0 || (S_ISREG(file.st_mode) && fsync(fd) != 0) ? errno : 0;
            (void)close(fd);
        }
    }
    (void)closedir(names);
    errno = error;
    return error == 0 && portable_sync(directory);
}

bool portable_reserve(int fd, off_t from, off_t to)
{
    (void)fd, (void)from, (void)to;
    return unsupported();
}

/* macOS has no posix_fallocate, and ZFS refuses it. */
bool portable_extend(int fd, off_t from, off_t to)
{
    return portable_write_zeros(fd, from, to);
}

bool portable_is_open_only_here(int fd)
{
    (void)fd;
    return false;
}

bool portable_write_unlocked(FILE *file, struct slice bytes)
{
    return fwrite(bytes.data, 1, bytes.size, file) == bytes.size;
}

bool portable_random(void *bytes, size_t size)
{
    return getentropy(bytes, size) == 0;
}

void portable_read_ahead(int file, off_t offset, off_t size)
{
    (void)file;
    (void)offset;
    (void)size;
}

unsigned portable_processors(void)
{
    long count = sysconf(_SC_NPROCESSORS_ONLN);
    return count < 1 ? 1 : (unsigned)count;
}

void portable_name_thread(const char *name)
{
    (void)name;
}

const char *portable_own_program(const char *name)
{
    return name;
}

int portable_open_own(const char *name)
{
    (void)name, (void)unsupported();
    return -1;
}

bool portable_forbid_dumps(void)
{
    return true;
}

bool portable_end_with_parent(void)
{
    return unsupported();
}

bool portable_keep_capabilities(bool keeps)
{
    (void)keeps;
    return unsupported();
}

bool portable_keep_only_reading(void)
{
    return unsupported();
}

#endif

/* --- The same on all systems --- */

void portable_wakeup_send(const struct portable_wakeup *wakeup)
{
    const uint64_t one = 1; /* an eventfd takes eight bytes */
    int error = errno;
    /* This fails only if the pipe is full, and then it is readable. */
    (void)!write(wakeup->write_fd, &one, sizeof one);
    errno = error;
}

void portable_wakeup_clear(const struct portable_wakeup *wakeup)
{
    uint64_t count;
    while (read(wakeup->fd, &count, sizeof count) > 0) {
    }
}

void portable_wakeup_close(struct portable_wakeup *wakeup)
{
    if (wakeup->write_fd != wakeup->fd) {
        (void)close(wakeup->write_fd);
    }
    if (wakeup->fd >= 0) {
        (void)close(wakeup->fd);
    }
    *wakeup = (struct portable_wakeup){-1, -1};
}

bool portable_write_zeros(int fd, off_t from, off_t to)
{
    static uint8_t zeros[ZEROS_BYTES]; /* not const, so that it takes no space in the program */
    while (from < to) {
        size_t size = (size_t)(to - from) < ZEROS_BYTES ? (size_t)(to - from) : ZEROS_BYTES;
        ssize_t written = pwrite(fd, zeros, size, from);
        if (written < 0 && errno != EINTR) {
            return false;
        }
        from += written > 0 ? written : 0;
    }
    return true;
}

const void *portable_find_last(const void *bytes, int byte, size_t size)
{
    const uint8_t *data = bytes;
    while (size > 0 && data[size - 1] != (uint8_t)byte) {
        size--;
    }
    return size == 0 ? NULL : data + size - 1;
}

/* --- By the C library --- */

ssize_t portable_send(int fd, struct slice bytes)
{
#ifdef SO_NOSIGPIPE /* portable_socket has set it */
    return send(fd, bytes.data, bytes.size, 0);
#else
    return send(fd, bytes.data, bytes.size, MSG_NOSIGNAL);
#endif
}

bool portable_sync(int fd)
{
#ifdef F_FULLFSYNC
    bool is_synced = fcntl(fd, F_FULLFSYNC) == 0;
    if (is_synced || (errno != ENOTSUP && errno != ENOTTY && errno != EINVAL)) {
        return is_synced;
    }
#endif
    return fsync(fd) == 0;
}

void portable_drop_cache(int fd)
{
    (void)fd;
#ifdef POSIX_FADV_DONTNEED
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
#endif
}

const char *portable_error_text(int error, char *text, size_t size)
{
#ifdef __GLIBC__
    return strerror_r(error, text, size);
#else
    return strerror_r(error, text, size) == 0 ? text : "unknown error";
#endif
}

#ifdef __APPLE__
#include <malloc/malloc.h>

struct timespec portable_modified(const struct stat *file)
{
    return file->st_mtimespec;
}

size_t portable_block_bytes(void *block)
{
    return malloc_size(block);
}

void *portable_open_library(const char *name, int flags)
{
    char own[NAME_MAX];
    const char *dot = strstr(name, ".so.");
    ASSERT(dot != NULL);
    (void)snprintf(own, sizeof own, "%.*s%s.dylib", (int)(dot - name), name, dot + strlen(".so"));
    return dlopen(own, flags);
}
#else
#ifdef __FreeBSD__
#include <malloc_np.h>
#else
#include <malloc.h>
#endif

struct timespec portable_modified(const struct stat *file)
{
    return file->st_mtim;
}

size_t portable_block_bytes(void *block)
{
    return malloc_usable_size(block);
}

void *portable_open_library(const char *name, int flags)
{
    return dlopen(name, flags);
}
#endif

#ifdef __linux__
#include <stdio_ext.h>

FILE *portable_open_stream(struct portable_stream stream)
{
    const cookie_io_functions_t functions = {
        .read = stream.read, .write = stream.write, .close = stream.close};
    return fopencookie(stream.context, stream.read != NULL ? "r" : "w", functions);
}

void portable_discard_output(FILE *file)
{
    __fpurge(file);
}
#else
static int read_stream(void *copy, char *bytes, int capacity)
{
    const struct portable_stream *stream = copy;
    return (int)stream->read(stream->context, bytes, (size_t)capacity);
}

static int write_stream(void *copy, const char *bytes, int size)
{
    const struct portable_stream *stream = copy;
    ssize_t written = stream->write(stream->context, bytes, (size_t)size);
    return written == 0 ? -1 : (int)written;
}

static int close_stream(void *copy)
{
    const struct portable_stream stream = *(const struct portable_stream *)copy;
    memory_free(copy);
    return stream.close == NULL ? 0 : stream.close(stream.context);
}

FILE *portable_open_stream(struct portable_stream stream)
{
    struct portable_stream *copy = memory_allocate(sizeof *copy);
    if (copy == NULL) {
        return NULL;
    }
    *copy = stream;
    FILE *file = stream.read != NULL ? funopen(copy, read_stream, NULL, NULL, close_stream)
                                     : funopen(copy, NULL, write_stream, NULL, close_stream);
    if (file == NULL) {
        memory_free(copy);
    }
    return file;
}

void portable_discard_output(FILE *file)
{
    (void)fpurge(file);
}
#endif
