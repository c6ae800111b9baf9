/* Polls that the cluster opens itself, such as the vote of a track's step.
 *
 * Such a poll follows the rules of poll.open and writes the same records. No member opened it, so
 * its author is empty.
 */
#ifndef GOVERNANCE_POLL_REQUEST_H
#define GOVERNANCE_POLL_REQUEST_H

#include "governance/state/labels.h"

struct poll_request {
    struct slice proposal; /* the poll has one question, about this proposal */
    struct slice policy;
    uint64_t open_for_ms;
    const struct labels *classes; /* who may vote; NULL or empty: all active members */
    struct slice category;        /* category of the poll; ignored unless it is a valid label */
    uint32_t delegation_steps;    /* 0: delegations do not count */
    bool delegation_quorum;
    bool by_chair; /* requested by a chair: may use a poll slot that is reserved for chairs */
};

/* Opens the poll. Sets `id` to the poll's id, which is made from the proposal's id.
 *
 * May be called by the handler of a timer or of another command. Changes neither context->poll nor
 * the command's result. A refusal writes nothing, and context->error has the reason. */
enum conclave_code poll_open_requested(struct machine_context *context,
                                       const struct poll_request *request,
                                       uint8_t id[LIMIT_ID_BYTES], size_t *id_size) MUST_USE;

/* Reads a map {steps?, quorum?}, which says how delegated votes count. */
enum conclave_code poll_read_delegation(struct machine_context *context, const msgpack_object *map,
                                        uint32_t *steps, bool *quorum) MUST_USE;

#endif
