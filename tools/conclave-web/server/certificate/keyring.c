/* See keyring.h. */
#include "server/certificate/keyring.h"

#include <openssl/x509v3.h>
#include <string.h>

#include "common/tls/self_signed.h"

#define ITEMS_MAX         (KEYRING_SELF_SIGNED_MAX + WEB_HOSTS_MAX)
#define SELF_SIGNED_BYTES 4096u /* so that a full keyring fits into a reply of the intercom */
/* How long after its end a self-signed certificate still endorses its successors. */
#define RETIRED_MS (SELF_SIGNED_DAYS * DAY_MS)

void keyring_close(struct keyring *ring)
{
    for (size_t i = 0; i < ring->self_signed_count; i++) {
        credential_free(ring->self_signed[i]);
    }
    for (size_t i = 0; i < ring->name_count; i++) {
        credential_free(ring->issued[i]);
    }
}

/* Returns false if there is no memory. */
static bool put(struct keyring *ring, struct credential **place, const struct credential *offer)
{
    struct credential *copy = credential_parse(buffer_slice(&offer->pem), offer->source);
    if (copy == NULL) {
        return false;
    }
    credential_free(*place);
    *place = copy;
    ring->changes++;
    return true;
}

/* --- Self-signed certificates --- */

static bool has_self_signed(const struct keyring *ring, struct slice pem)
{
    for (size_t i = 0; i < ring->self_signed_count; i++) {
        if (credential_has_pem(ring->self_signed[i], pem)) {
            return true;
        }
    }
    return false;
}

/* Returns true if a gateway could have made the certificate for one of the site's names. */
static bool is_plausible(const struct keyring *ring, const struct credential *offer)
{
    X509 *x509 = sk_X509_value(offer->chain, 0);
    bool covers = false;
    for (size_t i = 0; i < ring->name_count && !covers; i++) {
        covers = chain_covers(offer->chain, ring->names[i]);
    }
    return covers && offer->pem.size <= SELF_SIGNED_BYTES && X509_self_signed(x509, 1) == 1 &&
           X509_check_ca(x509) == 0 &&
           chain_is_trusted(offer->chain, offer->chain, offer->begins_ms);
}

/* In a full keyring only an own certificate takes the place of another, so that no other host can
 * push out the keys that members have pinned. */
static void offer_self_signed(struct keyring *ring, const struct credential *offer, bool is_own,
                              uint64_t now_ms)
{
    if (offer->ends_ms + RETIRED_MS < now_ms || has_self_signed(ring, buffer_slice(&offer->pem)) ||
        (!is_own && !is_plausible(ring, offer))) {
        return;
    }
    if (ring->self_signed_count < KEYRING_SELF_SIGNED_MAX) {
        ring->self_signed_count += put(ring, &ring->self_signed[ring->self_signed_count], offer);
    } else if (is_own) {
        size_t first = 0;
        for (size_t i = 1; i < ring->self_signed_count; i++) {
            first = ring->self_signed[i]->ends_ms < ring->self_signed[first]->ends_ms ? i : first;
        }
        (void)put(ring, &ring->self_signed[first], offer);
    }
}

const struct credential *keyring_self_signed(const struct keyring *ring, const char *const *hosts,
                                             uint64_t now_ms)
{
    const struct credential *oldest = NULL;
    for (size_t i = 0; i < ring->self_signed_count; i++) {
        const struct credential *each = ring->self_signed[i];
        bool fits = each->begins_ms <= now_ms &&
                    each->ends_ms > now_ms + SELF_SIGNED_RENEW_DAYS * DAY_MS &&
                    (oldest == NULL || credential_is_newer(oldest, each));
        for (const char *const *host = hosts; fits && *host != NULL; host++) {
            fits = chain_covers(each->chain, *host);
        }
        oldest = fits ? each : oldest;
    }
    return oldest;
}

/* --- Issued certificates --- */

bool keyring_is_wanted(const struct keyring *ring, const struct credential *credential)
{
    return credential != NULL && ring->source != NULL &&
           strcmp(credential->source, ring->source) == 0;
}

