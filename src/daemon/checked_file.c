/* See checked_file.h. */
#include "daemon/checked_file.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>

#include "auth/auth.h"
#include "base/log_repeat.h"
#include "base/whole_file.h"

#define CHECKED_VERSION 1u

/* The bytes of the file. Numbers are little-endian, like the machine. */
struct contents {
    uint64_t version;
    uint8_t cluster_id[16], disk_id[16];
    uint64_t index, except_count;
    struct replica_range except[REPLICA_CHECKED_RANGES];
    uint8_t hash[AUTH_SHA256_BYTES]; /* of the bytes before it */
};

static void compute_hash(const struct contents *contents, uint8_t hash[AUTH_SHA256_BYTES])
{
    auth_sha256(slice_of(contents, offsetof(struct contents, hash)), hash);
}

static bool is_usable(const struct checked_file *file, const struct contents *contents)
{
    uint8_t hash[AUTH_SHA256_BYTES];
    compute_hash(contents, hash);
    return memcmp(hash, contents->hash, sizeof hash) == 0 && contents->version == CHECKED_VERSION &&
           memcmp(contents->cluster_id, file->cluster_id, sizeof file->cluster_id) == 0 &&
           memcmp(contents->disk_id, file->disk_id, sizeof file->disk_id) == 0 &&
           contents->except_count <= REPLICA_CHECKED_RANGES;
}

void checked_file_open(struct checked_file *file, const char *data_dir,
                       const struct replica_identity *identity)
{
    ASSERT(file != NULL && data_dir != NULL && identity != NULL);
    struct contents contents;
    *file = (struct checked_file){0};
    (void)snprintf(file->path, sizeof file->path, "%s/checked", data_dir);
    memcpy(file->cluster_id, identity->cluster_id, sizeof file->cluster_id);
    memcpy(file->disk_id, identity->disk_id, sizeof file->disk_id);
    FILE *stream = fopen(file->path, "rbe");
    if (stream == NULL && errno == ENOENT) {
        return;
    }
    bool whole = stream != NULL && fread(&contents, sizeof contents, 1, stream) == 1;
    if (stream != NULL) {
        (void)fclose(stream);
    }
    if (!whole || !is_usable(file, &contents)) {
        LOG_INFO("the file is unreadable or belongs to another log: a rebuild of the state checks "
                 "all signatures again",
                 FIELD_TEXT("file", file->path));
        return;
    }
    file->saved.index = contents.index;
    file->saved.except_count = (unsigned)contents.except_count;
    memcpy(file->saved.except, contents.except, sizeof contents.except);
}

void checked_file_save(struct checked_file *file, const struct replica_checked *checked)
{
    ASSERT(file != NULL && checked != NULL);
    if (checked->index <= file->saved.index) {
        return;
    }
    struct contents contents = {
        .version = CHECKED_VERSION, .index = checked->index, .except_count = checked->except_count};
    memcpy(contents.cluster_id, file->cluster_id, sizeof contents.cluster_id);
    memcpy(contents.disk_id, file->disk_id, sizeof contents.disk_id);
    memcpy(contents.except, checked->except, sizeof contents.except);
    compute_hash(&contents, contents.hash);
    if (whole_file_write(file->path, slice_of(&contents, sizeof contents), 0600,
                         WHOLE_FILE_REPLACE_UNSYNCED)) {
        file->saved = *checked;
    } else {
        const char *why = strerror(errno);
        LOG_REPEATING(LOGGER_WARN, 0, "cannot save which signatures were checked",
                      FIELD_TEXT("file", file->path), FIELD_TEXT("why", why));
    }
}
