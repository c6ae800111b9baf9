/* See the header. */
#include "node/daemon/disk_space.h"

#include <sys/statvfs.h>

#define MEASURE_MS 5000u

static void on_thread(uv_work_t *work)
{
    struct disk_space *space = work->data;
    struct statvfs disk;
    if (statvfs(space->directory, &disk) == 0) {
        space->found_size_bytes = (uint64_t)disk.f_blocks * disk.f_frsize;
        space->found_free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
    } else {
        space->found_size_bytes = space->found_free_bytes = 0;
    }
}

static void on_loop(uv_work_t *work, int status)
{
    struct disk_space *space = work->data;
    ASSERT(status == 0); /* the work is never cancelled */
    space->size_bytes = space->found_size_bytes;
    space->free_bytes = space->found_free_bytes;
    space->busy = false;
}

void disk_space_update(struct disk_space *space)
{
    ASSERT(space != NULL && space->directory != NULL);
    uint64_t now_ms = uv_now(space->loop);
    if (space->busy || (space->begun_ms != 0 && now_ms - space->begun_ms < MEASURE_MS)) {
        return;
    }
    space->busy = true;
    space->begun_ms = now_ms;
    space->work.data = space;
    int rv = uv_queue_work(space->loop, &space->work, on_thread, on_loop);
    ASSERT(rv == 0); /* uv_queue_work fails only if the callback is NULL */
}
