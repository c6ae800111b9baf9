/* Under a constitution, only a rule as strict as the one that made a decision can replace it. */
#include "governance/run/workflow_run.h"
#include "governance/state/constitution.h"
#include "governance/workflow/placement.h"

/* Finds the track that is responsible for an accepted proposal. `id` points into the store, and is
 * empty if no track is. */
static enum conclave_code find_owner(struct kv_transaction *transaction,
                                     const struct proposal *proposal, struct slice *id,
                                     struct track_version *version)
{
    enum conclave_code code;
    if (proposal->category.size > 0) {
        code = track_of_category(transaction, proposal->category, id);
    } else {
        struct workflow_run run;
        code = workflow_run_load(transaction, proposal->number, NULL, &run);
        code = code == CONCLAVE_OK && run.constitution == 0 ? CONCLAVE_NOT_FOUND : code;
        *id = code == CONCLAVE_OK ? run.track : *id;
    }
    if (code == CONCLAVE_OK) {
        code = track_load(transaction, *id, 0, NULL, version);
    }
    bool fits = code == CONCLAVE_OK &&
                (proposal->category.size > 0 || version->track.category_count == 0);
    *id = fits ? *id : slice_of("", 0);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Loads an accepted proposal. For a rival text, loads the main proposal instead, because the rival
 * was decided on that track and in that category. */
static enum conclave_code load_decided(struct kv_transaction *transaction, struct slice id,
                                       struct proposal *proposal)
{
    struct workflow_run run;
    TRY(proposal_load(transaction, id, proposal));
    enum conclave_code code = workflow_run_load(transaction, proposal->number, NULL, &run);
    if (code != CONCLAVE_OK || run.main == 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(workflow_run_load(transaction, run.main, NULL, &run));
    return proposal_load(transaction, run.id, proposal);
}

static enum conclave_code check_replaced(struct machine_context *context, struct slice track,
                                         struct slice category, struct slice id)
{
    struct proposal replaced;
    struct track_version version;
    struct constitution constitution;
    struct slice owner = slice_of("", 0);
    enum conclave_code code = load_decided(context->transaction, id, &replaced);
    if (code == CONCLAVE_OK) {
        code = find_owner(context->transaction, &replaced, &owner, &version);
    }
    if (code == CONCLAVE_OK) {
        code = constitution_load(context->transaction, 0, &constitution);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (owner.size > 0 && version.track.repeal.count > 0) {
        return labels_have(&version.track.repeal, track)
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_REPLACES_NEEDS_TRACK, .proposal = id,
                            .track = version.track.repeal.items[0]);
    }
    if (owner.size > 0 && replaced.category.size > 0) {
        return track_category_equal(replaced.category, category) && slice_equal(owner, track)
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_REPLACES_NEEDS_CATEGORY, .proposal = id,
                            .value = replaced.category, .track = owner);
    }
    owner = owner.size > 0 ? owner : constitution.amending_track;
    return slice_equal(owner, track)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_REPLACES_NEEDS_TRACK, .proposal = id, .track = owner);
}

enum conclave_code placement_check_replaces(struct machine_context *context, struct slice track,
                                            struct slice category, const struct replaces *replaces)
{
    for (uint32_t i = 0; i < replaces->count; i++) {
        TRY(check_replaced(context, track, category, slice_of_text(replaces->ids[i])));
    }
    return CONCLAVE_OK;
}
