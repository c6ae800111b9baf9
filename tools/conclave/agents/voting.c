/* The tool `vote_cast`, which casts a ballot, and the table of the tools for votes. See agent.h.
 * `vote_cast` does these steps:
 *
 *   1. Read the poll, and convert the arguments to a ballot.
 *   2. If the call repeats an earlier one, return the earlier reply (outbox.h).
 *   3. Check that the agent has read the poll (shown.h), and that the reasons follow the policies.
 *   4. Let a person confirm the ballot, if this is required (confirm.h).
 *   5. Sign the ballot and send it. */
#include <stdlib.h>
#include <string.h>

#include "agents/agent.h"
#include "agents/ballot_arguments.h"
#include "agents/confirm.h"
#include "agents/contributing.h"
#include "agents/origin.h"
#include "agents/outbox.h"
#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/shown.h"
#include "common/json/convert.h"
#include "proof/receipts.h"
#include "voting/rationale.h"
#include "voting/reasons.h"

static void add_seen(json_t *properties, json_t *required)
{
    (void)json_object_set_new(properties, "seen",
                              json_pack("{s:s, s:s}", "type", "string", "description",
                                        "The value of `seen` in the answer of poll_get"));
    (void)json_array_append_new(required, json_string("seen"));
}

static void add_arguments(json_t *properties, json_t *required)
{
    add_seen(properties, required);
    ballot_arguments_add(properties, required);
}

static void add_delegate(json_t *properties, json_t *required)
{
    add_seen(properties, required);
    (void)json_object_set_new(properties, "to",
                              json_pack("{s:s, s:s}", "type", "string", "description",
                                        "The delegate (default: nobody votes for you)"));
}

/* --- Checks --- */

/* Sets the result to an error: a reason does not follow the policy. Includes the policy's rules for
 * reasons. These can contain headings, which are texts of a member and become quotes. */
static void fail_reason(const struct draft_answer *answer, const struct rationale *rationale,
                        const char *problem, struct mcp_result *result)
{
    const char *rules = rationale_describe(rationale);
    char message[QUOTE_MESSAGE_BYTES];
    char text[QUOTE_MESSAGE_BYTES];
    char key[24];
    json_t *headings = json_object();
    for (size_t i = 0; i < json_array_size(rationale->sections.json); i++) {
        (void)snprintf(key, sizeof key, "%zu", i);
        (void)json_object_set(headings, key, json_array_get(rationale->sections.json, i));
    }
    /* `problem` can contain a truncated heading, which quote_message would not recognise. */
    const char *what = strchr(problem, '"') == NULL ? problem : "a section is missing";
    if (strlen(rules) >= QUOTE_MESSAGE_BYTES / 2) {
        (void)snprintf(message, sizeof message, "%s. poll_get shows the rules for reasons", what);
    } else {
        (void)snprintf(message, sizeof message, "%s%s%s", what,
                       rules[0] == '\0' ? "" : ". A reason here has ", rules);
    }
    quote_message(message, headings, text);
    agent_fail(result, "nothing was cast: `why` of %s: %.1900s", answer->question, text);
    json_decref(headings);
}

/* Checks that the poll is open, that the agent has read it, and that the reasons follow the
 * policies. `given` is the argument `seen`. */
static bool check_poll(const json_t *poll, const char *given, const struct draft *draft,
                       struct mcp_result *result)
{
    char seen[SHOWN_BYTES];
    shown_name(poll, seen);
    if (strcmp(convert_text(poll, "state"), "open") != 0) {
        agent_fail(result, "nothing was cast: the poll %s is %s", draft->poll,
                   convert_text(poll, "state"));
        return false;
    }
    if (strcmp(seen, given) != 0) {
        agent_fail(result, "nothing was cast: `seen` does not belong to this poll as it is now. "
                           "Read it with poll_get, and pass `seen` from its answer");
        return false;
    }
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct answer question =
            reasons_question(answer_borrow(draft->scope, poll), answer->question);
        if (question.json == NULL) {
            agent_fail(result, "nothing was cast: the poll %s has no question %s", draft->poll,
                       answer->question);
            return false;
        }
        struct rationale rationale =
            rationale_of(question, answer->choice[0] != '\0', answer->veto);
        const char *problem = rationale_problem(&rationale, answer->why == NULL ? "" : answer->why);
        if (rationale.is_allowed && problem[0] != '\0') {
            fail_reason(answer, &rationale, problem, result);
            return false;
        }
    }
    return true;
}

