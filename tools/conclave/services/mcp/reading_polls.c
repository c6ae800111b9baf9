/* The tools that read polls. See reading.h. */
#include <string.h>

#include "services/mcp/agent_effects.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "services/mcp/shown.h"
#include "client/words/account.h"
#include "client/words/ballot.h"
#include "client/words/count.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "client/words/restore.h"
#include "client/words/rule.h"
#include "shared/ballots/option_answer.h"
#include "common/json/convert.h"
#include "shared/receipts/lost.h"

static bool is_open(struct answer poll)
{
    return answer_is(poll, "state", "open");
}

void reading_add_kind(json_t *shown, struct answer poll)
{
    reading_add_words(shown, "kind",
                      scope_join(poll.scope, "; ", words_hidden_kind(poll), words_poll_kind(poll)));
    reading_add_words(shown, "restored", words_list_join(words_restored(poll), "; "));
    reading_add_words(shown, "outages", words_outages(poll));
}

void reading_add_words(json_t *shown, const char *name, const char *text)
{
    if (text[0] != '\0') {
        (void)json_object_set_new(shown, name, json_string(text));
    }
}

void reading_add_secrecy(struct agent *agent, json_t *shown, const char *id, uint64_t index)
{
    struct scope scope = {.parent = agent_scope(agent)};
    struct answer poll = agent_ask(agent, NULL, "poll.get", PARAMS(param_text("id", id)),
                                   .scope = &scope, .since_index = index);
    reading_add_words(shown, "secrecy", words_hidden_who(poll));
    scope_clear(&scope);
}

/* --- Lists --- */

