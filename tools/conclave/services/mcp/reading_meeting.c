/* The tools meeting_list and meeting_get. See reading.h. */
#include <string.h>

#include "services/mcp/arguments.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/answer/fields.h"
#include "client/report/minutes/minutes.h"
#include "client/words/meeting.h"
#include "client/words/words.h"

#define BUSINESS_MAX 50u
#define MINUTES_MADE "facts text movers lines result foot"
#define MINUTES_TEXTS \
    "title facts sections text names topics motions movers quote lines entries result foot"

static json_t *show_meeting(struct agent *agent, struct answer meeting, uint64_t index)
{
    (void)agent;
    (void)index;
    json_t *shown = json_object();
    quote_words(shown, meeting, "id status repeat group");
    quote_times(shown, meeting, answer_has(meeting, "next") ? "next" : "at");
    (void)json_object_set_new(shown, "lasts_minutes",
                              json_integer((json_int_t)(answer_u64(meeting, "for_ms") / 60000u)));
    quote_texts(shown, meeting, "title place", QUOTE_SOMEBODY);
    return shown;
}

void reading_meeting_list(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"meeting.list", "id", show_meeting, false};
    reading_run_list(agent, tool, call, &list, result);
}

static json_t *show_agenda(struct answer sitting)
{
    json_t *topics = json_array();
    answer_foreach (topic, sitting, "agenda") {
        (void)json_array_append_new(
            topics, quote_text(topic.scope, answer_text(topic, ""), QUOTE_SOMEBODY));
    }
    return topics;
}

static json_t *show_waiting(struct answer sitting)
{
    json_t *items = json_array();
    answer_foreach (waiting, sitting, "waiting") {
        json_t *shown = json_object();
        quote_words(shown, waiting, "proposal kind has_notice carried");
        (void)json_array_append_new(items, shown);
    }
    return items;
}

static json_t *show_business(const struct agent *agent, struct answer page)
{
    json_t *items = json_array();
    answer_foreach (item, page, "items") {
        json_t *shown = json_object();
        quote_times(shown, item, "time");
        quote_words(shown, item, "proposal");
        if (agent_sees_poll(agent, answer_text(item, "poll"))) {
            quote_words(shown, item, "poll");
        }
        (void)json_array_append_new(items, shown);
    }
    return items;
}

/* Copies a part of the minutes, whose field `is_made` by the cluster or is a member's. Minutes do
 * not escape titles, or the reason why an effect failed, so such a sentence counts as a member's.
 */
static json_t *quote_minutes(struct answer part, bool is_made)
{
    if (json_is_string(part.json)) {
        const char *text = answer_text(part, "");
        bool quotes = strstr(text, "“") != NULL ||
                      strcasestr(text, words_say(part.scope, "outcome.void_reason")) != NULL;
        return is_made && !quotes ? quote_cluster(part.scope, text)
                                  : quote_text(part.scope, text, QUOTE_SOMEBODY);
    }
    if (json_is_array(part.json)) {
        json_t *items = json_array();
        answer_foreach (item, part, "") {
            (void)json_array_append_new(items, quote_minutes(item, is_made));
        }
        return items;
    }
    json_t *shown = json_object();
    quote_words(shown, part, "id meeting proposal final");
    quote_times(shown, part, "at time");
    answer_foreach_field (name, value, part, "") {
        bool is_empty = json_array_size(value.json) + json_string_length(value.json) == 0;
        if (!is_empty && arguments_has(MINUTES_TEXTS, name)) {
            (void)json_object_set_new(shown, strcmp(name, "quote") == 0 ? "body" : name,
                                      quote_minutes(value, arguments_has(MINUTES_MADE, name)));
        }
    }
    return shown;
}

static void read_minutes(struct agent *agent, const char *meeting, struct mcp_result *result)
{
    if (agent->polls != NULL) {
        agent_fail(result, "minutes are left out, because they can name hidden polls");
        return;
    }
    const struct meeting_minutes_request request = {.meeting = meeting, .zone = "UTC"};
    struct answer minutes = meeting_minutes_make(agent_source(agent, result), &request);
    if (minutes.json != NULL) {
        result->value = quote_minutes(minutes, false);
        if (answer_has(minutes, "written")) {
            json_t *written = json_object();
            quote_numbers(written, answer_at(minutes, "written"), "revision");
            quote_texts(written, answer_at(minutes, "written"), "text signature", QUOTE_SOMEBODY);
            (void)json_object_set_new(result->value, "written", written);
        }
        if (answer_count(minutes, "facts") > 2) { /* the second fact may then be the place */
            (void)json_array_set_new(json_object_get(result->value, "facts"), 1,
                                     quote_minutes(answer_at(minutes, "facts.1"), false));
        }
    } else if (result->outcome != MCP_FAILED) {
        agent_fail(result, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
}

void reading_meeting_get(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    if (answer_has(arguments, "minutes")) {
        read_minutes(agent, answer_text(arguments, "id"), result);
        return;
    }
    struct param fields = agent_fields(agent, tool, call->arguments);
    struct answer sitting = agent_ask(agent, result, tool->source, PARAMS(fields));
    if (sitting.json == NULL) {
        return;
    }
    uint64_t count = answer_u64(sitting, "business");
    uint64_t skipped = count > BUSINESS_MAX ? count - BUSINESS_MAX : 0;
    struct answer business =
        agent_ask(agent, result, "meeting.business",
                  PARAMS(param_text("id", answer_text(sitting, "meeting")),
                         param_number("at", answer_u64(sitting, "at")),
                         param_text("after", scope_number(sitting.scope, skipped)),
                         param_number("limit", BUSINESS_MAX)),
                  .since_index = answer_u64(sitting, "index"));
    if (business.json == NULL) {
        return;
    }
    json_t *shown = json_object();
    quote_words(shown, sitting, "meeting state group presiding elections");
    quote_texts(shown, sitting, "title place", QUOTE_SOMEBODY);
    quote_times(shown, sitting, "at until");
    if (answer_has(sitting, "floor")) {
        json_t *item = json_object();
        quote_words(item, answer_at(sitting, "floor"), "proposal state");
        quote_times(item, answer_at(sitting, "floor"), "vote_from");
        reading_add_words(item, "rewriting", answer_text(sitting, "floor.rewriting.proposal"));
        (void)json_object_set_new(shown, "floor", item);
    }
    quote_numbers(shown, sitting, "invited present");
    (void)json_object_set(shown, "quorum", words_meeting_quorums(sitting).json);
    (void)json_object_set_new(shown, "agenda", show_agenda(sitting));
    (void)json_object_set_new(shown, "waiting", show_waiting(sitting));
    (void)json_object_set_new(shown, "taken_up", show_business(agent, business));
    result->value = shown;
}
