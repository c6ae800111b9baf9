/* Checks how the trustees make the key of a poll. See hidden.h.
 *
 * A timer begins a new attempt without a command. The auditor notices that when a trustee names a
 * later attempt, and then derives its seats from the commands that were missing before. */
#include "proof/audit/core.h"

#define STAGE_MIN_MS 10000u /* the time that the trustees have for each stage, at least */

/* --- Attempts --- */

static uint32_t all_honest(const struct audit_hidden *hidden)
{
    return ((1u << hidden->trustees.count) - 1) & ~hidden->work->banned;
}

/* Seats nobody if the trustees are too few. */
static void seat(struct audit_hidden *hidden, uint32_t trustees, uint64_t now_ms)
{
    struct audit_work_of_trustees *work = hidden->work;
    bool enough =
        pedersen_init(&work->ceremony, audit_set_count(trustees), audit_hidden_need(hidden));
    work->attempt++;
    work->seated = enough ? trustees : 0;
    work->stage_ms = now_ms;
    work->restored = false;
}

void audit_ceremony_begin(struct audit_hidden *hidden, uint64_t now_ms)
{
    seat(hidden, all_honest(hidden), now_ms);
}

/* Seats these trustees, or all if they are too few. */
static void seat_or_all(struct audit_hidden *hidden, uint32_t trustees, uint64_t now_ms)
{
    bool enough = audit_set_count(trustees) >= audit_hidden_need(hidden);
    seat(hidden, enough ? trustees : all_honest(hidden), now_ms);
}

/* Begins the attempt that follows if a stage is not finished in time. Returns why the present one
 * cannot have ended yet, or NULL. */
static const char *time_out(struct audit_hidden *hidden, const struct audit_times *times)
{
    const struct audit_work_of_trustees *work = hidden->work;
    if (work->seated == 0) {
        return "too few trustees were left for another attempt";
    }
    enum pedersen_stage stage = pedersen_stage(&work->ceremony);
    uint32_t punctual = 0;
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (audit_set_has(work->seated, i) &&
            work->ceremony.seats[audit_ceremony_seat(hidden, i)].next > stage) {
            punctual |= 1u << i;
        }
    }
    uint64_t over_ms = work->stage_ms + STAGE_MIN_MS;
    if (times->now_ms < over_ms && !times->was_set) {
        return "the attempt before had not had its time";
    }
    if (stage == PEDERSEN_JOIN && work->seated == all_honest(hidden) &&
        audit_set_count(punctual) < audit_hidden_need(hidden)) {
        return "the attempt before still waited for enough trustees";
    }
    seat_or_all(hidden, punctual, over_ms);
    return NULL;
}

/* --- Terms --- */

static enum terms_fit add_question(struct terms *terms, const struct audit_question *question)
{
    static const enum terms_method methods[] = {[AUDIT_METHOD_YESNO] = TERMS_YESNO,
                                                [AUDIT_METHOD_SCORE] = TERMS_SCORE,
                                                [AUDIT_METHOD_APPROVAL] = TERMS_APPROVAL,
                                                [AUDIT_METHOD_RANKED] = TERMS_RANKED,
                                                [AUDIT_METHOD_STV] = TERMS_STV};
    const struct audit_rule *rule = &question->rule;
    struct slice options[LIMIT_OPTIONS];
    struct terms_question asked = {.id = slice_of_text(question->id),
                                   .method = methods[rule->method],
                                   .option_count = question->contest.options,
                                   .has_none = rule->none};
    if (rule->method == AUDIT_METHOD_APPROVAL) {
        /* If a voter may approve all options, the terms have `most` 0, which means no limit. */
        asked.most = rule->most >= question->contest.options ? 0 : (uint32_t)rule->most;
    } else if (rule->method == AUDIT_METHOD_SCORE) {
        asked.min = (uint32_t)rule->min;
        asked.max = (uint32_t)rule->max;
    } else if (rule->method == AUDIT_METHOD_RANKED && rule->skips_unranked) {
        asked.min = 2;
    }
    for (uint32_t i = 0; i < question->contest.options; i++) {
        options[i] = slice_of_text(question->options[i].id);
    }
    return terms_add_question(terms, &asked, options);
}

/* Packs the terms of the present attempt from the auditor's own records. Returns false if the poll
 * can have none. */
