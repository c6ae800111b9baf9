/* Tracks which decision superseded which, independently of the state machine
 * (docs/reference/PROTOCOL.md, "decision").
 *
 * A question may name a decision to supersede. The outcome of the question decides whether it does:
 *
 * - "cancelled", "tied" and "no_quorum" never supersede the decision.
 * - In state machine versions 2 and 3, each other outcome supersedes it.
 * - From version 4 on, "passed" supersedes it, and the others uphold it.
 * - In imported minutes, each other outcome supersedes it, because they correct earlier minutes.
 * - If the decision is not in force, each other outcome supersedes it. Only polls that were opened
 *   under an earlier version can name such a decision. */
#ifndef AUDIT_LINKS_H
#define AUDIT_LINKS_H

#include "proof/audit/poll.h"
#include "common/codec/envelope.h"

/* The first state machine version with constitutions, and with the corrections for every cluster.
 */
#define AUDIT_RULES_CORRECTED 5u

#define AUDIT_RULES_OUTAGES 6u /* first version in which a restore extends the open polls */

/* First version whose rules allow for members who resign, tie or go silent. */
#define AUDIT_RULES_LIFE 6u

/* First version in which an outage or the removal of a host decides nothing. */
#define AUDIT_RULES_FAILURES 7u

/* First version in which neither the listed order, a late ballot nor an officer decides a vote. */
#define AUDIT_RULES_BALLOTS 8u

#define AUDIT_LINK_ID_BYTES (2u * LIMIT_ID_BYTES + 2u) /* "poll/question", with its NUL */
#define AUDIT_UPHELD_MAX    100u /* most items in `upheld_by`; later ones are dropped */

/* The numbers of tasks on a decision or proposal. */
struct audit_work {
    uint64_t tasks, unfinished;
};

/* A question, and how later questions affected its decision. Each option with a proposal has a
 * record of its own. */
struct audit_matter {
    char id[AUDIT_LINK_ID_BYTES];
    char proposal[LIMIT_ID_BYTES + 1]; /* "": none */
    bool imported; /* from imported minutes, so it supersedes even if it does not pass */
    bool decided;  /* its poll was closed or cancelled */
    bool passed;
    /* For a question about a proposal: whether any decision on that proposal was in force before
     * the poll opened, and whether one is now. For other questions, `in_force` says whether the
     * question itself is a decision in force. */
    bool was_in_force, in_force;
    bool as_option; /* the decision in force rejected the proposal as one of several options */
    struct audit_matter *supersedes; /* the decision that the question asks to supersede, or NULL */
    const struct audit_matter *superseded_by;
    const char *replaced_by; /* id of the proposal that replaced this one's proposal, or NULL */
    /* Owned; failed attempts to supersede it, oldest first. */
    const struct audit_matter **upheld_by;
    uint32_t upheld_count;
    struct audit_work work;
    uint64_t opened_index; /* for the vote of a constitution's track: its first log entry */
    /* For an option, the record of its question. For a question, this record itself. */
    struct audit_matter *question;
    uint32_t option;                  /* for an option: its index in the question */
    struct audit_matter *next_option; /* list of the question's options that have a proposal */
    bool has_free_winner;             /* an option without a proposal won */
    struct audit_matter *next;        /* list of all records, in the order of opening */
};

struct audit_links {
    struct paged *heap; /* allocator of the records; NULL: ordinary memory */
    struct audit_index by_id;
    struct audit_index by_proposal; /* the latest question on each proposal */
    struct audit_matter *first;
    struct audit_index proposals; /* the records of proposals (replaced.h) */
    struct audit_proposal *first_proposal;
    uint64_t rules; /* current state machine version */
};

/* Returns false if the next vote on the question starts from scratch: after "no_quorum",
 * "cancelled" and "tied". */
bool audit_links_decides(const char *outcome);

/* Returns the outcome for the proposal of one option. If another option was chosen, this is "tied":
 * the proposal returns to its earlier stage. */
const char *audit_links_outcome(const struct audit_question *question, uint32_t option);

/* Frees the links. A zeroed struct is allowed. */
void audit_links_close(struct audit_links *links);

/* Puts a later state machine version into force. */
void audit_links_raise(struct audit_links *links, uint64_t rules);

/* Adds the questions of an accepted poll.open. Errors: BAD_REQUEST if a question supersedes one
 * that does not exist; NO_MEMORY. */
enum conclave_code audit_links_begin(struct audit_links *links, const msgpack_object *body)
    MUST_USE;

/* Updates the links after a poll was closed or cancelled. Errors: NO_MEMORY. */
enum conclave_code audit_links_settle(struct audit_links *links, const struct audit_poll *poll)
    MUST_USE;

/* Puts a proposal in force under a constitution. `*matter` is the question that the proposal has
 * passed. If it is NULL, because no vote passed, it is set to a new record without an id. Errors:
 * NO_MEMORY. */
enum conclave_code audit_links_enact(struct audit_links *links, const char *proposal,
                                     struct audit_matter **matter) MUST_USE;

/* Puts a rival text in force that has won this question. Errors: NO_MEMORY. */
enum conclave_code audit_links_enact_rival(struct audit_links *links, struct audit_matter *question,
                                           const char *rival) MUST_USE;

/* Adds a vote that upheld the decision, up to AUDIT_UPHELD_MAX. Errors: NO_MEMORY. */
enum conclave_code audit_links_uphold(const struct audit_links *links, struct audit_matter *matter,
                                      const struct audit_matter *by) MUST_USE;

/* Returns the question "poll/question", or NULL. */
struct audit_matter *audit_links_find(const struct audit_links *links, struct slice poll,
                                      struct slice question);

/* Returns the latest question on a proposal, or NULL. */
const struct audit_matter *audit_links_latest(const struct audit_links *links,
                                              struct slice proposal);

#endif
