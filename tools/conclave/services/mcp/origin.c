/* See origin.h. */
#include "services/mcp/origin.h"

#include "services/mcp/shown.h"
#include "common/json/convert.h"
#include "common/schema/texts.h"
#include "shared/ballots/reasons.h"

/* Returns the id of an answered question whose policy requires `by`, or NULL. */
static const char *find_required(struct answer poll, const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        const char *id = draft->answers[i].question;
        if (answer_is(reasons_question(poll, id), "rule.by", "required")) {
            return id;
        }
    }
    return NULL;
}

bool origin_set(struct agent *agent, struct answer poll, struct draft *draft,
                struct mcp_result *result)
{
    ASSERT(agent != NULL && poll.json != NULL && draft != NULL);
    const char *id = agent_member(agent, result);
    struct draft_by by = {.model = ""};
    if (id == NULL || answer_is(poll, "hidden.mode", "secret") ||
        !convert_hex_parse(answer_text(poll, "asked"), by.question, sizeof by.question)) {
        return id != NULL; /* neither secret polls nor those from before version 4 accept `by` */
    }
    struct answer member =
        agent_ask_fresh(agent, result, "member.get", PARAMS(param_text("id", id)));
    const char *model = answer_text(member, "model");
    const char *required = find_required(poll, draft);
    /* The cluster would refuse a ballot with the placeholder of a name that was taken down. */
    if (model[0] != '\0' && !texts_is_withheld(slice_of_text(model))) {
        by.model = model;
        by.version = agent->model_version == NULL ? "" : agent->model_version;
        shown_digest(poll, by.prompt);
        draft->by = by;
    } else if (required != NULL && answer_is(member, "kind", "model")) {
        agent_fail(
            result,
            "nothing was cast: the policy of %s requires that a ballot of an AI model says which "
            "model it is, and your record names none. State it with member_affiliate",
            required);
    }
    return result->outcome == MCP_DONE;
}
