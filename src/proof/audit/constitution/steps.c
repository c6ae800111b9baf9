/* Checks how proposals move along their tracks under a constitution. Each event about a step needs
 * a cause: a turn that a command or a vote has given the proposal in the same part of the entry, a
 * condition or a deadline of the step, or an amendment. See constitution.h. */
#include "common/base/numbers.h"
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/route.h"
#include "proof/audit/run.h"

/* One event about a proposal. */
struct change {
    struct audit *audit;
    struct audit_authorship *proposal;
    struct audit_workflow_run *run;
    const struct audit_event *event;
    enum audit_turn turn;
    struct audit_track_steps track;
};

const msgpack_object *audit_steps_track(const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return run->file == NULL ? NULL : audit_file_track(run->file, slice_of_text(run->track));
}

const struct audit_person *audit_steps_recused(const struct audit *audit,
                                               const struct audit_authorship *proposal)
{
    if (proposal->attachment.recused != NULL) {
        return proposal->attachment.recused;
    }
    return value_true(value_get(audit_steps_track(proposal), "recuse"))
               ? audit_people_find(&audit->people, slice_of_text(proposal->member))
               : NULL;
}

void audit_steps_turn(struct audit *audit, struct audit_authorship *proposal, enum audit_turn turn)
{
    audit->constitution.turns += proposal->run.turn == AUDIT_TURN_NONE;
    proposal->run.turn = turn;
    audit_touch_proposal(audit, proposal);
}

enum conclave_code audit_steps_read_track(const struct audit *audit,
                                          const struct audit_authorship *proposal,
                                          struct audit_track_steps *track)
{
    const struct audit_workflow_run *run = &proposal->run;
    if (run->file == NULL) {
        return audit_tracks_steps(&audit->tracks, slice_of_text(run->track), run->version, track);
    }
    return audit_file_steps(audit_steps_track(proposal), track) ? CONCLAVE_OK
                                                                : CONCLAVE_BAD_REQUEST;
}

/* Returns where the present step leads if it ends in this way. */
static uint32_t target_of(const struct audit *audit, const struct audit_authorship *proposal,
                          const char *end)
{
    struct audit_track_steps track;
    return audit_steps_read_track(audit, proposal, &track) == CONCLAVE_OK &&
                   proposal->run.place < track.count
               ? audit_route(&track, proposal->run.place, end)
               : AUDIT_TO_NOWHERE;
}

uint32_t audit_steps_leave(struct audit *audit, struct audit_authorship *proposal, const char *end)
{
    uint32_t target = target_of(audit, proposal, end);
    if (target != AUDIT_TO_NOWHERE && value_copy_id(proposal->run.turn_word, slice_of_text(end))) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_LEAVE);
    }
    return target;
}

void audit_steps_send(struct audit *audit, struct audit_authorship *proposal, struct slice target)
{
    if (value_copy_id(proposal->run.turn_word, target)) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_SEND);
    }
}

static enum conclave_code wrong(struct audit *audit, const struct audit_authorship *proposal,
                                enum audit_invariant invariant, const char *text)
{
    return audit_break(audit, invariant, "step \"%s\" of proposal \"%s\" %s",
                       proposal->run.step.name, proposal->id, text);
}

static enum conclave_code unfounded(const struct change *change, const char *text)
{
    return wrong(change->audit, change->proposal, AUDIT_INVARIANT_STEPS, text);
}

/* --- Beginning a step --- */

/* Begins the step with this index, or ends the track if there is none. The event must agree. */
static enum conclave_code go_to(struct change *change, uint32_t place)
{
    struct audit_workflow_run *run = change->run;
    const char *name = place < change->track.count ? change->track.all[place].name : "";
    if (strcmp(name, change->event->name) != 0) {
        return audit_break(change->audit, AUDIT_INVARIANT_STEPS,
                           "proposal \"%s\" went to the step \"%s\"; its track leads to \"%s\"",
                           change->proposal->id, change->event->name, name);
    }
    if (place >= change->track.count) {
        audit_run_stop(change->audit, change->proposal, AUDIT_RUN_OVER);
        return CONCLAVE_OK;
    }
    run->stuck = false;
    run->lack = AUDIT_LACK_POLL;
    enum conclave_code code =
        audit_run_begin(change->audit, change->proposal, &change->track, place);
    audit_slate_note_step(change->audit, change->proposal);
    return code;
}

