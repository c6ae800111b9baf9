/* Writes the lines of an export or a backup from the nodes' answers, one page at a time.
 * docs/reference/RECORD.md describes the format. */
#ifndef CONCLAVE_EXPORT_LINES_H
#define CONCLAVE_EXPORT_LINES_H

#include "common/codec/reader.h"
#include "shell/files/out_stream.h"
#include "shared/session/session.h"
#include "commands/proof/export_pace.h"

struct export
{
    struct cli *cli;
    struct source source; /* as cli_source, but leaves it to export_flush to flush the output */
    FILE *file;
    struct out_stream *out; /* the stream of `file`; NULL: standard output */
    bool msgpack;
    bool without_links; /* decisions lack the fields that later votes change */
    uint64_t first;     /* log index of the first entry */
    uint64_t from, to;  /* the next entry to write, and the last one */
    uint64_t entries, commands, decisions;
    uint64_t leaves; /* number of leaves in the written entries */
    bool covered;    /* a final checkpoint covers the last entry (export_until_covered) */

    bool paced; /* slow down while members vote (export_pace.h) */
    struct export_pace pace;

    /* The polls that the written entries may have ended (export_decisions.h). */
    bool all_polls; /* `polls` is not used, and the decisions of all polls are read */
    struct buffer polls;
};

/* Prepares an export of the entries `first` to `to`. Set `whole` if these are all entries of the
 * log, or nearly. `out` may be NULL. */
void export_open(struct export *export, struct cli *cli, struct out_stream *out, uint64_t first,
                 uint64_t to, bool whole);
void export_close(struct export *export);

/* These functions return 0, or the exit status of an error that they have reported. */

/* Writes the line conclave.<name>.v1. Takes ownership of `object` (NULL: out of memory). */
int export_line(struct export *export, const char *name, json_t *object) MUST_USE;

/* Flushes the written lines, and reports a write error. */
int export_flush(struct export *export) MUST_USE;

/* Writes the line conclave.checkpoint.v1, a checkpoint that the nodes have signed. It precedes the
 * entries.
 *
 * If the export has a fixed last entry, writes the newest checkpoint. The line is left out if that
 * checkpoint also covers later entries, which happens if the log has grown since the last entry was
 * chosen.
 *
 * Otherwise waits for a checkpoint that covers everything decided so far, and ends the export with
 * the last entry that it covers. If none comes in time, the export is not covered: it has all
 * entries, and an older checkpoint or none. */
int export_until_covered(struct export *export) MUST_USE;

/* Writes the entries up to `to` or the end of the log, and shows the progress. */
int export_entries(struct export *export) MUST_USE;

/* Returns the fields of the end line (conclave.end.v1) as an object, or NULL. */
json_t *export_counts(const struct export *export);

/* Finds the log entry that contains the Merkle leaf `leaf_number`. Sets `index` to 0 if the log has
 * no such leaf yet. */
int export_find_entry(struct cli *cli, uint64_t leaf_number, uint64_t *index) MUST_USE;

/* Makes the nodes sign a checkpoint now instead of within a second, by asking for the receipt of
 * the last of `size` leaves. That checkpoint usually covers these leaves. A missing receipt is no
 * error. */
int export_hurry_checkpoint(struct cli *cli, uint64_t size) MUST_USE;

#endif
