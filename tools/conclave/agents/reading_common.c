/* See reading.h. */
#include <string.h>

#include "agents/arguments.h"
#include "agents/quote.h"
#include "agents/reading.h"
#include "frame/session.h"
#include "common/json/convert.h"

#define PAGE_ITEMS 20u           /* the default of `limit` */
#define PAGE_BYTES (24u * 1024u) /* a page ends at this size, even before `limit` items */
#define PAGES_MAX  20u           /* how many pages a call may request from the cluster */
#define SEARCHED   200u          /* items per request if polls are hidden, to find enough others */

/* --- Queries --- */

json_t *reading_ask(struct agent *agent, const char *method, struct body *params, uint64_t index,
                    struct mcp_result *result)
{
    int status;
    if (agent->is_cut_off && index > 0) {
        body_close(params);
        agent_fail(result, "the cluster does not answer now. Call the tool again later");
        return NULL;
    }
    agent->is_cut_off = false;
    json_t *answer = session_query_since(agent->cli, method, params, index, &status);
    if (answer == NULL) {
        agent_take_error(agent, result);
    }
    return answer;
}

const char *reading_member(struct agent *agent)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    const char *member = agent_member(agent, &ignored);
    return member == NULL ? "" : member;
}

json_t *reading_params(const struct agent_tool *tool, const struct mcp_call *call)
{
    json_t *params = json_object();
    const char *name;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)call->arguments, name, value)
    {
        if (arguments_has(tool->fields, name)) {
            (void)json_object_set(params, name, value);
        }
    }
    return params;
}

/* --- What the agent may see --- */

bool reading_may_see(const struct agent *agent, const char *poll, struct mcp_result *result)
{
    if (!agent_sees_poll(agent, poll)) {
        agent_fail(result, "this server shows only polls that match %s", agent->polls);
        return false;
    }
    return true;
}

/* Returns whether the agent may see the poll in a path such as "lunch/pizza": here "lunch". */
static bool sees_path(const struct agent *agent, const char *path)
{
    char poll[LIMIT_ID_BYTES + 1];
    (void)snprintf(poll, sizeof poll, "%.*s", (int)strcspn(path, "/"), path);
    return agent_sees_poll(agent, poll);
}

bool reading_sees_subject(const struct agent *agent, const char *subject)
{
    static const char *const kinds[] = {"poll/", "decision/"};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(subject, kinds[i], strlen(kinds[i])) == 0) {
            return sees_path(agent, subject + strlen(kinds[i]));
        }
    }
    return true;
}

void reading_copy_decision(const struct agent *agent, json_t *to, const json_t *from,
                           const char *name)
{
    if (sees_path(agent, convert_text(from, name))) {
        quote_words(to, from, name);
    }
}

json_t *reading_voter(struct agent *agent, const char *poll, uint64_t index,
                      struct mcp_result *result)
{
    const char *member = reading_member(agent);
    struct body params;
    if (member[0] == '\0') {
        return json_null();
    }
    body_init(&params);
    body_text(&params, "id", poll);
    body_text(&params, "member", member);
    json_t *roll = reading_ask(agent, "poll.roll", &params, index, result);
    if (roll == NULL) {
        return NULL;
    }
    const json_t *items = json_object_get(roll, "items");
    json_t *voter = json_null();
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i);
        if (strcmp(convert_text(item, "member"), member) == 0) {
            voter = json_incref(item);
        }
    }
    json_decref(roll);
    return voter;
}

bool reading_is_undecided(const json_t *poll, const json_t *voter)
{
    return strcmp(convert_text(poll, "state"), "open") == 0 && json_is_object(voter) &&
           !convert_bool(voter, "voted");
}

/* --- Lists --- */

/* Requests a page that begins after `after` (NULL: the first one). */
static json_t *ask_page(struct agent *agent, const struct reading_list *list, const json_t *fields,
                        const json_t *after, uint64_t limit, struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    body_fields(&params, fields);
    if (list->is_numbered && json_is_string(after)) {
        body_u64(&params, "after", strtoull(json_string_value(after), NULL, 10));
    } else {
        body_json(&params, "after", after);
    }
    body_u64(&params, "limit", limit);
    return agent_ask(agent, list->method, &params, result);
}

/* Adds the visible items of a page to `shown` until the result is full. Returns the cursor after
 * which the next page begins, or NULL if there are no further items. */
static json_t *take_page(struct agent *agent, const struct reading_list *list, const json_t *page,
                         uint64_t limit, json_t *shown, size_t *bytes)
{
    const json_t *items = json_object_get(page, "items");
    size_t count = json_array_size(items);
    for (size_t i = 0; i < count; i++) {
        json_t *item = list->show(agent, json_array_get(items, i), convert_u64(page, "index"));
        if (item != NULL) {
            *bytes += json_dumpb(item, NULL, 0, JSON_COMPACT);
            (void)json_array_append_new(shown, item);
        }
        if (i + 1 < count && (json_array_size(shown) >= limit || *bytes >= PAGE_BYTES)) {
            return json_object_get(json_array_get(items, i), list->cursor);
        }
    }
    return convert_next_page(page, list->cursor);
}

void reading_run_list(struct agent *agent, const struct reading_list *list, json_t *params,
                      struct mcp_result *result)
{
    uint64_t limit = convert_u64(params, "limit");
    json_t *next = json_incref(json_object_get(params, "after"));
    json_t *shown = json_array();
    size_t bytes = 0;
    limit = limit == 0 ? PAGE_ITEMS : limit;
    (void)json_object_del(params, "limit");
    (void)json_object_del(params, "after");
    for (unsigned pages = 0; pages < PAGES_MAX; pages++) {
        json_t *page = ask_page(agent, list, params, next,
                                agent->polls != NULL && limit < SEARCHED ? SEARCHED : limit,
                                result);
        json_decref(next);
        next = NULL;
        if (page == NULL) {
            break;
        }
        next = json_incref(take_page(agent, list, page, limit, shown, &bytes));
        json_decref(page);
        if (next == NULL || json_array_size(shown) >= limit || bytes >= PAGE_BYTES) {
            break;
        }
    }
    if (result->outcome == MCP_DONE) {
        result->value = json_pack("{s:O}", "items", shown);
        if (next != NULL) {
            json_t *after =
                list->is_numbered && json_is_string(next)
                    ? json_integer((json_int_t)strtoull(json_string_value(next), NULL, 10))
                    : json_incref(next);
            (void)json_object_set_new(result->value, "next", json_pack("{s:o}", "after", after));
        }
    }
    json_decref(next);
    json_decref(shown);
    json_decref(params);
}
