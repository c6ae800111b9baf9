/* The temporary files in which `verify` keeps everything that grows with the log. */
#ifndef CONCLAVE_VERIFY_SCRATCH_H
#define CONCLAVE_VERIFY_SCRATCH_H

#include "common/base/paged.h"
#include "shell/frame/cli.h"
#include "common/kv/kv.h"

struct verify_scratch {
    const char *directory;
    struct resident_limit limit;
    /* NULL: there are no files, and the auditor uses memory. */
    struct kv *store;
    struct paged *heap;
};

/* Creates the files in TMPDIR, or else in /var/tmp or /tmp. Prints a warning if that fails, because
 * a small log can be verified without them. */
void verify_scratch_open(struct verify_scratch *scratch, const struct cli *cli);
void verify_scratch_close(struct verify_scratch *scratch);

/* Returns the first failure of the files, or OK. */
enum conclave_code verify_scratch_failure(const struct verify_scratch *scratch) MUST_USE;

/* Prints the failure that verify_scratch_failure returns. Returns the exit status. */
int verify_scratch_error(const struct verify_scratch *scratch, struct cli *cli) MUST_USE;

#endif
