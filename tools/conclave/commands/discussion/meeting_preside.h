/* conclave meeting next, vote, close and adjourn: the commands of the presiding member. */
#ifndef CONCLAVE_MEETING_PRESIDE_H
#define CONCLAVE_MEETING_PRESIDE_H

#include "shell/frame/cli.h"

int meeting_next_run(struct cli *cli);
int meeting_vote_run(struct cli *cli);
int meeting_close_run(struct cli *cli);
int meeting_adjourn_run(struct cli *cli);

/* Prints who presides, the item that has the floor, and whether the meeting is closed. */
void meeting_preside_print(struct cli *cli, struct answer sitting);

#endif
