/* See attached.h. */
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/attached.h"

#include "proof/audit/constitution/floor.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/route.h"
#include "proof/audit/run.h"
#include "common/codec/writer.h"

typedef bool attached_test(const struct audit_authorship *attached);

/* Returns the newest attached proposal that passes the test, or NULL. */
static const struct audit_authorship *find(const struct audit *audit,
                                           const struct audit_authorship *proposal,
                                           attached_test *test)
{
    const struct audit_authorship *each = proposal->debate.newest;
    for (; each != NULL && !test(each); each = each->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
    }
    return each;
}

enum audit_attaches audit_attached_kind(const msgpack_object *track)
{
    return audit_file_fixed(track, "option.add") != NULL       ? AUDIT_ATTACHES_OPTION
           : audit_file_fixed(track, "proposal.amend") != NULL ? AUDIT_ATTACHES_AMENDMENT
           : audit_file_fixed(track, "proposal.move") != NULL  ? AUDIT_ATTACHES_MOTION
                                                               : AUDIT_ATTACHES_NOTHING;
}

msgpack_object audit_attached_carried(const struct audit_authorship *proposal)
{
    msgpack_object carried = {.type = MSGPACK_OBJECT_ARRAY};
    if (value_count(proposal->effects) > 1) {
        carried.via.array.ptr = proposal->effects->via.array.ptr + 1;
        carried.via.array.size = proposal->effects->via.array.size - 1;
    }
    return carried;
}

const msgpack_object *audit_attached_title(const struct audit_authorship *proposal)
{
    return value_get(value_get(value_item(proposal->effects, 0), "proposal.amend"), "title");
}

/* --- The state of an attached proposal --- */

static bool is_at(const struct audit_authorship *proposal, enum audit_step_kind kind)
{
    return proposal->run.state == AUDIT_RUN_ACTIVE && proposal->run.step.kind == kind &&
           proposal->accepted_by == NULL;
}

bool audit_attached_is_qualified(const struct audit_authorship *proposal)
{
    return proposal->attachment.kind == AUDIT_ATTACHES_OPTION && is_at(proposal, AUDIT_STEP_ENACT);
}

bool audit_attached_is_open(const struct audit_authorship *proposal)
{
    return !proposal->withdrawn && !proposal->rejected && proposal->accepted_by == NULL;
}

/* Returns true if the discussion that took the proposal has ended, and is not waiting for the
 * proposal's vote. */
static bool is_closed(const struct audit_authorship *attached)
{
    const struct audit_debate *debate = &attached->attachment.main->debate;
    return attached->number <= debate->closed_until && attached != debate->spared;
}

static bool has_sponsors(const struct audit_authorship *attached)
{
    const struct audit_workflow_run *run = &attached->run;
    return run->state == AUDIT_RUN_ACTIVE && audit_attached_is_open(attached) &&
           !audit_attached_is_qualified(attached) &&
           (run->step.kind != AUDIT_STEP_REVIEW || run->place > 0);
}

static bool is_pending(const struct audit_authorship *attached)
{
    return has_sponsors(attached) && !attached->run.stuck && !is_closed(attached);
}

/* Like is_pending, but includes a stuck review, because no event reports that a review has enough
 * reviewers again. */
static bool may_be_pending(const struct audit_authorship *attached)
{
    return has_sponsors(attached) &&
           (!attached->run.stuck || attached->run.step.kind == AUDIT_STEP_REVIEW);
}

/* Returns true if the latest attached vote is open, or has yet to be carried out. */
static bool is_under_vote(const struct audit_debate *debate)
{
    const struct audit_authorship *last = debate->last_voted;
    return last != NULL && !is_closed(last) &&
           (last->run.poll != NULL || is_at(last, AUDIT_STEP_ENACT));
}

bool audit_attached_is_over(const struct audit_authorship *proposal)
{
    if (proposal->attachment.main == NULL || !audit_attached_is_open(proposal) ||
        proposal->run.poll != NULL) {
        return false;
    }
    return audit_attached_is_qualified(proposal)
               ? !audit_attached_is_open(proposal->attachment.main)
               : is_closed(proposal);
}

bool audit_attached_is_outdated(const struct audit_authorship *proposal)
{
    const struct audit_attachment *attachment = &proposal->attachment;
    return attachment->kind == AUDIT_ATTACHES_AMENDMENT && audit_attached_is_open(proposal) &&
           proposal->run.state == AUDIT_RUN_ACTIVE && proposal->run.poll == NULL &&
           attachment->revision != attachment->main->revision;
}

/* --- Revisions --- */

