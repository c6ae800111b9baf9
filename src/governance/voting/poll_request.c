/* See poll_request.h. */
#include "governance/voting/poll_request.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/decision/replace.h"
#include "governance/hidden/hidden.h"
#include "governance/meeting/attendance.h"
#include "governance/policy/policy_store.h"
#include "governance/poll/poll_meter.h"
#include "governance/poll/poll_note.h"
#include "governance/poll/poll_pool.h"
#include "governance/state/constitution.h"
#include "governance/state/kept_version.h"
#include "governance/state/outage.h"
#include "governance/state/timer.h"
#include "governance/trustee/secrecy.h"
#include "governance/voting/poll_draft.h"
#include "governance/voting/poll_feasibility.h"

#define ID_TRIES 1000u /* limit for N in the poll id PROPOSAL-vote-N */

/* Finds the first free id of the form PROPOSAL-vote, PROPOSAL-vote-2 and so on. The end of a long
 * proposal id is left out. Under a constitution, straw polls must not block a vote by taking all
 * these ids. So N then goes on above the number of polls, until an id is free. */
static enum conclave_code choose_id(struct machine_context *context, struct slice proposal,
                                    uint8_t id[LIMIT_ID_BYTES], size_t *id_size)
{
    ASSERT(proposal.size > 0);
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned tries = 1; tries <= ID_TRIES || has_constitution(context); tries++) {
        unsigned number = tries <= ID_TRIES ? tries : context->head.polls + tries;
        char end[sizeof "-vote-" + 10];
        int end_size = number == 1 ? snprintf(end, sizeof end, "-vote")
                                   : snprintf(end, sizeof end, "-vote-%u", number);
        size_t most = LIMIT_ID_BYTES - (size_t)end_size;
        size_t size = proposal.size < most ? proposal.size : most;
        memcpy(id, proposal.data, size);
        memcpy(id + size, end, (size_t)end_size);
        *id_size = size + (size_t)end_size;
        code = poll_draft_place(context, slice_of(id, *id_size));
        if (code == CONCLAVE_OK) {
            code = poll_draft_spare_proposals(context, slice_of(id, *id_size));
        }
        if (code != CONCLAVE_DUPLICATE_ID) {
            break;
        }
    }
    return code;
}

/* Gives a vote at a meeting the early close and the extension from the constitution's `room`,
 * unless its policy or step sets them itself. A hidden vote never closes early, because that could
 * single out its last ballot. */
static enum conclave_code draft_room(struct machine_context *context, struct poll *poll)
{
    struct room_rules room;
    TRY(constitution_load_room(context->transaction, &room));
    if (room.early_close_ms > 0 && !poll->early_close && !poll_is_hidden(poll) &&
        poll_meter_counts_present(poll)) {
        poll->early_close = poll->ends_with_room = true;
        poll->min_open_ms = room.early_close_ms;
    }
    if (room.extend_ms > 0 && poll->extend_ms == 0) {
        poll->presider_extends = true;
        poll->extend_ms = room.extend_ms;
    }
    return CONCLAVE_OK;
}

static enum conclave_code draft(struct machine_context *context, const struct poll_request *request,
                                struct slice id, struct poll *poll, struct roll_draft *roll)
{
    const struct poll_draft_question question = {.id = request->proposal,
                                                 .proposal = request->proposal,
                                                 .policy = request->policy,
                                                 .winners = UINT64_MAX,
                                                 .choice = request->choice};
    TRY(poll_draft_times(context, poll, request->open_for_ms));
    TRY(poll_draft_question(context, poll, &question));
    /* With `unranked: skip` a ballot must rank two options, so nobody could vote for a sole one. */
    struct tally_rule *rule = &poll->questions[0].policy.rule;
    if (poll->questions[0].option_count == 1 && !rule->has_none &&
        context->head.state_version >= STATE_VERSION_6) {
        rule->unranked = TALLY_UNRANKED_LAST;
    }
    if (!request->rivals_only) {
        TRY(replace_check(context, poll));
    }
    if (request->classes != NULL && !MUTANT(track_classes_ignored)) {
        poll->electorate = *request->classes;
    }
    if (envelope_label_valid(request->category)) {
        poll->category = request->category;
    }
    poll->delegation_steps = request->delegation_steps;
    poll->delegation_quorum = request->delegation_quorum && !MUTANT(carried_never_in_track_quorum);
    poll->delegation_most = request->delegation_most;
    poll->pool = request->pool;
    poll->recused = request->recused;
    poll->extend_ms = request->extend_ms;
    poll->call = request->call > 1 ? request->call : 0;
    bool keeps_vetoes = false;
    TRY(kept_version_defers(context->transaction, STATE_VERSION_6, &keeps_vetoes));
    poll->can_overrule = poll->call > 1 && context->head.state_version >= STATE_VERSION_6 &&
                         !keeps_vetoes;
    poll->early_close = poll->early_close && poll->call == 0;
    if (request->is_adverse && policy_closes_both_ways(&poll->questions[0].policy)) {
        /* The member concerned gets the full time to answer, unless `close_when` is met. */
        poll->questions[0].policy.early_close = false;
        poll->questions[0].policy.min_open_ms = 0;
        poll->min_open_ms = 0;
    }
    if (request->open_ballots) {
        poll->questions[0].policy.hidden = HIDING_NONE;
    }
    poll->id = id;
    poll->title = poll->questions[0].title;
    TRY(poll_draft_roll(context, poll, roll));
    TRY(hidden_draft(context, poll, roll, &request->hiding));
    if (request->sitting != NULL) {
        TRY(draft_room(context, poll));
    }
    return poll_check_feasibility(context, poll);
}

