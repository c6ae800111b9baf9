/* See account.h. */
#include "client/words/account.h"

#include <string.h>

#include "client/words/attached.h"
#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/delegation.h"
#include "client/words/election.h"
#include "client/words/figures.h"
#include "client/words/hidden.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "client/words/restore.h"
#include "client/words/result.h"
#include "client/words/step.h"
#include "client/words/time.h"

#define GROUP_MIN 3u /* the figures of a smaller group tell how its members voted */

struct account account_of(struct answer poll, struct answer tally, enum words_names names)
{
    return (struct account){.poll = poll,
                            .question = {tally, !answer_is(poll, "state", "open"), names},
                            .proposal = answer_borrow(tally.scope, NULL)};
}

struct account account_of_decision(struct answer decision, enum words_names names)
{
    return account_of(decision, answer_at(decision, "tally"), names);
}

static struct answer ask_proposal(struct source *source, struct answer tally, bool is_brief)
{
    return source_ask(source, "proposal.get",
                      PARAMS(param_text("id", answer_text(tally, "proposal")),
                             param_number("revision", answer_u64(tally, "proposal_revision")),
                             param_if(is_brief, param_flag("brief", true))),
                      .scope = tally.scope, .is_quiet = true);
}

bool account_read(struct account *account, struct source *source, enum account_depth depth)
{
    struct answer tally = account->question.tally;
    /* An amendment makes a revision, and the other notes come with effects. */
    bool may_have_notes =
        answer_has(tally, "constitution") &&
        (answer_u64(tally, "proposal_revision") > 1 || answer_count(tally, "effects") > 0);
    if (answer_is(tally, "proposal", "") || (depth == ACCOUNT_TITLE && !may_have_notes)) {
        return true;
    }
    account->proposal = ask_proposal(source, tally, depth != ACCOUNT_TEXT);
    if (account->proposal.json == NULL && source->code == CONCLAVE_ARCHIVED) {
        account->proposal = ask_proposal(source, tally, true);
    }
    return account->proposal.json != NULL;
}

static bool has_passed(const struct account *account)
{
    return answer_is(account->question.tally, "verdict.outcome", "passed");
}

/* Returns a list with the figures that count a small group by itself, such as one president. */
static struct answer small_group_figures(struct answer tally)
{
    struct answer figures = words_list(tally.scope);
    if (answer_u64(tally, "roll.veto_class") < GROUP_MIN) {
        words_add(figures, words_vetoes(tally));
    }
    if (answer_u64(tally, "roll.experts") < GROUP_MIN) {
        words_add(figures, words_experts(tally));
    }
    answer_foreach (condition, tally, "conditions") {
        if (answer_has(condition, "left.0.group") && answer_u64(condition, "have") < GROUP_MIN &&
            answer_u64(condition, "needs") < GROUP_MIN) {
            words_add(figures, words_condition(condition));
        }
    }
    return figures;
}

/* Returns `figures`, or a pointer to the page if a discreet account must leave them out. */
static const char *as_shown(const struct account *account, const char *figures)
{
    struct answer tally = account->question.tally;
    if (!account->is_discreet) {
        return figures;
    }
    answer_foreach (small, small_group_figures(tally), "") {
        if (strstr(figures, answer_text(small, "")) != NULL) {
            return words_say(tally.scope, "decided.small_group");
        }
    }
    return figures;
}

/* --- The title --- */

const char *account_notes_of(struct answer object)
{
    struct scope *scope = object.scope;
    struct answer notes = words_list(scope);
    if (answer_is(object, "attachment.kind", "amendment")) {
        const char *main = answer_text(object, "attachment.main");
        words_add(notes, words_say(scope, "decided.amends", "main",
                                   words_name(scope, WORDS_PROPOSAL, main)));
    } else if (answer_has(object, "attachment")) {
        words_add(notes, words_attachment(object));
    } else if (answer_has(object, "about")) {
        const char *member = answer_text(object, "about");
        words_add(notes, words_say(scope, "decided.about", "member",
                                   words_name(scope, WORDS_SUBJECT, member)));
    }
    if (answer_has(object, "amended")) {
        words_add(notes, words_say(scope, "decided.amended"));
    }
    if (answer_has(object, "straw")) {
        words_add(notes, words_say(scope, "decided.straw"));
    }
    return words_list_join(notes, words_comma());
}

