/* `conclave member rotate-key`. */
#ifndef CONCLAVE_MEMBER_KEY_H
#define CONCLAVE_MEMBER_KEY_H

#include "shared/session/session.h"

int member_rotate_key(struct cli *cli) MUST_USE;

extern const struct args_option member_rotate_key_options[];

#endif
