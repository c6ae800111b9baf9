/* Checks the vote steps whose ballots are sealed or secret. See track_check_hiding.
 *
 * The weights and the number of the present voters are not checked here, because they change. An
 * officer who appoints to a group could otherwise make a passed amendment fail. `conclave
 * constitution plan` warns of them instead. */
#include "governance/policy/policy_store.h"
#include "governance/track/track.h"
#include "governance/trustee/secrecy.h"
#include "governance/trustee/trustee.h"

enum conclave_code track_require_trustees(struct machine_context *context,
                                          enum hiding_mode of_policy, enum hiding_mode of_step)
{
    bool has_begun = false;
    TRY(secrecy_has_begun(context->transaction, &has_begun));
    const enum hiding_mode mode = hiding_stricter(of_policy, of_step, has_begun);
    return mode == HIDING_NONE ? CONCLAVE_OK : trustees_require(context, hiding_name(mode));
}

/* Refuses a key of the step that a poll in this mode cannot have. */
static enum conclave_code check_keys(struct machine_context *context, const struct track_step *step,
                                     enum hiding_mode mode)
{
    const struct {
        const char *key, *needs;
        bool is_wrong;
    } keys[] = {
        {"open_within", "sealed or secret", step->hiding.open_within_ms > 0 && mode == HIDING_NONE},
        {"least", "secret", step->hiding.least > 0 && mode != HIDING_SECRET},
        {"second", "sealed", step->hiding.second_for_ms > 0 && mode != HIDING_SEALED},
    };
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i].is_wrong) {
            return refuse(context, REFUSAL_STEP_HIDDEN_FIELD, .step = step->name,
                          .field = slice_of_text(keys[i].key),
                          .state = slice_of_text(keys[i].needs));
        }
    }
    return mode == HIDING_SECRET && step->delegation_steps > 0
               ? refuse(context, REFUSAL_STEP_SECRET_DELEGATION, .step = step->name,
                        .field = slice_of_text("delegation"))
               : CONCLAVE_OK;
}

static enum conclave_code check_under(struct machine_context *context,
                                      const struct track_step *step, struct slice policy,
                                      uint64_t voters_most)
{
    struct policy_version found;
    enum conclave_code code = policy_load(context->transaction, policy, 0, &found);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    /* A vote that may become secret must meet the demands of a secret one from the start. */
    const enum hiding_mode mode = hiding_stricter(found.policy.hidden, step->hiding.mode, true);
    TRY(check_keys(context, step, mode));
    if (mode == HIDING_NONE) {
        return CONCLAVE_OK;
    }
    const char *excluded = policy_excluded(context, &found.policy, mode);
    if (excluded != NULL) {
        return refuse(context, REFUSAL_STEP_HIDDEN_POLICY, .step = step->name, .policy = policy,
                      .kind = slice_of_text(excluded), .state = slice_of_text(hiding_name(mode)));
    }
    uint32_t least = step->hiding.least > 0 ? step->hiding.least : LIMIT_SECRET_LEAST;
    if (mode == HIDING_SECRET && voters_most < least) {
        return refuse(context, REFUSAL_STEP_SECRET_SEATS, .step = step->name, .got = voters_most,
                      .least = least);
    }
    return track_require_trustees(context, found.policy.hidden, step->hiding.mode);
}

enum conclave_code track_check_hiding(struct machine_context *context,
                                      const struct track_step *step, uint64_t voters_most)
{
    ASSERT(step->kind == STEP_VOTE);
    TRY(check_under(context, step, step->policy, voters_most));
    for (uint32_t i = 0; i < step->policy_count; i++) {
        TRY(check_under(context, step, step->policies[i].policy, voters_most));
    }
    return CONCLAVE_OK;
}
