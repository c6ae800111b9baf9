/* The temporary file in which `verify` keeps everything that grows with the log. */
#ifndef CONCLAVE_VERIFY_SCRATCH_H
#define CONCLAVE_VERIFY_SCRATCH_H

#include "base/resident.h"
#include "frame/cli.h"
#include "kv/kv.h"

struct verify_scratch {
    const char *directory;
    struct resident_limit limit;
    struct kv *store; /* NULL: there is no file, and the auditor uses memory */
};

/* Creates the file in TMPDIR, or else in /var/tmp or /tmp. Prints a warning if that fails, because
 * a small log can be verified without it. */
void verify_scratch_open(struct verify_scratch *scratch, const struct cli *cli);
void verify_scratch_close(struct verify_scratch *scratch);

/* Returns the first failure of the file, or OK. */
enum conclave_code verify_scratch_failure(const struct verify_scratch *scratch) MUST_USE;

/* Prints that failure. Returns the exit status. */
int verify_scratch_error(const struct verify_scratch *scratch, struct cli *cli) MUST_USE;

#endif
