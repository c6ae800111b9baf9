/* The ballots of the auditor's polls. */
#include "proof/audit/marks.h"
#include "proof/audit/roll.h"

/* Reads an answer. Returns false if the question's method does not allow it. */
static bool read_choice(const struct audit_rule *rule, const msgpack_object *value,
                        struct audit_answer *answer)
{
    if (value == NULL) {
        return true;
    }
    if (value_is(value, "abstain")) {
        answer->choice = AUDIT_ABSTAIN;
        return true;
    }
    if (rule->method == AUDIT_METHOD_SCORE) {
        uint64_t score = value_u64(value, UINT64_MAX);
        answer->choice = AUDIT_SCORE;
        answer->score = (uint16_t)score;
        return score >= rule->min && score <= rule->max;
    }
    answer->choice = value_is(value, "yes") ? AUDIT_YES : AUDIT_NO;
    return value_is(value, "yes") || value_is(value, "no");
}

/* Returns true if the answer is a veto. If the trigger is a score, a low score with a justification
 * counts as one. */
static bool counts_as_veto(const struct audit_rule *rule, bool vetoer, const msgpack_object *map,
                           const struct audit_answer *answer)
{
    bool justified = value_bytes(value_get(map, "why")).size >= rule->justification_bytes;
    if (!rule->veto || !vetoer || !justified) {
        return false;
    }
    return rule->veto_explicit ? value_true(value_get(map, "veto"))
                               : answer->choice == AUDIT_SCORE && answer->score <= rule->veto_score;
}

/* Reads an answer about options. Returns an error message, or NULL. */
static const char *read_about_options(const struct audit_question *question,
                                      const struct audit_voter *voter, unsigned q,
                                      const msgpack_object *map, struct audit_ballot *ballot)
{
    const struct audit_rule *rule = &question->rule;
    const msgpack_object *choice = value_get(map, "a");
    struct audit_answer *answer = &ballot->answers[q];
    struct audit_marks *marks = &ballot->marks[question->contest.number];
    const char *wrong = NULL;
    if (choice != NULL && !voter->elector) {
        return "its author may only review";
    }
    if (value_is(choice, "abstain")) {
        answer->choice = AUDIT_ABSTAIN;
    } else if (choice != NULL) {
        answer->choice = AUDIT_CHOSEN;
        wrong = audit_marks_choose(question, choice, marks);
    }
    if (wrong == NULL) {
        wrong = audit_marks_gates(question, map, marks);
    }
    if (wrong != NULL) {
        return wrong;
    }
    bool reviews = (marks->approvals | marks->objections) != 0;
    bool justified = value_bytes(value_get(map, "why")).size >= rule->justification_bytes;
    bool may_veto = rule->veto && (voter->vetoer >> q & 1u) != 0 && justified;
    answer->review = reviews;
    return reviews && (voter->expert >> q & 1u) == 0 ? "its author is no expert of the question"
           : marks->vetoes != 0 && (!may_veto || answer->choice == AUDIT_LEFT_OUT)
               ? "its author may not veto, or gave no justification"
               : NULL;
}

static enum conclave_code parse_answer(const struct audit_poll *poll,
                                       const struct audit_voter *voter, const msgpack_object *map,
                                       struct audit_ballot *ballot, struct codec_error *error)
{
    struct slice id = value_bytes(value_get(map, "q"));
    unsigned q = 0;
    while (q < poll->question_count && !slice_is_text(id, poll->questions[q].id)) {
        q++;
    }
    if (q == poll->question_count) {
        codec_error_set(error, "question \"%.*s\" is not on poll \"%s\"", SHOWN(id), poll->id);
        return CONCLAVE_BAD_REQUEST;
    }
    if (poll->questions[q].contest.options > 0) {
        const char *wrong = read_about_options(&poll->questions[q], voter, q, map, ballot);
        if (wrong != NULL) {
            codec_error_set(error, "an answer to \"%.*s\" was accepted: %s", SHOWN(id), wrong);
        }
        return wrong == NULL ? CONCLAVE_OK : CONCLAVE_BAD_REQUEST;
    }
    const struct audit_rule *rule = &poll->questions[q].rule;
    const msgpack_object *choice = value_get(map, "a");
    const msgpack_object *review = value_get(map, "review");
    struct audit_answer *answer = &ballot->answers[q];
    if (!read_choice(rule, choice, answer) || (choice != NULL && !voter->elector)) {
        codec_error_set(error, "the answer to \"%.*s\" is not one that its author may give",
                        SHOWN(id));
        return CONCLAVE_BAD_REQUEST;
    }
    if (review != NULL) {
        if ((voter->expert >> q & 1u) == 0) {
            codec_error_set(error, "a review of \"%.*s\" by somebody who is no expert of it",
                            SHOWN(id));
            return CONCLAVE_BAD_REQUEST;
        }
        answer->review = value_is(review, "approve") ? 1 : -1;
    }
    answer->veto = counts_as_veto(rule, (voter->vetoer >> q & 1u) != 0, map, answer);
    return CONCLAVE_OK;
}

