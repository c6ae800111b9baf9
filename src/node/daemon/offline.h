/* Opens the data directory of a stopped node, for the subcommands of conclaved. */
#ifndef DAEMON_OFFLINE_H
#define DAEMON_OFFLINE_H

#include "node/daemon/data_dir.h"

struct offline {
    char path[SETTINGS_VALUE_BYTES]; /* the data directory */
    struct data_dir directory;
};

/* Finds and locks a data directory. `word` is its path, or that of a configuration file that names
 * it. The directory must have a log. Errors, with `error` set: CONFIG; BUSY if the node is running;
 * IO; NO_MEMORY. */
enum conclave_code offline_open(struct offline *offline, const char *word,
                                struct settings_error *error) MUST_USE;
void offline_close(struct offline *offline);

#endif
