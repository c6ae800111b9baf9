/* The track and step of a proposal in the answers of proposal.get and proposal.list. */
#include "governance/state/query.h"
#include "governance/track/step_counts.h"
#include "governance/track/workflow.h"

#define STEP_PAIRS 19u

static void write_step(struct buffer *buffer, const struct workflow_run *run,
                       const struct step_counts *counts)
{
    const char *stuck = workflow_run_stuck_name(run->stuck);
    codec_write_map(buffer, STEP_PAIRS);
    pair_u64(buffer, "version", run->version);
    pair_string(buffer, "name", run->name);
    pair_text(buffer, "kind", step_kind_name(run->kind));
    pair_u64(buffer, "number", run->step + 1u);
    pair_u64(buffer, "of", run->of);
    pair_text(buffer, "state", workflow_run_state_name(run->state));
    pair_string_or_nil(buffer, "stuck", stuck == NULL ? slice_of("", 0) : slice_of_text(stuck));
    pair_u64(buffer, "since", run->since_ms);
    pair_u64(buffer, "due", run->due_ms);
    pair_bool(buffer, "late", run->late != 0);
    pair_string_or_nil(buffer, "by", run->by);
    pair_u64(buffer, "approvals", run->approvals);
    pair_u64(buffer, "needed", run->needed);
    pair_u64(buffer, "objections", run->objections);
    pair_u64(buffer, "allowed", run->allowed);
    pair_u64(buffer, "concerns", counts->concerns);
    pair_u64(buffer, "tasks", counts->unfinished);
    pair_string_or_nil(buffer, "poll", run->poll);
    pair_u64(buffer, "report_due", run->report_ms);
}

enum conclave_code workflow_write(struct kv_transaction *transaction,
                                  const struct proposal *proposal, struct buffer *buffer)
{
    struct workflow_run run;
    struct step_counts counts;
    enum conclave_code code = workflow_run_load(transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_NOT_FOUND) {
        pair_text(buffer, "track", TRACK_DIRECT);
        codec_write_text(buffer, "step");
        codec_write_nil(buffer);
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = step_count(transaction, proposal, &counts);
    }
    if (code == CONCLAVE_OK) {
        if (step_has_other_poll(&run, proposal)) {
            run.stuck = STUCK_NOT;
            run.poll = proposal->poll;
        }
        pair_string(buffer, "track", run.track);
        codec_write_text(buffer, "step");
        write_step(buffer, &run, &counts);
    }
    return code;
}
