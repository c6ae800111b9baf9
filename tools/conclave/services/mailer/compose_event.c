/* Writes the items of events.c, and changes of the member's status. An item's kind, such as
 * "own.rejected", names its message. The first word says who may read it, and which page it has. */
#include <string.h>

#include "client/words/account.h"
#include "client/words/election.h"
#include "client/words/name.h"
#include "client/words/step.h"
#include "client/words/time.h"
#include "services/mailer/allowance.h"
#include "services/mailer/draft.h"

#define STATUS_PER_DAY   20u
#define COMMENTS_COUNTED 100u
#define COMMENTS_QUOTED  10u

static bool is_of(struct answer item, const char *family)
{
    return strncmp(answer_text(item, "kind"), family, strlen(family)) == 0;
}

/* Returns the id in the item's subject. */
static const char *id_of(struct answer item)
{
    const char *slash = strchr(answer_text(item, "on"), '/');
    return slash == NULL ? "" : slash + 1;
}

static const char *say_news(struct draft *draft, const char *kind, const char *title,
                            const char *member, uint64_t time_ms, const char *page)
{
    struct scope *scope = draft->scope;
    const char *id = words_id(scope, "mail.news.", kind);
    if (id == NULL) {
        return NULL;
    }
    const char *text = words_say(scope, id, "title", title == NULL ? "" : title, "name",
                                 words_name(scope, WORDS_MEMBER, member), "group", draft->group,
                                 "time", words_date(scope, time_ms));
    say(draft, words_sentence(scope, text), page);
    return words_capital(scope, text);
}

/* Returns the kind of news for a candidate whose nomination was rejected. Nobody has lost an
 * election that ended without winners, whichever route it took. */
static const char *news_of_candidacy(struct answer election)
{
    if (words_election_is_uncounted(election)) {
        return "about.not_counted";
    }
    if (answer_is(election, "stage", "rejected") || answer_is(election, "stage", "withdrawn")) {
        return "about.nobody_elected";
    }
    return "about.not_elected";
}

static const char *say_proposal(struct draft *draft, struct answer item)
{
    const char *member = answer_text(draft->member, "id");
    const char *kind = answer_text(item, "kind");
    struct answer proposal = ask(draft, "proposal.get",
                                 PARAMS(param_text("id", id_of(item)), param_flag("brief", true)));
    bool owns = answer_is(proposal, "author", member) || answer_is(proposal, "co_owner", member);
    /* A nominee has a to-do item, and then gets the election's result and the news of the seat. */
    bool is_nomination = answer_has(proposal, "attachment") && answer_has(proposal, "member");
    bool is_stage = is_of(item, "about.") || is_of(item, "own.accepted") ||
                    is_of(item, "own.rejected");
    bool concerns = is_of(item, "own.")     ? owns && !answer_is(item, "id", member)
                    : is_of(item, "about.") ? !owns && answer_is(proposal, "member", member)
                                            : answer_has(proposal, "step.meeting.next") &&
                                                  answer_is(draft->member, "status", "active");
    if (!concerns || (is_stage && !answer_is(proposal, "stage", strchr(kind, '.') + 1))) {
        return NULL;
    }
    bool is_decided = answer_is(proposal, "stage", "accepted") ||
                      answer_is(proposal, "stage", "rejected");
    if (is_of(item, "own.approve") && is_decided && answer_is(draft->letter, "kind", "digest")) {
        return NULL; /* the author has heard of the decision since */
    }
    if (is_stage && is_nomination) {
        if (!answer_is(proposal, "member", member) || !answer_is(proposal, "stage", "rejected")) {
            return NULL;
        }
        struct answer election =
            ask(draft, "proposal.get",
                PARAMS(param_text("id", answer_text(proposal, "attachment.main")),
                       param_flag("brief", true)));
        kind = news_of_candidacy(election);
    }
    if (is_of(item, "all.waits") && answer_has(proposal, "election") &&
        answer_count(proposal, "debate.takes") > 0) {
        kind = "all.nominate";
    }
    if (answer_is(proposal, "about", member)) { /* the reader needs no note about that */
        (void)json_object_del(proposal.json, "about");
    }
    const char *title = words_note(draft->scope,
                                   words_name(draft->scope, WORDS_PROPOSAL, id_of(item)),
                                   account_notes_of(proposal));
    return say_news(draft, kind, title, answer_text(item, "id"),
                    answer_u64(proposal, "step.meeting.next.at"),
                    page_of_subject(draft->scope, answer_text(item, "on")));
}

