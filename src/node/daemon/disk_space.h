/* Measures the free space of the disk with the data directory, for `status`. A disk that hangs
 * would block statvfs, so a libuv worker thread calls it. */
#ifndef DAEMON_DISK_SPACE_H
#define DAEMON_DISK_SPACE_H

#include <stdint.h>
#include <uv.h>

#include "common/base/assert.h"

/* Set `loop` and `directory`, and initialise the other fields to zero. */
struct disk_space {
    uv_loop_t *loop;
    const char *directory;
    uint64_t size_bytes, free_bytes; /* the last result; 0 and 0 before the first one */

    uv_work_t work;
    bool busy;
    uint64_t begun_ms; /* when the last measurement began, in event-loop time */
    uint64_t found_size_bytes, found_free_bytes; /* belong to the worker thread while `busy` */
};

/* Starts a measurement if the last one is old and none is in progress. Call it in each iteration of
 * the event loop. The loop cannot end while a measurement is in progress. */
void disk_space_update(struct disk_space *space);

#endif
