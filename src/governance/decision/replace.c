/* See replace.h. */
#include "governance/decision/replace.h"

#include "common/base/state_version.h"
#include "common/schema/proposal.h"
#include "governance/decision/decision.h"
#include "governance/decision/in_force.h"
#include "governance/decision/poll_subjects.h"
#include "governance/decision/supersede.h"
#include "governance/proposal/replaces.h"
#include "governance/proposal/standing.h"
#include "governance/state/events.h"

static bool is_replaced_by(const struct standing *standing, struct slice proposal)
{
    return slice_is_text(proposal, standing->replaced_by);
}

/* Loads the standing of a proposal that is to be replaced. The record must exist, because the
 * proposal was checked when the poll opened. */
static enum conclave_code load_known(struct machine_context *context, const char *id,
                                     struct standing *standing)
{
    enum conclave_code code = standing_load(context->transaction, slice_of_text(id), standing);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Loads the proposals that the question's proposal replaces. The list is empty if the question has
 * no proposal. */
static enum conclave_code load_list(struct machine_context *context,
                                    const struct poll_question *question, struct replaces *replaces)
{
    *replaces = (struct replaces){0};
    if (context->head.state_version < STATE_VERSION_4 || question->proposal.size == 0) {
        return CONCLAVE_OK;
    }
    return replaces_load(context->transaction, question->proposal, question->proposal_revision,
                         replaces);
}

/* --- Opening --- */

enum conclave_code replace_check_own(struct machine_context *context, struct slice proposal)
{
    struct standing standing;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = standing_load(context->transaction, proposal, &standing);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return standing.replaced_by[0] == '\0'
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_PROPOSAL_REPLACED, .proposal = proposal,
                        .other = slice_of_text(standing.replaced_by));
}

/* Refuses to replace a proposal that the same poll also votes on, or replaces by another proposal.
 * But several options of a question can replace the same proposal if only one of them can win. */
