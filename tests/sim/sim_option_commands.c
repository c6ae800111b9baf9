/* Random policies, questions and answers with options, written from docs/reference/SEMANTICS.md. */
#include <stdio.h>

#include "sim/sim_constitution.h"
#include "sim/sim_changes.h"
#include "sim/sim_commands.h"
#include "sim/sim_options.h"
#include "sim/sim_policy.h"
#include "sim/sim_proposals.h"
#include "sim/sim_write.h"

/* --- Policies --- */

enum method {
    APPROVAL,
    RANKED,
    SCORE,
    STV
};

/* Writes the fields that only the method has: always two pairs, and a third one if `more`. */
static void write_method(struct sim *sim, struct buffer *body, enum method method, bool more)
{
    static const char *const bases[] = {"decisive", "cast", "eligible"};
    if (method == APPROVAL) {
        pair(body, "method", "approval");
        pair(body, "base", bases[sim_draw(sim, 3)]);
        if (more) {
            pair_number(body, "most", 1 + sim_draw(sim, 3));
        }
    } else if (method == RANKED) {
        pair(body, "method", "ranked");
        pair(body, "unranked", sim_draw(sim, 2) == 0 ? "last" : "skip");
        if (more) {
            codec_write_text(body, "none");
            codec_write_bool(body, false);
        }
    } else {
        pair(body, "method", "score");
        pair_number(body, "min", 1);
        pair_number(body, "max", 5);
    }
}

const char *sim_command_options_policy(struct sim *sim, struct buffer *body, unsigned number)
{
    char id[SIM_NAME];
    bool early = number % 2 == 0;
    enum method method = (enum method)sim_draw(sim, early ? 3 : 4); /* stv never closes early */
    bool stv = method == STV;
    bool more = method == SCORE || (!stv && sim_draw(sim, 3) == 0);
    bool has_pass = !stv && (method != RANKED || (!more && sim_draw(sim, 2) == 0));
    bool listed = stv || sim_draw(sim, 2) == 0;
    bool has_quorum = sim_draw(sim, 3) == 0;
    bool has_veto = !stv && sim_draw(sim, 4) == 0;
    bool has_experts = !stv && sim_draw(sim, 6) == 0;
    (void)snprintf(id, sizeof id, "contest-%u", number);
    buffer_clear(body);
    codec_write_map(body, 2);
    pair(body, "id", id);
    codec_write_text(body, "policy");
    codec_write_map(body, (uint32_t)((stv ? 1 : 2) + more + has_pass + listed + has_quorum +
                                     has_veto + has_experts + 1 + early));
    if (stv) {
        pair(body, "method", "stv");
    } else {
        write_method(sim, body, method, more);
    }
    if (has_pass) {
        sim_write_pass(sim, body);
    }
    if (listed) {
        pair(body, "tie", "listed");
    }
    if (has_quorum) {
        sim_write_quorum(sim, body);
    }
    if (has_veto) {
        sim_write_veto(sim, body, false);
    }
    if (has_experts) {
        sim_write_experts(sim, body);
    }
    pair(body, "revote", early || sim_draw(sim, 4) == 0 ? "final" : "allowed");
    if (early) {
        sim_write_early_close(sim, body);
    }
    return "policy.put";
}

/* --- Questions --- */

bool sim_command_options(struct sim *sim, struct buffer *body, const char *id, bool early,
                         struct sim_agenda *agenda)
{
    static const char letters[] = "abcd";
    static const char *const policies[] = {
        "approval",  "ranked",    "ranked-election", "contest-0",      "contest-0", "contest-1",
        "contest-1", "contest-1", "choose-one",      "choose-several", "rank"};
    if (sim->model->rules < SIM_OPTIONS_FROM || sim_draw(sim, 3) == 0) {
        return false;
    }
    const char *policy = early ? "contest-0" : policies[sim_draw(sim, 11)];
    const struct sim_policy *known = sim_policy_of_question(sim->model, slice_of_text(policy));
    if (known == NULL) {
        return false;
    }
    uint32_t count = 2 + (uint32_t)sim_draw(sim, SIM_OPTIONS - 1);
    uint32_t first = (uint32_t)sim_draw(sim, SIM_OPTIONS); /* so that the listed order varies */
    bool has_gates = known->rule.veto || known->rule.experts;
    bool several = sim_draw(sim, 4) < (known->rule.stv ? 3 : 1) &&
                   (!has_gates || sim_draw(sim, 10) == 0);
    bool is_quick = sim_policy_of(sim->model, slice_of_text(policy)) == NULL;
    bool of_proposals = sim_draw(sim, 4) != 0 && !is_quick;
    codec_write_map(body, several ? 5 : 4);
    pair(body, "id", id);
    pair(body, "title", "Which?");
    pair(body, "policy", policy);
    codec_write_text(body, "options");
    codec_write_array(body, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct sim_proposal *proposal = of_proposals ? sim_agenda_add(sim, agenda) : NULL;
        /* The model does not follow how a membership ends under a constitution. */
        bool stands = proposal == NULL && !sim->constitution->is_played &&
                      sim->model->rules >= SIM_CHANGES_FROM && first + i < sim->model->member_count;
        codec_write_map(body, stands ? 3 : 2);
        if (stands) {
            pair(body, "member", sim->model->members[first + i].id);
        }
        codec_write_text(body, "id");
        codec_write_string(body, slice_of(&letters[(first + i) % SIM_OPTIONS], 1));
        if (proposal != NULL) {
            pair(body, "proposal", proposal->id);
        } else {
            pair(body, "title", "An option");
        }
    }
    if (several) {
        pair_number(body, "winners", 2);
    }
    return true;
}

