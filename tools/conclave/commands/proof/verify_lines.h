/* Shared by the files of `conclave verify --export`. verify_export.c reads the file and reports
 * errors, verify_frame.c verifies the lines around the log, verify_tlog.c verifies entries and
 * decisions, and verify_print.c prints the result. */
#ifndef CONCLAVE_VERIFY_LINES_H
#define CONCLAVE_VERIFY_LINES_H

#include "shell/terminal/progress.h"
#include "common/json/entry_line.h"
#include "commands/proof/verify_export.h"
#include "commands/proof/verify_input.h"
#include "commands/proof/verify_scratch.h"
#include "proof/audit/resume.h"
#include "shared/receipts/replay_cache.h"
#include "shared/receipts/verify_signatures.h"

/* The kind of line that is expected next. */
enum verify_expected {
    EXPECT_HEAD,
    EXPECT_CHECKPOINT, /* or an entry */
    EXPECT_ENTRY,      /* or a decision, or the end */
    EXPECT_DECISION,
    EXPECT_END,      /* after a proof line */
    EXPECT_CHECKSUM, /* of a backup */
    EXPECT_NOTHING
};

#define VERIFY_DOUBTS_MAX 20u

/* How a pass over the file uses the cache. */
enum verify_cache_use {
    VERIFY_CACHE_CONTINUE,
    VERIFY_CACHE_FILL,
    VERIFY_CACHE_NONE
};

/* Instead of an exit status: the pass has printed nothing, and the next use must be tried. */
#define VERIFY_AGAIN (-1)

/* The note in the cache. */
struct verify_kept {
    struct audit_progress progress;
    unsigned parts;
    char sha256[2 * BACKUP_SHA256_BYTES + 1];    /* of the last of these parts */
    uint64_t whole_ms, whole_bytes, whole_index; /* of the last pass with the second opinion */
    uint64_t last_term, last_stamp_ms, last_index_before_5, doubt_count;
};

struct verify {
    struct cli *cli;
    const struct verify_wish *wish;
    const char *path;
    struct verify_input input;
    uint64_t line, bytes, command_count; /* read so far */
    struct progress progress;
    struct verify_scratch scratch;
    enum verify_cache_use use;
    struct replay_cache cache;
    struct verify_kept kept; /* as it was read */
    bool has_later_signers;  /* the auditor has followed a link that is not in the log yet */
    struct verify_signatures *signatures;
    enum verify_expected expected;
    struct audit *audit;
    /* In the second pass: the fault of the first pass. The auditor then gives no second opinion.
     * NULL in the first pass. */
    const struct verify_fault *dispute;
    struct verify_fault *fault; /* fault of this pass; verify_export prints it */
    bool backup;
    json_t *head, *checkpoint; /* the parsed lines; NULL: missing */
    uint64_t last_term, last_stamp_ms;
    uint64_t last_index_before_5; /* last entry that left the state machine below version 5 */
    struct backup_hash hash;
    /* Values that are shown but not proven: up to VERIFY_DOUBTS_MAX messages, and the total
     * number. */
    json_t *doubts;
    uint64_t doubt_count;

    struct entry_line usual; /* the last entry line that was recognised without the JSON parser */
    struct buffer commands;  /* the concatenated bytes of an entry's commands */
    struct slice closes[LIMIT_OPEN_POLLS];
    struct audit_command items[LIMIT_BATCH_COMMANDS];
    struct slice internal_commands[LIMIT_BATCH_NOTICES];
    uint8_t internal_bytes[LIMIT_BATCH_NOTICES][LIMIT_NOTICE_BYTES];
};

/* Opens the cache if possible. Returns false if the pass was to continue, and cannot. */
bool verify_cache_open(struct verify *verify) MUST_USE;

/* Saves a replay whose proof holds, if a checkpoint covers all of it. A failure is a warning. */
void verify_cache_save(struct verify *verify);

/* Each of these returns 0, or reports the error and returns the exit status. */

/* Waits for the signature checks so far. Reports a wrong signature, or a failure of the temporary
 * file. These take precedence over errors that were found later, so the functions that report
 * errors call this first. */
int verify_settle(struct verify *verify) MUST_USE;

int verify_out_of_memory(struct verify *verify) MUST_USE;
int verify_bad_line(struct verify *verify, const char *what) MUST_USE;

/* Reports the fault that the auditor found, if `code` is not OK. */
int verify_conclude(struct verify *verify, enum conclave_code code) MUST_USE;

/* Compares a line with the values derived from signed bytes. Takes ownership of `derived` (NULL:
 * out of memory). `index` is the line's log index, or 0. */
int verify_compare(struct verify *verify, uint64_t index, const json_t *shown, json_t *derived)
    MUST_USE;

int verify_line(struct verify *verify, const json_t *json) MUST_USE;
int verify_checksum(struct verify *verify, const char *text, size_t size) MUST_USE;
int verify_entry(struct verify *verify, const json_t *json) MUST_USE;

/* Verifies the entry in verify->usual, which was recognised in `text`. */
int verify_usual_entry(struct verify *verify, struct slice text) MUST_USE;

int verify_decision(struct verify *verify, const json_t *json) MUST_USE;

/* Names of the unsigned fields of the first line, ended by NULL. */
extern const char *const verify_unsigned_of_backups[];
extern const char *const verify_unsigned_of_exports[];

/* Prints the result if the proof holds. Returns 0, VERIFY_IN_PART or VERIFY_DISPUTED. */
int verify_print(const struct verify *verify) MUST_USE;

/* The part of the result that is about the constitution. The JSON is a new value, and null for a
 * cluster without a constitution. */
void verify_print_constitution(const struct verify *verify, const struct audit_summary *summary);
json_t *verify_constitution_json(const struct verify *verify, const struct audit_summary *summary);

/* The part of the result that is about sealed and secret polls. The JSON is a new value. */
void verify_print_hidden(const struct verify *verify, const struct audit_summary *summary);
json_t *verify_hidden_json(const struct verify *verify, const struct audit_summary *summary);

/* Records a value that is shown but cannot be proven, although nothing contradicts it. */
void verify_doubt(struct verify *verify, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
