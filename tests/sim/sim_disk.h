/* A node's disk: the in-memory log and state, behind operations that inject faults.
 *
 * When a node crashes within an event, its disk is frozen: the code runs on to the end of the
 * event, but its writes do not reach the disk. For a write that was in progress, the fate of each
 * sector of 512 bytes is random: written or lost. Recovery keeps the valid entries before the first
 * invalid one. A power loss leaves the state of an earlier commit, or a damaged one, which is
 * thrown away as in the daemon.
 */
#ifndef TESTS_SIM_DISK_H
#define TESTS_SIM_DISK_H

#include "common/kv/kv.h"
#include "node/log/log.h"
#include "sim/sim_log.h"

struct sim_disk;

struct sim_disk *sim_disk_open(struct sim_node *node);
void sim_disk_close(struct sim_disk *disk);

/* Returns the log for the replica. */
struct log *sim_disk_log(struct sim_disk *disk);
struct kv *sim_disk_kv(struct sim_disk *disk);

/* Returns the log as it is on the disk, without injected faults. */
struct log *sim_disk_bare_log(struct sim_disk *disk);

/* Returns the checkers' notes of this log. */
const struct sim_log *sim_disk_written(const struct sim_disk *disk);

/* Completes a write of the log. Returns IO or DISK_FULL if a fault was planned for it. */
enum conclave_code sim_disk_write(struct sim_disk *disk, const struct replica_write *write);

/* Decides how much of a write is on the disk after a crash. */
void sim_disk_interrupt(struct sim_disk *disk, const struct replica_write *write);

/* Replaces the state with the one that was written back last, or empties it. */
void sim_disk_power_loss(struct sim_disk *disk);
void sim_disk_wipe_state(struct sim_disk *disk);

enum sim_trouble {
    SIM_WRITE_ERROR, /* nothing was written */
    SIM_SYNC_ERROR,  /* it is unknown how much was written */
    SIM_FULL         /* the disk stays full for a while, or until sim_disk_heal */
};

/* Makes the n-th write from now fail, of the log or of the state. */
void sim_disk_log_trouble(struct sim_disk *disk, enum sim_trouble trouble, uint64_t countdown);
void sim_disk_state_trouble(struct sim_disk *disk, enum sim_trouble trouble, uint64_t countdown);
void sim_disk_heal(struct sim_disk *disk);
bool sim_disk_is_full(struct sim_disk *disk);

/* The first function flips a bit of an entry. The second one flips it back if the entry is still
 * damaged, and repairs damage in the state too. */
void sim_disk_rot(struct sim_disk *disk, uint64_t index, size_t bit);
void sim_disk_mend(struct sim_disk *disk);
uint64_t sim_disk_rotten(const struct sim_disk *disk); /* index of the damaged entry, or 0 */

/* Damages the key that the n-th read of the state from now finds. The damage lasts until the key is
 * written. */
void sim_disk_rot_state(struct sim_disk *disk, uint64_t countdown);
bool sim_disk_state_rotten(const struct sim_disk *disk);

#endif
