/* See file_ways.h. */
#include "governance/constitution/file_ways.h"

#include "governance/constitution/file_conditions.h"
#include "governance/constitution/file_step.h"
#include "governance/constitution/file_track.h"
#include "governance/policy/policy_store.h"

void ways_place_end(struct file *file, const struct track_step *step, enum route_end end)
{
    bool is_written = step_route_written(step, end) != ROUTE_DEFAULT;
    file_place_step(file, step, is_written ? "routes" : end == ROUTE_LATE ? "late" : NULL);
    if (is_written) {
        place_text(&file->place, file->place.depth, route_end_name(end));
    }
}

/* --- Single routes --- */

static enum conclave_code check_route(struct machine_context *context, const struct track *track,
                                      uint32_t index, enum route_end end)
{
    const struct track_step *step = &track->steps[index];
    uint32_t enact = track_find_enact(track);
    uint32_t target = track_route(track, index, end);
    bool is_step = target < track->step_count;
    bool is_late_return = end == ROUTE_LATE && target == ROUTE_AUTHOR;
    if (step_route_written(step, end) == ROUTE_DEFAULT && !is_late_return) {
        return index > enact && end == ROUTE_LATE && target == ROUTE_REJECT
                   ? refuse(context, REFUSAL_FILE_REJECT_ENACTED, .step = step->name)
                   : CONCLAVE_OK;
    }
    if (!ways_has_end(step, end)) {
        return refuse(context, REFUSAL_FILE_ROUTE_NEVER, .step = step->name,
                      .value = slice_of_text(route_end_name(end)),
                      .state = slice_of_text("a review that counts objections"));
    }
    if (end >= ROUTE_ENDS_BEFORE_7 && track->elects_group.size == 0) {
        return refuse(context, REFUSAL_FILE_ROUTE_NEVER, .step = step->name,
                      .value = slice_of_text(route_end_name(end)),
                      .state = slice_of_text("a track with `elects`"));
    }
    if (index < enact && is_step && target > enact) {
        return refuse(context, REFUSAL_FILE_ROUTE_PAST_ENACT, .step = step->name,
                      .other = route_target_name(track, target));
    }
    /* A loop would use up the attempts of a step, and so reject a proposal that is in force. */
    return index > enact && (!is_step || target <= index)
               ? refuse(context, REFUSAL_FILE_ROUTE_BACK, .step = step->name,
                        .other = route_target_name(track, target))
               : CONCLAVE_OK;
}

enum conclave_code ways_check_routes(struct machine_context *context, struct file *file,
                                     const struct track *track)
{
    for (uint32_t i = 0; i < track->step_count; i++) {
        for (enum route_end end = 0; end < ROUTE_ENDS; end++) {
            enum conclave_code code = check_route(context, track, i, end);
            if (code != CONCLAVE_OK) {
                ways_place_end(file, &track->steps[i], end);
                return code;
            }
        }
    }
    return CONCLAVE_OK;
}

/* --- Whole ways --- */

/* The strongest approval that a proposal has on its way so far. */
enum support {
    SUPPORT_NONE,
    SUPPORT_REVIEW,
    SUPPORT_VOTE,
    SUPPORT_UNCHOSEN, /* it may have options, and no vote has chosen among them */
    SUPPORTS
};

/* One of the states in which a proposal can arrive at a step. */
struct arrival {
    enum support support;
    bool has_options;
    bool has_winner; /* a vote with options has passed, so a rival may be the only one left */
    /* For the refusal: the step and the end at which the proposal was left without support. `cause`
     * is step_count until one is known. The end ROUTE_ENDS stands for a motion. */
    uint32_t cause;
    enum route_end cause_end;
};

/* A depth-first search that visits each step at most once in each state. */
struct walk {
    const struct ways *ways;
    bool is_visited[LIMIT_STEPS][SUPPORTS][2][2];
    uint32_t reached;
    uint32_t with_options; /* the steps at which a proposal can have options */
    bool has_fault;
    struct arrival fault; /* the first arrival at `enact` without support */
};

