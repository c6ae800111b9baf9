/* An independent implementation of the stages of proposals. See sim_proposals.h. */
#include "sim/sim_proposals.h"

#include "sim/sim_policy.h"
#include "sim/sim_subjects.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

#define REPLACING_FROM 4u /* the first state machine version in which proposals replace others */
#define PLACES         (SIM_QUESTIONS * SIM_OPTIONS) /* for the proposals of a poll */

static struct sim_proposal *find(struct sim_model *model, const msgpack_object *id)
{
    for (unsigned i = 0; i < model->proposal_count; i++) {
        if (unpack_is(id, model->proposals[i].id)) {
            return &model->proposals[i];
        }
    }
    return NULL;
}

static bool is_editable(const struct sim_proposal *proposal)
{
    return proposal->stage == SIM_SUBMITTED || proposal->stage == SIM_REVISION;
}

bool sim_proposal_in_force(const struct sim_proposal *proposal)
{
    return proposal->stage == SIM_ACCEPTED && proposal->replaced_by == NULL;
}

bool sim_proposal_may_be_asked(const struct sim_proposal *proposal)
{
    return is_editable(proposal) || (proposal->stage == SIM_REJECTED && !proposal->rejected_alone);
}

/* --- Commands --- */

bool sim_proposals_for_applicants(const msgpack_object *kind)
{
    static const char *const kinds[] = {
        "proposal.submit",     "proposal.revise", "proposal.withdraw", "proposal.transfer",
        "comment.add",         "comment.edit",    "comment.resolve",   "comment.reopen",
        "comment.acknowledge", "task.update"};
    bool found = false;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        found = found || unpack_is(kind, kinds[i]);
    }
    return found;
}

/* Returns "ok" if the member may apply for membership, or the code of the refusal. A member can
 * have only one open application. */
static const char *apply_for_membership(const struct sim_model *model, unsigned author)
{
    if (!model->members[author].applies) {
        return "bad_value";
    }
    for (unsigned i = 0; i < model->proposal_count; i++) {
        const struct sim_proposal *proposal = &model->proposals[i];
        enum sim_run_state state = proposal->run.state;
        if (proposal->admits && proposal->author == author &&
            (state == SIM_ACTIVE || state == SIM_RETURNED)) {
            return "limit_reached";
        }
    }
    return "ok";
}

static const char *submit(struct sim *sim, unsigned author, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    const msgpack_object *replaces = unpack_get(body, "replaces");
    struct sim_proposal proposal = {.author = author,
                                    .authors = UINT64_C(1) << author,
                                    .replaces = find(model, unpack_item(replaces, 0))};
    char track[SIM_NAME];
    if (replaces != NULL && model->rules < REPLACING_FROM) {
        return "bad_request";
    }
    if (unpack_get(body, "imported") != NULL && !sim_subjects_is_chair(sim, author)) {
        return "not_chair";
    }
    if (find(model, unpack_get(body, "id")) != NULL) {
        return "duplicate_id";
    }
    if (proposal.replaces != NULL && !sim_proposal_in_force(proposal.replaces)) {
        sim_count(sim, SIM_replacing_refused);
        return "wrong_stage";
    }
    sim_model_name(proposal.id, unpack_get(body, "id"));
    sim_model_name(proposal.category, unpack_get(body, "category"));
    sim_model_name(track, unpack_get(body, "track"));
    proposal.run.track = sim_tracks_find(sim, track, proposal.category);
    proposal.admits = proposal.run.track != NULL && proposal.run.track->admits;
    if (proposal.admits && proposal.replaces != NULL && model->rules >= SIM_CORRECTED_FROM) {
        sim_count(sim, SIM_replacing_refused);
        return "?";
    }
    const char *code = proposal.admits ? apply_for_membership(model, author) : "ok";
    if (strcmp(code, "ok") != 0) {
        sim_count(sim, SIM_application_refused);
        return code;
    }
    ASSERT(model->proposal_count < SIM_PROPOSALS);
    model->proposals[model->proposal_count++] = proposal;
    sim_tracks_submitted(sim, &model->proposals[model->proposal_count - 1]);
    return "ok";
}

