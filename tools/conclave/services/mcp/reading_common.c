/* See reading.h. */
#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"

#define PAGE_ITEMS 20u           /* the default of `limit` */
#define PAGE_BYTES (24u * 1024u) /* a page ends at this size, even before `limit` items */
#define PAGES_MAX  20u           /* how many pages a call may request from the cluster */
#define SEARCHED   200u          /* items to request at once if --polls may hide some of them */

/* --- Queries --- */

const char *reading_member(struct agent *agent)
{
    const char *member = agent_member(agent, NULL);
    return member == NULL ? "" : member;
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
    struct scope scope = {.parent = agent_scope(agent)};
    bool is_visible =
        agent_sees_poll(agent, scope_copy(&scope, slice_of(path, strcspn(path, "/"))));
    scope_clear(&scope);
    return is_visible;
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

void reading_copy_decision(const struct agent *agent, json_t *to, struct answer from,
                           const char *name)
{
    if (sees_path(agent, answer_text(from, name))) {
        quote_words(to, from, name);
    }
}

struct answer reading_voter(struct agent *agent, const char *poll, uint64_t index,
                            struct mcp_result *result)
{
    const char *member = reading_member(agent);
    if (member[0] != '\0') {
        struct answer roll = agent_ask(agent, result, "poll.roll",
                                       PARAMS(param_text("id", poll), param_text("member", member)),
                                       .since_index = index);
        answer_foreach (voter, roll, "items") {
            if (answer_is(voter, "member", member)) {
                return voter;
            }
        }
    }
    return answer_borrow(agent_scope(agent), NULL);
}

bool reading_is_undecided(struct answer poll, struct answer voter)
{
    return answer_is(poll, "state", "open") && answer_has(voter, "") && !answer_has(voter, "voted");
}

/* --- Lists --- */

/* Adds the visible items of a page to `shown` until the result is full. Returns the cursor after
 * which the next page begins, or NULL if there are no further items. */
static const char *add_page(struct agent *agent, const struct reading_list *list,
                            const struct pager *pager, uint64_t limit, json_t *shown, size_t *bytes)
{
    size_t count = answer_count(pager->page, "items");
    answer_foreach (item, pager->page, "items") {
        json_t *converted = list->show(agent, item, answer_u64(pager->page, "index"));
        if (converted != NULL) {
            *bytes += json_dumpb(converted, NULL, 0, JSON_COMPACT);
            (void)json_array_append_new(shown, converted);
        }
        if (item_index + 1 < count && (json_array_size(shown) >= limit || *bytes >= PAGE_BYTES)) {
            return answer_text(item, list->cursor);
        }
    }
    return pager->after;
}

/* Prepares to read the list from the argument `after` on. */
static struct pager open_list(struct agent *agent, struct source *source,
                              const struct agent_tool *tool, struct answer arguments,
                              const struct reading_list *list)
{
    json_t *filters = scope_json(arguments.scope, json_copy(arguments.json));
    (void)json_object_del(filters, "limit");
    (void)json_object_del(filters, "after");
    struct pager pager =
        pager_open(source, list->cursor, list->method,
                   PARAMS(agent_fields(agent, tool, filters),
                          param_if(list->is_newest_first, param_flag("newest", true))));
    pager.after = answer_has(arguments, "after") ? answer_format(arguments, "{after}") : NULL;
    return pager;
}

void reading_run_list(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, const struct reading_list *list,
                      struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    struct pager pager = open_list(agent, agent_source(agent, result), tool, arguments, list);
    uint64_t limit = answer_u64(arguments, "limit") == 0 ? PAGE_ITEMS
                                                         : answer_u64(arguments, "limit");
    json_t *shown = scope_json(arguments.scope, json_array());
    const char *next = NULL;
    size_t bytes = 0;
    for (unsigned pages = 0; pages < PAGES_MAX; pages++) {
        pager.page_items = agent->polls != NULL && limit < SEARCHED ? SEARCHED : limit;
        if (!pager_next(&pager)) {
            return;
        }
        next = add_page(agent, list, &pager, limit, shown, &bytes);
        if (next == NULL || json_array_size(shown) >= limit || bytes >= PAGE_BYTES) {
            break;
        }
    }
    result->value = json_pack("{s:O}", "items", shown);
    if (next != NULL) {
        json_t *after = pager_is_numbered(list->method)
                            ? json_integer((json_int_t)strtoull(next, NULL, 10))
                            : json_string(next);
        (void)json_object_set_new(result->value, "next", json_pack("{s:o}", "after", after));
    }
}
