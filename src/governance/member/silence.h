/* Records the duties that a member has missed since their last command: binding votes, and reviews
 * that became late. It exists from STATE_VERSION_7 on. Only to-do lists read it, so it changes no
 * right and no count. */
#ifndef GOVERNANCE_SILENCE_H
#define GOVERNANCE_SILENCE_H

#include "governance/member/member.h"

struct silence {
    uint32_t missed;
    uint64_t until_ms; /* when the first missed duty ended */
    uint64_t found_ms; /* since when the member counts as silent; 0: not yet */
};

/* Counts a duty that began at `since_ms` and ends now. A member is silent after two that did not
 * overlap. So they have done nothing for the whole of one, however many votes somebody opens. */
enum conclave_code silence_note(struct machine_context *context, uint32_t member, uint64_t since_ms)
    MUST_USE;

/* Forgets the missed duties of a member who has acted, or has another status. */
enum conclave_code silence_end(struct machine_context *context, uint32_t member) MUST_USE;

/* Start a scan of the members who have missed a duty, and read the next. NOT_FOUND at the end. */
void silence_scan(struct scan *scan);
enum conclave_code silence_next(struct kv_transaction *transaction, struct scan *scan,
                                uint32_t *member, struct silence *silence) MUST_USE;

/* Decodes a stored value. */
enum conclave_code silence_read(struct slice value, struct silence *silence) MUST_USE;

#endif