/* Returns the step to which the clear winners of an election go if its tie stays open. This is the
 * step after the next vote. Returns AUDIT_TO_NOWHERE if there are no such winners. */
static uint32_t way_of_winners(const struct change *change)
{
    /* An election of version 5 has no seat limit. A raise without consent does not save it. */
    if (change->audit->people.rules < AUDIT_RULES_LIFE &&
        change->proposal->election.stake.seat_limit == 0) {
        return AUDIT_TO_NOWHERE;
    }
    uint32_t place = audit_slate_has_winners(change->audit, change->proposal) ? change->run->place
                                                                              : AUDIT_TO_NOWHERE;
    bool was_vote = false;
    for (uint32_t i = 0; i < LIMIT_STEPS && place < change->track.count && !was_vote; i++) {
        was_vote = change->track.all[place].kind == AUDIT_STEP_VOTE;
        place = audit_route_onward(&change->track, place);
    }
    return was_vote && place < change->track.count ? place : AUDIT_TO_NOWHERE;
}

static enum conclave_code stop(struct change *change, enum audit_workflow_run_state state)
{
    uint32_t onward = way_of_winners(change);
    if (onward != AUDIT_TO_NOWHERE) {
        audit_slate_drop_tie(change->proposal);
        return go_to(change, onward);
    }
    if (change->event->name[0] != '\0') {
        return unfounded(change, "ended the track, and was followed by another one");
    }
    if (state == AUDIT_RUN_RETURNED) {
        TRY(audit_enact_returned(change->audit, change->proposal));
    }
    change->run->passed = NULL;
    change->run->voted = false;
    change->proposal->withdrawn = state == AUDIT_RUN_OVER;
    change->proposal->rejected = state == AUDIT_RUN_REJECTED;
    audit_run_stop(change->audit, change->proposal, state);
    if (state == AUDIT_RUN_OVER || state == AUDIT_RUN_REJECTED) {
        audit_slate_end(change->audit, change->proposal, false);
    }
    audit_slate_release(change->audit, change->proposal);
    return CONCLAVE_OK;
}

static bool ends_as(const struct change *change, const char *end)
{
    return strcmp(change->event->word, end) == 0;
}

/* Returns true if the event says that an election goes on without resolving its tie or runoff. */
static bool leaves_tie(const struct change *change)
{
    return (ends_as(change, "tied") || ends_as(change, "runoff")) &&
           way_of_winners(change) != AUDIT_TO_NOWHERE;
}

/* Ends the track in this state. The event must name the end with `word`. */
static enum conclave_code stop_as(struct change *change, const char *word,
                                  enum audit_workflow_run_state state)
{
    return ends_as(change, word) || leaves_tie(change)
               ? stop(change, state)
               : audit_break(change->audit, AUDIT_INVARIANT_STEPS,
                             "step \"%s\" of proposal \"%s\" should have ended as \"%s\"",
                             change->run->step.name, change->proposal->id, word);
}

/* Returns true if the step has no attempt left, or would drop the winners of an election. */
static bool is_exhausted(const struct change *change, uint32_t place)
{
    return change->run->file != NULL && place < change->track.count &&
           (change->run->begun[place] >= audit_route_attempts(&change->track.all[place]) ||
            (value_names(value_get(change->track.all[place].map, "takes")) > 0 &&
             way_of_winners(change) != AUDIT_TO_NOWHERE));
}

/* Begins a step, and uses up one of its attempts. If none is left, the proposal must be
 * rejected. */
static enum conclave_code attempt(struct change *change, uint32_t place)
{
    struct audit_workflow_run *run = change->run;
    if (is_exhausted(change, place)) {
        return stop_as(change, "rejected", AUDIT_RUN_REJECTED);
    }
    if (place < change->track.count) {
        run->begun[place]++;
    }
    run->call = 1;
    run->everybody = false;
    run->open_ballots = false;
    return go_to(change, place);
}

