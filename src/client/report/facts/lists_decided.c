/* The decisions of a period, and the decisions that were superseded in it. See lists.h. */
#include <string.h>

#include "client/report/facts/lists.h"
#include "client/report/compose.h"
#include "client/words/count.h"
#include "client/words/delegation.h"
#include "client/words/figures.h"
#include "client/words/result.h"

const char *lists_title(const struct facts *facts, struct answer decision)
{
    struct answer proposal = facts_proposal(facts, answer_text(decision, "tally.proposal"));
    return proposal.json != NULL ? answer_text(proposal, "title")
                                 : answer_text(decision, "tally.title");
}

/* Returns the arithmetic of a decision, with the votes that delegates carried. */
static struct answer make_arithmetic(struct answer decision)
{
    struct answer texts = words_arithmetic(words_question(answer_at(decision, "tally"), true));
    words_add_all(texts, words_delegation(answer_at(decision, "delegation"), true));
    return texts;
}

static struct answer make_decided(const struct facts *facts, struct answer decision)
{
    struct scope *scope = decision.scope;
    struct answer tally = answer_at(decision, "tally");
    struct answer poll = facts_poll(facts, answer_text(decision, "poll"));
    struct answer replaces = answer_at(tally, "replaces"); /* earlier releases do not send it */
    const char *tie = words_tie_note(tally);
    struct answer item = compose_object(
        scope, PARAMS(compose_text_at("id", decision, "id"),
                      param_text("title", lists_title(facts, decision)),
                      compose_text_at("proposal", tally, "proposal"),
                      compose_text_at("outcome", decision, "outcome"),
                      compose_value("arithmetic", make_arithmetic(decision)),
                      compose_number_at("opened", poll, "opened_at"),
                      compose_number_at("closed", decision, "time"),
                      param_number("voted", result_voted(tally)),
                      compose_number_at("of", tally, "roll.heads"),
                      compose_value("replaces",
                                    answer_has(replaces, "") ? replaces : compose_array(scope)),
                      param_flag("imported", facts_is_imported(poll)),
                      param_if(tie[0] != '\0', param_text("tie", tie))));
    if (result_has_options(tally)) {
        compose_set(item,
                    PARAMS(compose_value("winners", answer_at(tally, "result.winners")),
                           compose_value("stages", words_stages(words_question(tally, true)))));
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

struct answer lists_decided(const struct facts *facts)
{
    struct answer decided = compose_array(facts->scope);
    answer_foreach (decision, facts->decisions, "") {
        struct scope round = {.parent = facts->scope};
        if (is_decided(facts, decision)) {
            compose_add_value(decided, make_decided(facts, answer_borrow(&round, decision.json)));
        }
        scope_clear(&round);
    }
    return decided;
}

/* --- Superseded decisions --- */

/* Adds the decision `id`, which is POLL/QUESTION, to `superseded` if the decision `by` superseded
 * it. */
static bool add_superseded(const struct facts *facts, const char *id, struct answer by,
                           struct answer superseded)
{
    size_t size = strcspn(id, "/");
    if (id[size] == '\0') {
        return true;
    }
    const char *poll = scope_copy(by.scope, slice_of(id, size));
    if (by.scope->failed) {
        return false;
    }
    struct answer decision = source_ask(
        facts->source, "decision.get",
        PARAMS(param_text("poll", poll), param_text("question", id + size + 1)), .scope = by.scope);
    if (!answer_is(decision, "superseded_by", answer_text(by, "id"))) {
        return decision.json != NULL;
    }
    if (!facts_load_proposal(facts, answer_text(decision, "tally.proposal"))) {
        return false;
    }
    compose_add(superseded,
                PARAMS(param_text("id", id), param_text("title", lists_title(facts, decision)),
                       compose_text_at("by", by, "id"), compose_number_at("time", by, "time")));
    return true;
}

/* Adds the decisions that `by` superseded: the earlier decision on the same matter, and, if the
 * proposal of `by` replaces other proposals, the decisions that accepted them. */
static bool add_all_superseded(const struct facts *facts, struct answer by,
                               struct answer superseded)
{
    bool good = add_superseded(facts, answer_text(by, "tally.supersedes"), by, superseded);
    answer_foreach (replaced, by, "tally.replaces") {
        const char *id = answer_text(replaced, "");
        good = good && facts_load_proposal(facts, id) &&
               add_superseded(facts, answer_text(facts_proposal(facts, id), "standing.decision"),
                              by, superseded);
    }
    return good;
}

bool lists_add_superseded(const struct facts *facts, struct answer superseded)
{
    bool good = true;
    answer_foreach (decision, facts->decisions, "") {
        struct scope round = {.parent = facts->scope};
        if (good && is_decided(facts, decision)) {
            good = add_all_superseded(facts, answer_borrow(&round, decision.json), superseded);
        }
        scope_clear(&round);
    }
    return good;
}
