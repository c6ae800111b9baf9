/* The tool `vote_cast`, which casts a ballot, and the table of the tools for votes. See agent.h.
 * `vote_cast` does these steps:
 *
 *   1. Read the poll, and convert the arguments to a ballot.
 *   2. If the call repeats an earlier one, return the earlier reply (outbox.h).
 *   3. Check that the agent has read the poll (shown.h), and that the reasons follow the policies.
 *   4. Let a person confirm the ballot, if this is required (confirm.h).
 *   5. Encrypt the ballot if the poll is hidden (shared/hidden/vote_hidden.h), sign it and send it.
 */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "services/mcp/agent.h"
#include "services/mcp/ballot_arguments.h"
#include "services/mcp/confirm.h"
#include "services/mcp/contributing.h"
#include "services/mcp/agent_effects.h"
#include "services/mcp/origin.h"
#include "services/mcp/outbox.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "services/mcp/shown.h"
#include "client/library/old_cluster.h"
#include "client/library/revote.h"
#include "common/base/state_version.h"
#include "client/words/hidden.h"
#include "shared/receipts/receipts.h"
#include "shared/ballots/rationale.h"
#include "shared/ballots/reasons.h"
#include "shared/hidden/vote_hidden.h"

/* The ballot of a call. */
struct casting {
    struct answer poll; /* the result of shown_read */
    const struct draft *draft;
    struct vote_hidden hidden;
};

static void add_seen(json_t *properties, json_t *required)
{
    (void)json_object_set_new(
        properties, "seen",
        json_pack("{s:s, s:s}", "type", "string", "description", "From poll_get"));
    (void)json_array_append_new(required, json_string("seen"));
}

