/* See compose.h. Every text of a member passes through scope_safe, which keeps it on one line. So a
 * title cannot imitate the lines that the mailer writes. */
#include "services/mailer/compose.h"

#include <string.h>

#include "client/trouble/trouble.h"
#include "client/words/attached.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "client/words/page.h"
#include "client/words/time.h"
#include "client/words/todo.h"
#include "services/mailer/alarms.h"
#include "services/mailer/allowance.h"
#include "services/mailer/draft.h"
#include "services/mailer/letters.h"
#include "services/mailer/reports.h"
#include "shared/todo/delegate.h"
#include "services/notify/message.h"
#include "shared/todo/notices.h"
#include "shared/todo/todo_item.h"

static const char *title_of(struct answer object)
{
    return words_of_title(object.scope, safe(object, "title"));
}

/* --- Invitations --- */

/* Returns the answer of key.whose if the mailbox has a link that can still be used and mailed. The
 * address may have unsubscribed from the invitation of another member. */
static struct answer ask_link(struct draft *draft)
{
    struct answer whose = answer_borrow(draft->scope, NULL);
    if (answer_has(draft->fields, "link.secret") &&
        !allowance_is_blocked(draft->mailer, draft->scope, "invitation",
                              answer_text(draft->fields, "address"))) {
        whose = checked(draft, mailer_ask_link(draft->mailer, draft->scope,
                                               answer_text(draft->fields, "link.secret")));
    }
    return answer_is(whose, "state", "valid") ? whose : answer_borrow(draft->scope, NULL);
}

static void say_link(struct draft *draft, struct answer whose)
{
    struct scope *scope = draft->scope;
    say(draft, words_say(scope, "mail.invitation.join"),
        answer_format(draft->fields, "/join#{link.secret}"));
    say(draft,
        words_say(scope, "mail.invitation.personal", "time",
                  words_date(scope, answer_u64(whose, "until"))),
        NULL);
    const struct mailbox *inviter = mailbox_find(draft->mailer, answer_text(whose, "inviter.id"));
    if (inviter != NULL && answer_has(mailbox_fields(scope, inviter), "address")) {
        draft->mail->reply_to = answer_text(mailbox_fields(scope, inviter), "address");
    }
}

static void write_invitation(struct draft *draft)
{
    struct scope *scope = draft->scope;
    struct answer whose = ask_link(draft);
    if (whose.json == NULL) {
        return;
    }
    const char *inviter = safe(whose, "inviter.name");
    draft->mail->subject =
        words_say(scope, "mail.invitation.subject", "inviter", inviter, "group", draft->group);
    if (answer_is(draft->letter, "key", "reminder")) {
        draft->mail->subject = words_say(scope, "todo.reminder", "text", draft->mail->subject);
    }
    const char *text = answer_is(whose, "status", "applicant") ? "mail.invitation.apply"
                                                               : "mail.invitation.text";
    say(draft, words_say(scope, text, "inviter", inviter, "group", draft->group), NULL);
    say_link(draft, whose);
}

/* --- News and digests --- */

/* Each function say_KIND adds an item if it is still of interest. It returns the subject of a mail
 * with only this item, or NULL. */

/* Returns the member's entry in the roll of the item's poll. It is missing if there is none. */
static struct answer ask_voter(struct draft *draft, struct answer item)
{
    return answer_at(ask(draft, "poll.roll",
                         PARAMS(param_text("id", answer_text(item, "id")),
                                param_text("member", answer_text(draft->member, "id")))),
                     "items.0");
}

/* Returns the id of the proposal whose track has opened the poll, or "". */
static const char *matter_of(struct answer poll)
{
    return answer_is(poll, "author", "") ? answer_text(poll, "questions.0.question") : "";
}

/* Like matter_of for a to-do item, with one query for all mails. The key has the time of opening,
 * because another poll can get the same id after a restore. */
static const char *matter_of_item(struct draft *draft, struct answer item)
{
    struct answer known = answer_borrow(draft->scope, draft->mailer->polls);
    const char *key = answer_format(item, "{id} {since}");
    if (answer_field(known, key).json == NULL) {
        struct answer poll =
            ask(draft, "poll.get", PARAMS(param_text("id", answer_text(item, "id"))));
        if (poll.json != NULL) {
            mailer_set(known, key, json_string(matter_of(poll)));
        }
    }
    return answer_text(answer_field(known, key), "");
}