static const char *transfer(struct sim *sim, struct sim_proposal *proposal,
                            const msgpack_object *body)
{
    unsigned to = sim_model_member(sim->model, unpack_get(body, "to"));
    if (proposal->admits || to == SIM_NOBODY || !sim->model->members[to].active) {
        return "?";
    }
    if (sim->model->rules >= SIM_CORRECTED_FROM && sim_tracks_has_reviewed(proposal, to)) {
        sim_count(sim, SIM_transfer_to_reviewer);
        return "?";
    }
    if (to != proposal->author) {
        proposal->author = to;
        proposal->authors |= UINT64_C(1) << to;
        sim_tracks_transferred(sim, proposal);
        sim_count(sim, SIM_author_changed);
    }
    return "ok";
}

const char *sim_proposal_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body)
{
    struct sim_proposal *proposal = find(sim->model, unpack_get(body, "id"));
    if (unpack_is(kind, "proposal.submit")) {
        return submit(sim, author, body);
    }
    if (proposal == NULL) {
        return "unknown_proposal";
    }
    if (unpack_is(kind, "proposal.review")) {
        return sim_tracks_decide_review(sim, proposal, author, body);
    }
    if (unpack_is(kind, "proposal.move")) {
        return sim_tracks_decide_move(sim, proposal, body);
    }
    if (proposal->author != author && !sim_subjects_is_chair(sim, author)) {
        sim_count(sim, SIM_not_author);
        return is_editable(proposal) ? "not_author" : "?";
    }
    if (!is_editable(proposal)) {
        return "wrong_stage";
    }
    if (unpack_is(kind, "proposal.transfer")) {
        return transfer(sim, proposal, body);
    }
    if (unpack_is(kind, "proposal.withdraw")) {
        proposal->stage = SIM_WITHDRAWN;
        sim_tracks_withdrawn(sim, proposal);
    } else {
        sim_tracks_revised(sim, proposal);
    }
    return "ok";
}

/* --- Opening a poll --- */

bool sim_proposals_take(struct sim_model *model, struct sim_poll *poll, unsigned question,
                        const msgpack_object *map)
{
    const msgpack_object *options = unpack_get(map, "options");
    bool exist = true;
    for (uint32_t i = 0; i < (options == NULL ? 1 : unpack_size(options)); i++) {
        const msgpack_object *id =
            unpack_get(options == NULL ? map : unpack_item(options, i), "proposal");
        poll->proposals[question][i] = find(model, id);
        exist = exist && (id == NULL || poll->proposals[question][i] != NULL);
    }
    return exist;
}

static struct sim_proposal *proposal_at(const struct sim_poll *poll, unsigned place)
{
    return poll->proposals[place / SIM_OPTIONS][place % SIM_OPTIONS];
}

/* Returns true if an open poll may replace the accepted proposal, or another one that the same
 * decision accepted. */
static bool is_challenged(const struct sim_model *model, const struct sim_proposal *old)
{
    for (unsigned i = 0; i < model->proposal_count; i++) {
        const struct sim_proposal *other = model->proposals[i].replaces;
        if (model->proposals[i].stage == SIM_VOTING && other != NULL && other->poll == old->poll &&
            other->question == old->question) {
            return true;
        }
    }
    return false;
}

static bool may_open(const struct sim_model *model, const struct sim_poll *poll, unsigned place)
{
    const struct sim_proposal *proposal = proposal_at(poll, place);
    const struct sim_proposal *old = proposal->replaces;
    if (!sim_proposal_may_be_asked(proposal) ||
        (old != NULL && (!sim_proposal_in_force(old) || is_challenged(model, old)))) {
        return false;
    }
    for (unsigned i = 0; i < place; i++) {
        const struct sim_proposal *other = proposal_at(poll, i);
        /* Options can replace the same proposal if only one of them can win. */
        bool rival = i / SIM_OPTIONS == place / SIM_OPTIONS && poll->seats[i / SIM_OPTIONS] == 1;
        if (other == proposal ||
            (other != NULL && old != NULL && other->replaces == old && !rival)) {
            return false;
        }
    }
    return true;
}