enum conclave_code audit_attached_place(struct audit_case *command,
                                        struct audit_authorship *proposal,
                                        const msgpack_object *track, const msgpack_object **written)
{
    struct audit *audit = command->audit;
    struct audit_attachment *attachment = &proposal->attachment;
    const msgpack_object *named = value_get(command->envelope->body, "main");
    if (named != NULL) {
        attachment->main = audit_authorship_find(&audit->rights, value_bytes(named));
        if (attachment->main == NULL || attachment->main == proposal) {
            return audit_break(audit, AUDIT_INVARIANT_STEPS,
                               "proposal \"%s\" was attached to none that exists", proposal->id);
        }
        attachment->earlier = attachment->main->debate.newest;
        attachment->main->debate.newest = proposal;
    }
    if (attachment->main == NULL) {
        return CONCLAVE_OK;
    }
    const bool catches_up = audit->links.rules >= AUDIT_RULES_BALLOTS && named == nullptr &&
                            attachment->kind == AUDIT_ATTACHES_AMENDMENT &&
                            attachment->revision != attachment->main->revision;
    if (catches_up && value_get(command->envelope->body, "body") == nullptr) {
        return audit_break(audit, AUDIT_INVARIANT_EFFECTS,
                           "amendment \"%s\" kept its text, although \"%s\" had changed",
                           proposal->id, attachment->main->id);
    }
    attachment->kind = audit_attached_kind(track);
    attachment->revision = attachment->main->revision;
    attachment->recused = audit_steps_recused(audit, attachment->main);
    static const msgpack_object none = {.type = MSGPACK_OBJECT_ARRAY};
    const msgpack_object *present =
        attachment->main->effects == nullptr ? &none : attachment->main->effects;
    if ((named != NULL || (catches_up && attachment->keeps_effects)) && *written == NULL &&
        attachment->kind == AUDIT_ATTACHES_AMENDMENT &&
        !audit_file_fixes_effects(audit_steps_track(attachment->main))) {
        *written = present;
    }
    attachment->keeps_effects = msgpack_object_equal(
        *written == nullptr ? audit_attached_carried(proposal) : **written, *present);
    return CONCLAVE_OK;
}

void audit_attached_pack(struct buffer *packed, const struct audit_authorship *proposal,
                         const msgpack_object *track, const struct audit_variables *variables,
                         const msgpack_object *carried, const msgpack_object *title)
{
    const struct audit_attachment *attachment = &proposal->attachment;
    const msgpack_object own = audit_attached_carried(proposal);
    const msgpack_object *effect = value_item(value_get(track, "effects"), 0);
    const msgpack_object *fields = value_at(effect, 0);
    carried = carried != NULL ? carried : &own;
    title = title != nullptr ? title : audit_attached_title(proposal);
    codec_write_array(packed, 1 + value_count(carried));
    struct codec_map command = codec_map_begin(packed);
    codec_write_string(packed, value_key(effect, 0));
    struct codec_map body = codec_map_begin(packed);
    codec_write_text(packed, "id");
    codec_write_text(packed, attachment->main->id);
    if (audit_attached_kind(track) == AUDIT_ATTACHES_AMENDMENT) {
        codec_write_text(packed, "revision");
        codec_write_u64(packed, attachment->revision);
        if (value_bytes(title).size > 0) {
            codec_write_text(packed, "title");
            codec_write_string(packed, value_bytes(title));
        }
    }
    for (uint32_t i = 0; i < value_pairs(fields); i++) {
        codec_write_string(packed, value_key(fields, i));
        audit_pack(packed, value_at(fields, i), variables);
    }
    codec_map_end(body);
    codec_map_end(command);
    for (uint32_t i = 0; i < value_count(carried); i++) {
        audit_pack(packed, value_item(carried, i), NULL);
    }
}

static bool ends_when_late(const struct audit_authorship *proposal)
{
    struct audit_track_steps track;
    return audit_file_steps(audit_steps_track(proposal), &track) &&
           audit_route(&track, proposal->run.place, "late") != AUDIT_TO_NOWHERE;
}

static bool has_other_of_author(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_authorship *each = proposal->attachment.main->debate.newest;
    for (; each != NULL && !is_closed(each); each = each->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
        if (each != proposal && each->author == proposal->author && audit_attached_is_open(each) &&
            each->attachment.kind != AUDIT_ATTACHES_OPTION) {
            return true;
        }
    }
    return false;
}

