/* conclave meeting next, vote, close and adjourn: the commands of the presiding member. */
#ifndef CONCLAVE_MEETING_PRESIDE_H
#define CONCLAVE_MEETING_PRESIDE_H

#include "shell/frame/cli.h"

int meeting_next_run(struct cli *cli);
int meeting_vote_run(struct cli *cli);
int meeting_extend_run(struct cli *cli);
int meeting_close_run(struct cli *cli);
int meeting_adjourn_run(struct cli *cli);

/* The rows of the commands without options, for the table of `conclave meeting`. */
/* clang-format off */
#define MEETING_PRESIDE_COMMANDS                                                                   \
    {.verb = "next",                                                                               \
     .summary = "Call the next item of a meeting (power preside)",                                 \
     .usage = "ID [PROPOSAL]",                                                                     \
     .details =                                                                                    \
         "If nobody is present who may preside over the item, any member who is may call it.",     \
     .examples = "conclave meeting next annual\n",                                                 \
     .words_min = 1,                                                                               \
     .words_max = 2,                                                                               \
     .run = meeting_next_run},                                                                     \
    {.verb = "vote",                                                                               \
     .summary = "Open the vote on the current item (power preside)",                               \
     .usage = "ID [PROPOSAL]",                                                                     \
     .examples = "conclave meeting vote annual\n",                                                 \
     .words_min = 1,                                                                               \
     .words_max = 2,                                                                               \
     .run = meeting_vote_run},                                                                     \
    {.verb = "extend",                                                                             \
     .summary = "Give the open vote of a meeting more time, once (power preside)",                 \
     .usage = "ID",                                                                                \
     .details = "This adds all the time that `room.extend` in the constitution allows. The "       \
                "The vote is that on the item which has the floor, or on a motion about it.",      \
     .examples = "conclave meeting extend annual\n",                                               \
     .words_min = 1,                                                                               \
     .words_max = 1,                                                                               \
     .run = meeting_extend_run},                                                                   \
    {.verb = "close",                                                                              \
     .summary = "Close a running meeting (power preside)",                                         \
     .usage = "ID",                                                                                \
     .details = "Open votes run their time. Unfinished items come first at the next meeting.",     \
     .examples = "conclave meeting close annual\n",                                                \
     .words_min = 1,                                                                               \
     .words_max = 1,                                                                               \
     .run = meeting_close_run}
/* clang-format on */

/* Prints who presides, the item that has the floor, and whether the meeting is closed. */
void meeting_preside_print(struct cli *cli, struct answer sitting);

#endif