static struct answer ask_matter(struct draft *draft, const char *id)
{
    return id[0] == '\0' ? answer_borrow(draft->scope, NULL)
                         : ask(draft, "proposal.get",
                               PARAMS(param_text("id", id), param_flag("brief", true)));
}

/* Returns the title of a poll, with the motion that it would amend. */
static const char *full_title(struct draft *draft, struct answer poll)
{
    return words_note(draft->scope, title_of(poll),
                      words_attachment(ask_matter(draft, matter_of(poll))));
}

/* The steps may be archived, which must not hold up the mail. */
static bool had_vote(struct draft *draft, struct answer proposal)
{
    struct answer steps = mailer_ask(draft->mailer, draft->scope, "proposal.steps",
                                     PARAMS(param_text("id", answer_text(proposal, "id"))));
    answer_foreach (step, steps, "items") {
        if (answer_is(step, "kind", "vote") && !answer_is(step, "outcome", "")) {
            return true;
        }
    }
    return false;
}

static const char *say_result(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    const char *id = answer_text(item, "id");
    struct answer poll = ask(draft, "poll.get", PARAMS(param_text("id", id)));
    bool has_asked = answer_is(poll, "author", answer_text(draft->member, "id")) &&
                     answer_is(draft->member, "status", "active");
    /* The poll is open if a restore has undone its close. */
    if (answer_is(poll, "state", "open") || (!has_asked && ask_voter(draft, item).json == NULL)) {
        return NULL;
    }
    struct answer matter = ask_matter(draft, matter_of(poll));
    const char *title = words_note(scope, title_of(poll), words_attachment(matter));
    if (answer_is(poll, "state", "cancelled")) {
        const char *text = words_say(scope, "mail.result.cancelled", "title", title);
        say(draft, text, answer_format(item, "/polls/{id}"));
        return text;
    }
    struct builder lines = builder_begin(scope);
    builder_add(&lines, words_say(scope, "mail.result.text", "title", title));
    answer_foreach (outcome, words_poll_outcomes(poll), "") {
        builder_format(&lines, "\n  %s", answer_text(outcome, ""));
    }
    if (answer_has(poll, "straw")) {
        builder_format(&lines, "\n%s", words_sentence(scope, words_poll_kind(poll)));
    }
    say(draft, lines.text, answer_format(item, "/polls/{id}"));
    if (answer_is(matter, "stage", "voting") && !answer_is(matter, "poll", id)) {
        say(draft, words_say(scope, "mail.result.further"), answer_format(matter, "/polls/{poll}"));
    }
    return words_say(scope, "mail.result.subject", "title", title);
}

/* Tells the roll of a later deadline, and those who have voted of an option that was withdrawn. */
static const char *say_change(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    bool is_extended = answer_is(item, "kind", "extended");
    struct answer voter = ask_voter(draft, item);
    struct answer poll = ask(draft, "poll.get", PARAMS(param_text("id", answer_text(item, "id"))));
    if (!answer_has(voter, is_extended ? "member" : "voted") || !answer_is(poll, "state", "open") ||
        answer_is(poll, "hidden.phase", "opening")) {
        return NULL;
    }
    const char *title = full_title(draft, poll);
    say(draft,
        words_say(scope, is_extended ? "mail.vote.extended" : "mail.vote.withdrawn", "title", title,
                  "time", words_date(scope, answer_u64(poll, "closes_at"))),
        answer_format(item, "/polls/{id}"));
    return words_say(scope, "mail.vote.changed", "title", title);
}

static const char *say_receipt(struct draft *draft, struct answer item)
{
    struct scope *scope = draft->scope;
    struct answer poll = ask(draft, "poll.get", PARAMS(param_text("id", answer_text(item, "id"))));
    bool is_lost = answer_u64(item, "time") > answer_u64(draft->restored, "lost_from") &&
                   answer_u64(item, "time") < answer_u64(draft->restored, "lost_until");
    if (poll.json == NULL || is_lost) {
        return NULL;
    }
    const char *title = full_title(draft, poll);
    say(draft,
        words_say(scope, "mail.receipt.text", "title", title, "time",
                  words_date(scope, answer_u64(item, "time")), "entry", answer_text(item, "on")),
        answer_format(item, "/polls/{id}"));
    return words_say(scope, "mail.receipt.subject", "title", title);
}

