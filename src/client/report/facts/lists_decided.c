/* The decisions of a period, and the decisions that were superseded in it. See lists.h. */
#include <string.h>

#include "client/report/facts/lists.h"
#include "client/report/compose.h"
#include "client/words/account.h"
#include "client/words/count.h"
#include "client/words/effect.h"
#include "client/words/election.h"
#include "client/words/outcome.h"
#include "client/words/result.h"

/* The facts have the latest revision of each proposal, which is the adopted one. */
static struct account account_in(const struct facts *facts, struct answer decision)
{
    struct account account =
        account_of_decision(decision, words_names_in_document(answer_at(decision, "tally")));
    struct answer proposal =
        facts_proposal(facts, answer_text(decision, "tally.proposal"), decision.scope);
    if (answer_is(proposal, "revision", answer_text(decision, "tally.proposal_revision"))) {
        account.proposal = proposal;
    }
    return account;
}

const char *lists_title(const struct facts *facts, struct answer decision)
{
    struct account account = account_in(facts, decision);
    struct answer proposal =
        facts_proposal(facts, answer_text(decision, "tally.proposal"), decision.scope);
    const char *title = proposal.json != NULL ? answer_text(proposal, "title")
                                              : answer_text(decision, "tally.title");
    /* Each form of the report marks straw polls by itself. */
    return answer_has(decision, "straw")
               ? title
               : words_note(decision.scope, title, account_notes(&account));
}

static struct answer make_arithmetic(const struct account *account)
{
    struct answer texts = account_figures(account);
    words_add_all(texts, account_remarks(account));
    return texts;
}

static struct answer make_decided(const struct facts *facts, struct answer decision)
{
    struct scope *scope = decision.scope;
    struct answer tally = answer_at(decision, "tally");
    struct answer poll = facts_poll(facts, answer_text(decision, "poll"), scope);
    struct answer replaces = answer_at(tally, "replaces");
    const char *tie = words_tie_note(tally);
    const struct account account = account_in(facts, decision);
    struct answer item = compose_object(
        scope, PARAMS(compose_text_at("id", decision, "id"),
                      param_text("title", lists_title(facts, decision)),
                      compose_text_at("proposal", tally, "proposal"),
                      compose_text_at("outcome", decision, "outcome"),
                      compose_value("arithmetic", make_arithmetic(&account)),
                      compose_number_at("opened", poll, "opened_at"),
                      compose_number_at("closed", decision, "time"),
                      param_number("voted", result_voted(tally)),
                      compose_number_at("of", tally, "roll.heads"),
                      compose_value("replaces",
                                    answer_has(replaces, "") ? replaces : compose_array(scope)),
                      param_flag("imported", facts_is_imported(poll)),
                      param_if(facts_is_procedure(facts, decision), param_flag("procedure", true)),
                      param_if(tie[0] != '\0', param_text("tie", tie))));
    if (answer_has(tally, "unenacted") || answer_has(tally, "to_runoff")) {
        compose_set(item, PARAMS(param_text("verdict", account_outcome(&account))));
    }
    if (result_has_options(tally)) {
        compose_set(item, PARAMS(compose_value("winners", words_chosen(tally)),
                                 compose_value("chosen", account_chosen(&account)),
                                 compose_value("stages", words_stages(account.question))));
    }
    if (answer_has(decision, "constitution")) {
        compose_set(item,
                    PARAMS(compose_number_at("constitution", decision, "constitution"),
                           param_flag("straw", answer_has(decision, "straw")),
                           compose_number_at("call", decision, "call"),
                           param_flag("in_force", answer_has(decision, "in_force")),
                           param_text("force", words_force(decision)),
                           compose_value("effects", words_effects(answer_at(tally, "effects")))));
    }
    return item;
}

/* Returns whether this is a decision of the reported period. The questions of cancelled polls have
 * the outcome "cancelled", which is no decision. */
static bool is_decided(const struct facts *facts, struct answer decision)
{
    return counts_has(&facts->periods[PERIOD_NOW], answer_u64(decision, "time")) &&
           !answer_is(decision, "outcome", "cancelled");
}

/* Asks for the decision `id`, which is POLL/QUESTION. */
static struct answer ask_decision(const struct facts *facts, struct scope *scope, const char *id)
{
    size_t size = strcspn(id, "/");
    const char *poll = scope_copy(scope, slice_of(id, size));
    return scope->failed ? answer_borrow(scope, NULL)
                         : source_ask(facts->source, "decision.get",
                                      PARAMS(param_text("poll", poll),
                                             param_text("question", id + size + (id[size] == '/'))),
                                      .scope = scope);
}

/* Adds who could vote on a decision. Only decision.get has the groups, and all questions of a poll
 * have the same ones, so `by_poll` keeps them. Returns false if the query failed. */
static bool add_voters(const struct facts *facts, struct answer item, struct answer decision,
                       const struct shelf *by_poll)
{
    const char *poll = answer_text(decision, "poll");
    if (!shelf_has(by_poll, poll)) {
        struct answer whole = ask_decision(facts, item.scope, answer_text(decision, "id"));
        if (whole.json == NULL) {
            return false;
        }
        struct answer groups = compose_array(item.scope);
        answer_foreach (group, whole, "roll_groups") {
            compose_add(groups, PARAMS(compose_text_at("group", group, "group"),
                                       compose_number_at("heads", group, "heads"),
                                       compose_number_at("weight", group, "weight")));
        }
        struct answer voters = compose_object(
            item.scope,
            PARAMS(compose_value("groups", groups), compose_value("lines", words_voters(whole))));
        shelf_add(by_poll, poll, voters);
    }
    struct answer voters = shelf_last(by_poll, poll, item.scope);
    compose_set(item, PARAMS(compose_value("roll_groups", answer_at(voters, "groups")),
                             compose_value("voters", answer_at(voters, "lines"))));
    return true;
}

