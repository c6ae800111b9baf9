/* The auditor's own record of the members' affiliations (docs/reference/CONSTITUTION.md,
 * "Affiliations and caps"). It keeps all declarations. A "moment" is a value of the counter
 * audit_people.declarations, so a poll freezes all affiliations by storing that number. */
#ifndef AUDIT_AFFILIATIONS_H
#define AUDIT_AFFILIATIONS_H

#include "proof/audit/people.h"

struct audit_declaration {
    uint64_t moment;      /* the first moment at which the declaration applies */
    uint32_t affiliation; /* the same for all spellings of an affiliation; 0: none */
    uint64_t locked_until_ms;
    char text[LIMIT_AFFILIATION_BYTES + 1];
    uint32_t letters[LIMIT_AFFILIATION_BYTES]; /* the text in lower case, without spaces */
    const struct audit_declaration *earlier;   /* of the same member */
    struct audit_declaration *next;            /* in audit_people.first_declaration */
};

/* Returns the number of the affiliation that the person had at this moment, or 0. */
uint32_t audit_affiliation_at(const struct audit_person *person, uint64_t moment);

/* Records a declaration. Errors: BAD_REQUEST if the text is too long; NO_MEMORY. */
enum conclave_code audit_affiliation_declare(struct audit_people *people,
                                             struct audit_person *person, struct slice text,
                                             uint64_t locked_until_ms) MUST_USE;

#endif
