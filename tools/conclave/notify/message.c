/* See message.h. */
#include "notify/message.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "common/base/memory.h"
#include "common/codec/text.h"
#include "client/answer/format.h"
#include "common/json/convert.h"
#include "voting/todo_item.h"

#define MAIL_LINE_BYTES 57u /* 76 characters of base64, the limit of a line (RFC 2045) */

static void append(struct buffer *buffer, const char *text)
{
    buffer_append(buffer, text, strlen(text));
}

json_t *message_make(const char *cluster, const char *member, const json_t *items, uint64_t now_ms)
{
    ASSERT(cluster != NULL && member != NULL && items != NULL);
    uint8_t random[16];
    char id[MESSAGE_ID_BYTES] = "msg_";
    char time[FORMAT_TIME_BYTES];
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2hex(id + 4, sizeof id - 4, random, sizeof random);
    format_time_exact(now_ms, time);
    json_t *complete = json_array();
    size_t i;
    json_t *item;
    json_array_foreach((json_t *)(uintptr_t)items, i, item)
    {
        json_t *copy = json_copy(item);
        (void)json_object_set_new(copy, "what", json_string(todo_what(item)));
        todo_set_command(NULL, copy);
        if (json_array_append_new(complete, copy) != 0) {
            json_decref(complete);
            return NULL;
        }
    }
    return json_pack("{s:s, s:s, s:s+, s:s, s:s, s:s, s:s, s:{s:s, s:o}}", "specversion", "1.0",
                     "id", id, "source", "/conclave/", cluster, "type", "conclave.todo", "subject",
                     member, "time", time, "datacontenttype", "application/json", "data", "member",
                     member, "items", complete);
}

const char *message_id(const json_t *message)
{
    return convert_text(message, "id");
}

const char *message_member(const json_t *message)
{
    return convert_text(message, "subject");
}

const json_t *message_items(const json_t *message)
{
    return json_object_get(json_object_get(message, "data"), "items");
}

/* --- Text --- */

/* Appends a text of a member on one line, without characters that control a terminal. */
static void append_line(struct buffer *buffer, const char *text)
{
    text_safe(buffer, slice_of_text(text), TEXT_ONE_LINE);
}

/* Appends a deadline as people read it on any day: "until Monday, 21 December 2026, 15:00 CET". */
static void append_due(struct buffer *text, const char *before, uint64_t due_ms)
{
    time_t seconds = (time_t)(due_ms / 1000u);
    struct tm local;
    char due[96];
    if (due_ms != 0 && localtime_r(&seconds, &local) != NULL &&
        strftime(due, sizeof due, " %A, %-d %B %Y, %H:%M %Z", &local) > 0) {
        append(text, before);
        append(text, due);
    }
}

static void append_item(const json_t *item, struct buffer *text)
{
    const char *detail = convert_text(item, "detail");
    const char *command = convert_text(item, "command");
    if (strcmp(convert_text(item, "change"), "reminder") == 0) {
        append(text, "Reminder: ");
    }
    append_line(text, convert_text(item, "what"));
    append(text, ": ");
    append_line(text, convert_text(item, "title"));
    if (detail[0] != '\0') {
        append(text, " (");
        append_line(text, detail);
        append(text, ")");
    }
    bool is_meeting = strcmp(convert_text(item, "kind"), "meeting") == 0;
    append_due(text, is_meeting ? "\n  begins" : "\n  until", convert_u64(item, "due"));
    if (command[0] != '\0') {
        append(text, "\n  ");
        append_line(text, command);
    }
    append(text, "\n");
}

/* Appends a line with the polls of the votes after the first `shown` ones. */
static void append_other_votes(const json_t *items, size_t shown, struct buffer *text)
{
    size_t votes = 0;
    append(text, "more votes:");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        if (todo_is_vote(item) && votes++ >= shown) {
            append(text, " ");
            append_line(text, convert_text(item, "id"));
        }
    }
    append(text, "\n");
}

void message_text(const json_t *message, size_t items_max, struct buffer *text)
{
    ASSERT(message != NULL && text != NULL);
    const json_t *items = message_items(message);
    size_t count = json_array_size(items);
    size_t votes = todo_count_votes(items);
    size_t votes_left = items_max;
    size_t others_left = items_max > votes ? items_max - votes : 0;
    for (size_t i = 0; i < count; i++) {
        const json_t *item = json_array_get(items, i);
        size_t *left = todo_is_vote(item) ? &votes_left : &others_left;
        if (*left > 0) {
            (*left)--;
            append_item(item, text);
        }
    }
    if (count > items_max) {
        char more[64];
        (void)snprintf(more, sizeof more, "and %zu more: conclave todo\n", count - items_max);
        append(text, more);
    }
    if (votes > items_max) {
        append_other_votes(items, items_max, text);
    }
}

/* --- Mail --- */

/* Writes the time of a mail, such as "Mon, 21 Dec 2026 14:00:00 +0000". */
static void append_date(struct buffer *mail, uint64_t now_ms)
{
    static const char *const days[] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char *const months[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                         "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    time_t seconds = (time_t)(now_ms / 1000u);
    struct tm utc;
    char date[96];
    if (gmtime_r(&seconds, &utc) != NULL) {
        (void)snprintf(date, sizeof date, "Date: %s, %d %s %d %02d:%02d:%02d +0000\n",
                       days[utc.tm_wday], utc.tm_mday, months[utc.tm_mon], utc.tm_year + 1900,
                       utc.tm_hour, utc.tm_min, utc.tm_sec);
        append(mail, date);
    }
}

void message_mail(const json_t *message, const char *address, uint64_t now_ms, struct buffer *mail)
{
    ASSERT(message != NULL && address != NULL && mail != NULL);
    size_t count = json_array_size(message_items(message));
    char line[96];
    struct buffer text;
    buffer_init(&text, mail->limit);
    append(&text, "For ");
    append(&text, message_member(message));
    append(&text, ":\n\n");
    message_text(message, SIZE_MAX, &text);
    append(mail, "To: ");
    append(mail, address);
    (void)snprintf(line, sizeof line, "\nSubject: Conclave: %zu thing%s for you\n", count,
                   count == 1 ? " waits" : "s wait");
    append(mail, line);
    append_date(mail, now_ms);
    (void)snprintf(line, sizeof line, "Message-ID: <%s@conclave.invalid>\n", message_id(message));
    append(mail, line);
    append(mail, "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
                 "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: base64\n\n");
    for (size_t at = 0; at < text.size; at += MAIL_LINE_BYTES) {
        size_t size = text.size - at < MAIL_LINE_BYTES ? text.size - at : MAIL_LINE_BYTES;
        char encoded[MAIL_LINE_BYTES / 3 * 4 + 1];
        append(mail, sodium_bin2base64(encoded, sizeof encoded, text.data + at, size,
                                       sodium_base64_VARIANT_ORIGINAL));
        append(mail, "\n");
    }
    if (text.status != CONCLAVE_OK && mail->status == CONCLAVE_OK) {
        mail->status = text.status;
    }
    buffer_close(&text);
}
