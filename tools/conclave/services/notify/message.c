/* See message.h. */
#include "services/notify/message.h"

#include <sodium.h>
#include <string.h>

#include "client/words/account.h"
#include "client/words/name.h"
#include "client/words/page.h"
#include "client/words/time.h"
#include "client/words/todo.h"
#include "common/json/convert.h"
#include "shared/todo/todo_item.h"

static json_t *make_event(const char *type, const char *cluster, const char *member,
                          struct answer items, uint64_t now_ms)
{
    ASSERT(cluster != NULL && member != NULL);
    struct scope *scope = items.scope;
    uint8_t random[16];
    randombytes_buf(random, sizeof random);
    const char *id = scope_hex(scope, slice_of(random, sizeof random));
    const char *time = scope_time_exact(scope, now_ms);
    return scope->failed
               ? NULL
               : json_pack("{s:s, s:s+, s:s+, s:s, s:s, s:s, s:s, s:{s:s, s:O}}", "specversion",
                           "1.0", "id", "msg_", id, "source", "/conclave/", cluster, "type", type,
                           "subject", member, "time", time, "datacontenttype", "application/json",
                           "data", "member", member, "items", items.json);
}

json_t *message_make(const char *cluster, const char *member, struct answer items, uint64_t now_ms)
{
    ASSERT(items.json != NULL);
    struct answer complete = answer_own(items.scope, json_deep_copy(items.json));
    answer_foreach (item, complete, "") {
        (void)json_object_set_new(item.json, "what", json_string(words_todo_short(item)));
        todo_set_command(NULL, item);
    }
    return make_event("conclave.todo", cluster, member, complete, now_ms);
}

json_t *message_make_for_chat(const char *cluster, const char *chat, struct answer items,
                              uint64_t now_ms)
{
    return make_event("conclave.announcement", cluster, chat, items, now_ms);
}

const char *message_id(const json_t *message)
{
    return convert_text(message, "id");
}

const json_t *message_items(const json_t *message)
{
    return json_object_get(json_object_get(message, "data"), "items");
}

/* --- Text --- */

/* Returns a field on one line, without characters that control a terminal. */
static const char *safe_text(struct answer item, const char *path)
{
    return scope_safe(item.scope, answer_text(item, path));
}

const char *message_item(struct answer item, const char *site, bool with_detail)
{
    struct scope *scope = item.scope;
    uint64_t due_ms = answer_u64(item, "due");
    const char *what = words_capital(scope, words_todo(item));
    const char *title = words_note(
        scope, safe_text(item, "title"),
        words_commas(scope, account_notes_of(item),
                     with_detail ? words_with_names(scope, safe_text(item, "detail")) : ""));
    const char *line =
        title[0] == '\0' ? what : words_say(scope, "todo.item", "what", what, "title", title);
    if (answer_is(item, "change", "reminder")) {
        line = words_say(scope, "todo.reminder", "text", line);
    }
    const char *due = due_ms == 0 ? ""
                                  : words_say(scope, "todo.deadline", "due", words_todo_due(item),
                                              "time", words_date(scope, due_ms));
    answer_foreach (notice, item, "notices") {
        line =
            scope_format(scope, "%s\n  - %s", line, words_with_names(scope, safe_text(notice, "")));
    }
    return scope_join(scope, "\n  ", line, due, words_list_join(answer_at(item, "lines"), "\n  "),
                      site[0] == '\0' ? safe_text(item, "command")
                                      : scope_format(scope, "%s%s", site, page_of_todo(item)));
}

const char *message_text(struct answer message, size_t items_max)
{
    struct scope *scope = message.scope;
    struct answer items = answer_at(message, "data.items");
    struct builder text = builder_begin(scope);
    struct builder other_polls = builder_begin(scope);
    size_t count = answer_count(items, "");
    size_t votes = todo_count_votes(items);
    size_t votes_left = items_max;
    size_t others_left = items_max > votes ? items_max - votes : 0;
    answer_foreach (item, items, "") {
        size_t *left = todo_is_vote(item) ? &votes_left : &others_left;
        if (*left > 0) {
            (*left)--;
            builder_format(&text, "%s\n", message_item(item, "", true));
        } else if (todo_is_vote(item)) {
            builder_add_item(&other_polls, " ", safe_text(item, "id"));
        }
    }
    if (count > items_max) {
        builder_format(&text, "%s\n", words_count(scope, "todo.more_items", count - items_max));
    }
    if (votes > items_max) {
        builder_format(&text, "%s\n",
                       words_say(scope, "todo.more_votes", "polls", other_polls.text));
    }
    return text.text;
}

/* --- Mail --- */

/* Returns the title of the first item, and how many items follow. */
static const char *subject_of(struct answer items)
{
    struct scope *scope = items.scope;
    size_t count = answer_count(items, "");
    const char *title = answer_text(items, "0.title");
    if (title[0] == '\0') {
        title = words_count(scope, "todo.waiting", count);
    } else if (count > 1) {
        title = words_count(scope, "todo.mail_more", count - 1, "title", title);
    }
    return words_say(scope, "todo.mail_subject", "text", title);
}

struct mime_mail message_mail(struct answer message, const struct recipient *recipient,
                              uint64_t now_ms)
{
    ASSERT(recipient != NULL);
    struct scope *scope = message.scope;
    struct answer items = answer_at(message, "data.items");
    struct builder body = builder_begin(scope);
    builder_format(&body, "%s\n\n",
                   words_say(scope, "todo.mail_greeting", "member",
                             words_with_names(scope, answer_text(message, "subject"))));
    answer_foreach (item, items, "") {
        builder_format(&body, "%s\n", message_item(item, recipient->site, true));
    }
    return (struct mime_mail){.from = recipient->from,
                              .to = recipient->target,
                              .subject = subject_of(items),
                              .id = answer_text(message, "id"),
                              .body = body.text,
                              .time_ms = now_ms};
}
