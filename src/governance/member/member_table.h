/* A compact table of all members, with only the fields that a roll needs. Opening a poll reads this
 * table instead of every member's record. It exists from STATE_VERSION_4 on. */
#ifndef GOVERNANCE_MEMBER_TABLE_H
#define GOVERNANCE_MEMBER_TABLE_H

#include "governance/member/member.h"

#define MEMBER_TABLE_ROWS 256u /* rows in a chunk */

struct member_row {
    uint32_t member;    /* member number */
    uint32_t weight;    /* 0: a trustee, which is not even on the roll of imported minutes */
    uint32_t class_set; /* the number under which its classes are stored (state/labels.h) */
    uint32_t role_set;  /* the number under which its roles are stored, in the same way */
    bool active;
};

struct member_rows {
    uint32_t count;
    struct member_row rows[MEMBER_TABLE_ROWS];
};

/* Writes the row of a new or changed member. The member's slices must not point into the store.
 * Does nothing before STATE_VERSION_4. */
enum conclave_code member_table_put(struct machine_context *context, const struct member *member)
    MUST_USE;

/* Writes the rows of all members when STATE_VERSION_4 comes into force. */
enum conclave_code member_table_begin(struct machine_context *context) MUST_USE;

/* Reads the chunk number `place`, counted from 0. Returns NOT_FOUND after the last. */
enum conclave_code member_table_read(struct kv_transaction *transaction, uint32_t place,
                                     struct member_rows *rows) MUST_USE;

#endif
