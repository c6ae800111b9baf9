/* Checks who reviews a proposal, and counts the approvals and objections of its present step
 * (docs/guides/TRACKS.md, "Reviews"). run.c compares the counts with what the step needs. */
#include <stdio.h>

#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/review_roll.h"
#include "proof/audit/core.h"
#include "proof/audit/notes.h"

enum verdict {
    VERDICT_NONE,
    VERDICT_APPROVE,
    VERDICT_OBJECT
};

struct noted_review {
    uint8_t verdict;
    uint8_t unused[3];
    uint32_t revision;
};

/* --- Counting --- */

/* Reads a member's review in a round. Leaves `review` as it is if there is none. */
static enum conclave_code read_review(const struct audit *audit, uint32_t round, uint32_t member,
                                      struct noted_review *review)
{
    struct buffer note;
    buffer_init(&note, sizeof *review);
    enum conclave_code code =
        audit_note_read(audit->replay.kv, audit_note_key(AUDIT_SPACE_REVIEW, round, member), &note);
    if (code == CONCLAVE_OK) {
        memcpy(review, note.data, sizeof *review);
    }
    buffer_close(&note);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code read_verdict(const struct audit *audit,
                                       const struct audit_workflow_run *run, uint32_t member,
                                       uint8_t *verdict)
{
    struct noted_review review = {0};
    enum conclave_code code = read_review(audit, run->reviews.round, member, &review);
    *verdict = review.verdict;
    return code;
}

/* Adds `by`, which is 1 or -1, to the count of this verdict. */
static void count(struct audit_workflow_run *run, uint8_t verdict, int by)
{
    run->reviews.approvals += verdict == VERDICT_APPROVE ? (uint32_t)by : 0;
    run->reviews.objections += verdict == VERDICT_OBJECT && !run->step.sponsors ? (uint32_t)by : 0;
}

struct counting {
    const struct audit *audit;
    struct audit_workflow_run *run;
};

static void count_note(void *context, uint32_t member, struct slice note)
{
    const struct counting *counting = context;
    const struct audit_person *person = counting->audit->people.all[member];
    bool is_void = person->revoked || (person->out && note.data[0] == VERDICT_OBJECT);
    if (counting->audit->links.rules < AUDIT_RULES_CORRECTED || !is_void) {
        count(counting->run, note.data[0], 1);
    }
}

enum conclave_code audit_reviews_count(const struct audit *audit, struct audit_workflow_run *run)
{
    struct counting counting = {audit, run};
    run->reviews.approvals = 0;
    run->reviews.objections = 0;
    run->reviews.revocations =
        audit->links.rules < AUDIT_RULES_CORRECTED ? 0 : audit->people.revocations;
    run->reviews.changed_ms = audit->times.now_ms;
    TRY(audit_notes_each(audit->replay.kv, AUDIT_SPACE_REVIEW, run->reviews.round, count_note,
                         &counting));
    return audit_review_has_conditions(run) ? audit_review_roll_test(audit, run) : CONCLAVE_OK;
}

enum conclave_code audit_reviews_refresh(const struct audit *audit, struct audit_workflow_run *run)
{
    return audit->links.rules < AUDIT_RULES_CORRECTED ||
                   run->reviews.revocations == audit->people.revocations
               ? CONCLAVE_OK
               : audit_reviews_count(audit, run);
}

/* Replaces the member's review in the present round, and updates the counts. */
static enum conclave_code set_review(struct audit *audit, struct audit_authorship *proposal,
                                     uint32_t member, uint8_t verdict)
{
    struct audit_workflow_run *run = &proposal->run;
    uint8_t before = VERDICT_NONE;
    TRY(audit_reviews_refresh(audit, run));
    TRY(read_verdict(audit, run, member, &before));
    if (before == VERDICT_NONE && verdict == VERDICT_NONE) {
        return CONCLAVE_OK;
    }
    count(run, before, -1);
    count(run, verdict, 1);
    run->reviews.last_objects = verdict == VERDICT_OBJECT;
    run->reviews.changed_ms = audit->times.now_ms;
    /* An ignored objection changes nothing, so the cluster does not count again. */
    audit->rights.relieved = run->step.sponsors && verdict == VERDICT_OBJECT ? NULL : proposal;
    const struct noted_review review = {.verdict = verdict, .revision = proposal->revision};
    return audit_note_write(audit->replay.kv,
                            audit_note_key(AUDIT_SPACE_REVIEW, run->reviews.round, member),
                            slice_of(&review, sizeof review));
}

/* --- Reviewers --- */

/* Returns the groups of the present step, or its `stand_in` if both owners belong to them. */
static const msgpack_object *groups_of(const struct audit *audit,
                                       const struct audit_authorship *proposal)
{
    const struct audit_groups *groups = &audit->constitution.groups;
    const msgpack_object *by = audit_file_by(&proposal->run.step);
    const msgpack_object *stand_in = value_get(proposal->run.step.map, "stand_in");
    if (stand_in != NULL && proposal->co_owner != NULL &&
        audit_groups_include_any(groups, by, proposal->co_owner, audit->times.now_ms) &&
        audit_groups_include_any(groups, by, audit->people.all[proposal->author],
                                 audit->times.now_ms)) {
        return stand_in;
    }
    return by;
}

/* Returns true if the person holds one of the groups in `by` that can review or vote now. */
static bool holds_group(const struct audit *audit, const msgpack_object *by,
                        const struct audit_person *person)
{
    const struct audit_groups *groups = &audit->constitution.groups;
    for (uint32_t i = 0; i < value_names(by); i++) {
        if (audit_groups_include(groups, value_name(by, i), person, audit->times.now_ms) &&
            audit_groups_vote_in(groups, value_name(by, i), by, audit->times.now_ms)) {
            return true;
        }
    }
    return false;
}

static bool is_taken_over(const struct audit *audit, const struct audit_authorship *proposal)
{
    return audit_place_is_taken_over(&audit->constitution, audit_steps_track(proposal),
                                     audit->times.now_ms);
}

/* Returns true if the present step asks the person for a review. `all`: all active members take the
 * place of its groups. */
static bool is_asked(const struct audit *audit, const struct audit_authorship *proposal,
                     const struct audit_person *person, bool all)
{
    const struct audit_workflow_run *run = &proposal->run;
    struct slice by = slice_of_text(run->step.by);
    if (run->file != NULL) {
        return all ? person->active : holds_group(audit, groups_of(audit, proposal), person);
    }
    /* A track from before the constitution still asks a class or role, which may now be a group. */
    if (audit_groups_find(&audit->constitution.groups, by) != NULL) {
        return audit_labels_have(&person->groups, "", by);
    }
    return audit_labels_have(&person->groups, "", by) ||
           audit_labels_have(&person->classes, "", by) || audit_labels_have(&person->roles, "", by);
}

bool audit_reviews_ask(const struct audit *audit, const struct audit_authorship *proposal,
                       const struct audit_person *person)
{
    return person->active && is_asked(audit, proposal, person, is_taken_over(audit, proposal)) &&
           person != audit_steps_recused(audit, proposal) &&
           (proposal->run.step.self_review || !audit_was_author(proposal, person));
}

static bool has_reviewer(const struct audit *audit, const struct audit_authorship *proposal)
{
    for (size_t i = 0; i < audit->people.count; i++) {
        const struct audit_person *person = audit->people.all[i];
        paged_enforce_limit(audit->people.heap);
        if (person->key_count > 0 && audit_reviews_ask(audit, proposal, person)) {
            return true;
        }
    }
    return false;
}

const char *audit_reviews_object_to_time(const struct audit *audit,
                                         const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    uint64_t least_ms = audit_step_wait_ms(run);
    if (run->step.at_least_ms == 0 || audit->times.was_set) {
        return NULL;
    }
    if (audit->times.now_ms < least_ms) {
        return "ended before its least time was over";
    }
    if (run->step.sponsors) { /* it ignores objections, so silence decides nothing */
        return NULL;
    }
    if (run->reviews.deserted || !has_reviewer(audit, proposal)) {
        return "ended by silence, although nobody could review it";
    }
    /* If no review came after the least time, a timer ended the step, and that timer must have run
     * on time. */
    return run->reviews.changed_ms <= least_ms && audit_enact_is_void(audit, run)
               ? "ended by silence, although the cluster was restored or down"
               : NULL;
}

enum conclave_code audit_reviews_all_approve(const struct audit *audit,
                                             const struct audit_authorship *proposal, bool *approve)
{
    uint8_t verdict = VERDICT_APPROVE;
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; code == CONCLAVE_OK && verdict == VERDICT_APPROVE && i < audit->people.count;
         i++) {
        const struct audit_person *person = audit->people.all[i];
        paged_enforce_limit(audit->people.heap);
        if (person->key_count > 0 && audit_reviews_ask(audit, proposal, person)) {
            code = read_verdict(audit, &proposal->run, person->number, &verdict);
        }
    }
    *approve = verdict == VERDICT_APPROVE;
    return code;
}

