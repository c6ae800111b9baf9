/* See floor.h. */
#include "proof/audit/constitution/floor.h"

#include <stdio.h>

#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/route.h"
#include "proof/audit/run.h"

#define PATIENCE_MS   900000u /* after this long on the floor, anybody may open a waiting vote */
#define PRESIDERS_MAX 16u     /* the cluster looks at no more of the holders who are present */

bool audit_floor_in_force(const struct audit *audit)
{
    const struct audit_file *file = audit->constitution.file;
    return file != NULL && audit->links.rules >= AUDIT_RULES_LIFE &&
           value_names(audit_file_power(file, "preside", slice_of("", 0))) > 0;
}

struct audit_sitting *audit_floor_of(const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return run->state == AUDIT_RUN_ACTIVE && !run->stuck ? run->item.floor : NULL;
}

static struct audit_authorship *item_of(const struct audit_sitting *sitting)
{
    struct audit_authorship *last = sitting->last_item;
    return last != NULL && audit_floor_of(last) == sitting ? last : NULL;
}

static bool suits(const struct audit *audit, const struct audit_sitting *sitting,
                  const struct audit_authorship *proposal)
{
    return sitting != NULL && audit_floor_in_force(audit) &&
           audit_convening_suits(audit, sitting, proposal);
}

/* Like `suits`, for an item that has the floor already. */
static bool goes_on(const struct audit *audit, const struct audit_sitting *sitting,
                    const struct audit_authorship *proposal)
{
    return sitting != NULL && audit_floor_in_force(audit) &&
           audit_convening_goes_on(audit, sitting, proposal);
}

/* --- Steps --- */

const struct audit_sitting *audit_floor_find(const struct audit *audit,
                                             const struct audit_authorship *proposal)
{
    const struct audit_sitting *sitting = audit_floor_of(proposal);
    if (sitting == NULL && proposal->attachment.main != NULL) {
        sitting = audit_floor_of(proposal->attachment.main);
    } else if (proposal->run.step.kind == AUDIT_STEP_VOTE && !proposal->run.item.is_put) {
        return NULL;
    }
    return goes_on(audit, sitting, proposal) ? sitting : NULL;
}

bool audit_floor_is_in_room(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_sitting *sitting = audit_floor_of(proposal);
    if (sitting == NULL && proposal->attachment.main != NULL) {
        sitting = audit_floor_of(proposal->attachment.main);
    }
    return goes_on(audit, sitting, NULL);
}

void audit_floor_leave(struct audit *audit, struct audit_authorship *proposal, const char *word)
{
    struct audit_item *item = &proposal->run.item;
    struct audit_sitting *sitting = audit_floor_of(proposal);
    bool restarts = strcmp(word, "restarted") == 0;
    bool repeats = strcmp(word, "repeated") == 0;
    bool starts_over = restarts || repeats || strcmp(word, "revised") == 0 || word[0] == '\0';
    if (item->carried_ms != 0 ? starts_over && !repeats
                              : sitting != NULL && (repeats || !goes_on(audit, sitting, NULL))) {
        item->carried_ms = audit->times.now_ms + 1;
    }
    if (sitting != NULL) {
        audit->rights.sittings.check_ms = 0;
    }
    item->carried_ms = restarts ? 0 : item->carried_ms;
    item->floor = starts_over || sitting == NULL || sitting->last_item != proposal ? NULL : sitting;
    item->is_put = proposal->run.step.kind == AUDIT_STEP_DISCUSSION && strcmp(word, "late") != 0;
    item->is_queued = item->is_put_off = false;
}

void audit_floor_begin(const struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_item *item = &proposal->run.item;
    struct slice name =
        value_bytes(value_get(value_get(proposal->run.step.map, "meeting"), "name"));
    item->carried_ms = name.size == 0 || slice_equal(name, item->name) ? item->carried_ms : 0;
    item->name = name;
    item->floor = goes_on(audit, item->floor, proposal) ? item->floor : NULL;
}

