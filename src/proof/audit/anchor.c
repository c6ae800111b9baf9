/* See anchor.h. */
#include "proof/audit/anchor.h"

#include "proof/audit/value.h"

struct audit_signers anchor_of(const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                               const struct signer_set *set, const uint8_t *chair_key)
{
    struct audit_signers anchor = {.set = *set};
    memcpy(anchor.nodes.cluster_id, cluster_id, AUTH_CLUSTER_ID_BYTES);
    audit_signers_list_nodes(&anchor);
    if (chair_key != NULL) {
        memcpy(anchor.chairs[anchor.chair_count++].key, chair_key, AUTH_PUBLIC_KEY_BYTES);
    }
    return anchor;
}

enum conclave_code anchor_follow(struct audit_signers *signers, struct slice link,
                                 struct codec_error *error)
{
    struct signers_link read;
    bool is_passed = signers_read_link(&read, link, signers->nodes.cluster_id, error) ==
                         CONCLAVE_OK &&
                     read.set.number <= signers->set.number;
    return is_passed ? CONCLAVE_OK : audit_signers_follow(signers, link, error);
}

enum conclave_code anchor_follow_all(struct audit_signers *signers, const msgpack_object *links,
                                     uint32_t link_count, struct codec_error *error)
{
    ASSERT(signers->set.count > 0 && (links != NULL || link_count == 0));
    for (uint32_t i = 0; i < link_count; i++) {
        TRY(anchor_follow(signers, value_bytes(&links[i]), error));
    }
    return CONCLAVE_OK;
}

enum conclave_code anchor_reached(const struct audit_signers *signers, const struct signer_set *set,
                                  struct codec_error *error)
{
    if (signers->set.number == set->number && signers_equal(&signers->set, set)) {
        return CONCLAVE_OK;
    }
    codec_error_set(error, "the checkpoint " ANCHOR_NOT_FOLLOWED);
    return CONCLAVE_NOT_PROVEN;
}
