/* Makes the n-th write or sync of this process fail. A program that uses these functions gets its
 * own write, writev, pwrite, ftruncate, fallocate, fsync and fdatasync, which libraries such as
 * LMDB call too.
 */
#ifndef TESTS_SUPPORT_DISK_FAULTS_H
#define TESTS_SUPPORT_DISK_FAULTS_H

#include <stdint.h>

/* Makes one call fail with `error` (an errno): the `countdown`-th from now. 1 is the next call, and
 * 0 disarms. */
void disk_faults_arm(uint64_t countdown, int error);

/* Makes every call fail until the next disk_faults_arm. */
void disk_faults_arm_all(int error);

/* Limits the size of every file, as on a full disk: a longer write is cut short. 0 removes the
 * limit. */
void disk_faults_limit(uint64_t file_bytes);

/* Returns true if a call has failed since the last disk_faults_arm. */
bool disk_faults_hit(void);

/* Returns the number of syncs (fsync, fdatasync) since the program began. */
uint64_t disk_faults_sync_count(void);

/* Returns true if `path` was synced by fsync since the program began. Only the last 64 paths are
 * kept. */
bool disk_faults_synced(const char *path);

#endif
