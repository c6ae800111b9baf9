/* See certificate_set.h. */
#include "server/certificate/certificate_set.h"

#include <stdio.h>

#include "common/base/memory.h"
#include "common/tls/endorsement.h"

/* Returns true for the names that need one certificate together: those that are no site's, and IP
 * addresses, because a client does not say which address it has asked for. */
static bool is_grouped(const struct certificate_sources *sources, size_t item)
{
    return item >= sources->ring.name_count || credential_is_address(sources->names[item]);
}

const struct credential *certificate_self_signed(const struct certificate_sources *sources,
                                                 size_t item, uint64_t now_ms)
{
    const char *hosts[CERTIFICATE_SET_ITEMS] = {is_grouped(sources, item) ? sources->names[0]
                                                                          : sources->names[item]};
    for (size_t i = 0, count = 0; is_grouped(sources, item) && sources->names[i] != NULL; i++) {
        if (is_grouped(sources, i)) {
            hosts[count++] = sources->names[i];
        }
    }
    return keyring_self_signed(&sources->ring, hosts, now_ms);
}

const struct credential *certificate_choose(const struct certificate_sources *sources, size_t item,
                                            uint64_t now_ms)
{
    size_t site = item < sources->ring.name_count ? item : 0;
    const struct credential *files = sources->files;
    if (site == 0 ? sources->has_files
                  : files != NULL && chain_covers(files->chain, sources->names[site])) {
        return files;
    }
    const struct credential *issued = keyring_issued(&sources->ring, site, now_ms);
    return issued != NULL && sources->takes_issued ? issued
                                                   : certificate_self_signed(sources, item, now_ms);
}

static bool fill_item(const struct certificate_sources *sources, const struct credential *shown,
                      struct certificate_set_item *item)
{
    buffer_init(&item->endorsements, ENDORSEMENT_BYTES);
    if (shown == NULL) {
        return true;
    }
    item->tls = shown != sources->files && SSL_CTX_up_ref(shown->tls) == 1 ? shown->tls : NULL;
    bool written = chain_write(shown->chain, NULL, &item->endorsements);
    for (size_t i = 0; written && i < sources->ring.self_signed_count; i++) {
        written = endorsement_write(SSL_CTX_get0_privatekey(sources->ring.self_signed[i]->tls),
                                    sk_X509_value(shown->chain, 0), &item->endorsements);
    }
    return written;
}

struct certificate_set *certificate_set_make(const struct certificate_sources *sources,
                                             const char *problem, uint64_t now_ms)
{
    struct certificate_set *set = memory_allocate_zeroed(1, sizeof *set);
    for (size_t item = 0; set != NULL; item++) {
        if (!fill_item(sources, certificate_choose(sources, item, now_ms), &set->items[item])) {
            break;
        }
        if (sources->names[item] == NULL) {
            (void)snprintf(set->problem, sizeof set->problem, "%s", problem);
            return set;
        }
    }
    certificate_set_free(set);
    return NULL;
}

void certificate_set_free(struct certificate_set *set)
{
    for (size_t item = 0; set != NULL && item < CERTIFICATE_SET_ITEMS; item++) {
        SSL_CTX_free(set->items[item].tls);
        buffer_close(&set->items[item].endorsements);
    }
    memory_free(set);
}
