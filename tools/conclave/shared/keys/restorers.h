/* The members who may restore a backup. Its private part is encrypted to their keys. */
#ifndef CONCLAVE_RESTORERS_H
#define CONCLAVE_RESTORERS_H

#include "client/answer/source.h"

/* Reads all items of cluster.restorers. The result is missing after a failure. */
[[nodiscard]] struct answer restorers_list(struct source *source);

/* Appends the public keys of these items, as backup_private_write takes them. */
void restorers_append_keys(struct answer restorers, struct buffer *keys);

#endif
