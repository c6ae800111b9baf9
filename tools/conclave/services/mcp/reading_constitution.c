/* The tools that read the constitution, its groups and its notices. See reading.h. */
#include <string.h>

#include "services/mcp/agent_effects.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/answer/fields.h"
#include "client/constitution/planner.h"
#include "client/words/effect.h"
#include "client/words/election.h"
#include "client/words/group.h"
#include "client/words/notice.h"
#include "client/words/step.h"
#include "common/json/convert.h"
#include "shared/constitutions/show.h"

/* --- The constitution --- */

/* Returns what each track is for: its categories, and the effects that it allows or fixes. */
static json_t *show_tracks(struct answer file, struct answer texts)
{
    json_t *tracks = json_object();
    answer_foreach_field (id, track, file, "tracks") {
        struct answer effects = words_list(file.scope);
        json_t *shown = json_object();
        quote_words(shown, track, "from categories may admits");
        answer_foreach (effect, track, "effects") {
            words_add(effects, words_effect_for_agent(effect, texts));
        }
        if (answer_count(effects, "") > 0) {
            (void)json_object_set(shown, "effects", effects.json);
        }
        (void)json_object_set_new(tracks, words_label(id), shown);
    }
    return tracks;
}

static json_t *show_powers(struct answer file)
{
    json_t *powers = json_object();
    answer_foreach_field (power, groups, file, "powers") {
        (void)json_object_set_new(powers, words_label(power), json_string(words_holders(groups)));
    }
    return powers;
}

static void show_overview(struct agent *agent, struct answer constitution, json_t *shown)
{
    struct answer file = answer_at(constitution, "file");
    struct answer texts = words_list(file.scope);
    struct answer member = agent_ask(agent, NULL, "member.get",
                                     PARAMS(param_text("id", reading_member(agent))),
                                     .since_index = answer_u64(constitution, "applied"));
    json_t *you = json_object();
    quote_texts(shown, file, "title text", QUOTE_SOMEBODY);
    quote_words(shown, file, "default_category");
    (void)json_object_set_new(shown, "tracks", show_tracks(file, texts));
    (void)json_object_set_new(shown, "powers_by_hand", show_powers(file));
    agent_effects_add_texts(shown, texts, QUOTE_SOMEBODY);
    quote_words(you, member, "groups inactive_in powers");
    quote_texts(you, member, "affiliation", reading_member(agent));
    (void)json_object_set_new(shown, "you", you);
}

void reading_constitution_get(struct agent *agent, const struct agent_tool *tool,
                              const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct answer constitution =
        agent_ask(agent, result, "constitution.get", .may_be_missing = true);
    if (constitution.json == NULL) {
        if (result->outcome == MCP_DONE) {
            result->value = json_pack("{s:s}", "constitution", words_constitution(constitution));
        }
        return;
    }
    result->value = json_object();
    quote_numbers(result->value, constitution, "version");
    if (convert_bool(call->arguments, "dangers")) {
        struct answer judged =
            planner_judge(agent_source(agent, result), answer_at(constitution, "file"));
        answer_foreach_field (key, lines, judged, "") {
            (void)json_object_set_new(result->value, key,
                                      quote_cluster(lines.scope, words_list_join(lines, "\n")));
        }
    }
    if (!convert_bool(call->arguments, "file")) {
        show_overview(agent, constitution, result->value);
        return;
    }
    const char *text = show_text(constitution);
    if (text == NULL) {
        scope_fail(constitution.scope);
    } else {
        (void)json_object_set_new(result->value, "file",
                                  quote_text(constitution.scope, text, QUOTE_SOMEBODY));
    }
}

/* --- Groups --- */

static json_t *show_group(struct agent *agent, struct answer group, uint64_t index)
{
    (void)agent;
    (void)index;
    json_t *shown = json_object();
    quote_words(shown, group, "id powers");
    quote_texts(shown, group, "title", QUOTE_SOMEBODY);
    (void)json_object_set_new(shown, "holders", json_string(words_group(group)));
    reading_add_words(shown, "election", words_next_election(group));
    return shown;
}

static json_t *show_holder(struct agent *agent, struct answer holder, uint64_t index)
{
    (void)agent;
    (void)index;
    json_t *shown = json_object();
    quote_words(shown, holder,
                answer_has(holder, "active") ? "id successor" : "id active successor");
    quote_times(shown, holder, "until inactive_since");
    quote_numbers(shown, holder, answer_u64(holder, "missed") > 0 ? "missed" : "");
    quote_texts(shown, holder, "affiliation", answer_text(holder, "id"));
    return shown;
}

void reading_group_list(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list groups = {"group.list", "id", show_group, false};
    static const struct reading_list holders = {"group.holders", "id", show_holder, false};
    static const struct agent_tool of_holders = {.source = "group.holders", .fields = "group"};
    bool is_one = json_object_get(call->arguments, "group") != NULL;
    reading_run_list(agent, is_one ? &of_holders : tool, call, is_one ? &holders : &groups, result);
}

/* --- Notices --- */

static json_t *show_notice(struct agent *agent, struct answer notice, uint64_t index)
{
    (void)agent;
    (void)index;
    struct answer texts = words_list(notice.scope);
    json_t *shown = json_object();
    quote_numbers(shown, notice, "number");
    quote_times(shown, notice, "time");
    (void)json_object_set_new(shown, "what", json_string(words_notice_for_agent(notice, texts)));
    agent_effects_add_texts(shown, texts, answer_text(notice, "by"));
    return shown;
}

void reading_notice_list(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"notice.list", "id", show_notice, false};
    static const struct agent_tool of_unread = {.source = "notice.list", .fields = "unread"};
    if (convert_bool(call->arguments, "all")) {
        reading_run_list(agent, tool, call, &list, result);
        return;
    }
    const char *member = agent_member(agent, result);
    if (member != NULL) {
        json_t *arguments = scope_json(agent_scope(agent), json_deep_copy(call->arguments));
        struct mcp_call unread = {.arguments = arguments};
        if (json_object_set_new(arguments, "unread", json_string(member)) != 0) {
            scope_fail(agent_scope(agent));
        }
        reading_run_list(agent, &of_unread, &unread, &list, result);
    }
}