enum conclave_code audit_reviews_note_experts(const struct audit *audit,
                                              const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    const struct audit_rule *rule = &run->poll->questions[0].rule;
    char group[sizeof "expert:" + LIMIT_LABEL_BYTES];
    if (audit->links.rules < AUDIT_RULES_LIFE || !rule->experts || run->poll->contest_count > 0) {
        return CONCLAVE_OK;
    }
    (void)snprintf(group, sizeof group, "expert:%s", rule->domain);
    bool carries = value_lists_text(run->last_reviewers, group) &&
                   (!rule->early || rule->close_when != NULL);
    for (uint32_t member = 0; member < audit->people.count; member++) {
        struct noted_review review = {0};
        paged_enforce_limit(audit->people.heap);
        const bool is_author = audit_was_author(proposal, audit->people.all[member]);
        if (carries) {
            TRY(read_review(audit, run->last_round, member, &review));
        }
        if (is_author ||
            (review.verdict == VERDICT_APPROVE && review.revision == proposal->revision)) {
            TRY(audit_note_write(audit->replay.kv,
                                 audit_note_key(AUDIT_SPACE_EXPERT, run->poll->number, member),
                                 slice_of(&is_author, sizeof is_author)));
        }
    }
    return CONCLAVE_OK;
}

/* --- Steps with `ready`. That verdict is noted as an approval in the step's own round. --- */

