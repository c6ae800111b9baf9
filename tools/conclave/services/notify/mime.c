/* See mime.h. */
#include "services/notify/mime.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "client/answer/builder.h"

#define LINE_BYTES         76u /* the longest line that is encoded or folded (RFC 2045, RFC 2047) */
#define PLAIN_LINE_BYTES   900u /* with a header's name and quotes, below the 998 of RFC 5322 */
#define ENCODED_WORD_BYTES 39u  /* keeps a header's line below LINE_BYTES */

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

static bool is_printable(char byte)
{
    return byte >= ' ' && byte <= '~';
}

/* Returns whether a text is printable ASCII in lines that need no folding. */
static bool is_plain(const char *text)
{
    size_t column = 0;
    for (; *text != '\0'; text++) {
        if (*text == '\n') {
            column = 0;
        } else if (!is_printable(*text) || ++column > PLAIN_LINE_BYTES) {
            return false;
        }
    }
    return true;
}

/* --- Headers --- */

/* Adds a header's text as encoded words, each with whole characters. */
static void add_encoded_words(struct writing *writing, const char *text)
{
    for (size_t left = strlen(text); left > 0;) {
        char encoded[ENCODED_WORD_BYTES / 3 * 4 + 1];
        size_t size = left < ENCODED_WORD_BYTES ? left : ENCODED_WORD_BYTES;
        while (((unsigned char)text[size] & 0xc0u) == 0x80u) {
            size--;
        }
        (void)sodium_bin2base64(encoded, sizeof encoded, (const uint8_t *)text, size,
                                sodium_base64_VARIANT_ORIGINAL);
        add_line(writing, " =?UTF-8?B?", encoded, "?=");
        text += size;
        left -= size;
    }
}

/* Adds a header's text as it is, and begins a new line before a word that does not fit. `column` is
 * the size of the header's name with its colon. */
static void add_folded_words(struct writing *writing, const char *text, size_t column)
{
    const char *const start = scope_format(writing->text.scope, " %s", text);
    for (text = start; text[strspn(text, " ")] != '\0';) {
        size_t blanks = strspn(text, " ");
        size_t size = blanks + strcspn(text + blanks, " ");
        if (text != start && column + size > LINE_BYTES) {
            builder_add(&writing->text, writing->line_end);
            column = 0;
        }
        builder_add_slice(&writing->text, slice_of(text, size));
        column += size;
        text += size;
    }
    builder_add(&writing->text, writing->line_end);
}

/* Returns a name as the phrase before an address: as it is, or else as a quoted string. */
static const char *quote_name(struct scope *scope, const char *name)
{
    if (name[strspn(name, MIME_ALPHANUMERIC " '-")] == '\0') {
        return name;
    }
    struct builder quoted = builder_begin(scope);
    for (; *name != '\0'; name++) {
        if (*name == '"' || *name == '\\') {
            builder_add(&quoted, "\\");
        }
        builder_add_slice(&quoted, slice_of(name, 1));
    }
    return scope_format(scope, "\"%s\"", quoted.text);
}

/* Adds a header with a user's text. Readers decode encoded words, so scope_safe first removes line
 * breaks and controls of direction, and a text that could pass for an encoded word is encoded. */
static void add_words(struct writing *writing, const char *header, const char *text, bool is_name)
{
    struct scope *scope = writing->text.scope;
    text = scope_safe(scope, text);
    const char *plain = is_name ? quote_name(scope, text) : text;
    builder_add(&writing->text, header);
    if (is_plain(plain) && strstr(plain, "=?") == NULL) {
        add_folded_words(writing, plain, strlen(header));
    } else {
        add_encoded_words(writing, text);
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
        add_words(writing, "From:", is_given(mail->from_name) ? mail->from_name : "Conclave", true);
        add_line(writing, " <", mime_ascii_address(scope, mail->from), ">");
    }
    add_line(writing, "To: ", mime_ascii_address(scope, mail->to), "");
    if (is_given(mail->reply_to)) {
        add_line(writing, "Reply-To: ", mime_ascii_address(scope, mail->reply_to), "");
    }
}

/* --- The body --- */

/* Adds one line in the encoding quoted-printable (RFC 2045, section 6.7), without its end. */
static void add_quoted_printable(struct writing *writing, const char *line, size_t size)
{
    size_t column = 0;
    for (size_t i = 0; i < size; i++) {
        bool is_last_blank = line[i] == ' ' && i + 1 == size; /* a relay may drop it */
        bool is_literal = is_printable(line[i]) && line[i] != '=' && !is_last_blank;
        size_t width = is_literal ? 1 : 3;
        if (column + width >= LINE_BYTES) {
            add_line(writing, "", "=", "");
            column = 0;
        }
        if (is_literal) {
            builder_add_slice(&writing->text, slice_of(line + i, 1));
        } else {
            builder_format(&writing->text, "=%02X", (unsigned char)line[i]);
        }
        column += width;
    }
}

/* Adds the header Content-Transfer-Encoding, and then the body. */
static void add_body(struct writing *writing, const char *body)
{
    bool is_encoded = !is_plain(body);
    add_line(writing, "Content-Transfer-Encoding: ", is_encoded ? "quoted-printable" : "7bit",
             writing->line_end);
    while (*body != '\0') {
        size_t size = strcspn(body, "\n");
        if (is_encoded) {
            add_quoted_printable(writing, body, size);
        } else {
            builder_add_slice(&writing->text, slice_of(body, size));
        }
        builder_add(&writing->text, writing->line_end);
        body += size + (body[size] == '\n');
    }
}

const char *mime_write(struct scope *scope, const struct mime_mail *mail)
{
    ASSERT(mail != NULL && mime_is_address(mail->to));
    ASSERT(!is_given(mail->from) || mime_is_address(mail->from));
    ASSERT(!is_given(mail->reply_to) || mime_is_address(mail->reply_to));
    struct writing writing = {builder_begin(scope), mail->has_crlf ? "\r\n" : "\n"};
    add_addresses(&writing, mail);
    add_words(&writing, "Subject:", mail->subject, false);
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
    add_body(&writing, mail->body);
    return writing.text.text;
}
