/* Counts by docs/reference/SEMANTICS.md from the ballots, in the simplest way. */
#include "sim/sim_recount.h"

static void raise(uint64_t sum[2], uint64_t weight)
{
    sum[0]++;
    sum[1] += weight;
}

static void add_answer(struct sim_answer_sums *sums, const struct sim_answer *given,
                       uint64_t weight)
{
    if (given->choice == SIM_YES) {
        raise(sums->yes, weight);
    } else if (given->choice == SIM_NO) {
        raise(sums->no, weight);
    } else if (given->choice == SIM_ABSTAIN) {
        raise(sums->abstain, weight);
    } else if (given->choice != SIM_LEFT_OUT) {
        raise(sums->scored, weight);
        sums->score_sum += given->score * weight;
    }
}

static void add(struct sim_sums *sums, const struct sim_voter *voter, unsigned question,
                const struct sim_answer *given)
{
    add_answer(&sums->all, given, voter->weight);
    if (given->choice != SIM_LEFT_OUT && voter->vetoer[question] && !voter->carried) {
        sums->veto_answered++;
        sums->vetoes += given->veto;
    }
    sums->approvals += given->review > 0;
    sums->objections += given->review < 0;
}

int sim_recount_compare(uint64_t share, uint64_t of, struct sim_share fraction)
{
    __extension__ typedef unsigned __int128 wide;
    wide left = (wide)share * fraction.denominator;
    wide right = (wide)of * fraction.numerator;
    return left < right ? -1 : left > right;
}

static bool reaches(uint64_t share, uint64_t of, struct sim_share fraction)
{
    return of > 0 && sim_recount_compare(share, of, fraction) >= 0;
}

static void roll_of(const struct sim_poll *poll, unsigned question, struct sim_figures *figures)
{
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        if (voter->elector) {
            figures->heads++;
            figures->weight += voter->weight;
            figures->veto_class += voter->vetoer[question];
        }
        figures->experts += voter->expert[question];
    }
}

/* Returns how much of the roll counts. Each further call halves the absent part. */
static uint64_t counted(const struct sim_sums *sums, uint64_t roll, uint64_t present)
{
    uint64_t absent = roll - present;
    for (uint64_t call = 2; call <= sums->call; call++) {
        absent /= 2;
    }
    return present + absent;
}

static bool supports(const struct sim_rule *rule, const struct sim_sums *sums,
                     struct sim_figures *figures)
{
    uint64_t of = 0;
    uint64_t have = sums->all.yes[1];
    if (rule->score) {
        have = sums->all.score_sum;
        of = rule->max * sums->all.scored[1];
    } else if (rule->base == 'd') {
        of = sums->all.yes[1] + sums->all.no[1];
    } else if (rule->base == 'c') {
        of = sums->all.yes[1] + sums->all.no[1] + sums->all.abstain[1];
    } else {
        of = counted(sums, figures->weight,
                     sums->all.yes[1] + sums->all.no[1] + sums->all.abstain[1]);
    }
    figures->support[0] = have;
    figures->support[1] = of;
    if (have == 0 || of == 0) {
        return false; /* zero support never passes */
    }
    bool half = 2 * rule->pass.numerator >= rule->pass.denominator;
    if (!rule->score && half && sums->all.yes[1] <= sums->all.no[1]) {
        return false; /* a tie does not pass */
    }
    int side = sim_recount_compare(have, of, rule->pass);
    return rule->at_least ? side >= 0 : side > 0;
}

