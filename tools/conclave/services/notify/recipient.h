/* A member who gets notifications, or a chat that gets announcements: how, and when. */
#ifndef NOTIFY_RECIPIENT_H
#define NOTIFY_RECIPIENT_H

#include <conclave/limits.h>

#include "client/answer/scope.h"
#include "client/words/page.h"
#include "services/notify/hours.h"
#include "services/notify/mime.h"
#include "services/notify/signature.h"

enum recipient_channel {
    RECIPIENT_NONE,
    RECIPIENT_COMMAND,
    RECIPIENT_MAIL,
    RECIPIENT_WEBHOOK,
    RECIPIENT_SLACK, /* this and the following ones are for chats */
    RECIPIENT_DISCORD,
    RECIPIENT_MATRIX,
    RECIPIENT_TEAMS
};

#define RECIPIENT_CHAT_MARK    '#' /* begins the name of a chat, and no id of a member */
#define RECIPIENT_TARGET_BYTES 2048u
#define RECIPIENT_NO_DIGEST    UINT32_MAX
#define RECIPIENT_MARK_BYTES   33u

struct recipient {
    char member[LIMIT_ID_BYTES + 1]; /* the id of a member, or the name of a chat: "#general" */
    enum recipient_channel channel;
    char target[RECIPIENT_TARGET_BYTES]; /* the shell command, mail address or URL */
    struct signature_secret secret;      /* for webhooks; size 0: requests are not signed */
    char zone[HOURS_ZONE_BYTES];         /* such as "Europe/Berlin"; "": the machine's own */
    struct hours quiet; /* quiet hours, in which messages are delayed; empty: none */
    /* time of the daily digest, in minutes after midnight, or RECIPIENT_NO_DIGEST */
    unsigned digest;
    char from[MIME_ADDRESS_BYTES]; /* the sender of mails; "": sendmail chooses */
    char site[PAGE_SITE_BYTES];    /* mails and chats link to the pages there; "": not set */
    const char *room, *token;      /* for Matrix; NULL: not set */
};

/* The settings of a recipient: keys of the file, and options of `conclave notify`. */
enum recipient_key {
    RECIPIENT_KEY_COMMAND,
    RECIPIENT_KEY_MAIL,
    RECIPIENT_KEY_WEBHOOK,
    RECIPIENT_KEY_SLACK,
    RECIPIENT_KEY_DISCORD,
    RECIPIENT_KEY_MATRIX,
    RECIPIENT_KEY_TEAMS, /* the last key that sets a channel */
    RECIPIENT_KEY_ROOM,
    RECIPIENT_KEY_TOKEN,
    RECIPIENT_KEY_SECRET,
    RECIPIENT_KEY_QUIET_HOURS,
    RECIPIENT_KEY_DIGEST,
    RECIPIENT_KEY_ZONE,
    RECIPIENT_KEY_FROM,
    RECIPIENT_KEY_SITE,
    RECIPIENT_KEYS
};

extern const char *const recipient_keys[RECIPIENT_KEYS]; /* the names of the keys */

void recipient_init(struct recipient *recipient);

/* Returns whether the channel is that of a chat. */
bool recipient_is_chat(const struct recipient *recipient);

/* Checks and sets a value. Reads the file of a secret. The scope must last as long as the
 * recipient. Returns the problem, or NULL. */
const char *recipient_set(struct scope *scope, struct recipient *recipient, enum recipient_key key,
                          const char *value) MUST_USE;

/* Returns the problem if the recipient has no channel, or settings that do not fit it, else NULL.
 */
const char *recipient_check(const struct recipient *recipient) MUST_USE;

/* Writes a hash of the channel, target and secrets. It shows whether they have changed, and does
 * not reveal them. */
void recipient_mark(const struct recipient *recipient, char mark[RECIPIENT_MARK_BYTES]);

#endif