/* Returns the item as the member's to-do list has it now. It is missing if it is settled. */
static struct answer find_todo(struct draft *draft, struct answer wanted)
{
    if (draft->todo.json == NULL) {
        draft->todo = ask(draft, "todo",
                          PARAMS(param_text("member", answer_text(draft->member, "id")),
                                 param_number("limit", LIMIT_PAGE_ITEMS)));
    }
    answer_foreach (item, draft->todo, "items") {
        if ((answer_is(item, "kind", answer_text(wanted, "kind")) ||
             (todo_is_meeting(item) && todo_is_meeting(wanted))) &&
            (answer_is(item, "kind", "notices") || answer_is(item, "kind", "vote") ||
             answer_is(item, "on", answer_text(wanted, "on"))) &&
            (answer_is(item, "kind", "notices") ||
             answer_is(item, "id", answer_text(wanted, "id")))) {
            return item;
        }
    }
    return answer_borrow(draft->scope, NULL);
}

static const char *say_vote(struct draft *draft, struct answer item, bool is_reminder)
{
    struct scope *scope = draft->scope;
    bool is_invitee = answer_has(draft->fields, "inviter");
    struct answer whose = is_invitee ? ask_link(draft) : answer_borrow(scope, NULL);
    if (is_invitee && whose.json == NULL) {
        return "";
    }
    struct answer matter = ask_matter(draft, matter_of_item(draft, item));
    bool is_further = matter.json != NULL && had_vote(draft, matter);
    const char *title =
        words_note(scope, title_of(item),
                   words_commas(scope, words_attachment(matter),
                                is_further ? words_say(scope, "mail.vote.further") : ""));
    const char *text = scope_join(
        scope, "\n",
        words_say(scope, is_reminder ? "mail.vote.missing" : "mail.vote.opened", "title", title),
        is_further ? words_say(scope, "mail.vote.again") : "",
        words_say(scope, "mail.vote.closes", "time", words_date(scope, answer_u64(item, "due"))),
        words_sentence(scope, safe(item, "detail")));
    say(draft, text, is_invitee ? NULL : page_of_todo(item));
    if (is_invitee) {
        say_link(draft, whose);
    }
    return title;
}

static const char *say_meeting(struct draft *draft, struct answer wanted, struct answer item)
{
    if (answer_has(draft->fields, "inviter") &&
        allowance_is_blocked(draft->mailer, draft->scope, "invitation", draft->mail->to)) {
        return NULL;
    }
    const char *subject = compose_meeting(draft, wanted, item);
    struct answer whose = ask_link(draft);
    if (subject != NULL && whose.json != NULL) {
        say_link(draft, whose);
    }
    return subject;
}

/* Returns whether the title of a to-do item is an English text of the cluster. */
static bool is_untitled(struct answer item)
{
    return answer_is(item, "kind", "notices") || answer_is(item, "kind", "asks") ||
           answer_is(item, "kind", "apply") || answer_is(item, "kind", "restorer");
}

static const char *say_todo(struct draft *draft, struct answer wanted)
{
    struct scope *scope = draft->scope;
    struct answer item = find_todo(draft, wanted);
    if (item.json == NULL) {
        return NULL;
    }
    if (todo_is_meeting(item)) {
        return say_meeting(draft, wanted, item);
    }
    const char *member = answer_text(draft->member, "id");
    struct answer alone = answer_own(scope, json_pack("[O]", item.json));
    bool is_reminder = answer_is(wanted, "topic", "deadlines") ||
                       answer_is(wanted, "topic", "reminders");
    const char *title = title_of(item);
    if (answer_is(item, "kind", "vote")) {
        delegate_add(draft->mailer->cli, member, alone);
        title = say_vote(draft, item, is_reminder);
    } else {
        notices_add(draft->mailer->cli, member, alone, answer_u64(wanted, "told"));
        mailer_set(item, "title", json_string(is_untitled(item) ? "" : title));
        /* The details of other items are English, and have ids. */
        const char *text = message_item(item, draft->mailer->site, false);
        say(draft, text, NULL);
        title = scope_copy(scope, slice_of(text, strcspn(text, "\n")));
    }
    return is_reminder ? words_say(scope, "todo.reminder", "text", title) : title;
}

