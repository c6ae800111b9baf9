/* Reads and writes the files of the outbox. See outbox.h. */
#ifndef CONCLAVE_MCP_OUTBOX_FILE_H
#define CONCLAVE_MCP_OUTBOX_FILE_H

#include "services/mcp/agent.h"

/* The directory of a member in a cluster, locked for this process. */
struct outbox_place {
    uint64_t cluster_ms; /* the cluster's time, set by the caller; 0: unknown */
    int lock;            /* file descriptor of the lock file; -1: not locked */
    struct scope *scope; /* set by the caller; owns the texts of this struct and of its entries */
    const char *path;    /* path of the directory */
};

/* Creates the member's directory if it is missing, and locks it. Waits up to `timeout_ms` while
 * another process has the lock. Also removes old files, once a day. On failure returns false and
 * sets `result` to the error. */
bool outbox_place_open(struct outbox_place *place,
                       const uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES], const char *member,
                       uint64_t timeout_ms, struct mcp_result *result) MUST_USE;
void outbox_place_close(struct outbox_place *place);

/* The contents of a file: the last command of a slot. */
struct outbox_entry {
    struct scope *scope;
    const char *path;
    struct buffer command; /* the signed bytes; empty: there is no file */
    const char *context;   /* outbox_call.context */
    json_t *reply;         /* the cluster's reply if it accepted the command; NULL: unknown */
};

/* Reads the file of a slot. If the file does not exist, returns true with an empty command. If it
 * cannot be read, returns false and sets `result` to the error. The caller must close the entry in
 * any case. */
bool outbox_entry_read(const struct outbox_place *place, const char *slot,
                       struct outbox_entry *entry, struct mcp_result *result) MUST_USE;

/* Writes a command that was not sent yet to the file of a slot, and replaces the last one. On
 * failure returns false and sets `result` to the error. The caller must close the entry in any
 * case. */
bool outbox_entry_new(const struct outbox_place *place, const char *slot, const char *context,
                      struct slice command, struct outbox_entry *entry, struct mcp_result *result)
    MUST_USE;

/* Writes the entry with its reply to the file. Ignores failures, because the next call then sends
 * the command again and gets the same reply. */
void outbox_entry_add_reply(const struct outbox_entry *entry);

/* Removes the file. Ignores failures, because the next call then settles the command again. */
void outbox_entry_remove(const struct outbox_entry *entry);

void outbox_entry_close(struct outbox_entry *entry);

#endif
