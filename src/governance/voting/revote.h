/* The rules for a ballot that names the one which it replaces, from STATE_VERSION_8 on. It must
 * name the ballot that counts, so a late ballot never replaces a newer one. And it must restate all
 * that the earlier ballot says, so correcting one answer drops no other. */
#ifndef GOVERNANCE_REVOTE_H
#define GOVERNANCE_REVOTE_H

#include "governance/poll/ballot.h"

/* Refuses a ballot unless `replaces` is the log index of `earlier`, or is 0 if `earlier` is
 * nullptr.
 */
[[nodiscard]] enum conclave_code revote_check_current(struct machine_context *context,
                                                      const struct poll *poll, uint64_t replaces,
                                                      const struct ballot *earlier);

/* Refuses a ballot that lacks an answer, a review or a veto of the earlier one. `answers` is the
 * field from which `later` was read. */
[[nodiscard]] enum conclave_code revote_check_kept(struct machine_context *context,
                                                   const struct poll *poll,
                                                   const struct ballot *earlier,
                                                   const struct ballot *later,
                                                   const msgpack_object *answers);

#endif
