/* The files of a disk that can fail. Each file has two contents: one that programs see, and one on
 * the medium.
 *
 * A write changes the content that programs see. A sync copies it to the medium, in sectors of 512
 * bytes. The same holds for names: a file that was created, renamed or removed is so on the medium
 * when its directory is synced. A power cut restores the content of the medium. A random share of
 * the other sectors and directories survives too, as if it had been written back earlier.
 *
 * A sync can fail as on Linux: its data counts as written afterwards, although only a part of it or
 * nothing was written. A sync can also report success and write nothing.
 *
 * Paths are absolute ("/log/data.mdb"). Functions return 0 or a negated errno. */
#ifndef CHAOS_STORE_H
#define CHAOS_STORE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>
#include <time.h>

#define STORE_PATH_BYTES   256u
#define STORE_SECTOR_BYTES 512u
#define STORE_BLOCK_BYTES  4096u /* unit in which disk space is counted */
#define STORE_NAMES_MAX    256u

struct store_file {
    uint64_t id;
    bool directory;
    mode_t mode;
    int seen_fd;   /* the file with the content that programs read */
    int medium_fd; /* the file with the content on the medium */
    uint64_t seen_bytes, medium_bytes;
    uint8_t *sectors; /* an enum store_sector for each of the first sector_count sectors */
    size_t sector_count;
    struct timespec changed;
    unsigned opened; /* number of open handles */
};

struct store_name {
    char path[STORE_PATH_BYTES];
    struct store_file *file;
};

struct store_names {
    struct store_name names[STORE_NAMES_MAX];
    size_t count;
};

struct store {
    const char *backing; /* directory for the contents of files */
    uint64_t next_id;
    uint64_t capacity_bytes, used_bytes;
    bool lying;
    uint64_t syncs_to_fail;
    unsigned tear_percent; /* share of the sectors that a failing sync still writes */
    uint64_t random;
    uint64_t syncs, syncs_failed, syncs_lied, sectors_lost;
    struct store_names seen, medium;
};

/* Opens a store in `backing`, an empty directory that must outlive the store. */
int store_open(struct store *store, const char *backing, uint64_t capacity_bytes);

/* Returns the file, or NULL. */
struct store_file *store_find(struct store *store, const char *path);

int store_create(struct store *store, const char *path, mode_t mode, bool directory,
                 struct store_file **file);
int store_remove(struct store *store, const char *path);
int store_rename(struct store *store, const char *from, const char *to);
void store_hold(struct store_file *file);
void store_release(struct store *store, struct store_file *file);

ssize_t store_read(struct store_file *file, void *bytes, size_t size, uint64_t offset);
ssize_t store_write(struct store *store, struct store_file *file, const void *bytes, size_t size,
                    uint64_t offset);
int store_truncate(struct store *store, struct store_file *file, uint64_t size);
int store_sync(struct store *store, struct store_file *file);
int store_sync_directory(struct store *store, const char *path);

/* Simulates a power cut. No file may be open. Each unsynced sector and directory survives with this
 * probability. */
int store_cut(struct store *store, uint64_t seed, unsigned keep_percent);

/* Flips `count` random bits of a file, both in the content that programs see and on the medium. */
int store_flip(struct store *store, const char *path, uint64_t seed, unsigned count);

#endif