/* Returns the answer to this question in the arguments of the call, or NULL. */
static const json_t *find_answer(const json_t *answers, const char *question)
{
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        if (strcmp(convert_text(answer, "question"), question) == 0) {
            return answer;
        }
    }
    return NULL;
}

/* Returns whether an answer of the earlier ballot has an explicit veto. Some policies treat a low
 * score as a veto, which is not explicit. */
static bool is_stated_veto(const json_t *poll, const json_t *earlier)
{
    const json_t *question =
        reasons_question(answer_borrow(NULL, poll), convert_text(earlier, "q")).json;
    const json_t *veto = json_object_get(json_object_get(question, "rule"), "veto");
    bool has_veto = convert_bool(earlier, "veto") ||
                    json_array_size(json_object_get(earlier, "veto")) > 0;
    return has_veto && strcmp(convert_text(veto, "trigger"), "explicit") == 0;
}

/* Returns the member's ballot in the poll, or JSON null if there is none. On failure returns NULL
 * and sets `result` to the error. */
static json_t *ask_ballot(struct agent *agent, const char *poll, struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    body_text(&params, "poll", poll);
    body_text(&params, "member", agent->cli->author);
    return agent_ask_for(agent, "ballot.get", &params, result);
}

/* Returns a field that the earlier answer has and the new one leaves out, or NULL. `answer` is the
 * new answer, or NULL. Sets `name` to the name of the argument. */
static const char *find_lost(const json_t *poll, const json_t *earlier, const json_t *answer,
                             const char **name)
{
    static const char *const fields[][2] = {{"a", "answer"}, {"review", "review"}};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const json_t *value = json_object_get(answer, fields[i][1]);
        bool is_missing = value == NULL ||
                          (json_is_string(value) && json_string_length(value) == 0);
        if (!convert_is_null(earlier, fields[i][0]) && is_missing) {
            *name = fields[i][1];
            return fields[i][0];
        }
    }
    *name = "veto";
    return is_stated_veto(poll, earlier) && json_object_get(answer, "veto") == NULL ? "veto" : NULL;
}

/* Checks that the new ballot has a value for everything in the member's earlier ballot. It replaces
 * the earlier ballot as a whole, so an omitted answer would no longer count. `answers` are those of
 * the call. */
static bool check_earlier(const json_t *poll, const json_t *ballot, const json_t *answers,
                          struct mcp_result *result)
{
    const json_t *old = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(old) && result->outcome == MCP_DONE; i++) {
        const json_t *earlier = json_array_get(old, i);
        const char *question = convert_text(earlier, "q");
        const char *name;
        const char *lost = find_lost(poll, earlier, find_answer(answers, question), &name);
        if (lost != NULL) {
            char text[OPTION_ANSWER_BYTES];
            const char *value = json_is_true(json_object_get(earlier, lost))
                                    ? "true"
                                    : quote_choice(earlier, lost, text);
            agent_fail(
                result,
                "nothing was cast: your earlier ballot has the %s %.500s to the question %s, "
                "which would be lost, because a new ballot replaces it as a whole. Add `%s` "
                "for this question: %.500s to keep it, or another value",
                name, value, question, name, value);
        }
    }
    return result->outcome == MCP_DONE;
}

/* Returns whether a ballot has the same log position as `place`, another ballot or a reply. */
static bool is_at(const json_t *ballot, const json_t *place)
{
    return convert_u64(ballot, "index") == convert_u64(place, "index") &&
           convert_u64(ballot, "position") == convert_u64(place, "position");
}

/* Adds to the error in `result` that no ballot was cast. */
static void fail_uncast(struct mcp_result *result)
{
    char why[MCP_PROBLEM_BYTES - 64];
    (void)snprintf(why, sizeof why, "%.1900s", result->problem);
    agent_fail(result, "nothing was cast: %s", why);
}

/* Checks that no other program has cast a ballot for the member since the earlier checks. `context`
 * is {poll, ballot}, with the ballot at that time. */
