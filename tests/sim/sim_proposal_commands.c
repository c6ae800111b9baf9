/* Random commands about proposals, written from docs/reference/PROTOCOL.md. */
#include <stdio.h>

#include "sim/sim_delegation.h"
#include "sim/sim_proposals.h"
#include "sim/sim_tracks.h"
#include "sim/sim_write.h"

/* Half of each limit is left for commands that are on their way, and for the polls of proposals
 * that have not reached their vote yet. */
bool sim_proposals_have_room(const struct sim *sim)
{
    return sim->model->proposal_count < SIM_PROPOSALS / 2 && sim->model->poll_count < SIM_VOTES / 2;
}

const struct sim_proposal *sim_proposal_choose(struct sim *sim,
                                               bool (*fits)(const struct sim_proposal *proposal))
{
    const struct sim_model *model = sim->model;
    if (model->proposal_count == 0) {
        return NULL;
    }
    uint64_t first = sim_draw(sim, model->proposal_count);
    bool any = sim_draw(sim, 40) == 0;
    for (unsigned i = 0; i < model->proposal_count; i++) {
        const struct sim_proposal *proposal =
            &model->proposals[(first + i) % model->proposal_count];
        if (any || fits(proposal)) {
            return proposal;
        }
    }
    return NULL;
}

/* Returns true if the proposal can be put to the vote, and an earlier vote matters to that. */
static bool has_history(const struct sim_proposal *proposal)
{
    return sim_proposal_may_be_asked(proposal) &&
           (proposal->stage == SIM_REJECTED ||
            (proposal->replaces != NULL && sim_proposal_in_force(proposal->replaces)));
}

static bool is_on(const struct sim_agenda *agenda, const struct sim_proposal *proposal)
{
    bool found = false;
    for (unsigned i = 0; i < agenda->count; i++) {
        found = found || agenda->items[i] == proposal;
    }
    return found;
}

const struct sim_proposal *sim_agenda_add(struct sim *sim, struct sim_agenda *agenda)
{
    /* Few proposals have a history within a run, so they come first. */
    const struct sim_proposal *proposal = sim_proposal_choose(sim, has_history);
    if (proposal == NULL || is_on(agenda, proposal)) {
        proposal = sim_proposal_choose(sim, sim_proposal_may_be_asked);
    }
    if (is_on(agenda, proposal) && sim_draw(sim, 25) != 0) {
        return NULL;
    }
    if (proposal != NULL) {
        agenda->items[agenda->count++] = proposal;
    }
    return proposal;
}

/* Returns the track that a new proposal names, or NULL. */
static const char *choose_track(struct sim *sim, unsigned member)
{
    if (sim->model->rules < SIM_TRACKS_FROM) {
        return NULL;
    }
    if (sim->model->members[member].applies || sim_draw(sim, 20) == 0) {
        return sim_tracks_find(sim, SIM_JOIN, "") != NULL ? SIM_JOIN : SIM_MEMBERSHIP;
    }
    return sim_tracks_find(sim, SIM_TRIP, "") != NULL && sim_draw(sim, 3) == 0 ? SIM_TRIP : NULL;
}

const char *sim_command_propose(struct sim *sim, struct buffer *body, unsigned member)
{
    char id[SIM_NAME];
    const struct sim_proposal *old =
        sim_draw(sim, 2) == 0 ? sim_proposal_choose(sim, sim_proposal_in_force) : NULL;
    const char *track = choose_track(sim, member);
    uint64_t category = sim_draw(sim, 8);
    bool is_imported = category == 7 && old == NULL && sim->model->rules >= SIM_IMPORTED_FROM;
    (void)snprintf(id, sizeof id, "proposal-%u", sim->model->proposal_count);
    buffer_clear(body);
    codec_write_map(body, 3u + (old != NULL) + (track != NULL) + (category < 6) + is_imported);
    pair(body, "id", id);
    pair(body, "title", "Shall we?");
    pair(body, "body", "We shall.");
    if (old != NULL) {
        pair_list(body, "replaces", old->id);
    }
    if (track != NULL) {
        pair(body, "track", track);
    }
    if (category < 6) { /* a poll cannot have a category with a space */
        pair(body, "category", category == 0 ? "big plans" : sim_delegation_category(sim));
    }
    if (is_imported) {
        codec_write_text(body, "imported");
        codec_write_map(body, 1);
        pair(body, "author", "Somebody Else");
    }
    return "proposal.submit";
}

/* Returns the number of a proposal to change: mostly one that was returned to the member, and
 * sometimes one that does not exist. */
static unsigned choose_own(struct sim *sim, unsigned member)
{
    const struct sim_model *model = sim->model;
    unsigned number = (unsigned)sim_draw(sim, model->proposal_count + 1u);
    for (unsigned i = 0; i < model->proposal_count; i++) {
        const struct sim_proposal *proposal = &model->proposals[i];
        if (proposal->author == member &&
            ((proposal->stage == SIM_REVISION && sim_draw(sim, 4) != 0) ||
             (proposal->stage == SIM_SUBMITTED &&
              (proposal->run.step > 0 || sim_draw(sim, 3) == 0)))) {
            number = i;
        }
    }
    return number;
}

const char *sim_proposal_command(struct sim *sim, struct buffer *body, unsigned member)
{
    char id[SIM_NAME];
    uint64_t choice = sim_draw(sim, 24);
    bool has_room = sim_proposals_have_room(sim);
    if (choice >= 12 && has_room) {
        return sim_command_propose(sim, body, member);
    }
    (void)snprintf(id, sizeof id, "proposal-%u", choose_own(sim, member));
    buffer_clear(body);
    codec_write_map(body, choice == 0 ? 1 : 2);
    pair(body, "id", id);
    if (choice == 0) {
        return "proposal.withdraw";
    }
    if (choice < 4 || !has_room) {
        (void)snprintf(id, sizeof id, "member-%u", (unsigned)sim_draw(sim, 10));
        pair(body, "to", id);
        return "proposal.transfer";
    }
    pair(body, "body", "On second thoughts");
    return "proposal.revise";
}