bool audit_floor_votes_again(const struct audit_authorship *proposal, const struct audit_poll *poll)
{
    const char *outcome = poll->questions[0].outcome;
    const msgpack_object *routes = value_get(proposal->run.step.map, "routes");
    return audit_floor_of(proposal) != NULL &&
           (strcmp(outcome, "no_quorum") == 0
                ? value_get(routes, outcome) == NULL
                : strcmp(outcome, "failed") == 0 && poll->cast_count == 0);
}

bool audit_floor_step_back(struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    struct audit_track_steps track;
    bool follows_debate = run->step.kind == AUDIT_STEP_VOTE && run->place > 0 &&
                          run->begun[run->place] == 1 && proposal->election.group == NULL &&
                          audit_file_steps(audit_steps_track(proposal), &track) &&
                          track.all[run->place - 1].kind == AUDIT_STEP_DISCUSSION &&
                          value_get(track.all[run->place - 1].map, "meeting") != NULL &&
                          audit_route_onward(&track, run->place - 1) == run->place;
    if (follows_debate) {
        run->begun[run->place--] = 0;
    }
    return follows_debate;
}

/* --- The order of items --- */

static bool is_waiting(const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return run->state == AUDIT_RUN_ACTIVE && value_get(run->step.map, "meeting") != NULL &&
           audit_floor_of(proposal) == NULL &&
           (run->step.kind == AUDIT_STEP_VOTE ? run->poll == NULL : run->awaits_meeting);
}

static bool comes_first(const struct audit *audit, const struct audit_sitting *sitting,
                        const struct audit_authorship *proposal)
{
    uint64_t carried_ms = proposal->run.item.carried_ms;
    return carried_ms != 0 && suits(audit, sitting, proposal) &&
           carried_ms <= (uint64_t)sitting->key.at_ms;
}

/* Gives the item the floor. Returns why it cannot have it, or NULL. */
static const char *take(const struct audit *audit, struct audit_sitting *sitting,
                        struct audit_authorship *proposal)
{
    struct audit_item *item = &proposal->run.item;
    if (!is_waiting(proposal) || !suits(audit, sitting, proposal)) {
        return "the item did not wait for this meeting";
    }
    /* A hidden vote holds the floor only for its first round. */
    const struct audit_authorship *last = item_of(sitting);
    if (last != NULL &&
        (last->run.poll == NULL ||
         audit->times.now_ms <=
             last->run.item.floor_ms + value_u64(value_get(last->run.step.map, "open_for"), 0) ||
         (last->run.poll->hidden == NULL && audit->times.now_ms <= last->run.poll->closes_ms))) {
        return "another item had the floor";
    }
    for (const struct audit_authorship *other = audit->rights.first_proposal; other != NULL;
         other = other->next) {
        paged_enforce_limit(audit->rights.heap);
        if (other->run.item.is_queued && comes_first(audit, sitting, other) &&
            (item->carried_ms == 0 || other->run.item.carried_ms < item->carried_ms)) {
            return "an item that was carried over came first";
        }
    }
    sitting->last_item = proposal;
    item->floor = sitting;
    item->floor_ms = audit->times.now_ms;
    item->is_put = item->is_queued = false;
    return NULL;
}

