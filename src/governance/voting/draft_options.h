/* Adds options to a question of a new poll. See poll_draft.h. */
#ifndef GOVERNANCE_DRAFT_OPTIONS_H
#define GOVERNANCE_DRAFT_OPTIONS_H

#include "governance/voting/poll_draft.h"

/* Reads the options of a question, whose id and policy are set. Refuses options that do not fit the
 * policy, or whose proposals may not be voted on. A question without options needs a method that
 * allows this. */
enum conclave_code draft_options(struct machine_context *context, struct poll *poll,
                                 struct poll_question *question,
                                 const struct poll_draft_question *body) MUST_USE;

/* Refuses a poll whose ballots would take too long to count when it closes. The poll must already
 * have its roll. */
enum conclave_code draft_check_roll(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
