/* Spare keys, which add a device key: `conclave key code`, `key restore` and `key link`. */
#ifndef CONCLAVE_KEY_SPARE_H
#define CONCLAVE_KEY_SPARE_H

#include "frame/cli.h"

int key_spare_code(struct cli *cli);
int key_spare_restore(struct cli *cli);
int key_spare_link(struct cli *cli);

extern const struct args_option key_spare_link_options[];

#endif