static const char *carry(struct audit *audit, const struct audit_meeting *meeting, uint64_t at_ms,
                         struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    struct audit_item *item = &run->item;
    const struct audit_sitting *sitting =
        audit_sittings_find(&audit->rights.sittings, meeting, (int64_t)at_ms);
    bool had_floor = sitting != NULL && item_of(sitting) == proposal && run->poll == NULL;
    bool belongs = item->name.size == 0 || slice_is_text(item->name, meeting->id);
    if (suits(audit, sitting, NULL) || (had_floor && goes_on(audit, sitting, NULL)) ||
        (at_ms > audit->times.now_ms && !audit->times.was_set) ||
        !(had_floor || (is_waiting(proposal) && belongs))) {
        return "no meeting had ended without finishing it";
    }
    item->carried_ms = item->carried_ms != 0 ? item->carried_ms : at_ms + (had_floor ? 1 : 2);
    item->floor = NULL;
    item->is_queued = true;
    run->late = false;
    run->awaits_meeting = run->step.kind == AUDIT_STEP_DISCUSSION;
    audit_run_set_timer(audit, proposal);
    if (had_floor && !item->is_put && audit_floor_step_back(proposal)) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_REPEAT);
    }
    return NULL;
}

/* Returns the occurrence of the meeting that is running or in overtime, or NULL. */
static struct audit_sitting *sitting_now(const struct audit *audit,
                                         const struct audit_meeting *meeting)
{
    struct audit_sitting *last =
        audit_convening_overtime(&audit->rights, meeting, (int64_t)audit->times.now_ms);
    return last != NULL ? last : audit_convening_running(audit, meeting);
}

enum conclave_code audit_floor_follow(struct audit *audit, const struct audit_event *event)
{
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(event->subject));
    const struct audit_meeting *meeting =
        audit_meeting_find(&audit->rights, slice_of_text(event->name));
    if (proposal == NULL || meeting == NULL) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE, "meeting \"%s\" had no item \"%s\"",
                           event->name, event->subject);
    }
    struct audit_sitting *sitting = sitting_now(audit, meeting);
    const char *objection = NULL;
    if (strcmp(event->word, "carried") == 0) {
        objection = carry(audit, meeting, event->number, proposal);
    } else if (sitting == NULL || item_of(sitting) != proposal) {
        objection = comes_first(audit, sitting, proposal) ? take(audit, sitting, proposal)
                                                          : "nobody had called it";
    }
    audit_touch_proposal(audit, proposal);
    return objection == NULL
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_STEPS, "proposal \"%s\" was %s, but %s",
                             proposal->id, event->word, objection);
}

enum conclave_code audit_floor_check_progress(struct audit *audit,
                                              const struct audit_authorship *proposal)
{
    const struct audit_sitting *sitting = audit_floor_of(proposal);
    bool is_left = sitting != NULL && proposal->run.poll == NULL && !goes_on(audit, sitting, NULL);
    for (const struct audit_meeting *meeting = audit->rights.first_meeting;
         proposal->run.item.is_queued && !is_left && meeting != NULL; meeting = meeting->next) {
        paged_enforce_limit(audit->rights.heap);
        sitting = audit_convening_running(audit, meeting);
        is_left = comes_first(audit, sitting, proposal) && sitting->present > 0 &&
                  item_of(sitting) == NULL;
    }
    return is_left && audit_is_at_rest(audit)
               ? audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                             "proposal \"%s\" did not go on to the next meeting", proposal->id)
               : CONCLAVE_OK;
}

/* --- Who presides --- */

static bool has_conflict_of_interest(const struct audit *audit, const struct audit_sitting *sitting,
                                     const struct audit_authorship *proposal,
                                     const struct audit_person *person)
{
    const struct audit_groups *groups = &audit->constitution.groups;
    const msgpack_object *powers = value_get(audit->constitution.file->map, "powers");
    const msgpack_object *may = value_get(audit_steps_track(proposal), "may");
    const char *body = sitting->key.meeting->group;
    uint64_t now_ms = audit->times.now_ms;
    bool named = false;
    for (uint32_t i = 0; i < value_count(proposal->effects); i++) {
        named |= audit_effect_names(groups, value_item(proposal->effects, i), person, body, now_ms);
    }
    for (uint32_t i = 0; value_count(proposal->effects) > 0 && i < value_pairs(powers); i++) {
        for (uint32_t j = 0; j < value_names(value_at(powers, i)); j++) {
            struct slice office = value_name(value_at(powers, i), j);
            named |= value_lists(may, value_key(powers, i)) && !slice_is_text(office, body) &&
                     !slice_is_text(office, AUDIT_MEMBERS) &&
                     audit_groups_include(groups, office, person, now_ms);
        }
    }
    for (const struct audit_authorship *option = proposal->debate.newest; option != NULL;
         option = option->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
        named |= audit_attached_is_qualified(option) &&
                 slice_is_text(audit_candidate(option), person->id);
    }
    return named;
}