static enum conclave_code check_questions(struct machine_context *context, const struct poll *poll,
                                          const struct poll_question *question, struct slice id)
{
    struct poll_question other;
    for (uint32_t next = 0; poll_next_subject(poll, &next, &other);) {
        struct replaces replaces = {0};
        bool is_rival = slice_equal(other.id, question->id) && question->seats == 1;
        if (!is_rival && !slice_equal(other.proposal, question->proposal)) {
            TRY(load_list(context, &other, &replaces));
        }
        if (slice_equal(other.proposal, id) || replaces_has(&replaces, id)) {
            return refuse(context, REFUSAL_REPLACES_UNDER_VOTE, .proposal = id, .other = other.id);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_one(struct machine_context *context, const struct poll *poll,
                                    const struct poll_question *question, struct slice id)
{
    struct standing standing;
    enum conclave_code code = standing_load(context->transaction, id, &standing);
    if (code == CONCLAVE_OK && is_replaced_by(&standing, question->proposal)) {
        return CONCLAVE_OK; /* an earlier vote on the same proposal replaced it */
    }
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = standing_check_in_force(context, id);
    }
    TRY(code);
    struct supersede_links links = {0};
    if (standing_has_decision(&standing)) {
        TRY(supersede_load(context->transaction, slice_of_text(standing.decision), &links));
    }
    if (links.claimed_by.size > 0) {
        return refuse(context, REFUSAL_REPLACES_UNDER_VOTE, .proposal = id,
                      .other = links.claimed_by);
    }
    if (poll->imported) {
        TRY(supersede_check_imported(context, slice_of_text(standing.decision)));
    }
    return check_questions(context, poll, question, id);
}

enum conclave_code replace_check(struct machine_context *context, const struct poll *poll)
{
    struct poll_question question;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    if (poll_count_proposals(poll) > LIMIT_QUESTIONS) {
        return refuse(context, REFUSAL_PROPOSALS_TOO_MANY, .got = poll_count_proposals(poll),
                      .limit = LIMIT_QUESTIONS);
    }
    for (uint32_t next = 0; poll_next_subject(poll, &next, &question);) {
        struct replaces replaces;
        TRY(load_list(context, &question, &replaces));
        for (uint32_t j = 0; j < replaces.count; j++) {
            TRY(check_one(context, poll, &question, slice_of_text(replaces.ids[j])));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code replace_claim(struct machine_context *context, const struct poll *poll,
                                 const struct poll_question *question)
{
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    struct replaces replaces;
    TRY(load_list(context, question, &replaces));
    for (uint32_t i = 0; i < replaces.count; i++) {
        struct standing standing;
        struct supersede_links links;
        TRY(load_known(context, replaces.ids[i], &standing));
        if (standing.replaced_by[0] != '\0' || !standing_has_decision(&standing)) {
            continue;
        }
        struct slice decision = slice_of_text(standing.decision);
        TRY(supersede_load(context->transaction, decision, &links));
        links.superseded_by = slice_of("", 0); /* drop a link from an unrelated question */
        links.claimed_by = supersede_id(poll->id, question->id, bytes);
        TRY(supersede_save(context, decision, &links));
    }
    return CONCLAVE_OK;
}

/* --- Closing --- */

/* Records that the proposal `id` was replaced, and removes its decision from the index of decisions
 * in force, unless the decision still holds for another winner. */
static enum conclave_code replace(struct machine_context *context, struct slice id,
                                  struct standing *standing, struct slice by_proposal,
                                  bool decision_holds)
{
    memcpy(standing->replaced_by, by_proposal.data, by_proposal.size);
    standing->replaced_by[by_proposal.size] = '\0';
    TRY(standing_save(context, id, standing));
    if (!decision_holds && standing_has_decision(standing)) {
        TRY(in_force_drop(context, slice_of_text(standing->decision)));
    }
    const struct proposal_replaced_event event = {.proposal = id, .by = by_proposal};
    return event_emit(context, "proposal.replaced", &event);
}

/* Returns true if the vote revokes an earlier one that accepted the proposal. Only imported minutes
 * can do this. The proposals that the earlier vote replaced are then in force again. */
static bool is_revoked(const struct poll *poll, enum tally_outcome outcome)
{
    return poll->imported && outcome != TALLY_PASSED;
}

/* Records in the links of `decision` the outcome of the question `by`, which was a vote on
 * replacing the decision's proposal. */
static enum conclave_code link_decision(struct machine_context *context, struct slice decision,
                                        struct slice by, enum tally_outcome outcome,
                                        bool decision_holds)
{
    struct supersede_links links;
    TRY(supersede_load(context->transaction, decision, &links));
    links.claimed_by = slice_of("", 0);
    links.superseded_by = outcome == TALLY_PASSED && !decision_holds ? by : slice_of("", 0);
    if (tally_decides(outcome) && outcome != TALLY_PASSED) {
        supersede_uphold(&links, by);
    }
    return supersede_save(context, decision, &links);
}

/* Applies the outcome of the vote to one of the proposals that were to be replaced. */
static enum conclave_code settle_one(struct machine_context *context, const struct poll *poll,
                                     const struct poll_question *question, const char *name,
                                     enum tally_outcome outcome)
{
    uint8_t bytes[SUPERSEDE_ID_BYTES];
    struct slice by = supersede_id(poll->id, question->id, bytes);
    struct slice id = slice_of_text(name);
    struct standing standing;
    enum conclave_code code = load_known(context, name, &standing);
    bool was_replaced = standing.replaced_by[0] != '\0';
    bool attempted = tally_decides(outcome);
    bool decision_holds = false;
    if (code != CONCLAVE_OK || (was_replaced && !(attempted && is_revoked(poll, outcome)))) {
        return code;
    }
    struct slice decision = slice_of_text(standing.decision);
    if (standing_has_decision(&standing)) {
        TRY(in_force_has_others(context, decision, id, &decision_holds));
        TRY(link_decision(context, decision, by, outcome, decision_holds));
    }
    if (!attempted) {
        return CONCLAVE_OK;
    }
    if (outcome == TALLY_PASSED) {
        return replace(context, id, &standing, question->proposal, decision_holds);
    }
    standing.replaced_by[0] = '\0';
    standing_uphold(&standing, question->proposal);
    TRY(standing_save(context, id, &standing));
    return was_replaced ? in_force_add(context, decision) : CONCLAVE_OK;
}

enum conclave_code replace_settle(struct machine_context *context, const struct poll *poll,
                                  const struct poll_question *question, enum tally_outcome outcome)
{
    struct replaces replaces;
    TRY(load_list(context, question, &replaces));
    for (uint32_t i = 0; i < replaces.count; i++) {
        TRY(settle_one(context, poll, question, replaces.ids[i], outcome));
    }
    return CONCLAVE_OK;
}

enum conclave_code replace_without_vote(struct machine_context *context, struct slice proposal,
                                        uint32_t revision)
{
    struct replaces replaces;
    TRY(replaces_load(context->transaction, proposal, revision, &replaces));
    for (uint32_t i = 0; i < replaces.count; i++) {
        struct slice id = slice_of_text(replaces.ids[i]);
        struct standing standing;
        bool decision_holds = false;
        TRY(load_known(context, replaces.ids[i], &standing));
        if (standing_has_decision(&standing)) {
            TRY(in_force_has_others(context, slice_of_text(standing.decision), id,
                                    &decision_holds));
        }
        TRY(replace(context, id, &standing, proposal, decision_holds));
    }
    return CONCLAVE_OK;
}