const char *account_notes(const struct account *account)
{
    struct answer tally = account->question.tally;
    if (answer_has(tally, "straw")) {
        return account_notes_of(tally);
    }
    if (account->proposal.json == NULL && answer_has(account->poll, "about")) {
        return account_notes_of(account->poll);
    }
    if (account->proposal.json == NULL && answer_has(tally, "constitution") &&
        answer_u64(tally, "proposal_revision") > 1) {
        return words_say(tally.scope, "decided.revision", "number",
                         words_number(tally, "proposal_revision"));
    }
    if (answer_has(tally, "chosen")) { /* the title is not that of the rival text */
        return answer_has(account->proposal, "amended") ? words_say(tally.scope, "decided.amended")
                                                        : "";
    }
    return account_notes_of(account->proposal);
}

const char *account_title(const struct account *account)
{
    struct answer tally = account->question.tally;
    const char *title = answer_text(tally, "title");
    ASSERT(account->question.names != WORDS_IDS);
    if (answer_has(tally, "constitution") && !answer_has(tally, "straw")) {
        title = words_of_title(tally.scope, title);
    }
    return words_note(tally.scope, title, account_notes(account));
}

const char *account_origin(struct answer record)
{
    struct scope *scope = record.scope;
    struct answer origin = answer_at(record, "imported");
    struct answer details = words_list(scope);
    if (!answer_has(origin, "")) {
        return "";
    }
    if (answer_has(origin, "date")) {
        words_add(details, words_say(scope,
                                     answer_has(origin, "source") ? "decided.imported.decided"
                                                                  : "decided.imported.written",
                                     "date", answer_text(origin, "date")));
    }
    if (answer_has(origin, "author")) {
        words_add(details, words_say(scope, "decided.imported.author", "author",
                                     answer_text(origin, "author")));
    }
    if (answer_count(details, "") == 0) {
        return words_say(scope, "decided.imported.unknown");
    }
    return words_say(scope, "decided.imported.claim", "details",
                     words_list_join(details, words_comma()));
}

/* --- The outcome --- */

struct answer account_chosen(const struct account *account)
{
    struct answer tally = account->question.tally;
    struct answer names = words_list(tally.scope);
    answer_foreach (winner, words_chosen(tally), "") {
        const char *id = answer_text(winner, "");
        words_add(names,
                  account->question.names == WORDS_IDS ? words_label(id) : result_name(tally, id));
    }
    return names;
}

static const char *verdict_of(struct answer tally)
{
    return words_verdict(tally, words_label(answer_text(tally, "verdict.outcome")));
}

/* Returns the id of the message for the votes on a question of yes or no, or NULL if these two
 * figures would not explain its outcome. */
static const char *find_score_message(struct answer tally, uint64_t yes, uint64_t no)
{
    const char *outcome = answer_text(tally, "verdict.outcome");
    bool is_plain = strcmp(outcome, yes > no ? "passed" : "failed") == 0;
    if (!result_is(tally, "yesno") || yes + no == 0 || !is_plain) {
        return NULL;
    }
    if (answer_has(tally, "straw")) {
        return "decided.straw_score";
    }
    return yes > no ? "decided.adopted" : "decided.not_adopted";
}

static const char *summarize(const struct account *account)
{
    struct answer tally = account->question.tally;
    struct scope *scope = tally.scope;
    struct answer chosen = account_chosen(account);
    uint64_t yes = result_answered(tally, "yes").weight;
    uint64_t no = result_answered(tally, "no").weight;
    if (answer_has(tally, "to_runoff")) {
        return words_winners(account->question);
    }
    if (answer_has(tally, "unenacted") || answer_is(tally, "verdict.outcome", "cancelled")) {
        return verdict_of(tally);
    }
    const char *in_all = words_seated_in_all(tally);
    if (in_all[0] != '\0') {
        return in_all;
    }
    if (answer_count(chosen, "") > 0) {
        return words_say(scope, "decided.chosen", "winners", words_and(chosen));
    }
    const char *id = find_score_message(tally, yes, no);
    if (id == NULL) {
        const char *reason = as_shown(account, words_reason(account->question));
        return answer_is(tally, "verdict.outcome", "failed") && !answer_has(tally, "straw")
                   ? words_say(scope, "decided.not_adopted_because", "reason", reason)
                   : words_say(scope, "decided.because", "outcome", verdict_of(tally), "reason",
                               reason);
    }
    const char *text =
        words_say(scope, id, "yes", words_figure(scope, yes), "no", words_figure(scope, no));
    return result_is_weighted(tally) ? words_say(scope, "decided.weighed", "text", text) : text;
}

