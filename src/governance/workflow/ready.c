/* See ready.h. */
#include "governance/workflow/ready.h"

#include "common/schema/track.h"
#include "governance/group/group.h"
#include "governance/state/events.h"
#include "governance/task/task_subject.h"
#include "governance/workflow/step_counts.h"
#include "governance/workflow/workflow_step.h"

#define VOTERS_MAX 10000u /* a larger discussion keeps its times, so that a recount is bounded */

static void ready_key(struct key *key, const struct workflow_run *run, uint32_t member)
{
    key_of_u32_u32(key, KEY_READY, run->number, run->steps);
    key_u32(key, member);
}

/* Returns the one group that votes after the present discussion. */
static struct labels voters_of(const struct workflow_run *run, const struct track *track)
{
    const struct labels members = {.count = 1, .items = {slice_of_text(GROUP_MEMBERS)}};
    const struct labels *groups = &track->steps[run->step + 1].classes;
    return groups->count > 0 ? *groups : members;
}

enum conclave_code ready_needed(struct kv_transaction *transaction, uint64_t now_ms,
                                const struct workflow_run *run, const struct track *track,
                                uint32_t *needed)
{
    *needed = 1;
    if (run->kind == STEP_WORK) {
        return CONCLAVE_OK;
    }
    const struct labels voters = voters_of(run, track);
    struct group_size size;
    bool has_recused = false;
    TRY(group_size(transaction, voters.items[0], now_ms, &size));
    if (run->recused != 0) {
        struct member recused;
        TRY(member_load(transaction, run->recused, &recused));
        TRY(groups_include(transaction, &voters, &recused, now_ms, &has_recused));
    }
    /* A group with too many vacant seats cannot vote, so its holders are not enough. */
    *needed = size.can_vote ? size.holders - (has_recused ? 1 : 0) : size.seats / 2 + 1;
    return CONCLAVE_OK;
}

enum conclave_code ready_is_asked(struct kv_transaction *transaction, uint64_t now_ms,
                                  const struct workflow_run *run, const struct track *track,
                                  const struct member *member, bool *asked)
{
    *asked = false;
    if (run->state != RUN_ACTIVE || !track->steps[run->step].ready) {
        return CONCLAVE_OK;
    }
    if (run->kind == STEP_DISCUSSION) {
        const struct labels voters = voters_of(run, track);
        return member->number == run->recused
                   ? CONCLAVE_OK
                   : groups_include(transaction, &voters, member, now_ms, asked);
    }
    const struct subject subject = {.kind = SUBJECT_PROPOSAL, .id = run->id};
    struct task_rights rights;
    TRY(task_subject_rights(transaction, true, now_ms, &subject, member, &rights));
    *asked = rights.is_author || rights.manages;
    return CONCLAVE_OK;
}

enum conclave_code ready_is_said(struct kv_transaction *transaction, const struct workflow_run *run,
                                 uint32_t member, bool *said)
{
    struct key key;
    ready_key(&key, run, member);
    return store_has(transaction, &key, said);
}

static enum conclave_code is_asked_now(const struct workflow *workflow, uint32_t number,
                                       bool *asked)
{
    const struct machine_context *context = workflow->context;
    struct member member;
    TRY(member_load(context->transaction, number, &member));
    return ready_is_asked(context->transaction, context->head.time_ms, &workflow->run,
                          &workflow->version.track, &member, asked);
}

enum conclave_code ready_say(struct workflow *workflow, const struct command *command,
                             const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    struct step_counts counts;
    struct key key;
    bool asked = false;
    bool said = false;
    TRY(is_asked_now(workflow, command->author, &asked));
    if (!asked) {
        return refuse(context, REFUSAL_READY_NOT_ASKED, .proposal = run->id, .step = run->name);
    }
    TRY(step_count(context->transaction, proposal, NULL, &counts));
    if (run->kind == STEP_WORK && counts.tasks == 0) {
        return refuse(context, REFUSAL_READY_WITHOUT_TASKS, .proposal = run->id);
    }
    TRY(ready_is_said(context->transaction, run, command->author, &said));
    if (said) {
        return CONCLAVE_OK;
    }
    run->approvals++;
    ready_key(&key, run, command->author);
    TRY(store_put_u32(context->transaction, &key, proposal->revision));
    TRY(workflow_run_save(context, run));
    const struct proposal_ready_event event = {
        .proposal = run->id, .step = run->name, .member = command->envelope->author};
    return event_emit(context, "proposal.ready", &event);
}

/* Removes the verdicts of members who no longer vote. The count is then exact, so only another
 * change of the voters can cause another recount that does not end the discussion. */
static enum conclave_code recount(struct workflow *workflow)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run *run = &workflow->run;
    struct key key;
    struct scan scan;
    struct slice rest;
    key_of_u32_u32(&key, KEY_READY, run->number, run->steps);
    scan_begin(&scan, &key);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        bool votes = false;
        if (rest.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        TRY(is_asked_now(workflow, load_be32(rest.data), &votes));
        if (!votes) {
            ready_key(&key, run, load_be32(rest.data));
            TRY(store_remove(transaction, &key));
            run->approvals--;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? workflow_run_save(workflow->context, run) : code;
}

enum conclave_code ready_are_all(struct workflow *workflow, bool *all)
{
    const struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    uint32_t needed = 0;
    *all = false;
    if (!workflow->version.track.steps[run->step].ready || run->approvals > VOTERS_MAX) {
        return CONCLAVE_OK;
    }
    TRY(ready_needed(context->transaction, context->head.time_ms, run, &workflow->version.track,
                     &needed));
    if (needed > 0 && run->approvals >= needed) {
        TRY(recount(workflow));
        *all = run->approvals >= needed;
    }
    return CONCLAVE_OK;
}