static json_t *show_poll(struct agent *agent, struct answer poll, uint64_t index)
{
    if (!agent_sees_poll(agent, answer_text(poll, "id"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, poll, "id state");
    if (answer_is(poll, "author", "")) { /* opened automatically for a proposal */
        reading_add_title(agent, shown, poll, answer_format(poll, "poll/{id}"), index);
    } else {
        quote_texts(shown, poll, "title", answer_text(poll, "author"));
    }
    if (!answer_has(poll, "straw")) { /* `kind` says that */
        reading_add_words(shown, "note", account_notes_of(poll));
    }
    quote_times(shown, poll, answer_has(poll, "closed_at") ? "closed_at" : "closes_at");
    reading_add_kind(shown, poll);
    if (is_open(poll) && answer_has(poll, "hidden")) {
        quote_words(shown, answer_at(poll, "hidden"), "phase");
        if (answer_has(poll, "questions")) {
            reading_add_words(shown, "secrecy", words_hidden_who(poll));
        } else {
            reading_add_secrecy(agent, shown, answer_text(poll, "id"), index);
        }
    }
    quote_numbers(shown, poll, "voted");
    (void)json_object_set_new(shown, "of", quote_integer(poll, "roll.heads"));
    return shown;
}

void reading_poll_list(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"poll.list", "id", show_poll, .is_newest_first = true};
    reading_run_list(agent, tool, call, &list, result);
}

/* --- The questions of a poll --- */

/* The part of a poll that poll_get shows. */
struct view {
    struct agent *agent;
    struct answer poll;        /* the result of shown_read */
    unsigned part;             /* the part's number (shown.h) */
    bool counts;               /* show the votes so far */
    struct answer voter;       /* the result of reading_voter */
    struct mcp_result *result; /* receives errors */
};

/* Adds `you_may`, the agent's rights in a question: to answer, to veto, or to review as an expert.
 * Leaves it out if the agent may only answer, or is not on the roll. */
static void add_rights(json_t *shown, struct answer rule, struct answer voter)
{
    const char *class = answer_text(rule, "veto.class");
    const char *domain = answer_text(rule, "experts.domain");
    bool answers = answer_has(voter, "elector");
    bool vetoes = answers && answer_contains(voter, "classes", class);
    bool reviews = answer_contains(voter, "domains", domain);
    if (!answer_has(voter, "") || (answers && !vetoes && !reviews)) {
        return;
    }
    json_t *rights = json_array();
    if (answers) {
        (void)json_array_append_new(rights, json_string("answer"));
    }
    if (vetoes) {
        (void)json_array_append_new(rights, json_string("veto"));
    }
    if (reviews) {
        (void)json_array_append_new(rights, json_string("review"));
    }
    (void)json_object_set_new(shown, "you_may", rights);
}

/* Tells an expert that approvals are missing, as when a reviewer has since left the experts. */
static void add_missing_approvals(const struct view *view, json_t *shown, struct answer question)
{
    if (is_open(view->poll) && words_uncounted(question)[0] == '\0' && !option_question(question) &&
        answer_contains(view->voter, "domains", answer_text(question, "rule.experts.domain")) &&
        answer_u64(question, "verdict.approvals") <
            answer_u64(question, "rule.experts.approvals")) {
        reading_add_words(
            shown, "experts",
            "too few have approved. A yes is no approval: if you approve, also give `review`");
    }
}

/* Adds the possible answers to a question, its voting rule, and the requirements for reasons. */
static void add_rule(json_t *shown, struct answer question)
{
    struct answer reason = answer_at(question, "rule.rationale");
    const char *mode = quote_word(reason, "mode");
    json_t *headings = scope_json(question.scope, json_array());
    (void)json_object_set_new(shown, "answers", json_string(words_answers(question)));
    (void)json_object_set_new(shown, "rule",
                              json_string(words_rule_text(words_for_agent(question, false))));
    if (strcmp(mode, "required") == 0 || answer_u64(reason, "min") > 0) {
        (void)json_object_set_new(
            shown, "reason",
            json_sprintf("%s, %s to %s bytes", mode,
                         answer_u64(reason, "min") > 0 ? quote_word(reason, "min") : "up",
                         quote_word(reason, "max")));
    }
    answer_foreach (section, reason, "sections") {
        (void)json_array_append_new(
            headings, quote_text(section.scope, answer_text(section, ""), QUOTE_SOMEBODY));
    }
    if (json_array_size(headings) > 0) {
        (void)json_object_set(shown, "headings_in_reason", headings);
    }
}

/* Adds the figures of a question with several options: the votes for each option or their ranking,
 * and the leading options. */
static void add_figures(json_t *count, struct answer result)
{
    static const char *const names[] = {"approvals", "sums", "first"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct answer figures = answer_field(result, names[i]);
        if (figures.json == NULL) {
            continue;
        }
        json_t *votes = json_object();
        const char *id;
        json_t *value;
        json_object_foreach(figures.json, id, value)
        {
            quote_numbers(votes, figures, id);
        }
        (void)json_object_set_new(count, names[i], votes);
    }
    quote_words(count, result, "order leading winners");
}

/* Adds the votes on a question and the outcome. During a second round, they are those of the
 * finished first one. */
static void add_count(json_t *shown, struct answer question, struct answer poll)
{
    bool is_first = is_open(poll) && answer_is(poll, "hidden.round", "2");
    bool opened = is_open(poll) && !is_first;
    struct answer verdict = answer_at(question, "verdict");
    json_t *count = json_object();
    if (words_uncounted(question)[0] != '\0') {
        quote_words(count, verdict, "outcome");
        reading_add_words(count, "why", words_uncounted(question));
        (void)json_object_set_new(shown, "count", count);
        return;
    }
    if (option_question(question)) {
        quote_numbers(count, question, "answers");
        add_figures(count, answer_at(question, "result"));
        if (result_none(question) > 0) {
            (void)json_object_set_new(count, "none",
                                      json_integer((json_int_t)result_none(question)));
        }
    } else if (answer_is(question, "method", "score")) {
        quote_numbers(count, question, "answers score_sum");
    } else {
        static const char *const answers[] = {"yes", "no", "abstain"};
        for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
            struct result_votes votes = result_answered(question, answers[i]);
            (void)json_object_set_new(count, answers[i], json_integer((json_int_t)votes.heads));
        }
        if (result_is_weighted(question) || answer_has(question, "carried")) {
            const struct account account = account_of(poll, question, WORDS_IDS);
            reading_add_words(count, "votes", answer_text(account_figures(&account), "0"));
        }
    }
    (void)json_object_set_new(count,
                              is_first ? "outcome_of_first_round"
                              : opened ? "outcome_if_closed_now"
                                       : "outcome",
                              json_string(quote_word(verdict, "outcome")));
    (void)json_object_set_new(count, "because", json_string(answer_text(verdict, "text")));
    (void)json_object_set_new(count, "why",
                              json_string(words_reason(words_for_agent(question, !opened))));
    (void)json_object_set_new(shown, "count", count);
}

/* Adds the size of the discussion of a poll or proposal, unless there are no comments. Without it,
 * a voter could overlook open concerns. */
