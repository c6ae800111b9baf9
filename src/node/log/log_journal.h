/* The journal in front of the LMDB log. This is the backend of log.h that nodes use.
 *
 * The happy path is: an append encodes its entries into one frame (log_frame.h), and overwrites a
 * part of the journal's file -> with that single write it is durable -> the entries stay in memory
 * for reads -> a thread moves them to LMDB in larger transactions. It does so when 128 KiB are
 * waiting (or a quarter of the file is used), after a pause without appends, when the log
 * closes, and when an append needs the space. The same transaction stores a mark in LMDB, which
 * says up to which frame the entries were moved. Opening the log reads the frames after the mark,
 * moves them to LMDB, and restarts the file with a sequence number never used before. Votes, the
 * identity, and appends that are too large for the file are written to LMDB directly.
 *
 * The failure modes are:
 * - A full disk. The entries stay in the journal, where they are just as durable, and log_full
 *   returns true. Appends fail with DISK_FULL once the journal is full too. The thread retries
 *   until there is disk space.
 * - A failed write. Every later write then fails with IO.
 * - A crash during a write. The frame is incomplete and was never acknowledged. The next opening
 *   ignores it, even if some of its sectors are unreadable.
 * - Damage, an unreadable sector in a frame that may have been acknowledged, or a missing file
 *   although the mark says that it may have frames. Opening then fails with CORRUPT, so that the
 *   log never loses acknowledged entries silently.
 * - LMDB fails for another reason. The entries stay in the journal, and appends fail once it is
 *   full.
 */
#ifndef LOG_LOG_JOURNAL_H
#define LOG_LOG_JOURNAL_H

#include "node/log/log.h"

struct log_journal_config {
    size_t map_bytes;   /* initial size of LMDB's map; 0 for the default */
    uint64_t bytes;     /* size of a new file, in whole blocks of 4,096 bytes; 0 for the default */
    unsigned idle_ms;   /* pause without appends after which entries are moved to LMDB; 0: never */
    bool buffered_only; /* for tests: no O_DIRECT */
};

/* Opens or creates `directory` like log_lmdb_open, with the same errors. An LMDB log without a
 * journal gets one. If `config` is NULL, a new journal has 8 MiB, and `idle_ms` is 100. */
enum conclave_code log_journal_open(const char *directory, const struct log_journal_config *config,
                                    struct log **log) MUST_USE;

/* Moves all entries to LMDB now. Errors are those of a write. */
enum conclave_code log_journal_drain(struct log *log) MUST_USE;

#endif
