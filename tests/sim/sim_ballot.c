/* See sim_ballot.h. */
#include "sim/sim_ballot.h"

#include "sim/sim_op.h"
#include "sim/sim_options.h"
#include "sim/sim_unpack.h"

static const char *take_choice(const struct sim_rule *rule, const struct sim_voter *voter,
                               const msgpack_object *value, struct sim_answer *given)
{
    if (value == NULL) {
        return "ok";
    }
    if (!voter->elector) {
        return "?";
    }
    if (unpack_is(value, "abstain")) {
        given->choice = SIM_ABSTAIN;
    } else if (rule->score) {
        given->choice = SIM_SCORE;
        given->score = unpack_u64(value, UINT64_MAX);
        return given->score >= rule->min && given->score <= rule->max ? "ok" : "?";
    } else if (unpack_is(value, "yes")) {
        given->choice = SIM_YES;
    } else if (unpack_is(value, "no")) {
        given->choice = SIM_NO;
    } else {
        return "?";
    }
    return "ok";
}

static const char *take_answer(const struct sim_poll *poll, struct sim_voter *voter,
                               const msgpack_object *map, struct sim_answer *answers)
{
    unsigned q = 0;
    while (q < poll->question_count && !unpack_is(unpack_get(map, "q"), poll->questions[q])) {
        q++;
    }
    if (q == poll->question_count) {
        return "?";
    }
    const struct sim_rule *rule = &poll->rules[q];
    struct sim_answer *given = &answers[q];
    size_t why_size = unpack_bytes(unpack_get(map, "why")).size;
    if (poll->has_slate) { /* members make no mistakes in these ballots */
        given->choice = SIM_CHOSEN;
        return "ok";
    }
    if (poll->options[q][0] != '\0') {
        return sim_options_take(poll, voter, q, map, given) ? "ok" : "?";
    }
    const msgpack_object *veto = unpack_get(map, "veto");
    const msgpack_object *review = unpack_get(map, "review");
    if (strcmp(take_choice(rule, voter, unpack_get(map, "a"), given), "ok") != 0) {
        return "?";
    }
    if (review != NULL && !voter->expert[q]) {
        return "?";
    }
    given->review = review == NULL ? 0 : unpack_is(review, "approve") ? 1 : -1;
    if (veto != NULL && veto->type == MSGPACK_OBJECT_BOOLEAN && veto->via.boolean) {
        bool may = rule->veto && rule->veto_explicit && voter->vetoer[q];
        bool fits = given->choice != SIM_LEFT_OUT && given->choice != SIM_YES;
        if (!may || !fits || why_size < rule->justification) {
            return "?";
        }
        given->veto = true;
    } else {
        given->veto = rule->veto && !rule->veto_explicit && voter->vetoer[q] &&
                      given->choice == SIM_SCORE && given->score <= rule->veto_score &&
                      why_size >= rule->justification;
    }
    if (given->choice == SIM_LEFT_OUT && given->review == 0) {
        return "?";
    }
    return rule->required && why_size == 0 && given->choice != SIM_LEFT_OUT ? "?" : "ok";
}

bool sim_ballot_read(const struct sim_poll *poll, struct sim_voter *voter,
                     const msgpack_object *list, struct sim_answer *answers)
{
    const char *code = unpack_size(list) == 0 ? "?" : "ok";
    for (uint32_t i = 0; i < unpack_size(list) && strcmp(code, "ok") == 0; i++) {
        code = take_answer(poll, voter, unpack_item(list, i), answers);
    }
    return strcmp(code, "ok") == 0;
}

static bool answered(const struct sim_answer *given)
{
    return given->choice != SIM_LEFT_OUT || given->review != 0 || given->reviewed;
}

static const char *check_final(const struct sim_poll *poll, const struct sim_voter *voter,
                               const struct sim_answer *answers)
{
    for (unsigned q = 0; q < poll->question_count && voter->ballots > 0; q++) {
        if (poll->rules[q].final && (answered(&voter->answers[q]) || answered(&answers[q]))) {
            return "ballot_final";
        }
    }
    return "ok";
}

static void note_ballot(struct sim *sim, const struct sim_poll *poll, const struct sim_voter *voter)
{
    sim->model->ballots++;
    sim_count(sim, SIM_ballots_accepted);
    if (voter->ballots > 1) {
        sim_count(sim, SIM_ballot_revoted);
    }
    if (!sim->model->members[voter->member].active) {
        sim_count(sim, SIM_ballot_by_suspended);
    }
    if (sim->model->time_ms == poll->closes_ms) {
        sim_count(sim, SIM_ballot_at_last_instant);
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        sim->report.counts[SIM_veto_counted] += voter->answers[q].veto;
        sim->report.counts[SIM_review_counted] += voter->answers[q].review != 0;
    }
}

const char *sim_ballot_cast(struct sim *sim, struct sim_poll *poll, unsigned author,
                            const msgpack_object *body)
{
    if (poll == NULL) {
        return "unknown_poll";
    }
    if (strcmp(poll->state, "open") != 0 || sim->model->time_ms > poll->closes_ms) {
        sim_count(sim, SIM_ballot_late);
        return "poll_closed";
    }
    struct sim_voter *voter = NULL;
    for (unsigned i = 0; i < poll->voter_count; i++) {
        voter = poll->voters[i].member == author ? &poll->voters[i] : voter;
    }
    if (voter == NULL) {
        sim_count(sim, SIM_ballot_off_roll);
        return "not_on_roll";
    }
    struct sim_answer answers[SIM_QUESTIONS] = {0};
    if (!sim_ballot_read(poll, voter, unpack_get(body, "answers"), answers)) {
        sim_count(sim, SIM_ballot_malformed);
        return "?";
    }
    const char *code = check_final(poll, voter, answers);
    if (strcmp(code, "ok") != 0) {
        sim_count(sim, SIM_ballot_final);
        return code;
    }
    voter->ballots++;
    memcpy(voter->answers, answers, sizeof answers);
    poll->changed = true;
    note_ballot(sim, poll, voter);
    return "ok";
}
