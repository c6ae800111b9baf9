/* See travel.h. */
#include "governance/track/travel.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/state/share.h"
#include "governance/track/travel_step.h"

/* Counts a new journey for the member who submitted the proposal. A transfer does not move it to
 * the new author's share, because the new author is not asked. */
static enum conclave_code hold_share(struct machine_context *context, const struct journey *journey)
{
    struct key share;
    share_key(&share, SHARE_PROPOSALS, journey->author);
    return share_hold(context, &share,
                      &(struct share_item){.kind = SHARE_PROPOSALS, .number = journey->number});
}

enum conclave_code travel_begin(struct machine_context *context, const struct proposal *proposal,
                                uint32_t author, struct slice track)
{
    struct travel travel = {.context = context};
    struct journey *journey = &travel.journey;
    enum conclave_code code = CONCLAVE_OK;
    if (track.size == 0) {
        code = track_of_category(context->transaction, proposal->category, &track);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_OK;
    }
    buffer_init(&travel.journey_bytes, KV_VALUE_BYTES);
    buffer_init(&travel.track_bytes, KV_VALUE_BYTES);
    if (code == CONCLAVE_OK) {
        /* `track` may point into the store. */
        buffer_append(&travel.journey_bytes, track.data, track.size);
        code = travel.journey_bytes.status;
    }
    if (code == CONCLAVE_OK) {
        *journey = (struct journey){.number = proposal->number,
                                    .id = proposal->id,
                                    .author = author,
                                    .track = buffer_slice(&travel.journey_bytes)};
        code = track_load(context->transaction, journey->track, 0, &travel.track_bytes,
                          &travel.version);
    }
    if (code == CONCLAVE_OK && travel.version.track.step_count > 0) {
        journey->version = travel.version.version;
        journey->of = (uint8_t)travel.version.track.step_count;
        journey->admits = travel.version.track.admits ? 1 : 0;
        code = hold_share(context, journey);
        if (code == CONCLAVE_OK) {
            code = travel_to(&travel, 0, &(struct departure){.end = END_NONE});
        }
    }
    travel_close(&travel);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Handles a revision.
 * - A returned proposal repeats the step that returned it. Instead of a vote, it repeats the
 *   discussion before the vote, if there is one, so that members can read the revision before they
 *   vote again.
 * - A review begins anew if it has reviews of an earlier revision. */
static enum conclave_code revised(struct travel *travel)
{
    const struct journey *journey = &travel->journey;
    const struct track_step *step = &travel->version.track.steps[journey->step];
    if (journey->state == JOURNEY_RETURNED) {
        bool discuss = step->kind == STEP_VOTE && journey->step > 0 &&
                       step[-1].kind == STEP_DISCUSSION;
        return travel_to(travel, journey->step - (discuss ? 1u : 0u),
                         &(struct departure){.end = END_NONE});
    }
    if (journey->state == JOURNEY_ACTIVE && step->kind == STEP_REVIEW && !step->keep_reviews &&
        journey->approvals + journey->objections > 0) {
        return travel_to(travel, journey->step, &(struct departure){.end = END_REVISED});
    }
    return CONCLAVE_OK;
}

static enum conclave_code withdrawn(struct travel *travel)
{
    return travel_stop(travel, &(struct departure){.end = END_WITHDRAWN}, JOURNEY_WITHDRAWN);
}

/* Calls a function with the journey of a proposal, if it has one. */
static enum conclave_code with_journey(struct machine_context *context, uint32_t proposal,
                                       enum conclave_code (*function)(struct travel *travel))
{
    struct travel travel;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = travel_open(&travel, context, proposal);
    if (code == CONCLAVE_OK) {
        code = function(&travel);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = CONCLAVE_OK;
    }
    travel_close(&travel);
    return code;
}

enum conclave_code travel_check_category(struct machine_context *context,
                                         const struct proposal *proposal)
{
    struct journey journey;
    enum conclave_code code = journey_load(context->transaction, proposal->number, NULL, &journey);
    if (code == CONCLAVE_OK && journey.step > 0) {
        return refuse(context, REFUSAL_CATEGORY_BY_OTHER, .proposal = proposal->id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code travel_revised(struct machine_context *context, uint32_t proposal)
{
    return with_journey(context, proposal, revised);
}

enum conclave_code travel_withdrawn(struct machine_context *context, uint32_t proposal)
{
    return with_journey(context, proposal, withdrawn);
}

/* Handles a poll that passed. Any poll about a proposal counts as the vote of its track, even if a
 * chair opened it before the proposal reached that step. On a track without a vote, a returned or
 * rejected proposal repeats its last step. */
static enum conclave_code passed(struct travel *travel)
{
    const struct journey *journey = &travel->journey;
    const struct track *track = &travel->version.track;
    uint32_t vote = track_find_vote(track);
    uint32_t next = vote == track->step_count ? journey->step : vote + 1;
    bool over = journey->state == JOURNEY_DONE || journey->state == JOURNEY_WITHDRAWN;
    bool is_there = journey->state == JOURNEY_ACTIVE && journey->step >= next;
    enum conclave_code code = travel_admit(travel);
    if (code != CONCLAVE_OK || over || is_there || (MUTANT(252) && journey->kind != STEP_VOTE)) {
        return code;
    }
    enum step_end end = journey->kind == STEP_VOTE ? END_DONE : END_DECIDED;
    return travel_to(travel, next, &(struct departure){.end = end});
}

/* Handles a poll that did not pass. Imported minutes can correct earlier ones, so that a rejected
 * proposal returns to its author. */
static enum conclave_code not_passed(struct travel *travel)
{
    struct proposal proposal;
    uint8_t state = travel->journey.state;
    enum conclave_code code = travel_proposal(travel, &proposal);
    if (code != CONCLAVE_OK || state == JOURNEY_DONE || state == JOURNEY_WITHDRAWN) {
        return code;
    }
    if (proposal.stage == PROPOSAL_REJECTED && state != JOURNEY_REJECTED) {
        return travel_stop(travel, &(struct departure){.end = END_REJECTED}, JOURNEY_REJECTED);
    }
    if (proposal.stage == PROPOSAL_REVISION && state != JOURNEY_RETURNED) {
        return travel_stop(travel, &(struct departure){.end = END_RETURNED}, JOURNEY_RETURNED);
    }
    /* An accepted proposal stays accepted. If its track waited for this vote, a chair decides about
     * the next step. */
    return state == JOURNEY_ACTIVE && travel->journey.kind == STEP_VOTE
               ? travel_stuck(travel, STUCK_NO_POLL)
               : CONCLAVE_OK;
}

/* Handles the poll of a vote if it decided nothing. The proposal waits for a chair, who can open
 * the vote again. Its stage is again the one from before the poll. If this is `revision`, it
 * changes to `submitted`. */
static enum conclave_code undecided(struct travel *travel, enum journey_stuck stuck)
{
    if (travel->journey.state != JOURNEY_ACTIVE || travel->journey.kind != STEP_VOTE) {
        return CONCLAVE_OK;
    }
    travel->journey.due_ms = 0;
    enum conclave_code code = travel_resubmit(travel);
    return code == CONCLAVE_OK ? travel_stuck(travel, stuck) : code;
}

static enum conclave_code without_quorum(struct travel *travel)
{
    return undecided(travel, STUCK_NO_QUORUM);
}

/* Handles a vote on several options that chose another proposal, or none because of a tie. */
static enum conclave_code not_chosen(struct travel *travel)
{
    return undecided(travel, STUCK_NO_POLL);
}

static enum conclave_code cancelled(struct travel *travel)
{
    return undecided(travel, STUCK_CANCELLED);
}

enum conclave_code travel_decided(struct machine_context *context, uint32_t proposal,
                                  enum tally_outcome outcome)
{
    switch (outcome) {
    case TALLY_PASSED:
        return with_journey(context, proposal, passed);
    case TALLY_NO_QUORUM:
        return with_journey(context, proposal, without_quorum);
    case TALLY_CANCELLED:
        return with_journey(context, proposal, cancelled);
    case TALLY_TIED:
        return with_journey(context, proposal, not_chosen);
    case TALLY_FAILED:
    case TALLY_REJECTED_BY_VETO:
    case TALLY_TO_REVISION:
    case TALLY_EXPERTS_MISSING:
        return with_journey(context, proposal, MUTANT(106) ? passed : not_passed);
    }
    UNREACHABLE("outcome");
}

/* Calls a function with the journey of the proposal with this id, if it has one. */
static enum conclave_code with_journey_of(struct machine_context *context, struct slice id,
                                          enum conclave_code (*function)(struct travel *travel))
{
    struct proposal proposal;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return with_journey(context, proposal.number, function);
}

static enum conclave_code concern_ended(struct travel *travel)
{
    bool moved;
    return travel->journey.kind == STEP_DISCUSSION ? travel_try(travel, &moved) : CONCLAVE_OK;
}

static enum conclave_code task_finished(struct travel *travel)
{
    bool moved;
    return travel->journey.kind == STEP_WORK ? travel_try(travel, &moved) : CONCLAVE_OK;
}

enum conclave_code travel_commented(struct machine_context *context, struct slice id,
                                    uint32_t author)
{
    struct proposal proposal;
    struct buffer copy;
    struct journey journey;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    code = journey_load(context->transaction, proposal.number, &copy, &journey);
    if (code == CONCLAVE_OK && journey.asked_ms != 0 && journey.author == author) {
        journey.asked_ms = 0;
        code = journey_save(context, &journey);
    }
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code travel_concern_ended(struct machine_context *context, struct slice proposal)
{
    return with_journey_of(context, proposal, concern_ended);
}

enum conclave_code travel_task_finished(struct machine_context *context, struct slice proposal)
{
    return with_journey_of(context, proposal, task_finished);
}
