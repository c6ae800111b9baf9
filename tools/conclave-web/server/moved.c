/* See moved.h. */
#include "server/moved.h"

#include <errno.h>
#include <event2/http.h>
#include <string.h>
#include <unistd.h>

#include "common/net/address.h"

/* Returns whether the internet cannot reach the address (RFC 1918, 6598 and 4193). */
static bool is_private(const union net_address *address)
{
    if (address->any.sa_family == AF_INET6) {
        return (address->v6.sin6_addr.s6_addr[0] & 0xfe) == 0xfc;
    }
    uint32_t ip = ntohl(address->v4.sin_addr.s_addr);
    return (ip & 0xff000000) == 0x0a000000 || (ip & 0xfff00000) == 0xac100000 ||
           (ip & 0xffff0000) == 0xc0a80000 || (ip & 0xffc00000) == 0x64400000;
}

static bool is_foreign(union net_address address)
{
    int probe = socket(address.any.sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (probe < 0) {
        return false;
    }
    net_address_set_port(&address, 0);
    bool is_refused = bind(probe, &address.any, net_address_size(&address)) != 0 &&
                      errno == EADDRNOTAVAIL;
    (void)close(probe);
    return is_refused;
}

static bool parse_ip(const char *text, union net_address *address)
{
    struct codec_error why;
    return net_address_parse(text, false, address, &why) == CONCLAVE_OK &&
           !net_address_is_loopback(address);
}

static const char *find_problem(struct answer cluster, const char *site_host)
{
    struct scope *scope = cluster.scope;
    const char *site = answer_text(cluster, "site");
    const char *client = answer_text(cluster, "nodes.0.2");
    union net_address named;
    union net_address node;
    if (!parse_ip(scope_format(scope, "%s:1", site_host), &named) || !parse_ip(client, &node)) {
        return "";
    }
    /* A container has neither address, and a router may forward a public one to a private one. */
    if (is_foreign(node) || named.any.sa_family != node.any.sa_family ||
        is_private(&named) != is_private(&node) || !is_foreign(named)) {
        return "";
    }
    const char *at = strstr(site, site_host);
    return scope_format(scope,
                        "this machine no longer has the address of the site: run `conclave cluster "
                        "describe --site %.*s%.*s%s`",
                        (int)(at - site), site, (int)(strrchr(client, ':') - client), client,
                        at + strlen(site_host));
}

const char *moved_site_problem(struct answer cluster)
{
    if (answer_count(cluster, "nodes") != 1 || answer_has(cluster, "proxies")) {
        return "";
    }
    struct evhttp_uri *uri = evhttp_uri_parse(answer_text(cluster, "site"));
    if (uri == NULL) {
        return "";
    }
    const char *host = evhttp_uri_get_host(uri);
    const char *problem = host == NULL ? "" : find_problem(cluster, host);
    evhttp_uri_free(uri);
    return problem;
}
