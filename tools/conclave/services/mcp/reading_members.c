/* The tool member_list. See reading.h. */
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "common/json/convert.h"

/* Officers can set these texts too, and the cluster does not report who did. */
static json_t *show_member(struct agent *agent, struct answer member, uint64_t index)
{
    (void)agent;
    (void)index;
    json_t *shown = json_object();
    quote_words(shown, member, "id kind status classes roles groups inactive_in powers");
    quote_numbers(shown, member, answer_u64(member, "weight") == 1 ? "hours" : "weight hours");
    quote_texts(shown, member, "name model affiliation specialization", QUOTE_SOMEBODY);
    return shown;
}

void reading_member_list(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"member.list", "id", show_member, false};
    const char *id = convert_text(call->arguments, "id");
    if (id[0] == '\0') {
        reading_run_list(agent, tool, call, &list, result);
        return;
    }
    struct answer member = agent_ask(agent, result, "member.get", PARAMS(param_text("id", id)));
    if (member.json != NULL) {
        json_t *shown = show_member(agent, member, 0);
        quote_times(shown, member, "joined_at");
        result->value = json_pack("{s:[o]}", "items", shown);
    }
}
