/* conclave constitution show and list: print the versions of the constitution. */
#ifndef CONCLAVE_SHOW_H
#define CONCLAVE_SHOW_H

#include "shell/frame/cli.h"

int show_run(struct cli *cli);
int show_run_list(struct cli *cli);

/* Returns an answer of constitution.get as a file, or NULL if memory runs out. This is its `source`
 * if that means the same as its `file` and is safe on a terminal. The cluster checks neither. */
const char *show_text(struct answer version) MUST_USE;

#endif