const char *account_summary(const struct account *account)
{
    struct answer tally = account->question.tally;
    const char *text = summarize(account);
    const bool is_said = answer_is(tally, "verdict.outcome", "failed") && result_none_wins(tally);
    return is_said || answer_is(tally, "verdict.outcome", "cancelled")
               ? text
               : words_note(tally.scope, text, words_none_votes(account->question));
}

const char *account_outcome(const struct account *account)
{
    struct answer tally = account->question.tally;
    if (answer_is(tally, "verdict.outcome", "not_opened")) {
        return words_note(tally.scope, verdict_of(tally), words_uncounted(tally));
    }
    if (result_has_options(tally) && !answer_is(tally, "verdict.outcome", "cancelled")) {
        return words_winners(account->question);
    }
    if (account->question.names == WORDS_IDS) { /* the reason can have a member's text */
        return verdict_of(tally);
    }
    return words_note(tally.scope, verdict_of(tally),
                      words_step_why(answer_at(tally, "unenacted")));
}

/* --- The figures --- */

/* Returns the votes for one answer: "3 (2 by proxy)", or by weight "7 (3 members, 2 by proxy)". */
static const char *votes_for(const struct account *account, const char *answer)
{
    struct answer tally = account->question.tally;
    struct scope *scope = tally.scope;
    struct result_votes votes = result_answered(tally, answer);
    struct answer details = words_list(scope);
    if (!account->is_discreet && result_is_weighted(tally) && votes.heads > 0) {
        words_add(details, words_count(scope, "outcome.heads", votes.heads));
    }
    if (!account->is_discreet && votes.carried > 0) {
        words_add(details, words_say(scope, "decided.by_proxy", "number",
                                     words_figure(scope, votes.carried)));
    }
    return words_note(scope, words_figure(scope, votes.weight),
                      words_list_join(details, words_comma()));
}

static const char *votes_of(const struct account *account)
{
    struct answer tally = account->question.tally;
    if (!result_is(tally, "yesno") || words_uncounted(tally)[0] != '\0') {
        return "";
    }
    const char *text = words_say(tally.scope, "decided.votes", "yes", votes_for(account, "yes"),
                                 "no", votes_for(account, "no"), "abstain",
                                 votes_for(account, "abstain"));
    return result_is_weighted(tally) ? words_say(tally.scope, "decided.by_weight", "text", text)
                                     : text;
}

struct answer account_figures(const struct account *account)
{
    struct answer tally = account->question.tally;
    struct answer lines = words_list(tally.scope);
    words_add(lines, votes_of(account));
    answer_foreach (figures, words_arithmetic(account->question), "") {
        const char *line = as_shown(account, answer_text(figures, ""));
        words_add(lines, answer_contains(lines, "", line) ? "" : line);
    }
    words_add(lines,
              account->question.is_final ? words_electorate(tally, account->is_discreet) : "");
    if (result_has_options(tally) && result_is_weighted(tally)) {
        words_add(lines, words_say(tally.scope, "decided.weights"));
    }
    return lines;
}

/* --- Force and remarks --- */

static bool is_superseded(const struct account *account)
{
    return !answer_is(account->poll, "superseded_by", "") ||
           !answer_is(account->poll, "replaced_by", "") ||
           answer_is(account->proposal, "standing.state", "superseded");
}

/* A track can have several votes, and only the last one enacts the proposal. */
static bool has_enacted(const struct account *account)
{
    struct answer tally = account->question.tally;
    const char *id = answer_text(account->poll, "id");
    if (!answer_has(account->poll, "question")) {
        id = scope_join(tally.scope, "/", id, answer_text(tally, "question"));
    }
    return answer_is(account->proposal, "standing.decision", id);
}

