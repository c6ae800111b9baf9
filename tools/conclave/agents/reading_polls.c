/* The tools that read polls. See reading.h. */
#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/rule_words.h"
#include "agents/shown.h"
#include "common/json/convert.h"

static bool is_open(const json_t *poll)
{
    return strcmp(convert_text(poll, "state"), "open") == 0;
}

/* --- Lists --- */

static json_t *show_poll(struct agent *agent, const json_t *poll, uint64_t index)
{
    char author[READING_AUTHOR_BYTES];
    char subject[sizeof "poll/" + LIMIT_ID_BYTES];
    const char *id = convert_text(poll, "id");
    if (!agent_sees_poll(agent, id)) {
        return NULL;
    }
    (void)snprintf(author, sizeof author, "%s", convert_text(poll, "author"));
    if (author[0] == '\0') { /* opened automatically for a proposal */
        (void)snprintf(subject, sizeof subject, "poll/%s", id);
        reading_author(agent, subject, index, author);
    }
    json_t *shown = json_object();
    quote_words(shown, poll, "id state");
    quote_texts(shown, poll, "title", author);
    quote_times(shown, poll, convert_is_null(poll, "closed_at") ? "closes_at" : "closed_at");
    quote_numbers(shown, poll, "voted");
    (void)json_object_set_new(
        shown, "of", json_integer((json_int_t)convert_u64(json_object_get(poll, "roll"), "heads")));
    return shown;
}

void reading_poll_list(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"poll.list", "id", false, show_poll};
    json_t *params = reading_params(tool, call);
    (void)json_object_set_new(params, "newest", json_true());
    reading_run_list(agent, &list, params, result);
}

/* --- The questions of a poll --- */

/* The part of a poll that poll_get shows. */
struct view {
    struct agent *agent;
    const json_t *poll;  /* the result of shown_read */
    unsigned part;       /* its number (shown.h) */
    bool counts;         /* show the votes so far */
    const json_t *voter; /* the result of reading_voter */
};

/* Adds `you_may`, the agent's rights in a question: to answer, to veto, or to review as an expert.
 * Leaves it out if the agent may only answer, or is not on the roll. */
