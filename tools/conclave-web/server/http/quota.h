/* Limits for each client address: open connections, and requests a second.
 *
 * The counters are in a table of fixed size. A keyed hash of the address selects the entry.
 * Addresses with the same entry share its limits. That is rare, and nobody can cause it without the
 * key. So a flood from many addresses neither allocates memory nor makes a lookup slower. The hash
 * of an IPv6 address covers only its network of 64 bits, because a client can choose the rest.
 */
#ifndef WEB_HTTP_QUOTA_H
#define WEB_HTTP_QUOTA_H

#include "common/base/rate.h"
#include "server/http/address.h"

#define QUOTA_ENTRIES 16384u

struct quota_entry {
    struct rate_bucket requests, assets;
    unsigned connections;
};

struct quota {
    struct rate_limit requests; /* the rate limit for each address */
    unsigned connections_max;   /* for each address; 0: no limit */
    uint8_t key[16];
    struct quota_entry entries[QUOTA_ENTRIES];
};

/* Allocates the table with the counters of all client addresses. Returns NULL if there is no
 * memory. */
struct quota *quota_open(unsigned connections_max, const struct rate_limit *requests) MUST_USE;
void quota_close(struct quota *quota);

struct quota_entry *quota_find(struct quota *quota, const struct http_address *address);

/* Counts a connection. Returns false, without counting it, if the address has too many. */
bool quota_connect(const struct quota *quota, struct quota_entry *entry) MUST_USE;
void quota_disconnect(struct quota_entry *entry);

/* Counts a request. Returns false if the address sends too many. The assets of the pages have a
 * larger allowance of their own, because a browser does not ask again for a script that was
 * refused. */
bool quota_request(const struct quota *quota, struct quota_entry *entry, bool is_asset,
                   uint64_t now_us) MUST_USE;

/* Counts `count` more requests, but at most the remaining allowance of the address, so that one
 * client cannot lock out others at the same address for long. */
void quota_charge(const struct quota *quota, struct quota_entry *entry, uint64_t now_us,
                  unsigned count);

/* Returns all but 1/`share` of a counted request to the address. */
void quota_discount(const struct quota *quota, struct quota_entry *entry, unsigned share);

#endif
