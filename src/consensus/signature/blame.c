/* See blame.h. */
#include "consensus/signature/blame.h"

#include "base/log_repeat.h"
#include "base/mutant.h"
#include "base/state_version.h"
#include "consensus/core.h"

#define NAMED_MS (24u * 3600u * 1000u) /* how long a node is named after its last forgery */

/* Election timeouts for which a node is ignored: enough to elect another leader. It is not ignored
 * for good, because it may be repaired, and then be needed for a majority. */
#define IGNORED_TIMEOUTS 5u

#define SEARCHED_ENTRIES 4096u /* most entries that are searched for a forgery */

static const struct blame_culprit *find(const struct signature_blame *blame, uint64_t node_id)
{
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        if (blame->culprits[i].node_id == node_id) {
            return &blame->culprits[i];
        }
    }
    return NULL;
}

/* Returns the record of a node. A new one replaces the record that has been unused the longest. */
static struct blame_culprit *enter(struct replica *replica, uint64_t node_id)
{
    struct blame_culprit *culprits = replica->signatures.blame.culprits;
    struct blame_culprit *oldest = &culprits[0];
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        if (culprits[i].node_id == node_id) {
            return &culprits[i];
        }
        oldest = culprits[i].last_ms < oldest->last_ms ? &culprits[i] : oldest;
    }
    *oldest = (struct blame_culprit){.node_id = node_id, .last_ms = replica->now_ms};
    return oldest;
}

static void name(struct replica *replica, uint64_t node_id)
{
    struct blame_culprit *culprit = enter(replica, node_id);
    culprit->forgeries++;
    culprit->last_ms = replica->now_ms;
}

static void ignore(struct replica *replica, uint64_t node_id)
{
    enter(replica, node_id)->ignored_until_ms = replica->now_ms + (uint64_t)IGNORED_TIMEOUTS *
                                                                      replica->config.election_ms;
}

void blame_note_leader(struct replica *replica, uint64_t term, uint64_t leader_id)
{
    if (leader_id != 0) {
        replica->signatures.blame.leaders[term % BLAME_TERMS].term = term;
        replica->signatures.blame.leaders[term % BLAME_TERMS].leader_id = leader_id;
    }
}

/* Copies a valid id, and adds a NUL. */
static const char *id_text(struct slice id, char text[LIMIT_ID_BYTES + 1])
{
    ASSERT(id.size > 0 && id.size <= LIMIT_ID_BYTES);
    memcpy(text, id.data, id.size);
    text[id.size] = '\0';
    return text;
}

void blame_sender(struct replica *replica, uint64_t node_id, struct slice author)
{
    char text[LIMIT_ID_BYTES + 1];
    name(replica, node_id);
    LOG_REPEATING(LOGGER_ERROR, node_id, "a node has forwarded a forged command: dropping it",
                  FIELD_U64("peer", node_id), FIELD_TEXT("author", id_text(author, text)));
}

void blame_entry(struct replica *replica, uint64_t index, uint64_t term,
                 const struct model_decided *decided)
{
    struct signature_blame *blame = &replica->signatures.blame;
    char text[LIMIT_ID_BYTES + 1];
    if (index < blame->index || (index == blame->index && decided->position <= blame->position)) {
        return;
    }
    blame->index = index;
    blame->position = decided->position;
    if (blame->leaders[term % BLAME_TERMS].term != term) {
        LOG_REPEATING(LOGGER_WARN, 0, "the log has a forged command of an earlier leader: refused",
                      FIELD_U64("index", index), FIELD_U64("term", term),
                      FIELD_TEXT("author", id_text(decided->author, text)));
        return;
    }
    uint64_t leader_id = blame->leaders[term % BLAME_TERMS].leader_id;
    name(replica, leader_id);
    ignore(replica, leader_id);
    LOG_REPEATING(LOGGER_ERROR, leader_id, "a leader has proposed a forged command: refused",
                  FIELD_U64("peer", leader_id), FIELD_U64("index", index), FIELD_U64("term", term),
                  FIELD_TEXT("author", id_text(decided->author, text)));
}

bool blame_ignores(const struct replica *replica, uint64_t node_id, enum message_type type)
{
    const struct blame_culprit *culprit = find(&replica->signatures.blame, node_id);
    return culprit != NULL && replica->now_ms < culprit->ignored_until_ms &&
           type != MESSAGE_CHECKPOINT_FINAL;
}

/* Searches the last entries for a command with a bad signature. It reads the state, because the
 * node may have restarted since it applied them. The code alone is not
 * enough, because a wrong proof for a new key has it too. */
static enum conclave_code find_recent(const struct replica *replica,
                                      struct kv_transaction *transaction, bool *found)
{
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint64_t index = replica->state.applied_index;
    for (unsigned i = 0; i < SEARCHED_ENTRIES && index > 0 && !*found; i++) {
        uint32_t count;
        bool suspect = checked_suspects(&replica->signatures.checked, index);
        enum conclave_code rv =
            model_codes(transaction, index--, codes, LIMIT_BATCH_COMMANDS, &count);
        if (rv == CONCLAVE_NOT_FOUND) {
            continue; /* the entry has no commands */
        }
        if (rv != CONCLAVE_OK) {
            return rv;
        }
        for (uint32_t position = 0; suspect && position < count; position++) {
            *found = *found || codes[position] == CONCLAVE_BAD_SIGNATURE;
        }
    }
    return CONCLAVE_OK;
}

bool blame_explains_root(struct replica *replica, uint64_t node_id)
{
    struct kv_transaction *transaction;
    bool found = blame_forgeries(replica, node_id) > 0;
    if (replica->state_version < STATE_VERSION_5 || MUTANT(142)) {
        return false;
    }
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = find_recent(replica, transaction, &found);
        kv_abort(transaction);
    }
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot read the results of commands");
        return true; /* without a quarantine, because the cause is not known */
    }
    if (found) {
        ignore(replica, node_id);
        LOG_REPEATING(LOGGER_ERROR, node_id,
                      "the Merkle tree of a node differs after a forged command: ignoring it",
                      FIELD_U64("peer", node_id));
    }
    return found;
}

uint64_t blame_forgeries(const struct replica *replica, uint64_t node_id)
{
    const struct blame_culprit *culprit = find(&replica->signatures.blame, node_id);
    return culprit != NULL && replica->now_ms - culprit->last_ms < NAMED_MS ? culprit->forgeries
                                                                            : 0;
}