static bool has_taken_effect(const struct account *account)
{
    struct answer tally = account->question.tally;
    return has_passed(account) && !answer_has(tally, "straw") && !answer_has(tally, "unenacted") &&
           !words_effects_attach(answer_at(tally, "effects")) &&
           (!answer_has(tally, "constitution") || has_enacted(account));
}

uint64_t account_since_ms(const struct account *account)
{
    if (!has_taken_effect(account)) {
        return 0;
    }
    if (answer_has(account->question.tally, "constitution")) {
        return answer_u64(account->proposal, "standing.since");
    }
    return answer_u64(account->poll, answer_has(account->poll, "time") ? "time" : "closed_at");
}

const char *account_force(const struct account *account)
{
    struct scope *scope = account->question.tally.scope;
    uint64_t since_ms = account_since_ms(account);
    if (!has_taken_effect(account)) {
        return "";
    }
    if (is_superseded(account)) {
        return words_say(scope, "decided.superseded");
    }
    if (since_ms == 0) {
        return words_say(scope, "decided.in_force");
    }
    return words_say(scope, "decided.in_force_since", "time",
                     words_have_names() ? words_date(scope, since_ms)
                                        : scope_time(scope, since_ms));
}

struct answer account_remarks(const struct account *account)
{
    struct answer poll = account->poll;
    struct answer lines = words_list(poll.scope);
    words_add(lines, words_poll_kind(poll));
    if (answer_is(poll, "state", "closed") || answer_has(poll, "outcome")) {
        words_add_all(lines, words_proxies(answer_at(poll, "delegation"), !account->is_discreet));
    }
    if (answer_has(poll, "hidden")) {
        words_add(lines, words_say(poll.scope, "decided.hidden", "kind", words_hidden_kind(poll)));
        words_add_all(lines, words_hidden_decision(poll, account->question.names));
    }
    words_add(lines, words_closed_early(poll));
    words_add(lines, words_room_vote(poll));
    words_add_all(lines, words_restored(poll));
    words_add(lines, words_outages(poll));
    return lines;
}

struct answer account_lines(const struct account *account)
{
    struct answer tally = account->question.tally;
    struct answer lines = words_list(tally.scope);
    const char *outcome = account_outcome(account);
    words_add(lines, outcome);
    if (!answer_is(tally, "verdict.outcome", "cancelled")) {
        answer_foreach (figure, account_figures(account), "") {
            if (strstr(outcome, answer_text(figure, "")) == NULL) {
                words_add(lines, answer_text(figure, ""));
            }
        }
        words_add_all(lines, words_stages(account->question));
    }
    words_add(lines, account_force(account));
    bool has_origin = answer_has(account->poll, "imported.date") ||
                      answer_has(account->poll, "imported.author");
    if (has_origin && account->question.names != WORDS_IDS) {
        words_add(lines, account_origin(account->poll));
    }
    return lines;
}

/* --- The text --- */

bool account_adopts_text(const struct account *account)
{
    struct answer tally = account->question.tally;
    return has_passed(account) && !answer_has(tally, "unenacted") && !answer_has(tally, "straw") &&
           (!result_has_options(tally) || answer_has(tally, "chosen"));
}

const char *account_text(const struct account *account)
{
    struct answer tally = account->question.tally;
    if (result_has_options(tally) && !answer_has(tally, "chosen")) {
        return "";
    }
    if (account->proposal.json != NULL && !answer_has(account->proposal, "body")) {
        return words_sentence(account->proposal.scope,
                              words_say(account->proposal.scope, "decided.archived"));
    }
    return answer_text(account->proposal, "body");
}

const char *account_text_heading(const struct account *account)
{
    struct scope *scope = account->question.tally.scope;
    const char *id = account->question.is_final ? "decided.text.proposed" : "decided.text.open";
    if (answer_is(account->proposal, "attachment.kind", "amendment")) {
        id = "decided.text.amendment"; /* the motion itself may still fail */
    } else if (account->question.is_final && account_adopts_text(account)) {
        id = "decided.text.adopted";
    }
    return words_commas(
        scope, words_say(scope, id),
        answer_has(account->proposal, "amended") ? words_say(scope, "decided.amended") : "");
}