/* Starts the proposal at the first step of a track of the file in force. */
static enum conclave_code start(struct change *change)
{
    struct audit_workflow_run *run = change->run;
    bool is_election = change->proposal->election.group != NULL;
    if (is_election && (run->file != NULL || !audit_election_fits(change->audit, change->proposal,
                                                                  change->event->track))) {
        return unfounded(change, "began again, or on a track that does not elect its group");
    }
    if (!is_election) {
        TRY(audit_place_check(change->audit, change->proposal, change->event->track));
    }
    run->file = change->audit->constitution.file;
    memcpy(run->track, change->event->track, sizeof run->track);
    run->done = 0;
    run->kept_round = 0;
    change->proposal->admits = false; /* from now on only an effect admits its author */
    if (!is_election) {
        struct audit_person *author = change->audit->people.all[change->proposal->author];
        if (author->applies && author->application != NULL &&
            author->application != change->proposal &&
            audit_is_undecided(&change->audit->rights, author->application)) {
            author->other_application = author->application;
        }
        author->application = author->applies ? change->proposal : author->application;
    }
    audit_steps_forget_votes(change->audit, change->proposal);
    TRY(audit_steps_read_track(change->audit, change->proposal, &change->track));
    return attempt(change, 0);
}

/* --- Ending a step --- */

/* Returns the word with which the event must report an end that leads to this target. */
static const char *word_for(uint32_t target, const char *end)
{
    return target == AUDIT_TO_AUTHOR     ? "returned"
           : target == AUDIT_TO_REJECT   ? "rejected"
           : target == AUDIT_TO_POSTPONE ? "postponed"
           : strcmp(end, "passed") == 0  ? "done"
                                         : end;
}

/* Ends the present step with `end`, and moves the proposal to the target. */
static enum conclave_code take_route(struct change *change, uint32_t target, const char *end)
{
    struct audit_workflow_run *run = change->run;
    const char *word = word_for(target, end);
    if (target > change->track.count) {
        return target == AUDIT_TO_NOWHERE  ? unfounded(change, "ended, although it has no route")
               : target == AUDIT_TO_AUTHOR ? stop_as(change, word, AUDIT_RUN_RETURNED)
               : target == AUDIT_TO_REJECT ? stop_as(change, word, AUDIT_RUN_REJECTED)
                                           : stop_as(change, word, AUDIT_RUN_POSTPONED);
    }
    /* Kept reviews are skipped only after a step that is done or late, or that a manager has
     * ended. */
    bool finishes = strcmp(word, "done") == 0 || strcmp(word, "late") == 0 ||
                    change->turn == AUDIT_TURN_GO_ON;
    if (finishes && run->file != NULL && target == audit_route_onward(&change->track, run->place)) {
        run->done |= 1u << run->place;
    }
    target = finishes ? audit_run_skip_kept(run, &change->track, target) : target;
    run->voted = run->voted && run->passed != NULL &&
                 !audit_route_meets_vote(&change->track, target);
    return ends_as(change, word) || is_exhausted(change, target)
               ? attempt(change, target)
               : unfounded(change, "ended in another way than its event says");
}

static enum conclave_code leave(struct change *change, const char *end)
{
    return take_route(change, audit_route(&change->track, change->run->place, end), end);
}

/* Returns true if an amendment can still restart, return or withdraw the proposal. */
static bool is_exposed(const struct change *change)
{
    const struct audit_matter *latest =
        audit_links_latest(&change->audit->links, slice_of_text(change->proposal->id));
    bool has_won = change->proposal->election.group != NULL &&
                   change->run->step.kind == AUDIT_STEP_ENACT &&
                   change->audit->links.rules >= AUDIT_RULES_LIFE;
    return change->run->file != change->audit->constitution.file && !has_won &&
           audit_is_undecided(&change->audit->rights, change->proposal) && !change->run->voted &&
           (latest == NULL || latest->decided) && !audit_option_is_fixed(change->proposal);
}

