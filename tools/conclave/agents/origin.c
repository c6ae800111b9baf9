/* See origin.h. */
#include "agents/origin.h"

#include <stdio.h>
#include <string.h>

#include "agents/shown.h"
#include "common/json/convert.h"
#include "voting/reasons.h"

/* Returns the id of an answered question whose policy requires `by`, or NULL. */
static const char *find_required(const json_t *poll, const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        const char *id = draft->answers[i].question;
        const json_t *rule =
            answer_at(reasons_question(answer_borrow(draft->scope, poll), id), "rule").json;
        if (strcmp(convert_text(rule, "by"), "required") == 0) {
            return id;
        }
    }
    return NULL;
}

bool origin_set(struct agent *agent, const json_t *poll, struct draft *draft,
                struct mcp_result *result)
{
    ASSERT(agent != NULL && poll != NULL && draft != NULL);
    const char *id = agent_member(agent, result);
    struct draft_by by = {.model = ""};
    struct body params;
    if (id == NULL ||
        !convert_hex_parse(convert_text(poll, "asked"), by.question, sizeof by.question)) {
        return id != NULL; /* polls from before state machine version 4 take no `by` */
    }
    body_init(&params);
    body_text(&params, "id", id);
    json_t *member = agent_ask_for(agent, "member.get", &params, result);
    const char *model = convert_text(member, "model");
    const char *required = find_required(poll, draft);
    if (model[0] != '\0') {
        by.model = scope_copy(draft->scope, slice_of_text(model));
        by.version = agent->model_version == NULL ? "" : agent->model_version;
        shown_digest(poll, by.prompt);
        draft->by = by;
    } else if (required != NULL && strcmp(convert_text(member, "kind"), "model") == 0) {
        agent_fail(
            result,
            "nothing was cast: the policy of %s requires that a ballot of a model says which "
            "model it is, and your record names none. Tell the person who runs this server: "
            "a chair adds it by `conclave member update %s --model NAME`",
            required, id);
    }
    json_decref(member);
    return result->outcome == MCP_DONE;
}