static void add_rights(json_t *shown, const json_t *rule, const json_t *voter)
{
    const char *class = convert_text(json_object_get(rule, "veto"), "class");
    const char *domain = convert_text(json_object_get(rule, "experts"), "domain");
    bool answers = convert_bool(voter, "elector");
    bool vetoes = answers && convert_has_text(json_object_get(voter, "classes"), class);
    bool reviews = convert_has_text(json_object_get(voter, "domains"), domain);
    if (!json_is_object(voter) || (answers && !vetoes && !reviews)) {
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

/* Adds the possible answers to a question, its voting rule, and the requirements for reasons. */
static void add_rule(json_t *shown, const json_t *question)
{
    char text[RULE_WORDS_BYTES];
    const json_t *rule = json_object_get(question, "rule");
    const json_t *reason = json_object_get(rule, "rationale");
    const json_t *sections = json_object_get(reason, "sections");
    const char *mode = quote_word(reason, "mode");
    json_t *headings = json_array();
    rule_words_answers(question, text);
    (void)json_object_set_new(shown, "answers", json_string(text));
    rule_words(question, text);
    (void)json_object_set_new(shown, "rule", json_string(text));
    if (strcmp(mode, "required") == 0 || convert_u64(reason, "min") > 0) {
        (void)json_object_set_new(shown, "reason",
                                  json_sprintf("%s, %s to %s bytes", mode,
                                               quote_word(reason, "min"),
                                               quote_word(reason, "max")));
    }
    for (size_t i = 0; i < json_array_size(sections); i++) {
        (void)json_array_append_new(headings,
                                    quote_text(convert_item_text(sections, i), QUOTE_SOMEBODY));
    }
    if (json_array_size(headings) > 0) {
        (void)json_object_set(shown, "headings_in_reason", headings);
    }
    json_decref(headings);
}

/* Adds the figures of a question with several options: the votes for each of them or their order,
 * and which lead. */
static void add_figures(json_t *count, const json_t *result)
{
    static const char *const names[] = {"approvals", "sums", "first"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json_t *figures = json_object_get(result, names[i]);
        json_t *votes = json_object();
        const char *id;
        json_t *value;
        json_object_foreach(figures, id, value)
        {
            quote_numbers(votes, figures, id);
        }
        if (figures != NULL) {
            (void)json_object_set(count, names[i], votes);
        }
        json_decref(votes);
    }
    quote_words(count, result, "order leading winners");
}

/* Adds the votes on a question and the outcome. `opened` is true while the poll is open, so that
 * the outcome is not final. */
static void add_count(json_t *shown, const json_t *question, bool opened)
{
    const json_t *verdict = json_object_get(question, "verdict");
    json_t *count = json_object();
    if (option_question(answer_borrow(NULL, question))) {
        quote_numbers(count, question, "answers");
        add_figures(count, json_object_get(question, "result"));
    } else if (strcmp(convert_text(question, "method"), "score") == 0) {
        quote_numbers(count, question, "answers score_sum");
    } else {
        static const char *const answers[] = {"yes", "no", "abstain"};
        for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
            const json_t *heads_weight = json_object_get(question, answers[i]);
            (void)json_object_set_new(count, answers[i],
                                      json_integer((json_int_t)convert_item_u64(heads_weight, 0)));
        }
    }
    (void)json_object_set_new(count, opened ? "outcome_if_closed_now" : "outcome",
                              json_string(quote_word(verdict, "outcome")));
    (void)json_object_set_new(count, "because", json_string(convert_text(verdict, "text")));
    (void)json_object_set_new(shown, "count", count);
}

/* Adds the size of the discussion of a poll or proposal, unless there are no comments. Without it,
 * a voter could overlook open concerns. */
static void add_discussion(struct agent *agent, const json_t *poll, json_t *shown, const char *kind,
                           const char *id)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    if (reading_add_discussion(agent, shown, kind, id, convert_u64(poll, "applied"), &ignored) &&
        convert_u64(json_object_get(shown, "discussion"), "comments") == 0) {
        (void)json_object_del(shown, "discussion");
    }
}

/* Adds the title of a question or an option. The author of the poll wrote it, unless it is the
 * title of the proposal. */
static void add_title(const struct view *view, json_t *shown, const json_t *item)
{
    const json_t *about = json_object_get(item, "about");
    const char *asked_by = convert_text(view->poll, "author");
    bool is_own = strcmp(convert_text(item, "title"), convert_text(about, "title")) != 0;
    quote_texts(shown, item, "title",
                is_own && asked_by[0] != '\0' ? asked_by : convert_text(about, "titled_by"));
}

/* Adds the proposal that a question or an option is about, if there is one. */
static void add_proposal(const struct view *view, json_t *shown, const json_t *item)
{
    if (json_object_get(item, "about") != NULL) {
        quote_words(shown, item, "proposal");
        quote_numbers(shown, item, "proposal_revision");
        add_discussion(view->agent, view->poll, shown, "proposal", convert_text(item, "proposal"));
    }
}

/* Adds the piece of a proposal's text that is in the part. */
static void add_text(json_t *shown, const json_t *item, const struct shown_item *piece)
{
    if (piece->text.size > 0) {
        const char *author = convert_text(json_object_get(item, "about"), "author");
        (void)json_object_set_new(shown, piece->begins ? "text" : "text_continued",
                                  quote_slice(piece->text, author));
    }
}

