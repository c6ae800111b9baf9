/* Makes a ballot name the one that it replaces, so that it can never replace a newer one
 * (docs/reference/SEMANTICS.md, "Revotes"). A door at which the member is voting does this:
 *
 *   1. revote_read finds the ballot that counts.
 *   2. The door signs and sends its ballot, with revote_field as `replaces`.
 *   3. If that is refused and revote_renew agrees, it goes back to step 2.
 *
 * A hidden ballot gets its number from hidden_vote_encrypt, and needs only step 3. */
#ifndef CLIENT_REVOTE_H
#define CLIENT_REVOTE_H

#include <conclave/client.h>

#include "common/base/slice.h"

/* May be all zeros. */
struct revote {
    bool is_known;     /* the cluster knows the field `replaces` */
    uint64_t replaces; /* the log index of the ballot that counts; 0: none */
    unsigned renewals;
};

/* Fails as conclave_query does. A voter who may not read is taken to have no ballot. If she has
 * one, the refusal of the new ballot names it. */
[[nodiscard]] enum conclave_code revote_read(struct conclave_client *client, const char *poll,
                                             const char *member, struct revote *revote);

/* Returns the value of `replaces`, or nullptr if the ballot must not have the field. */
const uint64_t *revote_field(const struct revote *revote);

/* Returns whether to sign the ballot anew after this reply to the client's last command. That is so
 * if another ballot has just overtaken it. A ballot that had to wait for a second try may be older
 * than the member's latest choice, so its refusal stands. */
[[nodiscard]] bool revote_renew(const struct conclave_client *client, struct conclave_bytes reply,
                                struct revote *revote);

#endif
