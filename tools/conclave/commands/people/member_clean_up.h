/* conclave member clean-up: removes from everybody's lists what one member has added since a time.
 * It sends only ordinary commands of a chair, so each step is in the log with its reason. */
#ifndef CONCLAVE_MEMBER_CLEAN_UP_H
#define CONCLAVE_MEMBER_CLEAN_UP_H

#include "shell/frame/cli.h"

extern const struct args_option member_clean_up_options[];

/* Runs the command. Returns the exit status. */
int member_clean_up(struct cli *cli);

#endif
