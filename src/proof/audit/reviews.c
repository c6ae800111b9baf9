/* Checks who reviews a proposal, and counts the approvals and objections of its present step
 * (docs/guides/TRACKS.md, "Reviews"). workflow_run.c compares the counts with the ends of steps. */
#include "proof/audit/core.h"
#include "proof/audit/notes.h"

enum verdict {
    VERDICT_NONE,
    VERDICT_APPROVE,
    VERDICT_OBJECT
};

/* Replaces the member's review in the present round, and updates the counts. */
static enum conclave_code set_review(struct audit *audit, struct audit_authorship *proposal,
                                     uint32_t member, uint8_t verdict)
{
    struct audit_reviews *reviews = &proposal->run.reviews;
    const uint32_t round[] = {proposal->number, reviews->round};
    const struct audit_note_key key =
        audit_note_key_of(AUDIT_SPACE_REVIEW, slice_of(round, sizeof round), member);
    struct buffer note;
    buffer_init(&note, sizeof verdict);
    enum conclave_code code = audit_note_read(audit->replay.kv, key, &note);
    uint8_t before = code == CONCLAVE_OK ? note.data[0] : (uint8_t)VERDICT_NONE;
    buffer_close(&note);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (before == VERDICT_NONE && verdict == VERDICT_NONE) {
        return CONCLAVE_OK;
    }
    reviews->approvals -= before == VERDICT_APPROVE;
    reviews->objections -= before == VERDICT_OBJECT;
    reviews->approvals += verdict == VERDICT_APPROVE;
    reviews->objections += verdict == VERDICT_OBJECT;
    reviews->last_objects = verdict == VERDICT_OBJECT;
    audit->rights.relieved = proposal;
    return audit_note_write(audit->replay.kv, key, slice_of(&verdict, sizeof verdict));
}

/* Returns why the command's author may not review the proposal now, or NULL if they may. */
static const char *object_to_review(const struct audit_workflow_run *run,
                                    const struct audit_person *author, const msgpack_object *body)
{
    struct slice by = slice_of_text(run->step.by);
    if (run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_REVIEW) {
        return "the proposal was not in review";
    }
    if (!audit_labels_have(&author->classes, "", by) &&
        !audit_labels_have(&author->roles, "", by)) {
        return "the present step does not ask this member for one";
    }
    return value_is(value_get(body, "verdict"), "object") &&
                   value_bytes(value_get(body, "reason")).size == 0
               ? "it objects without a reason"
               : NULL;
}

enum conclave_code audit_reviews_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    bool transfers = slice_is_text(command->envelope->kind, "proposal.transfer");
    if (!transfers && !slice_is_text(command->envelope->kind, "proposal.review")) {
        return CONCLAVE_OK;
    }
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, value_bytes(value_get(body, "id")));
    ASSERT(proposal != NULL); /* audit_rights_apply has found it */
    if (transfers) {          /* the review of the new author no longer counts */
        return set_review(audit, proposal, proposal->author, VERDICT_NONE);
    }
    const char *objection = object_to_review(&proposal->run, command->author, body);
    if (objection != NULL) {
        codec_error_set(&command->error, "a review of \"%s\" by \"%s\" was accepted, but %s",
                        proposal->id, command->author->id, objection);
        return CONCLAVE_BAD_REQUEST;
    }
    bool approves = value_is(value_get(body, "verdict"), "approve");
    return set_review(audit, proposal, command->author->number,
                      approves ? VERDICT_APPROVE : VERDICT_OBJECT);
}