/* Tells the members that an election has ended without a vote, and why. */
static const char *say_failed_election(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    struct answer proposal = ask(draft, "proposal.get",
                                 PARAMS(param_text("id", id_of(item)), param_flag("brief", true)));
    if (!answer_has(proposal, "election") || answer_has(proposal, "poll") ||
        !answer_is(proposal, "stage", "rejected") ||
        !answer_is(draft->member, "status", "active")) {
        return NULL;
    }
    const char *text = words_say(scope, "mail.election.failed", "title",
                                 words_name(scope, WORDS_PROPOSAL, id_of(item)));
    say(draft,
        words_sentences(scope, text, words_step_why(answer_at(proposal, "step")),
                        words_say(scope, "mail.election.again")),
        page_of_subject(scope, answer_text(item, "on")));
    return words_capital(scope, text);
}

/* Tells those who are invited of minutes or an adjournment. The item's id is a time, or 0. */
static const char *say_sitting(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    struct answer meeting = ask(draft, "meeting.get", PARAMS(param_text("id", id_of(item))));
    if (answer_u64(item, "id") == 0 || !answer_is(draft->member, "status", "active") ||
        (answer_has(meeting, "group") &&
         !answer_contains(draft->member, "groups", answer_text(meeting, "group")))) {
        return NULL;
    }
    return say_news(draft, answer_text(item, "kind"), words_name(scope, WORDS_MEETING, id_of(item)),
                    "", answer_u64(item, "id"),
                    scope_format(scope, "/meetings/%s%s", id_of(item),
                                 is_of(item, "meeting.minutes")
                                     ? answer_format(item, "/minutes?at={id}")
                                     : ""));
}

static const char *say_rules(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    const char *subject = say_news(draft, "all.rules", "", "", 0, "/rules");
    if (!answer_is(draft->member, "status", "active")) {
        return subject;
    }
    if (id_of(item)[0] != '\0') {
        (void)say_news(draft, "all.changed_by", words_name(scope, WORDS_PROPOSAL, id_of(item)), "",
                       0, page_of_subject(scope, answer_text(item, "on")));
    } else if (!answer_is(item, "id", "")) {
        (void)say_news(draft, "all.by_hand", "", answer_text(item, "id"), 0, NULL);
    }
    return subject;
}

/* Tells of the comments that others have written since the item's time. */
static const char *say_comments(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    const char *on = answer_text(item, "on");
    struct answer names = words_list(scope);
    struct builder quotes = builder_begin(scope);
    uint64_t count = 0;
    /* The comments may be archived, which must not hold up the digest. */
    struct answer page =
        mailer_ask(draft->mailer, scope, "comment.list",
                   PARAMS(param_text("on", on), param_number("since", answer_u64(item, "time")),
                          param_number("limit", COMMENTS_COUNTED)));
    if (cli_source(draft->mailer->cli)->code != CONCLAVE_ARCHIVED) {
        (void)checked(draft, page);
    }
    answer_foreach (comment, page, "items") {
        const char *author = answer_text(comment, "author");
        if (answer_is(draft->member, "id", author) || !answer_has(comment, "body")) {
            continue;
        }
        const char *name = words_name(scope, WORDS_MEMBER, author);
        words_add(names, answer_contains(names, "", name) ? "" : name);
        if (++count <= COMMENTS_QUOTED && draft_may_quote(draft)) {
            builder_format(&quotes, "\n  %s", words_say(scope, "mail.comment", "name", name));
            draft_quote(draft, &quotes, words_with_mentions(scope, answer_text(comment, "body")));
        }
    }
    if (count == 0 || answer_is(draft->member, "status", "suspended")) {
        return NULL;
    }
    const char *title = words_subject(scope, on);
    const char *text =
        words_count(scope, answer_has(page, "more") ? "mail.comments_more" : "mail.comments", count,
                    "title", title == NULL ? on : title, "names", words_and(names));
    say(draft, scope_join(scope, "", words_sentence(scope, text), quotes.text),
        page_of_subject(scope, on));
    return words_capital(scope, text);
}

