/* See file_election.h. */
#include "governance/constitution/file_election.h"

#include "common/codec/object.h"
#include "governance/constitution/file_track.h"
#include "governance/policy/policy_store.h"

static enum conclave_code check_keys(struct machine_context *context, const struct file *file,
                                     struct slice id)
{
    static const char *const keys[] = {"categories", "from",      "managers", "may",
                                       "effects",    "admits",    "recuse",   "repeal",
                                       "max_open",   "min_weight"};
    const msgpack_object *map = file_find(file->tracks, id);
    for (size_t i = 0; i < COUNT_OF(keys); i++) {
        if (file_get(map, keys[i]) != NULL) {
            return refuse(context, REFUSAL_FILE_ELECTION_KEY, .track = id,
                          .field = slice_of_text(keys[i]));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_group(struct machine_context *context, struct file *file,
                                      struct slice id, const struct track *track)
{
    const msgpack_object *group = file_find(file->groups, track->elects_group);
    const msgpack_object *term = file_get(group, "term");
    uint64_t term_ms;
    place_text(&file->place, 2, "elects");
    if (file_get(group, "seats") == NULL) {
        return refuse(context, REFUSAL_FILE_ELECTION_SEATS, .group = track->elects_group);
    }
    for (uint32_t i = 0; !slice_equal(file_name(file->tracks, i), id); i++) {
        const msgpack_object *elects = file_get(&file->tracks->via.map.ptr[i].val, "elects");
        if (codec_is_text(file_get(elects, "group"), track->elects_group)) {
            return refuse(context, REFUSAL_FILE_ELECTION_TWICE, .other = file_name(file->tracks, i),
                          .track = id, .group = track->elects_group);
        }
    }
    /* A successor can be elected only in the last quarter of a term. */
    if (term != NULL && codec_get_u64(term, &term_ms) == CONCLAVE_OK &&
        track->elects_before_ms > term_ms / 4) {
        place_text(&file->place, 3, "before");
        return refuse(context, REFUSAL_FILE_ELECTION_EARLY, .got_ms = track->elects_before_ms,
                      .limit_ms = term_ms / 4);
    }
    return CONCLAVE_OK;
}

/* Checks the policy of a vote. There is only one, because an election has no category. */
static enum conclave_code check_vote(struct machine_context *context, struct file *file,
                                     const struct track *track, const struct track_step *step)
{
    const struct labels elected = {.count = 1, .items = {track->elects_group}};
    const msgpack_object *group = file_find(file->groups, track->elects_group);
    struct policy_version found;
    const struct tally_rule *rule = &found.policy.rule;
    enum conclave_code code = policy_load(context->transaction, step->policy, 0, &found);
    file_place_step(file, step, "policy");
    TRY(code);
    if (rule->method == TALLY_STV && file_get(group, "cap") != NULL) {
        return refuse(context, REFUSAL_GROUP_CAP_WITH_STV, .group = track->elects_group);
    }
    return (rule->has_veto || rule->has_experts) && file_seats(file, &elected) > 1
               ? refuse(context, REFUSAL_FILE_ELECTION_POLICY, .policy = step->policy,
                        .group = track->elects_group)
               : CONCLAVE_OK;
}

enum conclave_code file_election_check(struct machine_context *context, struct file *file,
                                       struct slice id, const struct track *track)
{
    TRY(check_keys(context, file, id));
    TRY(check_group(context, file, id, track));
    for (uint32_t i = 0; i < track_find_enact(track); i++) {
        const struct track_step *step = &track->steps[i];
        uint32_t if_late = track_route(track, i, ROUTE_LATE);
        file_place_step(file, step, "late");
        if (step->kind == STEP_VOTE) {
            TRY(check_vote(context, file, track, step));
        } else if (step->kind == STEP_DISCUSSION && if_late >= track->step_count) {
            return refuse(context, REFUSAL_ELECTION_DISCUSSION, .step = step->name);
        } else if (if_late == ROUTE_DEFAULT) {
            return refuse(context, REFUSAL_FILE_ELECTION_LATE, .step = step->name);
        }
    }
    return CONCLAVE_OK;
}
