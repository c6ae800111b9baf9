/* Trust anchors. docs/reference/RECORD.md, "Trust anchors", is the contract.
 *
 * The cluster's id commits to the first signers and the first chair, whose keys may all be on one
 * machine. So a verifier starts from the newest signer set that it has verified, and follows only
 * later links. This code uses neither files nor the network. */
#ifndef AUDIT_ANCHOR_H
#define AUDIT_ANCHOR_H

#include "proof/audit/receipt.h"

/* Says, after the name of a checkpoint, that it does not follow from an anchor. */
#define ANCHOR_NOT_FOLLOWED "is not signed by the trust anchor's signers or their successors"

/* Makes an anchor of a verified set. Only `chair_key`, which may be NULL, can appoint its
 * successors. The first chair could otherwise sign another log, even long after losing office. */
struct audit_signers anchor_of(const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                               const struct signer_set *set, const uint8_t *chair_key);

/* Like audit_signers_follow, but skips a link to a set that is not later than `signers`. */
enum conclave_code anchor_follow(struct audit_signers *signers, struct slice link,
                                 struct codec_error *error) MUST_USE;

/* Applies anchor_follow to each of `links`. */
enum conclave_code anchor_follow_all(struct audit_signers *signers, const msgpack_object *links,
                                     uint32_t link_count, struct codec_error *error) MUST_USE;

/* Checks that the links have led `signers` to the same `set` as they lead the founders. Former
 * signers could otherwise attach a set of their choice to a true checkpoint. Errors: NOT_PROVEN
 * with `error` set. */
enum conclave_code anchor_reached(const struct audit_signers *signers, const struct signer_set *set,
                                  struct codec_error *error) MUST_USE;

#endif
