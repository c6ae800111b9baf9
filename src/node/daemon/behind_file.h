/* The file `behind` in the data directory: since when this node supports a state machine version
 * that its cluster has not reached. It has one line, with that version and a wall time in
 * milliseconds. Only the alert about a cluster that stays behind depends on it, which a restart
 * must not postpone. */
#ifndef DAEMON_BEHIND_FILE_H
#define DAEMON_BEHIND_FILE_H

#include <stdint.h>

/* Returns the time in the file. If the file is missing, damaged or about another version, writes
 * and returns `now_ms`. A failure to write is only logged. */
uint64_t behind_file_since_ms(const char *data_dir, uint64_t now_ms);

#endif
