/* The tool `todo`, which lists what the agent has to do. See reading.h. */
#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/words/todo.h"
#include "shared/session/own_clock.h"
#include "shared/todo/todo_item.h"
#include "shared/receipts/lost.h"
#include "shared/session/session.h"

#define TODO_ITEMS_MAX 20u /* most items shown besides votes, which are all shown */

/* The tools with which an agent reads an item and settles it, by the item's kind
 * (common/schema/todo.h). Arguments are pairs of a name and a value. Values in braces are replaced
 * (argument_value): `{id}`, `{on}` and `{number}` by fields of the item, `{track}` by the track of
 * an application, `{poll}` by the subject of the item's poll, and `{before}` by the cursor that
 * makes a list begin with the item's comment.
 *
 * `applicant`, `join`, `recovery`, `recover`, `depart`, `asks` and `restorer` are missing, because
 * only a person changes the status or the keys of a member. */
static const struct todo_way {
    const char *kind;
    struct todo_call {
        const char *tool; /* NULL: none */
        const char *arguments[2][2];
    } read, settle;
    /* Template of the subject whose title is shown with the item, such as "poll/{id}". NULL: the
     * subject in the item's field `on`. */
    const char *titled;
    /* Without a constitution nobody attends a meeting, and only chairs get a stuck proposal, which
     * they settle at the command line. */
    bool needs_constitution;
    bool has_begun; /* only for a meeting that is running */
} ways[] = {
    {.kind = "vote",
     .read = {"poll_get", {{"id", "{id}"}}},
     .settle = {"vote_cast", {{"poll", "{id}"}}},
     .titled = "poll/{id}"},
    {.kind = "reconsider",
     .read = {"ballot_list", {{"poll", "{id}"}}},
     .settle = {"vote_cast", {{"poll", "{id}"}}},
     .titled = "poll/{id}"},
    {.kind = "lost", .titled = ""},
    {.kind = "quorum",
     .read = {"poll_get", {{"id", "{id}"}}},
     .settle = {"comment_add", {{"on", "{poll}"}}},
     .titled = "poll/{id}",
     .needs_constitution = true},
    {.kind = "question",
     .read = {"comment_list", {{"on", "{on}"}, {"after", "{before}"}}},
     .settle = {"comment_add", {{"on", "{on}"}, {"reply_to", "{number}"}}}},
    {.kind = "mention",
     .read = {"comment_list", {{"on", "{on}"}, {"after", "{before}"}}},
     .settle = {"comment_add", {{"on", "{on}"}, {"reply_to", "{number}"}}}},
    {.kind = "concern",
     .read = {"comment_list", {{"on", "{on}"}, {"after", "{before}"}}},
     .settle = {"comment_add", {{"on", "{on}"}, {"reply_to", "{number}"}}}},
    {.kind = "answered",
     .read = {"comment_list", {{"on", "{on}"}, {"after", "{before}"}}},
     .settle = {"comment_resolve", {{"comment", "{number}"}}}},
    {.kind = "review",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"review_give", {{"id", "{id}"}}}},
    {.kind = "discuss",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"comment_add", {{"on", "{on}"}}}},
    {.kind = "revise",
     .read = {"proposal_get", {{"id", "{id}"}, {"reviews", "{true}"}}},
     .settle = {"proposal_revise", {{"id", "{id}"}}}},
    {.kind = "repeat",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"proposal_manage", {{"id", "{id}"}, {"action", "repeat"}}}},
    {.kind = "nominated",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"proposal_withdraw", {{"id", "{id}"}}}},
    {.kind = "postponed",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"proposal_manage", {{"id", "{id}"}, {"action", "repeat"}}}},
    {.kind = "stuck",
     .read = {"proposal_get", {{"id", "{id}"}, {"reviews", "{true}"}}},
     .settle = {"proposal_manage", {{"id", "{id}"}}},
     .needs_constitution = true},
    {.kind = "task",
     .read = {"task_get", {{"task", "{number}"}}},
     .settle = {"task_update", {{"task", "{number}"}}},
     .titled = "task/{id}"},
    {.kind = "reassign",
     .read = {"task_get", {{"task", "{number}"}}},
     .settle = {"task_update", {{"task", "{number}"}}},
     .titled = "task/{id}"},
    {.kind = "plan",
     .read = {"proposal_get", {{"id", "{id}"}}},
     .settle = {"task_add", {{"on", "{on}"}}}},
    {.kind = "report",
     .read = {"task_list", {{"on", "{on}"}}},
     .settle = {"comment_add", {{"on", "{on}"}}}},
    {.kind = "apply",
     .read = {NULL, {{NULL}}},
     .settle = {"proposal_submit", {{"track", "{track}"}}},
     .titled = ""},
    {.kind = "notices",
     .read = {"notice_list", {{NULL}}},
     .settle = {"notice_acknowledge", {{"through", "{number}"}}}},
    {.kind = "departure",
     .read = {"notice_list", {{NULL}}},
     .settle = {"departure", {{"id", "{id}"}, {"action", "object"}}}},
    {.kind = "restored",
     .read = {"notice_list", {{NULL}}},
     .settle = {"notice_acknowledge", {{"through", "{number}"}}}},
    {.kind = "moved", .read = {"comment_list", {{"on", "{on}"}}}, .settle = {NULL, {{NULL}}}},
    {.kind = "cancelled", .read = {"comment_list", {{"on", "{on}"}}}, .settle = {NULL, {{NULL}}}},
    {.kind = "meeting",
     .read = {"meeting_get", {{"id", "{id}"}}},
     .settle = {"meeting_attend", {{"id", "{id}"}}},
     .needs_constitution = true,
     .has_begun = true},
    {.kind = "meeting", .read = {"comment_list", {{"on", "{on}"}}}, .settle = {NULL, {{NULL}}}},
};

