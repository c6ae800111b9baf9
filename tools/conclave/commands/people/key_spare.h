/* Spare keys, which add a device key: `conclave key code`, `key restore` and `key link`. */
#ifndef CONCLAVE_KEY_SPARE_H
#define CONCLAVE_KEY_SPARE_H

#include "commands/people/link.h"

int key_spare_code(struct cli *cli);
int key_spare_restore(struct cli *cli);
int key_spare_link(struct cli *cli);

/* Makes a sign-in link of the author, whose use ends the key in use. The link works once, within a
 * day, and ends the author's earlier link. The scope owns its text. Prints only errors. Returns 0
 * or the exit status. */
int key_spare_handover(struct cli *cli, const struct link_form *form, const char **link) MUST_USE;

extern const struct args_option key_spare_link_options[];

#endif
