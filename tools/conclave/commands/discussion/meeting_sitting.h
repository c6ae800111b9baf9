/* conclave meeting attend, leave and minutes. Each concerns one occurrence of a meeting. */
#ifndef CONCLAVE_MEETING_SITTING_H
#define CONCLAVE_MEETING_SITTING_H

#include "shell/frame/cli.h"

int meeting_attend_run(struct cli *cli);
int meeting_leave_run(struct cli *cli);
int meeting_minutes_run(struct cli *cli);
int meeting_write_minutes_run(struct cli *cli);

/* Prints who is present at a meeting, and the proposals that wait for it. `sitting` is the answer
 * to meeting.sitting. Prints nothing without a constitution. */
void meeting_sitting_print(struct cli *cli, struct answer sitting);

#endif
