/* The auditor's own rules for open links and requests to join (docs/guides/INVITATIONS.md). A link
 * is among the `access` keys of the member who opened it. */
#ifndef AUDIT_OPEN_LINK_H
#define AUDIT_OPEN_LINK_H

#include "proof/audit/people.h"

struct audit_case;

/* All requests to join. A struct of zeros is an empty list. */
struct audit_asks {
    struct audit_index by_id;
    struct audit_request *latest;
};

void audit_asks_close(struct audit_asks *asks, struct paged *heap);

/* Returns true for link.open, link.close, member.ask and member.answer. */
bool audit_open_link_concerns(struct slice kind);

/* Checks and records such a command, which was accepted. Fails as audit_record_command does. */
enum conclave_code audit_open_link_apply(struct audit_case *command) MUST_USE;

#endif
