/* See compose.h. Every text of a member passes through scope_safe, which keeps it on one line. So a
 * title cannot imitate the lines that the mailer writes. */
#include "services/mailer/compose.h"

#include <string.h>

#include "client/trouble/trouble.h"
#include "client/words/account.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"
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
    return words_note(object.scope, words_of_title(object.scope, safe(object, "title")),
                      account_notes_of(object));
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
    if (draft->privacy[0] != '\0') {
        const char *words = words_say(scope, "mail.invitation.privacy", "group", draft->group);
        say(draft, scope_format(scope, "%s\n%s", words, draft->privacy), NULL);
    }
}

/* --- News and digests --- */

/* Each function say_KIND adds an item if it is still of interest. It returns the subject of a mail
 * with only this item, or NULL. */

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
    if (!answer_has(draft->fields, "inviter")) {
        return compose_vote(draft, item, is_reminder);
    }
    struct answer whose = ask_link(draft);
    if (whose.json == NULL) {
        return "";
    }
    const char *subject = compose_vote(draft, item, is_reminder);
    say_link(draft, whose);
    return subject;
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

/* A member who wants summaries has already had a mail about each result and each change of rules.
 * A digest need not repeat the notices about those.
 *
 * `told` is the number of the last notice that the member knows. Returns that number, advanced past
 * the repeats that follow it directly. */
static uint64_t skip_repeated_notices(struct draft *draft, uint64_t told)
{
    if (!letters_want_summaries(draft->mailer, draft->fields) ||
        strcmp(mailbox_choice(draft->mailer, draft->fields, "results"), "off") == 0) {
        return told;
    }
    struct answer page = ask(draft, "notice.list",
                             PARAMS(param_text("unread", answer_text(draft->member, "id")),
                                    param_text("after", scope_number(draft->scope, told)),
                                    param_number("limit", NOTICES_SHOWN)));
    answer_foreach (notice, page, "items") {
        bool rules_mail_has_told =
            answer_is(notice, "kind", "constitution") &&
            (answer_has(notice, "proposal") || answer_is(notice, "reason", ""));
        if (!rules_mail_has_told && !compose_result_has_told(draft, notice)) {
            break;
        }
        told = answer_u64(notice, "number");
    }
    return told;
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
    uint64_t told = 0;
    if (answer_is(item, "kind", "notices")) {
        /* A mail has all notices so far, so it may have told some before they became an item. */
        uint64_t mailed = answer_u64(draft->fields, "notice");
        told = answer_u64(wanted, "told") > mailed ? answer_u64(wanted, "told") : mailed;
        uint64_t latest = answer_u64(item, "id");
        uint64_t skipped = skip_repeated_notices(draft, told);
        if (mailed == latest || (skipped > told && skipped >= latest)) {
            return NULL;
        }
        told = skipped;
        mailer_set_number(draft->letter, "notice", latest);
    }
    const char *member = answer_text(draft->member, "id");
    struct answer alone = answer_own(scope, json_pack("[O]", item.json));
    bool is_reminder = answer_is(wanted, "topic", "deadlines") ||
                       answer_is(wanted, "topic", "reminders");
    const char *title;
    if (answer_is(item, "kind", "vote")) {
        delegate_add(draft->mailer->cli, member, alone);
        title = say_vote(draft, item, is_reminder);
    } else {
        notices_add(draft->mailer->cli, member, alone, told);
        mailer_set(
            item, "title",
            json_string(is_untitled(item) ? "" : words_of_title(scope, safe(item, "title"))));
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

static const char *say_item(struct draft *draft, struct answer item)
{
    if (strchr(answer_text(item, "kind"), '.') != NULL) {
        return compose_event(draft, item);
    }
    if (answer_is(item, "kind", "extended") || answer_is(item, "kind", "withdrawn")) {
        return compose_change(draft, item);
    }
    if (answer_is(item, "kind", "result")) {
        return compose_result(draft, item);
    }
    if (answer_is(item, "kind", "receipt")) {
        return compose_receipt(draft, item);
    }
    return say_todo(draft, item);
}

/* What a mail of news has said. */
struct said {
    const char *subject; /* of its first result, or else of its first item; NULL: none */
    size_t results;
};

/* Says the results, or all other items. */
static void say_items(struct draft *draft, bool are_results, struct said *said)
{
    answer_foreach (item, draft->letter, "items") {
        const char *choice =
            mailbox_choice(draft->mailer, draft->fields, answer_text(item, "topic"));
        if (draft->has_failed || answer_is(item, "kind", "result") != are_results ||
            strcmp(choice, "off") == 0) {
            continue;
        }
        const char *subject = say_item(draft, item);
        if (said->subject == NULL) {
            said->subject = subject;
        }
        if (subject != NULL && are_results) {
            said->results++;
        }
    }
}

static const char *subject_of_news(const struct draft *draft, const struct said *said)
{
    struct scope *scope = draft->scope;
    struct answer room = answer_at(draft->letter, "room");
    if (room.json != NULL && said->results > 0) {
        return words_say(scope, "mail.summary.subject", "title",
                         words_name(scope, WORDS_MEETING, answer_text(room, "meeting")), "time",
                         words_date(scope, answer_u64(room, "at")));
    }
    if (answer_is(draft->letter, "key", LETTERS_OUTCOMES) && said->results > 1) {
        return words_count(scope, "todo.mail_more", said->results - 1, "title", said->subject);
    }
    bool has_own_subject =
        room.json != NULL || answer_is(draft->letter, "key", LETTERS_OUTCOMES) ||
        (answer_is(draft->letter, "kind", "news") && answer_count(draft->letter, "items") == 1);
    if (has_own_subject && said->subject != NULL && said->subject[0] != '\0') {
        return said->subject;
    }
    return words_say(scope, "mail.digest.subject", "group", draft->group);
}

static void write_news(struct draft *draft)
{
    struct said said = {.subject = NULL};
    say_items(draft, true, &said);
    say_items(draft, false, &said);
    if (answer_has(draft->letter, "room") && draft->text.size > 0) {
        say(draft, words_say(draft->scope, "mail.summary.minutes"),
            answer_format(draft->letter, "/meetings/{room.meeting}/minutes?at={room.at}"));
    }
    if (draft->text.size > 0 && has_no_way_back(draft->member)) {
        say(draft, words_say(draft->scope, "mail.way_back"), "/account");
    }
    draft->mail->subject = subject_of_news(draft, &said);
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
    if (owner.json == NULL ||
        strcmp(mailbox_choice(draft->mailer, draft->fields, "questions"), "off") == 0) {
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
        draft.privacy = answer_text(cluster, "privacy");
        draft.restored = answer_at(cluster, "restored");
        draft.has_texts = answer_has(cluster, "mail_texts")
                              ? answer_is(cluster, "mail_texts", "yes")
                              : answer_is(cluster, "reads", "public");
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