static const struct todo_way *find_way(struct answer item, bool has_constitution)
{
    const char *kind = answer_text(item, "kind");
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        if (strcmp(ways[i].kind, kind) == 0 && (has_constitution || !ways[i].needs_constitution) &&
            (!ways[i].has_begun || words_todo_has_begun(item))) {
            return &ways[i];
        }
    }
    return NULL;
}

/* Returns whether the agent has a tool. --read-only removes the tools that sign commands. */
static bool has_tool(const struct agent *agent, const char *name)
{
    const struct {
        const struct agent_tool *tools;
        size_t count;
    } tables[] = {{agent_reading, agent_reading_count},
                  {agent_voting, agent_voting_count},
                  {agent_contributing, agent_contributing_count},
                  {agent_governing, agent_governing_count}};
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        for (size_t j = 0; j < tables[i].count; j++) {
            const struct agent_tool *tool = &tables[i].tools[j];
            if (strcmp(tool->name, name) == 0) {
                return !(tool->signs && agent->is_read_only);
            }
        }
    }
    return false;
}

/* Returns the value of an argument. Replaces a value in braces with one from the item. */
static json_t *argument_value(struct answer item, const char *value)
{
    return strcmp(value, "{id}") == 0       ? json_string(quote_word(item, "id"))
           : strcmp(value, "{on}") == 0     ? json_string(quote_word(item, "on"))
           : strcmp(value, "{number}") == 0 ? quote_integer(item, "id")
           : strcmp(value, "{before}") == 0 ? json_integer((json_int_t)answer_u64(item, "id") - 1)
           : strcmp(value, "{track}") == 0  ? json_string(todo_track(item))
           : strcmp(value, "{poll}") == 0   ? json_sprintf("poll/%s", quote_word(item, "id"))
           : strcmp(value, "{true}") == 0   ? json_true()
                                            : json_string(value);
}