bool lists_add_decided(const struct facts *facts, struct answer decided)
{
    struct shelf by_poll = shelf_open(facts->scope);
    bool good = true;
    long_list_foreach (decision, facts->decisions, "") {
        if (good && is_decided(facts, decision)) {
            struct answer item = make_decided(facts, decision);
            good = answer_has(item, "imported") || add_voters(facts, item, decision, &by_poll);
            long_list_add(decided, item.json);
        }
    }
    return good;
}

bool lists_add_unvoted(const struct facts *facts, struct answer unvoted)
{
    long_list_foreach (event, facts->enacted, "") {
        const char *id = answer_text(event, "proposal");
        if (!facts_load_proposal(facts, id)) {
            return false;
        }
        struct answer proposal = facts_proposal(facts, id, event.scope);
        if (answer_has(proposal, "standing.enacted")) {
            compose_add(unvoted,
                        PARAMS(param_text("id", id), compose_text_at("title", proposal, "title"),
                               compose_text_at("track", proposal, "track"),
                               compose_number_at("time", event, "time")));
        }
    }
    return true;
}

/* --- Superseded decisions --- */

/* Adds the decision `id` to `superseded` if the decision `by` superseded it, at `time_ms`. */
static bool add_superseded(const struct facts *facts, const char *id, struct answer by,
                           uint64_t time_ms, struct answer superseded)
{
    if (strchr(id, '/') == NULL) {
        return true;
    }
    struct answer decision = ask_decision(facts, by.scope, id);
    if (!answer_is(decision, "superseded_by", answer_text(by, "id"))) {
        return decision.json != NULL;
    }
    if (!facts_load_proposal(facts, answer_text(decision, "tally.proposal"))) {
        return false;
    }
    compose_add(superseded,
                PARAMS(param_text("id", id), param_text("title", lists_title(facts, decision)),
                       compose_text_at("by", by, "id"), param_number("time", time_ms),
                       param_if(answer_has(by, "constitution"),
                                param_text("by_title", lists_title(facts, by)))));
    return true;
}

/* Adds the decisions that `by` superseded: the earlier decision on the same matter, and, if the
 * proposal of `by` replaces other proposals, the decisions that accepted them. */
static bool add_all_superseded(const struct facts *facts, struct answer by, uint64_t time_ms,
                               struct answer superseded)
{
    bool good = add_superseded(facts, answer_text(by, "tally.supersedes"), by, time_ms, superseded);
    answer_foreach (replaced, by, "tally.replaces") {
        const char *id = answer_text(replaced, "");
        good = good && facts_load_proposal(facts, id) &&
               add_superseded(facts,
                              answer_text(facts_proposal(facts, id, by.scope), "standing.decision"),
                              by, time_ms, superseded);
    }
    return good;
}

/* Adds the proposals that an enacted one replaced, if either of the two has no decision. */
static bool add_unvoted_superseded(const struct facts *facts, struct answer by, uint64_t time_ms,
                                   struct answer superseded)
{
    answer_foreach (replaced, by, "replaces") {
        if (!facts_load_proposal(facts, answer_text(replaced, ""))) {
            return false;
        }
        struct answer old = facts_proposal(facts, answer_text(replaced, ""), by.scope);
        if (answer_has(by, "standing.enacted") || answer_has(old, "standing.enacted")) {
            compose_add(superseded,
                        PARAMS(compose_text_at("id", old, "id"),
                               compose_text_at("title", old, "title"),
                               compose_text_at("by", by, "id"), param_number("time", time_ms),
                               compose_text_at("by_title", by, "title")));
        }
    }
    return true;
}

/* Under a constitution a decision supersedes others when its proposal is enacted, which can be in a
 * later period than its vote. */
static bool add_enacted(const struct facts *facts, struct answer event, struct answer superseded)
{
    const char *proposal = answer_text(event, "proposal");
    if (!facts_load_proposal(facts, proposal) ||
        !add_unvoted_superseded(facts, facts_proposal(facts, proposal, event.scope),
                                answer_u64(event, "time"), superseded)) {
        return false;
    }
    const char *id = answer_text(facts_proposal(facts, proposal, event.scope), "standing.decision");
    if (strchr(id, '/') == NULL) {
        return true;
    }
    struct answer by = ask_decision(facts, event.scope, id);
    return by.json != NULL &&
           (!answer_has(by, "constitution") ||
            add_all_superseded(facts, by, answer_u64(event, "time"), superseded));
}

bool lists_add_superseded(const struct facts *facts, struct answer superseded)
{
    bool good = true;
    long_list_foreach (decision, facts->decisions, "") {
        if (good && is_decided(facts, decision) && !answer_has(decision, "constitution")) {
            good = add_all_superseded(facts, decision, answer_u64(decision, "time"), superseded);
        }
    }
    long_list_foreach (event, facts->enacted, "") {
        good = good && add_enacted(facts, event, superseded);
    }
    return good;
}