/* Follows a turn that a command, a vote or an enactment has given the proposal. */
static enum conclave_code take_turn(struct change *change)
{
    struct audit_workflow_run *run = change->run;
    uint32_t vote = audit_steps_find(&change->track, AUDIT_STEP_VOTE);
    switch (change->turn) {
    case AUDIT_TURN_START:
        return start(change);
    case AUDIT_TURN_GO_BACK:
        return attempt(change, audit_run_skip_kept(run, &change->track,
                                                   audit_run_first_to_repeat(run, &change->track)));
    case AUDIT_TURN_VOTE_AGAIN:
        run->begun[run->place] += run->lack == AUDIT_LACK_QUORUM;
        run->call += run->lack == AUDIT_LACK_VOTERS;
        if (run->call > 1) {
            const struct audit_notice notice = {.kind = "call", .proposal = change->proposal->id};
            TRY(audit_expect_notice(change->audit, notice));
        }
        return go_to(change, run->place);
    case AUDIT_TURN_REPEAT:
        return go_to(change, run->place);
    case AUDIT_TURN_PASS:
        /* A poll from before the constitution counts as the vote at whatever step it ends. */
        return go_to(change,
                     audit_run_skip_kept(run, &change->track,
                                         vote < change->track.count ? vote + 1 : run->place));
    case AUDIT_TURN_GO_ON:
        return take_route(change, audit_route_onward(&change->track, run->place), "moved");
    case AUDIT_TURN_LEAVE:
        return leave(change, run->turn_word);
    case AUDIT_TURN_SEND:
        return take_route(change, audit_route_named(&change->track, slice_of_text(run->turn_word)),
                          "moved");
    case AUDIT_TURN_RETURN:
        return stop_as(change, "returned", AUDIT_RUN_RETURNED);
    case AUDIT_TURN_REJECT:
        return stop_as(change, "rejected", AUDIT_RUN_REJECTED);
    case AUDIT_TURN_WITHDRAW:
        return stop_as(change, "withdrawn", AUDIT_RUN_OVER);
    case AUDIT_TURN_NONE:
        break;
    }
    UNREACHABLE("turn");
}

/* Returns true if the cluster checks now whether the proposal could be enacted. */
static bool is_tried(const struct change *change)
{
    const struct audit_workflow_run *run = change->run;
    return run->step.kind == AUDIT_STEP_VOTE
               ? run->poll == NULL && run->lack == AUDIT_LACK_POLL
               : run->step.kind == AUDIT_STEP_ENACT &&
                     change->audit->times.now_ms >= audit_step_wait_ms(run);
}

/* Follows the return of a proposal that failed that check. An enactment that is set aside fails
 * too. */
static enum conclave_code fail_trial(struct change *change)
{
    bool enacts = change->run->step.kind == AUDIT_STEP_ENACT;
    if (!enacts && audit_slate_owes_vote(change->audit, change->proposal)) {
        return unfounded(change, "returned it to its author, although its rivals had no vote");
    }
    bool may_fail = enacts && parts_is_aside(&change->audit->replay.parts, change->event->part);
    struct audit_stand_in rival;
    const struct audit_authorship *tried =
        enacts && audit_slate_rival(change->proposal) != NULL
            ? audit_place_stand_in(change->proposal, audit_slate_rival(change->proposal), &rival)
            : change->proposal;
    if (!may_fail) {
        TRY(audit_trial(change->audit, tried, enacts ? AUDIT_TRIAL_ENACT : AUDIT_TRIAL_VOTE,
                        &may_fail));
    }
    return may_fail ? stop(change, AUDIT_RUN_RETURNED)
           : tried->effects == NULL
               ? unfounded(change, "ended without a reason")
               : wrong(change->audit, change->proposal, AUDIT_INVARIANT_EFFECTS,
                       "returned it to its author, although it could be enacted");
}

static enum conclave_code finish(struct change *change)
{
    const struct audit_workflow_run *run = change->run;
    const char *obstacle;
    TRY(audit_run_find_obstacle(change->audit, change->proposal, &obstacle));
    bool can_end = obstacle == NULL;
    if (!can_end) {
        TRY(audit_run_is_waived(change->audit, change->proposal, &can_end));
    }
    if (can_end) {
        return leave(change, "done");
    }
    bool is_early = change->audit->times.now_ms < audit_step_least_ms(run);
    return wrong(change->audit, change->proposal,
                 is_early ? AUDIT_INVARIANT_LEAST_TIME : AUDIT_INVARIANT_STEPS, obstacle);
}

