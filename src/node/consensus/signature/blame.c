/* See blame.h. */
#include "node/consensus/signature/blame.h"

#include "common/base/log_repeat.h"
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "node/consensus/core.h"
#include "node/consensus/read/command_reader.h"

#define NAMED_MS (24u * 3600u * 1000u) /* how long a node is blamed after its last forgery */

/* Number of election timeouts for which a node is ignored: enough to elect another leader. It is
 * not ignored for good, because it may be repaired, and then be needed for a majority. */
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
                 const struct machine_decided *decided)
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
    /* Ignore the node only while it leads, to depose it. A former leader's vote may be needed. */
    if (term == raft_current_term(&replica->raft) || leader_id == replica->leader_id) {
        ignore(replica, leader_id);
    }
    LOG_REPEATING(LOGGER_ERROR, leader_id, "a leader has proposed a forged command: refused",
                  FIELD_U64("peer", leader_id), FIELD_U64("index", index), FIELD_U64("term", term),
                  FIELD_TEXT("author", id_text(decided->author, text)));
}

bool blame_ignores(const struct replica *replica, uint64_t node_id)
{
    const struct blame_culprit *culprit = find(&replica->signatures.blame, node_id);
    return culprit != NULL && replica->now_ms < culprit->ignored_until_ms;
}

/* Finds out whether a command that was refused BAD_SIGNATURE is a forgery. The code alone is not
 * enough, because any member can cause it by sending a wrong proof for a new key. */
static enum conclave_code confirm(struct command_reader *reader, struct kv_transaction *transaction,
                                  uint64_t index, uint32_t position, bool *forged)
{
    struct buffer command;
    struct envelope envelope;
    struct codec_error error;
    enum machine_signer signer = MACHINE_SIGNER_NONE;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    enum conclave_code rv = command_reader_read(reader, index, position, &command);
    if (rv == CONCLAVE_OK) {
        rv = envelope_decode(&envelope, buffer_slice(&command), &error);
    }
    if (rv == CONCLAVE_OK) {
        rv = machine_signer(transaction, &envelope, &signer);
        envelope_close(&envelope);
    }
    buffer_close(&command);
    *forged = rv == CONCLAVE_OK && signer == MACHINE_SIGNER_NONE;
    return rv == CONCLAVE_ARCHIVED ? CONCLAVE_OK : rv;
}

/* Searches the last entries for a forgery. It reads the state and the log, because the node may
 * have restarted since it applied them. */
static enum conclave_code find_recent(struct replica *replica, struct kv_transaction *transaction,
                                      bool *found)
{
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    enum conclave_code rv = CONCLAVE_OK;
    struct command_reader reader;
    uint64_t index = replica->state.applied_index;
    command_reader_open(&reader, replica);
    for (unsigned i = 0; i < SEARCHED_ENTRIES && index > 0 && rv == CONCLAVE_OK && !*found;
         i++, index--) {
        uint32_t count = 0;
        if (!checked_suspects(&replica->signatures.checked, index)) {
            continue;
        }
        rv = machine_codes(transaction, index, codes, LIMIT_BATCH_COMMANDS, &count);
        for (uint32_t position = 0; position < count && rv == CONCLAVE_OK && !*found; position++) {
            if (codes[position] == CONCLAVE_BAD_SIGNATURE) {
                rv = confirm(&reader, transaction, index, position, found);
            }
        }
        rv = rv == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : rv; /* the entry has no commands */
    }
    command_reader_close(&reader);
    return rv;
}

bool blame_explains_root(struct replica *replica, uint64_t node_id)
{
    struct kv_transaction *transaction;
    bool found = blame_forgeries(replica, node_id) > 0;
    if (replica->state_version < STATE_VERSION_5 || MUTANT(forger_quarantines_others)) {
        return false;
    }
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = find_recent(replica, transaction, &found);
        kv_abort(transaction);
    }
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot search the last entries for a forgery");
        return true; /* the cause is unknown, so do not quarantine this node */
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
