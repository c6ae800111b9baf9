/* Remembers a crash within the state machine, so that the node starts halted at that place and
 * does not crash again (node/consensus/halt/halt.h).
 *
 * A handler of the crash signals writes the file CRASHED in the data directory. The note counts
 * only for the program file that wrote it, because another release may not have the bug.
 */
#ifndef DAEMON_CRASH_NOTE_H
#define DAEMON_CRASH_NOTE_H

#include "node/consensus/replica.h"

/* Returns the place at which this program crashed with this data directory, with entry 0 if there
 * is none, and installs the handler. Call it on the thread that runs the replica. */
struct replica_crash crash_note_open(const char *data_dir);

#endif