static bool presides(const struct audit *audit, const struct audit_sitting *sitting,
                     const struct audit_person *person)
{
    return audit_sitting_has(sitting, person->number) &&
           audit_has_power(&audit->constitution, person, "preside", slice_of("", 0),
                           audit->times.now_ms);
}

/* The holders of `preside` who attend, and how many of them an item names. */
struct holders_present {
    uint32_t all, named;
};

static struct holders_present count_holders(const struct audit *audit,
                                            const struct audit_sitting *sitting,
                                            const struct audit_authorship *proposal)
{
    struct holders_present holders = {0};
    for (size_t i = 0; i < audit->people.count; i++) {
        paged_enforce_limit(audit->people.heap);
        if (presides(audit, sitting, audit->people.all[i])) {
            holders.all++;
            holders.named +=
                has_conflict_of_interest(audit, sitting, proposal, audit->people.all[i]);
        }
    }
    return holders;
}

static bool needs_stand_in(struct holders_present holders)
{
    return holders.named == holders.all || holders.named >= PRESIDERS_MAX;
}

/* Returns true if a member without the power may call the item, or open its vote. */
static bool is_open_to_all(const struct audit *audit, const struct audit_sitting *sitting,
                           const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    const struct holders_present holders = count_holders(audit, sitting, proposal);
    uint64_t anybody_ms = run->step.kind == AUDIT_STEP_VOTE ? run->item.floor_ms + PATIENCE_MS
                                                            : audit_step_due_ms(run);
    return needs_stand_in(holders) ||
           (item_of(sitting) == proposal
                ? audit->times.now_ms >= anybody_ms
                : holders.named > 0 || sitting->key.meeting->origin == AUDIT_BY_EFFECT);
}

/* --- Commands --- */

enum conclave_code audit_floor_check_extension(struct audit_case *command)
{
    const struct audit *audit = command->audit;
    const struct audit_action action = audit_case_action(command);
    const struct audit_poll *poll =
        audit_polls_find(&audit->polls, value_bytes(value_get(action.body, "id")));
    if (poll == NULL || !poll->presider_extends) {
        return CONCLAVE_OK;
    }
    const struct audit_authorship *item = poll->proposal;
    if (audit_floor_of(item) == NULL && item->attachment.main != NULL) {
        item = item->attachment.main;
    }
    const struct audit_sitting *sitting = audit_floor_of(item);
    if (!goes_on(audit, sitting, NULL) || !audit_sitting_has(sitting, command->author->number) ||
        has_conflict_of_interest(audit, sitting, item, command->author)) {
        return audit_action_wrong(&action, "the author could not preside over the vote");
    }
    const struct holders_present holders = count_holders(audit, sitting, item);
    return presides(audit, sitting, command->author) || needs_stand_in(holders)
               ? CONCLAVE_OK
               : audit_action_wrong(&action, "another member presided over the vote");
}

bool audit_floor_is_command(struct slice kind)
{
    return slice_is_text(kind, "meeting.take-up") || slice_is_text(kind, "meeting.open-vote") ||
           slice_is_text(kind, "meeting.close");
}

