/* See file_links.h. */
#include "governance/constitution/file_links.h"

#include "governance/constitution/amendable.h"
#include "governance/constitution/file_election.h"
#include "governance/constitution/file_step.h"
#include "governance/constitution/file_track.h"
#include "governance/constitution/file_ways.h"
#include "governance/group/group.h"
#include "governance/policy/policy_conditions.h"
#include "governance/policy/policy_store.h"
#include "governance/track/track_store.h"

/* A summary of a track that is named in `takes`. A file can name the same track thousands of times,
 * so the track is loaded only once. */
struct taken {
    bool is_read; /* false: no discussion has named the track so far */
    enum track_attaches attaches;
    struct slice move_to;
    bool adds_candidates;
    uint32_t measures;    /* a bitmap of the measures in its conditions */
    struct labels voters; /* the groups that vote in all its votes, or `members` */
};

struct linking {
    struct machine_context *context;
    struct file *file;
    struct taken taken[LIMIT_CONSTITUTION_ITEMS]; /* by the position of a track in the file */
    struct slice id;                              /* of the track that is being checked */
    struct ways ways;
    uint32_t measures[LIMIT_STEPS]; /* for each vote, the measures that were checked */
};

static enum conclave_code load(struct machine_context *context, struct slice id,
                               struct track_version *found)
{
    enum conclave_code code = track_load(context->transaction, id, 0, NULL, found);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- The track of attached proposals --- */

static enum conclave_code check_attached(struct linking *linking)
{
    static const char *const keys[] = {"categories", "admits", "recuse", "repeal", "elects"};
    struct machine_context *context = linking->context;
    struct file *file = linking->file;
    const struct track *track = linking->ways.track;
    for (size_t i = 0; i < COUNT_OF(keys); i++) {
        if (file_get(file_find(file->tracks, linking->id), keys[i]) != NULL) {
            return refuse(context, REFUSAL_FILE_ATTACHED_KEY, .track = linking->id,
                          .field = slice_of_text(keys[i]));
        }
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        const struct track_step *step = &track->steps[i];
        bool is_odd = step->kind == STEP_VOTE || step->kind == STEP_WORK ||
                      i > linking->ways.enact ||
                      (step->kind == STEP_ENACT && step->at_least_ms > 0);
        file_place_step(file, step, NULL);
        if (step->takes.count > 0) {
            return refuse(context, REFUSAL_FILE_ATTACHED_KEY, .track = linking->id,
                          .field = slice_of_text("takes"));
        }
        if (track->attaches == ATTACHES_OPTION && is_odd) {
            return refuse(context, REFUSAL_TRACK_OPTION_STEP, .step = step->name);
        }
    }
    return CONCLAVE_OK;
}

/* --- The key `takes` --- */

/* Returns whether a move from the step `from` to `target` lets a proposal reach `enact` without any
 * of `steps`, although the routes from `from` do not. */
static bool avoids(const struct ways *ways, uint32_t from, uint32_t target, uint32_t steps)
{
    uint32_t only_by_move = ways_reach(ways, WAYS_STEP(target), steps) &
                            ~ways_reach(ways, WAYS_STEP(from), steps);
    return (only_by_move & WAYS_STEP(ways->enact)) != 0;
}

/* Adds a motion to the graph. Refuses a motion that avoids a review or vote through which all ways
 * from the discussion lead. If the ways lead through different reviews or votes, refuses a motion
 * that avoids all of them. */
static enum conclave_code add_move(struct linking *linking, uint32_t from, struct slice id,
                                   struct slice to)
{
    struct ways *ways = &linking->ways;
    const struct track *track = ways->track;
    uint32_t target = route_find_target(track, to);
    if (target == ROUTE_REJECT || target == ROUTE_POSTPONE) {
        return CONCLAVE_OK;
    }
    if (target > ways->enact) {
        return refuse(linking->context, REFUSAL_FILE_MOVE_TARGET, .step = track->steps[from].name,
                      .value = id, .other = to);
    }
    uint32_t deciders = 0;
    for (uint32_t i = 0; (ways->moved[from] & WAYS_STEP(target)) == 0 && i < ways->enact; i++) {
        bool decides = track->steps[i].kind == STEP_REVIEW || track->steps[i].kind == STEP_VOTE;
        deciders |= decides ? WAYS_STEP(i) : 0;
    }
    for (uint32_t i = ways->enact; i-- > 0;) {
        if ((deciders & WAYS_STEP(i)) != 0 &&
            (avoids(ways, from, target, WAYS_STEP(i)) || avoids(ways, from, target, deciders))) {
            return refuse(linking->context, REFUSAL_FILE_MOVE_SKIPS,
                          .step = track->steps[from].name, .value = id,
                          .other = track->steps[i].name);
        }
    }
    ways->moved[from] |= WAYS_STEP(target);
    return CONCLAVE_OK;
}

/* Returns the first vote from this step on, or else the track's first vote. */
static uint32_t next_vote(const struct track *track, uint32_t from)
{
    uint32_t vote = from;
    while (vote < track->step_count && track->steps[vote].kind != STEP_VOTE) {
        vote++;
    }
    return vote < track->step_count ? vote : track_find_vote(track);
}

/* Reduces `common` to the groups that are also in `voters`. */
static void intersect(struct labels *common, const struct labels *voters)
{
    const struct labels before = labels_have(common, slice_of_text(GROUP_MEMBERS)) ? *voters
                                                                                   : *common;
    common->count = 0;
    for (uint32_t i = 0; i < before.count; i++) {
        if (labels_have(voters, before.items[i])) {
            common->items[common->count++] = before.items[i];
        }
    }
}

static enum conclave_code read_taken(struct linking *linking, struct slice id, struct taken *taken)
{
    struct track_version found;
    const struct track *track = &found.track;
    TRY(load(linking->context, id, &found));
    *taken = (struct taken){.is_read = true,
                            .attaches = track->attaches,
                            .move_to = track->move_to,
                            .voters = {1, {slice_of_text(GROUP_MEMBERS)}}};
    if (track->attaches == ATTACHES_OPTION) {
        const msgpack_object *effects = file_get(file_find(linking->file->tracks, id), "effects");
        const msgpack_object *body = file_get(&effects->via.array.ptr[0], "option.add");
        taken->adds_candidates = file_get(body, "member") != NULL;
    }
    for (uint32_t i = 0; i < track->condition_count; i++) {
        const struct condition condition = condition_of(track->conditions[i], CONDITION_OF_VOTE);
        taken->measures |= condition_measures(&condition);
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        if (track->steps[i].kind == STEP_VOTE && track->steps[i].classes.count > 0) {
            intersect(&taken->voters, &track->steps[i].classes);
        }
    }
    return CONCLAVE_OK;
}

/* Refuses a track of options whose conditions use a measure that a policy of this vote lacks. */
static enum conclave_code check_measures(struct machine_context *context,
                                         const struct track_step *vote, const struct track *taken)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i <= vote->policy_count; i++) {
        struct policy_version found;
        code = policy_load(context->transaction, file_step_policy(vote, i), 0, &found);
        bool has_options = code == CONCLAVE_OK && found.policy.rule.method != TALLY_YESNO;
        for (uint32_t j = 0; has_options && code == CONCLAVE_OK && j < taken->condition_count;
             j++) {
            const struct condition condition =
                condition_of(taken->conditions[j], CONDITION_OF_VOTE);
            code = policy_check_measures(context, &found.policy.rule, &condition);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Checks a track in `takes` against the main proposal's next vote after the discussion `from`. */
static enum conclave_code check_main_vote(struct linking *linking, uint32_t from, struct slice id,
                                          const struct taken *taken)
{
    struct machine_context *context = linking->context;
    const struct track *track = linking->ways.track;
    const uint32_t vote = next_vote(track, from);
    if (vote == track->step_count) {
        return CONCLAVE_OK;
    }
    const struct labels voters = file_step_groups(&track->steps[vote]);
    struct slice missing = file_first_missing(&voters, &taken->voters);
    if (missing.size > 0) {
        return refuse(context, REFUSAL_FILE_ATTACHED_VOTERS, .step = track->steps[from].name,
                      .value = id, .group = missing);
    }
    if ((taken->measures & ~linking->measures[vote]) == 0 && !track->amends) {
        return CONCLAVE_OK;
    }
    struct track_version found;
    TRY(load(context, id, &found));
    linking->measures[vote] |= taken->measures;
    if (taken->measures != 0) {
        TRY(check_measures(context, &track->steps[vote], &found.track));
    }
    return track->amends ? amendable_check_taken(context, track, from, id, &found.track)
                         : CONCLAVE_OK;
}

static enum conclave_code check_taken(struct linking *linking, uint32_t from, struct slice id)
{
    struct machine_context *context = linking->context;
    const struct track *track = linking->ways.track;
    const struct track_step *step = &track->steps[from];
    struct taken *taken = &linking->taken[file_position(linking->file->tracks, id)];
    if (!taken->is_read) {
        TRY(read_taken(linking, id, taken));
    }
    if (taken->attaches == ATTACHES_NONE) {
        return refuse(context, REFUSAL_FILE_TAKES_PLAIN, .step = step->name, .value = id);
    }
    bool is_election = track->elects_group.size > 0;
    if (taken->adds_candidates != is_election) {
        return refuse(context, REFUSAL_FILE_TAKES_KIND, .step = step->name, .value = id,
                      .state = slice_of_text(is_election ? "an election takes only candidates"
                                                         : "only an election takes candidates"));
    }
    linking->ways.optioned |= taken->attaches == ATTACHES_OPTION ? WAYS_STEP(from) : 0;
    if (taken->attaches == ATTACHES_MOVE) {
        TRY(add_move(linking, from, id, taken->move_to));
    }
    return check_main_vote(linking, from, id, taken);
}

static enum conclave_code check_takes(struct linking *linking, uint32_t from)
{
    const struct track_step *step = &linking->ways.track->steps[from];
    struct place *place = &linking->file->place;
    file_place_step(linking->file, step, "takes");
    if (from > linking->ways.enact) {
        return refuse(linking->context, REFUSAL_FILE_TAKES_ENACTED, .step = step->name);
    }
    const uint32_t depth = place->depth;
    for (uint32_t i = 0; i < step->takes.count; i++) {
        place_index(place, depth, i);
        TRY(check_taken(linking, from, step->takes.items[i]));
    }
    return CONCLAVE_OK;
}

/* --- All tracks --- */

/* Returns whether a track is for ordinary proposals, and not for attached ones or elections. */
static bool stands_alone(const msgpack_object *track)
{
    struct slice move_to;
    return file_track_attaches(track, &move_to) == ATTACHES_NONE &&
           file_get(track, "elects") == NULL;
}

static enum conclave_code check_own_keys(struct linking *linking)
{
    struct file *file = linking->file;
    const struct track *track = linking->ways.track;
    for (uint32_t i = 0; i < track->repeal.count; i++) {
        if (!stands_alone(file_find(file->tracks, track->repeal.items[i]))) {
            place_text(&file->place, 2, "repeal");
            return refuse(linking->context, REFUSAL_FILE_ATTACHED_REPEAL,
                          .value = track->repeal.items[i]);
        }
    }
    if (track->condition_count > 0 && track->attaches != ATTACHES_OPTION) {
        place_text(&file->place, 2, "conditions");
        return refuse(linking->context, REFUSAL_FILE_OPTION_CONDITIONS, .track = linking->id);
    }
    if (track->attaches != ATTACHES_NONE) {
        return check_attached(linking);
    }
    return track->elects_group.size > 0
               ? file_election_check(linking->context, file, linking->id, track)
               : CONCLAVE_OK;
}

static enum conclave_code check_track(struct linking *linking, const struct track *track)
{
    struct machine_context *context = linking->context;
    struct file *file = linking->file;
    ways_init(&linking->ways, track);
    memset(linking->measures, 0, sizeof linking->measures);
    place_entry(&file->place, "tracks", linking->id);
    TRY(check_own_keys(linking));
    for (uint32_t i = 0; i < track->step_count; i++) {
        if (track->steps[i].takes.count > 0) {
            TRY(check_takes(linking, i));
        }
    }
    if (track->elects_group.size > 0 && linking->ways.optioned == 0) {
        place_text(&file->place, 2, "steps");
        return refuse(context, REFUSAL_FILE_ELECTION_CANDIDATES, .track = linking->id);
    }
    TRY(ways_check(context, file, &linking->ways));
    return track->amends ? amendable_check(context, file, linking->id, track) : CONCLAVE_OK;
}

enum conclave_code file_links_check(struct machine_context *context, struct file *file)
{
    struct linking linking = {.context = context, .file = file};
    ASSERT(file_count(file->tracks) <= LIMIT_CONSTITUTION_ITEMS);
    for (uint32_t i = 0; i < file_count(file->tracks); i++) {
        struct track_version found;
        linking.id = file_name(file->tracks, i);
        TRY(load(context, linking.id, &found));
        TRY(check_track(&linking, &found.track));
    }
    for (uint32_t i = 0; i < file_count(file->tracks); i++) {
        struct slice move_to;
        if (!linking.taken[i].is_read &&
            file_track_attaches(&file->tracks->via.map.ptr[i].val, &move_to) != ATTACHES_NONE) {
            place_entry(&file->place, "tracks", file_name(file->tracks, i));
            return refuse(context, REFUSAL_FILE_ATTACHED_UNTAKEN,
                          .track = file_name(file->tracks, i));
        }
    }
    return CONCLAVE_OK;
}
