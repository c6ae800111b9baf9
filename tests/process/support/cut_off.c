/* Kills a process before its n-th change of a file, by LD_PRELOAD. n is the value of
 * CUT_OFF_BEFORE; without it, nothing happens. Changes are: opening a file for writing, writing to
 * it, and creating, removing or changing a name. Output to terminals, pipes and sockets does not
 * count. Changes by functions that are missing in this file are not counted.
 *
 * If NO_UNNAMED_FILES is set, O_TMPFILE fails as it does on NFS.
 */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* The number of changes so far. The tested programs change files on one thread only. */
static unsigned long changes;

static void before_change(void)
{
    const char *last = getenv("CUT_OFF_BEFORE");
    changes++;
    if (last != NULL && changes == strtoul(last, NULL, 10)) {
        (void)kill(getpid(), SIGKILL);
    }
}

/* Finds glibc's function of this name, which the one in this file replaces. */
#define SYSTEM(function, name) *(void **)&(function) = dlsym(RTLD_NEXT, name)

static int open_by(const char *name, const char *path, int flags, mode_t mode)
{
    int (*system_open)(const char *, int, ...);
    SYSTEM(system_open, name);
    if ((flags & O_TMPFILE) == O_TMPFILE && getenv("NO_UNNAMED_FILES") != NULL) {
        errno = EOPNOTSUPP;
        return -1;
    }
    if ((flags & O_ACCMODE) != O_RDONLY) {
        before_change();
    }
    return system_open(path, flags, mode);
}

static mode_t mode_of(int flags, va_list arguments)
{
    return (flags & (O_CREAT | O_TMPFILE)) != 0 ? va_arg(arguments, mode_t) : 0;
}

int open(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    mode_t mode = mode_of(flags, arguments);
    va_end(arguments);
    return open_by("open", path, flags, mode);
}

int open64(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    mode_t mode = mode_of(flags, arguments);
    va_end(arguments);
    return open_by("open64", path, flags, mode);
}

ssize_t write(int fd, const void *bytes, size_t size)
{
    struct stat status;
    ssize_t (*system_write)(int, const void *, size_t);
    SYSTEM(system_write, "write");
    if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) {
        before_change();
    }
    return system_write(fd, bytes, size);
}

int rename(const char *from, const char *to)
{
    int (*system_rename)(const char *, const char *);
    SYSTEM(system_rename, "rename");
    before_change();
    return system_rename(from, to);
}

int renameat2(int from_directory, const char *from, int to_directory, const char *to,
              unsigned flags)
{
    int (*system_renameat2)(int, const char *, int, const char *, unsigned);
    SYSTEM(system_renameat2, "renameat2");
    before_change();
    return system_renameat2(from_directory, from, to_directory, to, flags);
}

int link(const char *from, const char *to)
{
    int (*system_link)(const char *, const char *);
    SYSTEM(system_link, "link");
    before_change();
    return system_link(from, to);
}

int linkat(int from_directory, const char *from, int to_directory, const char *to, int flags)
{
    int (*system_linkat)(int, const char *, int, const char *, int);
    SYSTEM(system_linkat, "linkat");
    before_change();
    return system_linkat(from_directory, from, to_directory, to, flags);
}

int unlink(const char *path)
{
    int (*system_unlink)(const char *);
    SYSTEM(system_unlink, "unlink");
    before_change();
    return system_unlink(path);
}