/* Records meeting.take-up or meeting.open-vote. Returns what is wrong with it, or NULL. */
static const char *act_on_item(const struct audit_case *command, struct audit_sitting *sitting)
{
    struct audit *audit = command->audit;
    struct audit_authorship *proposal = audit_authorship_find(
        &audit->rights, value_bytes(value_get(command->envelope->body, "proposal")));
    if (proposal == NULL || has_conflict_of_interest(audit, sitting, proposal, command->author) ||
        !(presides(audit, sitting, command->author) || is_open_to_all(audit, sitting, proposal))) {
        return "the author did not preside over the item";
    }
    if (slice_is_text(command->envelope->kind, "meeting.take-up")) {
        return take(audit, sitting, proposal);
    }
    if (item_of(sitting) != proposal) {
        return "the item did not have the floor";
    }
    if (proposal->run.step.kind == AUDIT_STEP_VOTE) {
        proposal->run.item.is_put = true;
        return NULL;
    }
    (void)audit_steps_leave(audit, proposal, "done");
    return audit->times.now_ms < audit_discussion_vote_ms(audit, proposal) ||
                   audit_attached_holds(audit, proposal)
               ? "the debate could not end yet"
               : NULL;
}

/* Likewise for meeting.close. */
static const char *close_sitting(const struct audit_case *command, struct audit_sitting *sitting)
{
    struct audit *audit = command->audit;
    uint64_t resume_ms = value_u64(value_get(command->envelope->body, "resume_at"), UINT64_MAX);
    if (!presides(audit, sitting, command->author)) {
        return "the author did not preside";
    }
    for (struct audit_authorship *each = audit->rights.first_proposal; each != NULL;
         each = each->next) {
        struct audit_workflow_run *run = &each->run;
        paged_enforce_limit(audit->rights.heap);
        bool is_debated = item_of(sitting) == each && run->poll == NULL;
        bool is_first = run->item.is_queued && comes_first(audit, sitting, each);
        bool is_fresh = run->awaits_meeting && run->item.carried_ms == 0 && is_waiting(each) &&
                        suits(audit, sitting, each);
        bool is_parked =
            sitting->key.meeting->origin == AUDIT_BY_EFFECT &&
            (audit_floor_of(each) != NULL || (run->item.is_queued && run->poll == NULL)) &&
            suits(audit, sitting, each);
        if (!is_debated && !is_first && !is_fresh && !is_parked) {
            continue;
        }
        if (run->item.is_put_off || sitting->key.meeting->origin == AUDIT_BY_EFFECT ||
            (is_debated && has_conflict_of_interest(audit, sitting, each, command->author))) {
            return "an item had to be put to the vote first";
        }
        if (resume_ms <
            audit->times.now_ms +
                value_u64(value_get(value_get(run->step.map, "meeting"), "notice"), 0)) {
            return "the continuation had too little notice";
        }
        run->item.is_put_off = comes_first(audit, sitting, each);
    }
    sitting->closed = true;
    audit->rights.sittings.check_ms = 0;
    return NULL;
}

enum conclave_code audit_floor_apply(struct audit_case *command)
{
    const struct audit *audit = command->audit;
    const struct audit_action action = audit_case_action(command);
    const struct audit_meeting *meeting =
        audit_meeting_find(&audit->rights, value_bytes(value_get(action.body, "id")));
    struct audit_sitting *sitting = sitting_now(audit, meeting);
    if (sitting == NULL || !audit_floor_in_force(audit) ||
        !audit_sitting_has(sitting, command->author->number)) {
        return audit_action_wrong(&action, "the author was at no running, presided meeting");
    }
    const char *objection = audit_action_is(&action, "meeting.close")
                                ? close_sitting(command, sitting)
                                : act_on_item(command, sitting);
    if (objection != NULL || value_get(action.body, "resume_at") == NULL) {
        return objection == NULL ? CONCLAVE_OK : audit_action_wrong(&action, "%s", objection);
    }
    char id[LIMIT_ID_BYTES + 1];
    (void)snprintf(id, sizeof id, "resumed-%llu", (unsigned long long)command->index);
    return audit_meeting_continue(&action, meeting, slice_of_text(id));
}
