/* Reads from /proc how much CPU time and memory processes and the machine use. */
#ifndef BENCH_USAGE_H
#define BENCH_USAGE_H

#include <stdint.h>

struct usage {
    uint64_t cpu_us;       /* user and system */
    uint64_t anonymous_kb; /* RssAnon */
    uint64_t resident_kb;  /* VmRSS, mapped files included */
};

/* Returns false if the process does not exist. */
bool usage_of_process(long pid, struct usage *usage);

/* Returns the CPU time that the hypervisor took from all cores since boot, or 0 if unknown. */
uint64_t usage_steal_us(void);

#endif
