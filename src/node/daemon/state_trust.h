/* Decides whether the state on disk can be trusted after a restart.
 *
 * The state is written without fsync, because it can be rebuilt from the log. Committed changes
 * survive the end of the process, but not a crash of the machine. The file TRUST in the state's
 * directory has the machine's boot id while the state is open (synced before the state is opened),
 * or "clean" after the state was synced and closed. With a different boot id or any other text, the
 * state is deleted.
 *
 * With the same boot id, the page cache has survived if the volume stayed mounted and every
 * write-back succeeded (common/base/file_cache.h). To check this, the data file gets a mark that
 * disappears when the file leaves the page cache. A second line of TRUST says that the mark was
 * set. If the mark is missing or a write-back has failed, the state is deleted too. Checksums
 * cannot replace this check, because a page that reverted to old contents is valid by itself.
 * Without the second line (earlier releases, kernels without marks) the boot id is sufficient.
 */
#ifndef DAEMON_STATE_TRUST_H
#define DAEMON_STATE_TRUST_H

#include <conclave/codes.h>
#include <stdbool.h>
#include <stddef.h>

#include "common/base/assert.h"

#define STATE_TRUST_BOOT_ID_BYTES 64u

/* Reads the machine's boot id. It is empty if the system has none. Then only a clean state is
 * trusted. */
void state_trust_boot_id(char boot_id[STATE_TRUST_BOOT_ID_BYTES]);

/* Returns true if the state can be trusted. */
bool state_trust_holds(const char *directory, const char *boot_id) MUST_USE;

/* Call this before opening the state. Deletes an untrusted state, and sets `wiped` if there was
 * one. Then records that the state is open. Errors: IO, DISK_FULL. */
enum conclave_code state_trust_begin(const char *directory, const char *boot_id, bool *wiped)
    MUST_USE;

/* Deletes the files of a damaged state, whatever TRUST says. Errors: IO. */
enum conclave_code state_trust_wipe(const char *directory, bool *wiped) MUST_USE;

/* Records that the open state is wrong. The next state_trust_begin deletes it. Errors: IO. */
enum conclave_code state_trust_withdraw(const char *directory) MUST_USE;

/* Call this after the state was synced and closed. Errors: IO. */
enum conclave_code state_trust_end(const char *directory) MUST_USE;

#endif