/* Returns whether the member would have to wait for a recovery after losing their devices. */
static bool has_no_way_back(struct answer member)
{
    answer_foreach (spare, member, "spares") {
        if (!answer_is(spare, "purpose", "link")) {
            return false;
        }
    }
    return answer_is(member, "kind", "person") && answer_has(member, "joined") &&
           !answer_is(member, "status", "suspended");
}

static void write_news(struct draft *draft)
{
    const char *subject = NULL;
    answer_foreach (item, draft->letter, "items") {
        if (!draft->has_failed &&
            strcmp(mailbox_choice(draft->fields, answer_text(item, "topic")), "off") != 0) {
            bool is_change = answer_is(item, "kind", "extended") ||
                             answer_is(item, "kind", "withdrawn");
            bool is_event = strchr(answer_text(item, "kind"), '.') != NULL;
            subject = is_event                             ? compose_event(draft, item)
                      : is_change                          ? say_change(draft, item)
                      : answer_is(item, "kind", "result")  ? say_result(draft, item)
                      : answer_is(item, "kind", "receipt") ? say_receipt(draft, item)
                                                           : say_todo(draft, item);
        }
    }
    if (draft->text.size > 0 && has_no_way_back(draft->member)) {
        say(draft, words_say(draft->scope, "mail.way_back"), "/account");
    }
    bool is_summary = answer_is(draft->letter, "kind", "digest") ||
                      answer_count(draft->letter, "items") > 1;
    draft->mail->subject =
        is_summary || subject == NULL || subject[0] == '\0'
            ? words_say(draft->scope, "mail.digest.subject", "group", draft->group)
            : subject;
}

/* Skips a suspended member, who may not read. */
static void write_report(struct draft *draft)
{
    if (answer_is(draft->member, "status", "active") ||
        answer_is(draft->member, "status", "applicant")) {
        const char *subject = words_say(draft->scope, "mail.report.subject", "group", draft->group,
                                        "period", answer_text(draft->letter, "key"));
        draft->mail->subject = subject;
        say(draft, subject, answer_format(draft->letter, "/reports?period={key}"));
        builder_format(&draft->text, "%s\n",
                       reports_text(draft->mailer, draft->fields, draft->letter));
    }
}

/* --- Addresses, keys and recovery --- */

static void write_confirmation(struct draft *draft)
{
    struct scope *scope = draft->scope;
    if (answer_u64(draft->fields, "pending.until") <= draft->now_ms) {
        return;
    }
    draft->mail->to = answer_text(draft->fields, "pending.address");
    draft->token = answer_text(draft->fields, "pending.stop");
    draft->mail->subject = words_say(scope, "mail.confirmation.subject", "group", draft->group);
    say(draft, words_say(scope, "mail.confirmation.text", "group", draft->group),
        answer_format(draft->fields, "/mail/confirm#{pending.token}"));
    say(draft, words_say(scope, "mail.confirmation.other"), NULL);
}

static void write_lost(struct draft *draft)
{
    struct scope *scope = draft->scope;
    if (answer_u64(draft->fields, "ticket.until") <= draft->now_ms) {
        return;
    }
    draft->token = "";
    draft->mail->subject = words_say(scope, "mail.lost.subject", "group", draft->group);
    say(draft, words_say(scope, "mail.lost.text", "group", draft->group),
        scope_format(scope, "/lost?member=%s&ticket=%s",
                     page_parameter(scope, answer_text(draft->member, "id")),
                     answer_text(draft->fields, "ticket.token")));
    say(draft, words_say(scope, "mail.lost.other"), NULL);
}

static void write_request(struct draft *draft)
{
    struct scope *scope = draft->scope;
    struct answer owner =
        ask(draft, "member.get", PARAMS(param_text("id", answer_text(draft->letter, "member"))));
    if (owner.json == NULL || strcmp(mailbox_choice(draft->fields, "questions"), "off") == 0) {
        return;
    }
    const char *name = safe(owner, "name");
    draft->mail->subject = words_say(scope, "mail.request.subject", "name", name);
    say(draft, words_say(scope, "mail.request.text", "name", name),
        scope_format(scope, "/people/recover?request=%s",
                     page_parameter(scope, answer_text(draft->letter, "request"))));
}