static enum support support_after(const struct track *track, const struct track_step *step,
                                  enum route_end end, enum support before)
{
    bool is_election = track->elects_group.size > 0;
    if (end == ROUTE_PASSED || (end == ROUTE_UNOPPOSED && is_election)) {
        return SUPPORT_VOTE;
    }
    if (end == ROUTE_UNOPPOSED) {
        return SUPPORT_NONE;
    }
    if (before == SUPPORT_UNCHOSEN || (step->kind != STEP_REVIEW && step->kind != STEP_VOTE)) {
        return before;
    }
    switch (end) {
    case ROUTE_DONE: /* a kept review may have approved an earlier text */
        return before != SUPPORT_NONE || step->keep_reviews ? before : SUPPORT_REVIEW;
    case ROUTE_LATE:
    case ROUTE_NO_QUORUM:
    case ROUTE_NOT_OPENED:
    case ROUTE_NO_MEETING:
        /* A step that ends undecided does not undo a passed vote. But an earlier review is not
         * enough, because it may only have collected sponsors. */
        return before == SUPPORT_VOTE ? SUPPORT_VOTE : SUPPORT_NONE;
    default:
        return SUPPORT_NONE;
    }
}

static void visit(struct walk *walk, uint32_t index, struct arrival arrival);

static void follow_routes(struct walk *walk, uint32_t index, struct arrival arrival)
{
    const struct track *track = walk->ways->track;
    const struct track_step *step = &track->steps[index];
    bool decides = step->kind == STEP_REVIEW || step->kind == STEP_VOTE;
    for (enum route_end end = 0; end < ROUTE_ENDS; end++) {
        uint32_t next = ways_next(track, index, end);
        struct arrival after = arrival;
        after.support = support_after(track, step, end, arrival.support);
        after.has_winner |= arrival.has_options && end == ROUTE_PASSED;
        after.has_options &= end != ROUTE_UNOPPOSED || after.has_winner ||
                             track->elects_group.size > 0;
        if (after.support == SUPPORT_NONE && (decides || arrival.cause == track->step_count)) {
            after.cause = decides || next == walk->ways->enact ? index : arrival.cause;
            after.cause_end = end;
        }
        if (next < track->step_count) {
            visit(walk, next, after);
        }
    }
}

static void visit(struct walk *walk, uint32_t index, struct arrival arrival)
{
    const struct ways *ways = walk->ways;
    if ((ways->optioned & WAYS_STEP(index)) != 0) {
        arrival = (struct arrival){SUPPORT_UNCHOSEN, true, false, index, ROUTE_DONE};
    }
    bool *is_visited =
        &walk->is_visited[index][arrival.support][arrival.has_options][arrival.has_winner];
    if (*is_visited) {
        return;
    }
    *is_visited = true;
    walk->reached |= WAYS_STEP(index);
    walk->with_options |= arrival.has_options ? WAYS_STEP(index) : 0;
    if (index == ways->enact && !walk->has_fault &&
        (arrival.support == SUPPORT_NONE || arrival.support == SUPPORT_UNCHOSEN)) {
        walk->has_fault = true;
        walk->fault = arrival;
    }
    follow_routes(walk, index, arrival);
    if (arrival.cause == ways->track->step_count && ways->moved[index] != 0) {
        arrival.cause = index;
        arrival.cause_end = ROUTE_ENDS;
    }
    for (uint32_t next = 0; next <= ways->enact; next++) {
        if ((ways->moved[index] & WAYS_STEP(next)) != 0) {
            visit(walk, next, arrival);
        }
    }
}

