/* Decides whether the state on disk can be trusted after a restart. */
#include "node/daemon/state_trust.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/base/file_cache.h"
#include "common/base/tree_file.h"

#define TRUST_FILE     "TRUST"
#define TRUST_FILE_NEW "TRUST.new"
#define TRUST_CLEAN    "clean"
#define TRUST_DAMAGED  "damaged"
#define TRUST_MARKED   "marked"
#define TRUST_BYTES    (STATE_TRUST_BOOT_ID_BYTES + 16u)
#define BOOT_ID_FILE   "/proc/sys/kernel/random/boot_id"

/* Reads the first line of a small file. The line is empty if the file does not exist. */
static void read_first_line(int directory, const char *name, char *line, size_t size)
{
    line[0] = '\0';
    int file = openat(directory, name, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return;
    }
    ssize_t got = read(file, line, size - 1);
    line[got < 0 ? 0 : got] = '\0';
    line[strcspn(line, "\n")] = '\0';
    (void)close(file);
}

void state_trust_boot_id(char boot_id[STATE_TRUST_BOOT_ID_BYTES])
{
    ASSERT(boot_id != NULL);
    read_first_line(AT_FDCWD, BOOT_ID_FILE, boot_id, STATE_TRUST_BOOT_ID_BYTES);
}

/* Returns true if the file has the second line `marked`. The boot id then counts only if the data
 * file still has its mark. */
static bool is_marked(int directory)
{
    char text[TRUST_BYTES];
    ssize_t got = -1;
    int file = openat(directory, TRUST_FILE, O_RDONLY | O_CLOEXEC);
    if (file >= 0) {
        got = read(file, text, sizeof text - 1);
        (void)close(file);
    }
    text[got < 0 ? 0 : got] = '\0';
    return strstr(text, "\n" TRUST_MARKED "\n") != NULL;
}

/* Returns true if the kernel's page cache still has the data file as the last process left it. */
static bool has_survived(int directory)
{
    int file = openat(directory, TREE_FILE_NAME, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return errno == ENOENT;
    }
    bool survived = (!is_marked(directory) || file_cache_is_marked(file)) &&
                    !file_cache_lost_writes(file);
    return close(file) == 0 && survived;
}

/* Marks the data file in the page cache, and creates it if necessary. The mark disappears when the
 * file leaves the cache. */
static enum conclave_code mark_data(int directory, bool *marked)
{
    int file = openat(directory, TREE_FILE_NAME, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    if (file < 0) {
        return errno == ENOSPC || errno == EDQUOT ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
    }
    *marked = file_cache_mark(file);
    return close(file) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

/* Overwrites the file, which needs no new disk space. If a crash leaves a partial text, that text
 * is not trusted. */
static enum conclave_code write_in_place(int directory, const char *text)
{
    int file = openat(directory, TRUST_FILE, O_WRONLY | O_CLOEXEC);
    if (file < 0) {
        return CONCLAVE_DISK_FULL; /* there is no file to overwrite */
    }
    char line[TRUST_BYTES];
    int size = snprintf(line, sizeof line, "%s\n", text);
    bool ok = size > 0 && (size_t)size < sizeof line &&
              pwrite(file, line, (size_t)size, 0) == size && ftruncate(file, size) == 0 &&
              fsync(file) == 0;
    return close(file) == 0 && ok ? CONCLAVE_OK : CONCLAVE_IO;
}

/* Writes a new file, syncs it, and renames it over the old one. Durable on return. */
static enum conclave_code write_trust(int directory, const char *text)
{
    int file = openat(directory, TRUST_FILE_NEW, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
    if (file < 0) {
        return errno == ENOSPC || errno == EDQUOT ? write_in_place(directory, text) : CONCLAVE_IO;
    }
    bool ok = dprintf(file, "%s\n", text) == (int)strlen(text) + 1;
    bool full = !ok && (errno == ENOSPC || errno == EDQUOT);
    ok = ok && fsync(file) == 0;
    if (full) {
        (void)close(file); /* the new file is not used */
        return write_in_place(directory, text);
    }
    if (close(file) != 0 || !ok ||
        renameat(directory, TRUST_FILE_NEW, directory, TRUST_FILE) != 0 || fsync(directory) != 0) {
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

static enum conclave_code delete_files(DIR *entries, bool *wiped)
{
    const struct dirent *entry;
    while ((errno = 0, entry = readdir(entries)) != NULL) {
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0 ||
            strcmp(entry->d_name, TRUST_FILE) == 0) {
            continue;
        }
        if (unlinkat(dirfd(entries), entry->d_name, 0) != 0) {
            return CONCLAVE_IO;
        }
        *wiped = true;
    }
    return errno == 0 && fsync(dirfd(entries)) == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

enum conclave_code state_trust_wipe(const char *directory, bool *wiped)
{
    ASSERT(directory != NULL && wiped != NULL);
    *wiped = false;
    DIR *entries = opendir(directory);
    if (entries == NULL) {
        return CONCLAVE_IO;
    }
    enum conclave_code code = delete_files(entries, wiped);
    (void)closedir(entries);
    return code;
}

static int open_directory(const char *path)
{
    return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static bool holds(int directory, const char *boot_id)
{
    char line[STATE_TRUST_BOOT_ID_BYTES];
    read_first_line(directory, TRUST_FILE, line, sizeof line);
    return strcmp(line, TRUST_CLEAN) == 0 ||
           (boot_id[0] != '\0' && strcmp(line, boot_id) == 0 && has_survived(directory));
}

bool state_trust_holds(const char *directory, const char *boot_id)
{
    ASSERT(directory != NULL && boot_id != NULL);
    int file = open_directory(directory);
    bool trusted = file >= 0 && holds(file, boot_id);
    return file >= 0 && close(file) == 0 && trusted;
}

enum conclave_code state_trust_begin(const char *directory, const char *boot_id, bool *wiped)
{
    ASSERT(directory != NULL && boot_id != NULL && wiped != NULL);
    char text[TRUST_BYTES];
    bool marked = false;
    *wiped = false;
    int file = open_directory(directory);
    if (file < 0) {
        return CONCLAVE_IO;
    }
    enum conclave_code code = holds(file, boot_id) ? CONCLAVE_OK
                                                   : state_trust_wipe(directory, wiped);
    if (code == CONCLAVE_OK) {
        code = mark_data(file, &marked);
    }
    if (code == CONCLAVE_OK) {
        int size = snprintf(text, sizeof text, "%s%s", boot_id, marked ? "\n" TRUST_MARKED : "");
        ASSERT(size >= 0 && (size_t)size < sizeof text);
        code = write_trust(file, text);
    }
    (void)close(file);
    return code;
}

static enum conclave_code replace_trust(const char *directory, const char *text)
{
    ASSERT(directory != NULL);
    int file = open_directory(directory);
    if (file < 0) {
        return CONCLAVE_IO;
    }
    enum conclave_code code = write_trust(file, text);
    (void)close(file);
    return code;
}

enum conclave_code state_trust_withdraw(const char *directory)
{
    return replace_trust(directory, TRUST_DAMAGED);
}

enum conclave_code state_trust_end(const char *directory)
{
    return replace_trust(directory, TRUST_CLEAN);
}
