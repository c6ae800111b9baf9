/* Lets a person confirm an agent's ballot before it is signed.
 *
 * The client shows a form with the poll, the answers with their reasons, and the voting rules. The
 * ballot is signed only if the person accepts it.
 *
 * The client returns the person's response together with a state (mcp_call.state). The state has a
 * hash of all that the form showed, and the log position of the ballot that the new one replaces.
 * If any of this has changed in the meantime, the person is asked again. So a client that sends an
 * old response again cannot overwrite a later ballot. */
#ifndef CONCLAVE_MCP_CONFIRM_H
#define CONCLAVE_MCP_CONFIRM_H

#include "services/mcp/agent.h"
#include "shared/ballots/ballot_draft.h"

/* The texts of a form, and those of the errors if the command is not confirmed. */
struct confirm_words {
    const char *title; /* title of the form's yes/no field */
    const char *description;
    const char *nothing; /* start of error messages, such as "nothing was cast" */
    const char *command; /* the equivalent command line, for a person */
};

/* Returns whether a person must confirm ballots and delegations (agent.confirm). */
bool confirm_needed(const struct agent *agent, const struct mcp_call *call);

/* Returns whether a person has confirmed the message. If not, sets
 * `result` to the form for the person (MCP_NEEDS_INPUT) or to a failure. `state` identifies all
 * that is confirmed. */
bool confirm_message(const struct mcp_call *call, const struct confirm_words *words,
                     const char *message, json_t *state, struct mcp_result *result) MUST_USE;

/* Appends a member's text in double quotes on one line. Truncates a text that is wider than
 * `columns`. */
void confirm_quote(struct builder *message, const char *text, size_t columns);

/* Returns whether the ballot `draft` may be signed now. If not, sets `result` to the form for the
 * person (MCP_NEEDS_INPUT) or to a failure. `poll` is the result of shown_read. `replaced` is the
 * member's present ballot in the poll, and may be missing. */
bool confirm_ballot(const struct agent *agent, const struct mcp_call *call, struct answer poll,
                    struct answer replaced, const struct draft *draft, struct mcp_result *result)
    MUST_USE;

#endif
