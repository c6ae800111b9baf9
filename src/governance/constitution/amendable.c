/* See amendable.h. */
#include "governance/constitution/amendable.h"

#include "common/base/mutant.h"
#include "governance/constitution/file_track.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/policy/policy_store.h"

/* A review that ends an amendment when it is late must leave the sponsors this much time. */
#define SPONSOR_LEAST_MS (3600ull * 1000u)

/* Returns the first of `groups` that is not in `list`, or an empty slice. `members` includes every
 * group, but not the applicants. */
static struct slice first_missing(const struct labels *groups, const struct labels *list)
{
    bool has_members = labels_have(list, slice_of_text(GROUP_MEMBERS));
    for (uint32_t i = 0; i < groups->count; i++) {
        struct slice name = groups->items[i];
        if (!labels_have(list, name) && (!has_members || slice_is_text(name, GROUP_APPLICANTS))) {
            return name;
        }
    }
    return slice_of_text("");
}

/* Returns the groups of a step, with `members` in place of the empty list. */
static struct labels groups_of(const struct track_step *step)
{
    const struct labels members = {.count = 1, .items = {slice_of_text(GROUP_MEMBERS)}};
    return step->classes.count > 0 ? step->classes : members;
}

/* --- The track --- */

static enum conclave_code check_authors(struct machine_context *context, struct file *file,
                                        struct slice id, const struct track *track,
                                        const struct labels *voters)
{
    if (track->managers.count > 0 && !MUTANT(amending_track_managed)) {
        place_text(&file->place, 2, "managers");
        return refuse(context, REFUSAL_AMENDING_MANAGERS, .track = id);
    }
    struct slice missing = first_missing(voters, &track->from);
    place_text(&file->place, 2, "from");
    if (missing.size > 0) {
        return refuse(context, REFUSAL_AMENDING_FROM, .group = missing, .track = id);
    }
    /* An officer could register applicants, and let them use up the amendments' open polls. */
    return labels_have(&track->from, slice_of_text(GROUP_APPLICANTS))
               ? refuse(context, REFUSAL_AMENDING_APPLICANTS, .track = id)
               : CONCLAVE_OK;
}

static enum conclave_code check_review(struct machine_context *context, struct file *file,
                                       const struct track_step *step, const struct labels *voters)
{
    const struct labels sponsors = groups_of(step);
    if (!step->sponsors) {
        file_place_step(file, step, "objections");
        return refuse(context, REFUSAL_AMENDING_OBJECTIONS, .step = step->name);
    }
    if (first_missing(&sponsors, voters).size > 0 || first_missing(voters, &sponsors).size > 0) {
        file_place_step(file, step, "by");
        return refuse(context, REFUSAL_AMENDING_SPONSORS, .step = step->name);
    }
    if ((step->late == LATE_REJECT || step->late == LATE_RETURN) &&
        step->within_ms < SPONSOR_LEAST_MS) {
        file_place_step(file, step, "within");
        return refuse(context, REFUSAL_AMENDING_REVIEW_SHORT, .step = step->name,
                      .limit_ms = SPONSOR_LEAST_MS);
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_step(struct machine_context *context, struct file *file,
                                     const struct track_step *step, const struct labels *voters)
{
    switch (step->kind) {
    case STEP_REVIEW:
        return check_review(context, file, step, voters);
    case STEP_DISCUSSION:
        file_place_step(file, step, "late");
        return step->late == LATE_NEXT
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_AMENDING_DISCUSSION, .step = step->name);
    case STEP_WORK:
        file_place_step(file, step, NULL);
        return refuse(context, REFUSAL_AMENDING_WORK, .step = step->name);
    case STEP_VOTE:
    case STEP_ENACT:
        return CONCLAVE_OK;
    }
    UNREACHABLE("kind of step");
}

/* --- The powers --- */

/* Refuses a power that a group holds without `rules`. */
static enum conclave_code check_power(struct machine_context *context, struct file *file,
                                      const struct labels *rulers, enum power power,
                                      struct slice group)
{
    struct labels holders;
    enum conclave_code code = power_groups(context->transaction, power, group, &holders);
    struct slice missing = code == CONCLAVE_OK ? first_missing(&holders, rulers)
                                               : slice_of_text("");
    if (missing.size == 0) {
        return code;
    }
    struct slice name = slice_of_text("");
    for (uint32_t i = 0; name.size == 0 && i < file_count(file->powers); i++) {
        enum power other;
        struct slice other_group;
        if (power_parse(file_name(file->powers, i), &other, &other_group) && other == power &&
            slice_equal(other_group, group)) {
            name = file_name(file->powers, i);
        }
    }
    place_entry(&file->place, "powers", name);
    return refuse_with(context,
                       labels_have(rulers, group) ? REFUSAL_AMENDING_POWER_RULERS
                                                  : REFUSAL_AMENDING_POWER_VOTERS,
                       &(const struct refusal_details){.group = missing, .power = name});
}

/* Refuses `group:G` without `rules` for each of the groups. */
static enum conclave_code check_appointments(struct machine_context *context, struct file *file,
                                             const struct labels *rulers,
                                             const struct labels *groups)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < groups->count; i++) {
        code = check_power(context, file, rulers, POWER_GROUP, groups->items[i]);
    }
    return code;
}

