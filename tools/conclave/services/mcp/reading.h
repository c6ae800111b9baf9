/* Shared functions of the tools that query the cluster. See agent.h.
 *
 * The tools build their results from individual fields of the cluster's answer (quote.h). Polls
 * that `--polls` hides are left out of all lists, and a query for one of them fails.
 *
 * A parameter `index` is the log index of the tool's first answer. It is the `since_index` of the
 * later queries (client/answer/source.h). */
#ifndef CONCLAVE_MCP_READING_H
#define CONCLAVE_MCP_READING_H

#include "services/mcp/agent.h"

/* Returns the id of the agent's member, or "" if the key file cannot be read. */
const char *reading_member(struct agent *agent);

/* Returns whether the agent may see the poll with this id. If not, sets `result` to the error. */
bool reading_may_see(const struct agent *agent, const char *poll, struct mcp_result *result);

/* Returns whether the agent may see the comments and tasks on a subject, which can be a hidden poll
 * or its decision. A subject is a string such as "decision/lunch/pizza". */
bool reading_sees_subject(const struct agent *agent, const char *subject);

/* Copies a field with a decision's id, such as "lunch/pizza", if the agent may see its poll. */
void reading_copy_decision(const struct agent *agent, json_t *to, struct answer from,
                           const char *name);

/* Returns the entry of the agent's member on the roll of a poll, as the query `poll.roll` returns
 * it. It is missing if the member is not on the roll, and after a failure, which sets `result`. */
struct answer reading_voter(struct agent *agent, const char *poll, uint64_t index,
                            struct mcp_result *result) MUST_USE;

/* Returns whether the poll is open and the agent has not voted. In this case the tools hide the
 * votes of others, so that the agent forms its own opinion. `voter` is the result of
 * reading_voter. */
bool reading_is_undecided(struct answer poll, struct answer voter);

/* Returns the member who wrote a text of a proposal. This can be a former author, because proposals
 * can be transferred. `proposal` is the answer of the query `proposal.get`. `field` is "title",
 * "category", or "sha256" for the body. */
const char *reading_writer(struct answer proposal, const char *field);

/* Adds the title of `item` to `shown`, as a quote of the member who wrote the title of `subject`.
 * The subject is "poll/lunch", "proposal/P-001", "meeting/weekly", "task/7" or
 * "decision/lunch/pizza", which has the title of its poll. */
void reading_add_title(struct agent *agent, json_t *shown, struct answer item, const char *subject,
                       uint64_t index);

/* Adds `kind` to a result about a straw poll or a further call, or about its decision. */
void reading_add_kind(json_t *shown, struct answer poll);

/* Adds a text of the program, unless it is "". */
void reading_add_words(json_t *shown, const char *name, const char *text);

/* Reads a poll, and adds `secrecy` if it is hidden: who could learn an answer, and when. */
void reading_add_secrecy(struct agent *agent, json_t *shown, const char *id, uint64_t index);

/* Adds the track and the current step of a proposal to the result `shown`. Does nothing if the
 * query for them fails, or if `shown` is NULL. */
void reading_add_step(struct agent *agent, const char *proposal, json_t *shown);

/* Adds the size of the discussion of a subject, such as "poll/lunch", to the result `shown`: {on,
 * comments, open_questions, open_concerns}, and if asked for, a few of these `concerns`. On failure
 * returns false and sets `result`, which may be NULL. */
bool reading_add_discussion(struct agent *agent, json_t *shown, const char *on, uint64_t index,
                            bool quotes_concerns, struct mcp_result *result);

/* Sets the result to the agent's to-do list, and remembers its items. With `only_new`, leaves out
 * those that an earlier result had. */
void reading_todo_list(struct agent *agent, bool only_new, struct mcp_result *result);

/* Returns an item of the query `todo` as the agent sees it, as a new reference. */
json_t *reading_todo_item(struct agent *agent, struct answer item, uint64_t index) MUST_USE;

/* Makes the to-do item for a review of the proposal new to the agent again. After a revision, it
 * can return to the list with the same times. */
void reading_todo_forget_review(struct agent *agent, const char *proposal);

/* Adds `imported` with the date and the author that the importer states, if the record has it. */
void reading_add_origin(json_t *shown, struct answer record);

/* Adds a piece of a long text as the quote `name`. The piece begins at `offset`. If there is more
 * text, adds `next` with the offset of the next piece as the argument `argument`. */
void reading_add_piece(struct scope *scope, json_t *shown, const char *name, struct slice whole,
                       const char *by, const char *argument, uint64_t offset);

void reading_text_search(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result);

/* A query that returns a list in pages. */
struct reading_list {
    const char *method;
    const char *cursor; /* the field of an item to pass as `after` for the next page */
    /* Converts an item of the cluster's answer for the agent. Returns NULL to leave it out. */
    json_t *(*show)(struct agent *agent, struct answer item, uint64_t index);
    bool is_newest_first;
};

/* Runs a tool that returns a list. Sets the result to {items, next: {after}}. `next` has the
 * arguments for the next page, and is missing on the last page. A page ends after `limit` items, or
 * earlier if they are long. */
void reading_run_list(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, const struct reading_list *list,
                      struct mcp_result *result);

/* The `run` functions of the tools: reading_todo, reading_poll_list, and so on. */
#define READING_TOOLS(T) \
    T(todo)              \
    T(poll_list)         \
    T(poll_get)          \
    T(ballot_get)        \
    T(ballot_list)       \
    T(delegation_list)   \
    T(decision_list)     \
    T(decision_get)      \
    T(proposal_list)     \
    T(proposal_get)      \
    T(proposal_diff)     \
    T(rules_get)         \
    T(constitution_get)  \
    T(member_list)       \
    T(group_list)        \
    T(notice_list)       \
    T(comment_list)      \
    T(meeting_list)      \
    T(meeting_get)       \
    T(task_list)         \
    T(task_get)          \
    T(report_get)        \
    T(request_status)    \
    T(receipt_verify)

#define READING_TOOL(name_)                                                  \
    void reading_##name_(struct agent *agent, const struct agent_tool *tool, \
                         const struct mcp_call *call, struct mcp_result *result);
READING_TOOLS(READING_TOOL)
#undef READING_TOOL

#endif
