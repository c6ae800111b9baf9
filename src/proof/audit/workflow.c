/* See workflow.h. */
#include "proof/audit/workflow.h"

#include "proof/audit/core.h"
#include "common/codec/writer.h"

#define RULES_TRACKS 4u /* the first state machine version with tracks */

/* --- One proposal --- */

static bool ended(const struct audit_workflow *workflow, const char *end)
{
    return strcmp(workflow->end, end) == 0;
}

/* Returns the index of the step that begins after a poll has passed. This is the step after the
 * vote, or the last step again if the track has no vote. */
static uint32_t place_accepted(const struct audit_workflow *workflow)
{
    for (uint32_t i = 0; i < workflow->track->count; i++) {
        if (workflow->track->all[i].kind == AUDIT_STEP_VOTE) {
            return i + 1;
        }
    }
    return workflow->place;
}

/* Returns true if a proposal that goes on at the step `next` can come to `place`. It skips the
 * reviews that a revision has kept. */
static bool comes_to(const struct audit_workflow *workflow, uint32_t next, uint32_t place)
{
    while (workflow->corrected && next < place && workflow->track->all[next].keeps_reviews) {
        next++;
    }
    return next == place;
}

/* Likewise, but a revision can also take it back after its track has ended. */
static bool goes_on(const struct audit_workflow *workflow, uint32_t next, uint32_t place)
{
    return comes_to(workflow, next, place) || (workflow->corrected && place <= workflow->place &&
                                               comes_to(workflow, next, workflow->track->count));
}

/* Returns true if the step with the index `place` can follow the last step. */
static bool follows(const struct audit_workflow *workflow, uint32_t place)
{
    if (workflow->steps == 0) {
        return place == 0;
    }
    if (ended(workflow, "done") || ended(workflow, "late")) {
        return goes_on(workflow, workflow->place + 1, place);
    }
    if (ended(workflow, "decided")) {
        return goes_on(workflow, place_accepted(workflow), place);
    }
    /* Imported minutes can correct a rejection. The proposal then repeats a step after its
     * revision, or continues as accepted. */
    if (ended(workflow, "rejected")) {
        return place <= workflow->place || comes_to(workflow, place_accepted(workflow), place);
    }
    if (ended(workflow, "revised")) {
        return place <= workflow->place;
    }
    /* A chair can move a proposal to any step. A returned proposal repeats a step after its
     * revision, or goes on if a poll that a chair opened passes. */
    return ended(workflow, "moved") || ended(workflow, "returned");
}

const char *audit_workflow_add(struct audit_workflow *workflow, const msgpack_object *item)
{
    ASSERT(workflow != NULL && workflow->track != NULL);
    uint64_t since_ms = value_u64(value_get(item, "since"), 0);
    uint64_t until_ms = value_u64(value_get(item, "until"), 0);
    struct slice end = value_bytes(value_get(item, "end"));
    uint32_t place = 0;
    while (place < workflow->track->count &&
           !value_is(value_get(item, "step"), workflow->track->all[place].name)) {
        place++;
    }
    if (place == workflow->track->count || end.size >= sizeof workflow->end) {
        return "its track has no such step";
    }
    bool overlaps = since_ms < workflow->until_ms && !workflow->was_set_back;
    if (workflow->steps > 0 && (workflow->until_ms == 0 || overlaps)) {
        return "the step before it had not ended";
    }
    /* If a chair moves a proposal after its step has ended, the history repeats that step with a
     * duration of zero. */
    bool moved = slice_is_text(end, "moved");
    bool again = moved && since_ms == until_ms && workflow->steps > 0 && place == workflow->place;
    if (!again && !follows(workflow, place)) {
        return "it is not the next step of the track";
    }
    workflow->place = place;
    workflow->steps++;
    workflow->moves += moved;
    workflow->until_ms = until_ms;
    memset(workflow->end, 0, sizeof workflow->end);
    memcpy(workflow->end, end.data, end.size);
    return NULL;
}

/* --- The log --- */

/* Reads the steps of the proposal's track. `steps` is empty if it has none. */
static enum conclave_code find_track(const struct audit *audit, struct slice id,
                                     struct audit_track_steps *steps)
{
    struct audit_reply reply;
    *steps = (struct audit_track_steps){.count = 0};
    enum conclave_code code = audit_ask(audit, "proposal.get", id, &reply);
    if (code == CONCLAVE_OK) {
        const msgpack_object *step = value_get(&reply.tree.root, "step");
        code = audit_tracks_steps(&audit->tracks, value_bytes(value_get(&reply.tree.root, "track")),
                                  value_u64(value_get(step, "version"), 0), steps);
    }
    audit_reply_close(&reply);
    return code;
}

enum conclave_code audit_record_submit(struct audit *audit, const struct audit_person *author,
                                       const struct envelope *envelope, struct codec_error *error)
{
    struct audit_track_steps track;
    if (audit->links.rules < RULES_TRACKS ||
        (value_get(envelope->body, "track") == NULL &&
         value_bytes(value_get(envelope->body, "category")).size == 0)) {
        return CONCLAVE_OK; /* the proposal is on the track `direct` */
    }
    TRY(find_track(audit, value_bytes(value_get(envelope->body, "id")), &track));
    return track.admits ? audit_rights_mark_application(&audit->rights, author, envelope, error)
                        : CONCLAVE_OK;
}

static enum conclave_code check_proposal(struct audit *audit,
                                         const struct audit_authorship *proposal)
{
    struct audit_track_steps track;
    struct audit_workflow workflow = {.track = &track,
                                      .was_set_back = audit->times.was_set,
                                      .corrected = audit->links.rules >= AUDIT_RULES_CORRECTED};
    struct slice id = slice_of_text(proposal->id);
    TRY(find_track(audit, id, &track));
    bool more = track.count > 0;
    while (more) {
        struct audit_reply reply;
        const char *reason = NULL;
        enum conclave_code code =
            audit_ask_after(audit, "proposal.steps", id, workflow.steps, &reply);
        const msgpack_object *items = value_get(&reply.tree.root, "items");
        for (uint32_t i = 0; reason == NULL && i < value_count(items); i++) {
            reason = audit_workflow_add(&workflow, value_item(items, i));
        }
        more = value_true(value_get(&reply.tree.root, "more"));
        audit_reply_close(&reply);
        TRY(code);
        if (reason != NULL) {
            return audit_fault_at(audit, 0, "proposal \"%s\" took step %llu wrongly: %s",
                                  proposal->id, (unsigned long long)workflow.steps + 1, reason);
        }
    }
    if (workflow.moves != proposal->moves) {
        return audit_fault_at(audit, 0,
                              "proposal \"%s\" was moved %llu times; chairs did it %llu "
                              "times",
                              proposal->id, (unsigned long long)workflow.moves,
                              (unsigned long long)proposal->moves);
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_check_workflow(struct audit *audit)
{
    const struct audit_authorship *proposal = audit->rights.first_proposal;
    while (proposal != NULL) {
        if (!proposal->run.followed) {
            TRY(check_proposal(audit, proposal));
        }
        proposal = proposal->next;
    }
    return CONCLAVE_OK;
}