struct sim_gates sim_recount_gates(const struct sim_rule *rule, const struct sim_sums *sums,
                                   struct sim_figures *figures)
{
    unsigned by = rule->quorum == 'w' ? 1 : 0;
    figures->quorum[0] = sums->all.yes[by] + sums->all.no[by] + sums->all.abstain[by] +
                         sums->all.scored[by] - sums->outside_quorum[by];
    figures->quorum[1] =
        counted(sums, by == 1 ? figures->weight : figures->heads, figures->quorum[0]);
    if (rule->veto) {
        figures->veto[0] = sums->vetoes;
        figures->veto[1] = rule->veto_of_roll ? figures->veto_class : sums->veto_answered;
    }
    figures->approvals = sums->approvals;
    figures->objections = sums->objections;
    return (struct sim_gates){
        .quorum = rule->quorum == 0 ||
                  reaches(figures->quorum[0], figures->quorum[1], rule->quorum_share),
        .rejects = rule->veto && reaches(figures->veto[0], figures->veto[1], rule->reject),
        .revises = rule->veto && reaches(figures->veto[0], figures->veto[1], rule->revise),
        .experts = !rule->experts ||
                   (sums->approvals >= rule->approvals && sums->objections <= rule->objections)};
}

static const char *decide(const struct sim_rule *rule, const struct sim_sums *sums,
                          struct sim_figures *figures)
{
    struct sim_gates gates = sim_recount_gates(rule, sums, figures);
    bool passes = supports(rule, sums, figures);
    return !gates.quorum    ? "no_quorum"
           : gates.rejects  ? "rejected_by_veto"
           : gates.revises  ? "to_revision"
           : !passes        ? "failed"
           : !gates.experts ? "experts_missing"
                            : "passed";
}

static void sum_up(const struct sim_poll *poll, unsigned question, struct sim_sums *sums)
{
    sums->call = poll->call;
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        const struct sim_answer *given = &voter->answers[question];
        if (sim_recount_counts(voter)) {
            add(sums, voter, question, given);
        }
        if (voter->carried && given->choice != SIM_LEFT_OUT && !poll->carrying.quorum) {
            raise(sums->outside_quorum, voter->weight);
        }
    }
}

void sim_recount(const struct sim_poll *poll, unsigned question, struct sim_figures *figures)
{
    *figures = (struct sim_figures){0};
    struct sim_sums sums = {0};
    sum_up(poll, question, &sums);
    roll_of(poll, question, figures);
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        figures->ballots += voter->ballots > 0;
        figures->left_out += voter->ballots > 0 && voter->elector &&
                             voter->answers[question].choice == SIM_LEFT_OUT;
        add_answer(voter->carried ? &figures->carried : &figures->direct, &voter->answers[question],
                   voter->weight);
    }
    if (poll->options[question][0] != '\0') {
        sim_contest_count(poll, question, &sums, figures);
    } else {
        figures->outcome = decide(&poll->rules[question], &sums, figures);
    }
}

/* Returns the outcome if all voters without a ballot answer in the same way, with all possible
 * vetoes and reviews. */
static const char *completed(const struct sim_poll *poll, unsigned question, bool favour)
{
    const struct sim_rule *rule = &poll->rules[question];
    struct sim_sums sums = {0};
    struct sim_figures figures = {0};
    sum_up(poll, question, &sums);
    roll_of(poll, question, &figures);
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        if (voter->ballots > 0) {
            continue;
        }
        struct sim_answer given = {0};
        if (voter->elector && rule->score) {
            given.choice = SIM_SCORE;
            given.score = favour ? rule->max : rule->min;
        } else if (voter->elector) {
            given.choice = favour ? SIM_YES : SIM_NO;
        }
        given.veto = voter->elector && !favour && voter->vetoer[question];
        given.review = !voter->expert[question] ? 0 : favour ? 1 : -1;
        add(&sums, voter, question, &given);
    }
    return decide(rule, &sums, &figures);
}

bool sim_recount_settled(const struct sim_poll *poll, unsigned question)
{
    struct sim_figures figures;
    sim_recount(poll, question, &figures);
    if (poll->options[question][0] != '\0') {
        struct sim_sums sums = {0};
        sum_up(poll, question, &sums);
        return sim_contest_settled(poll, question, &sums, &figures);
    }
    /* Pointers can be compared, because each outcome is one literal of this file. */
    return figures.outcome == completed(poll, question, true) &&
           figures.outcome == completed(poll, question, false);
}
