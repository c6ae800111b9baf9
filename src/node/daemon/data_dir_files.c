/* See the header. */
#include "node/daemon/data_dir_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/base/file_owner.h"

#define PATH_BYTES (SETTINGS_VALUE_BYTES + 512u)

/* The access that a node needs, as a mode of faccessat. */
#define READS  R_OK
#define WRITES (R_OK | W_OK)

/* The files in the directory itself. The copy of a mirrored file (mirrored_file.h) ends with
 * `.new`. */
static const struct {
    const char *name;
    int access;
} files[] = {
    {"LOCK", WRITES},      {"seat", WRITES},       {"seat.new", WRITES},
    {"peers", WRITES},     {"peers.new", WRITES},  {"peers-logs", WRITES},
    {"addresses", WRITES}, {"join", READS},        {"peers-logs.new", WRITES},
    {"join.part", WRITES}, {"checkpoint", WRITES}, {"addresses.new", WRITES},
    {"node.key", READS},   {"RESTORING", WRITES},  {"checkpoint.new", WRITES},
    {"CRASHED", WRITES},   {"checked", WRITES},    {"behind", WRITES},
};

/* Directories that contain only files of the node. */
static const struct {
    const char *name;
    int access;
} folders[] = {{"log", WRITES}, {"state", WRITES}, {"archive", READS}};

/* Called for each file, and for a directory before its files. `visit` returns false to end the
 * walk. */
struct visitor {
    bool (*visit)(void *context, int folder, const char *name, const char *path, int access);
    void *context;
};

static bool visit_folder(const struct visitor *visitor, const char *above, const char *name,
                         int access)
{
    char path[PATH_BYTES], file[PATH_BYTES + 256];
    (void)snprintf(path, sizeof path, "%s/%s", above, name);
    if (!visitor->visit(visitor->context, AT_FDCWD, path, path, access | X_OK)) {
        return false;
    }
    DIR *entries = opendir(path);
    if (entries == NULL) {
        return true; /* the directory does not exist */
    }
    bool goes_on = true;
    const struct dirent *entry;
    while (goes_on && (entry = readdir(entries)) != NULL) {
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) {
            (void)snprintf(file, sizeof file, "%s/%s", path, entry->d_name);
            goes_on = visitor->visit(visitor->context, dirfd(entries), entry->d_name, file, access);
        }
    }
    (void)closedir(entries);
    return goes_on;
}

static void visit_all(const struct visitor *visitor, const char *directory)
{
    char path[PATH_BYTES];
    bool goes_on = true;
    for (size_t i = 0; goes_on && i < sizeof files / sizeof *files; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", directory, files[i].name);
        goes_on = visitor->visit(visitor->context, AT_FDCWD, path, path, files[i].access);
    }
    for (size_t i = 0; goes_on && i < sizeof folders / sizeof *folders; i++) {
        goes_on = visit_folder(visitor, directory, folders[i].name, folders[i].access);
    }
}

/* --- Checking --- */

struct check {
    const char *directory;
    struct settings_error *error;
    enum conclave_code code;
};

/* Checks only the permissions. Other problems are reported by the code that opens the file. */
static bool check_file(void *context, int folder, const char *name, const char *path, int access)
{
    struct check *check = context;
    char why[FILE_OWNER_TEXT_BYTES];
    if (faccessat(folder, name, access, AT_EACCESS) == 0 || errno != EACCES) {
        return true;
    }
    settings_error_set(check->error, "%s: %s", path,
                       file_owner_why_in(check->directory, path, why));
    check->code = CONCLAVE_IO;
    return false;
}

enum conclave_code data_dir_files_check(const char *path, struct settings_error *error)
{
    ASSERT(path != NULL && strlen(path) < SETTINGS_VALUE_BYTES && error != NULL);
    struct check check = {.directory = path, .error = error, .code = CONCLAVE_OK};
    visit_all(&(struct visitor){.visit = check_file, .context = &check}, path);
    return check.code;
}

/* --- Changing the owner --- */

static bool chown_file(void *context, int folder, const char *name, const char *path, int access)
{
    (void)access;
    if (!file_owner_follow(folder, name, context)) {
        (void)fprintf(stderr,
                      "conclaved: %s: cannot be given to the owner of the data directory: %s\n",
                      path, strerror(errno));
        return false;
    }
    return true;
}

void data_dir_files_chown(const char *path)
{
    ASSERT(path != NULL && strlen(path) < SETTINGS_VALUE_BYTES);
    char directory[SETTINGS_VALUE_BYTES];
    if (geteuid() == 0) {
        (void)snprintf(directory, sizeof directory, "%s", path);
        visit_all(&(struct visitor){.visit = chown_file, .context = directory}, directory);
    }
}
