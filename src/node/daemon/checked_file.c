/* See checked_file.h. */
#include "node/daemon/checked_file.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>

#include "common/auth/auth.h"
#include "common/base/log_repeat.h"
#include "common/base/whole_file.h"

#define CHECKED_VERSION 1u

/* The bytes of the file. Numbers are little-endian, like the machine. */
struct contents {
    uint64_t version;
    uint8_t cluster_id[16], disk_id[16];
    uint64_t index, except_count;
    struct replica_range except[REPLICA_CHECKED_RANGES];
    uint8_t hash[AUTH_SHA256_BYTES]; /* hash of the fields above */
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

static void write_file(uv_work_t *work)
{
    struct checked_file *file = work->data;
    const struct replica_checked *next = &file->next;
    struct contents contents = {
        .version = CHECKED_VERSION, .index = next->index, .except_count = next->except_count};
    memcpy(contents.cluster_id, file->cluster_id, sizeof contents.cluster_id);
    memcpy(contents.disk_id, file->disk_id, sizeof contents.disk_id);
    memcpy(contents.except, next->except, sizeof contents.except);
    compute_hash(&contents, contents.hash);
    struct slice bytes = slice_of(&contents, sizeof contents);
    file->why = whole_file_write(file->path, bytes, 0600, WHOLE_FILE_REPLACE) ? 0 : errno;
}

static void write_file_done(uv_work_t *work, int status)
{
    struct checked_file *file = work->data;
    ASSERT(status == 0); /* the work is never cancelled */
    file->busy = false;
    if (file->why == 0) {
        file->saved = file->next;
    } else {
        LOG_REPEATING(LOGGER_WARN, 0, "cannot save which signatures were checked",
                      FIELD_TEXT("file", file->path), FIELD_TEXT("why", strerror(file->why)));
    }
}

void checked_file_save(struct checked_file *file, uv_loop_t *loop,
                       const struct replica_checked *checked)
{
    ASSERT(file != NULL && checked != NULL);
    if (file->busy || checked->index <= file->saved.index) {
        return;
    }
    file->busy = true;
    file->next = *checked;
    file->work.data = file;
    if (loop == NULL) {
        write_file(&file->work);
        write_file_done(&file->work, 0);
        return;
    }
    int rv = uv_queue_work(loop, &file->work, write_file, write_file_done);
    ASSERT(rv == 0);
}
