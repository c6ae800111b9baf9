/* conclave meeting occurrences, skip, move and restore: single occurrences of a meeting. */
#ifndef CONCLAVE_MEETING_OCCURRENCE_H
#define CONCLAVE_MEETING_OCCURRENCE_H

#include "shell/frame/cli.h"

int meeting_occurrences_run(struct cli *cli);
int meeting_skip_run(struct cli *cli);
int meeting_move_run(struct cli *cli);
int meeting_restore_run(struct cli *cli);

/* Prints the exceptions of an answer to meeting.get that have not ended, under a heading, and how
 * to make up a lost occurrence. */
void meeting_exceptions_print(struct cli *cli, struct answer meeting, uint64_t now_ms);

/* Warns of each exception that has not ended and that an update has removed. `before` is the
 * meeting before the update. */
void meeting_exceptions_warn_lost(struct cli *cli, struct answer before, struct answer meeting,
                                  uint64_t now_ms);

#endif
