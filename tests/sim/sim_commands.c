/* Bodies of commands, written from docs/reference/PROTOCOL.md. */
#include "sim/sim_commands.h"

#include <stdio.h>

#include "sim/sim_constitution.h"
#include "sim/sim_delegation.h"
#include "sim/sim_hidden.h"
#include "sim/sim_model.h"
#include "sim/sim_op.h"
#include "sim/sim_options.h"
#include "sim/sim_proposals.h"
#include "sim/sim_write.h"

#define APPLICANTS_FROM 4u /* the first state machine version with applicants */

static void labels(struct sim *sim, struct buffer *body, const char *name, const char *const all[2])
{
    uint64_t which = sim_draw(sim, 4);
    codec_write_text(body, name);
    codec_write_array(body, (uint32_t)((which & 1) + (which >> 1)));
    for (unsigned i = 0; i < 2; i++) {
        if ((which >> i & 1) != 0) {
            codec_write_text(body, all[i]);
        }
    }
}

static const char *const classes[2] = {"architect", "general"};
static const char *const roles[2] = {"expert:technical", "scribe"};

static uint64_t draw_weight(struct sim *sim, uint64_t most)
{
    return sim->hidden->equal_weights ? 1 : 1 + sim_draw(sim, most);
}

const char *sim_command_admit(struct sim *sim, struct buffer *body, const struct actor *who)
{
    /* Admit few applicants at first, because polls need voters. */
    uint64_t others = sim->model->member_count > SIM_PEOPLE ? 2 : 6;
    bool applies = sim->model->rules >= APPLICANTS_FROM && sim_draw(sim, others) == 0;
    buffer_clear(body);
    codec_write_map(body, applies ? 6 : 5);
    pair(body, "id", who->id);
    codec_write_text(body, "key");
    codec_write_bytes(body, slice_of(who->key.public_key, sizeof who->key.public_key));
    pair_number(body, "weight", draw_weight(sim, 5));
    labels(sim, body, "classes", classes);
    labels(sim, body, "roles", roles);
    if (applies) {
        pair(body, "status", "applicant");
    }
    return "member.admit";
}

void sim_write_veto(struct sim *sim, struct buffer *body, bool score)
{
    codec_write_text(body, "veto");
    codec_write_map(body, 6);
    pair(body, "class", "architect");
    codec_write_text(body, "trigger");
    if (score && sim_draw(sim, 2) == 0) {
        codec_write_array(body, 2);
        codec_write_text(body, "score");
        codec_write_u64(body, 2 + sim_draw(sim, 2));
    } else {
        codec_write_text(body, "explicit");
    }
    pair_number(body, "justification", sim_draw(sim, 20));
    pair(body, "share_of", sim_draw(sim, 2) == 0 ? "roll" : "answered");
    uint64_t of = 3 + sim_draw(sim, 4);
    uint64_t revise = 1 + sim_draw(sim, of - 1);
    uint64_t reject = revise + sim_draw(sim, of - revise + 1);
    codec_write_text(body, "reject");
    codec_write_array(body, 2);
    codec_write_u64(body, reject);
    codec_write_u64(body, of);
    codec_write_text(body, "revise");
    codec_write_array(body, 2);
    codec_write_u64(body, revise);
    codec_write_u64(body, of);
}

void sim_write_quorum(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "quorum");
    codec_write_array(body, 3);
    codec_write_u64(body, 1 + sim_draw(sim, 2));
    codec_write_u64(body, 3);
    codec_write_text(body, sim_draw(sim, 2) == 0 ? "heads" : "weight");
}

void sim_write_pass(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "pass");
    codec_write_array(body, 3);
    codec_write_u64(body, 1 + sim_draw(sim, 2));
    codec_write_u64(body, 2 + sim_draw(sim, 3));
    codec_write_text(body, sim_draw(sim, 2) == 0 ? ">" : ">=");
}

void sim_write_experts(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "experts");
    codec_write_map(body, 3);
    pair(body, "domain", "technical");
    pair_number(body, "approvals", sim_draw(sim, 3));
    pair_number(body, "objections", sim_draw(sim, 2));
}

void sim_write_early_close(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "early_close");
    codec_write_map(body, 1);
    pair_number(body, "min_open_ms", sim_draw(sim, 1500));
}

