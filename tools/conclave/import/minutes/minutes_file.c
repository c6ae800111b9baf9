/* Reads and parses the files of minutes. File names match in any letter case. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "import/minutes/minutes_internal.h"

#define PATH_BYTES (MINUTES_PATH_BYTES + 512u)

/* Replaces the file name in `path`, which does not exist, by the only name in the directory that
 * differs in letter case. Returns false if there is none, or more than one. */
static bool find_other_case(char path[PATH_BYTES])
{
    char *name = strrchr(path, '/') + 1;
    size_t size = strlen(name);
    char found[256];
    size_t count = 0;
    name[-1] = '\0';
    DIR *directory = opendir(path);
    name[-1] = '/';
    if (directory == NULL) {
        return false;
    }
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        if (strcasecmp(entry->d_name, name) == 0) {
            memcpy(found, entry->d_name, size + 1);
            count++;
        }
    }
    closedir(directory);
    if (count == 1) {
        memcpy(name, found, size + 1);
    }
    return count == 1;
}

static bool read_all(int descriptor, struct buffer *contents)
{
    for (;;) {
        uint8_t *at = buffer_reserve(contents, 16384);
        if (at == NULL) {
            return false;
        }
        ssize_t got = read(descriptor, at, 16384);
        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got <= 0) {
            return got == 0;
        }
        contents->size += (size_t)got;
    }
}

static int open_file(char path[PATH_BYTES])
{
    int flags = O_RDONLY | O_CLOEXEC | O_NONBLOCK; /* do not block on a FIFO */
    int descriptor = open(path, flags);
    if (descriptor >= 0 || errno != ENOENT) {
        return descriptor;
    }
    if (!find_other_case(path)) {
        errno = ENOENT;
        return -1;
    }
    return open(path, flags);
}

bool minutes_read_file(const struct minutes *minutes, const char *file, struct buffer *contents,
                       bool *missing)
{
    char path[PATH_BYTES];
    *missing = false;
    int length = snprintf(path, sizeof path, "%s/%s", minutes->directory, file);
    if (length < 0 || (size_t)length >= sizeof path) {
        errno = ENAMETOOLONG;
        return false;
    }
    int descriptor = open_file(path);
    if (descriptor < 0) {
        *missing = errno == ENOENT;
        return false;
    }
    struct stat about;
    if (fstat(descriptor, &about) != 0 || !S_ISREG(about.st_mode)) {
        close(descriptor);
        errno = EINVAL;
        return false;
    }
    bool good = read_all(descriptor, contents);
    if (!good && contents->status == CONCLAVE_TOO_LARGE) {
        errno = EFBIG;
    }
    int saved = errno;
    close(descriptor);
    errno = saved;
    return good;
}

/* Adds a file to the manifest, as a line of sha256sum: "HASH  FILE". */
static void add_to_manifest(struct buffer *manifest, const char *file, struct slice contents)
{
    uint8_t sha256[AUTH_SHA256_BYTES];
    auth_sha256(contents, sha256);
    char *hex = convert_hex(slice_of(sha256, sizeof sha256));
    if (hex == NULL) {
        manifest->status = CONCLAVE_NO_MEMORY;
        return;
    }
    buffer_append(manifest, hex, strlen(hex));
    buffer_append(manifest, "  ", 2);
    buffer_append(manifest, file, strlen(file));
    buffer_append(manifest, "\n", 1);
    memory_free(hex);
}

/* Returns the offset in bytes of a line and column. */
static json_int_t position_of(const struct buffer *text, const struct saved_text_problem *place)
{
    size_t position = 0;
    for (int line = 1; line < place->line && position < text->size; position++) {
        line += text->data[position] == '\n';
    }
    return (json_int_t)position + place->column;
}

static json_t *parse(struct minutes *minutes, const char *file, struct slice bytes)
{
    static const struct bounds_limits limits = {
        .value_bytes = MINUTES_FILE_BYTES, .items = MINUTES_ITEMS, .values = SIZE_MAX};
    struct buffer text;
    struct saved_text_problem problem;
    buffer_init(&text, MINUTES_FILE_BYTES);
    buffer_append(&text, bytes.data, bytes.size);
    json_t *root = text.status == CONCLAVE_OK ? saved_text_json_within(&text, &limits, &problem)
                                              : NULL;
    if (root == NULL && text.status == CONCLAVE_OK) {
        minutes_add_problem(minutes, file, NULL, &problem, "%s", problem.text);
        if (problem.line > 0) {
            size_t last = json_array_size(minutes->problems) - 1;
            (void)json_object_set_new(json_array_get(minutes->problems, last), "position",
                                      json_integer(position_of(&text, &problem)));
        }
    } else if (root == NULL) {
        minutes_add_problem(minutes, file, NULL, NULL, "%s", conclave_code_text(text.status));
    }
    buffer_close(&text);
    return root;
}

json_t *minutes_load(struct minutes *minutes, const char *file, bool optional,
                     struct buffer *manifest, struct buffer *bytes)
{
    bool missing;
    struct buffer own;
    buffer_init(&own, MINUTES_FILE_BYTES);
    struct buffer *contents = bytes == NULL ? &own : bytes;
    json_t *root = NULL;
    if (minutes_read_file(minutes, file, contents, &missing)) {
        add_to_manifest(manifest, file, buffer_slice(contents));
        root = parse(minutes, file, buffer_slice(contents));
    } else if (errno == EFBIG) {
        minutes_add_problem(minutes, file, NULL, NULL, "larger than %u KiB: shorten its comments",
                            MINUTES_FILE_BYTES / 1024u);
    } else if (!missing || !optional) {
        minutes_add_problem(minutes, file, NULL, NULL, "cannot be read: %s", strerror(errno));
    }
    buffer_close(&own);
    return root;
}
