/* See verify_scratch.h. */
#include "commands/proof/verify_scratch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "common/kv/kv_scratch.h"

#define MAPPED_BYTES (64u * 1024u * 1024u)

static bool open_in(struct verify_scratch *scratch, const char *directory)
{
    scratch->directory = directory;
    if (kv_scratch_open(directory, &scratch->limit, &scratch->store) != CONCLAVE_OK) {
        return false;
    }
    scratch->heap = paged_open(directory, &scratch->limit);
    if (scratch->heap == NULL) {
        int cause = errno;
        kv_close(scratch->store);
        scratch->store = NULL;
        errno = cause;
    }
    return scratch->heap != NULL;
}

void verify_scratch_open(struct verify_scratch *scratch, const struct cli *cli)
{
    const char *named = getenv("TMPDIR");
    *scratch = (struct verify_scratch){.store = NULL};
    resident_limit_open(&scratch->limit, MAPPED_BYTES);
    /* /var/tmp comes first, because /tmp is often in memory. */
    bool opened = named != NULL && named[0] != '\0'
                      ? open_in(scratch, named)
                      : open_in(scratch, "/var/tmp") || open_in(scratch, "/tmp");
    if (!opened && !cli->output.quiet && !cli->output.json) {
        fprintf(cli->output.error,
                "conclave: warning: cannot create a temporary file in %s (TMPDIR): %s. Continuing "
                "in memory, which may not suffice for a large log\n",
                scratch->directory, strerror(errno));
    }
}

void verify_scratch_close(struct verify_scratch *scratch)
{
    kv_close(scratch->store);
    paged_close(scratch->heap);
    resident_limit_close(&scratch->limit);
}

enum conclave_code verify_scratch_failure(const struct verify_scratch *scratch)
{
    TRY(paged_failure(scratch->heap));
    return scratch->store == NULL ? CONCLAVE_OK : kv_scratch_failure(scratch->store);
}

int verify_scratch_error(const struct verify_scratch *scratch, struct cli *cli)
{
    enum conclave_code code = verify_scratch_failure(scratch);
    ASSERT(code != CONCLAVE_OK);
    if (code == CONCLAVE_NO_MEMORY) {
        return cli_error(cli, code, NULL, "out of memory");
    }
    return cli_error(
        cli, code,
        "set TMPDIR to a directory with free space of three times the size of the export",
        "the log was not verified, because the temporary file in %s cannot be "
        "written: %s",
        scratch->directory,
        code == CONCLAVE_DISK_FULL ? "the disk is full" : conclave_code_text(code));
}