/* Returns true if the event can report a vote that was skipped for lack of rivals or candidates. */
static bool is_skipped(const struct change *change)
{
    return audit_slate_is_skipped(change->audit, change->proposal) &&
           (!ends_as(change, "returned") ||
            audit_route(&change->track, change->run->place, "unopposed") == AUDIT_TO_AUTHOR);
}

static enum conclave_code skip_vote(struct change *change)
{
    TRY(audit_slate_skip(change->audit, change->proposal));
    return change->proposal->slate == NULL ? stop_as(change, "rejected", AUDIT_RUN_REJECTED)
                                           : leave(change, "unopposed");
}

/* Returns true if the step must run its least time again, after an outage, a restore or a lack of
 * reviewers. */
static bool waits_again(const struct change *change)
{
    const struct audit_workflow_run *run = change->run;
    bool is_timed = run->step.kind == AUDIT_STEP_REVIEW && run->step.at_least_ms > 0;
    return (is_timed || run->step.kind == AUDIT_STEP_ENACT) &&
           (audit_enact_is_void(change->audit, run) || (is_timed && run->stuck));
}

/* Follows a step that has ended by its own conditions or deadline. */
static enum conclave_code end_by_itself(struct change *change)
{
    const struct audit_workflow_run *run = change->run;
    bool undecided = audit_is_undecided(&change->audit->rights, change->proposal);
    if (run->state != AUDIT_RUN_ACTIVE) {
        return unfounded(change, "had ended already");
    }
    uint32_t no_meeting = audit_route(&change->track, run->place, "no_meeting");
    if (audit_convening_has_failed(change->audit, change->proposal) ||
        (audit_convening_may_give_up(change->audit, change->proposal) &&
         ends_as(change, word_for(no_meeting, "no_meeting")))) {
        return leave(change, "no_meeting");
    }
    if (audit_attached_is_released(change->proposal) && !ends_as(change, "done")) {
        return leave(change, "late");
    }
    uint32_t objected = audit_route(&change->track, run->place, "objected");
    if (!ends_as(change, "done") && !ends_as(change, "restarted") && audit_run_is_objected(run) &&
        (undecided || objected <= change->track.count)) {
        return leave(change, "objected");
    }
    if (run->step.kind == AUDIT_STEP_VOTE && is_tried(change) && is_skipped(change)) {
        return skip_vote(change);
    }
    if (ends_as(change, "returned") && undecided && is_tried(change)) {
        return fail_trial(change);
    }
    if (ends_as(change, "restarted") && waits_again(change)) {
        return go_to(change, run->place);
    }
    uint32_t onward =
        audit_run_skip_kept(run, &change->track, audit_route(&change->track, run->place, "done"));
    return ends_as(change, word_for(onward, "done")) || leaves_tie(change) ||
                   is_exhausted(change, onward)
               ? finish(change)
               : unfounded(change, "ended without a reason");
}

/* Returns the final state of an election if the event ends it for a reason that only elections
 * have. Otherwise returns AUDIT_RUN_NONE. */
static enum audit_workflow_run_state end_of_election(const struct change *change)
{
    const struct audit_workflow_run *run = change->run;
    bool gives_up = leaves_tie(change) && change->turn == AUDIT_TURN_NONE;
    if ((ends_as(change, "rejected") || gives_up) && change->turn == AUDIT_TURN_NONE &&
        audit_election_is_stalled(change->audit, change->proposal)) {
        return AUDIT_RUN_REJECTED;
    }
    if ((ends_as(change, "withdrawn") || gives_up) && is_exposed(change)) {
        return AUDIT_RUN_OVER;
    }
    return ends_as(change, "returned") && run->step.kind == AUDIT_STEP_ENACT &&
                   !audit_election_can_seat(change->audit, change->proposal)
               ? AUDIT_RUN_RETURNED
               : AUDIT_RUN_NONE;
}

/* Returns true if the proposal has waited so long for a member that the cluster withdraws it. */
static bool has_lapsed(const struct change *change)
{
    const struct audit *audit = change->audit;
    const struct audit_workflow_run *run = change->run;
    uint64_t most_ms = (run->state == AUDIT_RUN_POSTPONED ? 730 : 180) * DAY_MS;
    bool is_idle = run->state != AUDIT_RUN_ACTIVE || run->stuck || run->late;
    return audit->links.rules >= AUDIT_RULES_LIFE && is_idle && run->poll == NULL &&
           audit_is_undecided(&audit->rights, change->proposal) &&
           (audit->times.now_ms > run->idle_ms + most_ms || audit->times.was_set);
}