/* Returns true if another host's offer, which no CA of the system vouches for, is no worse than the
 * valid certificate `held`. */
static bool is_as_good(const struct keyring *ring, const struct credential *offer,
                       const struct credential *held, uint64_t now_ms)
{
    bool changes_server = keyring_is_wanted(ring, offer) && !keyring_is_wanted(ring, held);
    bool has_issuer = sk_X509_num(held->chain) > 1;
    return !chain_is_trusted(held->chain, NULL, now_ms) &&
           (changes_server || !has_issuer || chain_is_trusted(offer->chain, held->chain, now_ms));
}

static bool replaces(const struct keyring *ring, const struct credential *offer,
                     const struct credential *held, bool is_own, uint64_t now_ms)
{
    bool is_wanted = keyring_is_wanted(ring, offer);
    bool is_public = chain_is_trusted(offer->chain, NULL, now_ms);
    bool is_needed = held == NULL || held->ends_ms <= now_ms;
    if (!is_own && !is_public &&
        ((is_wanted && ring->is_public) || !chain_is_trusted(offer->chain, offer->chain, now_ms) ||
         (!is_needed && !is_as_good(ring, offer, held, now_ms)))) {
        return false;
    }
    if (is_needed) {
        return held == NULL || offer->ends_ms > held->ends_ms;
    }
    if (is_wanted != keyring_is_wanted(ring, held)) {
        return is_wanted && offer->ends_ms > now_ms;
    }
    return credential_is_newer(offer, held) ||
           (is_public && !chain_is_trusted(held->chain, NULL, now_ms));
}

const struct credential *keyring_issued(const struct keyring *ring, size_t name, uint64_t now_ms)
{
    ASSERT(name < ring->name_count);
    const struct credential *held = ring->issued[name];
    bool is_over = held != NULL && held->ends_ms <= now_ms && ring->source == NULL &&
                   strcmp(held->source, CREDENTIAL_FILES) != 0;
    return is_over ? NULL : held;
}

/* --- Offers --- */

void keyring_offer(struct keyring *ring, const struct credential *offer, bool is_own,
                   uint64_t now_ms)
{
    if (offer == NULL) {
        return;
    }
    if (strcmp(offer->source, CREDENTIAL_SELF_SIGNED) == 0) {
        offer_self_signed(ring, offer, is_own, now_ms);
        return;
    }
    for (size_t i = 0; i < ring->name_count; i++) {
        if (!credential_has_pem(ring->issued[i], buffer_slice(&offer->pem)) &&
            chain_covers(offer->chain, ring->names[i]) &&
            replaces(ring, offer, ring->issued[i], is_own, now_ms)) {
            (void)put(ring, &ring->issued[i], offer);
        }
    }
}

json_t *keyring_to_json(const struct keyring *ring)
{
    json_t *items = json_array();
    for (size_t i = 0; i < ring->name_count + ring->self_signed_count; i++) {
        const struct credential *each =
            i < ring->name_count ? ring->issued[i] : ring->self_signed[i - ring->name_count];
        if (each != NULL &&
            json_array_append_new(items, json_pack("{s:s, s:s%}", "source", each->source, "pem",
                                                   each->pem.data, each->pem.size)) != 0) {
            json_decref(items);
            return NULL;
        }
    }
    return items;
}

void keyring_merge(struct keyring *ring, const json_t *items, bool is_own, uint64_t now_ms)
{
    for (size_t i = 0; i < json_array_size(items) && i < ITEMS_MAX; i++) {
        const char *source, *pem;
        if (json_unpack(json_array_get(items, i), "{s:s, s:s}", "source", &source, "pem", &pem) ==
                0 &&
            strlen(source) < CREDENTIAL_SOURCE_BYTES &&
            !has_self_signed(ring, slice_of_text(pem))) {
            struct credential *offer = credential_parse(slice_of_text(pem), source);
            keyring_offer(ring, offer, is_own, now_ms);
            credential_free(offer);
        }
    }
}
