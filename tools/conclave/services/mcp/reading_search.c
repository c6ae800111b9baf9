/* The tool that searches titles and texts. See reading.h. */
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"

#define ITEMS_MAX 20u
#define PAGES_MAX 16u /* for one call, because a page can be empty */

static void add_found(struct agent *agent, json_t *items, struct answer found)
{
    const char *subject = answer_has(found, "on") ? answer_text(found, "on")
                                                  : answer_format(found, "{kind}/{id}");
    if (reading_sees_subject(agent, subject)) {
        json_t *shown = json_object();
        quote_words(shown, found, "kind id on");
        quote_texts(shown, found, "title excerpt", QUOTE_SOMEBODY);
        (void)json_array_append_new(items, shown);
    }
}

/* Ends only at the end of a page, because no item is a place at which the search could go on. */
void reading_text_search(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    struct pager pager = pager_open(agent_source(agent, result), "id", tool->source,
                                    PARAMS(param_text("q", answer_text(arguments, "q"))));
    json_t *items = scope_json(arguments.scope, json_array());
    pager.after = answer_has(arguments, "after") ? answer_text(arguments, "after") : NULL;
    for (unsigned pages = 0; pages < PAGES_MAX && json_array_size(items) < ITEMS_MAX; pages++) {
        pager.page_items = ITEMS_MAX - json_array_size(items);
        if (!pager_next(&pager)) {
            return;
        }
        answer_foreach (found, pager.page, "items") {
            add_found(agent, items, found);
        }
        if (pager.after == NULL) {
            break;
        }
    }
    result->value = json_pack("{s:O}", "items", items);
    if (pager.after != NULL) {
        (void)json_object_set_new(result->value, "next", json_pack("{s:s}", "after", pager.after));
    }
}
