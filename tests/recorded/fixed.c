/* Makes a process repeatable, by LD_PRELOAD: fixes its clocks and its random numbers.
 *
 * RECORDED_NOW     a file with the wall time, in decimal seconds since 1970. The wall clock stands
 *                  still until the file changes.
 * RECORDED_SEED    if set, random numbers are derived from this text.
 * RECORDED_TIMER   if "stopped", the monotonic clock advances only while the process sleeps. A
 *                  client adds the elapsed time to the cluster's time, so its output would
 *                  otherwise depend on the speed of the machine.
 * RECORDED_SERIAL  if set, no thread can be created. An import then sends its commands in order. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define NANOSECONDS  INT64_C(1000000000)
#define RANDOM_SIZES 257

static const char *wall_seconds; /* NULL: the system's time */
static const char *seed;         /* NULL: the system's random numbers */
static bool timer_stopped;
static _Atomic int64_t timer_ns = 1000 * NANOSECONDS;

__attribute__((constructor)) static void read_settings(void)
{
    const char *path = getenv("RECORDED_NOW");
    const char *timer = getenv("RECORDED_TIMER");
    int file = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    void *mapped = file < 0 ? MAP_FAILED : mmap(NULL, 32, PROT_READ, MAP_SHARED, file, 0);
    if (mapped == MAP_FAILED) {
        abort();
    }
    (void)close(file);
    wall_seconds = mapped;
    seed = getenv("RECORDED_SEED");
    timer_stopped = timer != NULL && strcmp(timer, "stopped") == 0;
}

int clock_gettime(clockid_t id, struct timespec *now)
{
    if (wall_seconds != NULL && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE)) {
        *now = (struct timespec){.tv_sec = strtol(wall_seconds, NULL, 10)};
        return 0;
    }
    if (timer_stopped && id == CLOCK_MONOTONIC) {
        int64_t ns = timer_ns;
        *now = (struct timespec){.tv_sec = ns / NANOSECONDS, .tv_nsec = ns % NANOSECONDS};
        return 0;
    }
    return (int)syscall(SYS_clock_gettime, id, now);
}

time_t time(time_t *result)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (result != NULL) {
        *result = now.tv_sec;
    }
    return now.tv_sec;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone)
{
    (void)zone;
    *now = (struct timeval){.tv_sec = time(NULL)};
    return 0;
}

/* Clients sleep by poll() with at most one descriptor. They wait for a node with two, which takes
 * no time here. */
int poll(struct pollfd *files, nfds_t count, int timeout_ms)
{
    int (*system_poll)(struct pollfd *, nfds_t, int);
    *(void **)&system_poll = dlsym(RTLD_NEXT, "poll");
    int ready = system_poll(files, count, timeout_ms);
    if (ready == 0 && count <= 1) {
        timer_ns += timeout_ms * (NANOSECONDS / 1000);
    }
    return ready;
}

int pthread_create(pthread_t *restrict thread, const pthread_attr_t *restrict attributes,
                   void *(*start)(void *), void *restrict argument)
{
    int (*system_create)(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);
    *(void **)&system_create = dlsym(RTLD_NEXT, "pthread_create");
    if (getenv("RECORDED_SERIAL") != NULL) {
        return EAGAIN;
    }
    return system_create(thread, attributes, start, argument);
}

/* One step of a hash, with the finalizer of SplitMix64. */
static uint64_t mix(uint64_t state, uint64_t value)
{
    state += value + UINT64_C(0x9e3779b97f4a7c15);
    state = (state ^ (state >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    state = (state ^ (state >> 27)) * UINT64_C(0x94d049bb133111eb);
    return state ^ (state >> 31);
}

static void fill(uint8_t *bytes, size_t size, uint64_t state)
{
    for (const char *at = seed; *at != '\0'; at++) {
        state = mix(state, (uint8_t)*at);
    }
    for (size_t i = 0; i < size; i++) {
        state = mix(state, size);
        bytes[i] = (uint8_t)state;
    }
}

/* Replaces libsodium's source of keys, nonces and tokens. Each size has a sequence of its own, so
 * that one more request in a program changes few other numbers. */
void randombytes_buf(void *buffer, size_t size);
void randombytes_buf(void *buffer, size_t size)
{
    static _Atomic uint64_t calls[RANDOM_SIZES];
    if (seed != NULL) {
        fill(buffer, size, calls[size % RANDOM_SIZES]++);
        return;
    }
    void (*sodium_random)(void *, size_t);
    *(void **)&sodium_random = dlsym(RTLD_NEXT, "randombytes_buf");
    sodium_random(buffer, size);
}

ssize_t getrandom(void *buffer, size_t size, unsigned flags)
{
    static _Atomic uint64_t calls[RANDOM_SIZES];
    if (seed == NULL) {
        return syscall(SYS_getrandom, buffer, size, flags);
    }
    fill(buffer, size, ~calls[size % RANDOM_SIZES]++);
    return (ssize_t)size;
}