/* Adds {tool, arguments} as the field `name`. Adds nothing if the agent does not have the tool. */
static void add_call(const struct agent *agent, json_t *shown, const char *name, struct answer item,
                     const struct todo_call *call)
{
    if (call->tool == NULL || !has_tool(agent, call->tool)) {
        return;
    }
    json_t *arguments = json_object();
    for (size_t i = 0; i < 2 && call->arguments[i][0] != NULL; i++) {
        (void)json_object_set_new(arguments, call->arguments[i][0],
                                  argument_value(item, call->arguments[i][1]));
    }
    (void)json_object_set_new(shown, name,
                              json_pack("{s:s, s:o}", "tool", call->tool, "arguments", arguments));
}

/* Returns how the agent can settle an item. Returns NULL if the item concerns only chairs, or is
 * about a poll that --polls leaves out. */
static const struct todo_way *find_visible_way(const struct agent *agent, struct answer item,
                                               bool has_constitution)
{
    const struct todo_way *way = find_way(item, has_constitution);
    if (way == NULL) {
        return NULL;
    }
    bool is_poll = todo_is_vote(item) || answer_is(item, "kind", "quorum");
    return reading_sees_subject(agent, answer_format(item, is_poll ? "poll/{id}" : "{on}")) ? way
                                                                                            : NULL;
}

/* Returns whether the cluster has a constitution, or false if no item depends on that. */
static bool ask_has_constitution(struct agent *agent, struct answer items,
                                 struct mcp_result *result)
{
    answer_foreach (item, items, "") {
        const struct todo_way *way = find_way(item, true);
        if (way != NULL && way->needs_constitution) {
            return answer_has(agent_ask(agent, result, "cluster.get"), "constitution");
        }
    }
    return false;
}

static json_t *show_item(struct agent *agent, const struct todo_way *way, struct answer item,
                         uint64_t index)
{
    const char *advice = way->has_begun ? words_sentences(item.scope, words_todo_detailed(item),
                                                          words_say(item.scope, "todo.attend"))
                                        : words_todo_advice(item);
    json_t *shown = json_pack("{s:s, s:s*}", "do", advice, "lost",
                              answer_has(item, "lost") ? answer_text(item, "detail") : NULL);
    const char *subject = answer_format(item, way->titled == NULL ? "{on}" : way->titled);
    if (subject[0] != '\0') { /* without a subject, no member wrote the title */
        reading_add_title(agent, shown, item, subject, index);
    }
    quote_times(shown, item, "due");
    if (todo_is_vote(item)) {
        reading_add_secrecy(agent, shown, answer_text(item, "id"), index);
    }
    add_call(agent, shown, "read", item, &way->read);
    /* An agent that settles its list would otherwise bar every departure for a year. */
    if (!answer_is(item, "kind", "departure") || answer_is(item, "id", agent->cli->author)) {
        add_call(agent, shown, "settle", item, &way->settle);
    }
    return shown;
}

/* Queries the member's to-do list. With `limit` 0 the node uses its default limit, and includes all
 * open votes. */
static struct answer ask(struct agent *agent, const char *member, uint64_t limit,
                         struct mcp_result *result)
{
    return agent_ask(
        agent, result, "todo",
        PARAMS(param_text("member", member), param_if(limit > 0, param_number("limit", limit))));
}

static bool has_item(struct answer items, struct answer item)
{
    answer_foreach (other, items, "") {
        if (json_equal(other.json, item.json) != 0) {
            return true;
        }
    }
    return false;
}

/* Returns the key of an item in agent->todo_shown. An item is new again if it has other times, as
 * after a restarted step, or if its meeting has begun. */
static const char *key_of(struct answer item)
{
    return scope_format(item.scope, "%s %d", answer_format(item, "{kind} {on} {id} {since} {due}"),
                        words_todo_has_begun(item));
}

void reading_todo_forget_review(struct agent *agent, const char *proposal)
{
    const char *prefix = scope_format(agent_scope(agent), "review proposal/%s ", proposal);
    const char *key;
    json_t *value;
    void *next;
    json_object_foreach_safe(agent->todo_shown, next, key, value)
    {
        if (strncmp(key, prefix, strlen(prefix)) == 0) {
            (void)json_object_del(agent->todo_shown, key);
        }
    }
}

