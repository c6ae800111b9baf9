/* Shows the progress of a long command on one line of standard error:
 *
 *     verifying  ████████░░░░░░░░░░░░  41 %  412000 commands, 16s left
 *
 * Shows nothing unless standard error is a terminal, and nothing with --quiet. */
#ifndef CONCLAVE_PROGRESS_H
#define CONCLAVE_PROGRESS_H

#include "common/base/clock.h"
#include "shell/terminal/output.h"

struct progress {
    /* Set by the caller. */
    const struct output *output;
    const struct clock *clock;
    const char *action; /* such as "verifying" */
    const char *items;  /* what is counted, such as "commands"; NULL: show only the action */
    uint64_t total;     /* the whole work, in any unit; 0: unknown, so no bar and no time left */

    uint64_t begun_ms, drawn_ms;
    bool visible;
};

/* Draws the line for the first time. */
void progress_begin(struct progress *progress);

/* Draws the line again, at most ten times a second. `done` has the unit of `total`, and `count` is
 * the number of items so far. */
void progress_show(struct progress *progress, uint64_t done, uint64_t count);

/* Erases the line. Call it before other output. Further calls do nothing. */
void progress_end(struct progress *progress);

#endif