static bool check_unchanged(struct agent *agent, const void *context, struct mcp_result *result)
{
    const json_t *replaced = context;
    json_t *ballot = ask_ballot(agent, convert_text(replaced, "poll"), result);
    if (ballot == NULL) {
        fail_uncast(result);
    } else if (!is_at(ballot, json_object_get(replaced, "ballot"))) {
        agent_fail(result, "nothing was cast: another program has just cast a ballot for you in "
                           "this poll. Read it with poll_get, and call the tool again if yours is "
                           "to replace it");
    }
    json_decref(ballot);
    return result->outcome == MCP_DONE;
}

/* --- The answer --- */

/* Returns hints on how to improve the reasons, the same as `conclave vote` prints. */
static json_t *measure_reasons(struct agent *agent, const struct draft *draft)
{
    struct reasons reasons;
    json_t *hints = json_array();
    reasons_open(&reasons, agent->cli, answer_borrow(draft->scope, NULL), 1, true);
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct reason_measures measures;
        const char *hint = "";
        if (answer->why != NULL && reasons_measure(&reasons, draft->poll, answer, &measures)) {
            hint = reasons_hint(draft->scope, &measures);
        }
        if (hint[0] != '\0') {
            json_t *item = json_pack("{s:s, s:i, s:s}", "question", answer->question, "words",
                                     (int)measures.quality.words, "hint", hint);
            if (measures.percent > 0) {
                (void)json_object_set_new(item, "similar_to", json_string(measures.member));
                (void)json_object_set_new(item, "percent", json_integer(measures.percent));
            }
            (void)json_array_append_new(hints, item);
        }
    }
    return hints;
}

/* Adds the questions of the poll that the ballot does not answer. The to-do list does not remind
 * the agent of them, because it shows only polls without a ballot of the member. */
static void add_unanswered(struct agent *agent, const struct draft *draft, json_t *shown)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    struct body params;
    body_init(&params);
    body_text(&params, "id", draft->poll);
    json_t *poll = agent_ask_for(agent, "poll.get", &params, &ignored);
    json_t *unanswered = json_array();
    size_t i;
    json_t *question;
    json_array_foreach(json_object_get(poll, "questions"), i, question)
    {
        const char *id = convert_text(question, "question");
        size_t at = 0;
        while (at < draft->answer_count && strcmp(draft->answers[at].question, id) != 0) {
            at++;
        }
        if (at == draft->answer_count) {
            (void)json_array_append_new(unanswered, json_string(id));
        }
    }
    if (json_array_size(unanswered) > 0) {
        (void)json_object_set(shown, "unanswered", unanswered);
    }
    json_decref(unanswered);
    json_decref(poll);
}

/* Sets the result to a description of the accepted ballot, and stores the ballot's receipt. */
static void report(struct agent *agent, const struct draft *draft, const struct outbox_call *call,
                   const json_t *reply, struct mcp_result *result)
{
    struct receipts_result kept;
    uint64_t number = convert_u64(json_object_get(reply, "result"), "ballot");
    receipts_keep_command(agent->cli, draft->poll, buffer_slice(&call->command), reply, &kept);
    const char *receipt = kept.state == RECEIPTS_KEPT || kept.state == RECEIPTS_FORK ? "kept"
                          : kept.state == RECEIPTS_PENDING                           ? "pending"
                          : kept.state == RECEIPTS_REFUSED                           ? "refused"
                                                                                     : "none";
    json_t *hints = measure_reasons(agent, draft);
    result->value = json_pack("{s:s, s:I, s:b, s:b, s:o, s:s}", "poll", draft->poll, "ballot",
                              (json_int_t)number, "replaced", number > 1, "repeated",
                              call->is_repeated, "request", outbox_request(agent, call), "receipt",
                              receipt);
    if (kept.state == RECEIPTS_REFUSED || kept.state == RECEIPTS_FORK) {
        (void)json_object_set_new(result->value, "problem", json_string(kept.why));
    }
    if (json_array_size(hints) > 0) {
        (void)json_object_set(result->value, "reasons", hints);
    }
    json_decref(hints);
    add_unanswered(agent, draft, result->value);
}