static enum conclave_code follow_step(struct change *change)
{
    const bool is_election = change->proposal->election.group != NULL;
    if (is_election && end_of_election(change) != AUDIT_RUN_NONE) {
        return stop(change, end_of_election(change));
    }
    if (ends_as(change, "withdrawn") &&
        (audit_attached_is_over(change->proposal) || has_lapsed(change))) {
        return stop(change, AUDIT_RUN_OVER);
    }
    if (ends_as(change, "returned") && audit_attached_is_outdated(change->proposal)) {
        return stop(change, AUDIT_RUN_RETURNED);
    }
    const struct audit_constitution *constitution = &change->audit->constitution;
    bool is_revised = change->turn == AUDIT_TURN_START || change->turn == AUDIT_TURN_GO_BACK;
    bool is_exposed_now = is_exposed(change) && change->turn != AUDIT_TURN_WITHDRAW &&
                          change->turn != AUDIT_TURN_REJECT;
    /* The event of a wait that starts again also says `restarted`, but keeps the step. */
    bool keeps_step = strcmp(change->event->name, change->run->step.name) == 0 &&
                      (change->run->place > 0 || waits_again(change));
    bool may_restart = is_exposed_now && change->run->state != AUDIT_RUN_POSTPONED &&
                       (!keeps_step || audit_place_is_outdated(change->audit, change->proposal));
    if ((is_revised || may_restart) && ends_as(change, "restarted")) {
        return start(change);
    }
    /* An amendment can withdraw an election, but never returns one. */
    if (is_exposed_now && !is_revised && !is_election && ends_as(change, "returned")) {
        bool may_fail;
        TRY(audit_trial(change->audit, change->proposal, AUDIT_TRIAL_RESTART, &may_fail));
        if (may_fail) {
            return stop(change, AUDIT_RUN_RETURNED);
        }
    }
    if (is_exposed_now && ends_as(change, "withdrawn") &&
        audit_file_track(constitution->file, slice_of_text(change->run->track)) == NULL) {
        return stop(change, AUDIT_RUN_OVER);
    }
    if (is_exposed_now && !is_revised && change->event->name[0] != '\0' &&
        audit_place_is_outdated(change->audit, change->proposal)) {
        return unfounded(change, "went on, although an amendment had changed its track or policy");
    }
    return change->turn != AUDIT_TURN_NONE ? take_turn(change) : end_by_itself(change);
}

