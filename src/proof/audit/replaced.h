/* Tracks which proposal replaced which, independently of the state machine
 * (docs/reference/SEMANTICS.md, "Replacing a proposal").
 *
 * A proposal may name others that it replaces. If it passes, the decisions that accepted them are
 * superseded. If it does not, they are upheld, unless it had no quorum or was cancelled. If
 * imported minutes revoke its acceptance, the proposals that it had replaced are in force again. */
#ifndef AUDIT_REPLACED_H
#define AUDIT_REPLACED_H

#include "proof/audit/links.h"

struct audit_proposal {
    char id[LIMIT_ID_BYTES + 1];
    char replaces[LIMIT_REPLACES][LIMIT_ID_BYTES + 1]; /* of the newest revision */
    uint32_t replaces_count;
    struct audit_matter *accepted_by;         /* the latest question that accepted it, or NULL */
    const struct audit_proposal *replaced_by; /* or NULL */
    struct audit_proposal *next;
};

void audit_replaced_close(struct audit_links *links);

/* Reads the list `replaces` of an accepted proposal.submit or proposal.revise. Ignores other
 * commands. Errors: BAD_REQUEST if it is not a list of ids; NO_MEMORY. */
enum conclave_code audit_replaced_apply(struct audit_links *links, const struct envelope *envelope)
    MUST_USE;

/* Returns how many proposals the newest revision of this one replaces. */
uint32_t audit_replaced_count(const struct audit_links *links, const char *id);

/* Updates the proposals after a question was decided. Errors: NO_MEMORY. */
enum conclave_code audit_replaced_settle(struct audit_links *links, struct audit_matter *matter,
                                         const char *outcome) MUST_USE;

#endif
