/* Catch-up: the sender. See catchup.h.
 *
 * Each requesting node has one place in a queue. The next request is served when the rate limit
 * allows another chunk. Only committed entries are served, because they do not change while they
 * are read. */
#include "common/base/log_repeat.h"
#include "common/base/mutant.h"
#include "node/consensus/catchup/catchup.h"
#include "node/consensus/core.h"

#define GROWTH_MS  1000u /* shortest interval over which the log's growth is measured */
#define VOTE_BYTES 256u  /* growth of the log, in bytes a second, below which nobody is voting */

void catchup_asked(struct replica *replica, uint64_t node_id, const struct message_catchup_ask *ask)
{
    struct catchup *catchup = &replica->catchup;
    /* Term 0: this node has just joined, and no leader has contacted it yet. */
    if (raft_current_term(&replica->raft) == 0) {
        replica->messages_dropped++;
        return;
    }
    for (unsigned i = 0; i < catchup->asking_count; i++) {
        if (catchup->asking[i].node_id == node_id) {
            catchup->asking[i].ask = *ask; /* a newer request replaces the old one */
            return;
        }
    }
    if (catchup->asking_count == LIMIT_NODES) {
        replica->messages_dropped++;
        return;
    }
    catchup->asking[catchup->asking_count++] = (struct catchup_asking){
        .node_id = node_id, .ask = *ask, .early = replica->now_ms < catchup->serve_ms};
}

static enum conclave_code read_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct replica_log_read *reading = context;
    ASSERT(index == reading->chunk.first_index + reading->chunk.entry_count);
    message_write_entry(&reading->entries, entry->term, (int)entry->type, entry->data);
    reading->chunk.entry_count++;
    reading->bytes += entry->data.size;
    /* TOO_LARGE ends the reading when the chunk is full. */
    bool enough = reading->bytes >= reading->bytes_max ||
                  reading->chunk.entry_count == MESSAGE_ENTRIES_MAX;
    return enough ? CONCLAVE_TOO_LARGE : reading->entries.status;
}

void replica_log_read_run(struct replica_log_read *reading)
{
    struct message_catchup_chunk *chunk = &reading->chunk;
    ASSERT(reading->active);
    enum conclave_code code = CONCLAVE_OK;
    if (chunk->first_index > 1) {
        enum log_entry_type type;
        code = log_read_header(reading->log, chunk->first_index - 1, &chunk->previous_term, &type);
    }
    if (code == CONCLAVE_OK && chunk->first_index <= reading->last_index) {
        code = log_read(reading->log, chunk->first_index, reading->last_index, read_entry, reading);
        /* Send the entries before an archived one, because perhaps no other node has them. */
        bool ends = code == CONCLAVE_TOO_LARGE ||
                    (code == CONCLAVE_ARCHIVED && chunk->entry_count > 0);
        code = ends ? reading->entries.status : code;
    }
    if (code == CONCLAVE_OK) {
        message_write_catchup_body(&reading->body, chunk, buffer_slice(&reading->entries));
        code = reading->body.status;
    }
    reading->code = code;
}

static uint64_t bytes_a_second(const struct replica *replica)
{
    return replica->config.catchup.bytes_a_second == 0 ? LIMIT_BULK_BYTES_A_SECOND
                                                       : replica->config.catchup.bytes_a_second;
}

/* Returns the current rate limit in bytes a second. While people vote it is low, but at least twice
 * the growth of the log, so that a lagging node catches up. */
static uint64_t rate_now(const struct replica *replica)
{
    uint64_t most = bytes_a_second(replica);
    uint64_t growth = replica->catchup.growth_bytes_a_second;
    if (growth < VOTE_BYTES) {
        return most;
    }
    uint64_t gentle = 2 * growth > LIMIT_BULK_GENTLE_BYTES ? 2 * growth : LIMIT_BULK_GENTLE_BYTES;
    return gentle < most ? gentle : most;
}

/* Returns the size limit of a chunk: at most the bytes of a quarter of a second, so that no other
 * node waits long. A node that asks before the rate limit allows the next chunk has a short round
 * trip. It gets small chunks, because ballots wait while a chunk is stored and applied: the 99th
 * percentile of their latency was 4.8 ms with chunks of 32 KiB, and 8.5 ms with 512 KiB. Over a
 * long round trip, small chunks would not use the allowed rate. */
static size_t bytes_of(const struct replica *replica, const struct catchup_asking *asking)
{
    uint64_t most = rate_now(replica) / 4u;
    uint64_t limit = asking->early ? LIMIT_BULK_SMALL_BYTES : LIMIT_BULK_CHUNK_BYTES;
    most = most < limit ? most : limit;
    return (size_t)(asking->ask.bytes_max < most ? asking->ask.bytes_max : most);
}

