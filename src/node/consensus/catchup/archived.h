/* Reports log entries whose archive file is missing. No data is lost then, and only a node that
 * cannot continue without such an entry stops. */
#ifndef CONSENSUS_ARCHIVED_H
#define CONSENSUS_ARCHIVED_H

#include "node/consensus/core.h"

/* Logs which file is needed. */
void archived_log(struct replica *replica, uint64_t index);

/* Sets `error` to a text for the client that requested the entry. */
void archived_error(struct replica *replica, uint64_t index, struct codec_error *error);

#endif
