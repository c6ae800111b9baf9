/* See announcement.h. The sentences are those of the mailer. */
#include "services/notify/announcement.h"

#include "client/words/account.h"
#include "client/words/figures.h"
#include "client/words/name.h"
#include "client/words/notice.h"
#include "client/words/outcome.h"
#include "client/words/time.h"
#include "shared/session/session.h"

struct writing {
    struct cli *cli;
    struct scope *scope;
    const char *site;
    struct answer announcements;
    enum conclave_code code; /* of the first query that has failed */
};

/* Sends a query, unless one has failed. The answer is also missing if its object does not exist. */
static struct answer ask(struct writing *writing, const char *method, const struct param *params)
{
    if (writing->code != CONCLAVE_OK) {
        return answer_borrow(writing->scope, NULL);
    }
    struct answer answer =
        cli_ask(writing->cli, method, params, .scope = writing->scope, .is_quiet = true);
    enum conclave_code code = cli_source(writing->cli)->code;
    writing->code = code == CONCLAVE_NOT_FOUND || code == CONCLAVE_UNKNOWN_POLL ? CONCLAVE_OK
                                                                                : code;
    return answer;
}

/* Returns the chat's site, or else the gateway in use, or else the cluster's site, or else "". */
static const char *find_site(struct writing *writing, const struct recipient *chat)
{
    const struct cli *cli = writing->cli;
    const char *site = chat->site[0] == '\0' ? NULL : chat->site;
    for (size_t i = 0; i < cli->endpoint_count && site == NULL; i++) {
        site = page_site(writing->scope, cli->endpoints[i]);
    }
    if (site == NULL) {
        site = page_site(writing->scope, answer_text(ask(writing, "cluster.get", NULL), "site"));
    }
    return site == NULL ? "" : site;
}

static void add(struct writing *writing, const char *heading, struct answer lines, const char *page)
{
    bool has_link = writing->site[0] != '\0';
    json_t *announcement = json_pack("{s:s, s:O, s:s+}", "heading", heading, "lines", lines.json,
                                     "link", writing->site, has_link ? page : "");
    if (json_array_append_new(writing->announcements.json, announcement) != 0) {
        scope_fail(writing->scope);
    }
}

static struct account read_account(struct writing *writing, struct answer poll, struct answer tally)
{
    struct account account = account_of(poll, tally, WORDS_TITLES);
    account.is_discreet = true;
    if (writing->code == CONCLAVE_OK &&
        !account_read(&account, cli_source(writing->cli), ACCOUNT_TITLE)) {
        writing->code = cli_source(writing->cli)->code;
    }
    return account;
}

/* Returns one line for a question, because a chat may leave out the last lines. */
static const char *result_of(struct writing *writing, struct answer poll, struct answer tally)
{
    struct scope *scope = writing->scope;
    struct account account = read_account(writing, poll, tally);
    const char *summary = account_summary(&account);
    if (answer_count(account_chosen(&account), "") > 0) {
        summary = words_note(scope, account_outcome(&account), words_figures(account.question));
    }
    if (answer_is(poll, "title", answer_text(tally, "title"))) {
        return words_capital(scope, summary);
    }
    return words_say(scope, "mail.result.line", "question", answer_text(tally, "title"), "outcome",
                     summary);
}

/* Adds that a poll has opened, or its result. Shows nothing of the tallies of an open poll. */
static void add_poll(struct writing *writing, const char *id, bool is_result)
{
    struct scope *scope = writing->scope;
    struct answer poll = ask(writing, "poll.get", PARAMS(param_text("id", id)));
    bool is_open = answer_is(poll, "state", "open");
    if (poll.json == NULL || (is_result && is_open)) {
        return;
    }
    struct account first = read_account(writing, poll, answer_at(poll, "questions.0"));
    struct answer lines = words_list(scope);
    if (is_result) {
        answer_foreach (remark, account_remarks(&first), "") {
            words_add(lines, words_sentence(scope, scope_safe(scope, answer_text(remark, ""))));
        }
        /* The bullet keeps the title of a question from imitating a heading. */
        answer_foreach (tally, poll, "questions") {
            words_add(lines, scope_format(scope, "• %s",
                                          scope_safe(scope, result_of(writing, poll, tally))));
        }
    } else {
        words_add(lines, words_sentence(scope, words_poll_kind(poll)));
    }
    if (!is_result && is_open) {
        words_add(lines, words_say(scope, "mail.vote.closes", "time",
                                   words_date(scope, answer_u64(poll, "closes_at"))));
    }
    const char *title = words_note(scope, answer_text(poll, "title"), account_notes(&first));
    add(writing,
        words_say(scope, is_result ? "mail.result.subject" : "mail.vote.opened", "title",
                  scope_safe(scope, title)),
        lines, answer_format(poll, "/polls/{id}"));
}

static void add_notice(struct writing *writing, uint64_t number)
{
    struct scope *scope = writing->scope;
    struct answer page =
        ask(writing, "notice.list",
            PARAMS(param_text("after", scope_number(scope, number - 1)), param_number("limit", 1)));
    answer_foreach (notice, page, "items") {
        add(writing,
            words_say(scope, "chat.notice", "text", scope_safe(scope, words_notice(notice))),
            words_list(scope), "/notices");
    }
}

enum conclave_code announcement_write(struct cli *cli, const struct recipient *chat,
                                      struct answer message, struct answer *worded)
{
    ASSERT(cli != NULL && chat != NULL && worded != NULL);
    struct scope round = {.parent = message.scope}; /* it ends words_use_names */
    struct writing writing = {
        .cli = cli, .scope = &round, .announcements = answer_own(&round, json_array())};
    writing.site = find_site(&writing, chat);
    words_use_names(&round, cli_source(cli));
    answer_foreach (item, message, "data.items") {
        if (answer_is(item, "kind", "more")) {
            add(&writing, words_say(&round, "chat.more", "number", words_number(item, "id")),
                words_list(&round), "/");
        } else if (answer_is(item, "kind", "notice")) {
            add_notice(&writing, answer_u64(item, "id"));
        } else {
            add_poll(&writing, answer_text(item, "id"), answer_is(item, "kind", "result"));
        }
    }
    *worded = answer_own(message.scope, json_pack("{s:s, s:O}", "id", answer_text(message, "id"),
                                                  "announcements", writing.announcements.json));
    scope_clear(&round);
    return message.scope->failed ? CONCLAVE_NO_MEMORY : writing.code;
}