/* --- Answers --- */

/* Writes the id of the option at this place, or `none`. */
static void write_id(struct buffer *body, const char *options, uint32_t place)
{
    if (options[place] == '\0') {
        codec_write_text(body, "none");
    } else {
        codec_write_string(body, slice_of(&options[place], 1));
    }
}

static void write_scores(struct sim *sim, struct buffer *body, const char *options)
{
    uint32_t count = (uint32_t)strlen(options);
    uint32_t scored = count - (sim_draw(sim, 20) == 0 ? 1 : 0); /* leaving one out is refused */
    codec_write_map(body, scored);
    for (uint32_t i = 0; i < scored; i++) {
        write_id(body, options, i);
        codec_write_u64(body, 1 + sim_draw(sim, sim_draw(sim, 30) == 0 ? 6 : 5));
    }
}

/* Writes some of the options in a random order, sometimes with two equal ones. */
static void write_choice(struct sim *sim, struct buffer *body, const struct sim_rule *rule,
                         const char *options)
{
    uint32_t places[SIM_PLACES] = {0};
    uint32_t count = (uint32_t)strlen(options) + (rule->none ? 1 : 0);
    for (uint32_t i = 0; i < count; i++) {
        places[i] = i;
    }
    for (uint32_t i = count; i > 1; i--) {
        uint64_t other = sim_draw(sim, i);
        uint32_t place = places[i - 1];
        places[i - 1] = places[other];
        places[other] = place;
    }
    uint32_t least = rule->approval ? 0 : rule->skip && sim_draw(sim, 20) != 0 ? 2 : 1;
    uint32_t most = rule->most > 0 && rule->most < count && sim_draw(sim, 20) != 0
                        ? (uint32_t)rule->most
                        : count;
    uint32_t chosen = least + (uint32_t)sim_draw(sim, most - least + 1);
    if (chosen > 1 && sim_draw(sim, 30) == 0) {
        places[chosen - 1] = places[0]; /* an option twice is refused */
    }
    bool equals = chosen > 1 && sim_draw(sim, rule->ranked ? 3 : 40) == 0;
    codec_write_array(body, chosen - equals);
    if (equals) {
        codec_write_array(body, 2);
    }
    for (uint32_t i = 0; i < chosen; i++) {
        write_id(body, options, places[i]);
    }
}

void sim_command_options_answer(struct sim *sim, struct buffer *body, const struct sim_poll *poll,
                                const struct sim_voter *voter, unsigned question)
{
    static const char reason[] = "because it is the best that we have";
    const struct sim_rule *rule = &poll->rules[question];
    const char *options = poll->options[question];
    uint32_t count = (uint32_t)strlen(options);
    bool has_veto = rule->veto && voter != NULL &&
                    sim_draw(sim, voter->vetoer[question] ? 3 : 12) == 0;
    bool has_review = rule->experts && voter != NULL && voter->expert[question] &&
                      sim_draw(sim, 3) != 0;
    bool has_choice = voter == NULL || voter->elector || !has_review;
    codec_write_map(body, 2u + has_choice + has_veto + has_review);
    pair(body, "q", poll->questions[question]);
    codec_write_text(body, "why");
    codec_write_string(body, slice_of(reason, 1 + (size_t)sim_draw(sim, sizeof reason - 1)));
    if (has_choice) {
        codec_write_text(body, "a");
        if (sim_draw(sim, 10) == 0) {
            codec_write_text(body, "abstain");
        } else if (rule->score) {
            write_scores(sim, body, options);
        } else {
            write_choice(sim, body, rule, options);
        }
    }
    if (has_veto) {
        codec_write_text(body, "veto");
        codec_write_array(body, 1);
        write_id(body, options, (uint32_t)sim_draw(sim, count));
    }
    if (has_review) { /* of all options */
        codec_write_text(body, "review");
        codec_write_map(body, count);
        for (uint32_t i = 0; i < count; i++) {
            write_id(body, options, i);
            codec_write_text(body, sim_draw(sim, 5) == 0 ? "object" : "approve");
        }
    }
}
