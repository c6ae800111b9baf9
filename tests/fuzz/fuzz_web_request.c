/* Fuzzes the parsers in tools/conclave-web/server/http: targets, queries, Host headers, addresses,
 * X-Forwarded-For and Accept-Encoding. Checks that libevent interprets accepted text in the same
 * way.
 *
 * fuzz: -max_len=256
 */
#include <event2/buffer.h>
#include <event2/http.h>
#include <event2/keyvalq_struct.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "fuzz/harness.h"
#include "server/http/address.h"
#include "server/http/check.h"
#include "server/http/coding.h"
#include "server/http/query.h"

static struct http_network proxies[2];

void fuzz_open(void)
{
    bool parsed = http_network_parse("10.0.0.0/8", 10, &proxies[0]) &&
                  http_network_parse("fd00::/8", 8, &proxies[1]);
    ASSERT(parsed);
}

/* Returns a copy that ends with a zero byte. */
static char *text_of(struct slice piece)
{
    char *text = malloc(piece.size + 1);
    ASSERT(text != NULL);
    if (piece.size > 0) {
        memcpy(text, piece.data, piece.size);
    }
    text[piece.size] = '\0';
    return text;
}

/* Checks that an accepted target has no host, and that its decoded path contains neither a zero
 * byte nor a parent folder. */
static void run_target(const char *target)
{
    if (check_target(target) != NULL) {
        return;
    }
    struct evhttp_uri *uri = evhttp_uri_parse_with_flags(target, EVHTTP_URI_NONCONFORMANT);
    ASSERT(uri != NULL && evhttp_uri_get_host(uri) == NULL && evhttp_uri_get_scheme(uri) == NULL);
    size_t size;
    char *path = evhttp_uridecode(evhttp_uri_get_path(uri), 0, &size);
    ASSERT(path != NULL && strlen(path) == size && path[0] == '/');
    size_t end = strlen(path);
    ASSERT(end < 3 || strcmp(path + end - 3, "/..") != 0);
    free(path);
    evhttp_uri_free(uri);
}

/* Checks that libevent finds an allowed host in a URL that contains an accepted Host header. */
static void run_host(const char *host)
{
    static const char *const hosts[] = {"a.example", "[::1]", NULL};
    char url[512];
    if (!check_host(host, hosts, false)) {
        return;
    }
    int size = snprintf(url, sizeof url, "http://%s/", host);
    struct evhttp_uri *uri = (size_t)size < sizeof url ? evhttp_uri_parse(url) : NULL;
    if (uri != NULL) { /* otherwise the port is too large */
        const char *name = evhttp_uri_get_host(uri);
        ASSERT(strcasecmp(name, hosts[0]) == 0 || strcmp(name, hosts[1]) == 0);
        evhttp_uri_free(uri);
    }
}

static void run_address(struct slice text)
{
    struct http_address address;
    struct http_address again;
    char written[HTTP_ADDRESS_TEXT_BYTES];
    if (text.size > 0 && http_address_parse((const char *)text.data, text.size, &address)) {
        http_address_write(&address, written);
        bool parsed = http_address_parse(written, strlen(written), &again);
        ASSERT(parsed && memcmp(&address, &again, sizeof again) == 0);
    }
}

/* Checks that the client that is found in X-Forwarded-For is the sender, or else not a trusted
 * proxy. */
static void run_forwarded(const char *forwarded)
{
    const struct http_address sender = proxies[0].address;
    struct http_address client = sender;
    http_address_forwarded(forwarded, proxies, 2, &client);
    ASSERT(memcmp(&client, &sender, sizeof sender) == 0 || !http_network_has(proxies, 2, &client));
}

/* Checks that a query has the same parameters as for libevent, if libevent can parse it. */
static void run_query(const char *query)
{
    struct query_parameter *first;
    struct evkeyvalq expected;
    struct scope scope = {0};
    bool parsed = query_parse(&scope, query, &first);
    ASSERT(parsed);
    if (evhttp_parse_query_str(query, &expected) == 0) {
        const struct query_parameter *ours = first;
        for (const struct evkeyval *theirs = expected.tqh_first; theirs != NULL;
             theirs = theirs->next.tqe_next) {
            ASSERT(ours != NULL && strcmp(ours->name, theirs->key) == 0 &&
                   strcmp(ours->value, theirs->value) == 0);
            ours = ours->next;
        }
        ASSERT(ours == NULL);
        evhttp_clear_headers(&expected);
    }
    scope_clear(&scope);
}

/* Checks that only a client that names gzip or every coding gets gzip. */
static void run_codings(const char *accepted)
{
    struct coding_weights weights = {0};
    coding_read(&weights, accepted);
    ASSERT(coding_choose(&weights, false) != CODING_GZIP);
    ASSERT(coding_choose(&weights, true) != CODING_GZIP || strcasestr(accepted, "gzip") != NULL ||
           strchr(accepted, '*') != NULL);
}

void fuzz_run(struct slice input)
{
    char *text = text_of(input);
    run_target(text);
    run_query(text);
    run_codings(text);
    run_host(text);
    run_address(input);
    run_forwarded(text);
    free(text);
}

void fuzz_seeds(void)
{
    fuzz_seed_text("target", "/api/v1/polls/a%2Fb?after=12&x=%20");
    fuzz_seed_text("parent", "/a/%2e%2E/../b");
    fuzz_seed_text("query", "state=a+b%2B&newest&&x=");
    fuzz_seed_text("codings", "br, gzip ; q=0.5, identity;q=1.000, *;q=0");
    fuzz_seed_text("host", "a.example:8443");
    fuzz_seed_text("host6", "[::1]:443");
    fuzz_seed_text("address", "192.0.2.1:5000");
    fuzz_seed_text("forwarded", "unknown, 192.0.2.1, 10.0.0.7, [fd00::1]:80");
}
