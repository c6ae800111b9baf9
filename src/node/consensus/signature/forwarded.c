/* See forwarded.h. */
#include "node/consensus/signature/forwarded.h"

#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/forward.h"

bool forwarded_needs_check(const struct replica *replica, struct slice command)
{
    /* Check a ballot also if a cluster.set may still be unapplied, because that command may turn on
     * the checks of ballots. The followers would then blame this node for the sender's forgery. */
    uint64_t applied_index = replica->state.applied_index;
    bool may_change = replica->pending.settings > 0 || applied_index + 1 < replica->term_index ||
                      applied_index < replica->signatures.forwarded.setting_index;
    return !MUTANT(forwarded_unchecked) && (replica->times.checks_ballots || may_change ||
                                            !slice_is_text(envelope_kind(command), "ballot.cast"));
}

/* Stops the replica if its state cannot be read. A lack of memory costs only this attempt. */
static enum conclave_code check_store(struct replica *replica, enum conclave_code code)
{
    if (code != CONCLAVE_OK && code != CONCLAVE_NO_MEMORY) {
        replica_fail(replica, code, "cannot read the keys of a member");
    }
    return code;
}

enum conclave_code forwarded_check(struct replica *replica, uint64_t node_id,
                                   const struct message_forward *forward)
{
    struct signature_forwarded *forwarded = &replica->signatures.forwarded;
    if (forwarded->jobs.count + forwarded->doubtful.count >= LIMIT_COMMANDS_IN_FLIGHT ||
        forwarded->jobs.bytes + forwarded->doubtful.bytes >= LIMIT_COMMANDS_IN_FLIGHT_BYTES) {
        return CONCLAVE_BUSY;
    }
    struct kv_transaction *transaction;
    struct signature_job *job = NULL;
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = job_start(replica, transaction, forward->command, &job);
        kv_abort(transaction);
    }
    if (rv == CONCLAVE_OK) {
        /* cppcheck-suppress nullPointer ; set if the code is OK */
        job->node_id = node_id;
        /* cppcheck-suppress nullPointer ; set if the code is OK */
        job->term = raft_current_term(&replica->raft);
        /* cppcheck-suppress nullPointer ; set if the code is OK */
        job->index = raft_last_index(&replica->raft);
        /* cppcheck-suppress nullPointer ; set if the code is OK */
        job->forward.incarnation = forward->incarnation;
        /* cppcheck-suppress nullPointer ; set if the code is OK */
        job->forward.attempt = forward->attempt;
        job_list_add(&forwarded->jobs, job);
    }
    return check_store(replica, rv);
}

/* Returns true if this node still leads in the term in which the command arrived. Otherwise the
 * sender gives the command to the next leader. */
static bool is_current(struct replica *replica, const struct signature_job *job)
{
    return replica_leads(replica) && job->term == raft_current_term(&replica->raft);
}

static enum conclave_code find_signer(struct replica *replica, const struct envelope *envelope,
                                      enum machine_signer *signer)
{
    struct kv_transaction *transaction;
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = machine_signer(transaction, envelope, signer);
        kv_abort(transaction);
    }
    return check_store(replica, rv);
}

/* Decides a doubtful command by all keys that its author ever had. */
static void decide_doubtful(struct replica *replica, const struct signature_job *job)
{
    struct envelope envelope;
    struct codec_error error;
    enum machine_signer signer = MACHINE_SIGNER_NONE;
    if (envelope_decode(&envelope, job->forward.command, &error) != CONCLAVE_OK) {
        replica->messages_dropped++; /* no memory, because it was decoded before */
        return;
    }
    if (find_signer(replica, &envelope, &signer) != CONCLAVE_OK) {
        replica->messages_dropped++;
    } else if (signer == MACHINE_SIGNER_NONE) {
        blame_sender(replica, job->node_id, envelope.author);
        forward_refuse_forged(replica, job->node_id, &job->forward);
    } else {
        forward_accept(replica, job->node_id, &job->forward);
    }
    envelope_close(&envelope);
}

static bool doubtful_is_due(struct replica *replica)
{
    const struct signature_job *job = replica->signatures.forwarded.doubtful.first;
    return job != NULL && (job->index <= replica->state.applied_index || !is_current(replica, job));
}

void forwarded_run(struct replica *replica)
{
    struct signature_forwarded *forwarded = &replica->signatures.forwarded;
    struct signature_job *job;
    while (phase_allows(replica, PHASE_STEPS) && (job = job_list_pop(&forwarded->jobs)) != NULL) {
        if (job->state == JOB_FAILED) {
            job_list_add(&forwarded->doubtful, job);
            continue;
        }
        if (is_current(replica, job)) {
            forward_accept(replica, job->node_id, &job->forward);
        }
        memory_free(job);
    }
    /* Judge only one doubtful command, because that runs on the event loop. forwarded_applied
     * schedules the next. */
    if (phase_allows(replica, PHASE_STEPS) && doubtful_is_due(replica)) {
        job = job_list_pop(&forwarded->doubtful);
        if (is_current(replica, job)) {
            decide_doubtful(replica, job);
        }
        memory_free(job);
    }
}

void forwarded_applied(struct replica *replica)
{
    replica->work_pending = replica->work_pending || doubtful_is_due(replica);
}