/* Refuses a policy that needs experts, or whose veto group an officer could fill by hand. */
static enum conclave_code check_policy(struct machine_context *context, struct file *file,
                                       const struct labels *rulers, struct slice id)
{
    struct policy_version found;
    enum conclave_code code = policy_load(context->transaction, id, 0, &found);
    if (code == CONCLAVE_OK && found.policy.rule.has_experts) {
        place_entry(&file->place, "policies", id);
        place_text(&file->place, 2, "experts");
        return refuse(context, REFUSAL_AMENDING_EXPERTS, .policy = id);
    }
    return code == CONCLAVE_OK && found.policy.rule.has_veto
               ? check_power(context, file, rulers, POWER_GROUP, found.policy.veto_class)
               : code;
}

static enum conclave_code check_powers(struct machine_context *context, struct file *file,
                                       const struct track_step *vote)
{
    const struct slice none = slice_of_text("");
    struct labels rulers;
    enum conclave_code code = power_groups(context->transaction, POWER_RULES, none, &rulers);
    if (code == CONCLAVE_OK && labels_have(&rulers, slice_of_text(GROUP_APPLICANTS))) {
        place_entry(&file->place, "powers", slice_of_text("rules"));
        return refuse(context, REFUSAL_AMENDING_RULES_APPLICANTS);
    }
    if (code == CONCLAVE_OK) {
        code = check_power(context, file, &rulers, POWER_MEMBERSHIP, none);
    }
    if (code == CONCLAVE_OK) {
        code = check_appointments(context, file, &rulers, &vote->classes);
    }
    if (code == CONCLAVE_OK) {
        code = check_appointments(context, file, &rulers, &rulers);
    }
    if (code == CONCLAVE_OK) {
        code = check_policy(context, file, &rulers, vote->policy);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < vote->policy_count; i++) {
        code = check_policy(context, file, &rulers, vote->policies[i].policy);
    }
    return code;
}

enum conclave_code amendable_check(struct machine_context *context, struct file *file,
                                   struct slice id, const struct track *track)
{
    ASSERT(track->amends);
    if (track_find_vote(track) == track->step_count) {
        return refuse(context, REFUSAL_AMENDING_NO_VOTE, .track = id);
    }
    const struct track_step *vote = &track->steps[track_find_vote(track)];
    const struct labels voters = groups_of(vote);
    place_entry(&file->place, "tracks", id);
    enum conclave_code code = check_authors(context, file, id, track, &voters);
    for (uint32_t i = 0; code == CONCLAVE_OK && track->steps[i].kind != STEP_ENACT; i++) {
        code = check_step(context, file, &track->steps[i], &voters);
    }
    return code == CONCLAVE_OK ? check_powers(context, file, vote) : code;
}
