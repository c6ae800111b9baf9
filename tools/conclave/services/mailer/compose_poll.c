/* Writes the items about polls: a vote that is open, its changes, a receipt and the result. */
#include <string.h>

#include "client/constitution/planner.h"
#include "client/words/hidden.h"
#include "client/words/account.h"
#include "client/words/ballot.h"
#include "client/words/count.h"
#include "client/words/effect.h"
#include "client/words/name.h"
#include "client/words/page.h"
#include "client/words/time.h"
#include "services/mailer/draft.h"

#define ENACTED_SOON_MS 60000u /* a later enactment is news of its own */

static struct answer ask_poll(struct draft *draft, struct answer item)
{
    return ask(draft, "poll.get", PARAMS(param_text("id", answer_text(item, "id"))));
}

/* Returns the member's entry in the roll of the item's poll. It is missing if there is none. */
static struct answer ask_voter(struct draft *draft, struct answer item)
{
    return answer_at(ask(draft, "poll.roll",
                         PARAMS(param_text("id", answer_text(item, "id")),
                                param_text("member", answer_text(draft->member, "id")))),
                     "items.0");
}

/* Returns the proposal whose track has opened the poll. It is missing for other polls. */
static struct answer ask_matter(struct draft *draft, struct answer poll)
{
    if (poll.json == NULL || !answer_is(poll, "author", "")) {
        return answer_borrow(draft->scope, NULL);
    }
    return ask(draft, "proposal.get",
               PARAMS(param_text("id", answer_text(poll, "questions.0.question")),
                      param_flag("brief", true)));
}

static struct account read_account(struct draft *draft, struct answer poll, struct answer tally,
                                   enum account_depth depth)
{
    struct account account = account_of(poll, tally, WORDS_TITLES);
    account.is_discreet = true;
    if (!account_read(&account, cli_source(draft->mailer->cli), depth)) {
        (void)checked(draft, account.proposal);
    }
    return account;
}

/* Returns the title of a poll, with the notes that must stand beside it. */
static const char *title_of(struct draft *draft, struct answer poll, const char *more)
{
    struct account first = read_account(draft, poll, answer_at(poll, "questions.0"), ACCOUNT_TITLE);
    struct scope *scope = draft->scope;
    if (answer_has(draft->fields, "inviter")) { /* an unconfirmed address gets no names */
        (void)json_object_del(first.poll.json, "about");
        (void)json_object_del(first.proposal.json, "about");
    }
    return scope_safe(scope, words_note(scope, words_of_title(scope, answer_text(poll, "title")),
                                        words_commas(scope, account_notes(&first), more)));
}

static void add_line(struct builder *text, const char *line)
{
    if (line[0] != '\0') {
        builder_format(text, "\n  %s", scope_safe(text->scope, line));
    }
}

static void add_sentence(struct builder *text, const char *line)
{
    add_line(text, words_sentence(text->scope, line));
}

/* Adds the title of a question, unless the poll has the same. Returns the question's account. */
static struct account begin_question(struct draft *draft, struct builder *text, struct answer poll,
                                     struct answer tally)
{
    if (!answer_is(poll, "title", answer_text(tally, "title"))) {
        add_line(text, words_say(draft->scope, "mail.vote.question", "title",
                                 answer_text(tally, "title")));
    }
    return read_account(draft, poll, tally, draft_may_quote(draft) ? ACCOUNT_TEXT : ACCOUNT_LINES);
}

static void add_rule_changes(struct draft *draft, struct builder *text, struct answer proposal)
{
    struct answer changes = checked(
        draft, planner_changes(cli_source(draft->mailer->cli), answer_at(proposal, "effects")));
    answer_foreach (change, changes, "") {
        draft_quote(draft, text, answer_text(change, ""));
        if (!draft_may_quote(draft)) {
            add_line(text, "…");
            return;
        }
    }
}