const char *audit_attached_object(const struct audit *audit,
                                  const struct audit_authorship *proposal, const char *id,
                                  const msgpack_object *track)
{
    const struct audit_authorship *target = proposal->attachment.main;
    enum audit_attaches kind = audit_attached_kind(track);
    if (target == NULL || kind == AUDIT_ATTACHES_NOTHING) {
        return target == NULL && kind == AUDIT_ATTACHES_NOTHING
                   ? NULL
                   : "only attached proposals take such a track, and they take no other";
    }
    const struct audit_workflow_run *run = &target->run;
    bool is_late = run->late || audit->times.now_ms > audit_step_due_ms(run);
    bool is_in_time = run->awaits_meeting
                          ? audit_floor_in_force(audit) && kind != AUDIT_ATTACHES_MOTION
                          : !is_late || !ends_when_late(target);
    if (!is_at(target, AUDIT_STEP_DISCUSSION) || !is_in_time ||
        !value_lists_text(value_get(run->step.map, "takes"), id)) {
        return "its main proposal was not in a discussion that takes it";
    }
    if (value_count(proposal->effects) > 1 &&
        (kind == AUDIT_ATTACHES_MOTION || value_get(audit_steps_track(target), "may") == NULL)) {
        return "it carries effects that the main track does not allow";
    }
    if (kind == AUDIT_ATTACHES_OPTION) {
        return audit_option_object(audit, proposal);
    }
    return has_other_of_author(audit, proposal) ? "its author had attached another one" : NULL;
}

static bool locks(const struct audit_authorship *attached)
{
    return is_pending(attached) || audit_attached_is_qualified(attached);
}

enum conclave_code audit_attached_check_unlocked(struct audit *audit,
                                                 const struct audit_authorship *proposal,
                                                 bool withdraws)
{
    bool is_under_way = is_at(proposal, AUDIT_STEP_DISCUSSION) ||
                        (proposal->run.state == AUDIT_RUN_ACTIVE && !proposal->run.stuck);
    bool is_free = withdraws && proposal->run.awaits_meeting &&
                   proposal->run.item.carried_ms == 0 && audit->links.rules >= AUDIT_RULES_LIFE;
    attached_test *test = is_free ? audit_attached_is_qualified : locks;
    const struct audit_authorship *lock = is_under_way ? find(audit, proposal, test) : NULL;
    return lock == NULL ? CONCLAVE_OK
                        : audit_break(audit, AUDIT_INVARIANT_STEPS,
                                      "proposal \"%s\" was revised or withdrawn, although \"%s\" "
                                      "was attached to it and had its sponsors",
                                      proposal->id, lock->id);
}

/* --- Steps --- */

void audit_attached_note_step(struct audit *audit, struct audit_authorship *proposal,
                              const char *left, const struct audit_event *event)
{
    bool stays = strcmp(event->name, left) == 0 &&
                 (strcmp(event->word, "revised") == 0 || strcmp(event->word, "convened") == 0);
    proposal->attachment.step_index = audit->summary.last_index;
    if (!stays) {
        proposal->debate.closed_until = audit->rights.proposal_count;
        proposal->debate.spared = NULL;
    }
}

bool audit_attached_holds(const struct audit *audit, const struct audit_authorship *proposal)
{
    return find(audit, proposal, is_pending) != NULL;
}

static bool is_queued_amendment(const struct audit_authorship *attached)
{
    return attached->attachment.kind == AUDIT_ATTACHES_AMENDMENT && is_pending(attached) &&
           is_at(attached, AUDIT_STEP_VOTE);
}

bool audit_attached_has_queued_amendment(const struct audit *audit,
                                         const struct audit_authorship *proposal)
{
    return find(audit, proposal, is_queued_amendment) != NULL;
}

static bool is_returned_amendment(const struct audit_authorship *attached)
{
    return attached->attachment.kind == AUDIT_ATTACHES_AMENDMENT &&
           attached->run.state == AUDIT_RUN_RETURNED;
}

bool audit_attached_has_returned_amendment(const struct audit *audit,
                                           const struct audit_authorship *proposal)
{
    return find(audit, proposal, is_returned_amendment) != NULL;
}

bool audit_attached_hold_late(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_debate *debate = &proposal->debate;
    if (!is_under_vote(debate) || !ends_when_late(proposal)) {
        return false;
    }
    debate->spared = debate->last_voted;
    debate->closed_until = audit->rights.proposal_count;
    return true;
}

bool audit_attached_is_released(const struct audit_authorship *proposal)
{
    return proposal->debate.spared != NULL && proposal->run.late &&
           !is_under_vote(&proposal->debate);
}

/* --- Votes --- */

/* Returns true for a motion, unless it came after the first quarter of a presided debate. */
static bool overtakes(const struct audit_authorship *attached)
{
    const struct audit_authorship *item = attached->attachment.main;
    return attached->attachment.kind == AUDIT_ATTACHES_MOTION &&
           (audit_floor_of(item) == NULL ||
            attached->run.since_ms <= item->run.since_ms + item->run.step.within_ms / 4);
}