static void begin(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    struct replica_log_read *reading = &catchup->reading;
    ASSERT(catchup->asking_count > 0 && !reading->active); /* one chunk at a time */
    const struct catchup_asking next = catchup->asking[0];
    catchup->asking_count--;
    memmove(&catchup->asking[0], &catchup->asking[1],
            catchup->asking_count * sizeof catchup->asking[0]);
    uint64_t known_index = MUTANT(chunk_with_uncommitted) ? raft_last_index(&replica->raft)
                                                          : replica->commit_index;
    uint64_t last_index = known_index < replica->raft.last_stored ? known_index
                                                                  : replica->raft.last_stored;
    buffer_clear(&reading->entries);
    buffer_clear(&reading->body);
    reading->active = true;
    reading->log = replica->config.log;
    reading->node_id = next.node_id;
    reading->last_index = last_index;
    reading->bytes_max = bytes_of(replica, &next);
    reading->bytes = 0;
    reading->code = CONCLAVE_OK;
    reading->chunk = (struct message_catchup_chunk){.term = raft_current_term(&replica->raft),
                                                    .first_index = next.ask.first_index,
                                                    .commit_index = known_index};
    /* Answer without entries if this node lags: it has not even committed the entry before the
     * first requested one. */
    if (next.ask.first_index > last_index + 1) {
        message_write_catchup_body(&reading->body, &reading->chunk, slice_of(NULL, 0));
        reading->code = reading->body.status;
        catchup_read_done(replica);
        return;
    }
    const struct replica_host *host = replica->config.host;
    if (host->read_log != NULL) {
        host->read_log(host->context, reading);
    } else {
        replica_log_read_run(reading);
        catchup_read_done(replica);
    }
}

void catchup_read_done(struct replica *replica)
{
    ASSERT(replica->catchup.reading.active);
    struct catchup *catchup = &replica->catchup;
    struct replica_log_read *reading = &catchup->reading;
    reading->active = false;
    if (!phase_allows(replica, PHASE_STEPS)) {
        return;
    }
    if (reading->code != CONCLAVE_OK) {
        /* Send no answer: the peer will ask another node. */
        LOG_REPEATING(LOGGER_WARN, reading->node_id, "cannot read a chunk of the log for a peer",
                      FIELD_U64("peer", reading->node_id),
                      FIELD_U64("index", reading->chunk.first_index),
                      FIELD_TEXT("code", conclave_code_name(reading->code)));
        if (reading->code == CONCLAVE_CORRUPT) {
            (void)repair_request(replica, reading->chunk.first_index + reading->chunk.entry_count);
        }
        return;
    }
    message_write_catchup_chunk(&replica->message, buffer_slice(&reading->body));
    replica_send(replica, reading->node_id);
    catchup->counts.served_chunks += reading->chunk.entry_count > 0;
    catchup->counts.served_bytes += reading->bytes;
    catchup->serve_ms = replica->now_ms + reading->bytes * 1000u / rate_now(replica);
}

static bool has_uncommitted(const struct replica *replica)
{
    return cache_next_index(&replica->cache) > replica->commit_index + 1;
}

/* Records since when the commit index has not advanced although there are uncommitted entries. */
static void watch_commits(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    if (catchup->commit_index != replica->commit_index || !has_uncommitted(replica)) {
        catchup->commit_index = replica->commit_index;
        catchup->commit_ms = replica->now_ms;
    }
}

static void watch_growth(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    uint64_t passed_ms = replica->now_ms - catchup->grown_ms;
    if (passed_ms >= GROWTH_MS) {
        uint64_t bytes = replica->cache.pushed_bytes;
        catchup->growth_bytes_a_second = (bytes - catchup->grown_bytes) * 1000u / passed_ms;
        catchup->grown_bytes = bytes;
        catchup->grown_ms = replica->now_ms;
    }
}

/* Returns true if the commit index has been stalled for an election timeout. Catch-up then needs no
 * rate limit, because it delays no ballot. */
static bool is_stuck(const struct replica *replica)
{
    return has_uncommitted(replica) &&
           replica->now_ms >= replica->catchup.commit_ms + replica->config.election_ms;
}

static bool may_serve(const struct replica *replica)
{
    const struct catchup *catchup = &replica->catchup;
    return catchup->asking_count > 0 && !catchup->reading.active;
}

void catchup_serve(struct replica *replica)
{
    watch_commits(replica);
    watch_growth(replica);
    while (may_serve(replica) && phase_allows(replica, PHASE_STEPS) &&
           (replica->now_ms >= replica->catchup.serve_ms || is_stuck(replica))) {
        begin(replica);
    }
}

uint64_t catchup_serve_deadline_ms(const struct replica *replica)
{
    const struct catchup *catchup = &replica->catchup;
    uint64_t stuck_ms = catchup->commit_ms + replica->config.election_ms;
    bool sooner = has_uncommitted(replica) && stuck_ms < catchup->serve_ms;
    return !may_serve(replica) ? UINT64_MAX : sooner ? stuck_ms : catchup->serve_ms;
}
