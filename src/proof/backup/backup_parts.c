/* Finds the parts of an incremental backup, and checks that they continue each other. */
#include "proof/backup/backup_parts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "common/base/whole_file.h"
#include "common/json/convert.h"

#define PART_ANY   "{\"schema\":\"conclave.backup.part."
#define NAME_BYTES 32u
#define EDGE_BYTES 2048u /* enough for the first line of a part, and for its last two */

/* --- Names --- */

void backup_parts_path(const struct backup_parts *parts, unsigned number, char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/" BACKUP_PART_NAME, parts->directory, number);
}

static void latest_path(const struct backup_parts *parts, char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/" BACKUP_PARTS_LATEST, parts->directory);
}

/* Returns the number of the part with this name, or 0. */
static unsigned number_of(const char *name)
{
    char expected[NAME_BYTES];
    unsigned long number = strtoul(name, NULL, 10);
    if (number > BACKUP_PARTS_MAX) {
        return 0;
    }
    (void)snprintf(expected, sizeof expected, BACKUP_PART_NAME, (unsigned)number);
    return strcmp(name, expected) == 0 ? (unsigned)number : 0;
}

/* Finds the highest number of a part in a directory, or 0. Returns false with errno set. */
static bool find_highest(const char *directory, unsigned *highest)
{
    const struct dirent *entry;
    DIR *entries = opendir(directory);
    *highest = 0;
    while (entries != NULL && (entry = readdir(entries)) != NULL) {
        unsigned number = number_of(entry->d_name);
        *highest = number > *highest ? number : *highest;
    }
    return entries != NULL && closedir(entries) == 0;
}

/* Reads the first bytes of a file as a string. Returns false with errno set. */
static bool read_start(const char *path, char *text, size_t size)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t got = fd < 0 ? -1 : read(fd, text, size - 1);
    int why = errno;
    if (fd >= 0) {
        (void)close(fd);
    }
    text[got < 0 ? 0 : got] = '\0';
    errno = why;
    return got >= 0;
}

bool backup_is_incremental(const char *path)
{
    ASSERT(path != NULL);
    struct stat file;
    char start[sizeof PART_ANY];
    if (stat(path, &file) != 0) {
        return false;
    }
    return S_ISDIR(file.st_mode) ||
           (S_ISREG(file.st_mode) && read_start(path, start, sizeof start) &&
            strcmp(start, PART_ANY) == 0);
}

/* --- One part --- */

/* The first line of a part and its last two lines, parsed. NULL: the line is not JSON. */
struct edges {
    json_t *head, *end, *checksum;
    uint64_t size_bytes;
};

/* Parses the last line of the first `*size` bytes, and subtracts its length from `*size`. */
static json_t *consume_last_line(const char *text, size_t *size)
{
    const char *newline = *size < 2 ? NULL : portable_find_last(text, '\n', *size - 1);
    if (newline == NULL) {
        return NULL;
    }
    size_t start = (size_t)(newline + 1 - text);
    json_t *line = json_loadb(text + start, *size - start, JSON_REJECT_DUPLICATES, NULL);
    *size = start;
    return line;
}

/* Reads the first line of a part and its last two. On failure returns false with errno set. The
 * caller closes `edges` in any case. */
static bool read_edges(const char *path, struct edges *edges)
{
    char text[EDGE_BYTES];
    struct stat file;
    *edges = (struct edges){.head = NULL};
    if (!read_start(path, text, sizeof text)) {
        return false;
    }
    edges->head = json_loadb(text, strcspn(text, "\n"), JSON_REJECT_DUPLICATES, NULL);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    ssize_t got = -1;
    if (fstat(fd, &file) == 0) {
        edges->size_bytes = (uint64_t)file.st_size;
        got = pread(fd, text, sizeof text,
                    file.st_size > (off_t)sizeof text ? file.st_size - (off_t)sizeof text : 0);
    }
    int why = errno;
    (void)close(fd);
    size_t size = got < 0 ? 0 : (size_t)got;
    edges->checksum = consume_last_line(text, &size);
    edges->end = consume_last_line(text, &size);
    errno = why;
    return got >= 0;
}

static void close_edges(struct edges *edges)
{
    json_decref(edges->head);
    json_decref(edges->end);
    json_decref(edges->checksum);
}

static bool has_text(const json_t *line, const char *key, const char *text)
{
    return strcmp(convert_text(line, key), text) == 0;
}

enum conclave_code backup_parts_check(const struct backup_parts *parts, unsigned number,
                                      struct codec_error *error)
{
    ASSERT(parts != NULL && number > 0 && error != NULL);
    char path[PATH_MAX];
    struct codec_error why = {.text = ""};
    backup_parts_path(parts, number, path);
    enum conclave_code code = backup_file_check_as(path, BACKUP_PART_SCHEMA, NULL, &why);
    if (code != CONCLAVE_OK) {
        codec_error_set(error, "part " BACKUP_PART_NAME ": %.160s", number, why.text);
    }
    return code == CONCLAVE_BAD_REQUEST ? CONCLAVE_NOT_PROVEN : code;
}

