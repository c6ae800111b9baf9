/* See recipient.h. */
#include "notify/recipient.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/file_owner.h"
#include "client/fetch/fetch.h"

#define SECRET_TEXT_BYTES 256u

const char *const recipient_keys[RECIPIENT_KEYS] = {"command",     "mail",   "webhook", "secret",
                                                    "quiet_hours", "digest", "zone"};

void recipient_init(struct recipient *recipient)
{
    ASSERT(recipient != NULL);
    *recipient = (struct recipient){.digest = RECIPIENT_NO_DIGEST};
}

/* Sets the channel, which replaces an earlier one. So a member's own channel replaces that of the
 * section [*]. A secret is only kept for webhooks. */
static bool set_target(struct recipient *recipient, enum recipient_channel channel,
                       const char *value, char problem[RECIPIENT_PROBLEM_BYTES])
{
    if (value[0] == '\0' || strlen(value) >= sizeof recipient->target) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES, "it must have 1 to %u bytes",
                       RECIPIENT_TARGET_BYTES - 1);
        return false;
    }
    if (channel != RECIPIENT_WEBHOOK) {
        recipient->secret.size = 0;
    }
    recipient->channel = channel;
    (void)snprintf(recipient->target, sizeof recipient->target, "%s", value);
    return true;
}

/* Returns whether a text is a single address that can stand in a header of a mail: ASCII letters,
 * digits and the special characters of RFC 5322 "atom", with one @ inside. */
static bool is_address(const char *text)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                  ".!#$%&'*+-/=?^_`{|}~@[]:";
    const char *at = strchr(text, '@');
    return at != NULL && at != text && at[1] != '\0' && strchr(at + 1, '@') == NULL &&
           text[0] != '-' && text[strspn(text, allowed)] == '\0';
}

/* Reads a secret from a file. Refuses the file if other users have access to it. */
static bool read_secret(const char *path, struct signature_secret *secret,
                        char problem[RECIPIENT_PROBLEM_BYTES])
{
    char text[SECRET_TEXT_BYTES];
    char why[FILE_OWNER_TEXT_BYTES];
    struct stat info;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = fd < 0 || fstat(fd, &info) != 0 ? -1 : read(fd, text, sizeof text);
    bool valid = false;
    if (size < 0) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES, "%.200s cannot be read: %.250s", path,
                       file_owner_why(path, errno, why));
    } else if ((info.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES,
                       "other users have access to the secret: chmod 600 %.300s", path);
    } else if ((size_t)size == sizeof text) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES,
                       "%.200s is not a secret: it is larger than the limit of %zu bytes", path,
                       sizeof text - 1);
    } else if (!signature_parse_secret(slice_of(text, (size_t)size), secret)) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES,
                       "%.200s is not a secret: make one with "
                       "`echo whsec_$(openssl rand -base64 32)`",
                       path);
    } else {
        valid = true;
    }
    sodium_memzero(text, sizeof text);
    if (fd >= 0) {
        (void)close(fd);
    }
    return valid;
}

bool recipient_set(struct recipient *recipient, enum recipient_key key, const char *value,
                   char problem[RECIPIENT_PROBLEM_BYTES])
{
    ASSERT(recipient != NULL && value != NULL && problem != NULL);
    const char *wanted = NULL;
    switch (key) {
    case RECIPIENT_KEY_COMMAND:
        return set_target(recipient, RECIPIENT_COMMAND, value, problem);
    case RECIPIENT_KEY_MAIL:
        wanted = is_address(value) ? NULL : "it must be one address, such as ada@example.org";
        if (wanted == NULL) {
            return set_target(recipient, RECIPIENT_MAIL, value, problem);
        }
        break;
    case RECIPIENT_KEY_WEBHOOK: {
        char reason[FETCH_PROBLEM_BYTES];
        if (fetch_accepts(value, reason)) {
            return set_target(recipient, RECIPIENT_WEBHOOK, value, problem);
        }
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES, "%.400s", reason);
        return false;
    }
    case RECIPIENT_KEY_SECRET:
        return read_secret(value, &recipient->secret, problem);
    case RECIPIENT_KEY_QUIET_HOURS:
        wanted = hours_parse(value, &recipient->quiet) ? NULL : "write hours as 22:00-07:00";
        break;
    case RECIPIENT_KEY_DIGEST:
        wanted = hours_parse_minute(value, &recipient->digest) ? NULL : "write a time as 08:00";
        break;
    case RECIPIENT_KEY_ZONE:
        if (strlen(value) < sizeof recipient->zone && value[0] != '\0' && hours_use_zone(value)) {
            (void)snprintf(recipient->zone, sizeof recipient->zone, "%s", value);
        } else {
            wanted = "this machine does not know the time zone; write it as Europe/Berlin";
        }
        break;
    case RECIPIENT_KEYS:
        break;
    }
    if (wanted != NULL) {
        (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES, "%s", wanted);
    }
    return wanted == NULL;
}

bool recipient_complete(const struct recipient *recipient, char problem[RECIPIENT_PROBLEM_BYTES])
{
    const char *missing = NULL;
    if (recipient->channel == RECIPIENT_NONE) {
        missing = "say how to notify: by a command, by mail, or by a webhook";
    } else if (recipient->secret.size > 0 && recipient->channel != RECIPIENT_WEBHOOK) {
        missing = "a secret signs webhooks only: name a webhook, or leave it out";
    }
    (void)snprintf(problem, RECIPIENT_PROBLEM_BYTES, "%s", missing == NULL ? "" : missing);
    return missing == NULL;
}

void recipient_mark(const struct recipient *recipient, char mark[RECIPIENT_MARK_BYTES])
{
    ASSERT(recipient != NULL && mark != NULL);
    uint8_t hash[(RECIPIENT_MARK_BYTES - 1) / 2];
    const uint8_t channel = (uint8_t)recipient->channel;
    crypto_generichash_state state;
    (void)crypto_generichash_init(&state, NULL, 0, sizeof hash);
    (void)crypto_generichash_update(&state, &channel, sizeof channel);
    (void)crypto_generichash_update(&state, (const uint8_t *)recipient->target,
                                    strlen(recipient->target) + 1);
    (void)crypto_generichash_update(&state, recipient->secret.bytes, recipient->secret.size);
    (void)crypto_generichash_final(&state, hash, sizeof hash);
    (void)sodium_bin2hex(mark, RECIPIENT_MARK_BYTES, hash, sizeof hash);
}
