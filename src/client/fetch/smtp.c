/* See smtp.h. libcurl has one error code for a refused sender and a refused recipient, and drops
 * the text of replies. So its debug callback follows the dialogue. */
#include "client/fetch/smtp.h"

#include <stdio.h>
#include <string.h>

#include "client/library/libcurl.h"
#include "common/tls/chain.h"

#define CONNECT_MS  20000L
#define MAIL_MS     60000L
#define IDLE_S      20L /* an older connection is not reused, because relays close idle ones */
#define REPLY_BYTES 1024u
#define URL_BYTES   1024u
/* All mechanisms that use a password. libcurl would prefer GSSAPI, and try no other after it. */
#define MECHANISMS "AUTH=PLAIN;AUTH=LOGIN;AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM"

/* Sets an option of `handle`, unless `code` has an error already. */
#define SET(option_, value_) \
    code = code == CURLE_OK ? libcurl.curl_easy_setopt(handle, (option_), (value_)) : code

struct smtp {
    CURL *handle;
    const char *server, *name; /* the URL without its path, and the path without its slash */
    /* The present transfer. */
    struct slice unsent;
    enum smtp_step step;
    bool has_quit;
    char reply[REPLY_BYTES]; /* the lines 4xx and 5xx since the last command */
    char error[CURL_ERROR_SIZE];
};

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
            smtp->step = is_command(line, size, "RCPT ")    ? SMTP_RECIPIENT
                         : is_command(line, size, "DATA\r") ? SMTP_DATA
                                                            : SMTP_SESSION;
            smtp->reply[0] = '\0';
        }
    } else if (type == CURLINFO_HEADER_IN && !smtp->has_quit && size > 0 &&
               (line[0] == '4' || line[0] == '5')) {
        size_t used = strlen(smtp->reply);
        (void)snprintf(smtp->reply + used, REPLY_BYTES - used, "%.*s",
                       (int)(size < REPLY_BYTES ? size : REPLY_BYTES), line);
    }
    return 0;
}

static void begin_dialogue(struct smtp *smtp)
{
    smtp->step = SMTP_SESSION;
    smtp->has_quit = false;
    smtp->reply[0] = '\0';
}

/* libcurl may have closed an old connection first, and the greeting follows no command. */
static int begin_connection(void *context, curl_socket_t socket, curlsocktype purpose)
{
    struct smtp *smtp = context;
    (void)socket;
    (void)purpose;
    begin_dialogue(smtp);
    return CURL_SOCKOPT_OK;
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
    return strcspn(host, ":/") > 0 && strpbrk(host, "@?# ") == NULL && strlen(url) < URL_BYTES / 2;
}

const char *smtp_open(struct scope *scope, const struct smtp_options *options, struct smtp **smtp)
{
    ASSERT(options != NULL && options->url != NULL && smtp != NULL);
    const char *problem = libcurl_start();
    if (problem != NULL) {
        return problem;
    }
    if (!is_relay_url(options->url)) {
        return "write smtps://HOST:465, or smtp://HOST:587 for STARTTLS, without a user; or "
               "sendmail";
    }
    /* The scope releases the newest first, and closing the handle still calls follow_dialogue. */
    struct smtp *made = scope_allocate(scope, 1, sizeof *made);
    if (made == NULL) {
        return "out of memory";
    }
    const char *path = strchr(strstr(options->url, "//") + 2, '/');
    made->name = scope_copy(scope, slice_of_text(path == NULL ? "" : path + 1));
    made->server = scope_copy(
        scope, slice_of(options->url, strlen(options->url) - (path == NULL ? 0 : strlen(path))));
    made->handle = scope_own(scope, libcurl.curl_easy_init(), close_handle);
    CURLcode code = made->handle == NULL ? CURLE_OUT_OF_MEMORY : CURLE_OK;
    CURL *handle = made->handle;
    SET(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    SET(CURLOPT_PROXY, ""); /* all_proxy is meant for HTTP */
    SET(CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
    SET(CURLOPT_USERPWD, options->login);
    SET(CURLOPT_LOGIN_OPTIONS, MECHANISMS);
    SET(CURLOPT_UPLOAD, 1L);
    SET(CURLOPT_READFUNCTION, read_mail);
    SET(CURLOPT_READDATA, made);
    SET(CURLOPT_DEBUGFUNCTION, follow_dialogue);
    SET(CURLOPT_DEBUGDATA, made);
    SET(CURLOPT_SOCKOPTFUNCTION, begin_connection);
    SET(CURLOPT_SOCKOPTDATA, made);
    SET(CURLOPT_VERBOSE, 1L);
    SET(CURLOPT_ERRORBUFFER, made->error);
    SET(CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS);
    SET(CURLOPT_TIMEOUT_MS, MAIL_MS);
    SET(CURLOPT_MAXAGE_CONN, IDLE_S);
    SET(CURLOPT_NOSIGNAL, 1L);
    if (options->ca != NULL) {
        struct curl_blob ca = {(void *)(uintptr_t)options->ca, strlen(options->ca), CURL_BLOB_COPY};
        SET(CURLOPT_CAINFO_BLOB, &ca);
        SET(CURLOPT_CAINFO, (const char *)NULL);
        SET(CURLOPT_CAPATH, (const char *)NULL);
    } else if (chain_system_file() != NULL) {
        SET(CURLOPT_CAINFO, chain_system_file());
    }
    *smtp = made;
    return code == CURLE_OK ? NULL : libcurl.curl_easy_strerror(code);
}

bool smtp_send(struct smtp *smtp, const struct smtp_mail *mail, struct smtp_failure *failure)
{
    ASSERT(smtp != NULL && strchr(mail->from, '@') != NULL && mail->text[0] != '\0');
    /* libcurl would greet with the machine's name without its domain, which strict relays refuse.
     * The sender's domain is fully qualified, and is in DNS. */
    char url[URL_BYTES];
    (void)snprintf(url, sizeof url, "%s/%s", smtp->server,
                   smtp->name[0] != '\0' ? smtp->name : strchr(mail->from, '@') + 1);
    begin_dialogue(smtp);
    smtp->unsent = slice_of_text(mail->text);
    CURL *handle = smtp->handle;
    struct curl_slist *recipients = libcurl.curl_slist_append(NULL, mail->to);
    CURLcode code = recipients == NULL ? CURLE_OUT_OF_MEMORY : CURLE_OK;
    SET(CURLOPT_URL, url);
    SET(CURLOPT_MAIL_FROM, mail->from);
    SET(CURLOPT_MAIL_RCPT, recipients);
    code = code == CURLE_OK ? libcurl.curl_easy_perform(handle) : code;
    libcurl.curl_slist_free_all(recipients);
    failure->step = smtp->step;
    failure->words = smtp->reply[0] != '\0' ? smtp->reply
                     : code == CURLE_LOGIN_DENIED
                         ? "it accepts no password: for OAuth, use sendmail"
                     : smtp->error[0] != '\0' ? smtp->error
                                              : libcurl.curl_easy_strerror(code);
    return code == CURLE_OK;
}
