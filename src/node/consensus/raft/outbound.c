/* Sends Raft messages to other nodes. */
#include "node/consensus/raft/outbound.h"

#include "common/base/mutant.h"
#include "node/consensus/catchup/archived.h"

/* The state of packing entries into replica->entries: at least one entry, and no more after
 * LIMIT_APPEND_BYTES. */
struct packing {
    struct replica *replica;
    uint64_t next_index;
    uint32_t count;
    uint64_t last_term;
    bool lacks_next; /* the archive file of the next entry cannot be read */
};

static bool is_full(const struct packing *packing)
{
    return packing->count > 0 && packing->replica->entries.size >= LIMIT_APPEND_BYTES;
}

static void pack(struct packing *packing, const struct log_entry *entry)
{
    message_write_entry(&packing->replica->entries, entry->term, (int)entry->type, entry->data);
    packing->next_index++;
    packing->count++;
    packing->last_term = entry->term;
}

/* Packs an entry that was read from the log. Returns TOO_LARGE to end the reading when the message
 * is full. */
static enum conclave_code pack_from_log(void *context, uint64_t index,
                                        const struct log_entry *entry)
{
    struct packing *packing = context;
    ASSERT(index == packing->next_index);
    if (is_full(packing)) {
        return CONCLAVE_TOO_LARGE;
    }
    pack(packing, entry);
    return CONCLAVE_OK;
}

/* Packs the entries from `packing->next_index` to `last_index`, or until the message is full.
 * Returns false if nothing can be sent. If an archive file cannot be read, sends what precedes it:
 * even without entries the message shows that this node leads. */
static bool pack_entries(struct packing *packing, uint64_t last_index)
{
    struct replica *replica = packing->replica;
    buffer_clear(&replica->entries);
    uint64_t cached_index = replica->cache.first_index;
    if (packing->next_index <= last_index && packing->next_index < cached_index) {
        uint64_t log_last = last_index < cached_index ? last_index : cached_index - 1;
        enum conclave_code rv =
            log_read(replica->config.log, packing->next_index, log_last, pack_from_log, packing);
        if (rv == CONCLAVE_CORRUPT && repair_request(replica, packing->next_index)) {
            return false; /* the Raft core sends the message again */
        }
        if (rv == CONCLAVE_ARCHIVED) {
            archived_log(replica, packing->next_index);
            packing->lacks_next = true;
            return true;
        }
        if (rv != CONCLAVE_OK && rv != CONCLAVE_TOO_LARGE) {
            replica_fail(replica, rv, "cannot read a log entry for a peer");
            return false;
        }
    }
    while (packing->next_index <= last_index && !is_full(packing)) {
        const struct cache_entry *entry = cache_get(&replica->cache, packing->next_index);
        ASSERT(entry != NULL);
        struct log_entry view = cache_entry_view(entry);
        pack(packing, &view);
    }
    return true;
}

static void send_append(struct replica *replica, uint64_t node_id,
                        const struct raft_append_entries *append)
{
    struct raft_append_entries part = *append;
    /* A node that catches up from another source gets only heartbeats. */
    bool held = catchup_holds(replica, node_id);
    uint64_t last_index = append->prev_log_index + (held ? 0 : append->n_entries);
    struct packing packing;
    do {
        packing = (struct packing){.replica = replica, .next_index = part.prev_log_index + 1};
        if (!pack_entries(&packing, last_index)) {
            return;
        }
        if (replica->entries.status != CONCLAVE_OK) { /* no memory for the entries */
            replica_fail(replica, replica->entries.status, "cannot pack log entries for a peer");
            return;
        }
        message_write_append(&replica->message, &part, buffer_slice(&replica->entries),
                             packing.count);
        replica_send(replica, node_id);
        part.prev_log_index = packing.next_index - 1;
        part.prev_log_term = packing.last_term;
    } while (part.prev_log_index < last_index && !packing.lacks_next &&
             phase_allows(replica, PHASE_STEPS));
}

void outbound_send(struct replica *replica, const struct raft_message *message)
{
    struct raft_message copy;
    switch (message->type) {
    case RAFT_APPEND_ENTRIES:
        send_append(replica, message->server_id, &message->append_entries);
        return;
    case RAFT_REQUEST_VOTE_RESULT:
        copy = *message;
        /* M2: the core answers a refused pre-vote with the candidate's term. A candidate with an
         * older term would never learn ours, and two nodes could refuse each other for ever. */
        if (!MUTANT(pre_vote_echoes_term) && copy.request_vote_result.pre_vote &&
            !copy.request_vote_result.vote_granted &&
            copy.request_vote_result.term < raft_current_term(&replica->raft)) {
            copy.request_vote_result.term = raft_current_term(&replica->raft);
            replica->mitigations[MITIGATION_OWN_TERM]++;
        }
        message_write_raft(&replica->message, &copy);
        break;
    case RAFT_APPEND_ENTRIES_RESULT:
        if (replica->repair.index != 0 && message->append_entries_result.rejected == 0) {
            replica->messages_dropped++;
            return; /* an earlier entry is corrupt: do not acknowledge */
        }
        message_write_raft(&replica->message, message);
        break;
    case RAFT_REQUEST_VOTE:
    case RAFT_TIMEOUT_NOW:
        message_write_raft(&replica->message, message);
        break;
    case RAFT_INSTALL_SNAPSHOT: /* M5: not used, because nodes keep the whole log */
    default:
        replica->messages_dropped++;
        return;
    }
    replica_send(replica, message->server_id);
}