/* Adds the piece of a question that is in the part, without its options. */
static void add_question(const struct view *view, json_t *shown, const json_t *question,
                         const struct shown_item *piece)
{
    if (piece->begins) {
        add_title(view, shown, question);
        add_rule(shown, question);
        add_rights(shown, json_object_get(question, "rule"), view->voter);
        add_proposal(view, shown, question);
        quote_words(shown, question, "replaces");
        reading_copy_decision(view->agent, shown, question, "supersedes");
        if (view->counts) {
            add_count(shown, question, is_open(view->poll));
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
        const json_t *question =
            json_array_get(json_object_get(view->poll, "questions"), piece.question);
        if (piece.question != number) {
            last = json_object();
            number = piece.question;
            quote_words(last, question, "question");
            (void)json_array_append_new(shown, last);
        }
        if (piece.option == NULL) {
            add_question(view, last, question, &piece);
        } else {
            add_option(view, last, &piece);
        }
    }
    return shown;
}

/* --- One poll --- */

/* Returns the answers in a ballot, without reasons: {question: answer}. */
static json_t *short_answers(const json_t *ballot)
{
    json_t *shown = json_object();
    const json_t *answers = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        char text[OPTION_ANSWER_BYTES];
        (void)json_object_set_new(shown, quote_word(answer, "q"),
                                  json_string(quote_choice(answer, "a", text)));
    }
    return shown;
}

/* Adds `next`, the argument for the next part. In the last part of an open poll, adds `seen`. */
static void add_end(json_t *shown, const json_t *poll, unsigned part)
{
    char name[SHOWN_BYTES];
    unsigned count = shown_part_count(poll);
    shown_part_name(poll, part, name);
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
static void add_own_answers(struct agent *agent, json_t *shown, const json_t *poll)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    struct body params;
    body_init(&params);
    body_text(&params, "poll", convert_text(poll, "id"));
    body_text(&params, "member", reading_member(agent));
    json_t *ballot =
        reading_ask(agent, "ballot.get", &params, convert_u64(poll, "applied"), &ignored);
    if (ballot != NULL) {
        (void)json_object_set_new(shown, "your_answers", short_answers(ballot));
    }
    json_decref(ballot);
}

/* Returns a part of the poll for the agent. On failure returns NULL and sets `result`. */
static json_t *show_part(struct agent *agent, const json_t *poll, unsigned part, bool wants_count,
                         struct mcp_result *result)
{
    json_t *voter =
        reading_voter(agent, convert_text(poll, "id"), convert_u64(poll, "applied"), result);
    if (voter == NULL) {
        return NULL;
    }
    bool hides = reading_is_undecided(poll, voter) && !wants_count;
    const struct view view = {agent, poll, part, !hides, voter};
    json_t *shown = show_poll(agent, poll, convert_u64(poll, "applied"));
    if (is_open(poll) && !convert_is_null(poll, "delegation")) {
        (void)json_object_set_new(shown, "counts_delegations", json_true());
    }
    if (is_open(poll) && json_is_null(voter)) {
        (void)json_object_set_new(shown, "you_may_vote", json_false());
    }
    (void)json_object_set_new(shown, "questions", show_questions(&view));
    if (part == 1) {
        add_discussion(agent, poll, shown, "poll", convert_text(poll, "id"));
    }
    if (convert_bool(voter, "voted")) {
        add_own_answers(agent, shown, poll);
    }
    if (hides) {
        (void)json_object_set_new(
            shown, "count", json_string("hidden until you have voted; `count: true` shows it"));
    }
    add_end(shown, poll, part);
    json_decref(voter);
    return shown;
}

void reading_poll_get(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    json_t *poll = shown_read(agent, convert_text(call->arguments, "id"), result);
    if (poll == NULL) {
        return;
    }
    unsigned part = shown_part_after(poll, convert_text(call->arguments, "after"));
    if (part == 0) {
        agent_fail(result, "the poll has no part after this one: read it again without `after`");
    } else {
        result->value =
            show_part(agent, poll, part, convert_bool(call->arguments, "count"), result);
    }
    json_decref(poll);
}