const char *compose_event(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    const char *on = answer_text(item, "on");
    if (is_of(item, "own.") || is_of(item, "about.") || is_of(item, "all.waits")) {
        return say_proposal(draft, item);
    }
    if (is_of(item, "all.no_ballot")) {
        return say_failed_election(draft, item);
    }
    if (is_of(item, "meeting.")) {
        return say_sitting(draft, item);
    }
    if (is_of(item, "thread.")) {
        return say_comments(draft, item);
    }
    if (is_of(item, "all.rules")) {
        return say_rules(draft, item);
    }
    bool is_vacancy = is_of(item, "vacancy.");
    if (is_vacancy && (!answer_is(draft->member, "status", "active") ||
                       answer_is(draft->member, "id", answer_text(item, "id")))) {
        return NULL;
    }
    const char *title = is_vacancy || is_of(item, "office.")
                            ? words_name(scope, WORDS_GROUP, id_of(item))
                            : words_subject(scope, on);
    const char *page = is_of(item, "account.")    ? "/account"
                       : is_of(item, "withheld.") ? "/withheld"
                                                  : page_of_subject(scope, on);
    return say_news(draft, answer_text(item, "kind"), title, answer_text(item, "id"), 0, page);
}

/* Tells a former member of the proposal that has decided it. Its own news is no longer sent. */
static void say_last_result(struct draft *draft)
{
    struct scope *scope = draft->scope;
    const char *id = answer_text(draft->member, "ended_by");
    struct answer proposal =
        ask(draft, "proposal.get", PARAMS(param_text("id", id), param_flag("brief", true)));
    const char *page = answer_is(draft->member, "status", "revoked")
                           ? nullptr
                           : page_of_subject(scope, scope_format(scope, "proposal/%s", id));
    (void)say_news(draft,
                   answer_is(proposal, "stage", "rejected") ? "own.rejected" : "about.accepted",
                   words_name(scope, WORDS_PROPOSAL, id), "", 0, page);
}

void compose_status(struct draft *draft)
{
    struct answer letter = draft->letter;
    /* A refused applicant is still an applicant, but gets no more mail from a private group. */
    const char *status = answer_has(draft->member, "reading_ended")
                             ? "retired"
                             : answer_text(draft->member, "status");
    bool has_left = mailer_has_left(draft->member);
    if (!answer_has(letter, "was")) { /* kept for further attempts */
        const char *was = answer_format(draft->fields, "{status|active}");
        if (strcmp(was, status) != 0 && !has_left &&
            !allowance_take(answer_at(draft->fields, "counts"), "status", STATUS_PER_DAY,
                            draft->now_ms)) {
            return;
        }
        mailer_set(letter, "was", json_string(was));
    }
    mailer_set(draft->fields, "status", json_string(status));
    if (answer_is(letter, "was", status) || answer_has(draft->fields, "inviter")) {
        return;
    }
    bool has_applied = answer_is(letter, "was", "applicant");
    const char *kind = has_left ? (has_applied ? "status.refused" : "status.left")
                                : answer_format(draft->member, "status.{status}");
    draft->token = "";
    draft->mail->subject = say_news(draft, kind, "", "", 0, has_left ? NULL : "/");
    if (has_left && answer_has(draft->member, "ended_by")) {
        say_last_result(draft);
    }
    if (has_left) {
        say(draft, words_say(draft->scope, "mail.farewell"), NULL);
    }
}