static void write_warning(struct draft *draft)
{
    struct scope *scope = draft->scope;
    struct answer letter = draft->letter;
    const char *what = answer_text(letter, "what");
    bool is_recovery = answer_is(letter, "what", "recovery");
    bool waits = is_recovery || answer_is(letter, "what", "departure");
    const char *subject = words_id(scope, "mail.warning.subject.", what);
    const char *text = words_id(scope, "mail.warning.text.", what);
    if (subject == NULL || text == NULL ||
        (waits && answer_u64(letter, "until") <= draft->now_ms)) {
        return;
    }
    draft->mail->to = answer_text(letter, "to");
    draft->token = "";
    draft->mail->subject = words_say(scope, subject, "group", draft->group);
    const char *time = words_date(scope, answer_u64(letter, waits ? "until" : "since"));
    say(draft, words_say(scope, text, "group", draft->group, "time", time), NULL);
    if (is_recovery) {
        say(draft, words_say(scope, "mail.warning.stop"), "/lost/stop");
    } else if (waits) {
        say(draft, words_say(scope, "mail.warning.object"), "/account");
    } else if (answer_is(letter, "what", "joined") || answer_has(draft->fields, "inviter")) {
        say(draft, words_say(scope, "mail.warning.dispute"), NULL);
    } else {
        say(draft, words_say(scope, "mail.warning.check"), "/account");
    }
}

static void say_reopened(struct draft *draft, struct answer poll)
{
    struct scope *scope = draft->scope;
    say(draft,
        words_say(scope, "mail.restored.vote", "title", title_of(poll), "time",
                  words_date(scope, answer_u64(poll, "closes_at"))),
        answer_format(poll, "/polls/{id}"));
    if (answer_has(poll, "hidden")) {
        say(draft, words_sentence(scope, words_say(scope, "restore.sealed")), NULL);
    }
}

static void write_restored(struct draft *draft)
{
    struct scope *scope = draft->scope;
    if (answer_has(draft->fields, "inviter")) { /* nobody has confirmed the address */
        return;
    }
    draft->token = "";
    draft->mail->subject = words_say(scope, "mail.restored.subject", "group", draft->group);
    say(draft,
        words_say(scope, "mail.restored.text", "group", draft->group, "from",
                  words_date(scope, answer_u64(draft->restored, "lost_from")), "until",
                  words_date(scope, answer_u64(draft->restored, "lost_until"))),
        NULL);
    struct pager polls = pager_open(
        cli_source(draft->mailer->cli), "id", "poll.list",
        PARAMS(param_text("state", "open"), param_text("member", answer_text(draft->member, "id"))),
        .scope = scope, .is_quiet = true);
    pager_foreach (poll, &polls) {
        if (answer_has(poll, "restored") && !answer_is(poll, "hidden.mode", "secret") &&
            !answer_is(poll, "hidden.phase", "opening")) {
            say_reopened(draft, answer_keep(scope, poll));
        }
    }
    draft->has_failed = polls.code != CONCLAVE_OK;
    say(draft, words_say(scope, "mail.restored.keys"), "/account");
}

/* Asks the cluster nothing, because it may have no quorum. */
static void write_alarm(struct draft *draft, const struct mailbox *box)
{
    struct scope *scope = draft->scope;
    struct answer news = alarms_news(draft->mailer, scope, box);
    if (answer_count(news, "") == 0) {
        return;
    }
    mailer_set(draft->letter, "news", json_incref(news.json));
    bool has_begun = answer_has(news, "begun");
    draft->token = "";
    draft->group = safe(answer_borrow(scope, draft->mailer->assembly), "name");
    draft->mail->subject =
        words_say(scope, has_begun ? "mail.alarm.begun" : "mail.alarm.ended", "group", draft->group,
                  "title", trouble_title(answer_at(news, has_begun ? "begun.0" : "ended.0")));
    answer_foreach (trouble, news, "begun") {
        say(draft, trouble_words(trouble), NULL);
    }
    answer_foreach (trouble, news, "ended") {
        say(draft, words_say(scope, "mail.alarm.over", "title", trouble_title(trouble)), NULL);
    }
    if (answer_has(draft->fields, "alarms_to")) {
        draft->mail->to = answer_text(draft->fields, "alarms_to");
        say(draft, words_say(scope, "mail.alarm.why_operator"), NULL);
    } else {
        say(draft, words_say(scope, "mail.alarm.why"), "/cluster");
    }
}

