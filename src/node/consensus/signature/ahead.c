/* See ahead.h. Errors are not reported here, because they only leave an entry without results. The
 * state machine then meets the same error, or checks the signatures itself. */
#include "node/consensus/signature/ahead.h"

#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "node/consensus/core.h"

/* Limits of the commands that are checked but not applied, and of the copies that jobs hold. */
#define AHEAD_COMMANDS 4096u
#define AHEAD_BYTES    (8u * 1024u * 1024u)

struct starting {
    struct replica *replica;
    struct kv_transaction *transaction;
    uint32_t commands; /* number of commands that are checked but not applied yet */
};

static enum conclave_code start_command(struct starting *starting, uint64_t index,
                                        const msgpack_object *item)
{
    struct replica *replica = starting->replica;
    struct signature_job *job;
    struct slice command;
    TRY(codec_get_bytes(item, &command));
    if (!replica->times.checks_ballots && slice_is_text(envelope_kind(command), "ballot.cast")) {
        return CONCLAVE_OK;
    }
    TRY(job_start(replica, starting->transaction, command, &job));
    job->index = index;
    job_list_add(&replica->signatures.ahead.jobs, job);
    return CONCLAVE_OK;
}

static enum conclave_code start_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct starting *starting = context;
    struct signature_ahead *ahead = &starting->replica->signatures.ahead;
    struct batch batch;
    ahead->term = entry->term;
    if (entry->type != LOG_ENTRY_COMMAND) {
        return CONCLAVE_OK;
    }
    TRY(batch_decode(&batch, entry->data));
    enum conclave_code rv = CONCLAVE_OK;
    for (uint32_t i = 0; rv == CONCLAVE_OK && i < batch.command_count; i++) {
        rv = start_command(starting, index, &batch.commands[i]);
    }
    ahead->started[index % AHEAD_ENTRIES].commands = batch.command_count;
    starting->commands += batch.command_count;
    batch_close(&batch);
    return rv;
}

static enum conclave_code start_next(struct starting *starting)
{
    struct replica *replica = starting->replica;
    struct signature_ahead *ahead = &replica->signatures.ahead;
    uint64_t index = ++ahead->index;
    ahead->term = 0;
    ahead->started[index % AHEAD_ENTRIES].index = index;
    ahead->started[index % AHEAD_ENTRIES].commands = 0;
    enum conclave_code rv = starting->transaction != NULL
                                ? CONCLAVE_OK
                                : kv_begin(replica->config.kv, false, &starting->transaction);
    if (rv != CONCLAVE_OK) {
        starting->transaction = NULL;
        return rv;
    }
    const struct cache_entry *entry = cache_get(&replica->cache, index);
    if (entry == NULL) {
        return log_read(replica->config.log, index, index, start_entry, starting);
    }
    const struct log_entry view = cache_entry_view(entry);
    return start_entry(starting, index, &view);
}

static bool is_waiting(const struct replica *replica, uint64_t index)
{
    return index > replica->state.applied_index && index <= replica->signatures.ahead.index;
}

static uint32_t count_waiting(const struct replica *replica)
{
    const struct signature_ahead *ahead = &replica->signatures.ahead;
    uint32_t commands = 0;
    for (unsigned i = 0; i < AHEAD_ENTRIES && replica->state.applied_index + i < ahead->index;
         i++) {
        size_t place = (ahead->index - i) % AHEAD_ENTRIES;
        if (is_waiting(replica, ahead->started[place].index)) {
            commands += ahead->started[place].commands;
        }
    }
    return commands;
}

static void skip_to(struct signature_ahead *ahead, uint64_t index)
{
    if (index > ahead->index) {
        ahead->index = index;
        ahead->term = 0;
    }
}

/* Moves `ahead->index` back if a new leader has replaced entries, and forward over entries that
 * need no check. */
static void find_place(struct replica *replica, uint64_t last_index)
{
    struct signature_ahead *ahead = &replica->signatures.ahead;
    const struct cache_entry *entry = cache_get(&replica->cache, ahead->index);
    if (ahead->index > last_index ||
        (entry != NULL && ahead->term != 0 && entry->term != ahead->term)) {
        ahead->index = 0;
    }
    uint64_t checked_index = replica->signatures.checked.saved.index;
    skip_to(ahead, replica->state.applied_index);
    skip_to(ahead, checked_index < last_index ? checked_index : last_index);
    if (replica_leads(replica) && ahead->index + 1 >= replica->term_index) {
        skip_to(ahead, last_index); /* a leader checks commands before it proposes them */
    }
}

static void start_entries(struct replica *replica, uint64_t last_index)
{
    struct signature_ahead *ahead = &replica->signatures.ahead;
    struct starting starting = {.replica = replica, .commands = count_waiting(replica)};
    enum conclave_code rv = CONCLAVE_OK;
    while (rv == CONCLAVE_OK && ahead->index < last_index && starting.commands < AHEAD_COMMANDS &&
           ahead->jobs.bytes < AHEAD_BYTES &&
           !is_waiting(replica, ahead->started[(ahead->index + 1) % AHEAD_ENTRIES].index)) {
        rv = start_next(&starting);
    }
    if (starting.transaction != NULL) {
        kv_abort(starting.transaction);
    }
}

static void collect(struct signature_ahead *ahead)
{
    struct signature_job *job;
    while ((job = job_list_pop(&ahead->jobs)) != NULL) {
        memory_free(job);
    }
}

void ahead_run(struct replica *replica)
{
    struct signature_ahead *ahead = &replica->signatures.ahead;
    collect(ahead);
    if (replica->state_version < STATE_VERSION_5) {
        return;
    }
    uint64_t last_index = raft_last_index(&replica->raft);
    find_place(replica, last_index);
    if (ahead->index < last_index) {
        start_entries(replica, last_index);
        collect(ahead);
    }
    ahead->applied_index = replica->state.applied_index;
}

uint64_t ahead_ready_index(const struct replica *replica)
{
    const struct signature_ahead *ahead = &replica->signatures.ahead;
    if (replica->state_version < STATE_VERSION_5) {
        return UINT64_MAX;
    }
    return ahead->jobs.first == NULL ? ahead->index : ahead->jobs.first->index - 1;
}

void ahead_applied(struct replica *replica)
{
    const struct signature_ahead *ahead = &replica->signatures.ahead;
    if (replica->state_version >= STATE_VERSION_5 &&
        replica->state.applied_index != ahead->applied_index &&
        ahead->index < raft_last_index(&replica->raft)) {
        replica->work_pending = true;
    }
}
