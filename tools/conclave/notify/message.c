/* See message.h. */
#include "notify/message.h"

#include <sodium.h>
#include <string.h>
#include <time.h>

#include "client/words/time.h"
#include "client/words/todo.h"
#include "common/json/convert.h"
#include "voting/todo_item.h"

/* these bytes encode to 76 base64 characters, the longest line (RFC 2045) */
#define MAIL_LINE_BYTES    57u
#define ENCODED_WORD_BYTES 39u /* keeps a header's line below 76 characters (RFC 2047) */

json_t *message_make(const char *cluster, const char *member, struct answer items, uint64_t now_ms)
{
    ASSERT(cluster != NULL && member != NULL && items.json != NULL);
    struct scope *scope = items.scope;
    struct answer complete = answer_own(scope, json_deep_copy(items.json));
    uint8_t random[16];
    randombytes_buf(random, sizeof random);
    answer_foreach (item, complete, "") {
        (void)json_object_set_new(item.json, "what", json_string(words_todo_short(item)));
        todo_set_command(NULL, item);
    }
    const char *id = scope_hex(scope, slice_of(random, sizeof random));
    const char *time = scope_time_exact(scope, now_ms);
    return scope->failed
               ? NULL
               : json_pack("{s:s, s:s+, s:s+, s:s, s:s, s:s, s:s, s:{s:s, s:O}}", "specversion",
                           "1.0", "id", "msg_", id, "source", "/conclave/", cluster, "type",
                           "conclave.todo", "subject", member, "time", time, "datacontenttype",
                           "application/json", "data", "member", member, "items", complete.json);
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

static void add_item(struct builder *text, struct answer item)
{
    struct scope *scope = item.scope;
    uint64_t due_ms = answer_u64(item, "due");
    const char *line =
        words_say(scope, "todo.item", "what", words_capital(scope, words_todo(item)), "title",
                  words_note(scope, safe_text(item, "title"), safe_text(item, "detail")));
    if (answer_is(item, "change", "reminder")) {
        line = words_say(scope, "todo.reminder", "text", line);
    }
    const char *due = due_ms == 0 ? ""
                                  : words_say(scope, "todo.deadline", "due", words_todo_due(item),
                                              "time", words_date(scope, due_ms));
    answer_foreach (notice, item, "notices") {
        line = scope_format(scope, "%s\n  - %s", line, safe_text(notice, ""));
    }
    builder_format(text, "%s\n", scope_join(scope, "\n  ", line, due, safe_text(item, "command")));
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
            add_item(&text, item);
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

static void add_base64(struct builder *mail, const char *bytes, size_t size)
{
    char encoded[MAIL_LINE_BYTES / 3 * 4 + 1];
    ASSERT(size <= MAIL_LINE_BYTES);
    builder_add(mail, sodium_bin2base64(encoded, sizeof encoded, (const uint8_t *)bytes, size,
                                        sodium_base64_VARIANT_ORIGINAL));
}

/* Adds the subject. If a translation is not ASCII, adds it as encoded words (RFC 2047), each with
 * whole characters. */
static void add_subject(struct builder *mail, const char *subject)
{
    size_t left = strlen(subject);
    bool is_ascii = true;
    for (size_t i = 0; i < left; i++) {
        is_ascii = is_ascii && (unsigned char)subject[i] < 0x80;
    }
    if (is_ascii) {
        builder_format(mail, "Subject: %s\n", subject);
        return;
    }
    builder_add(mail, "Subject:");
    while (left > 0) {
        size_t size = left < ENCODED_WORD_BYTES ? left : ENCODED_WORD_BYTES;
        while (((unsigned char)subject[size] & 0xc0u) == 0x80u) {
            size--;
        }
        builder_add(mail, " =?UTF-8?B?");
        add_base64(mail, subject, size);
        builder_add(mail, "?=\n");
        subject += size;
        left -= size;
    }
}

/* Adds the time of a mail, such as "Mon, 21 Dec 2026 14:00:00 +0000". */
static void add_date(struct builder *mail, uint64_t now_ms)
{
    static const char *const days[] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char *const months[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                         "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    time_t seconds = (time_t)(now_ms / 1000u);
    struct tm utc;
    if (gmtime_r(&seconds, &utc) != NULL) {
        builder_format(mail, "Date: %s, %d %s %d %02d:%02d:%02d +0000\n", days[utc.tm_wday],
                       utc.tm_mday, months[utc.tm_mon], utc.tm_year + 1900, utc.tm_hour, utc.tm_min,
                       utc.tm_sec);
    }
}

const char *message_mail(struct answer message, const char *address, uint64_t now_ms)
{
    ASSERT(address != NULL);
    struct scope *scope = message.scope;
    struct builder mail = builder_begin(scope);
    const char *waiting = words_count(scope, "todo.waiting", answer_count(message, "data.items"));
    const char *body = scope_format(
        scope, "%s\n\n%s",
        words_say(scope, "todo.mail_greeting", "member", answer_text(message, "subject")),
        message_text(message, SIZE_MAX));
    builder_format(&mail, "To: %s\n", address);
    add_subject(&mail, words_say(scope, "todo.mail_subject", "text", waiting));
    add_date(&mail, now_ms);
    builder_add(&mail, answer_format(message, "Message-ID: <{id}@conclave.invalid>\n"));
    builder_add(&mail,
                "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
                "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: base64\n\n");
    for (size_t at = 0, size = strlen(body); at < size; at += MAIL_LINE_BYTES) {
        add_base64(&mail, body + at, size - at < MAIL_LINE_BYTES ? size - at : MAIL_LINE_BYTES);
        builder_add(&mail, "\n");
    }
    return mail.text;
}
