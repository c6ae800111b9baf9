/* Writes exports without a cluster. The state machine decides the commands, and does not check
 * their signatures, so tests can forge them. There is no checkpoint, so `verify` proves such an
 * export only in part. The functions abort on any error. */
#ifndef TESTS_SUPPORT_EXPORT_MAKER_H
#define TESTS_SUPPORT_EXPORT_MAKER_H

#include <stdio.h>

#include "proof/audit/replay.h"
#include "support/actors.h"

#define EXPORT_MAKER_START_MS UINT64_C(1767225600000)

struct export_maker {
    FILE *file;
    struct actor chair;
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint64_t index, time_ms; /* of the last entry */
    uint64_t not_after_ms;   /* for the next commands */
    uint64_t command_total;
    struct audit_replay replay;
    struct buffer commands[LIMIT_BATCH_COMMANDS];
    uint32_t command_count; /* of the next entry */
};

/* Writes the first line, the configuration and the genesis: entries 1 and 2. */
void export_maker_open(struct export_maker *maker, FILE *file);

/* Adds a command to the next entry. Returns the buffer for its bytes. */
struct buffer *export_maker_command(struct export_maker *maker);

/* Adds a command whose body is {"id": id}, such as poll.close. */
void export_maker_about(struct export_maker *maker, const char *kind, const char *id);

/* Decides and writes the next entry, a millisecond after the last one, if it has commands. */
void export_maker_entry(struct export_maker *maker);

/* Writes the last entry, the decisions and the last line. Does not close the file. */
void export_maker_close(struct export_maker *maker);

#endif
