/* The file `behind` in the data directory: since when this node supports a state machine version
 * that its cluster has not reached. It has one line, with that version and a wall time in
 * milliseconds. The alert about a cluster that stays behind counts from then, and so does the time
 * that members get back (consensus/propose/consent.h). A restart must not postpone either.
 *
 * The file's time of modification says when this program last ran. If the log has gone on long
 * after that, the host has gone back to the old release meanwhile, and the count begins anew. */
#ifndef DAEMON_BEHIND_FILE_H
#define DAEMON_BEHIND_FILE_H

#include <stdint.h>

/* Returns the time in the file. If the file is missing, damaged, about another version or long
 * before `last_entry_ms`, writes and returns `now_ms`. A failure to write is only logged. */
uint64_t behind_file_since_ms(const char *data_dir, uint64_t now_ms, uint64_t last_entry_ms);

/* Notes that this program still runs. A failure is logged, unless the file could not be written. */
void behind_file_touch(const char *data_dir);

#endif
