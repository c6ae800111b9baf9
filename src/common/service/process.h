/* Reads and publishes the resource usage of this process and its disk. */
#ifndef SERVICE_PROCESS_H
#define SERVICE_PROCESS_H

#include <stdint.h>

#include "common/service/exposition.h"

struct process_usage {
    uint64_t cpu_us; /* user and system time */
    uint64_t resident_bytes;
    uint64_t virtual_bytes;
    /* The lower of the control group's limit and the machine's memory. */
    uint64_t memory_limit_bytes;
    uint64_t open_files, max_files;
    uint64_t start_ms; /* when the process started, in ms since 1970 */
    uint64_t cpus;     /* available to the process */
    /* The size of the file system that holds `directory`, and its free space for this user. */
    uint64_t disk_bytes, disk_free_bytes;
};

/* Reads the values. Those that cannot be read are 0. */
void process_read(const char *directory, struct process_usage *usage);

/* Returns the time since the machine started. Unlike monotonic time, it counts the machine's sleep.
 */
uint64_t process_since_boot_ms(void);

/* Writes the metrics that Prometheus expects of every process: process_cpu_seconds_total and
 * others. */
void process_write(struct exposition *exposition, const struct process_usage *usage);

#endif
