/* See own_address.h. */
#include "common/net/own_address.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <string.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "common/net/endpoint.h"

/* Addresses for documentation (RFC 5737, RFC 3849), which normally only a default route covers. */
static const char *const far_away[] = {"203.0.113.1:9", "[2001:db8::1]:9"};

/* An IPv6 link-local address is of no use to others without the name of an interface. An IPv4
 * address in the form of IPv6 could hide a loopback address. */
static bool is_usable(const union net_address *address)
{
    return address->any.sa_family == AF_INET ||
           (address->any.sa_family == AF_INET6 && !IN6_IS_ADDR_LINKLOCAL(&address->v6.sin6_addr) &&
            !IN6_IS_ADDR_V4MAPPED(&address->v6.sin6_addr));
}

/* Finds the source address of the route to `target`. Connecting a UDP socket selects that route,
 * and sends nothing. */
static bool find_route(const union net_address *target, union net_address *own)
{
    socklen_t size = sizeof *own;
    int file = portable_socket(target->any.sa_family, SOCK_DGRAM, true);
    if (file < 0) {
        return false;
    }
    bool found = connect(file, &target->any, net_address_size(target)) == 0 &&
                 getsockname(file, &own->any, &size) == 0;
    (void)close(file);
    return found && is_usable(own);
}

/* Does the same for HOST:PORT. Returns false for a host that needs a name server. */
static bool find_route_to_node(const char *address, union net_address *own)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    enum conclave_code code = net_endpoint_parse(address, &endpoint, &why);
    if (code == CONCLAVE_OK && endpoint.kind == NET_HOST_LOCALHOST) {
        code = net_endpoint_parse("127.0.0.1:9", &endpoint, &why);
    }
    return code == CONCLAVE_OK && endpoint.kind == NET_HOST_IP &&
           find_route(&endpoint.address, own);
}

static bool find_route_to_others(const char *const *others, size_t count, union net_address *own)
{
    bool all_loopback = count > 0;
    for (size_t i = 0; i < count; i++) {
        bool found = find_route_to_node(others[i], own);
        if (found && !net_address_is_loopback(own)) {
            return true;
        }
        all_loopback = all_loopback && found;
    }
    return all_loopback;
}

static bool find_default_route(union net_address *own)
{
    for (size_t i = 0; i < sizeof far_away / sizeof *far_away; i++) {
        union net_address target;
        struct codec_error why;
        enum conclave_code code = net_address_parse(far_away[i], false, &target, &why);
        ASSERT(code == CONCLAVE_OK);
        if (find_route(&target, own) && !net_address_is_loopback(own)) {
            return true;
        }
    }
    return false;
}

/* Counts the interfaces that have an address of `family`: 0, 1, or 2 for several. Sets `own` to the
 * first such address. */
static unsigned count_interfaces(const struct ifaddrs *all, int family, union net_address *own)
{
    const char *first = NULL;
    for (const struct ifaddrs *at = all; at != NULL; at = at->ifa_next) {
        union net_address address = {0};
        if (at->ifa_addr == NULL || at->ifa_addr->sa_family != family ||
            (at->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP) {
            continue;
        }
        memcpy(&address, at->ifa_addr, family == AF_INET ? sizeof address.v4 : sizeof address.v6);
        if (!is_usable(&address)) {
            continue;
        }
        if (first == NULL) {
            first = at->ifa_name;
            *own = address;
        } else if (strcmp(first, at->ifa_name) != 0) {
            return 2;
        }
    }
    return first != NULL;
}

static bool find_only_interface(union net_address *own, struct codec_error *error)
{
    struct ifaddrs *all;
    unsigned count = 0;
    if (getifaddrs(&all) == 0) {
        count = count_interfaces(all, AF_INET, own);
        count = count > 0 ? count : count_interfaces(all, AF_INET6, own);
        freeifaddrs(all);
    }
    if (count != 1) {
        codec_error_set(error, "cannot find this machine's address: it has no default route and %s",
                        count == 0 ? "no network interface with an address"
                                   : "several network interfaces");
    }
    return count == 1;
}

enum conclave_code net_own_address(const char *const *others, size_t count, uint16_t port,
                                   char text[LIMIT_ADDRESS_BYTES + 1], struct codec_error *error)
{
    ASSERT(text != NULL && error != NULL);
    union net_address own = {0};
    if (!find_route_to_others(others, count, &own) && !find_default_route(&own) &&
        !find_only_interface(&own, error)) {
        return CONCLAVE_NOT_FOUND;
    }
    net_address_set_port(&own, port);
    net_address_text(&own, text);
    return CONCLAVE_OK;
}
