/* conclave export --belenios: writes a decided secret poll as an archive for belenios-tool.
 *
 * The ceremony, the ballots and the trustees' steps come from one node's answers, and are counted
 * again here. The archive gets only what counts: no replaced or void ballot, and no late or wrong
 * step. It needs no trust in that node for the count, but does not show who voted. */
#ifndef CONCLAVE_BELENIOS_EXPORT_POLL_H
#define CONCLAVE_BELENIOS_EXPORT_POLL_H

#include "shell/frame/cli.h"

/* Returns the exit status. */
int belenios_export_poll(struct cli *cli, const char *poll, const char *directory) MUST_USE;

#endif
