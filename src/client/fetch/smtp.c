/* See smtp.h. libcurl has one error code for a refused sender and a refused recipient. So its debug
 * callback follows the dialogue, to learn which command failed. */
#include "client/fetch/smtp.h"

#include <stdio.h>
#include <string.h>

#include "client/library/libcurl.h"

#define CONNECT_MS 20000L
#define MAIL_MS    60000L
#define IDLE_S     20L /* an older connection is not reused, because relays close idle ones */

struct smtp {
    CURL *handle;
    /* The present transfer. */
    struct slice unsent;
    bool is_about_mail; /* the last command was RCPT or DATA */
    bool has_quit;
    char reply[SMTP_PROBLEM_BYTES]; /* the last line of the reply to that command */
    char error[CURL_ERROR_SIZE];
};

static void copy_printable(char copy[SMTP_PROBLEM_BYTES], const char *text, size_t size)
{
    size_t at = 0;
    for (; at < size && at + 1 < SMTP_PROBLEM_BYTES && text[at] != '\r' && text[at] != '\n'; at++) {
        copy[at] = (char)(text[at] >= ' ' && text[at] <= '~' ? text[at] : '?');
    }
    copy[at] = '\0';
}

static bool is_command(const char *line, size_t size, const char *name)
{
    return size >= strlen(name) && memcmp(line, name, strlen(name)) == 0;
}

// NOLINTNEXTLINE(readability-non-const-parameter): the type is libcurl's
static int follow_dialogue(CURL *handle, curl_infotype type, char *line, size_t size, void *context)
{
    struct smtp *smtp = context;
    (void)handle;
    if (type == CURLINFO_HEADER_OUT) {
        smtp->has_quit = is_command(line, size, "QUIT");
        if (!smtp->has_quit) {
            smtp->is_about_mail = is_command(line, size, "RCPT") || is_command(line, size, "DATA");
            smtp->reply[0] = '\0';
        }
    } else if (type == CURLINFO_HEADER_IN && !smtp->has_quit) {
        copy_printable(smtp->reply, line, size);
    }
    return 0;
}

static size_t read_mail(char *data, size_t size, size_t count, void *context)
{
    struct smtp *smtp = context;
    size_t bytes = size * count < smtp->unsent.size ? size * count : smtp->unsent.size;
    memcpy(data, smtp->unsent.data, bytes);
    smtp->unsent = slice_of(smtp->unsent.data + bytes, smtp->unsent.size - bytes);
    return bytes;
}

static void close_handle(void *handle)
{
    libcurl.curl_easy_cleanup(handle);
}

static bool is_relay_url(const char *url)
{
    const char *host = strncmp(url, "smtps://", 8) == 0  ? url + 8
                       : strncmp(url, "smtp://", 7) == 0 ? url + 7
                                                         : "";
    return host[0] != '\0' && strpbrk(host, "@?# ") == NULL;
}

const char *smtp_open(struct scope *scope, const struct smtp_options *options, struct smtp **smtp)
{
    ASSERT(options != NULL && options->url != NULL && options->from != NULL && smtp != NULL);
    const char *problem = libcurl_start();
    if (problem != NULL) {
        return problem;
    }
    if (!is_relay_url(options->url)) {
        return "write smtps://HOST:465, or smtp://HOST:587 for STARTTLS, without a user";
    }
    /* The scope releases the newest first, and closing the handle still calls follow_dialogue. */
    struct smtp *made = scope_allocate(scope, 1, sizeof *made);
    if (made == NULL) {
        return "out of memory";
    }
    made->handle = scope_own(scope, libcurl.curl_easy_init(), close_handle);
    CURLcode code = made->handle == NULL ? CURLE_OUT_OF_MEMORY : CURLE_OK;
#define SET(option_, value_) \
    code = code == CURLE_OK ? libcurl.curl_easy_setopt(made->handle, (option_), (value_)) : code
    SET(CURLOPT_URL, options->url);
    SET(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    SET(CURLOPT_PROXY, ""); /* all_proxy is meant for HTTP */
    SET(CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
    SET(CURLOPT_MAIL_FROM, options->from);
    SET(CURLOPT_USERPWD, options->login);
    SET(CURLOPT_UPLOAD, 1L);
    SET(CURLOPT_READFUNCTION, read_mail);
    SET(CURLOPT_READDATA, made);
    SET(CURLOPT_DEBUGFUNCTION, follow_dialogue);
    SET(CURLOPT_DEBUGDATA, made);
    SET(CURLOPT_VERBOSE, 1L);
    SET(CURLOPT_ERRORBUFFER, made->error);
    SET(CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS);
    SET(CURLOPT_TIMEOUT_MS, MAIL_MS);
    SET(CURLOPT_MAXAGE_CONN, IDLE_S);
    SET(CURLOPT_NOSIGNAL, 1L);
    if (options->ca != NULL) {
        SET(CURLOPT_CAINFO, options->ca);
        SET(CURLOPT_CAPATH, (const char *)NULL);
    }
#undef SET
    *smtp = made;
    return code == CURLE_OK ? NULL : libcurl.curl_easy_strerror(code);
}

/* Returns whether a reply 5xx is about the sender and not about the address, by its enhanced status
 * code (RFC 3463). Postfix reports a missing login as "554 5.7.1" after RCPT, and Gmail a daily
 * quota as "550 5.4.5". The operator can mend these, so the mail must not be lost. */
static bool blames_sender(const char *reply)
{
    return strlen(reply) > 3 &&
           (strncmp(reply + 3, " 5.7.", 5) == 0 || strncmp(reply + 3, " 5.4.5", 6) == 0);
}

/* Classifies a failure. With 421 the relay closes the connection, and with 530 it asks for a login.
 * Neither is about the mail. */
static enum smtp_outcome outcome_of(const struct smtp *smtp)
{
    const char *reply = smtp->reply;
    if (!smtp->is_about_mail || strncmp(reply, "421", 3) == 0 || strncmp(reply, "530", 3) == 0) {
        return SMTP_UNAVAILABLE;
    }
    if (reply[0] == '4' || blames_sender(reply)) {
        return SMTP_DEFERRED;
    }
    return reply[0] == '5' ? SMTP_REFUSED : SMTP_UNAVAILABLE;
}

void smtp_send(struct smtp *smtp, const char *to, struct slice mail, struct smtp_result *result)
{
    ASSERT(smtp != NULL && to != NULL && mail.size > 0 && result != NULL);
    *smtp = (struct smtp){.handle = smtp->handle, .unsent = mail};
    *result = (struct smtp_result){.outcome = SMTP_SENT};
    struct curl_slist *recipients = libcurl.curl_slist_append(NULL, to);
    CURLcode code = recipients == NULL
                        ? CURLE_OUT_OF_MEMORY
                        : libcurl.curl_easy_setopt(smtp->handle, CURLOPT_MAIL_RCPT, recipients);
    if (code == CURLE_OK) {
        code = libcurl.curl_easy_perform(smtp->handle);
    }
    libcurl.curl_slist_free_all(recipients);
    if (code != CURLE_OK) {
        result->outcome = outcome_of(smtp);
        const char *problem = result->outcome != SMTP_UNAVAILABLE ? smtp->reply
                              : smtp->error[0] != '\0'            ? smtp->error
                                                       : libcurl.curl_easy_strerror(code);
        copy_printable(result->problem, problem, strlen(problem));
    }
}
