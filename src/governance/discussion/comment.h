/* The records of comments and threads.
 *
 * A comment's number is unique in the cluster, and later comments have greater numbers. The state
 * has no texts, only their places in the log. */
#ifndef GOVERNANCE_COMMENT_H
#define GOVERNANCE_COMMENT_H

#include "governance/discussion/discussion.h"

enum comment_kind {
    COMMENT_PLAIN = 1,
    COMMENT_QUESTION,
    COMMENT_SUGGESTION,
    COMMENT_CONCERN
};

struct comment {
    uint64_t number;
    uint8_t kind;
    struct slice on; /* what the comment is about, such as "proposal/P-001" */
    struct slice author;
    uint64_t reply_to;     /* number of the comment that this one replies to; 0: none */
    struct slice voter;    /* id of the voter whose rationale the comment answers; empty: none */
    struct slice mentions; /* numbers of the mentioned members, 4 bytes each, in text order */
    uint64_t place;        /* the comment's position in its thread, from 1 */
    uint64_t index;
    uint64_t time_ms;
    uint32_t versions;   /* number of versions of the text; the last one is current */
    uint64_t text_index; /* log index of the command with the current text */
    uint32_t text_position;
    uint64_t text_ms;
    struct slice resolved_by; /* empty: not resolved */
    uint64_t resolved_ms;
    struct slice hidden_by; /* empty: visible */
    uint64_t hidden_ms;
    uint64_t hidden_index; /* log index of the command with the reason for hiding */
    uint32_t hidden_position;
    bool stays_open; /* a concern that was hidden under a constitution, which does not end it */
};

/* An earlier version of a comment's text: where the log has it, and when it was written. */
struct comment_text {
    uint64_t index;
    uint32_t position;
    uint64_t time_ms;
};

const char *comment_kind_name(uint8_t kind);

/* Returns the kind with this name, or 0. */
uint8_t comment_kind_from_name(struct slice name);

/* Returns whether this is a question or a concern. */
static inline bool comment_can_be_open(const struct comment *comment)
{
    return comment->kind == COMMENT_QUESTION || comment->kind == COMMENT_CONCERN;
}

/* Returns whether this is a question or concern that was neither resolved nor ended by hiding. */
static inline bool comment_is_open(const struct comment *comment)
{
    return comment_can_be_open(comment) && comment->resolved_by.size == 0 &&
           (comment->hidden_by.size == 0 || comment->stays_open);
}

struct subject comment_subject(const struct comment *comment);

/* Load a comment, or return NOT_FOUND. The slices of comment_load point into the store. Those of
 * comment_load_copy point into `copy`, so they stay valid after writes. */
enum conclave_code comment_load(struct kv_transaction *transaction, uint64_t number,
                                struct comment *comment) MUST_USE;
enum conclave_code comment_load_copy(struct kv_transaction *transaction, uint64_t number,
                                     struct buffer *copy, struct comment *comment) MUST_USE;

/* Writes the record. The slices must not point into the store. */
enum conclave_code comment_save(struct machine_context *context, const struct comment *comment)
    MUST_USE;

enum conclave_code comment_text_load(struct kv_transaction *transaction, uint64_t number,
                                     uint32_t version, struct comment_text *text) MUST_USE;
enum conclave_code comment_text_save(struct machine_context *context, uint64_t number,
                                     uint32_t version, const struct comment_text *text) MUST_USE;

/* Returns the highest number of a comment, or 0. */
enum conclave_code comment_last(struct kv_transaction *transaction, uint64_t *number) MUST_USE;

/* --- Threads --- */

/* Starts a key with the parts of a subject, for a record of the subject or as a prefix. */
void thread_key(struct key *key, enum key_space space, const struct subject *subject);

/* Starts a key with a member and the parts of a subject. */
void thread_member_key(struct key *key, enum key_space space, uint32_t member,
                       const struct subject *subject);

/* Appends a comment's number, or its position in the thread, to a key that ends with a subject. */
void thread_key_number(struct key *key, uint64_t number);

/* Reads the number of a comment at the end of a key. Returns CORRUPT if `rest` is too short. */
enum conclave_code thread_number(struct slice rest, uint64_t *number) MUST_USE;

enum conclave_code thread_save(struct machine_context *context, const struct subject *subject,
                               const struct discussion_counts *counts) MUST_USE;

/* The value of a THREAD_OPEN key: the kind of the question or concern in the low byte, and flags.
 */
#define OPEN_ADDRESSED 0x100u /* a question that mentions somebody */
#define OPEN_ANSWERED  0x200u /* a question that its subject's owner has answered */
#define OPEN_UNLISTED  0x400u /* not on the owner's to-do list: old, or beyond a quota */

#endif
