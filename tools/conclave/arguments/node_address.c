/* See node_address.h. */
#include "arguments/node_address.h"

#include <arpa/inet.h>

#include "client/library/address.h"

int node_address_check(struct cli *cli, const char *what, const char *text, bool *loopback)
{
    struct client_address address;
    struct in_addr four;
    struct in6_addr six;
    if (client_address_parse(&address, text) != CONCLAVE_OK) {
        return cli_usage(cli, "%s: %s is not an address such as 127.0.0.1:7101", what, text);
    }
    bool is_four = inet_pton(AF_INET, address.host, &four) == 1;
    bool is_six = inet_pton(AF_INET6, address.host, &six) == 1;
    if (!is_four && !is_six) {
        return cli_usage(cli,
                         "%s: %s is not an IP address with a port: host names are not allowed here",
                         what, text);
    }
    if ((is_four && four.s_addr == 0) || (is_six && IN6_IS_ADDR_UNSPECIFIED(&six))) {
        return cli_usage(cli,
                         "%s: other nodes cannot connect to %s: give the address that they use "
                         "(listen_peer in the node's configuration may differ)",
                         what, text);
    }
    *loopback = is_four ? ntohl(four.s_addr) >> 24 == 127 : IN6_IS_ADDR_LOOPBACK(&six);
    return 0;
}