static enum conclave_code refuse_way(struct machine_context *context, struct file *file,
                                     const struct track *track, const struct arrival *fault)
{
    const struct track_step *step = &track->steps[fault->cause];
    if (fault->support == SUPPORT_UNCHOSEN) {
        file_place_step(file, step, "takes");
        return refuse(context, REFUSAL_FILE_WAY_UNCHOSEN, .step = step->name);
    }
    if (fault->cause_end == ROUTE_ENDS) {
        file_place_step(file, step, "takes");
        return refuse(context, REFUSAL_FILE_WAY_UNDECIDED, .step = step->name,
                      .state = slice_of_text("moved"));
    }
    if (step->keep_reviews && fault->cause_end == ROUTE_DONE) {
        file_place_step(file, step, "keep_reviews");
        return refuse(context, REFUSAL_FILE_WAY_KEPT, .step = step->name);
    }
    ways_place_end(file, step, fault->cause_end);
    return refuse(context, REFUSAL_FILE_WAY_UNDECIDED, .step = step->name,
                  .state = slice_of_text(route_end_name(fault->cause_end)));
}

/* Refuses a policy whose method does not fit the ballot, or that needs more voters than their
 * groups have seats. The method `score` fits a ballot with or without options. */
static enum conclave_code check_policy(struct machine_context *context, struct file *file,
                                       const struct track_step *step, struct slice id,
                                       bool has_options)
{
    struct policy_version found;
    const struct policy *policy = &found.policy;
    TRY(policy_load(context->transaction, id, 0, &found));
    if (has_options && policy->rule.method == TALLY_YESNO) {
        return refuse(context, REFUSAL_FILE_POLICY_SINGLE, .step = step->name, .policy = id);
    }
    if (step_route_written(step, ROUTE_RUNOFF) != ROUTE_DEFAULT &&
        policy->rule.method != TALLY_APPROVAL) {
        ways_place_end(file, step, ROUTE_RUNOFF);
        return refuse(context, REFUSAL_FILE_ROUTE_NEVER, .step = step->name,
                      .value = slice_of_text(route_end_name(ROUTE_RUNOFF)),
                      .state = slice_of_text("the method `approval`"));
    }
    if (!has_options && policy->rule.method > TALLY_SCORE) {
        return refuse(context, REFUSAL_FILE_POLICY_OPTIONS, .step = step->name, .policy = id);
    }
    return file_check_conditions_pass(context, file, id, policy, file_seats(file, &step->classes));
}

static enum conclave_code check_vote(struct machine_context *context, struct file *file,
                                     const struct track_step *step, bool has_options)
{
    static const enum route_end ends[] = {ROUTE_TIED, ROUTE_UNOPPOSED, ROUTE_RUNOFF};
    for (size_t i = 0; !has_options && i < COUNT_OF(ends); i++) {
        if (step_route_written(step, ends[i]) != ROUTE_DEFAULT) {
            ways_place_end(file, step, ends[i]);
            return refuse(context, REFUSAL_FILE_ROUTE_NEVER, .step = step->name,
                          .value = slice_of_text(route_end_name(ends[i])),
                          .state = slice_of_text("an earlier discussion that takes options"));
        }
    }
    file_place_step(file, step, NULL);
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i <= step->policy_count; i++) {
        code = check_policy(context, file, step, file_step_policy(step, i), has_options);
    }
    return code;
}

enum conclave_code ways_check(struct machine_context *context, struct file *file,
                              const struct ways *ways)
{
    const struct track *track = ways->track;
    struct walk walk = {.ways = ways};
    visit(&walk, 0, (struct arrival){.cause = track->step_count});
    /* An option is decided by the vote on its main proposal. */
    if (walk.has_fault && track->attaches != ATTACHES_OPTION) {
        return refuse_way(context, file, track, &walk.fault);
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        const struct track_step *step = &track->steps[i];
        if ((walk.reached & WAYS_STEP(i)) == 0) {
            file_place_step(file, step, NULL);
            return refuse(context, REFUSAL_FILE_STEP_UNREACHED, .step = step->name);
        }
        if (step->kind == STEP_VOTE) {
            TRY(check_vote(context, file, step, (walk.with_options & WAYS_STEP(i)) != 0));
        }
    }
    return CONCLAVE_OK;
}
