/* Writes the decisions of an export.
 *
 * A poll ends only in an entry that lists it in `closes`, or by a command poll.close,
 * poll.cancel or trustee.result. This holds in all state machine versions. So an export of a part
 * of the log collects these polls, and asks only for their decisions. */
#ifndef CONCLAVE_EXPORT_DECISIONS_H
#define CONCLAVE_EXPORT_DECISIONS_H

#include "commands/proof/export_lines.h"

/* Enough memory for the ids of about 60,000 polls. If more polls end in the exported entries, all
 * decisions are read. */
#define EXPORT_POLLS_BYTES (4u * 1024u * 1024u)

/* Remembers the polls that an entry of log.read may have ended. */
void export_collect_polls(struct export *export, const msgpack_object *entry);

/* Writes conclave.decision.v1 for each decision made by the written entries, in the order of their
 * ids. The decisions have their state after the last of these entries, without links to later
 * decisions. Returns 0, or the exit status of an error that it has reported. */
int export_decisions(struct export *export) MUST_USE;

#endif
