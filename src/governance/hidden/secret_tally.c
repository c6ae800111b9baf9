/* See secret_tally.h. */
#include "governance/hidden/secret_tally.h"

#include "common/base/memory.h"
#include "common/hidden/secret_choices.h"
#include "governance/hidden/box.h"
#include "governance/hidden/hidden.h"
#include "governance/poll/poll_meter.h"

enum conclave_code secret_tally_read(struct secret_tally *tally, const struct poll *poll,
                                     uint32_t ballots, struct slice packed)
{
    tally->terms = (struct terms){.secret = true, .least = poll->hidden.hiding.least};
    hidden_add_questions(poll, &tally->terms);
    return secret_result_read(&tally->result, &tally->terms, ballots, packed);
}

uint32_t secret_tally_ranked(const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (poll->questions[i].policy.rule.method >= TALLY_RANKED) {
            return i;
        }
    }
    return UINT32_MAX;
}

enum tally_choice secret_tally_ranking(const struct secret_tally *tally, uint32_t index,
                                       struct contest_answer *answer, bool *illegal)
{
    ASSERT(index < tally->result.ranking_count);
    struct slice ranks = tally->result.rankings[index];
    enum secret_ranking_kind kind = secret_ranking_kind(terms_ranking(&tally->terms), ranks);
    *answer = (struct contest_answer){0};
    *illegal = kind == SECRET_RANKING_ILLEGAL;
    if (kind != SECRET_RANKING_LEGAL) {
        return TALLY_ABSTAIN;
    }
    ASSERT(ranks.size <= CONTEST_PLACES);
    for (size_t i = 0; i < ranks.size; i++) {
        answer->values[i] = ranks.data[i];
    }
    return TALLY_CHOSEN;
}

static enum conclave_code remove_void(struct machine_context *context, struct poll *poll,
                                      const struct secret_result *result)
{
    struct scan scan;
    enum conclave_code code = CONCLAVE_OK;
    box_scan(&scan, poll->number, 0);
    for (uint32_t i = 0; code == CONCLAVE_OK && poll->voters > result->valid; i++) {
        struct roll_voter voter;
        uint32_t member;
        code = box_next(context->transaction, &scan, &member, NULL);
        if (code != CONCLAVE_OK || !secret_result_is_void(result, i)) {
            continue;
        }
        code = roll_find(context->transaction, poll->roll, member, &voter);
        if (code == CONCLAVE_OK) {
            code = box_make_void(context, poll, &voter, REFUSAL_BALLOT_PROOF);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Adds `heads` voters with the same choice. */
static void add_voters(struct poll *poll, uint32_t question, enum tally_choice choice,
                       uint64_t heads)
{
    const struct tally_answer answer = {.choice = choice};
    if (heads > 0) {
        tally_carry(&poll->counts[question].tally, &answer, heads, heads * poll_equal_weight(poll));
    }
}

static void count_sums(struct poll *poll, uint32_t question, const struct secret_tally *tally)
{
    const struct poll_question *asked = &poll->questions[question];
    const uint64_t weight = poll_equal_weight(poll);
    struct secret_totals totals;
    secret_result_totals(&tally->result, &tally->terms, question, &totals);
    add_voters(poll, question, TALLY_ABSTAIN, totals.abstained);
    if (asked->policy.rule.method == TALLY_YESNO) {
        add_voters(poll, question, TALLY_YES, totals.values[0]);
        add_voters(poll, question, TALLY_NO, totals.values[1]);
    } else if (asked->option_count == 0) {
        add_voters(poll, question, TALLY_SCORED, totals.answered);
        poll->counts[question].tally.score_sum = totals.values[0] * weight;
    } else {
        add_voters(poll, question, TALLY_CHOSEN, totals.answered);
        struct contest_sums *sums = &poll->sums[asked->contest].cast;
        uint64_t approvals = 0;
        for (uint32_t i = 0; i < asked->option_count; i++) {
            sums->votes[i] = totals.values[i] * weight;
            approvals += totals.values[i];
        }
        if (poll_contest(poll, question).counts_none && approvals < totals.answered) {
            sums->none = (totals.answered - approvals) * weight;
        }
    }
    if (poll->metered) {
        poll_meter_take_sums(poll, question);
    }
}

/* Puts the rankings that do not abstain into `rankings`, and returns their number. */
static uint32_t count_rankings(struct poll *poll, uint32_t question,
                               const struct secret_tally *tally, struct contest_answer *rankings)
{
    const struct contest contest = poll_contest(poll, question);
    struct contest_sums *sums = &poll->sums[poll->questions[question].contest].cast;
    uint32_t count = 0;
    for (uint32_t i = 0; i < tally->result.ranking_count; i++) {
        bool illegal;
        enum tally_choice choice = secret_tally_ranking(tally, i, &rankings[count], &illegal);
        add_voters(poll, question, choice, 1);
        poll->hidden.illegal += illegal ? 1 : 0;
        if (poll->metered) {
            poll_meter_take_ranking(poll, question, choice, &rankings[count]);
        }
        if (choice == TALLY_CHOSEN) {
            contest_add(sums, &contest, &rankings[count++], poll_equal_weight(poll));
        }
    }
    return count;
}

static void count_all(struct poll *poll, const struct secret_tally *tally,
                      struct contest_answer *rankings, struct decision_end *end)
{
    uint32_t ranked = secret_tally_ranked(poll);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (i == ranked) {
            end->ranking_count = count_rankings(poll, i, tally, rankings);
            end->rankings = rankings;
        } else {
            count_sums(poll, i, tally);
        }
    }
    poll->sums_dirty = UINT64_MAX;
    poll->hidden.counted = true;
}

enum conclave_code secret_tally_decide(struct machine_context *context, struct poll *poll,
                                       const struct secret_tally *tally)
{
    struct decision_end end = {.uncounted = tally->result.decrypted ? 0 : TALLY_NO_QUORUM};
    struct buffer decisions;
    struct contest_answer *rankings = memory_allocate(LIMIT_SECRET_RANKED_ROLL * sizeof *rankings);
    if (rankings == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    buffer_init(&decisions, KV_VALUE_BYTES);
    enum conclave_code code = remove_void(context, poll, &tally->result);
    if (code == CONCLAVE_OK && tally->result.decrypted) {
        count_all(poll, tally, rankings, &end);
    }
    if (code == CONCLAVE_OK) {
        code = hidden_decide(context, poll, &end, &decisions);
    }
    buffer_close(&decisions);
    memory_free(rankings);
    return code;
}
