/* Warns about @mentions in a comment that will notify nobody. */
#ifndef CONCLAVE_MENTION_WARNINGS_H
#define CONCLAVE_MENTION_WARNINGS_H

#include "shell/frame/cli.h"

/* Asks the cluster about a comment that was just written or edited, and gives its warnings with
 * warnings_now. `text` is the comment's text. */
void mention_warnings_give(struct cli *cli, uint64_t comment, const char *text);

#endif
