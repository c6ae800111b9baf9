/* The HTTP client, on libcurl. client/fetch/fetch.h is its blocking form. Transfers advance only
 * during client_http_wait, so a transfer can outlast a call with a short timeout. Connections stay
 * open for later requests.
 *
 * Certificates are verified, and redirects are not followed. The environment can name a proxy
 * (http_proxy, https_proxy, all_proxy, no_proxy), and a file of trusted certificates
 * (SSL_CERT_FILE). A request is sent at most once,
 * so `sent` tells reliably whether the server may have received it.
 *
 * With a filter in the mode IP_FILTER_AVOID, a failure before the request is sent, such as an
 * untrusted certificate, leads to the name's next address. If there is a proxy, filters apply to
 * the proxy's addresses. */
#ifndef CLIENT_HTTP_H
#define CLIENT_HTTP_H

#include "client/library/connection.h"

#define CLIENT_HTTP_URL_BYTES          2048u
#define CLIENT_HTTP_HOST_BYTES         256u
#define CLIENT_HTTP_TYPE_BYTES         48u
#define CLIENT_HTTP_RETRY_AFTER_MAX_MS (24ull * 3600u * 1000u)

#define CLIENT_HTTP_WANTS_CERTIFICATE                                                             \
    "a proxy before the gateway wants a client certificate, or refuses this one: use --cert and " \
    "--cert-key"

/* The contents of the TLS files of conclave_options. Each may be empty. */
struct client_http_trust {
    struct buffer ca, certificate, key;
    uint64_t ca_version; /* rises whenever `ca` changes */
};

struct client_http_server {
    char url[CLIENT_HTTP_URL_BYTES];   /* without a final "/"; may contain a password */
    char host[CLIENT_HTTP_HOST_BYTES]; /* as in a certificate: IPv6 has no brackets */
    bool is_plain;                     /* http:// */
    const struct client_http_trust *trust;
};

struct client_http_request {
    const char *url;
    const struct client_http_trust *trust; /* must outlast the transfer; NULL: the system's CAs */
    const char *const *headers;            /* each "Name: value", NULL after the last; NULL: none */
    struct slice body;        /* copied; if `body.data` is NULL, the request is a GET */
    bool is_put;              /* the body is sent by PUT instead of POST */
    bool is_plain_gateway;    /* the URL is that of a gateway, with http://. No proxy is used */
    bool trusts_anybody;      /* the server's certificate is not verified */
    struct ip_filter *filter; /* for a new connection; must outlast the transfer; NULL: none */
    size_t answer_bytes_max;
    uint64_t timeout_ms; /* for the whole transfer; 0: none */
};

struct client_transfer {
    bool running;
    bool sent;                /* the server may have received the request */
    bool new_connection;      /* the request did not use the connection of an earlier one */
    char peer[IP_TEXT_BYTES]; /* the address that was tried last; "": none */
    /* Set when an address, `distrusted_ip`, shows a certificate that is not trusted. The transfer
     * may go on at another. The caller may clear it. */
    bool has_distrusted;
    char distrusted_ip[IP_TEXT_BYTES];
    uint64_t ca_version;        /* of the trust with which the transfer began */
    uint64_t sent_ms, heard_ms; /* `heard_ms`: when the transfer began, or last received bytes */
    /* After the end: OK if the whole answer has arrived. Otherwise `why` has the reason as advice
     * about a gateway, `cause` has it in the words of libcurl, and this is UNREACHABLE, NO_MEMORY,
     * or one of the errors that a retry does not cure: UNAUTHORISED (by a certificate or a proxy)
     * and CONFIG. */
    enum conclave_code code;
    char why[CLIENT_WHY_BYTES];
    const char *cause;
    /* From the answer's header. `status` is 0 until that has arrived. */
    unsigned status;
    char type[CLIENT_HTTP_TYPE_BYTES]; /* in lower case, without parameters */
    uint64_t retry_after_ms;           /* Retry-After, but a day at most; 0: none */
    bool has_index;
    uint64_t index;                         /* Conclave-Index */
    char cluster[CLIENT_CLUSTER_HEX_BYTES]; /* Conclave-Cluster; "": none */
    struct buffer body;                     /* the bytes so far; the caller may remove them */

    /* Private to http.c. */
    bool has_own_ca, is_plain_gateway;
    struct ip_filter *filter;
    bool has_skipped; /* the filter has refused an address */
    void *handle, *headers;
    bool header_complete;
    char error[CLIENT_WHY_BYTES];
};

/* Zeros are a valid initial value. */
struct client_http {
    void *multi;
    struct client_transfer request, stream; /* they can run at the same time */
};

/* Returns the TLS files of a client (client.c). They are empty if no endpoint is a gateway. */
struct conclave_client;
const struct client_http_trust *client_gateway_trust(const struct conclave_client *client);

/* Checks a gateway's URL, and sets `server` except for `trust`. Errors are USAGE, CONFIG (libcurl
 * is missing) and NO_MEMORY, with a sentence in `problem`. */
enum conclave_code client_http_parse(struct client_http_server *server, const char *url,
                                     const char **problem) MUST_USE;

/* Starts a request on one of the transfers of `http`, and ends its earlier one. If the request
 * cannot start, the transfer ends at once with NO_MEMORY or CONFIG. */
void client_http_start(struct client_http *http, struct client_transfer *transfer,
                       const struct client_http_request *request);

/* Waits until a transfer can advance, and advances all. Returns false if the deadline has passed,
 * or if the descriptor `interrupt` is readable. Even then, transfers advance without waiting. */
bool client_http_wait(struct client_http *http, int interrupt, uint64_t deadline_ms) MUST_USE;

/* Ends the transfers, and closes all connections. */
void client_http_close(struct client_http *http);

#endif
