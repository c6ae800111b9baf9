/* See quota.h. */
#include "server/http/quota.h"

#include <sodium.h>
#include <string.h>

#include "common/base/memory.h"

#define IPV6_NETWORK_BYTES 8u
#define ASSETS_FACTOR      10u

struct quota *quota_open(unsigned connections_max, const struct rate_limit *requests)
{
    static_assert(sizeof((struct quota){0}.key) == crypto_shorthash_KEYBYTES, "the hash's key");
    struct quota *quota = memory_allocate_zeroed(1, sizeof *quota);
    if (quota != NULL) {
        quota->connections_max = connections_max;
        quota->requests = *requests;
        randombytes_buf(quota->key, sizeof quota->key);
    }
    return quota;
}

void quota_close(struct quota *quota)
{
    memory_free(quota);
}

struct quota_entry *quota_find(struct quota *quota, const struct http_address *address)
{
    static const uint8_t ipv4_prefix[12] = {[10] = 0xff, [11] = 0xff};
    bool ipv4 = memcmp(address->bytes, ipv4_prefix, sizeof ipv4_prefix) == 0;
    uint8_t hash[crypto_shorthash_BYTES];
    uint64_t number;
    (void)crypto_shorthash(hash, address->bytes, ipv4 ? sizeof address->bytes : IPV6_NETWORK_BYTES,
                           quota->key);
    memcpy(&number, hash, sizeof number);
    return &quota->entries[number % QUOTA_ENTRIES];
}

bool quota_connect(const struct quota *quota, struct quota_entry *entry)
{
    if (quota->connections_max > 0 && entry->connections >= quota->connections_max) {
        return false;
    }
    entry->connections++;
    return true;
}

void quota_disconnect(struct quota_entry *entry)
{
    ASSERT(entry->connections > 0);
    entry->connections--;
}

bool quota_request(const struct quota *quota, struct quota_entry *entry, bool is_asset,
                   uint64_t now_us)
{
    const struct rate_limit assets = {.per_second = quota->requests.per_second * ASSETS_FACTOR,
                                      .burst = quota->requests.burst * ASSETS_FACTOR};
    return is_asset ? rate_take(&entry->assets, &assets, now_us)
                    : rate_take(&entry->requests, &quota->requests, now_us);
}

void quota_charge(const struct quota *quota, struct quota_entry *entry, uint64_t now_us,
                  unsigned count)
{
    rate_charge_to_empty(&entry->requests, &quota->requests, now_us, count);
}

void quota_discount(const struct quota *quota, struct quota_entry *entry, unsigned share)
{
    ASSERT(share > 0);
    const struct rate_limit shares = {.per_second = quota->requests.per_second * share};
    rate_refund(&entry->requests, &shares, share - 1);
}
