/* See known_logs.h. */
#include "node/daemon/known_logs.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "node/daemon/checksum_file.h"
#include "node/daemon/mirrored_file.h"

#define HEADING  "conclave-logs-v1\n"
#define DISK_HEX (2u * DISK_ID_BYTES + 1u)

struct known_logs {
    uv_loop_t *loop;
    char path[MIRRORED_FILE_PATH_BYTES];
    uv_work_t work;
    bool busy;
    char text[CHECKSUM_FILE_BYTES_MAX]; /* contents of the write in progress */
    size_t text_size;
    enum conclave_code result;
    int why; /* errno of a failed write */
};

enum conclave_code known_logs_open(uv_loop_t *loop, const char *path, struct known_logs **known)
{
    ASSERT(loop != NULL && path != NULL && strlen(path) < MIRRORED_FILE_PATH_BYTES &&
           known != NULL);
    struct known_logs *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->loop = loop;
    memcpy(made->path, path, strlen(path) + 1);
    *known = made;
    return CONCLAVE_OK;
}

static void learn(struct peers_disk *disks, unsigned count, uint64_t node_id, const char *id,
                  uint64_t term, uint64_t index)
{
    for (unsigned i = 0; i < count; i++) {
        char known_id[DISK_HEX];
        if (disks[i].node_id != node_id) {
            continue;
        }
        sodium_bin2hex(known_id, sizeof known_id, disks[i].disk.id, DISK_ID_BYTES);
        if (strcmp(known_id, id) == 0) {
            disk_learn_log(&disks[i].disk, term, index);
        }
    }
}

void known_logs_read(const struct known_logs *known, struct peers_disk *disks, unsigned count)
{
    ASSERT(known != NULL && (disks != NULL || count == 0));
    char text[CHECKSUM_FILE_BYTES_MAX];
    int why = 0;
    enum conclave_code code = checksum_file_read(known->path, text, &why);
    const char *at = text + sizeof HEADING - 1;
    bool valid = code == CONCLAVE_OK && strncmp(text, HEADING, sizeof HEADING - 1) == 0;
    while (valid && *at != '\0') {
        uint64_t node_id, term, index;
        char id[DISK_HEX];
        int end = 0;
        valid = sscanf(at, "%" SCNu64 " %32s %" SCNu64 " %" SCNu64 "%n", &node_id, id, &term,
                       &index, &end) == 4 &&
                at[end] == '\n';
        if (valid) {
            learn(disks, count, node_id, id, term, index);
            at += end + 1;
        }
    }
    if (!valid && code != CONCLAVE_NOT_FOUND) {
        LOG_WARN("cannot read the log positions of other nodes: a disk restored from a snapshot "
                 "may not be detected",
                 FIELD_TEXT("file", known->path),
                 FIELD_TEXT("reason", why != 0 ? strerror(why) : "it is damaged"));
    }
}

/* Runs on a worker thread. The event loop does not change `known` meanwhile. */
static void write_file(uv_work_t *work)
{
    struct known_logs *known = work->data;
    known->result =
        checksum_file_write(known->path, slice_of(known->text, known->text_size), &known->why);
}

static void on_written(uv_work_t *work, int status)
{
    struct known_logs *known = work->data;
    ASSERT(status == 0); /* the work is never cancelled */
    known->busy = false;
    if (known->result != CONCLAVE_OK) {
        LOG_REPEATING(LOGGER_WARN, 0, "cannot store the log positions of other nodes",
                      FIELD_TEXT("file", known->path),
                      FIELD_TEXT("reason", known->why != 0 ? strerror(known->why)
                                                           : conclave_code_text(known->result)));
    }
}

bool known_logs_save(struct known_logs *known, const struct peers_disk *disks, unsigned count)
{
    ASSERT(known != NULL && (disks != NULL || count == 0));
    if (known->busy) {
        return false;
    }
    int used = snprintf(known->text, sizeof known->text, HEADING);
    for (unsigned i = 0; i < count; i++) {
        char id[DISK_HEX];
        sodium_bin2hex(id, sizeof id, disks[i].disk.id, DISK_ID_BYTES);
        used += snprintf(known->text + used, sizeof known->text - (size_t)used,
                         "%" PRIu64 " %s %" PRIu64 " %" PRIu64 "\n", disks[i].node_id, id,
                         disks[i].disk.log_term, disks[i].disk.log_index);
        ASSERT(used > 0 && (size_t)used < sizeof known->text);
    }
    known->text_size = (size_t)used;
    known->busy = true;
    known->work.data = known;
    int rv = uv_queue_work(known->loop, &known->work, write_file, on_written);
    ASSERT(rv == 0);
    return true;
}

void known_logs_close(struct known_logs *known)
{
    if (known != NULL) {
        ASSERT(!known->busy);
        memory_free(known);
    }
}