/* Returns true if `other` should have been voted on before `voted`. Only a proposal that reached
 * its vote before the log entry `turn_index` counts. */
static bool was_passed_over(const struct audit_authorship *other,
                            const struct audit_authorship *voted, uint64_t turn_index)
{
    /* If the item has changed meetings, the turn may have been given in the earlier order. */
    const struct audit_authorship *item = voted->attachment.main;
    bool is_carried =
        other->attachment.kind == AUDIT_ATTACHES_MOTION && item->run.item.floor_ms != 0 &&
        (audit_floor_of(item) == NULL || other->run.since_ms < item->run.item.floor_ms);
    bool comes_first = overtakes(other) != overtakes(voted) ? overtakes(other)
                                                            : other->number < voted->number;
    return comes_first && !is_carried && is_at(other, AUDIT_STEP_VOTE) && !other->run.stuck &&
           !is_closed(other) && other->attachment.step_index < turn_index;
}

static const char *object_to_vote(const struct audit *audit, const struct audit_authorship *voted)
{
    const struct audit_debate *debate = &voted->attachment.main->debate;
    uint64_t turn_index = voted->attachment.step_index;
    if (is_closed(voted)) {
        return "the discussion of its main proposal had ended";
    }
    if (voted->attachment.kind == AUDIT_ATTACHES_AMENDMENT &&
        voted->attachment.revision != voted->attachment.main->revision) {
        return "it amends an earlier revision";
    }
    if (debate->last_voted == voted) { /* a repeated vote keeps its place in the queue */
        return NULL;
    }
    if (is_under_vote(debate)) {
        return "another attached proposal was under vote";
    }
    if (debate->last_poll != NULL && debate->last_poll->closed_index > turn_index) {
        turn_index = debate->last_poll->closed_index;
    }
    for (const struct audit_authorship *each = debate->newest; each != NULL;
         each = each->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
        if (was_passed_over(each, voted, turn_index)) {
            return "another attached proposal came first";
        }
    }
    return NULL;
}

enum conclave_code audit_attached_vote(struct audit *audit, struct audit_authorship *proposal)
{
    if (proposal->attachment.main == NULL) {
        return CONCLAVE_OK;
    }
    const char *objection = object_to_vote(audit, proposal);
    proposal->attachment.main->debate.last_voted = proposal;
    proposal->attachment.main->debate.last_poll = proposal->run.poll;
    return objection == NULL
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_STEPS,
                             "the vote on proposal \"%s\" opened, but %s", proposal->id, objection);
}

enum conclave_code audit_attached_enact(struct audit *audit, struct audit_authorship *proposal)
{
    static const struct audit_matter never_in_force;
    const struct audit_attachment *attachment = &proposal->attachment;
    if (attachment->kind == AUDIT_ATTACHES_OPTION || is_closed(proposal) ||
        audit_attached_is_outdated(proposal)) {
        return audit_break(audit, AUDIT_INVARIANT_EFFECTS,
                           "proposal \"%s\" was enacted, although it no longer fitted \"%s\"",
                           proposal->id, attachment->main->id);
    }
    proposal->accepted_by = &never_in_force;
    (void)audit_steps_leave(audit, proposal, "done");
    audit->summary.enacted++;
    audit->summary.effects++;
    if (attachment->kind == AUDIT_ATTACHES_AMENDMENT) {
        return audit_place_amendment(audit, attachment->main, proposal);
    }
    const msgpack_object *move = audit_file_fixed(audit_steps_track(proposal), "proposal.move");
    audit_steps_send(audit, attachment->main, value_bytes(value_get(move, "to")));
    return CONCLAVE_OK;
}

/* --- Progress --- */

static bool must_move(const struct audit_authorship *attached)
{
    return audit_attached_is_over(attached) || audit_attached_is_outdated(attached);
}

enum conclave_code audit_attached_check_progress(struct audit *audit,
                                                 struct audit_authorship *proposal)
{
    struct audit_authorship *debated = proposal->attachment.main != NULL ? proposal->attachment.main
                                                                         : proposal;
    if (debated->debate.newest == NULL || !audit_is_at_rest(audit)) {
        return CONCLAVE_OK;
    }
    const struct audit_authorship *left = find(audit, debated, must_move);
    if (left != NULL) {
        return audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                           "proposal \"%s\" should have been withdrawn or returned", left->id);
    }
    const char *obstacle = "";
    if (is_at(debated, AUDIT_STEP_DISCUSSION) && find(audit, debated, may_be_pending) == NULL) {
        TRY(audit_run_find_obstacle(audit, debated, &obstacle));
    }
    return obstacle != NULL && !audit_attached_is_released(debated)
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                             "the discussion of proposal \"%s\" waits for nothing", debated->id);
}
