/* Checks the auditor's signatures on all processors (struct audit_checker).
 *
 * One thread calls these functions. It collects checks in jobs, which the other threads take in
 * order. If too many jobs wait, it runs one itself. So memory is bounded, and no processor is
 * idle. */
#ifndef CONCLAVE_VERIFY_SIGNATURES_H
#define CONCLAVE_VERIFY_SIGNATURES_H

#include "proof/audit/audit.h"

struct verify_signatures;

/* Starts `threads` - 1 further threads, or as many as the system allows. Returns NULL if there is
 * no memory. */
struct verify_signatures *verify_signatures_open(unsigned threads);

/* Stops the threads, without finishing the checks. NULL is allowed. */
void verify_signatures_close(struct verify_signatures *signatures);

struct audit_checker verify_signatures_checker(struct verify_signatures *signatures);

/* Returns true if a check is known to have failed. Does not wait. */
bool verify_signatures_failed(struct verify_signatures *signatures) MUST_USE;

/* Finishes all checks so far. Returns the first one in the order of the log that failed, or NULL.
 * It is valid until verify_signatures_close. */
const struct audit_signature *verify_signatures_finish(struct verify_signatures *signatures)
    MUST_USE;

#endif