static bool write_terms(const struct audit *audit, const struct audit_poll *poll)
{
    const struct audit_hidden *hidden = poll->hidden;
    struct audit_work_of_trustees *work = hidden->work;
    struct terms terms = {.poll = slice_of_text(poll->id),
                          .round = hidden->round,
                          .attempt = work->attempt,
                          .secret = hidden->settings.mode == AUDIT_SECRET,
                          .least = (uint32_t)hidden->settings.least,
                          .key = work->key,
                          .trustee_count = hidden->trustees.count};
    bool fits = true;
    memcpy(terms.cluster, audit->cluster_id, sizeof terms.cluster);
    memcpy(terms.asked, poll->asked, sizeof terms.asked);
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        const struct audit_person *trustee = hidden->trustees.all[i];
        terms.trustees[i].id = slice_of_text(trustee->id);
        terms.trustees[i].operator_id = slice_of_text(trustee->run_by->id);
        memcpy(terms.trustees[i].public_key, trustee->keys[0].bytes, AUDIT_KEY_BYTES);
        if (audit_set_has(work->seated, i)) {
            terms.seats[terms.seat_count++] = i;
        }
    }
    for (unsigned q = 0; fits && terms.secret && q < poll->question_count; q++) {
        fits = add_question(&terms, &poll->questions[q]) == TERMS_FITS;
    }
    buffer_clear(&work->terms);
    if (fits) {
        terms_write(&work->terms, &terms);
    }
    return fits;
}

/* --- Commands --- */

static enum conclave_code complain(const struct audit_action *action, struct audit_hidden *hidden,
                                   uint32_t own_seat)
{
    struct audit_work_of_trustees *work = hidden->work;
    struct slice seed = value_bytes(value_get(action->body, "seed"));
    if (pedersen_stage(&work->ceremony) != PEDERSEN_CONFIRM ||
        work->ceremony.seats[own_seat].next != PEDERSEN_CONFIRM ||
        seed.size != PEDERSEN_SEED_BYTES) {
        return audit_action_wrong(action, "not all had dealt, or the author had confirmed");
    }
    uint32_t blamed = pedersen_blame(&work->ceremony, own_seat, seed.data);
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (audit_set_has(work->seated, i) && audit_ceremony_seat(hidden, i) == blamed) {
            work->banned |= 1u << i;
        }
    }
    hidden->liars |= work->banned;
    seat_or_all(hidden, work->seated & ~work->banned, action->time_ms);
    return CONCLAVE_OK;
}

static enum conclave_code add_words(struct audit_case *command, const struct audit_poll *poll,
                                    uint32_t own_seat)
{
    const struct audit_action action = audit_case_action(command);
    struct audit_work_of_trustees *work = poll->hidden->work;
    enum pedersen_stage stage = audit_action_is(&action, "trustee.join")   ? PEDERSEN_JOIN
                                : audit_action_is(&action, "trustee.deal") ? PEDERSEN_DEAL
                                                                           : PEDERSEN_CONFIRM;
    if (stage != pedersen_stage(&work->ceremony) || work->ceremony.seats[own_seat].next != stage) {
        return audit_action_wrong(&action, "it came out of turn");
    }
    if (!pedersen_accept(&work->ceremony, own_seat, stage,
                         value_bytes(value_get(action.body, "words")))) {
        return audit_action_wrong(&action, "its proofs are not valid");
    }
    if (pedersen_stage(&work->ceremony) != stage) {
        work->stage_ms = action.time_ms;
    }
    if (stage != PEDERSEN_CONFIRM) {
        if (pedersen_stage(&work->ceremony) == PEDERSEN_CONFIRM &&
            !pedersen_key(&work->ceremony, &work->key)) {
            audit_ceremony_begin(poll->hidden,
                                 action.time_ms); /* the dealers chose no usable key */
        }
        return CONCLAVE_OK;
    }
    bool has_terms = write_terms(command->audit, poll);
    if (work->terms.status != CONCLAVE_OK) {
        return work->terms.status;
    }
    return has_terms && slice_equal(value_bytes(value_get(action.body, "terms")),
                                    buffer_slice(&work->terms))
               ? CONCLAVE_OK
               : audit_action_wrong(&action, "it signs other terms than those of the poll");
}

enum conclave_code audit_ceremony_apply(struct audit_case *command, struct audit_poll *poll,
                                        uint32_t trustee, bool *is_ready)
{
    const struct audit_action action = audit_case_action(command);
    struct audit_hidden *hidden = poll->hidden;
    struct audit_work_of_trustees *work = hidden->work;
    uint64_t attempt = value_u64(value_get(action.body, "attempt"), 0);
    if (work->restored && attempt > work->attempt) { /* a restore begins with all trustees again */
        audit_ceremony_begin(hidden, 0);
        work->attempt = attempt;
    }
    /* This ends soon, because an attempt with all trustees and no join never times out. */
    while (work->attempt < attempt) {
        const char *objection = time_out(hidden, &command->audit->times);
        if (objection != NULL) {
            return audit_action_wrong(&action, "%s", objection);
        }
    }
    if (attempt != work->attempt || !audit_set_has(work->seated, trustee)) {
        return audit_action_wrong(&action, "the author took no part in the present attempt");
    }
    uint32_t own_seat = audit_ceremony_seat(hidden, trustee);
    if (audit_action_is(&action, "trustee.complain")) {
        return complain(&action, hidden, own_seat);
    }
    enum conclave_code code = add_words(command, poll, own_seat);
    *is_ready = code == CONCLAVE_OK && pedersen_stage(&work->ceremony) == PEDERSEN_DONE;
    return code;
}
