/* Runs an agent's command so that none of its processes outlives the run: not after the time limit,
 * and not after a crash of this program. Only a process that leaves the command's process group
 * escapes. */
#ifndef CONCLAVE_AGENT_RUN_H
#define CONCLAVE_AGENT_RUN_H

#include "shell/frame/program.h"

struct run_result {
    const char *problem; /* why the command failed; NULL: it ended with status 0 */
    bool was_late;       /* the time limit ended it */
    bool was_stopped;    /* a signal to this program ended it */
};

/* Is called about ten times a second during a run. While it blocks, the run is not ended. */
typedef void run_tick(void *context);

/* Runs the command until it ends, its time is over, or service_is_stopping. Then ends what is left
 * of its process group: by SIGTERM, and after 5 seconds by SIGKILL. The command's standard output
 * is our standard error. `path` is a file that exists during the run. */
struct run_result run_command(struct scope *scope, const struct program_options *command,
                              const char *path, run_tick *tick, void *context);

/* Returns the process group of a run that an earlier process has left and that still has processes,
 * or 0. `path` is as for run_command. */
pid_t run_find_orphans(const char *path);

#endif
