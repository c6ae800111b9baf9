/* Shows effects to an agent, and ensures that it has seen them before it signs.
 *
 * A ballot needs `seen` of its poll, which covers the effects (shown.h). A submission, revision or
 * review with effects likewise needs `seen`, a hash of these effects. proposal_get returns it. A
 * call without it signs nothing, and returns the effects with their hash. Calls without effects
 * need no hash, so nothing changes for a cluster without a constitution. */
#ifndef CONCLAVE_MCP_AGENT_EFFECTS_H
#define CONCLAVE_MCP_AGENT_EFFECTS_H

#include "services/mcp/outbox.h"

/* Writes the field `effects` from the argument `effects`, or from `constitution`, the text of a new
 * file. Writes nothing if there is neither. On failure returns false and sets `result`. */
bool agent_effects_write(struct agent *agent, struct answer arguments, struct body *body,
                         struct mcp_result *result) MUST_USE;

/* Returns the plan of an amendment among the effects as a list of lines, which contain texts of
 * members. It is missing if there is no amendment, and after a failure, which sets `result`. */
struct answer agent_effects_plan(struct agent *agent, struct answer effects, bool is_whole,
                                 struct mcp_result *result) MUST_USE;

/* Adds `effects` in words to a result, with the `texts` that they refer to. If
 * they can still be enacted (`is_undecided`), adds the `plan` of an amendment. Adds nothing if
 * there are no effects. On failure returns false and sets `result`. */
bool agent_effects_show(struct agent *agent, json_t *shown, struct answer effects,
                        bool is_undecided, struct mcp_result *result) MUST_USE;

/* Adds the list `texts` of words_effect_for_agent to a result as quotes, unless it is empty. */
void agent_effects_add_texts(json_t *shown, struct answer texts, const char *by);

/* Adds `seen` to a result, if there are effects. */
void agent_effects_add_seen(json_t *shown, struct answer effects);

/* Returns whether there are no effects, or `seen` in the arguments (call->expected) is their hash.
 * Otherwise sets `result` to the cluster's refusal of the command, or else to an error that shows
 * the effects, and stores the arguments in the outbox. */
bool agent_effects_check_seen(struct agent *agent, const struct outbox_call *call,
                              struct answer effects, struct mcp_result *result) MUST_USE;

/* Returns the stored arguments if `given` has their `id` and `seen`, and changes none of the
 * others. Otherwise returns `given`. */
const json_t *agent_effects_recall(struct agent *agent, const struct agent_tool *tool,
                                   const json_t *given);

#endif