const char *sim_command_policy(struct sim *sim, struct buffer *body, unsigned number)
{
    static const char *const bases[] = {"decisive", "cast", "eligible"};
    char id[SIM_NAME];
    (void)snprintf(id, sizeof id, "policy-%u", number);
    bool score = sim_draw(sim, 3) == 0;
    bool has_quorum = sim_draw(sim, 2) == 0;
    bool has_veto = sim_draw(sim, 2) == 0;
    bool has_experts = sim_draw(sim, 3) == 0;
    bool required = sim_draw(sim, 5) == 0;
    bool early = number % 2 == 0;
    bool final = early || sim_draw(sim, 3) == 0;
    buffer_clear(body);
    codec_write_map(body, 2);
    pair(body, "id", id);
    codec_write_text(body, "policy");
    codec_write_map(body, (uint32_t)(3 + (score ? 2 : 1) + has_quorum + has_veto + has_experts +
                                     required + early));
    pair(body, "method", score ? "score" : "yesno");
    if (score) {
        pair_number(body, "min", 1);
        pair_number(body, "max", 10);
    } else {
        pair(body, "base", bases[sim_draw(sim, 3)]);
    }
    sim_write_pass(sim, body);
    if (has_quorum) {
        sim_write_quorum(sim, body);
    }
    if (has_veto) {
        sim_write_veto(sim, body, score);
    }
    if (has_experts) {
        sim_write_experts(sim, body);
    }
    if (required) {
        codec_write_text(body, "rationale");
        codec_write_map(body, 1);
        pair(body, "mode", "required");
    }
    pair(body, "revote", final ? "final" : "allowed");
    if (early) {
        sim_write_early_close(sim, body);
    }
    return "policy.put";
}

const char *sim_command_open(struct sim *sim, struct buffer *body, unsigned number)
{
    static const char *const presets[] = {"simple-majority", "super-majority-80", "unanimous",
                                          "yes-or-no"};
    char name[SIM_NAME];
    (void)snprintf(name, sizeof name, "poll-%u", number);
    bool some = sim_draw(sim, 4) == 0;
    bool early = sim_draw(sim, 2) == 0;
    uint32_t questions = 1 + (uint32_t)sim_draw(sim, SIM_QUESTIONS);
    bool delegates = sim->model->rules >= SIM_DELEGATION_FROM && sim_draw(sim, 3) != 0;
    bool has_category = delegates && sim_draw(sim, 3) != 0;
    struct sim_agenda agenda = {.count = 0};
    buffer_clear(body);
    codec_write_map(body, 4u + some + delegates + has_category);
    pair(body, "id", name);
    pair(body, "title", "What shall we do?");
    codec_write_text(body, "questions");
    codec_write_array(body, questions);
    for (uint32_t i = 0; i < questions; i++) {
        (void)snprintf(name, sizeof name, "q%u", i);
        if (sim_command_options(sim, body, name, early, &agenda)) {
            continue;
        }
        const struct sim_proposal *proposal =
            sim_draw(sim, i == 0 ? 4 : 2) != 0 ? sim_agenda_add(sim, &agenda) : NULL;
        codec_write_map(body, proposal != NULL ? 4 : 3);
        if (proposal != NULL) {
            pair(body, "proposal", proposal->id);
        }
        pair(body, "id", name);
        pair(body, "title", "Shall we?");
        if (early || sim_draw(sim, 4) != 0) {
            uint64_t policy = sim_draw(sim, SIM_POLICIES);
            /* the policies with even numbers close early */
            policy = early ? policy / 2 * 2 : policy;
            (void)snprintf(name, sizeof name, "policy-%u", (unsigned)policy);
            pair(body, "policy", name);
        } else {
            pair(body, "policy", presets[sim_draw(sim, proposal == NULL ? 4 : 3)]);
        }
    }
    pair_number(body, "open_for_ms",
                sim_draw(sim, 3) == 0 ? 600 + sim_draw(sim, 2000) : 2000 + sim_draw(sim, 8000));
    if (some) {
        pair_list(body, "classes", classes[sim_draw(sim, 2)]);
    }
    if (delegates) {
        sim_delegation_write(sim, body);
    }
    if (has_category) {
        pair(body, "category", sim_delegation_category(sim));
    }
    return "poll.open";
}

const char *sim_command_update(struct sim *sim, struct buffer *body, unsigned member)
{
    const struct sim_member *known = &sim->model->members[member];
    buffer_clear(body);
    codec_write_map(body, 2);
    pair(body, "id", known->id);
    switch (sim_draw(sim, 4)) {
    case 0:
        pair_number(body, "weight", draw_weight(sim, 9));
        break;
    case 1:
        labels(sim, body, "classes", classes);
        break;
    case 2:
        labels(sim, body, "roles", roles);
        break;
    default: {
        static const char *const statuses[] = {"suspended", "active",    "active",
                                               "applicant", "applicant", "historic"};
        pair(body, "status", statuses[sim_draw(sim, sim->model->rules < APPLICANTS_FROM ? 2 : 6)]);
        break;
    }
    }
    return "member.update";
}