/* `id` is the message for each effect. */
static void add_proposal(struct draft *draft, struct builder *text, const struct account *account,
                         const char *id)
{
    struct answer effects = answer_at(account->question.tally, "effects");
    struct answer lines = draft_may_quote(draft)
                              ? words_effects(effects)
                              : words_effects_for_agent(effects, words_list(draft->scope));
    answer_foreach (effect, lines, "") {
        add_sentence(text, words_say(draft->scope, id, "effect", answer_text(effect, "")));
        draft->quoted_bytes += strlen(answer_text(effect, ""));
    }
    if (draft_may_quote(draft)) {
        add_rule_changes(draft, text, account->proposal);
    }
    if (draft_may_quote(draft) && account_text(account)[0] != '\0') {
        add_line(text, words_say(draft->scope, "mail.text", "heading",
                                 words_capital(draft->scope, account_text_heading(account))));
        draft_quote(draft, text, account_text(account));
    }
}

/* --- An open vote --- */

/* The steps may be archived, which must not hold up the mail. */
static bool had_vote(struct draft *draft, struct answer proposal)
{
    struct answer steps = mailer_ask(draft->mailer, draft->scope, "proposal.steps",
                                     PARAMS(param_text("id", answer_text(proposal, "id"))));
    answer_foreach (step, steps, "items") {
        if (answer_is(step, "kind", "vote") && !answer_is(step, "outcome", "") &&
            !answer_is(step, "outcome", "no_meeting")) {
            return true;
        }
    }
    return false;
}

static const char *options_of(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer names = words_list(tally.scope);
    answer_foreach (option, tally, "options") {
        if (!answer_has(option, "withdrawn")) {
            words_add(names, words_option(question, answer_text(option, "id")));
        }
    }
    return words_say(tally.scope, "mail.vote.options", "options", words_and_all(names));
}

static void add_questions(struct draft *draft, struct builder *text, struct answer poll)
{
    if (draft_may_quote(draft)) {
        draft_quote(draft, text, answer_text(poll, "description"));
    }
    answer_foreach (tally, poll, "questions") {
        struct account account = begin_question(draft, text, poll, tally);
        if (result_has_options(tally)) {
            add_sentence(text, options_of(account.question));
        }
        add_proposal(draft, text, &account, "mail.vote.effect");
    }
}

const char *compose_vote(struct draft *draft, struct answer item, bool is_reminder)
{
    struct scope *scope = draft->scope;
    bool is_invitee = answer_has(draft->fields, "inviter");
    struct answer poll = ask_poll(draft, item);
    struct answer matter = ask_matter(draft, poll);
    bool is_further = matter.json != NULL && had_vote(draft, matter);
    const char *round = is_further ? words_say(scope, "mail.vote.further") : "";
    if (answer_has(poll, "runoff")) {
        round = words_say(scope, "mail.vote.runoff");
    }
    const char *title = title_of(draft, poll, round);
    struct answer lines = words_list(scope);
    struct builder text = builder_begin(scope);
    builder_add(&text, words_say(scope, is_reminder ? "mail.vote.missing" : "mail.vote.opened",
                                 "title", title));
    if (!is_invitee) { /* nobody has confirmed an invitee's address */
        add_questions(draft, &text, poll);
    }
    words_add(lines, text.text);
    words_add(lines, words_sentence(scope, words_binding(poll)));
    words_add(lines, words_not_yet_secret(poll));
    words_add(lines, is_further ? words_say(scope, "mail.vote.again") : "");
    words_add(lines, words_say(scope, "mail.vote.closes", "time",
                               words_date(scope, answer_u64(item, "due"))));
    words_add(lines, words_sentence(scope, safe(item, "detail")));
    say(draft, words_list_join(lines, "\n"), is_invitee ? NULL : page_of_todo(item));
    return is_reminder ? title : words_say(scope, "mail.vote.subject", "title", title);
}

