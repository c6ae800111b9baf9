/* Remembers a crash within the state machine, so that the node starts halted at that place and
 * does not crash again (node/consensus/halt/halt.h).
 *
 * A handler of the crash signals writes the file CRASHED in the data directory. The note counts
 * only for the program file that wrote it, because another release may not have the bug.
 */
#ifndef DAEMON_CRASH_NOTE_H
#define DAEMON_CRASH_NOTE_H

#include "node/consensus/replica.h"

/* Installs the crash handler. Returns the entry and part in which this program last crashed with
 * this data directory, or entry 0 if it has not crashed. Call it on the thread that runs the
 * replica. */
struct replica_crash crash_note_open(const char *data_dir);

#endif
