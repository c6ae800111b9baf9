/* `conclave key request`, `add` and `remove`, and the list of a member's keys. */
#ifndef CONCLAVE_KEY_DEVICE_H
#define CONCLAVE_KEY_DEVICE_H

#include "shared/session/session.h"

/* Makes the key file, or opens it if it exists and is this member's, so that a command can be
 * repeated. Returns 0 or the exit status. */
int key_device_open(struct cli *cli, const char *member, struct auth_key *key) MUST_USE;

int key_device_request(struct cli *cli) MUST_USE;
int key_device_add(struct cli *cli) MUST_USE;
int key_device_remove(struct cli *cli) MUST_USE;

/* Lists the keys of a member, as the cluster knows them. */
int key_device_list(struct cli *cli, const char *member) MUST_USE;

extern const struct args_option key_device_request_options[];
extern const struct args_option key_device_add_options[];
extern const struct args_option key_device_remove_options[];

#endif
