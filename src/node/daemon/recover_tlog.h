/* Reads the transparency log of a surviving node, and writes a backup of it. */
#ifndef DAEMON_RECOVER_TLOG_H
#define DAEMON_RECOVER_TLOG_H

#include <stdio.h>

#include "proof/audit/replay.h"
#include "node/daemon/recover_survivor.h"

#define RECOVER_KINDS      48u
#define RECOVER_SHOWN      20u
#define RECOVER_KIND_BYTES (LIMIT_LABEL_BYTES + 1u)
#define RECOVER_LINE_BYTES 256u

struct recover_kind {
    char name[RECOVER_KIND_BYTES];
    uint64_t count;
};

/* The entries after the last one that is known to have been decided. */
struct recover_tail {
    uint64_t entries, commands;
    unsigned kind_count;
    struct recover_kind kinds[RECOVER_KINDS];
    unsigned shown_count; /* number of lines in `shown`, which describe the first commands */
    char shown[RECOVER_SHOWN][RECOVER_LINE_BYTES];
};

struct recover_tlog {
    const struct recover_survivor *survivor;
    uint64_t last_index; /* last entry to read */
    /* All surviving nodes, including this one. The log is checked against their checkpoints and
     * their last applied entries. */
    const struct recover_survivor *survivors;
    unsigned survivor_count;

    uint64_t signed_leaves;     /* size of the largest tree that nodes are known to have signed */
    struct audit_replay replay; /* state, tree and digest after the last entry */
    char name[LIMIT_NAME_BYTES + 1];
    uint64_t entries, commands;
    uint64_t decided_index; /* last entry that a majority is known to have */
    struct recover_tail tail;
};

/* Replays the survivor's log up to `last_index`. Compares the result with the survivor's state and
 * with what nodes have signed. Errors, with `error` set: NOT_PROVEN if they differ; CORRUPT if an
 * entry is damaged; NO_MEMORY; IO. Call recover_tlog_close in any case. */
enum conclave_code recover_tlog_read(struct recover_tlog *record, struct settings_error *error)
    MUST_USE;

/* Returns true if this log lacks entries that are known to have been decided. `what` gets the
 * evidence. */
bool recover_tlog_lacks(const struct recover_tlog *record, char what[RECOVER_LINE_BYTES]);

/* Writes the entries that were read as a backup, with its checksum, and syncs the file. Errors,
 * with `error` set: IO, NO_MEMORY, CORRUPT. */
enum conclave_code recover_tlog_write(struct recover_tlog *record, FILE *file,
                                      struct settings_error *error) MUST_USE;

void recover_tlog_close(struct recover_tlog *record);

#endif