/* --- The whole mail --- */

static enum compose_outcome finish(struct draft *draft)
{
    if (draft->text.size == 0 || !mime_is_address(draft->mail->to)) {
        return COMPOSE_NEEDLESS;
    }
    struct scope *scope = draft->scope;
    const char *site = draft->mailer->site;
    struct builder body = builder_begin(scope);
    /* An address that has not confirmed may be a stranger's, who gets no text of the member. */
    if (!answer_is(draft->letter, "kind", "confirmation") && draft->member.json != NULL) {
        builder_format(&body, "%s\n\n",
                       words_say(scope, "mail.greeting", "name", safe(draft->member, "name")));
    }
    builder_format(&body, "%s-- \n%s\n", draft->text.text, draft->group);
    if (draft->token[0] != '\0') {
        builder_format(&body, "%s\n%s/mail/unsubscribe#%s\n", words_say(scope, "mail.unsubscribe"),
                       site, draft->token);
        draft->mail->unsubscribe =
            scope_format(scope, "%s/api/v1/mail/unsubscribe?token=%s", site, draft->token);
    }
    draft->mail->from_name = draft->group;
    draft->mail->body = body.text;
    return COMPOSE_DONE;
}

enum compose_outcome compose(struct mailer *mailer, struct mailbox *box, struct answer letter,
                             struct mime_mail *mail)
{
    static const struct {
        const char *kind;
        void (*write)(struct draft *draft);
    } writers[] = {
        {"news", write_news},       {"digest", write_news},
        {"warning", write_warning}, {"invitation", write_invitation},
        {"lost", write_lost},       {"confirmation", write_confirmation},
        {"request", write_request}, {"restored", write_restored},
        {"report", write_report},   {"status", compose_status},
    };
    struct scope *scope = letter.scope;
    struct answer fields = mailbox_fields(scope, box);
    struct draft draft = {.mailer = mailer,
                          .scope = scope,
                          .fields = fields,
                          .letter = letter,
                          .todo = answer_borrow(scope, NULL),
                          .now_ms = mailer_now_ms(mailer),
                          .mail = mail,
                          .text = builder_begin(scope),
                          .token = answer_text(fields, "token")};
    *mail = (struct mime_mail){.from = mailer->from,
                               .to = answer_text(fields, "address"),
                               .reply_to = mailer->reply_to,
                               .id = answer_text(letter, "id"),
                               .time_ms = draft.now_ms};
    (void)words_set_language(scope, answer_text(fields, "language"));
    (void)!hours_use_zone(mailbox_zone(mailer, fields)); /* an unknown zone acts as UTC */
    if (answer_is(letter, "kind", "alarm") && mailer->follows) {
        write_alarm(&draft, box);
        return finish(&draft);
    }
    draft.member = ask(&draft, "member.get", PARAMS(param_text("id", box->recipient.member)));
    if (!draft.has_failed) {
        struct answer cluster = ask(&draft, "cluster.get", NULL);
        draft.group = safe(cluster, "name");
        draft.restored = answer_at(cluster, "restored");
    }
    if (draft.has_failed) {
        return COMPOSE_LATER;
    }
    if (draft.member.json == NULL) {
        return COMPOSE_NEEDLESS;
    }
    bool has_left = mailer_has_left(draft.member);
    bool tells_status = answer_is(letter, "kind", "status");
    if (has_left && !tells_status) {
        letters_check_status(mailer, scope, box);
        return COMPOSE_NEEDLESS;
    }
    if (!tells_status && !answer_has(fields, "status")) {
        mailer_set(fields, "status", json_string(answer_text(draft.member, "status")));
    }
    words_use_names(scope, cli_source(mailer->cli));
    for (size_t i = 0; i < sizeof writers / sizeof writers[0]; i++) {
        if (answer_is(letter, "kind", writers[i].kind)) {
            writers[i].write(&draft);
        }
    }
    enum compose_outcome outcome = draft.has_failed ? COMPOSE_LATER : finish(&draft);
    return has_left && outcome == COMPOSE_NEEDLESS ? COMPOSE_LEFT : outcome;
}
