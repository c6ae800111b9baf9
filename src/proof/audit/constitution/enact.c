/* Checks that a proposal may be enacted, and runs its effects. See constitution.h. */
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"

bool audit_enact_is_void(const struct audit *audit, const struct audit_workflow_run *run)
{
    return run->step.at_least_ms > 0 &&
           (run->restores != audit->constitution.restores ||
            audit->times.now_ms > audit_step_wait_ms(run) + AUDIT_OUTAGE_MS);
}

bool audit_enact_is_due(const struct audit *audit, const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    return run->state == AUDIT_RUN_ACTIVE && run->step.kind == AUDIT_STEP_ENACT &&
           !audit_attached_is_qualified(proposal) &&
           audit->times.now_ms >= audit_step_wait_ms(run) && !audit_enact_is_void(audit, run);
}

enum conclave_code audit_enact_returned(struct audit *audit,
                                        const struct audit_authorship *proposal)
{
    const struct audit_notice notice = {.kind = "not_enacted", .proposal = proposal->id};
    bool had_passed = proposal->run.state == AUDIT_RUN_ACTIVE &&
                      proposal->run.step.kind == AUDIT_STEP_ENACT &&
                      !audit_attached_is_qualified(proposal);
    return had_passed && audit->links.rules >= AUDIT_RULES_LIFE ? audit_expect_notice(audit, notice)
                                                                : CONCLAVE_OK;
}

static enum conclave_code run_effect(struct audit *audit, const struct audit_authorship *proposal,
                                     const msgpack_object *track, const msgpack_object *effect)
{
    struct audit_person *author = audit->people.all[proposal->author];
    const struct envelope envelope = {.author = slice_of_text(author->id),
                                      .kind = value_key(effect, 0),
                                      .body = value_at(effect, 0)};
    struct audit_case command = {.audit = audit,
                                 .index = audit->summary.last_index,
                                 .envelope = &envelope,
                                 .author = author,
                                 .enacted = proposal,
                                 .track = track};
    const struct audit_notice notice = {
        .kind = "effect", .by = author->id, .proposal = proposal->id, .command = envelope.kind};
    audit->summary.effects++;
    TRY(audit_bound_command(&command));
    return slice_is_text(envelope.kind, "constitution.apply") ? CONCLAVE_OK
                                                              : audit_expect_notice(audit, notice);
}

static enum conclave_code check(struct audit *audit, const struct audit_authorship *proposal,
                                const msgpack_object *track, const struct audit_event *event)
{
    const struct audit_workflow_run *run = &proposal->run;
    if (proposal->accepted_by != NULL) {
        return audit_break(audit, AUDIT_INVARIANT_EFFECTS, "proposal \"%s\" was enacted twice",
                           proposal->id);
    }
    if (run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_ENACT ||
        event->number != proposal->revision) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "revision %llu of proposal \"%s\" was enacted without having passed its "
                           "steps",
                           (unsigned long long)event->number, proposal->id);
    }
    bool has_won = proposal->election.group != NULL && audit->links.rules >= AUDIT_RULES_LIFE;
    if (!run->voted && !has_won && audit_place_is_outdated(audit, proposal)) {
        return audit_break(
            audit, AUDIT_INVARIANT_STEPS,
            "proposal \"%s\" was enacted, although an amendment had changed its track",
            proposal->id);
    }
    if (audit->times.now_ms < audit_step_wait_ms(run) || audit_enact_is_void(audit, run)) {
        return audit_break(audit, AUDIT_INVARIANT_LEAST_TIME,
                           "proposal \"%s\" was enacted without a whole wait", proposal->id);
    }
    if (run->passed == NULL) {
        TRY(audit_place_check_replaces(audit, proposal, run->track));
    }
    return proposal->effects != NULL ? audit_place_check_effects(audit, proposal, track)
                                     : CONCLAVE_OK;
}

/* Enacts a rival text instead of its main proposal. The main proposal's track must allow its
 * effects. */
static enum conclave_code enact_rival(struct audit *audit, struct audit_authorship *rival,
                                      const struct audit_event *event)
{
    struct audit_authorship *beaten = rival->attachment.main;
    const msgpack_object *track =
        audit_file_track(audit->constitution.file, slice_of_text(beaten->run.track));
    struct audit_stand_in stand_in;
    if (audit_slate_rival(beaten) != rival || beaten->run.passed == NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "the option \"%s\" was enacted without having won a vote", rival->id);
    }
    const struct audit_authorship *proposal = audit_place_stand_in(beaten, rival, &stand_in);
    TRY(check(audit, proposal, track, event));
    for (uint32_t i = 0; i < value_count(proposal->effects); i++) {
        TRY(run_effect(audit, rival, track, value_item(proposal->effects, i)));
    }
    audit->summary.enacted++;
    audit->constitution.enacted_index = audit->summary.last_index;
    rival->accepted_by = beaten->run.passed;
    audit_slate_end(audit, beaten, true);
    audit_steps_turn(audit, beaten, AUDIT_TURN_REJECT);
    return audit_links_enact_rival(&audit->links, beaten->run.passed, rival->id);
}

enum conclave_code audit_enact(struct audit *audit, const struct audit_event *event)
{
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(event->subject));
    if (proposal == NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "proposal \"%s\" was enacted before it was submitted", event->subject);
    }
    if (proposal->attachment.kind == AUDIT_ATTACHES_OPTION) {
        return enact_rival(audit, proposal, event);
    }
    if (audit_slate_rival(proposal) != NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "proposal \"%s\" was enacted, although \"%s\" had won its vote",
                           proposal->id, audit_slate_rival(proposal)->id);
    }
    /* The track in force now must allow the effects, also after one of them has amended it. */
    const msgpack_object *track =
        audit_file_track(audit->constitution.file, slice_of_text(proposal->run.track));
    TRY(check(audit, proposal, track, event));
    if (proposal->attachment.main != NULL) {
        return audit_attached_enact(audit, proposal);
    }
    for (uint32_t i = 0; i < value_count(proposal->effects); i++) {
        TRY(run_effect(audit, proposal, track, value_item(proposal->effects, i)));
    }
    if (proposal->election.group != NULL) {
        TRY(audit_election_enact(audit, proposal));
    }
    audit->summary.enacted++;
    audit->constitution.enacted_index = audit->summary.last_index;
    struct audit_matter *matter = proposal->run.passed;
    enum conclave_code code = audit_links_enact(&audit->links, proposal->id, &matter);
    proposal->accepted_by = matter;
    audit_slate_end(audit, proposal, true);
    (void)audit_steps_leave(audit, proposal, "done");
    return code;
}