static void add_discussion(struct agent *agent, struct answer poll, json_t *shown, const char *on)
{
    /* The concerns about many proposals could make the result too long. */
    bool is_single = answer_count(poll, "questions") == 1 &&
                     answer_count(poll, "questions.0.options") == 0;
    if (reading_add_discussion(agent, shown, on, answer_u64(poll, "applied"), is_single, NULL) &&
        answer_u64(answer_borrow(poll.scope, shown), "discussion.comments") == 0) {
        (void)json_object_del(shown, "discussion");
    }
}

/* Adds the title of a question or an option. The author of the poll wrote it, unless it is the
 * title of the proposal. */
static void add_title(const struct view *view, json_t *shown, struct answer item)
{
    struct answer about = answer_at(item, "about");
    const char *asked_by = answer_text(view->poll, "author");
    bool is_own = strcmp(answer_text(item, "title"), answer_text(about, "title")) != 0;
    quote_texts(shown, item, "title",
                is_own && asked_by[0] != '\0' ? asked_by : answer_text(about, "titled_by"));
}

/* Adds the proposal that a question or an option is about, if there is one. */
static void add_proposal(const struct view *view, json_t *shown, struct answer item)
{
    if (answer_has(item, "about")) {
        quote_words(shown, item, "proposal");
        quote_numbers(shown, item, "proposal_revision");
        add_discussion(view->agent, view->poll, shown, answer_format(item, "proposal/{proposal}"));
    }
}

/* Adds the piece of a proposal's text that is in the part. */
static void add_text(json_t *shown, struct answer item, const struct shown_item *piece)
{
    if (piece->text.size > 0) {
        const char *author = answer_text(item, "about.author");
        (void)json_object_set_new(shown, piece->begins ? "text" : "text_continued",
                                  quote_slice(item.scope, piece->text, author));
    }
}

/* Adds the piece of a question that is in the part, without its options. */
static void add_question(const struct view *view, json_t *shown, struct answer question,
                         const struct shown_item *piece)
{
    if (piece->begins) {
        add_title(view, shown, question);
        add_rule(shown, question);
        add_rights(shown, answer_at(question, "rule"), view->voter);
        add_missing_approvals(view, shown, question);
        add_proposal(view, shown, question);
        quote_words(shown, question, "replaces");
        if (!agent_effects_show(view->agent, shown, answer_at(question, "effects"),
                                is_open(view->poll), view->result)) {
            return;
        }
        reading_copy_decision(view->agent, shown, question, "supersedes");
        if (view->counts) {
            add_count(shown, question, view->poll);
        }
    }
    add_text(shown, question, piece);
}

/* Adds the piece of an option that is in the part to the question's field `options`. */
static void add_option(const struct view *view, json_t *shown, const struct shown_item *piece)
{
    json_t *options = json_object_get(shown, "options");
    json_t *option = json_object();
    if (options == NULL) {
        options = json_array();
        (void)json_object_set_new(shown, "options", options);
    }
    quote_words(option, piece->option, "id");
    if (piece->begins) {
        add_title(view, option, piece->option);
        add_proposal(view, option, piece->option);
        quote_words(option, piece->option, "member");
        quote_words(option, piece->option, "replaces");
        if (!agent_effects_show(view->agent, option, answer_at(piece->option, "effects"),
                                is_open(view->poll), view->result)) {
            json_decref(option);
            return;
        }
        quote_texts(option, piece->option, "description", answer_text(view->poll, "author"));
        if (answer_has(piece->option, "withdrawn")) {
            (void)json_object_set_new(option, "withdrawn", json_true());
        }
    }
    add_text(option, piece->option, piece);
    (void)json_array_append_new(options, option);
}

/* Returns the pieces of the questions that are in the part. */
static json_t *show_questions(const struct view *view)
{
    json_t *shown = json_array();
    json_t *last = NULL;
    size_t number = SIZE_MAX;
    struct shown_walk walk = {.poll = view->poll};
    struct shown_item piece;
    while (shown_next(&walk, view->part, &piece)) {
        struct answer question = answer_item(answer_at(view->poll, "questions"), piece.question);
        if (piece.question != number) {
            last = json_object();
            number = piece.question;
            quote_words(last, question, "question");
            (void)json_array_append_new(shown, last);
        }
        if (piece.option.json == NULL) {
            add_question(view, last, question, &piece);
        } else {
            add_option(view, last, &piece);
        }
    }
    return shown;
}

/* --- One poll --- */

/* Adds `next`, the argument for the next part. In the last part of an open poll, adds `seen`. */
static void add_end(json_t *shown, struct answer poll, unsigned part)
{
    unsigned count = shown_part_count(poll);
    const char *name = shown_part_name(poll, part);
    if (part == count) {
        if (is_open(poll)) {
            (void)json_object_set_new(shown, "seen", json_string(name));
        }
        return;
    }
    (void)json_object_set_new(shown, "part", json_sprintf("%u of %u", part, count));
    (void)json_object_set_new(shown, "next", json_pack("{s:s}", "after", name));
}