enum conclave_code backup_parts_last_index(const struct backup_parts *parts, unsigned number,
                                           uint64_t *index, struct codec_error *error)
{
    ASSERT(parts != NULL && number > 0 && number <= parts->count);
    char path[PATH_MAX];
    struct edges edges;
    enum conclave_code code = CONCLAVE_OK;
    backup_parts_path(parts, number, path);
    if (read_edges(path, &edges)) {
        *index = convert_u64(edges.head, "to");
    } else {
        codec_error_set(error, "part " BACKUP_PART_NAME ": %s", number, strerror(errno));
        code = CONCLAVE_IO;
    }
    close_edges(&edges);
    return code;
}

/* Returns the reason why `next` does not continue `parts`, or NULL if it does. */
static const char *find_mismatch(const struct backup_parts *parts, const struct edges *next)
{
    if (!has_text(next->head, "schema", BACKUP_PART_SCHEMA) ||
        !has_text(next->end, "schema", "conclave.end.v1") ||
        !has_text(next->checksum, "schema", BACKUP_CHECKSUM_SCHEMA) ||
        strlen(convert_text(next->checksum, "sha256")) != sizeof parts->sha256 - 1) {
        return "is not a part of an incremental backup";
    }
    if (parts->count > 0 &&
        !has_text(next->head, "cluster", convert_text(parts->head, "cluster"))) {
        return "is of another cluster than the part before it";
    }
    if (convert_u64(next->head, "part") != parts->count + 1) {
        return "has another number inside: the parts were renamed or reordered";
    }
    if (!has_text(next->head, "previous", parts->sha256) ||
        convert_u64(next->head, "from") != convert_u64(parts->head, "to") + 1) {
        return "does not continue the part before it: they are from different backups";
    }
    return NULL;
}

/* Explains why the next part does not fit. Damage to it or to the part before is the likeliest
 * cause. */
static enum conclave_code refuse_next(const struct backup_parts *parts, const char *misfit,
                                      struct codec_error *error)
{
    unsigned number = parts->count + 1;
    TRY(backup_parts_check(parts, number, error));
    if (parts->count > 0) {
        TRY(backup_parts_check(parts, parts->count, error));
    }
    codec_error_set(error, "part " BACKUP_PART_NAME " %s", number, misfit);
    return CONCLAVE_NOT_PROVEN;
}

static void add_part(struct backup_parts *parts, const struct edges *next)
{
    json_decref(parts->head);
    json_decref(parts->end);
    parts->head = json_incref(next->head);
    parts->end = json_incref(next->end);
    (void)snprintf(parts->sha256, sizeof parts->sha256, "%s",
                   convert_text(next->checksum, "sha256"));
    parts->entries += convert_u64(next->end, "entries");
    parts->commands += convert_u64(next->end, "commands");
    parts->decisions += convert_u64(next->end, "decisions");
    parts->size_bytes += next->size_bytes;
    parts->count++;
}

static enum conclave_code load_next(struct backup_parts *parts, struct codec_error *error)
{
    char path[PATH_MAX];
    struct edges next;
    unsigned number = parts->count + 1;
    enum conclave_code code = CONCLAVE_OK;
    backup_parts_path(parts, number, path);
    if (read_edges(path, &next)) {
        const char *misfit = find_mismatch(parts, &next);
        code = misfit == NULL ? CONCLAVE_OK : refuse_next(parts, misfit, error);
    } else if (errno == ENOENT) {
        codec_error_set(error, "part " BACKUP_PART_NAME " is missing", number);
        code = CONCLAVE_NOT_PROVEN;
    } else {
        codec_error_set(error, "part " BACKUP_PART_NAME " cannot be read: %s", number,
                        strerror(errno));
        code = CONCLAVE_IO;
    }
    if (code == CONCLAVE_OK) {
        add_part(parts, &next);
    }
    close_edges(&next);
    return code;
}

/* --- All parts --- */

static enum conclave_code load_up_to(struct backup_parts *parts, unsigned last,
                                     struct codec_error *error)
{
    while (parts->count < last) {
        TRY(load_next(parts, error));
    }
    return CONCLAVE_OK;
}

static enum conclave_code begin(struct backup_parts *parts, struct slice directory,
                                struct codec_error *error)
{
    *parts = (struct backup_parts){.count = 0};
    while (directory.size > 1 && directory.data[directory.size - 1] == '/') {
        directory.size--;
    }
    if (directory.size >= sizeof parts->directory) {
        codec_error_set(error, "the path is too long");
        return CONCLAVE_BAD_REQUEST;
    }
    memcpy(parts->directory, directory.data, directory.size);
    return CONCLAVE_OK;
}

