/* See turn.h. */
#include "governance/workflow/turn.h"

#include "common/base/state_version.h"
#include "governance/effect/effect_store.h"
#include "governance/run/attached_index.h"
#include "governance/state/query.h"

enum conclave_code turn_carries_file(struct kv_transaction *transaction, struct slice id,
                                     bool *carries)
{
    struct slice effects;
    struct codec_tree tree;
    *carries = false;
    TRY(effects_load(transaction, id, LIMIT_REVISIONS, &effects));
    if (effects.size == 0) {
        return CONCLAVE_OK;
    }
    TRY(codec_parse(&tree, effects));
    for (uint32_t i = 0; !*carries && i < tree.root.via.array.size; i++) {
        *carries = query_map_value(&tree.root.via.array.ptr[i], "constitution.apply") != NULL;
    }
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

enum conclave_code turn_is_needed(const struct workflow *workflow, bool *needs)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run option;
    struct scan scan;
    *needs = false;
    if (workflow->context->head.state_version < STATE_VERSION_6 ||
        !workflow->version.track.amends) {
        return CONCLAVE_OK;
    }
    TRY(turn_carries_file(transaction, workflow->run.id, needs));
    attached_scan(&scan, workflow->run.number, ATTACHED_OPTIONS);
    for (uint32_t reads = 0; !*needs && reads < LIMIT_OPTIONS; reads++) {
        enum conclave_code code = workflow_run_next(transaction, &scan, &option);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        TRY(turn_carries_file(transaction, option.id, needs));
    }
    *needs = true; /* also if there are too many rivals to read */
    return CONCLAVE_OK;
}

bool turn_is_held(const struct workflow_run *run)
{
    return run->has_turn != 0 && run->state == RUN_ACTIVE &&
           (run->kind == STEP_VOTE ? run->stuck == STUCK_NOT
                                   : run->kind == STEP_ENACT || run->passed.size > 0);
}

static void scan_turns(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_TURN);
    scan_begin(scan, &prefix);
}

enum conclave_code turn_load(struct kv_transaction *transaction, struct workflow_run *run)
{
    struct scan scan;
    enum conclave_code code = CONCLAVE_OK;
    *run = (struct workflow_run){0};
    scan_turns(&scan);
    while (code == CONCLAVE_OK && !turn_is_held(run)) {
        code = workflow_run_next(transaction, &scan, run);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code add_holder(struct workflow *workflow)
{
    struct key key;
    workflow->run.has_turn = 1;
    key_of_u32(&key, KEY_TURN, workflow->run.number);
    return store_put_empty(workflow->context->transaction, &key);
}

enum conclave_code turn_grant(struct workflow *workflow)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run earlier;
    struct scan scan;
    enum conclave_code code;
    scan_turns(&scan);
    while ((code = workflow_run_next(transaction, &scan, &earlier)) == CONCLAVE_OK) {
        struct key key;
        key_of_u32(&key, KEY_TURN, earlier.number);
        if (!turn_is_held(&earlier)) {
            TRY(store_remove(transaction, &key));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? add_holder(workflow) : code;
}

enum conclave_code turn_inherit(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    bool needs = false;
    if (run->has_turn == 0 && run->state == RUN_ACTIVE &&
        (run->stuck == STUCK_NOT || run->kind != STEP_VOTE) && run->waits == 0 &&
        (run->poll.size > 0 || run->passed.size > 0)) {
        TRY(turn_is_needed(workflow, &needs));
    }
    if (!needs) {
        return CONCLAVE_OK;
    }
    TRY(add_holder(workflow));
    return workflow_run_save(workflow->context, run);
}
