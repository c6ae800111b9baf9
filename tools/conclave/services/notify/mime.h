/* Writes a mail of plain text (RFC 5322, RFC 2045). The result is ASCII, whatever its texts
 * contain. Texts in ASCII stay as they are, because spam filters count needless encoding against a
 * mail. Other bodies are quoted-printable, and other names and subjects encoded words (RFC 2047).
 */
#ifndef NOTIFY_MIME_H
#define NOTIFY_MIME_H

#include "client/fetch/mime_address.h"

/* Addresses must satisfy mime_is_address. Fields that are NULL or "" are left out. */
struct mime_mail {
    const char *from, *from_name;
    const char *to;
    const char *reply_to;
    const char *subject;
    const char *id;          /* letters, digits and "_", unique to the mail */
    const char *unsubscribe; /* the URL for one-click unsubscribing (RFC 8058) */
    const char *body;
    uint64_t time_ms;
    bool has_crlf; /* lines end as SMTP requires, and not as sendmail does */
};

const char *mime_write(struct scope *scope, const struct mime_mail *mail) MUST_USE;

#endif