static void add_arguments(json_t *properties, json_t *required)
{
    add_seen(properties, required);
    ballot_arguments_add(properties, required);
    (void)json_object_set_new(
        properties, "trustees",
        json_pack("{s:s, s:s}", "type", "string", "description", "If an error asks"));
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
 * reasons. The headings that these rules require were written by a member, so they become
 * quotes. */
static void fail_reason(const struct draft_answer *answer, const struct rationale *rationale,
                        const char *problem, struct mcp_result *result)
{
    struct scope *scope = rationale->sections.scope;
    const char *rules = rationale_describe(rationale);
    struct answer headings = answer_own(scope, json_object());
    answer_foreach (section, rationale->sections, "") {
        (void)json_object_set(headings.json, scope_number(scope, section_index), section.json);
    }
    /* Do not repeat a `problem` that quotes a heading. The heading may be truncated, and
     * quote_message would then not label it as a member's text. */
    const char *what = strchr(problem, '"') == NULL ? problem : "a section is missing";
    const char *message =
        strlen(rules) >= QUOTE_MESSAGE_BYTES / 2
            ? scope_format(scope, "%s. poll_get shows the rules for reasons", what)
            : scope_join(scope, ". A reason here has ", what, rules);
    agent_fail(result, "nothing was cast: `why` of %s: %.1900s", answer->question,
               quote_message(message, headings));
}

/* Checks that the poll is open, that the agent has read it, and that the reasons follow the
 * policies. `given` is the argument `seen`. */
static bool check_poll(struct answer poll, const char *given, const struct draft *draft,
                       struct mcp_result *result)
{
    if (!answer_is(poll, "state", "open")) {
        agent_fail(result, "nothing was cast: the poll %s is %s", draft->poll,
                   answer_text(poll, "state"));
        return false;
    }
    if (strcmp(shown_name(poll), given) != 0) {
        agent_fail(result, "nothing was cast: `seen` does not belong to this poll as it is now. "
                           "Read it with poll_get, and pass `seen` from its answer");
        return false;
    }
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct answer question = reasons_question(poll, answer->question);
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

/* Returns the answer to this question in the arguments of the call. It may be missing. */
static struct answer find_answer(struct answer answers, const char *question)
{
    answer_foreach (answer, answers, "") {
        if (answer_is(answer, "question", question)) {
            return answer;
        }
    }
    return answer_borrow(answers.scope, NULL);
}

/* Returns whether an answer of the earlier ballot has an explicit veto. Some policies treat a low
 * score as a veto, which is not explicit. */
static bool is_stated_veto(struct answer poll, struct answer earlier)
{
    struct answer question = reasons_question(poll, answer_text(earlier, "q"));
    bool has_veto = json_is_true(answer_at(earlier, "veto").json) ||
                    answer_count(earlier, "veto") > 0;
    return has_veto && answer_is(question, "rule.veto.trigger", "explicit");
}

/* Returns the member's ballot in the poll. It is missing if there is none, and after a failure,
 * which sets `result` to the error. */
static struct answer ask_ballot(struct agent *agent, const char *poll, struct mcp_result *result)
{
    return agent_ask_fresh(
        agent, result, "ballot.get",
        PARAMS(param_text("poll", poll), param_text("member", agent->cli->author)));
}

/* Returns a field that the earlier answer has and the new one leaves out, or NULL. `answer` is the
 * new answer, and may be missing. Sets `name` to the name of the argument. */
static const char *find_lost(struct answer poll, struct answer earlier, struct answer answer,
                             const char **name)
{
    static const char *const fields[][2] = {{"a", "answer"}, {"review", "review"}};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const json_t *value = answer_field(answer, fields[i][1]).json;
        bool is_missing = value == NULL ||
                          (json_is_string(value) && json_string_length(value) == 0);
        if (answer_has(earlier, fields[i][0]) && is_missing) {
            *name = fields[i][1];
            return fields[i][0];
        }
    }
    *name = "veto";
    return is_stated_veto(poll, earlier) && answer_at(answer, "veto").json == NULL ? "veto" : NULL;
}

/* Checks that the new ballot has a value for everything in the member's earlier ballot. It replaces
 * the earlier ballot as a whole, so an omitted answer would no longer count. `answers` are those of
 * the call. */
static bool check_earlier(struct answer poll, struct answer ballot, struct answer answers,
                          struct mcp_result *result)
{
    answer_foreach (earlier, ballot, "answers") {
        const char *question = answer_text(earlier, "q");
        const char *name;
        const char *lost = find_lost(poll, earlier, find_answer(answers, question), &name);
        if (lost != NULL) {
            const char *value = json_is_true(answer_field(earlier, lost).json)
                                    ? "true"
                                    : quote_choice(earlier, lost);
            agent_fail(
                result,
                "nothing was cast: your earlier ballot has the %s %.500s to the question %s, "
                "which would be lost, because a new ballot replaces it as a whole. Add `%s` "
                "for this question: %.500s to keep it, or another value",
                name, value, question, name, value);
            return false;
        }
    }
    return true;
}

/* Returns the member's latest ballot, which in a second round may be the revision of `ballot`. */
static struct answer latest(struct answer ballot)
{
    return answer_at(ballot, answer_has(ballot, "revision") ? "revision" : "");
}

/* Returns whether a ballot has the same log position as `place`, another ballot or a reply. */
static bool is_at(struct answer ballot, struct answer place)
{
    ballot = latest(ballot);
    place = latest(place);
    return answer_u64(ballot, "index") == answer_u64(place, "index") &&
           answer_u64(ballot, "position") == answer_u64(place, "position");
}

/* Adds to the error in `result` that no ballot was cast. */
static void fail_uncast(struct mcp_result *result)
{
    agent_fail(result, "nothing was cast: %.1900s", result->problem);
}

/* Checks that no other program has cast a ballot for the member since the earlier checks.
 * `call->expected` is the ballot at that time. */
static bool check_unchanged(struct agent *agent, const struct outbox_call *call,
                            struct mcp_result *result)
{
    struct answer ballot = ask_ballot(agent, answer_text(call->body, "poll"), result);
    if (result->outcome != MCP_DONE) {
        fail_uncast(result);
    } else if (!is_at(ballot, call->expected)) {
        agent_fail(result, "nothing was cast: another program has just cast a ballot for you in "
                           "this poll. Read it with poll_get, and call the tool again if yours is "
                           "to replace it");
    }
    return result->outcome == MCP_DONE;
}

/* --- Hidden polls --- */

/* Sets `result` to the error if a function of vote_hidden.h has returned an exit status. */
static bool succeeds(struct agent *agent, int status, struct mcp_result *result)
{
    if (status != 0) {
        agent_read_error(agent, result);
        fail_uncast(result);
    }
    return status == 0;
}

/* Gets the key of a hidden poll, or makes sure that the poll is ordinary. */
static bool learn_mode(struct agent *agent, struct casting *casting, struct mcp_result *result)
{
    static const char told[] = "{hidden.mode} {hidden.round} {hidden.need} {hidden.one_operator}";
    if (!answer_has(casting->poll, "hidden")) {
        return succeeds(agent, vote_hidden_rule_out(&casting->hidden), result);
    }
    if (!succeeds(agent, vote_hidden_open(&casting->hidden), result)) {
        return false;
    }
    if (strcmp(answer_format(vote_hidden_poll(&casting->hidden), told),
               answer_format(casting->poll, told)) != 0) {
        agent_fail(result, "nothing was cast: the poll has changed. Read it with poll_get");
    }
    return result->outcome == MCP_DONE;
}

/* Writes a readable ballot that replaces only the one which the checks and the person have seen. */
static bool write_readable(struct agent *agent, const struct outbox_call *call,
                           const struct draft *draft, struct mcp_result *result)
{
    struct revote revote = {.replaces = answer_u64(call->expected, "index")};
    struct body body;
    if (old_cluster_reaches(agent->cli->client, STATE_VERSION_8, &revote.is_known) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        fail_uncast(result);
        return false;
    }
    body_init(&body);
    draft_write(draft, clock_wall_ms(&clock_system), revote_field(&revote), &body);
    const enum conclave_code code = body_finish(&body, call->packed);
    body_close(&body);
    if (code != CONCLAVE_OK) {
        agent_fail(result, "nothing was cast: %s", conclave_code_text(code));
    }
    return code == CONCLAVE_OK;
}

/* Runs last before the ballot is signed, when earlier ballots are settled, so that it names the one
 * that it replaces. */
static bool finish_body(struct agent *agent, const struct outbox_call *call,
                        struct mcp_result *result)
{
    struct casting *casting = call->data;
    if (!check_unchanged(agent, call, result)) {
        return false;
    }
    buffer_clear(call->packed);
    if (!call->is_encrypted) {
        return write_readable(agent, call, casting->draft, result);
    }
    return succeeds(agent, vote_hidden_encrypt(&casting->hidden, casting->draft, call->packed),
                    result);
}

/* Returns a text by which this process recognizes a repeated hidden ballot. It is written to the
 * outbox, so it is a hash with a key that only this process has. With a plain hash, anybody who
 * reads the file could try all answers. */
static const char *mark_of(const struct casting *casting)
{
    static uint8_t key[crypto_generichash_KEYBYTES];
    uint8_t mark[crypto_generichash_BYTES];
    struct scope *scope = casting->poll.scope;
    if (sodium_is_zero(key, sizeof key) == 1) {
        crypto_generichash_keygen(key);
    }
    const char *text =
        scope_join(scope, " ", answer_text(casting->poll, "hidden.round"),
                   quote_dump(answer_borrow(scope, draft_json(casting->draft)), JSON_SORT_KEYS));
    (void)crypto_generichash(mark, sizeof mark, (const uint8_t *)text, strlen(text), key,
                             sizeof key);
    return scope_hex(scope, slice_of(mark, sizeof mark));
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
    struct answer poll =
        agent_ask_fresh(agent, NULL, "poll.get", PARAMS(param_text("id", draft->poll)));
    json_t *unanswered = scope_json(poll.scope, json_array());
    answer_foreach (question, poll, "questions") {
        const char *id = answer_text(question, "question");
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
}

/* Sets the result to a description of the accepted ballot, and stores the ballot's receipt. */
static void report(struct agent *agent, const struct casting *casting,
                   const struct outbox_call *call, struct answer reply, struct mcp_result *result)
{
    const struct draft *draft = casting->draft;
    struct receipts_result kept;
    uint64_t number = answer_u64(reply, "result.ballot");
    receipts_keep_command(agent->cli, draft->poll, buffer_slice(call->command), reply, &kept);
    const char *receipt = kept.state == RECEIPTS_KEPT || kept.state == RECEIPTS_FORK ? "kept"
                          : kept.state == RECEIPTS_PENDING                           ? "pending"
                          : kept.state == RECEIPTS_REFUSED                           ? "refused"
                                                                                     : "none";
    /* The queries for hints would show the node which answers have a reason. */
    json_t *hints = call->is_encrypted ? NULL
                                       : scope_json(draft->scope, measure_reasons(agent, draft));
    bool replaces = number > 1 || answer_is(casting->poll, "hidden.round", "2");
    result->value = json_pack("{s:s, s:I, s:b, s:b, s:o, s:s}", "poll", draft->poll, "ballot",
                              (json_int_t)number, "replaced", replaces, "repeated",
                              call->is_repeated, "request", outbox_request(agent, call), "receipt",
                              receipt);
    if (kept.state == RECEIPTS_REFUSED || kept.state == RECEIPTS_FORK) {
        (void)json_object_set_new(result->value, "problem", json_string(kept.why));
    }
    if (json_array_size(hints) > 0) {
        (void)json_object_set(result->value, "reasons", hints);
    }
    if (call->is_encrypted) {
        (void)json_object_set_new(result->value, "encrypted", json_true());
    }
    add_unanswered(agent, draft, result->value);
}

/* Returns whether the accepted ballot is still the member's current one in the poll. */
static bool ballot_stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                          struct mcp_result *result)
{
    struct answer ballot = ask_ballot(agent, answer_text(call->body, "poll"), result);
    return ballot.json != NULL && is_at(ballot, reply);
}

/* Returns the time of the member's current ballot in the poll. */
static uint64_t ballot_changed(struct agent *agent, const struct outbox_call *call,
                               struct mcp_result *result)
{
    return answer_u64(ask_ballot(agent, answer_text(call->body, "poll"), result), "time");
}

static void add_plan(struct agent *agent, struct answer item, struct mcp_result *result)
{
    struct answer plan = agent_effects_plan(agent, answer_at(item, "effects"), false, result);
    if (plan.json != NULL && json_object_set(item.json, "plan", plan.json) != 0) {
        agent_fail(result, "out of memory");
    }
}

/* Adds `plan` to each question and option that amends the constitution, for the person who
 * confirms. */
static bool add_plans(struct agent *agent, struct answer poll, struct mcp_result *result)
{
    answer_foreach (question, poll, "questions") {
        add_plan(agent, question, result);
        answer_foreach (option, question, "shown") {
            add_plan(agent, option, result);
        }
    }
    return result->outcome == MCP_DONE;
}

/* Finds a refusal before a person is asked. A hidden ballot is checked on this machine. */
static bool try_ballot(struct agent *agent, const struct casting *casting,
                       const struct outbox_call *sent, struct mcp_result *result)
{
    struct casting trial = *casting;
    trial.hidden.is_trial = true;
    if (!learn_mode(agent, &trial, result)) {
        return false;
    }
    return sent->is_encrypted
               ? succeeds(agent, vote_hidden_encrypt(&trial.hidden, trial.draft, sent->packed),
                          result)
               : outbox_try(agent, sent, result);
}

/* Checks, confirms, signs and sends the ballot (steps 3 to 5 above). Returns the cluster's reply if
 * the ballot was accepted. */
static struct answer cast(struct agent *agent, const struct mcp_call *call, struct casting *casting,
                          struct outbox_call *sent, struct mcp_result *result)
{
    struct answer poll = casting->poll;
    const struct draft *draft = casting->draft;
    struct answer arguments = answer_borrow(poll.scope, call->arguments);
    struct answer ballot = ask_ballot(agent, draft->poll, result);
    if (result->outcome != MCP_DONE) {
        fail_uncast(result);
    } else if (check_poll(poll, answer_text(arguments, "seen"), draft, result) &&
               check_earlier(poll, ballot, answer_at(arguments, "answers"), result) &&
               (!confirm_needed(agent, call) ||
                (try_ballot(agent, casting, sent, result) && add_plans(agent, poll, result))) &&
               confirm_ballot(agent, call, poll, ballot, draft, result) &&
               learn_mode(agent, casting, result)) {
        sent->check = finish_body;
        sent->data = casting;
        sent->expected = ballot;
        return outbox_send(agent, sent, result);
    }
    return answer_borrow(poll.scope, NULL);
}

/* Converts the arguments to a ballot. On failure returns false and sets `result` to the error. */
static bool make_ballot(struct agent *agent, struct answer poll, struct answer answers,
                        struct draft *draft, struct mcp_result *result)
{
    if (poll.json == NULL) {
        fail_uncast(result);
        return false;
    }
    if (!ballot_arguments_read(draft, poll, answers)) {
        agent_fail(result, "nothing was cast: %s", draft->problem);
        return false;
    }
    return origin_set(agent, poll, draft, result);
}

static void run_vote(struct agent *agent, const struct agent_tool *tool,
                     const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *id = answer_text(arguments, "poll");
    struct answer poll = shown_read(agent, id, result);
    struct body *body = body_new(arguments.scope);
    struct draft draft;
    draft_init(&draft, arguments.scope, id);
    if (body == NULL ||
        !make_ballot(agent, poll, answer_at(arguments, "answers"), &draft, result)) {
        return;
    }
    struct casting casting = {poll, &draft, {.cli = agent->cli, .poll = id}};
    struct outbox_call sent = {.kind = tool->source,
                               .is_encrypted = answer_has(poll, "hidden"),
                               .stands = ballot_stands,
                               .changed = ballot_changed};
    if (!answer_is(arguments, "trustees", "")) {
        casting.hidden.accepted = answer_text(arguments, "trustees");
        (void)json_object_set_new(poll.json, "trusts",
                                  json_string(words_label(casting.hidden.accepted)));
    }
    if (sent.is_encrypted) {
        body_text(body, "poll", id);
        sent.context = mark_of(&casting);
    } else {
        draft_write(&draft, clock_wall_ms(&clock_system), NULL, body);
    }
    if (!outbox_begin(agent, &sent, "ballot", id, PARAMS(param_body(body)), result)) {
        return;
    }
    struct answer reply = outbox_repeat(agent, &sent, result);
    if (reply.json == NULL && result->outcome == MCP_DONE) {
        reply = cast(agent, call, &casting, &sent, result);
    }
    if (reply.json != NULL) {
        report(agent, &casting, &sent, reply, result);
    }
}

const struct agent_tool agent_voting[] = {
    {.name = "vote_cast",
     .title = "Cast a ballot",
     .description =
         "Signs and casts your ballot, which is public unless the poll has `secrecy`. It replaces "
         "your earlier one, if the rules allow. A repeated call counts once.",
     .source = "ballot.cast",
     .fields = "poll",
     .add_arguments = add_arguments,
     .signs = true,
     .replaces = true,
     .run = run_vote},
    {.name = "vote_delegate",
     .title = "Delegate your vote",
     .description = "Lets the ballot of another member count for you too if you do not vote, in "
                    "one poll that counts delegations.",
     .source = "ballot.cast",
     .fields = "poll",
     .add_arguments = add_delegate,
     .signs = true,
     .replaces = true,
     .run = delegating_run},
    {.name = "delegation_end",
     .title = "Withdraw a delegation",
     .description = "Ends your delegation for a poll, for a category, or else for all polls.",
     .source = "delegation.end",
     .fields = "poll category",
     .signs = true,
     .replaces = true,
     .run = delegating_end},
};
const size_t agent_voting_count = sizeof agent_voting / sizeof agent_voting[0];