static enum conclave_code note_candidates(struct machine_context *context,
                                          const struct poll_choice *choice)
{
    for (uint32_t i = 0; i < choice->count; i++) {
        const struct poll_note note = {.member = choice->candidates[i], .text = slice_of("", 0)};
        if (note.member.size > 0) {
            TRY(poll_note_save(context, context->poll->number, NOTE_OPTION, i, &note));
        }
    }
    return CONCLAVE_OK;
}

/* Opens the poll as context->poll, which is empty. */
static enum conclave_code open_current(struct machine_context *context,
                                       const struct poll_request *request, struct slice id)
{
    struct roll_draft roll;
    roll_draft_open(&roll);
    enum conclave_code code = draft(context, request, id, context->poll, &roll);
    if (code == CONCLAVE_OK) {
        code = poll_draft_write(context, context->poll, &roll);
    }
    if (code == CONCLAVE_OK && request->choice != NULL) {
        code = note_candidates(context, request->choice);
    }
    roll_draft_close(&roll);
    TRY(code);
    if (request->sitting != NULL) {
        TRY(attendance_count(context, request->sitting, context->poll));
    }
    if (request->prepare != NULL) {
        TRY(request->prepare(request->caller, context->poll));
    }
    return poll_flush(context);
}

/* Right after a restore, a hidden poll would get the lost trustees, or only the first host's. Sets
 * a timer for the end of the wait. */
static enum conclave_code await_trustees(struct machine_context *context, bool *waits)
{
    const uint64_t wait_max_ms = UINT64_C(24) * 3600 * 1000;
    struct outage outage;
    struct trustee_list named;
    TRY(outage_latest(context->transaction, &outage));
    uint64_t end_ms = (outage.until_ms != 0 ? outage.until_ms : context->head.time_ms) +
                      wait_max_ms;
    if (outage.trustees == 0 || context->head.time_ms > end_ms) {
        return CONCLAVE_OK;
    }
    TRY(trustees_named(context->transaction, &named));
    *waits = named.is_lost || named.count < outage.trustees;
    return *waits ? timer_set(context, end_ms, TIMER_VOTES, 0) : CONCLAVE_OK;
}

enum conclave_code poll_request_waits(struct machine_context *context,
                                      const struct poll_request *request, bool *waits)
{
    static const struct labels all = {0};
    uint8_t bytes[EXPERT_GROUP_BYTES];
    struct policy_version found = {0};
    struct slice lapsed = {0};
    bool has_place;
    ASSERT(has_constitution(context));
    enum conclave_code code = poll_pool_has_place(context, request->pool, &has_place);
    if (code == CONCLAVE_OK) {
        code = policy_load(context->transaction, request->policy, 0, &found);
    }
    if (code == CONCLAVE_OK) {
        code = roll_voting_lapsed(context, request->classes != NULL ? request->classes : &all,
                                  &found.policy, bytes, &lapsed);
    }
    bool is_possible = false;
    if (code == CONCLAVE_OK) {
        code = secrecy_has_begun(context->transaction, &is_possible);
    }
    bool awaits_trustees = false;
    if (code == CONCLAVE_OK && !request->open_ballots &&
        hiding_stricter(request->hiding.mode, found.policy.hidden, is_possible) != HIDING_NONE) {
        code = await_trustees(context, &awaits_trustees);
    }
    *waits = !has_place || awaits_trustees || context->in_effect || lapsed.size > 0 ||
             (context->in_timer && context->timer_built_roll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* opening refuses an unknown policy */
}

/* Refuses the poll if the places that it can use are taken. */
static enum conclave_code check_place(struct machine_context *context,
                                      const struct poll_request *request)
{
    if (has_constitution(context)) {
        bool has_place;
        TRY(poll_pool_has_place(context, request->pool, &has_place));
        return has_place ? CONCLAVE_OK
                         : refuse(context, REFUSAL_POLLS_FULL, .limit = context->head.open_polls);
    }
    ASSERT(request->pool == POLL_POOL_COMMON && request->recused == 0 && request->call <= 1);
    if (context->head.state_version >= STATE_VERSION_5 && !request->by_chair &&
        context->head.open_polls >= LIMIT_OPEN_POLLS - LIMIT_CHAIRS_OPEN_POLLS) {
        return refuse(context, REFUSAL_SHARE_POLLS, .limit = context->head.open_polls);
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_open_requested(struct machine_context *context,
                                       const struct poll_request *request,
                                       uint8_t id[LIMIT_ID_BYTES], size_t *id_size)
{
    ASSERT(context->head.state_version >= STATE_VERSION_4);
    TRY(check_place(context, request));
    TRY(choose_id(context, request->proposal, id, id_size));
    /* The caller may be in the middle of closing context->poll, so open the new poll in a temporary
     * struct. */
    struct poll *current = context->poll;
    context->poll = poll_new();
    if (context->poll == NULL) {
        context->poll = current;
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = open_current(context, request, slice_of(id, *id_size));
    poll_free(context->poll);
    context->poll = current;
    return code;
}