/* Sometimes asks for more than the log has. */
const char *sim_command_archive(struct sim *sim, struct buffer *body)
{
    buffer_clear(body);
    codec_write_map(body, 1);
    codec_write_text(body, "before");
    codec_write_u64(body, 2 + sim_draw(sim, sim->model->index + 20));
    return "cluster.archive";
}

const char *sim_command_end(struct sim *sim, struct buffer *body, const char *poll, bool cancel)
{
    (void)sim;
    buffer_clear(body);
    codec_write_map(body, cancel ? 2 : 1);
    pair(body, "id", poll);
    if (cancel) {
        pair(body, "reason", "It is moot.");
    }
    return cancel ? "poll.cancel" : "poll.close";
}

static void choose(struct sim *sim, struct buffer *body, const struct sim_poll *poll,
                   const struct sim_rule *rule)
{
    static const char *const answers[] = {"yes", "yes", "no", "no", "abstain", "perhaps"};
    codec_write_text(body, "a");
    if (poll->is_bound && sim_draw(sim, 4) != 0) { /* so that most effects run */
        codec_write_text(body, "yes");
    } else if (!rule->score) {
        codec_write_text(body, answers[sim_draw(sim, sim_draw(sim, 20) == 0 ? 6 : 5)]);
    } else if (sim_draw(sim, 8) == 0) {
        codec_write_text(body, "abstain");
    } else {
        codec_write_u64(body, sim_draw(sim, 20) == 0 ? 11 : 1 + sim_draw(sim, 10));
    }
}

static void write_answer(struct sim *sim, struct buffer *body, const struct sim_poll *poll,
                         const struct sim_voter *voter, unsigned question)
{
    static const char reason[] = "for reasons that were given in the meeting";
    const struct sim_rule *rule = &poll->rules[question];
    bool elector = voter == NULL || voter->elector;
    bool has_veto = rule->veto && rule->veto_explicit && voter != NULL &&
                    sim_draw(sim, voter->vetoer[question] ? 3 : 12) == 0;
    bool has_review = rule->experts && voter != NULL && voter->expert[question] &&
                      sim_draw(sim, 2) == 0;
    bool has_choice = elector || !has_review || sim_draw(sim, 8) == 0;
    bool has_why = rule->required ? sim_draw(sim, 15) != 0 : sim_draw(sim, 2) == 0;
    codec_write_map(body, (uint32_t)(1 + has_veto + has_review + has_choice + has_why));
    pair(body, "q", poll->questions[question]);
    if (has_choice) {
        choose(sim, body, poll, rule);
    }
    if (has_why) {
        codec_write_text(body, "why");
        codec_write_string(body, slice_of(reason, 1 + (size_t)sim_draw(sim, sizeof reason - 1)));
    }
    if (has_veto) {
        codec_write_text(body, "veto");
        codec_write_bool(body, true);
    }
    if (has_review) {
        pair(body, "review", sim_draw(sim, 4) == 0 ? "object" : "approve");
    }
}

const char *sim_command_ballot(struct sim *sim, struct buffer *body, unsigned member,
                               const char *id)
{
    return sim_command_ballot_in(sim, body, member, sim_model_poll(sim, id));
}

const char *sim_command_ballot_in(struct sim *sim, struct buffer *body, unsigned member,
                                  const struct sim_poll *poll)
{
    ASSERT(poll != NULL);
    const struct sim_voter *voter = sim_model_voter(poll, member);
    bool included[SIM_QUESTIONS] = {false};
    uint32_t count = 0;
    for (unsigned q = 0; q < poll->question_count; q++) {
        included[q] = poll->question_count == 1 ? sim_draw(sim, 30) != 0 : sim_draw(sim, 5) != 0;
        count += included[q];
    }
    bool claims = sim_draw(sim, 2) == 0;
    buffer_clear(body);
    codec_write_map(body, claims ? 3 : 2);
    pair(body, "poll", poll->id);
    codec_write_text(body, "answers");
    codec_write_array(body, count);
    for (unsigned q = 0; q < poll->question_count; q++) {
        if (included[q] && poll->has_slate) {
            sim_constitution_choose(sim, body, poll);
        } else if (included[q] && poll->options[q][0] != '\0') {
            sim_command_options_answer(sim, body, poll, voter, q);
        } else if (included[q]) {
            write_answer(sim, body, poll, voter, q);
        }
    }
    if (claims) { /* the claimed time is stored and not used; claim an hour ago */
        pair_number(body, "claimed_at", sim_wall_ms(sim) - 3600000);
    }
    return "ballot.cast";
}
