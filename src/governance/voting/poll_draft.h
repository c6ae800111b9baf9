/* Opens a poll in steps. The command poll.open and polls that the cluster opens itself
 * (poll_request.h) share them, so both follow the same rules and write the same records.
 *
 * The caller starts with an empty poll (poll_clear) and calls the functions in this order. All
 * checks come first: a refusal writes nothing. Until poll_draft_write, the slices of the poll may
 * point into the store and the command.
 */
#ifndef GOVERNANCE_POLL_DRAFT_H
#define GOVERNANCE_POLL_DRAFT_H

#include "governance/poll/poll.h"
#include "governance/poll/roll_draft.h"

struct poll_choice;

struct poll_draft_question {
    struct slice id;
    struct slice proposal; /* empty: none */
    struct slice title;    /* empty: use the proposal's title */
    struct slice policy;
    struct slice supersedes; /* the decision to supersede, as "poll/question"; empty: none */
    /* For a question with several options (draft_options.h): */
    const msgpack_object *options; /* an array, or NULL */
    uint64_t winners;              /* number of seats; UINT64_MAX: not given */
    struct slice none;
    struct slice order;
    const struct poll_choice *choice; /* replaces the four fields above in a track's vote */
};

/* Refuses the poll if too many are open, or if its id is taken. */
enum conclave_code poll_draft_place(struct machine_context *context, struct slice id) MUST_USE;

/* Refuses the id of a proposal from STATE_VERSION_8 on, because people type it to reach that
 * proposal's vote. */
[[nodiscard]] enum conclave_code poll_draft_spare_proposals(struct machine_context *context,
                                                            struct slice id);

/* Sets when the poll opens and closes, and under which constitution. Refuses a poll that is too
 * long. */
enum conclave_code poll_draft_times(struct machine_context *context, struct poll *poll,
                                    uint64_t length_ms) MUST_USE;

/* Adds a question. Refuses it if its policy does not exist, if its proposal may not be voted on, or
 * if it repeats another question. */
enum conclave_code poll_draft_question(struct machine_context *context, struct poll *poll,
                                       const struct poll_draft_question *body) MUST_USE;

/* Drafts the roll for poll->electorate. Refuses a roll without voters. */
enum conclave_code poll_draft_roll(struct machine_context *context, struct poll *poll,
                                   struct roll_draft *roll) MUST_USE;

/* Writes the poll and its links to proposals and decisions, and sends the event. The poll must have
 * its id, title and author, and have passed hidden_draft and poll_check_feasibility. Returns only
 * failures.
 */
enum conclave_code poll_draft_write(struct machine_context *context, struct poll *poll,
                                    const struct roll_draft *roll) MUST_USE;

#endif
