/* See replay_cache.h. */
#include "shared/receipts/replay_cache.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <unistd.h>
#include <xxhash.h>

#include "common/base/clock.h"
#include "common/base/portable.h"
#include "common/base/version.h"
#include "shell/files/kept_file.h"

#define LOCK_TRIES    200u
#define LOCK_PAUSE_MS 10
#define MONTH_MS      2592000000u
#define BOOT_STEP_MS  4000u /* the time of the boot is rounded, because it comes from two clocks */

/* Returns the key of the note. Its first byte is zero, which is no key space of the replay. Where
 * the program's file cannot be read, the commit alone stands for the build. */
static uint64_t find_key(struct slice subject)
{
    uint8_t piece[65536];
    uint64_t hash = XXH3_64bits(subject.data, subject.size);
    int program = portable_open_own("exe");
    if (program >= 0) {
        for (ssize_t size; (size = read(program, piece, sizeof piece)) > 0;) {
            hash = XXH3_64bits_withSeed(piece, (size_t)size, hash);
        }
        (void)close(program);
    }
    return XXH3_64bits_withSeed(version_commit, strlen(version_commit), hash) << 8;
}

/* --- The stamp --- */

/* Returns the present stamp, or 0 if there is none. */
static uint64_t make_stamp(const struct replay_cache *cache)
{
    struct stat file;
    if (stat(cache->path, &file) != 0) {
        return 0;
    }
    uint64_t up_ms = monotonic_now_ms();
    const uint64_t facts[] = {cache->month,
                              (clock_wall_ms(&clock_system) - up_ms) / BOOT_STEP_MS,
                              file.st_ino,
                              (uint64_t)file.st_size,
                              (uint64_t)file.st_ctime,
                              (uint64_t)portable_modified(&file).tv_nsec};
    return XXH3_64bits(facts, sizeof facts);
}

static void write_stamp(const struct replay_cache *cache)
{
    uint64_t stamp = make_stamp(cache);
    (void)!pwrite(cache->lock, &stamp, sizeof stamp, 0); /* a failure only costs a check */
}

/* Returns whether the stamp is valid, and removes it in case this process crashes. */
static bool take_stamp(const struct replay_cache *cache)
{
    uint64_t stamp = 0;
    return pread(cache->lock, &stamp, sizeof stamp, 0) == sizeof stamp && stamp != 0 &&
           ftruncate(cache->lock, 0) == 0 && stamp == make_stamp(cache);
}

/* --- Opening --- */

/* Returns NULL, or why the directory cannot be locked. */
static const char *lock_directory(struct replay_cache *cache, const char *directory)
{
    char path[PATH_MAX];
    struct stat status;
    if (snprintf(cache->path, PATH_MAX, "%s/state", directory) >= PATH_MAX ||
        snprintf(path, PATH_MAX, "%s/LOCK", directory) >= PATH_MAX) {
        return strerror(ENAMETOOLONG);
    }
    if (kept_directory_make(directory) != CONCLAVE_OK || lstat(directory, &status) != 0) {
        return strerror(errno);
    }
    if (!S_ISDIR(status.st_mode) || status.st_uid != geteuid()) {
        return "it is not a directory of this user";
    }
    if (((status.st_mode & 077) != 0 && chmod(directory, 0700) != 0) ||
        (cache->lock = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600)) < 0) {
        return strerror(errno);
    }
    for (unsigned tries = 0; flock(cache->lock, LOCK_EX | LOCK_NB) != 0; tries++) {
        if (errno != EWOULDBLOCK || tries == LOCK_TRIES) {
            return errno == EWOULDBLOCK ? "another process is using it" : strerror(errno);
        }
        (void)poll(NULL, 0, LOCK_PAUSE_MS);
    }
    return NULL;
}

static bool read_note(const struct replay_cache *cache, void *note, size_t size)
{
    struct kv_transaction *transaction;
    struct slice found = {.size = 0};
    if (kv_begin(cache->store, false, &transaction) != CONCLAVE_OK) {
        return false;
    }
    if (kv_get(transaction, slice_of(&cache->key, sizeof cache->key), &found) == CONCLAVE_OK &&
        found.size == size) {
        memcpy(note, found.data, size);
    }
    kv_abort(transaction);
    return found.size == size;
}

/* Returns NULL, or why there is not even an empty store. */
static const char *open_store(struct replay_cache *cache, bool starts_anew,
                              struct resident_limit *limit, void *note, size_t note_size)
{
    enum kv_scratch_mode mode = !cache->is_service && take_stamp(cache) ? KV_SCRATCH_REOPEN
                                                                        : KV_SCRATCH_CHECK;
    cache->is_saved = !starts_anew &&
                      kv_scratch_open_as(cache->path, mode, limit, &cache->store) == CONCLAVE_OK &&
                      read_note(cache, note, note_size);
    if (cache->is_saved) {
        return NULL;
    }
    kv_close(cache->store);
    cache->store = NULL;
    return (unlink(cache->path) == 0 || errno == ENOENT) &&
                   kv_scratch_open_as(cache->path, KV_SCRATCH_CREATE, limit, &cache->store) ==
                       CONCLAVE_OK
               ? NULL
               : strerror(errno);
}

const char *replay_cache_open(struct replay_cache *cache, const struct replay_cache_wish *wish,
                              struct resident_limit *limit, void *note, size_t note_size)
{
    *cache = (struct replay_cache){.is_service = wish->is_service,
                                   .lock = -1,
                                   .key = find_key(wish->subject),
                                   .month = clock_wall_ms(&clock_system) / MONTH_MS};
    const char *problem = lock_directory(cache, wish->directory);
    if (problem == NULL) {
        problem = open_store(cache, wish->starts_anew, limit, note, note_size);
    }
    if (problem != NULL && cache->lock >= 0) {
        (void)close(cache->lock);
    }
    return problem;
}

enum conclave_code replay_cache_save(struct replay_cache *cache, struct slice note)
{
    TRY(kv_scratch_save(cache->store, slice_of(&cache->key, sizeof cache->key), note,
                        cache->is_service));
    cache->is_saved = true;
    return CONCLAVE_OK;
}

void replay_cache_close(struct replay_cache *cache)
{
    if (cache->store == NULL) {
        return;
    }
    if (!cache->is_saved || kv_scratch_failure(cache->store) != CONCLAVE_OK) {
        (void)unlink(cache->path); /* a leftover file has no stamp */
    } else {
        write_stamp(cache);
    }
    kv_close(cache->store);
    (void)close(cache->lock);
    cache->store = NULL;
}