static bool is_answered(const struct audit_answer *answer)
{
    return answer->choice != AUDIT_LEFT_OUT || answer->review != 0;
}

/* Refuses a second ballot if either ballot answers or reviews a question without revotes. */
static enum conclave_code check_revote(const struct audit_polls *polls,
                                       const struct audit_poll *poll, uint32_t member,
                                       const struct audit_answer *now, struct codec_error *error)
{
    struct audit_ballot before;
    unsigned q = 0;
    while (q < poll->question_count && !poll->questions[q].rule.final) {
        q++;
    }
    if (q == poll->question_count) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = audit_roll_ballot(polls, poll, member, &before);
    for (; code == CONCLAVE_OK && q < poll->question_count; q++) {
        if (poll->questions[q].rule.final &&
            (is_answered(&before.answers[q]) || is_answered(&now[q]))) {
            codec_error_set(error, "a second ballot was accepted where the first is final");
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static uint32_t reviewed_in(const struct audit_marks *marks)
{
    return marks->approvals | marks->objections;
}

/* Checks a ballot with the field `replaces`: it names the one that counts, and drops none of its
 * answers and reviews. */
static enum conclave_code check_replaced(const struct audit_polls *polls,
                                         const struct audit_poll *poll, uint32_t member,
                                         uint64_t replaces, const struct audit_ballot *now,
                                         struct codec_error *error)
{
    struct audit_ballot before;
    enum conclave_code code = audit_roll_ballot(polls, poll, member, &before);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (replaces != (code == CONCLAVE_OK ? before.index : 0)) {
        codec_error_set(error, "a ballot was accepted that does not name the one it replaces");
        return CONCLAVE_BAD_REQUEST;
    }
    for (unsigned q = 0; code == CONCLAVE_OK && q < poll->question_count; q++) {
        const struct audit_answer *was = &before.answers[q];
        const struct audit_contest *contest = &poll->questions[q].contest;
        if ((was->choice != AUDIT_LEFT_OUT && now->answers[q].choice == AUDIT_LEFT_OUT) ||
            (was->review != 0 && now->answers[q].review == 0) ||
            (contest->options > 0 && (reviewed_in(&before.marks[contest->number]) &
                                      ~reviewed_in(&now->marks[contest->number])) != 0)) {
            codec_error_set(error, "a ballot was accepted that drops an answer of the earlier one");
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

/* Checks that the poll is open, and finds the author on its roll. */
static enum conclave_code find_voter(const struct audit_polls *polls, const struct audit_poll *poll,
                                     uint32_t member, struct audit_moment moment,
                                     struct audit_voter *voter, struct codec_error *error)
{
    if (poll->state != AUDIT_POLL_OPEN || moment.time_ms > poll->closes_ms) {
        codec_error_set(error, "a ballot was accepted after poll \"%s\" had closed", poll->id);
        return CONCLAVE_BAD_REQUEST;
    }
    enum conclave_code code = audit_roll_voter(polls, poll, member, voter);
    if (code == CONCLAVE_NOT_FOUND) {
        codec_error_set(error, "a ballot was accepted of somebody not on the roll of \"%s\"",
                        poll->id);
        return CONCLAVE_BAD_REQUEST;
    }
    return code;
}

/* Returns true if the ballot answers or reviews a question whose policy requires the field `by`
 * from models. */
static bool wants_provenance(const struct audit_poll *poll, const msgpack_object *answers)
{
    for (uint32_t i = 0; i < value_count(answers); i++) {
        struct slice id = value_bytes(value_get(value_item(answers, i), "q"));
        for (unsigned q = 0; q < poll->question_count; q++) {
            if (slice_is_text(id, poll->questions[q].id) &&
                poll->questions[q].rule.wants_provenance) {
                return !poll->imported;
            }
        }
    }
    return false;
}

/* Checks the field `by`: the model must be the one in the member's record. */
static enum conclave_code check_provenance(const struct audit_poll *poll,
                                           const struct audit_offer *offer,
                                           struct codec_error *error)
{
    const msgpack_object *by = offer->by;
    /* A model without a name cannot say `by`, and may need an amendment to get one. */
    bool is_excused = poll->amends && offer->model == NULL;
    if (by == NULL && offer->is_model && !is_excused && wants_provenance(poll, offer->answers)) {
        codec_error_set(error, "a ballot of an AI model was accepted that does not say `by`");
        return CONCLAVE_BAD_REQUEST;
    }
    if (by == NULL) {
        return CONCLAVE_OK;
    }
    if (offer->model == NULL || !value_is(value_get(by, "model"), offer->model) ||
        value_bytes(value_get(by, "prompt")).size != sizeof poll->asked) {
        codec_error_set(error, "a ballot was accepted whose `by` is not its author's AI model");
        return CONCLAVE_BAD_REQUEST;
    }
    if (!slice_equal(value_bytes(value_get(by, "question")),
                     slice_of(poll->asked, sizeof poll->asked))) {
        codec_error_set(error, "a ballot was accepted whose `by` is about other questions");
        return CONCLAVE_BAD_REQUEST;
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_ballot_read(const struct audit_poll *poll, const struct audit_voter *voter,
                                     const struct audit_offer *offer, struct audit_ballot *ballot,
                                     struct codec_error *error)
{
    /* Only the part that the poll uses is cleared. */
    memset(ballot->answers, 0, poll->question_count * sizeof ballot->answers[0]);
    memset(ballot->marks, 0, poll->contest_count * sizeof ballot->marks[0]);
    ballot->index = 0;
    TRY(check_provenance(poll, offer, error));
    for (uint32_t i = 0; i < value_count(offer->answers); i++) {
        TRY(parse_answer(poll, voter, value_item(offer->answers, i), ballot, error));
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_polls_cast(struct audit_polls *polls, const struct audit_person *author,
                                    struct audit_moment moment, const msgpack_object *body,
                                    struct codec_error *error)
{
    struct slice id = value_bytes(value_get(body, "poll"));
    struct audit_poll *poll = audit_polls_find(polls, id);
    if (poll == NULL) {
        codec_error_set(error, "a ballot was accepted for poll \"%.*s\", which does not exist",
                        SHOWN(id));
        return CONCLAVE_BAD_REQUEST;
    }
    if (value_get(body, "hidden") != NULL) {
        codec_error_set(error, "an encrypted ballot was accepted for the public poll \"%s\"",
                        poll->id);
        return CONCLAVE_BAD_REQUEST;
    }
    const struct audit_offer offer = {.answers = value_get(body, "answers"),
                                      .by = value_get(body, "by"),
                                      .is_model = author->is_model,
                                      .model = author->model};
    struct audit_voter voter;
    struct audit_ballot ballot;
    TRY(find_voter(polls, poll, author->number, moment, &voter, error));
    TRY(audit_ballot_read(poll, &voter, &offer, &ballot, error));
    TRY(check_revote(polls, poll, voter.member, ballot.answers, error));
    const msgpack_object *replaces = value_get(body, "replaces");
    if (replaces != nullptr) {
        TRY(check_replaced(polls, poll, voter.member, value_u64(replaces, 0), &ballot, error));
    }
    ballot.index = moment.index;
    poll->cast_ms = moment.time_ms;
    return audit_roll_put_ballot(polls, poll, voter.member, &ballot);
}