/* Adds the answers in the agent's own ballot. */
static void add_own_answers(struct agent *agent, json_t *shown, struct answer poll)
{
    struct answer ballot = agent_ask(agent, NULL, "ballot.get",
                                     PARAMS(param_text("poll", answer_text(poll, "id")),
                                            param_text("member", reading_member(agent))),
                                     .since_index = answer_u64(poll, "applied"));
    if (answer_has(ballot, "hidden")) {
        reading_add_words(shown, "your_ballot", "cast, and hidden");
    } else if (ballot.json != NULL) {
        (void)json_object_set_new(shown, "your_answers",
                                  quote_choices(answer_at(ballot, "answers")));
        reading_add_words(shown, "your_revision",
                          answer_has(ballot, "revision") ? "cast, and hidden" : "");
    }
}

/* Says whether the agent's vote binds, for whom else it counts, and who will read it. */
static void add_terms(struct agent *agent, json_t *shown, struct answer poll, struct answer voter)
{
    const char *terms = words_sentences(poll.scope,
                                        answer_has(poll, "straw") ? "" : words_binding(poll),
                                        words_represented(poll, voter));
    if (!answer_has(poll, "hidden")) { /* `secrecy` says that */
        struct answer cluster =
            agent_ask(agent, NULL, "cluster.get", NULL, .since_index = answer_u64(poll, "applied"));
        terms = scope_join(poll.scope, " ", terms, words_readers(poll, cluster));
    }
    reading_add_words(shown, "terms", terms);
}

/* Returns a part of the poll for the agent. On failure returns NULL and sets `result`. */
static json_t *show_part(struct agent *agent, struct answer poll, unsigned part, bool wants_count,
                         struct mcp_result *result)
{
    struct answer voter =
        reading_voter(agent, answer_text(poll, "id"), answer_u64(poll, "applied"), result);
    if (result->outcome != MCP_DONE) {
        return NULL;
    }
    bool hides = reading_is_undecided(poll, voter) && !wants_count && !answer_has(poll, "hidden");
    const struct view view = {agent, poll, part, !hides, voter, result};
    json_t *shown = show_poll(agent, poll, answer_u64(poll, "applied"));
    if (is_open(poll) && answer_has(poll, "delegation")) {
        (void)json_object_set_new(shown, "counts_delegations", json_true());
    }
    if (is_open(poll) && part == 1 && answer_has(voter, "elector")) {
        add_terms(agent, shown, poll, voter);
    }
    if (is_open(poll) && voter.json == NULL) {
        (void)json_object_set_new(shown, "you_may_vote", json_false());
    }
    if (part == 1) {
        quote_texts(shown, poll, "description", answer_text(poll, "author"));
        reading_add_words(shown, "progress", words_list_join(words_hidden_progress(poll), "; "));
    }
    if (is_open(poll) && answer_is(poll, "hidden.mode", "secret")) {
        reading_add_words(shown, "ballot", "answer every question, and give no `why`");
    }
    (void)json_object_set_new(shown, "questions", show_questions(&view));
    if (result->outcome != MCP_DONE) {
        json_decref(shown);
        return NULL;
    }
    if (part == 1) {
        add_discussion(agent, poll, shown, answer_format(poll, "poll/{id}"));
    }
    if (answer_has(voter, "voted")) {
        add_own_answers(agent, shown, poll);
    } else if (answer_has(voter, "void")) {
        reading_add_words(shown, "your_ballot",
                          scope_format(poll.scope, "void: %s", quote_word(voter, "void")));
    }
    if (hides) {
        (void)json_object_set_new(
            shown, "count", json_string("hidden until you have voted; `count: true` shows it"));
    }
    add_end(shown, poll, part);
    return shown;
}

void reading_poll_get(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct answer poll = shown_read(agent, convert_text(call->arguments, "id"), result);
    if (poll.json == NULL) {
        return;
    }
    lost_check_poll(agent->cli, answer_text(poll, "id"), answer_is(poll, "state", "closed"));
    unsigned part = shown_part_after(poll, convert_text(call->arguments, "after"));
    if (part == 0) {
        agent_fail(result, "the poll has no part after this one: read it again without `after`");
    } else {
        result->value =
            show_part(agent, poll, part, convert_bool(call->arguments, "count"), result);
    }
}
