/* Notes are the texts of a poll that no count reads: descriptions, and who extended the poll,
 * withdrew an option or stated an outcome. They are apart from the record POLL, which every batch
 * of ballots loads. They exist from state machine version 5 on, and never change. */
#ifndef GOVERNANCE_POLL_NOTE_H
#define GOVERNANCE_POLL_NOTE_H

#include "governance/poll/poll.h"
#include "governance/state/query.h"

enum poll_note_kind {
    NOTE_DESCRIPTION = 1,
    NOTE_OPTION,     /* `item` is an index into poll.options; `member` is the candidate, or empty */
    NOTE_WITHDRAWAL, /* `item` likewise */
    NOTE_EXTENSION,  /* `item` counts from 0 */
    NOTE_STATEMENT,  /* `item` is from poll_statement_item */
    NOTE_RESTORE,    /* has only `to_ms`, the deadline from the latest restore, which replaces it */
    NOTE_DATE        /* has only `text`, the day of an imported vote; from version 7 on */
};

struct poll_note {
    struct slice member; /* the id of its author */
    uint64_t time_ms;
    uint64_t from_ms, to_ms; /* of an extension: the earlier and the later deadline */
    struct slice text;
};

/* Returns the item of a question's statement. `number` counts from 0. */
static inline uint32_t poll_statement_item(uint32_t question, uint32_t number)
{
    return question * LIMIT_STATEMENTS + number;
}

/* Stores a note. The slices must not point into the store. */
enum conclave_code poll_note_save(struct machine_context *context, uint32_t poll,
                                  enum poll_note_kind kind, uint32_t item,
                                  const struct poll_note *note) MUST_USE;

/* Loads a note. If there is none, empties `note` and returns OK. The slices point into the
 * store. */
enum conclave_code poll_note_load(struct kv_transaction *transaction, uint32_t poll,
                                  enum poll_note_kind kind, uint32_t item, struct poll_note *note)
    MUST_USE;

/* Counts the statements of a question's outcome. */
enum conclave_code poll_statement_count(struct kv_transaction *transaction, uint32_t poll,
                                        uint32_t question, uint32_t *count) MUST_USE;

/* Stores the descriptions and candidates of a poll that has just opened. `body` is that of its
 * poll.open, which has passed all checks. */
enum conclave_code poll_notes_open(struct machine_context *context, const struct poll *poll,
                                   const msgpack_object *body) MUST_USE;

#endif