/* Loads all parts of the directory. Sets `latest` to the number in the file `latest`, or to 0 if
 * that file is missing. A part with a higher number may exist, because `latest` is written after
 * the part. */
static enum conclave_code load_directory(struct backup_parts *parts, const char *directory,
                                         unsigned *latest, struct codec_error *error)
{
    char path[PATH_MAX];
    char name[NAME_BYTES];
    unsigned highest;
    TRY(begin(parts, slice_of_text(directory), error));
    latest_path(parts, path);
    bool has_latest = read_start(path, name, sizeof name);
    if ((!has_latest && errno != ENOENT) || !find_highest(directory, &highest)) {
        codec_error_set(error, "it cannot be read: %s", strerror(errno));
        return CONCLAVE_IO;
    }
    name[strcspn(name, "\n")] = '\0';
    *latest = number_of(name);
    if (has_latest && *latest == 0) {
        codec_error_set(error, "its file \"" BACKUP_PARTS_LATEST "\" does not name a part");
        return CONCLAVE_NOT_PROVEN;
    }
    return load_up_to(parts, highest > *latest ? highest : *latest, error);
}

enum conclave_code backup_parts_continue(struct backup_parts *parts, const char *directory,
                                         struct codec_error *error)
{
    ASSERT(parts != NULL && directory != NULL && error != NULL);
    unsigned latest;
    return load_directory(parts, directory, &latest, error);
}

static enum conclave_code open_directory(struct backup_parts *parts, const char *directory,
                                         struct codec_error *error)
{
    unsigned latest = 0;
    TRY(load_directory(parts, directory, &latest, error));
    if (parts->count == 0) {
        codec_error_set(error, "this is no backup: the directory has no part " BACKUP_PART_NAME,
                        1u);
        return CONCLAVE_BAD_REQUEST;
    }
    if (latest == 0) {
        codec_error_set(error,
                        "its file \"" BACKUP_PARTS_LATEST
                        "\" is missing, so parts after " BACKUP_PART_NAME " may be missing, too",
                        parts->count);
        return CONCLAVE_NOT_PROVEN;
    }
    return CONCLAVE_OK;
}

enum conclave_code backup_parts_open(struct backup_parts *parts, const char *path,
                                     struct codec_error *error)
{
    ASSERT(parts != NULL && path != NULL && error != NULL);
    struct stat file;
    if (stat(path, &file) == 0 && S_ISDIR(file.st_mode)) {
        return open_directory(parts, path, error);
    }
    const char *slash = strrchr(path, '/');
    unsigned number = number_of(slash == NULL ? path : slash + 1);
    TRY(begin(parts, slash == NULL ? slice_of_text(".") : slice_of(path, (size_t)(slash - path)),
              error));
    if (number == 0) {
        codec_error_set(error,
                        "this is a part of an incremental backup: it needs its own name, such "
                        "as 000002.backup, and the parts before it in the same directory");
        return CONCLAVE_BAD_REQUEST;
    }
    return load_up_to(parts, number, error);
}

void backup_parts_close(struct backup_parts *parts)
{
    ASSERT(parts != NULL);
    json_decref(parts->head);
    json_decref(parts->end);
    parts->head = parts->end = NULL;
}

bool backup_parts_find(const char *directory, const uint8_t sha256[BACKUP_SHA256_BYTES],
                       char path[PATH_MAX])
{
    ASSERT(directory != NULL && sha256 != NULL && path != NULL);
    char wanted[2 * BACKUP_SHA256_BYTES + 1];
    struct backup_parts parts;
    struct codec_error error;
    unsigned number = 0;
    bool found = false;
    if (begin(&parts, slice_of_text(directory), &error) != CONCLAVE_OK ||
        !find_highest(directory, &number)) {
        return false;
    }
    (void)sodium_bin2hex(wanted, sizeof wanted, sha256, BACKUP_SHA256_BYTES);
    for (; number > 0 && !found; number--) {
        struct edges edges;
        backup_parts_path(&parts, number, path);
        found = read_edges(path, &edges) && has_text(edges.checksum, "sha256", wanted);
        close_edges(&edges);
    }
    return found;
}

bool backup_parts_write_latest(const struct backup_parts *parts, unsigned number)
{
    ASSERT(parts != NULL && number > 0);
    char path[PATH_MAX];
    char name[NAME_BYTES];
    latest_path(parts, path);
    whole_file_remove_abandoned(path);
    (void)snprintf(name, sizeof name, BACKUP_PART_NAME "\n", number);
    return whole_file_write(path, slice_of_text(name), 0600, WHOLE_FILE_REPLACE);
}

void backup_parts_drop_links(json_t *decision)
{
    (void)json_object_del(decision, "superseded_by");
    (void)json_object_del(decision, "upheld_by");
    (void)json_object_del(decision, "replaced_by");
}
