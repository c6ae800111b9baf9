/* The auditor's own record of the members' affiliations (docs/reference/CONSTITUTION.md,
 * "Affiliations and caps"). A moment is the number of declarations so far, which is
 * audit_people.declarations. */
#ifndef AUDIT_AFFILIATIONS_H
#define AUDIT_AFFILIATIONS_H

#include "proof/audit/people.h"

struct audit_declaration {
    uint64_t moment;      /* the first at which it holds */
    uint32_t affiliation; /* the same number for all spellings of one; 0: none */
    uint64_t locked_until_ms;
    char text[LIMIT_AFFILIATION_BYTES + 1];
    uint32_t letters[LIMIT_AFFILIATION_BYTES]; /* in small letters and without spaces */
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
