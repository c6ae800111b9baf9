/* Random commands about delegations, written from docs/reference/PROTOCOL.md. */
#include "sim/sim_delegation.h"
#include "sim/sim_write.h"

#define REVOKED_MAX 2u /* in a run, because polls need voters */

const char *sim_delegation_category(struct sim *sim)
{
    static const char *const categories[] = {"budget", "Budget", "travel", "TRAVEL"};
    return categories[sim_draw(sim, sizeof categories / sizeof categories[0])];
}

void sim_delegation_write(struct sim *sim, struct buffer *body)
{
    bool has_steps = sim_draw(sim, 3) != 0;
    bool has_quorum = sim_draw(sim, 2) == 0;
    codec_write_text(body, "delegation");
    codec_write_map(body, (uint32_t)(has_steps + has_quorum));
    if (has_steps) {
        pair_number(body, "steps", 1 + sim_draw(sim, 5));
    }
    if (has_quorum) {
        pair_flag(body, "quorum", sim_draw(sim, 4) != 0);
    }
}

/* Returns a poll, mostly an open one that counts delegations. There is at least one poll. */
static const struct sim_poll *choose_poll(struct sim *sim)
{
    const struct sim_model *model = sim->model;
    const struct sim_poll *poll = model->polls[sim_draw(sim, model->poll_count)];
    for (unsigned i = 0; i < 8 && (poll->carrying.steps == 0 || strcmp(poll->state, "open") != 0);
         i++) {
        poll = model->polls[sim_draw(sim, model->poll_count)];
    }
    return poll;
}

/* Writes the delegate. The member's neighbours are preferred, so that circles form. */
static void write_delegate(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_model *model = sim->model;
    uint64_t choice = sim_draw(sim, 10);
    uint64_t to = choice < 4 ? (member ^ 1u) % model->member_count
                             : sim_draw(sim, model->member_count);
    codec_write_text(body, "to");
    if (choice == 9) {
        codec_write_nil(body);
    } else {
        codec_write_text(body, model->members[to].id);
    }
}

const char *sim_delegation_command(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_poll *poll = choose_poll(sim);
    uint64_t scope = sim_draw(sim, 4);
    bool ends = sim_draw(sim, 6) == 0;
    bool expires = !ends && sim_draw(sim, 3) == 0;
    buffer_clear(body);
    codec_write_map(body, (uint32_t)(!ends + (scope < 2) + expires));
    if (scope == 0) {
        pair(body, "poll", poll->id);
    } else if (scope == 1) {
        pair(body, "category", sim_delegation_category(sim));
    }
    if (ends) {
        return "delegation.end";
    }
    write_delegate(sim, body, member);
    if (expires) { /* at the last instant of the poll, or just before it */
        pair_number(body, "until", poll->closes_ms - sim_draw(sim, 2));
    }
    return "delegation.set";
}

static bool voted_in_open_poll(const struct sim_model *model, unsigned member)
{
    for (unsigned i = 0; i < model->poll_count; i++) {
        const struct sim_poll *poll = model->polls[i];
        const struct sim_voter *voter = sim_model_voter(poll, member);
        if (poll->carrying.steps > 0 && strcmp(poll->state, "open") == 0 && voter != NULL &&
            voter->ballots > 0) {
            return true;
        }
    }
    return false;
}

const char *sim_delegation_revoke(struct sim *sim, struct buffer *body)
{
    const struct sim_model *model = sim->model;
    unsigned revoked = 0;
    for (unsigned i = 0; i < model->member_count; i++) {
        revoked += model->members[i].revoked;
    }
    if (model->delegation_count == 0 || revoked >= REVOKED_MAX || sim_draw(sim, 8) != 0) {
        return NULL;
    }
    unsigned to = model->delegations[sim_draw(sim, model->delegation_count)].to;
    if (to == SIM_NOBODY || to == 0 || !voted_in_open_poll(model, to)) { /* 0 is the chair */
        return NULL;
    }
    buffer_clear(body);
    codec_write_map(body, 1);
    pair(body, "id", model->members[to].id);
    return "member.revoke";
}