/* Returns whether the accepted ballot is still the member's current one in the poll. */
static bool ballot_stands(struct agent *agent, const struct outbox_call *call, const json_t *reply,
                          struct mcp_result *result)
{
    json_t *ballot = ask_ballot(agent, convert_text(call->body, "poll"), result);
    bool stands = json_is_object(ballot) && is_at(ballot, reply);
    json_decref(ballot);
    return stands;
}

/* Returns the time of the member's current ballot in the poll. */
static uint64_t ballot_changed(struct agent *agent, const struct outbox_call *call,
                               struct mcp_result *result)
{
    json_t *ballot = ask_ballot(agent, convert_text(call->body, "poll"), result);
    uint64_t time_ms = convert_u64(ballot, "time");
    json_decref(ballot);
    return time_ms;
}

/* Does steps 3 to 5. Returns the cluster's reply if the ballot was accepted. */
static json_t *cast(struct agent *agent, const struct mcp_call *call, const json_t *poll,
                    const struct draft *draft, struct outbox_call *sent, struct mcp_result *result)
{
    json_t *reply = NULL;
    json_t *ballot = ask_ballot(agent, draft->poll, result);
    const json_t *answers = json_object_get(call->arguments, "answers");
    if (ballot == NULL) {
        fail_uncast(result);
    } else if (check_poll(poll, convert_text(call->arguments, "seen"), draft, result) &&
               check_earlier(poll, ballot, answers, result) &&
               confirm_ballot(agent, call, poll, ballot, draft, result)) {
        json_t *replaced = json_pack("{s:s, s:O}", "poll", draft->poll, "ballot", ballot);
        sent->check = check_unchanged;
        sent->check_context = replaced;
        reply = outbox_send(agent, sent, result);
        json_decref(replaced);
    }
    json_decref(ballot);
    return reply;
}

/* Reads the poll, and does step 1. Returns the poll, or NULL with `result` set to the error. */
static json_t *make_ballot(struct agent *agent, const json_t *answers, struct draft *draft,
                           struct mcp_result *result)
{
    json_t *poll = shown_read(agent, draft->poll, result);
    if (poll == NULL) {
        fail_uncast(result);
    } else if (!ballot_arguments_take(draft, poll, answers)) {
        agent_fail(result, "nothing was cast: %s", draft->problem);
    } else if (origin_set(agent, poll, draft, result)) {
        return poll;
    }
    json_decref(poll);
    return NULL;
}

static void run_vote(struct agent *agent, const struct agent_tool *tool,
                     const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct draft draft;
    struct body body;
    struct outbox_call sent;
    const char *id = convert_text(call->arguments, "poll");
    draft_init(&draft, &agent->scope, id);
    json_t *poll = make_ballot(agent, json_object_get(call->arguments, "answers"), &draft, result);
    if (poll != NULL) {
        json_t *reply = NULL;
        body_init(&body);
        draft_write(&draft, clock_wall_ms(&clock_system), &body);
        if (outbox_begin(&sent, "ballot.cast", "ballot", id, &body, ballot_stands, result)) {
            sent.changed = ballot_changed;
            reply = outbox_repeat(agent, &sent, result);
            if (reply == NULL && result->outcome == MCP_DONE) {
                reply = cast(agent, call, poll, &draft, &sent, result);
            }
        }
        if (reply != NULL) {
            report(agent, &draft, &sent, reply, result);
        }
        json_decref(reply);
        outbox_end(&sent);
    }
    json_decref(poll);
}

const struct agent_tool agent_voting[] = {
    {.name = "vote_cast",
     .title = "Cast a ballot",
     .description = "Signs your ballot and casts it. Everybody can read it. It replaces your "
                    "earlier ballot in this poll as a whole, if the rules allow it. A repeated "
                    "call with the same arguments counts once.",
     .source = "ballot.cast",
     .fields = "poll",
     .add_arguments = add_arguments,
     .signs = true,
     .replaces = true,
     .run = run_vote},
    {.name = "vote_delegate",
     .title = "Delegate your vote in a poll",
     .description = "Lets the ballot of another member count for you too if you do not vote, in "
                    "one poll that counts delegations.",
     .source = "ballot.cast",
     .fields = "poll",
     .add_arguments = add_delegate,
     .signs = true,
     .replaces = true,
     .run = delegating_run},
};
const size_t agent_voting_count = sizeof agent_voting / sizeof agent_voting[0];
