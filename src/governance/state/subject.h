/* Subjects: what a comment or a task is about. A reference has the kind and the id of the subject:
 * "proposal/P-001", "poll/lunch", "decision/lunch/pizza" (poll and question), or "meeting/weekly".
 */
#ifndef GOVERNANCE_SUBJECT_H
#define GOVERNANCE_SUBJECT_H

#include "governance/state/context.h"

/* The size of the longest reference, which is that of a decision. */
#define SUBJECT_BYTES (sizeof "decision//" - 1 + 2u * LIMIT_ID_BYTES)

enum subject_kind {
    SUBJECT_PROPOSAL = 1,
    SUBJECT_POLL,
    SUBJECT_DECISION,
    SUBJECT_MEETING
};

struct subject {
    enum subject_kind kind;
    struct slice id; /* the reference without its kind */
};

/* Splits a reference. Returns false if its form is invalid. The subject need not exist. */
bool subject_parse(struct slice reference, struct subject *subject);

/* Returns the prefix of references of this kind, such as "proposal/". */
const char *subject_prefix(enum subject_kind kind);

/* Returns whether the text begins with the prefix of a reference, such as "proposal/". */
bool subject_is_reference(struct slice text);

/* Sets `exists` to whether there is such a proposal, poll, decision or meeting. */
enum conclave_code subject_exists(struct kv_transaction *transaction, const struct subject *subject,
                                  bool *exists) MUST_USE;

/* Reads a reference in a command. Refuses an invalid form, and a subject that does not exist.
 * `field` is the name in the refusal. */
enum conclave_code subject_check(struct machine_context *context, const char *field,
                                 struct slice reference, struct subject *subject) MUST_USE;

#endif