const char *compose_change(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    bool is_extended = answer_is(item, "kind", "extended");
    struct answer voter = ask_voter(draft, item);
    struct answer poll = ask_poll(draft, item);
    if (!answer_has(voter, is_extended ? "member" : "voted") || !answer_is(poll, "state", "open") ||
        answer_is(poll, "hidden.phase", "opening")) {
        return NULL;
    }
    if (is_extended && answer_has(poll, "presider_extends")) {
        return NULL; /* a few more minutes in a room are over before anybody reads of them */
    }
    const char *title = title_of(draft, poll, "");
    say(draft,
        words_say(scope, is_extended ? "mail.vote.extended" : "mail.vote.withdrawn", "title", title,
                  "time", words_date(scope, answer_u64(poll, "closes_at"))),
        answer_format(item, "/polls/{id}"));
    return words_say(scope, "mail.vote.changed", "title", title);
}

const char *compose_receipt(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    struct answer poll = ask_poll(draft, item);
    bool is_lost = answer_u64(item, "time") > answer_u64(draft->restored, "lost_from") &&
                   answer_u64(item, "time") < answer_u64(draft->restored, "lost_until");
    if (poll.json == NULL || is_lost) {
        return NULL;
    }
    const char *title = title_of(draft, poll, "");
    say(draft,
        words_say(scope, "mail.receipt.text", "title", title, "time",
                  words_date(scope, answer_u64(item, "time")), "entry", answer_text(item, "on")),
        answer_format(item, "/polls/{id}"));
    return words_say(scope, "mail.receipt.subject", "title", title);
}

/* --- The result --- */

static void add_results(struct draft *draft, struct builder *text, struct answer poll)
{
    struct answer remarks = words_list(draft->scope);
    answer_foreach (tally, poll, "questions") {
        struct account account = begin_question(draft, text, poll, tally);
        answer_foreach (line, account_lines(&account), "") {
            add_sentence(text, answer_text(line, ""));
        }
        add_proposal(draft, text, &account,
                     account_adopts_text(&account) ? "mail.result.effect"
                                                   : "mail.result.no_effect");
        remarks = account_remarks(&account); /* the same for all questions */
    }
    answer_foreach (remark, remarks, "") {
        builder_format(text, "\n%s", words_sentence(draft->scope, safe(remark, "")));
    }
}

const char *compose_result(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    struct answer poll = ask_poll(draft, item);
    bool has_asked = answer_is(poll, "author", answer_text(draft->member, "id")) &&
                     answer_is(draft->member, "status", "active");
    /* The poll is open if a restore has undone its close. */
    if (answer_is(poll, "state", "open") || (!has_asked && ask_voter(draft, item).json == NULL)) {
        return NULL;
    }
    const char *title = title_of(draft, poll, "");
    if (answer_is(poll, "state", "cancelled")) {
        const char *cancelled = words_say(scope, "mail.result.cancelled", "title", title);
        say(draft, cancelled, answer_format(item, "/polls/{id}"));
        return cancelled;
    }
    struct builder text = builder_begin(scope);
    builder_add(&text, words_say(scope, "mail.result.text", "title", title));
    add_results(draft, &text, poll);
    say(draft, text.text, answer_format(item, "/polls/{id}"));
    struct answer matter = ask_matter(draft, poll);
    if (answer_is(matter, "stage", "voting") &&
        !answer_is(matter, "poll", answer_text(item, "id"))) {
        say(draft, words_say(scope, "mail.result.further"), answer_format(matter, "/polls/{poll}"));
    }
    return words_say(scope, "mail.result.subject", "title", title);
}

bool compose_result_has_told(struct draft *draft, struct answer notice)
{
    if (!answer_is(notice, "kind", "effect") || !answer_has(notice, "proposal")) {
        return false;
    }
    struct answer proposal =
        ask(draft, "proposal.get",
            PARAMS(param_text("id", answer_text(notice, "proposal")), param_flag("brief", true)));
    if (!answer_has(proposal, "poll")) {
        return false;
    }
    struct answer poll =
        ask(draft, "poll.get", PARAMS(param_text("id", answer_text(proposal, "poll"))));
    return answer_is(poll, "questions.0.verdict.outcome", "passed") &&
           answer_u64(notice, "time") < answer_u64(poll, "closed_at") + ENACTED_SOON_MS &&
           ask_voter(draft, poll).json != NULL;
}
