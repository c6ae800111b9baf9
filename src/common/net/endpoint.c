/* See endpoint.h. */
#include "common/net/endpoint.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DIGITS      "0123456789"
#define LABEL_BYTES DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-"

/* Returns true for a host name as in RFC 1123, section 2.1, with or without a final dot. Texts such
 * as "10.1" and "0x7f000001" are refused, because getaddrinfo would read them as IP addresses. */
static bool is_name(const char *host)
{
    struct in_addr number;
    bool numeric = true;
    for (const char *label = host; *label != '\0';) {
        size_t size = strspn(label, LABEL_BYTES);
        if (size == 0 || label[0] == '-' || label[size - 1] == '-') {
            return false;
        }
        numeric = strspn(label, DIGITS) == size;
        label += size + (label[size] == '.');
    }
    return !numeric && inet_aton(host, &number) == 0;
}

static enum conclave_code parse_ip(const char *text, struct net_endpoint *endpoint,
                                   struct codec_error *error)
{
    union net_address *address = &endpoint->address;
    TRY(net_address_parse(text, false, address, error));
    bool four = address->any.sa_family == AF_INET;
    const void *ip = four ? (const void *)&address->v4.sin_addr : &address->v6.sin6_addr;
    const char *written =
        inet_ntop(address->any.sa_family, ip, endpoint->host, sizeof endpoint->host);
    ASSERT(written != NULL);
    endpoint->kind = NET_HOST_IP;
    endpoint->port = ntohs(four ? address->v4.sin_port : address->v6.sin6_port);
    return CONCLAVE_OK;
}

enum conclave_code net_endpoint_parse(const char *text, struct net_endpoint *endpoint,
                                      struct codec_error *error)
{
    ASSERT(text != NULL && endpoint != NULL && error != NULL);
    *endpoint = (struct net_endpoint){.kind = NET_HOST_NAME};
    if (strlen(text) > LIMIT_ADDRESS_BYTES) {
        codec_error_set(error,
                        "an address has at most %u bytes with its port, and this one has %zu: use "
                        "a shorter host name",
                        LIMIT_ADDRESS_BYTES, strlen(text));
        return CONCLAVE_BAD_VALUE;
    }
    size_t host_size = strcspn(text, ":");
    const char *port = text + host_size + (text[host_size] == ':');
    memcpy(endpoint->host, text, host_size);
    if (strspn(text, DIGITS ".") == host_size || text[0] == '[' || strchr(port, ':') != NULL) {
        return parse_ip(text, endpoint, error);
    }
    if (!is_name(endpoint->host)) {
        codec_error_set(error, "\"%s\" has neither an IP address nor a valid host name", text);
        return CONCLAVE_BAD_VALUE;
    }
    if (!net_port_parse(port, &endpoint->port) || endpoint->port == 0) {
        codec_error_set(error, "\"%s\" needs a port from 1 to 65535: an address is HOST:PORT",
                        text);
        return CONCLAVE_BAD_VALUE;
    }
    if (strcasecmp(endpoint->host, "localhost") == 0) {
        endpoint->kind = NET_HOST_LOCALHOST;
    } else if (strcmp(endpoint->host, "auto") == 0) {
        endpoint->kind = NET_HOST_AUTO;
    }
    return CONCLAVE_OK;
}

bool net_endpoint_is_valid(const char *text)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    return net_endpoint_parse(text, &endpoint, &why) == CONCLAVE_OK;
}

bool net_endpoint_is_loopback(const struct net_endpoint *endpoint)
{
    ASSERT(endpoint != NULL);
    return endpoint->kind == NET_HOST_LOCALHOST ||
           (endpoint->kind == NET_HOST_IP && net_address_is_loopback(&endpoint->address));
}

bool net_endpoint_is_wildcard(const struct net_endpoint *endpoint)
{
    ASSERT(endpoint != NULL);
    return strcmp(endpoint->host, "0.0.0.0") == 0 || strcmp(endpoint->host, "::") == 0;
}

enum conclave_code net_endpoint_check(const char *text, bool tls, struct net_endpoint *endpoint,
                                      struct codec_error *error)
{
    TRY(net_endpoint_parse(text, endpoint, error));
    if (tls || net_endpoint_is_loopback(endpoint)) {
        return CONCLAVE_OK;
    }
    return net_address_refuse_unencrypted(text, error);
}
