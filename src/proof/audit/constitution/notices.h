/* The notices that the current part of a log entry must send. */
#ifndef AUDIT_NOTICES_H
#define AUDIT_NOTICES_H

#include "proof/audit/events.h"

struct audit_notice {
    const char *kind;
    /* NULL: the field of the event is not compared. The texts outlive the part. */
    const char *by, *proposal;
    struct slice command; /* empty: not compared */
    bool sent;
};

/* A struct of zeros is an empty list. */
struct audit_notices {
    struct audit_notice *all; /* owned */
    size_t count, capacity;
    size_t sent; /* all before this index have been sent */
};

void audit_notices_close(struct audit_notices *notices);

/* Errors: NO_MEMORY. */
enum conclave_code audit_notices_expect(struct audit_notices *notices, struct audit_notice notice)
    MUST_USE;

/* Marks an expected notice as sent. Returns false if the event is none of them. */
bool audit_notices_match(struct audit_notices *notices, const struct audit_event *event) MUST_USE;

/* Returns a notice that has not been sent. If there is none, empties the list and returns NULL. */
const struct audit_notice *audit_notices_finish(struct audit_notices *notices) MUST_USE;

#endif
