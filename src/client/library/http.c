/* See http.h. */
#include "client/library/http.h"

#include "client/library/libcurl.h"

#if HAVE_LIBCURL
#include <arpa/inet.h>
#include <conclave/limits.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "common/base/bundle.h"
#include "common/tls/chain.h"
#include "common/base/decimal.h"
#include "common/base/portable.h"
#include "common/base/version.h"

static_assert(CLIENT_WHY_BYTES >= CURL_ERROR_SIZE, "libcurl's error fits");

/* --- URLs --- */

/* libcurl has normalised the host, and never asks a resolver for "localhost". */
static bool is_loopback(const char *host)
{
    struct in_addr address;
    return strcasecmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0 ||
           (inet_pton(AF_INET, host, &address) == 1 && ntohl(address.s_addr) >> 24 == 127);
}

/* Returns NULL if the URL can be that of a gateway, or else the problem. */
static const char *check_url(const char *url, const char *host, bool is_plain)
{
    if (strpbrk(url, "?#") != NULL) {
        return "the URL of a gateway has no ? or #";
    }
    /* Messages omit everything up to the last "@", so they would show another host. */
    const char *path = strchr(strstr(url, "://") + strlen("://"), '/');
    if (path != NULL && strchr(path, '@') != NULL) {
        return "the URL has an @ after a /: write / in a password as %2F, and @ in a path as %40";
    }
    if (strstr(url, "/api/v1") != NULL) {
        return "the URL of a gateway is that of its first page: leave out /api/v1";
    }
    if (strlen(url) >= CLIENT_HTTP_URL_BYTES) {
        return "the URL has more than 2,047 bytes";
    }
    if (is_plain && !is_loopback(host)) {
        return "http:// is allowed only for this machine, because it is not encrypted: use "
               "https://";
    }
    return NULL;
}

enum conclave_code client_http_parse(struct client_http_server *server, const char *url,
                                     const char **problem)
{
    ASSERT(server != NULL && url != NULL && problem != NULL);
    *problem = libcurl_start();
    if (*problem != NULL) {
        return CONCLAVE_CONFIG;
    }
    server->is_plain = strncasecmp(url, "http://", strlen("http://")) == 0;
    if (!server->is_plain && strncasecmp(url, "https://", strlen("https://")) != 0) {
        *problem = "the URL of a gateway begins with https://";
        return CONCLAVE_USAGE;
    }
    CURLU *parsed = libcurl.curl_url();
    char *host = NULL;
    CURLUcode code = parsed == NULL ? CURLUE_OUT_OF_MEMORY
                                    : libcurl.curl_url_set(parsed, CURLUPART_URL, url, 0);
    if (code == CURLUE_OK) {
        code = libcurl.curl_url_get(parsed, CURLUPART_HOST, &host, 0);
    }
    *problem = code == CURLUE_OK ? check_url(url, host, server->is_plain)
                                 : libcurl.curl_url_strerror(code);
    if (code == CURLUE_OK) {
        const char *name = host + (host[0] == '[');
        snprintf(server->host, sizeof server->host, "%.*s", (int)strcspn(name, "]"), name);
    }
    libcurl.curl_free(host);
    libcurl.curl_url_cleanup(parsed);
    if (*problem != NULL) {
        return code == CURLUE_OUT_OF_MEMORY ? CONCLAVE_NO_MEMORY : CONCLAVE_USAGE;
    }
    size_t size = strlen(url);
    while (url[size - 1] == '/') {
        size--;
    }
    snprintf(server->url, sizeof server->url, "%.*s", (int)size, url);
    return CONCLAVE_OK;
}

/* --- Failures --- */

static void fail(struct client_transfer *transfer, enum conclave_code code, const char *why)
{
    transfer->code = code;
    transfer->cause = transfer->cause == NULL ? why : transfer->cause;
    snprintf(transfer->why, sizeof transfer->why, "%s", why);
}

