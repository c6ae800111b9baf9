/* Finds the last part of an incremental backup that a recovery code could restore.
 *
 * Only those who may restore when a backup ends can restore it. After an election, the only code on
 * paper may be that of a former officer, which is still valid for the earlier parts. */
#ifndef CONCLAVE_CODE_REACH_H
#define CONCLAVE_CODE_REACH_H

#include "proof/audit/audit.h"
#include "proof/backup/backup_parts.h"
#include "shell/frame/cli.h"

struct code_reach {
    struct backup_parts parts; /* has no parts if the backup is a single file */
    unsigned next_part;        /* the first part whose end the replay has not reached */
    uint64_t next_end_index;   /* the last entry of that part */
    unsigned last_part;        /* the last part that the code could restore; 0: none */
    uint64_t last_time_ms;     /* the log time at the end of that part */
};

/* Prepares the search in the backup at `path`. Returns 0 or the exit status. The caller closes
 * `reach` in both cases. A zeroed `reach` searches nothing, and can be closed too. */
int code_reach_open(struct cli *cli, struct code_reach *reach, const char *path) MUST_USE;
void code_reach_close(struct code_reach *reach);

/* Call this after the auditor has replayed each entry, with the code in cli->key. A repeated replay
 * goes on where the first one ended. Returns 0 or the exit status. */
int code_reach_follow(struct cli *cli, struct code_reach *reach, struct audit *audit,
                      uint64_t index) MUST_USE;

/* Returns advice that names the last part, or "" if the code could restore none. */
const char *code_reach_advice(struct scope *scope, const struct code_reach *reach);

#endif