bool sim_proposals_open(struct sim *sim, const struct sim_poll *poll)
{
    for (unsigned place = 0; place < PLACES; place++) {
        if (proposal_at(poll, place) != NULL && !may_open(sim->model, poll, place)) {
            return false;
        }
    }
    for (unsigned place = 0; place < PLACES; place++) {
        struct sim_proposal *proposal = proposal_at(poll, place);
        if (proposal != NULL) {
            SOMETIMES(sim, poll->options[place / SIM_OPTIONS][0] != '\0', option_proposal_asked);
            SOMETIMES(sim, proposal->stage == SIM_REJECTED, rejected_asked_again);
            proposal->stage_before = proposal->stage;
            proposal->stage = SIM_VOTING;
            proposal->poll = poll;
            proposal->question = place / SIM_OPTIONS;
        }
    }
    return true;
}

/* --- The end of a poll --- */

/* Returns the stage that an outcome sets, or SIM_VOTING if it decides nothing. */
static enum sim_stage stage_of(const char *outcome)
{
    if (strcmp(outcome, "passed") == 0) {
        return SIM_ACCEPTED;
    }
    if (strcmp(outcome, "failed") == 0 || strcmp(outcome, "rejected_by_veto") == 0) {
        return SIM_REJECTED;
    }
    bool returns = strcmp(outcome, "to_revision") == 0 || strcmp(outcome, "experts_missing") == 0;
    return returns ? SIM_REVISION : SIM_VOTING;
}

/* Returns the outcome for the proposal of an option. Nobody has decided against an option that did
 * not win, unless the whole question failed. So it is treated as after a tie. */
static const char *outcome_of_option(const struct sim_figures *figures, unsigned option)
{
    bool wins = false;
    for (unsigned i = 0; i < figures->result.leader_count; i++) {
        wins = wins || figures->result.leaders[i] == option;
    }
    bool for_all = strcmp(figures->outcome, "failed") == 0 ||
                   stage_of(figures->outcome) == SIM_VOTING;
    return wins || for_all ? figures->outcome : "tied";
}

static void admit(struct sim *sim, struct sim_proposal *proposal)
{
    struct sim_member *author = &sim->model->members[proposal->author];
    SOMETIMES(sim, author->applies, applicant_admitted);
    if (author->applies) {
        author->active = true;
        author->applies = false;
        sim_tracks_reviewers_changed(sim);
    }
    proposal->admits = false;
}

static void settle(struct sim *sim, struct sim_proposal *proposal, const char *outcome,
                   bool is_option)
{
    enum sim_stage stage = stage_of(outcome);
    bool passed = stage == SIM_ACCEPTED;
    /* If the proposal was decided before, only `passed` changes its stage. */
    bool stays = stage == SIM_VOTING || (proposal->stage_before == SIM_REJECTED && !passed);
    proposal->stage = stays ? proposal->stage_before : stage;
    proposal->rejected_alone = stage == SIM_REJECTED && !is_option;
    if (passed && proposal->admits) {
        admit(sim, proposal);
    }
    if (proposal->replaces != NULL && stage != SIM_VOTING) {
        proposal->replaces->replaced_by = passed ? proposal : NULL;
        proposal->replaces->upheld += !passed;
        sim_count(sim, passed ? SIM_proposal_replaced : SIM_proposal_not_replaced);
        SOMETIMES(sim, passed && is_option, option_proposal_replaces);
    }
    SOMETIMES(sim, is_option && passed, option_proposal_accepted);
    SOMETIMES(sim, is_option && stage == SIM_REJECTED, option_proposal_rejected);
    SOMETIMES(sim, is_option && stage == SIM_REVISION, option_proposal_returned);
    SOMETIMES(sim, strcmp(outcome, "tied") == 0, option_proposal_unchosen);
    sim_tracks_decided(sim, proposal, outcome);
}

void sim_proposals_end(struct sim *sim, const struct sim_poll *poll)
{
    for (unsigned q = 0; q < poll->question_count; q++) {
        struct sim_figures figures = {.outcome = "cancelled"};
        bool has_options = poll->options[q][0] != '\0';
        if (strcmp(poll->state, "cancelled") != 0) {
            sim_recount(poll, q, &figures);
        }
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            if (poll->proposals[q][i] != NULL) {
                settle(sim, poll->proposals[q][i],
                       has_options ? outcome_of_option(&figures, i) : figures.outcome, has_options);
            }
        }
    }
}