static void fail_by_proxy(struct client_transfer *transfer, long status)
{
    const char *what = "refuses to connect to the gateway";
    const char *cure = "ask its operator, or add the gateway's host to no_proxy";
    transfer->code = CONCLAVE_UNAUTHORISED;
    if (status == 407 || status == 401) { /* tinyproxy answers 401 to a wrong password */
        what = "wants a password, or refuses this one";
        cure = "set https_proxy=http://USER:PASSWORD@HOST:PORT";
    } else if (status >= 500 || status == 408 || status == 429) {
        transfer->code = CONCLAVE_UNREACHABLE;
        what = "cannot reach the gateway";
        cure = "check the URL, and that the gateway runs";
    }
    snprintf(transfer->why, sizeof transfer->why, "the proxy %s (status %ld): %s", what, status,
             cure);
}

static void fail_by_certificate(struct client_transfer *transfer, const char *reason)
{
    static const char prefix[] = "SSL certificate problem: ";
    reason += strncmp(reason, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0;
    const char *cure = "if it is self-signed or from a private CA, name that certificate with --ca";
    if (strstr(reason, "subject name") != NULL) {
        cure = "use the host name that is in the certificate";
    } else if (strstr(reason, "expired") != NULL || strstr(reason, "not yet valid") != NULL) {
        cure = "check this machine's clock, or tell the gateway's operator";
    } else if (transfer->has_own_ca) {
        cure = "--ca must name the gateway's certificate or its CA; omit it for a public CA";
    }
    transfer->has_distrusted = true;
    memcpy(transfer->distrusted_ip, transfer->peer, sizeof transfer->peer);
    transfer->code = CONCLAVE_UNAUTHORISED;
    snprintf(transfer->why, sizeof transfer->why, "the certificate is not trusted (%.120s): %s",
             reason, cure);
}

/* Returns true if the server has refused the client's certificate with a TLS alert. In TLS 1.3 that
 * alert arrives after the request was sent. */
static bool is_certificate_alert(const char *reason)
{
    const char *alert = strstr(reason, " alert ");
    return alert != NULL &&
           (strstr(alert, "certificate") != NULL || strstr(alert, "unknown ca") != NULL);
}

/* Sets the code and the reason of a transfer that libcurl has ended with an error. */
static void explain(struct client_transfer *transfer, CURLcode code)
{
    /* libcurl quotes a proxy's address in some errors, together with its password. */
    const char *reason = transfer->error[0] == '\0' || strchr(transfer->error, '@') != NULL
                             ? libcurl.curl_easy_strerror(code)
                             : transfer->error;
    transfer->cause = code == CURLE_OK
                          ? "the server closed the connection within the header of its answer"
                          : reason;
    long proxy_status = 0;
    (void)libcurl.curl_easy_getinfo(transfer->handle, CURLINFO_HTTP_CONNECTCODE, &proxy_status);
    if (code == CURLE_OUT_OF_MEMORY || transfer->body.status == CONCLAVE_NO_MEMORY) {
        fail(transfer, CONCLAVE_NO_MEMORY, conclave_code_text(CONCLAVE_NO_MEMORY));
    } else if (transfer->body.status != CONCLAVE_OK) {
        fail(transfer, CONCLAVE_UNREACHABLE, "the answer is larger than any of a gateway");
    } else if (is_certificate_alert(reason)) {
        fail(transfer, CONCLAVE_UNAUTHORISED, CLIENT_HTTP_WANTS_CERTIFICATE);
    } else if (transfer->sent) {
        bool may_need_tls = transfer->is_plain_gateway && transfer->new_connection &&
                            transfer->status == 0;
        fail(transfer, CONCLAVE_UNREACHABLE,
             may_need_tls
                 ? "the server closed the connection without an answer; it may need https://"
                 : "the connection was closed before the answer ended");
    } else if (proxy_status >= 300) {
        fail_by_proxy(transfer, proxy_status);
    } else if (code == CURLE_PEER_FAILED_VERIFICATION) {
        fail_by_certificate(transfer, reason);
    } else if (code == CURLE_SSL_CONNECT_ERROR && strstr(reason, "wrong version number") != NULL) {
        fail(transfer, CONCLAVE_CONFIG, "the server does not use TLS: check the port and https://");
    } else {
        fail(transfer, code == CURLE_SSL_CACERT_BADFILE ? CONCLAVE_CONFIG : CONCLAVE_UNREACHABLE,
             reason);
    }
}

/* --- Transfers --- */

/* Is called just before libcurl sends the request. If a reused connection closes without an answer,
 * libcurl sends the request again by itself. That is refused here, because the caller must learn
 * that the first copy may have taken effect. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl's signature */
static int before_sending(void *context, char *server_ip, char *own_ip, int server_port,
                          int own_port)
{
    struct client_transfer *transfer = context;
    (void)own_ip, (void)server_port, (void)own_port;
    if (transfer->sent) {
        return CURL_PREREQFUNC_ABORT;
    }
    transfer->sent = true;
    transfer->sent_ms = client_now_ms();
    transfer->code = CONCLAVE_OK; /* another address may have failed */
    transfer->cause = NULL;
    snprintf(transfer->peer, sizeof transfer->peer, "%s", server_ip);
    return CURL_PREREQFUNC_OK;
}

/* Opens a socket that other programs do not inherit. If the filter refuses the address, libcurl
 * goes on with the next one. */
static curl_socket_t open_socket(void *context, curlsocktype purpose, struct curl_sockaddr *address)
{
    struct client_transfer *transfer = context;
    char ip[IP_TEXT_BYTES];
    (void)purpose;
    if (!ip_filter_admits(transfer->filter, ip_text(&address->addr, ip))) {
        transfer->has_skipped = true;
        return CURL_SOCKET_BAD;
    }
    transfer->new_connection = true;
    memcpy(transfer->peer, ip, sizeof ip);
    return portable_socket(address->family, SOCK_STREAM, false);
}

/* Notes the empty line after the header, because libcurl also accepts an answer that is cut off
 * before this line. */
static size_t check_header(char *line, size_t size, size_t count, void *context)
{
    struct client_transfer *transfer = context;
    size_t bytes = size * count;
    transfer->heard_ms = client_now_ms();
    if (bytes >= 5 && memcmp(line, "HTTP/", 5) == 0) {
        transfer->header_complete = false; /* a new header begins, also after "100 Continue" */
    } else if (bytes > 0 && (line[0] == '\r' || line[0] == '\n')) {
        transfer->header_complete = true;
    }
    return bytes;
}

static size_t keep_body(char *data, size_t size, size_t count, void *context)
{
    struct client_transfer *transfer = context;
    struct buffer *buffer = &transfer->body;
    transfer->heard_ms = client_now_ms();
    buffer_append(buffer, data, size * count);
    return buffer->status == CONCLAVE_OK ? size * count : 0; /* 0 ends the transfer */
}

/* Returns false if there is no memory. */
static bool add_header(struct client_transfer *transfer, const char *header)
{
    struct curl_slist *longer = libcurl.curl_slist_append(transfer->headers, header);
    transfer->headers = longer != NULL ? longer : transfer->headers;
    return longer != NULL;
}

#define SET(option_, value_) \
    code = code == CURLE_OK ? libcurl.curl_easy_setopt(handle, (option_), (value_)) : code
#define BLOB(buffer_, flags_) (&(struct curl_blob){(buffer_).data, (buffer_).size, (flags_)})

static CURLcode set_trust(CURL *handle, const struct client_http_trust *trust)
{
    CURLcode code = CURLE_OK;
    const char *system_file = chain_system_file();
    if (trust != NULL && trust->ca.size > 0) {
        SET(CURLOPT_CAINFO_BLOB, BLOB(trust->ca, CURL_BLOB_COPY)); /* pins can change meanwhile */
        SET(CURLOPT_CAINFO, (char *)NULL);
        /* This fails if the TLS library has no directory of certificates to turn off. */
        (void)libcurl.curl_easy_setopt(handle, CURLOPT_CAPATH, (char *)NULL);
    } else if (system_file != NULL) {
        SET(CURLOPT_CAINFO, system_file);
    }
    if (bundle_system_cas() != NULL) {
        SET(CURLOPT_PROXY_CAINFO, bundle_system_cas());
    }
    if (trust != NULL && trust->certificate.size > 0) {
        SET(CURLOPT_SSLCERT_BLOB, BLOB(trust->certificate, CURL_BLOB_NOCOPY));
        SET(CURLOPT_SSLKEY_BLOB, BLOB(trust->key, CURL_BLOB_NOCOPY));
    }
    SET(CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
    return code;
}

static CURLcode set_options(struct client_transfer *transfer,
                            const struct client_http_request *request)
{
    CURL *handle = transfer->handle;
    CURLcode code = set_trust(handle, request->trust);
    if (request->trusts_anybody) {
        SET(CURLOPT_SSL_VERIFYPEER, 0L);
        SET(CURLOPT_SSL_VERIFYHOST, 0L);
    }
    SET(CURLOPT_URL, request->url);
    SET(CURLOPT_PROTOCOLS_STR, "http,https");
    SET(CURLOPT_TIMEOUT_MS, (long)request->timeout_ms);
    if (request->is_plain_gateway) {
        SET(CURLOPT_PROXY, ""); /* a proxy would carry tokens off this machine in the clear */
    }
    /* With HTTP/2, a timeout would end only the request, and leave a dead connection in use. */
    SET(CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    SET(CURLOPT_USERAGENT, version_user_agent);
    SET(CURLOPT_HTTPHEADER, transfer->headers);
    SET(CURLOPT_NOSIGNAL, 1L);
    SET(CURLOPT_QUICK_EXIT, 1L); /* a timeout does not wait for the thread that resolves a name */
    SET(CURLOPT_ERRORBUFFER, transfer->error);
    SET(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    SET(CURLOPT_OPENSOCKETFUNCTION, open_socket);
    SET(CURLOPT_OPENSOCKETDATA, transfer);
    SET(CURLOPT_PREREQFUNCTION, before_sending);
    SET(CURLOPT_PREREQDATA, transfer);
    SET(CURLOPT_HEADERFUNCTION, check_header);
    SET(CURLOPT_HEADERDATA, transfer);
    SET(CURLOPT_WRITEFUNCTION, keep_body);
    SET(CURLOPT_WRITEDATA, transfer);
    if (request->body.data != NULL) {
        SET(CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body.size);
        SET(CURLOPT_COPYPOSTFIELDS, (const char *)request->body.data);
        SET(CURLOPT_CUSTOMREQUEST, request->is_put ? "PUT" : NULL);
    }
    return code;
}

/* Frees libcurl's part of a transfer. If the answer is incomplete, its connection closes. */
static void stop(struct client_http *http, struct client_transfer *transfer)
{
    if (transfer->running) {
        (void)libcurl.curl_multi_remove_handle(http->multi, transfer->handle);
    }
    libcurl.curl_easy_cleanup(transfer->handle);
    libcurl.curl_slist_free_all(transfer->headers);
    transfer->handle = transfer->headers = NULL;
    transfer->running = false;
}

void client_http_start(struct client_http *http, struct client_transfer *transfer,
                       const struct client_http_request *request)
{
    ASSERT(transfer == &http->request || transfer == &http->stream);
    ASSERT(request->timeout_ms <= INT32_MAX); /* libcurl's limit */
    stop(http, transfer);
    buffer_close(&transfer->body);
    *transfer = (struct client_transfer){.has_own_ca = request->trust != NULL &&
                                                       request->trust->ca.size > 0,
                                         .is_plain_gateway = request->is_plain_gateway,
                                         .filter = request->filter,
                                         .heard_ms = client_now_ms()};
    transfer->ca_version = request->trust == NULL ? 0 : request->trust->ca_version;
    buffer_init(&transfer->body, request->answer_bytes_max);
    bool added = add_header(transfer, "Expect:"); /* saves a round trip for large bodies */
    for (const char *const *header = request->headers; added && header != NULL && *header != NULL;
         header++) {
        added = add_header(transfer, *header);
    }
    transfer->handle = libcurl.curl_easy_init();
    http->multi = http->multi != NULL ? http->multi : libcurl.curl_multi_init();
    CURLcode code = added && transfer->handle != NULL && http->multi != NULL
                        ? set_options(transfer, request)
                        : CURLE_OUT_OF_MEMORY;
    if (code == CURLE_OK &&
        libcurl.curl_multi_add_handle(http->multi, transfer->handle) != CURLM_OK) {
        code = CURLE_OUT_OF_MEMORY;
    }
    transfer->running = code == CURLE_OK;
    if (!transfer->running) {
        fail(transfer, code == CURLE_OUT_OF_MEMORY ? CONCLAVE_NO_MEMORY : CONCLAVE_CONFIG,
             libcurl.curl_easy_strerror(code));
        stop(http, transfer);
    }
}

static const char *header_value(const struct client_transfer *transfer, const char *name)
{
    struct curl_header *header;
    return libcurl.curl_easy_header(transfer->handle, name, 0, CURLH_HEADER, -1, &header) ==
                   CURLHE_OK
               ? header->value
               : "";
}

static uint64_t retry_after_ms(CURL *handle)
{
    /* libcurl converts a date to seconds from now, which are negative if the date has passed. */
    curl_off_t seconds = 0;
    if (libcurl.curl_easy_getinfo(handle, CURLINFO_RETRY_AFTER, &seconds) != CURLE_OK ||
        seconds <= 0) {
        return 0;
    }
    return (uint64_t)seconds < CLIENT_HTTP_RETRY_AFTER_MAX_MS / 1000
               ? (uint64_t)seconds * 1000
               : CLIENT_HTTP_RETRY_AFTER_MAX_MS;
}

/* Reads the header of the answer, once it is complete. */
static void read_header(struct client_transfer *transfer)
{
    long status = 0;
    if (!transfer->running || !transfer->header_complete || transfer->status != 0 ||
        libcurl.curl_easy_getinfo(transfer->handle, CURLINFO_RESPONSE_CODE, &status) != CURLE_OK ||
        status < 200) {
        return;
    }
    transfer->status = (unsigned)status;
    transfer->retry_after_ms = retry_after_ms(transfer->handle);
    transfer->has_index =
        decimal_parse_u64(header_value(transfer, "Conclave-Index"), &transfer->index);
    snprintf(transfer->cluster, sizeof transfer->cluster, "%s",
             header_value(transfer, "Conclave-Cluster"));
    const char *type = header_value(transfer, "Content-Type");
    size_t size = strcspn(type, "; ");
    for (size_t i = 0; i < size && i + 1 < sizeof transfer->type; i++) {
        transfer->type[i] = (char)tolower((unsigned char)type[i]);
    }
}

/* Returns true if a transfer that has failed before sending should try other addresses. libcurl
 * does so by itself only if TCP does not connect. */
static bool has_next_address(struct client_transfer *transfer, bool has_connected)
{
    struct ip_filter *filter = transfer->filter;
    if (filter == NULL || filter->mode != IP_FILTER_AVOID || transfer->sent) {
        return false;
    }
    if (has_connected && ip_filter_add(filter, transfer->peer)) {
        return true;
    }
    filter->count = 0; /* the other addresses are no better than the avoided ones */
    return transfer->has_skipped && transfer->code == CONCLAVE_OK;
}

static bool restart(struct client_http *http, struct client_transfer *transfer)
{
    transfer->has_skipped = false;
    transfer->peer[0] = '\0';
    return libcurl.curl_multi_remove_handle(http->multi, transfer->handle) == CURLM_OK &&
           libcurl.curl_multi_add_handle(http->multi, transfer->handle) == CURLM_OK;
}

static void finish(struct client_http *http, struct client_transfer *transfer, CURLcode code)
{
    bool has_connected = transfer->peer[0] != '\0' && code != CURLE_COULDNT_CONNECT;
    if (has_connected && (code != CURLE_OK || transfer->status == 0)) {
        explain(transfer, code);
    }
    if (has_next_address(transfer, has_connected) && restart(http, transfer)) {
        return;
    }
    /* The failure of an address that has connected says more than a refusal of the next one. */
    if (transfer->code == CONCLAVE_OK && (code != CURLE_OK || transfer->status == 0)) {
        explain(transfer, code);
    }
    stop(http, transfer);
}

/* Ends all transfers, after an error of libcurl that concerns none in particular. */
static void abandon(struct client_http *http)
{
    struct client_transfer *const transfers[] = {&http->request, &http->stream};
    for (size_t i = 0; i < 2; i++) {
        if (transfers[i]->running) {
            fail(transfers[i], CONCLAVE_UNREACHABLE, "libcurl cannot wait for the connection");
            stop(http, transfers[i]);
        }
    }
}

bool client_http_wait(struct client_http *http, int interrupt, uint64_t deadline_ms)
{
    ASSERT(http->multi != NULL);
    struct curl_waitfd wanted = {.fd = interrupt, .events = CURL_WAIT_POLLIN};
    uint64_t now_ms = client_now_ms();
    uint64_t left_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 0;
    int count;
    if (libcurl.curl_multi_poll(http->multi, &wanted, interrupt < 0 ? 0 : 1,
                                left_ms > INT32_MAX ? INT32_MAX : (int)left_ms, NULL) != CURLM_OK ||
        libcurl.curl_multi_perform(http->multi, &count) != CURLM_OK) {
        abandon(http);
    }
    read_header(&http->request);
    read_header(&http->stream);
    for (const CURLMsg *message;
         (message = libcurl.curl_multi_info_read(http->multi, &count)) != NULL;) {
        finish(http, message->easy_handle == http->request.handle ? &http->request : &http->stream,
               message->data.result);
    }
    return wanted.revents == 0 && client_now_ms() < deadline_ms;
}

void client_http_close(struct client_http *http)
{
    stop(http, &http->request);
    stop(http, &http->stream);
    if (http->multi != NULL) {
        (void)libcurl.curl_multi_cleanup(http->multi);
    }
    buffer_close(&http->request.body);
    buffer_close(&http->stream.body);
    *http = (struct client_http){.multi = NULL};
}

#else /* No URL is accepted, so the other functions are never called. */

enum conclave_code client_http_parse(struct client_http_server *server, const char *url,
                                     const char **problem)
{
    ASSERT(server != NULL && url != NULL);
    *problem = libcurl_start();
    return CONCLAVE_CONFIG;
}

void client_http_start(struct client_http *http, struct client_transfer *transfer,
                       const struct client_http_request *request)
{
    (void)http, (void)transfer, (void)request;
    ASSERT(HAVE_LIBCURL);
}

bool client_http_wait(struct client_http *http, int interrupt, uint64_t deadline_ms)
{
    (void)http, (void)interrupt, (void)deadline_ms;
    ASSERT(HAVE_LIBCURL);
    return false;
}

void client_http_close(struct client_http *http)
{
    (void)http;
    ASSERT(HAVE_LIBCURL);
}
#endif