static enum conclave_code follow_late(struct change *change)
{
    struct audit_workflow_run *run = change->run;
    if (run->state != AUDIT_RUN_ACTIVE || run->late || run->awaits_meeting ||
        change->audit->times.now_ms <= audit_step_due_ms(run)) {
        return wrong(change->audit, change->proposal, AUDIT_INVARIANT_LEAST_TIME,
                     "was late before its deadline");
    }
    run->late = true;
    audit_run_set_timer(change->audit, change->proposal);
    if (audit_attached_hold_late(change->audit, change->proposal)) {
        return CONCLAVE_OK;
    }
    /* A proposal that is accepted, or in a chair's poll, can only be routed to another step. */
    if (target_of(change->audit, change->proposal, "late") < AUDIT_TO_AUTHOR ||
        (run->file != NULL && audit_is_undecided(&change->audit->rights, change->proposal))) {
        (void)audit_steps_leave(change->audit, change->proposal, "late");
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_steps_follow(struct audit *audit, const struct audit_event *event)
{
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(event->subject));
    if (proposal == NULL) {
        return audit_election_begin(audit, event);
    }
    struct audit_workflow_run *run = &proposal->run;
    struct change change = {
        .audit = audit, .proposal = proposal, .run = run, .event = event, .turn = run->turn};
    audit_touch_proposal(audit, proposal);
    if ((event->type == AUDIT_EVENT_STUCK || event->type == AUDIT_EVENT_LATE) && !run->stuck &&
        !run->late) {
        run->idle_ms = audit->times.now_ms;
    }
    run->stuck = run->stuck || event->type == AUDIT_EVENT_STUCK;
    if (event->type == AUDIT_EVENT_STUCK && strcmp(event->word, "no_reviewers") == 0) {
        run->reviews.deserted = true;
    }
    if (event->type == AUDIT_EVENT_STUCK && strcmp(event->word, "no_poll") == 0) {
        run->open_ballots = run->open_ballots || audit_votes_cannot_hide(audit, proposal);
    }
    /* No constitution has the track `direct`, whose proposals have no steps. */
    if (event->type == AUDIT_EVENT_STAGE && run->state == AUDIT_RUN_NONE &&
        ends_as(&change, "withdrawn") && is_exposed(&change)) {
        return stop(&change, AUDIT_RUN_OVER);
    }
    if (event->type != AUDIT_EVENT_STEP) {
        return event->type == AUDIT_EVENT_LATE ? follow_late(&change) : CONCLAVE_OK;
    }
    if (ends_as(&change, "convened")) {
        return audit_convening_follow(audit, proposal);
    }
    audit->constitution.turns -= run->turn != AUDIT_TURN_NONE;
    run->turn = AUDIT_TURN_NONE;
    run->followed = true;
    enum conclave_code code = audit_steps_read_track(audit, proposal, &change.track);
    const struct audit_step left = run->step;
    audit_turns_leave(audit, proposal);
    audit_floor_leave(audit, proposal, event->word);
    code = code == CONCLAVE_OK ? follow_step(&change) : code;
    run->idle_ms = audit->times.now_ms;
    audit_attached_note_step(audit, proposal, left.name, event);
    return code;
}

/* --- Steps that had to end --- */

enum conclave_code audit_steps_relieve(struct audit *audit, struct audit_authorship *proposal,
                                       struct slice kind)
{
    const char *obstacle = "";
    if (proposal == NULL || proposal->run.state != AUDIT_RUN_ACTIVE ||
        !audit_run_can_finish(&proposal->run, kind) ||
        audit_part_find(audit, AUDIT_EVENT_STEP, proposal->id) != NULL) {
        return CONCLAVE_OK;
    }
    /* audit_attached_check_progress checks a discussion with attached proposals. */
    if (proposal->debate.newest != NULL && proposal->run.step.kind == AUDIT_STEP_DISCUSSION) {
        audit_touch_proposal(audit, proposal);
        return CONCLAVE_OK;
    }
    /* The proposal must start again instead, which can also happen in a later entry. */
    if (is_exposed(&(struct change){.audit = audit, .proposal = proposal, .run = &proposal->run}) &&
        audit_place_is_outdated(audit, proposal)) {
        return CONCLAVE_OK;
    }
    TRY(audit_run_find_obstacle(audit, proposal, &obstacle));
    if (slice_is_text(kind, "proposal.review") && audit_is_undecided(&audit->rights, proposal) &&
        proposal->run.poll == NULL && proposal->run.file != NULL &&
        audit_run_is_objected(&proposal->run)) {
        return wrong(audit, proposal, AUDIT_INVARIANT_STEPS, "went on despite too many objections");
    }
    /* A review with `at_least` waits for its timer, which can be late. */
    bool is_timed = proposal->run.step.kind == AUDIT_STEP_REVIEW &&
                    proposal->run.step.at_least_ms > 0;
    return obstacle != NULL || is_timed
               ? CONCLAVE_OK
               : wrong(audit, proposal, AUDIT_INVARIANT_PROGRESS, "should have ended here");
}

enum conclave_code audit_steps_finish(struct audit *audit)
{
    const struct audit_authorship *proposal = audit->constitution.first_touched_proposal;
    for (; audit->constitution.turns > 0 && proposal != NULL; proposal = proposal->next_touched) {
        enum audit_turn turn = proposal->run.turn;
        if (turn == AUDIT_TURN_START || turn == AUDIT_TURN_GO_BACK) {
            return audit_break(
                audit, AUDIT_INVARIANT_STEPS,
                "revision %u of proposal \"%s\" did not go back to the steps that it "
                "must pass",
                proposal->revision, proposal->id);
        }
        if (turn != AUDIT_TURN_NONE) {
            return wrong(audit, proposal, AUDIT_INVARIANT_PROGRESS, "should have ended here");
        }
    }
    return CONCLAVE_OK;
}
