/* The members whom a comment mentions. */
#ifndef GOVERNANCE_MENTIONED_H
#define GOVERNANCE_MENTIONED_H

#include "governance/member/member_spelling.h"
#include "governance/state/context.h"

/* The mentioned members as in comment->mentions: their numbers, 4 bytes each. */
struct mentioned {
    uint8_t members[4u * (LIMIT_MENTIONS + 1u)];
    size_t size;
};

static inline struct slice mentioned_slice(const struct mentioned *mentioned)
{
    return slice_of(mentioned->members, mentioned->size);
}

/* Returns whether `mentions`, in the form of comment->mentions, has the member. */
bool mentioned_has(struct slice mentions, uint32_t member);

/* Finds the members whom a name after an @ can mean. The exact id is tried first, with and then
 * without the punctuation at the end of the name. With `any_case`, both are then tried in any
 * letter case. */
enum conclave_code mentioned_look_up(struct kv_transaction *transaction, struct slice name,
                                     bool any_case, struct member_spellings *found) MUST_USE;

/* Finds the members whom the text of a comment mentions, except the author of the comment. `voter`
 * is the member whose rationale the comment answers, or empty. This member counts as mentioned. */
enum conclave_code mentioned_find(struct machine_context *context, struct slice text,
                                  struct slice voter, uint32_t author, struct mentioned *mentioned)
    MUST_USE;

/* Packs an array with the ids of the members. */
enum conclave_code mentioned_pack(struct machine_context *context, struct slice mentions,
                                  struct buffer *packed) MUST_USE;

#endif
