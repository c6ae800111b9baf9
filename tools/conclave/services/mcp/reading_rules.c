/* The tool rules_get: the settings, policies and tracks in force, in words. See reading.h. */
#include <string.h>

#include "services/mcp/agent_effects.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/answer/fields.h"
#include "client/words/rule.h"
#include "client/words/step.h"
#include "client/words/track.h"

#define PAGE_BYTES (16u * 1024u) /* a result ends after the item that reaches this size */
#define PAGE_ITEMS 50u           /* items to request at once */

/* --- Policies and tracks --- */

/* Describes a policy. `version` is an answer of policy.get. */
static json_t *show_policy(struct answer version)
{
    struct answer policy = answer_at(version, "policy");
    json_t *shown =
        json_pack("{s:s}", "rule", words_list_join(words_policy(policy, WORDS_IDS), " "));
    quote_texts(shown, policy, "title", QUOTE_SOMEBODY);
    return shown;
}

/* Describes a track with its steps. `version` is an answer of track.get. */
static json_t *show_track(struct answer version)
{
    struct answer track = answer_at(version, "track");
    struct scope *scope = version.scope;
    struct answer texts = words_list(scope);
    struct answer steps = words_list(scope);
    bool is_bound = words_track_is_bound(track);
    answer_foreach (step, track, "steps") {
        words_add(steps, scope_format(scope, "%s: %s", quote_word(step, "name"),
                                      words_track_step(step, is_bound)));
    }
    const char *rules = is_bound ? words_list_join(words_track_for_agent(track, texts), " ") : NULL;
    json_t *shown = json_pack("{s:s*, s:O}", "rules", rules, "steps", steps.json);
    quote_words(shown, track, is_bound ? "" : "categories"); /* `rules` names them otherwise */
    quote_texts(shown, track, "title for", QUOTE_SOMEBODY);
    agent_effects_add_texts(shown, texts, QUOTE_SOMEBODY);
    return shown;
}

/* Adds a policy to `policies`, unless it is there already or `id` is missing. */
static void add_policy(struct agent *agent, json_t *policies, struct answer id, uint64_t index,
                       struct mcp_result *result)
{
    const char *name = answer_text(id, "");
    if (name[0] == '\0' || json_object_get(policies, name) != NULL || result->outcome != MCP_DONE) {
        return;
    }
    struct answer policy = agent_ask(agent, result, "policy.get", PARAMS(param_text("id", name)),
                                     .since_index = index);
    if (policy.json != NULL) {
        (void)json_object_set_new(policies, quote_word(policy, "id"), show_policy(policy));
    }
}

/* Adds a track to `tracks`, and the policies of its steps to `policies`. */
static void add_track(struct agent *agent, json_t *tracks, json_t *policies, const char *id,
                      struct mcp_result *result)
{
    struct answer version = agent_ask(agent, result, "track.get", PARAMS(param_text("id", id)));
    uint64_t index = answer_u64(version, "applied");
    if (version.json != NULL) {
        (void)json_object_set_new(tracks, quote_word(version, "id"), show_track(version));
    }
    answer_foreach (step, version, "track.steps") {
        add_policy(agent, policies, answer_at(step, "policy"), index, result);
        answer_foreach_field (category, policy, step, "policies") {
            add_policy(agent, policies, policy, index, result);
        }
    }
}

/* --- All rules --- */

/* The lists that `rules_get` pages through, in this order. A page's cursor is the list's `prefix`
 * followed by an id, such as "track/charter". */
static const struct rules_list {
    const char *name;
    const char *prefix;
    const char *method;
    json_t *(*show)(struct answer version);
} lists[] = {{"tracks", "track/", "track.list", show_track},
             {"policies", "policy/", "policy.list", show_policy}};
#define LIST_COUNT (sizeof lists / sizeof lists[0])

/* Adds the items of a list that follow the id `after`, which may be NULL. Returns false if the
 * result is full, which adds `next`, and after a failure. */
static bool add_list(struct agent *agent, json_t *shown, const struct rules_list *list,
                     const char *after, size_t *bytes, struct mcp_result *result)
{
    struct pager pager = pager_open(agent_source(agent, result), "id", list->method);
    pager.after = after;
    pager.page_items = PAGE_ITEMS;
    pager_foreach (version, &pager) {
        const char *id = quote_word(version, "id");
        json_t *item = list->show(version);
        *bytes += json_dumpb(item, NULL, 0, JSON_COMPACT);
        (void)json_object_set_new(json_object_get(shown, list->name), id, item);
        if (*bytes >= PAGE_BYTES) {
            (void)json_object_set_new(shown, "next",
                                      json_pack("{s:s+}", "after", list->prefix, id));
            return false;
        }
    }
    return result->outcome == MCP_DONE;
}

static void add_settings(struct agent *agent, json_t *shown, struct mcp_result *result)
{
    struct answer cluster = agent_ask(agent, result, "cluster.get");
    struct answer settings = words_list(cluster.scope);
    words_add(settings,
              answer_has(cluster, "constitution")
                  ? answer_format(cluster, "Version {constitution.version} of the constitution is "
                                           "in force. constitution_get shows its text and powers.")
                  : "There is no constitution. The chairs hold all powers, and can change these "
                    "rules.");
    words_add(settings, answer_is(cluster, "reads", "members")
                            ? "Only members can read the cluster."
                            : "Anybody can read the cluster.");
    words_add(settings, answer_has(cluster, "confirm_joins")
                            ? "A second officer must confirm each join."
                            : "An invited member joins without a second officer's confirmation.");
    (void)json_object_set(shown, "settings", settings.json);
}

static void add_overview(struct agent *agent, json_t *shown, const char *after,
                         struct mcp_result *result)
{
    size_t first = 0;
    size_t bytes = 0;
    if (after[0] == '\0') {
        add_settings(agent, shown, result);
    }
    while (after[0] != '\0' && first < LIST_COUNT &&
           strncmp(after, lists[first].prefix, strlen(lists[first].prefix)) != 0) {
        first++;
    }
    if (first == LIST_COUNT) {
        agent_fail(result, "`after` must be `next.after` of an earlier answer");
    }
    bool has_room = result->outcome == MCP_DONE;
    for (size_t i = first; has_room && i < LIST_COUNT; i++) {
        const char *id = i == first && after[0] != '\0' ? after + strlen(lists[i].prefix) : NULL;
        has_room = add_list(agent, shown, &lists[i], id, &bytes, result);
    }
}

void reading_rules_get(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    json_t *shown = scope_json(arguments.scope, json_pack("{s:{}, s:{}}", "tracks", "policies"));
    json_t *policies = json_object_get(shown, "policies");
    const char *track = answer_text(arguments, "track");
    if (track[0] != '\0') {
        add_track(agent, json_object_get(shown, "tracks"), policies, track, result);
    } else if (answer_is(arguments, "policy", "")) {
        add_overview(agent, shown, answer_text(arguments, "after"), result);
    }
    add_policy(agent, policies, answer_at(arguments, "policy"), 0, result);
    if (result->outcome == MCP_DONE) {
        result->value = json_incref(shown);
    }
}