/* Returns the vote after the present discussion. */
static struct audit_step next_vote(const struct audit_authorship *proposal)
{
    const msgpack_object *steps = value_get(audit_steps_track(proposal), "steps");
    return (struct audit_step){.map = value_item(steps, proposal->run.place + 1)};
}

static bool votes_next(const struct audit *audit, const struct audit_authorship *proposal,
                       const struct audit_person *person)
{
    const struct audit_step vote = next_vote(proposal);
    return person != audit_steps_recused(audit, proposal) &&
           audit_groups_include(&audit->constitution.groups, value_name(audit_file_by(&vote), 0),
                                person, audit->times.now_ms);
}

enum conclave_code audit_reviews_all_ready(const struct audit *audit,
                                           const struct audit_authorship *proposal, bool *ready)
{
    const struct audit_step vote = next_vote(proposal);
    *ready = proposal->run.reviews.approvals > 0;
    for (size_t i = 0; *ready && i < audit->people.count; i++) {
        const struct audit_person *person = audit->people.all[i];
        paged_enforce_limit(audit->people.heap);
        if (votes_next(audit, proposal, person)) {
            uint8_t verdict = VERDICT_NONE;
            TRY(read_verdict(audit, &proposal->run, person->number, &verdict));
            *ready = verdict == VERDICT_APPROVE && holds_group(audit, audit_file_by(&vote), person);
        }
    }
    return CONCLAVE_OK;
}

/* Notes the verdict `ready`. In a work step, audit_rights_apply has checked its author. */
static enum conclave_code say_ready(struct audit_case *command, struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    if (run->state != AUDIT_RUN_ACTIVE || !run->step.ready ||
        (run->step.kind == AUDIT_STEP_DISCUSSION &&
         !votes_next(command->audit, proposal, command->author))) {
        codec_error_set(&command->error, "proposal \"%s\" did not wait for \"%s\" to be ready",
                        proposal->id, command->author->id);
        return CONCLAVE_BAD_REQUEST;
    }
    return set_review(command->audit, proposal, command->author->number, VERDICT_APPROVE);
}

