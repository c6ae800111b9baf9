/* Checks the terms in messages. */
#include "sim/sim_terms.h"

#include <inttypes.h>

#include "node/consensus/raft/message.h"
#include "sim/sim_disk.h"
#include "sim/sim_unpack.h"

static bool has_term(uint8_t type)
{
    return type == MESSAGE_APPEND || type == MESSAGE_APPEND_RESULT || type == MESSAGE_VOTE ||
           type == MESSAGE_VOTE_RESULT || type == MESSAGE_TIMEOUT_NOW || type == MESSAGE_READ_PONG;
}

void sim_terms_sent(const struct sim_node *node, unsigned to, struct slice message)
{
    struct log_vote vote;
    if (message.size <= 3 || !has_term(message.data[2]) ||
        log_load_vote(sim_disk_bare_log(node->disk), &vote) != CONCLAVE_OK) {
        return;
    }
    struct slice rest = slice_of(message.data + 3, message.size - 3);
    uint64_t term = unpack_next_u64(&rest);
    if (term < vote.term) {
        sim_break(node->sim,
                  "terms: node %u is in term %" PRIu64 ", and tells node %u of term %" PRIu64
                  " in a message of type %u",
                  node->id, vote.term, to, term, message.data[2]);
    }
}
