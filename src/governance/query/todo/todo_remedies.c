/* Adds silent members, and groups that have too few holders to review, to the lists of those who
 * can do something about it. Each item names the shortest way (run/remedy.h), and is left out while
 * a proposal with that effect is going forward. */
#include <inttypes.h>
#include <stdio.h>

#include "common/base/state_version.h"
#include "governance/effect/effect_store.h"
#include "governance/group/election_plan.h"
#include "governance/group/group.h"
#include "governance/member/silence.h"
#include "governance/query/todo/todo.h"
#include "governance/run/remedy.h"
#include "governance/run/workflow_run.h"
#include "governance/state/in_file.h"

#define DETAIL_BYTES (LIMIT_ID_BYTES + 96u)

#define UNDERWAY_MAX 256u /* with more, an item may stay although a proposal takes its way */

/* The effects of the proposals that are going forward. They point into the store. */
struct underway {
    bool is_read;
    uint32_t count;
    struct slice effects[UNDERWAY_MAX];
};

static enum conclave_code read_underway(struct kv_transaction *transaction,
                                        struct underway *underway)
{
    struct key prefix;
    struct scan scan;
    struct slice id;
    enum conclave_code code = CONCLAVE_OK;
    key_begin(&prefix, KEY_RUN_OPEN);
    scan_begin(&scan, &prefix);
    underway->is_read = true;
    while (underway->count < UNDERWAY_MAX &&
           (code = scan_next(transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        struct proposal proposal;
        struct workflow_run run;
        struct slice effects;
        TRY(proposal_load(transaction, id, &proposal));
        TRY(workflow_run_load(transaction, proposal.number, NULL, &run));
        TRY(effects_load(transaction, id, proposal.revision, &effects));
        if (effects.size > 0 && run.state == RUN_ACTIVE && run.stuck == STUCK_NOT &&
            proposal.stage != PROPOSAL_ACCEPTED) {
            underway->effects[underway->count++] = effects;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Adds the item, with the member's shortest way to the goal. Adds nothing if the member has no way,
 * or if that way needs a proposal and somebody has already submitted one. */
static enum conclave_code add(const struct todo *todo, const struct remedy_goal *goal,
                              struct underway *underway, struct todo_waiting item)
{
    static const char *const states[] = {
        [REMEDY_POWER] = "power", [REMEDY_FIXED] = "track", [REMEDY_WRITTEN] = "effect"};
    struct kv_transaction *transaction = todo->query->transaction;
    char on[sizeof "track/" + LIMIT_ID_BYTES] = "";
    struct remedy remedy;
    bool is_proposed = false;
    TRY(remedy_find(transaction, todo->member, goal, todo->now_ms, &remedy));
    if (remedy.way == REMEDY_NONE) {
        return CONCLAVE_OK;
    }
    if (remedy.way != REMEDY_POWER) {
        (void)snprintf(on, sizeof on, "track/%.*s", TEXT_ARGUMENTS(remedy.track));
        if (!underway->is_read) {
            TRY(read_underway(transaction, underway));
        }
        for (uint32_t i = 0; i < underway->count && !is_proposed; i++) {
            TRY(remedy_effects_reach(underway->effects[i], goal, &is_proposed));
        }
    }
    item.on = slice_of_text(on);
    item.state = states[remedy.way];
    return is_proposed ? CONCLAVE_OK : todo_add(todo, &item);
}

static bool can_act(const struct todo *todo)
{
    return todo->has_constitution && todo->member->status == MEMBER_ACTIVE;
}

/* --- Silent members --- */

#define SILENT_LISTED 20u /* the others follow when these are gone */

static enum conclave_code add_silent(const struct todo *todo, struct underway *underway,
                                     uint32_t number, const struct silence *silence,
                                     uint32_t others_silent)
{
    struct member member;
    const struct remedy_goal goal = {.leaver = &member,
                                     .is_silent = true,
                                     .others_silent = others_silent,
                                     .group = slice_of("", 0)};
    char detail[DETAIL_BYTES];
    TRY(member_load(todo->query->transaction, number, &member));
    (void)snprintf(detail, sizeof detail, "has missed %" PRIu32 " votes or reviews in a row",
                   silence->missed);
    return add(todo, &goal, underway,
               (struct todo_waiting){.kind = "silent",
                                     .id = member.id,
                                     .title = member.name.size > 0 ? member.name : member.id,
                                     .detail = detail,
                                     .since_ms = silence->found_ms});
}

/* Counts the silent, except the member who asks and so can vote. */
static enum conclave_code count_silent(const struct todo *todo, uint32_t *count)
{
    struct scan scan;
    struct silence silence;
    uint32_t number;
    enum conclave_code code;
    silence_scan(&scan);
    while ((code = silence_next(todo->query->transaction, &scan, &number, &silence)) ==
           CONCLAVE_OK) {
        *count += silence.found_ms != 0 && number != todo->member->number;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code todo_silent(const struct todo *todo)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct scan scan;
    struct silence silence;
    struct underway underway = {.is_read = false};
    uint32_t number;
    uint32_t listed = 0;
    uint32_t count = 0;
    enum conclave_code code = CONCLAVE_OK;
    if (can_act(todo)) {
        TRY(count_silent(todo, &count));
    }
    silence_scan(&scan);
    while (listed < count && listed < SILENT_LISTED &&
           (code = silence_next(transaction, &scan, &number, &silence)) == CONCLAVE_OK) {
        if (silence.found_ms == 0 || number == todo->member->number) {
            continue;
        }
        listed++;
        TRY(add_silent(todo, &underway, number, &silence, count - 1));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Vacancies --- */

/* Returns how many holders a review needs, so that it can end whoever the author is. */
static uint32_t holders_needed(const struct track *track, const struct track_step *step)
{
    bool only_applicants = track->from.count == 1 &&
                           slice_is_text(track->from.items[0], GROUP_APPLICANTS);
    bool has_author = !only_applicants && track->elects_group.size == 0;
    return step->approvals + (has_author && !step->self_review ? 1 : 0);
}

/* Sets `is_asked` if the member holds any group, or has a proposal that lacks reviewers. Asking
 * everybody would wake a whole hive for one seat. */
static enum conclave_code is_asked_to_fill(const struct todo *todo, bool *is_asked)
{
    struct kv_transaction *transaction = todo->query->transaction;
    const struct labels *lists[] = {&todo->member->classes, &todo->member->roles};
    struct scan scan;
    struct workflow_run run;
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        for (uint32_t j = 0; j < lists[i]->count && !*is_asked; j++) {
            TRY(group_exists(transaction, lists[i]->items[j], is_asked));
        }
    }
    workflow_run_scan(&scan, LIST_AUTHOR, todo->member->number);
    while (!*is_asked && (code = workflow_run_next(transaction, &scan, &run)) == CONCLAVE_OK) {
        *is_asked = run.stuck == STUCK_NO_REVIEWERS;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Sets `is_open` if the group has room, and no election will fill it. */
static enum conclave_code is_open_to_appointment(const struct todo *todo, struct slice name,
                                                 bool *is_open)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct group group;
    struct group_size size;
    struct election_plan plan;
    enum conclave_code code = group_load(transaction, name, &group);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* such as `members` */
    }
    TRY(group_size(transaction, name, todo->now_ms, &size));
    code = election_plan_load(transaction, group.number, &plan);
    *is_open = plan.track[0] == '\0' && (size.seats == 0 || size.holders < size.seats);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Adds the open groups of a review that lacks holders. `seen` has the groups that need no second
 * item. */
static enum conclave_code add_vacancies(const struct todo *todo,
                                        const struct track_version *version,
                                        const struct track_step *step, struct labels *seen,
                                        struct underway *underway)
{
    struct kv_transaction *transaction = todo->query->transaction;
    uint32_t needed = holders_needed(&version->track, step);
    uint32_t holders = 0;
    char detail[DETAIL_BYTES];
    TRY(groups_count(transaction, &step->classes, todo->now_ms, needed, &holders));
    for (uint32_t i = 0; holders < needed && i < step->classes.count; i++) {
        const struct slice name = step->classes.items[i];
        bool is_open = false;
        TRY(is_open_to_appointment(todo, name, &is_open));
        if (!is_open || labels_have(seen, name) || seen->count == LABELS_MAX) {
            continue;
        }
        seen->items[seen->count++] = name;
        (void)snprintf(detail, sizeof detail, "%.*s needs %" PRIu32 " holders, and has %" PRIu32,
                       TEXT_ARGUMENTS(step->name), needed, holders);
        TRY(add(todo, &(struct remedy_goal){.group = name}, underway,
                (struct todo_waiting){.kind = "vacancy",
                                      .id = name,
                                      .title = name,
                                      .detail = detail,
                                      .since_ms = version->time_ms}));
    }
    return CONCLAVE_OK;
}

enum conclave_code todo_vacancies(const struct todo *todo)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct labels seen = {.count = 0};
    struct underway underway = {.is_read = false};
    struct scan scan;
    struct slice id;
    bool is_asked = false;
    if (can_act(todo) && todo->state_version >= STATE_VERSION_7) {
        TRY(is_asked_to_fill(todo, &is_asked));
    }
    if (!is_asked) {
        return CONCLAVE_OK;
    }
    TRY(in_file_scan(transaction, KEY_TRACK_ID, &scan));
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        struct track_version version;
        TRY(track_load(transaction, id, 0, NULL, &version));
        for (uint32_t i = 0; i < version.track.step_count; i++) {
            const struct track_step *step = &version.track.steps[i];
            if (step->kind == STEP_REVIEW && step->approvals > 0 && step->classes.count > 0) {
                TRY(add_vacancies(todo, &version, step, &seen, &underway));
            }
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