/* Returns the items of an answer, with `only_new` without those that the agent has got before. Adds
 * the keys of those to `shown`. */
static struct answer select_items(const struct agent *agent, struct answer todo, bool only_new,
                                  json_t *shown)
{
    struct answer items = answer_own(todo.scope, json_array());
    answer_foreach (item, todo, "items") {
        const char *key = key_of(item);
        bool is_known = json_object_get(agent->todo_shown, key) != NULL;
        if (is_known) {
            (void)json_object_set_new(shown, key, json_true());
        }
        if (!is_known || !only_new) {
            (void)json_array_append(items.json, item.json);
        }
    }
    return items;
}

/* Appends the items that the agent sees to `list`: all votes, the items in `preferred`, and the
 * soonest others up to TODO_ITEMS_MAX. Adds their keys to `shown`. Returns how many it left out. */
static json_int_t show_items(struct agent *agent, struct answer items, struct answer preferred,
                             bool has_constitution, uint64_t index, json_t *list, json_t *shown)
{
    json_int_t room = TODO_ITEMS_MAX;
    json_int_t left_out = 0;
    answer_foreach (item, preferred, "") {
        room -= !todo_is_vote(item) && find_visible_way(agent, item, has_constitution) != NULL ? 1
                                                                                               : 0;
    }
    answer_foreach (item, items, "") {
        const struct todo_way *way = find_visible_way(agent, item, has_constitution);
        if (way != NULL && (todo_is_vote(item) || has_item(preferred, item) || room-- > 0)) {
            (void)json_array_append_new(list, show_item(agent, way, item, index));
            (void)json_object_set_new(shown, key_of(item), json_true());
        } else if (way != NULL) {
            left_out++;
        }
    }
    return left_out;
}

void reading_todo_list(struct agent *agent, bool only_new, struct mcp_result *result)
{
    const char *member = agent_member(agent, result);
    if (member == NULL) {
        return;
    }
    struct answer todo = ask(agent, member, 0, result);
    enum conclave_code code = todo.json == NULL ? CONCLAVE_OK
                                                : lost_add_items(agent->cli, member, todo);
    if (code != CONCLAVE_OK) {
        (void)cli_query_failure(agent->cli, code);
        agent_read_error(agent, result);
    }
    json_t *shown = scope_json(todo.scope, json_object());
    struct answer items = select_items(agent, todo, only_new, shown);
    json_int_t known = (json_int_t)json_object_size(shown);
    /* Let the node shorten a long list. Only the node knows which member caused each item, so only
     * it can give each member a fair share of the places. */
    size_t limit = todo_count_votes(items) + TODO_ITEMS_MAX;
    bool is_long = answer_count(items, "") > limit && limit < LIMIT_PAGE_ITEMS;
    struct answer fair = is_long ? ask(agent, member, limit, result)
                                 : answer_borrow(todo.scope, NULL);
    bool has_constitution = ask_has_constitution(agent, items, result);
    if (result->outcome != MCP_DONE) {
        return;
    }
    json_t *list = json_array();
    json_int_t left_out = show_items(agent, items, select_items(agent, fair, only_new, shown),
                                     has_constitution, answer_u64(todo, "index"), list, shown);
    struct answer clock = answer_own(
        todo.scope, json_pack("{s:I}", "now", (json_int_t)own_clock_cluster_ms(agent->cli)));
    result->value = json_pack("{s:s, s:o}", "you_are", member, "items", list);
    quote_times(result->value, clock, "now");
    if (left_out > 0) {
        (void)json_object_set_new(result->value, "later_items", json_integer(left_out));
    }
    if (only_new && known > 0) {
        (void)json_object_set_new(result->value, "older_items_in_todo", json_integer(known));
    }
    if (!todo.scope->failed) { /* otherwise the agent gets an error instead of the items */
        json_decref(agent->todo_shown);
        agent->todo_shown = json_incref(shown);
    }
}

void reading_todo(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                  struct mcp_result *result)
{
    (void)tool;
    (void)call;
    reading_todo_list(agent, false, result);
}
