/* See mime.h. */
#include "services/notify/mime.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "client/answer/builder.h"

/* these bytes encode to 76 base64 characters, the longest line (RFC 2045) */
#define LINE_BYTES         57u
#define ENCODED_WORD_BYTES 39u /* keeps a header's line below 76 characters (RFC 2047) */
#define PLAIN_BYTES        69u /* longer texts of a header are encoded, which also folds them */

struct writing {
    struct builder text;
    const char *line_end;
};

static bool is_given(const char *text)
{
    return text != NULL && text[0] != '\0';
}

static void add_line(struct writing *writing, const char *before, const char *value,
                     const char *after)
{
    builder_format(&writing->text, "%s%s%s%s", before, value, after, writing->line_end);
}

static void add_base64(struct writing *writing, const char *before, const char *bytes, size_t size,
                       const char *after)
{
    char encoded[LINE_BYTES / 3 * 4 + 1];
    ASSERT(size <= LINE_BYTES);
    add_line(writing, before,
             sodium_bin2base64(encoded, sizeof encoded, (const uint8_t *)bytes, size,
                               sodium_base64_VARIANT_ORIGINAL),
             after);
}

/* Adds a header's text on one or more lines. If it has other characters than `plain`, adds it as
 * encoded words, each with whole characters. Readers decode those, so scope_safe first removes line
 * breaks and controls of direction. */
static void add_words(struct writing *writing, const char *name, const char *text,
                      const char *plain)
{
    text = scope_safe(writing->text.scope, text);
    size_t left = strlen(text);
    builder_format(&writing->text, "%s:", name);
    if (left <= PLAIN_BYTES && text[strspn(text, plain)] == '\0') {
        add_line(writing, " ", text, "");
        return;
    }
    while (left > 0) {
        size_t size = left < ENCODED_WORD_BYTES ? left : ENCODED_WORD_BYTES;
        while (((unsigned char)text[size] & 0xc0u) == 0x80u) {
            size--;
        }
        add_base64(writing, " =?UTF-8?B?", text, size, "?=");
        text += size;
        left -= size;
    }
}

/* Adds the time of a mail, such as "Mon, 21 Dec 2026 14:00:00 +0000". */
static void add_date(struct writing *writing, uint64_t now_ms)
{
    static const char *const days[] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char *const months[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                         "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    time_t seconds = (time_t)(now_ms / 1000u);
    struct tm utc;
    if (gmtime_r(&seconds, &utc) != NULL) {
        builder_format(&writing->text, "Date: %s, %d %s %d %02d:%02d:%02d +0000%s",
                       days[utc.tm_wday], utc.tm_mday, months[utc.tm_mon], utc.tm_year + 1900,
                       utc.tm_hour, utc.tm_min, utc.tm_sec, writing->line_end);
    }
}

static void add_addresses(struct writing *writing, const struct mime_mail *mail)
{
    struct scope *scope = writing->text.scope;
    if (is_given(mail->from)) {
        add_words(writing, "From", is_given(mail->from_name) ? mail->from_name : "Conclave",
                  MIME_ALPHANUMERIC " '-");
        add_line(writing, " <", mime_ascii_address(scope, mail->from), ">");
    }
    add_line(writing, "To: ", mime_ascii_address(scope, mail->to), "");
    if (is_given(mail->reply_to)) {
        add_line(writing, "Reply-To: ", mime_ascii_address(scope, mail->reply_to), "");
    }
}

static void add_body(struct writing *writing, const char *body)
{
    /* Encoded text has CRLF at the ends of its lines (RFC 2045, section 6.8). */
    struct builder lines = builder_begin(writing->text.scope);
    while (*body != '\0') {
        size_t size = strcspn(body, "\n");
        builder_add_slice(&lines, slice_of(body, size));
        builder_add(&lines, writing->line_end);
        body += size + (body[size] == '\n');
    }
    for (size_t at = 0; at < lines.size; at += LINE_BYTES) {
        size_t left = lines.size - at;
        add_base64(writing, "", lines.text + at, left < LINE_BYTES ? left : LINE_BYTES, "");
    }
}

const char *mime_write(struct scope *scope, const struct mime_mail *mail)
{
    ASSERT(mail != NULL && mime_is_address(mail->to));
    ASSERT(!is_given(mail->from) || mime_is_address(mail->from));
    ASSERT(!is_given(mail->reply_to) || mime_is_address(mail->reply_to));
    struct writing writing = {builder_begin(scope), mail->has_crlf ? "\r\n" : "\n"};
    add_addresses(&writing, mail);
    /* A subject with "=" is encoded, so that it cannot pass for an encoded word. */
    add_words(&writing, "Subject", mail->subject, MIME_ALPHANUMERIC " '\"-.,:;!?()/&%+");
    add_date(&writing, mail->time_ms);
    builder_format(&writing.text, "Message-ID: <%s", mail->id);
    const char *domain = is_given(mail->from) ? strchr(mime_ascii_address(scope, mail->from), '@')
                                              : NULL;
    add_line(&writing, "", domain != NULL ? domain : "@conclave.invalid", ">");
    if (is_given(mail->unsubscribe)) {
        add_line(&writing, "List-Unsubscribe: <", mail->unsubscribe, ">");
        add_line(&writing, "List-Unsubscribe-Post: ", "List-Unsubscribe=One-Click", "");
    }
    add_line(&writing, "Auto-Submitted: ", "auto-generated", "");
    add_line(&writing, "MIME-Version: ", "1.0", "");
    add_line(&writing, "Content-Type: ", "text/plain; charset=UTF-8", "");
    add_line(&writing, "Content-Transfer-Encoding: ", "base64", writing.line_end);
    add_body(&writing, mail->body);
    return writing.text.text;
}
