/* Reaches each address of an endpoint's name in turn, to compare their answers. It is not part of
 * the public interface. A proxy hides the addresses of a gateway. */
#ifndef CLIENT_EACH_ADDRESS_H
#define CLIENT_EACH_ADDRESS_H

#include <conclave/client.h>

#include "client/library/ip_filter.h"
#include "common/base/assert.h"
#include "common/base/slice.h"

/* Sends a query without params to the first endpoint of a new client, at an address that `asked`
 * does not list, and adds that address. If `asked` does not grow, no address was left. Its mode is
 * IP_FILTER_EXCLUDE. The client owns `answer`, and must not be used again. Fails like
 * conclave_ask. */
enum conclave_code client_ask_next_address(struct conclave_client *client, struct ip_filter *asked,
                                           const char *method, struct slice *answer) MUST_USE;

/* Makes the next calls begin at this endpoint, and use the `avoided` addresses last. */
void client_prefer(struct conclave_client *client, size_t endpoint,
                   const struct ip_filter *avoided);

#endif
