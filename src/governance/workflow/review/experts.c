/* See experts.h. */
#include "governance/workflow/review/experts.h"

#include "common/base/state_version.h"
#include "governance/poll/ballot_count.h"
#include "governance/poll/roll_voting.h"
#include "governance/run/authors.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/workflow_step.h"

static enum conclave_code bar_authors(struct machine_context *context,
                                      const struct workflow_run *run, struct poll *poll)
{
    struct scan scan;
    uint32_t author = run->author;
    enum conclave_code code = CONCLAVE_OK;
    former_author_scan(&scan, run->number);
    while (code == CONCLAVE_OK) {
        TRY(ballot_count_expert(context, poll, author, EXPERT_AUTHOR));
        code = former_author_next(context->transaction, &scan, &author);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code carry_approvals(struct machine_context *context,
                                          const struct workflow_run *run, struct poll *poll)
{
    uint8_t bytes[EXPERT_GROUP_BYTES];
    const struct slice group = roll_expert_group(poll->domains[0], bytes);
    struct track_version version;
    bool asks_experts[LIMIT_STEPS] = {false};
    TRY(workflow_run_track_at(context->transaction, run, run->round, &version));
    for (uint32_t i = 0; i < version.track.step_count; i++) {
        asks_experts[i] = labels_have(&version.track.steps[i].classes, group);
    }
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    key_of_u32_u32(&prefix, KEY_REVIEW, run->number, run->round);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        struct review review;
        TRY(review_read(value, &review));
        if (rest.size != sizeof(uint32_t) || review.step >= LIMIT_STEPS) {
            return CONCLAVE_CORRUPT;
        }
        if (asks_experts[review.step] && review.verdict == REVIEW_APPROVE &&
            review.revision == poll->questions[0].proposal_revision) {
            TRY(ballot_count_expert(context, poll, load_be32(rest.data), EXPERT_APPROVED));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code experts_prepare(const void *caller, struct poll *poll)
{
    const struct workflow *workflow = caller;
    struct machine_context *context = workflow->context;
    if (context->head.state_version < STATE_VERSION_6 || poll->constitution == 0 ||
        poll->domain_count == 0 || poll->option_count > 0) {
        return CONCLAVE_OK;
    }
    TRY(bar_authors(context, &workflow->run, poll));
    /* On its own, `early_close` relies on approvals that no later ballot can take back. */
    const struct policy *policy = &poll->questions[0].policy;
    if (workflow->run.round == 0 || (policy->early_close && !policy_closes_both_ways(policy))) {
        return CONCLAVE_OK;
    }
    return carry_approvals(context, &workflow->run, poll);
}
