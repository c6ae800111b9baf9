/* conclave verify --export: verifies a whole export without a server. */
#ifndef CONCLAVE_VERIFY_EXPORT_H
#define CONCLAVE_VERIFY_EXPORT_H

#include "shell/frame/cli.h"

#include "commands/proof/backup_access.h"

/* The exit status if nothing is wrong, but not everything is proven. */
#define VERIFY_IN_PART 8

/* The exit status if the proof holds, but the auditor's second opinion differs
 * (proof/audit/audit.h), or trustees have signed a false result. */
#define VERIFY_DISPUTED 9

/* A reason not to accept a file. */
struct verify_fault {
    enum conclave_code code; /* OK: there is none */
    bool of_form;            /* the fault is a malformed line, not a finding of the auditor */
    uint64_t index;          /* the faulty log entry, or else the last entry that was read */
    const char *text;        /* belongs to cli->scope */
    enum audit_invariant invariant;
    bool needs_upgrade; /* as in struct audit_fault */
};

struct verify_wish {
    const char *path;          /* "-": standard input */
    const uint8_t *cluster_id; /* the id of the expected cluster, 16 bytes; NULL: any */
    size_t first_receipt;      /* index of the first command-line argument that is a receipt */
    /* A further receipt, which is not in a file; `data` is NULL if there is none. */
    struct slice anchor;
    const char *anchor_name;
    /* Where to keep the replay of a directory of parts, whose checksums are valid; or NULL. */
    const char *cache;
    /* If the proof holds, gets who could restore the backup, which the result then names; or NULL.
     */
    struct backup_access *access;
    /* Called instead of printing the result if the proof holds. `dispute` is the objection of the
     * second opinion, or NULL. Returns the exit status. May be NULL. */
    int (*proven)(struct cli *cli, struct audit *audit, const struct verify_fault *dispute,
                  void *context);
    /* Called after each entry that the auditor accepts, before its signatures are known to be
     * valid. Returns 0 or the exit status. May be NULL. */
    int (*replayed)(struct cli *cli, struct audit *audit, uint64_t index, void *context);
    /* Likewise called with the entry itself. May be NULL. */
    void (*read)(const struct audit_entry *entry, void *context);
    void *context;
    uint64_t *taken_ms; /* if the proof holds, gets the time at which a backup was saved; or NULL */
    struct audit_summary *summary; /* likewise, gets the result of the replay */
};

/* Verifies an export or a backup, and compares it with the receipts. Prints the result. Returns the
 * exit status. */
int verify_export(struct cli *cli, const struct verify_wish *wish) MUST_USE;

#endif