/* --- Commands --- */

/* Returns why the command's author may not review the proposal now, or NULL if they may. */
static const char *object_to_review(const struct audit_case *command,
                                    const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    const msgpack_object *body = command->envelope->body;
    if (run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_REVIEW) {
        return "the proposal was not in review";
    }
    if (command->author == audit_steps_recused(command->audit, proposal)) {
        return "this member was recused";
    }
    if (run->file != NULL && run->step.late != AUDIT_LATE_STAYS && !run->late &&
        command->audit->times.now_ms > audit_step_due_ms(run)) {
        return "the time of the step was over";
    }
    if (!is_asked(command->audit, proposal, command->author,
                  is_taken_over(command->audit, proposal))) {
        return "the present step does not ask this member for one";
    }
    return value_is(value_get(body, "verdict"), "object") &&
                   value_bytes(value_get(body, "reason")).size == 0
               ? "it objects without a reason"
               : NULL;
}

/* Handles the review of a proposal's new owner. State machine version 4 stops counting it, and
 * later versions refuse the transfer. */
static enum conclave_code transfer(struct audit_case *command, struct audit_authorship *proposal,
                                   uint32_t owner)
{
    struct audit *audit = command->audit;
    if (audit->links.rules < AUDIT_RULES_CORRECTED) {
        return set_review(audit, proposal, owner, VERDICT_NONE);
    }
    enum conclave_code code = audit_note_read(
        audit->replay.kv, audit_note_key(AUDIT_SPACE_REVIEWER, proposal->number, owner), NULL);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    codec_error_set(&command->error, "proposal \"%s\" was transferred to one of its reviewers",
                    proposal->id);
    return CONCLAVE_BAD_REQUEST;
}

enum conclave_code audit_reviews_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    bool joins = slice_is_text(command->envelope->kind, "proposal.join");
    bool transfers = joins || slice_is_text(command->envelope->kind, "proposal.transfer");
    if (!transfers && !slice_is_text(command->envelope->kind, "proposal.review")) {
        return CONCLAVE_OK;
    }
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, value_bytes(value_get(body, "id")));
    ASSERT(proposal != NULL); /* audit_rights_apply has found it */
    if (transfers) {
        return transfer(command, proposal, joins ? command->author->number : proposal->author);
    }
    if (value_is(value_get(body, "verdict"), "ready")) {
        return say_ready(command, proposal);
    }
    const char *objection = object_to_review(command, proposal);
    if (objection != NULL) {
        codec_error_set(&command->error, "a review of \"%s\" by \"%s\" was accepted, but %s",
                        proposal->id, command->author->id, objection);
        return CONCLAVE_BAD_REQUEST;
    }
    uint32_t member = command->author->number;
    bool approves = value_is(value_get(body, "verdict"), "approve");
    enum conclave_code code =
        set_review(audit, proposal, member, approves ? VERDICT_APPROVE : VERDICT_OBJECT);
    if (code == CONCLAVE_OK && audit_review_has_conditions(&proposal->run)) {
        audit_touch_proposal(audit, proposal);
        code = audit_review_roll_mark(audit, &proposal->run, command->author, approves);
        code = code == CONCLAVE_OK ? audit_review_roll_test(audit, &proposal->run) : code;
    }
    if (code == CONCLAVE_NOT_FOUND) {
        codec_error_set(
            &command->error,
            "a review of \"%s\" by \"%s\" was accepted, but this member was not on its roll",
            proposal->id, command->author->id);
        return CONCLAVE_BAD_REQUEST;
    }
    /* A transfer under version 4 removes a review, so only later reviews prevent one. */
    return code != CONCLAVE_OK || audit->links.rules < AUDIT_RULES_CORRECTED
               ? code
               : audit_note_write(audit->replay.kv,
                                  audit_note_key(AUDIT_SPACE_REVIEWER, proposal->number, member),
                                  slice_of("", 0));
}
