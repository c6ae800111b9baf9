/* Counts votes independently of src/governance/tally. */
#include "proof/audit/count.h"

#include "common/base/mutant.h"

static const char PASSED[] = "passed";
static const char FAILED[] = "failed";
static const char NO_QUORUM[] = "no_quorum";
static const char REJECTED[] = "rejected_by_veto";
static const char TO_REVISION[] = "to_revision";
static const char EXPERTS_MISSING[] = "experts_missing";

struct audit_voter *audit_roll_find(const struct audit_roll *roll, uint32_t member)
{
    size_t from = 0;
    size_t to = roll->count;
    while (from < to) {
        size_t middle = from + (to - from) / 2;
        struct audit_voter *voter = audit_roll_at(roll, middle);
        if (voter->member == member) {
            return voter;
        }
        if (voter->member < member) {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    return NULL;
}

static void raise(uint64_t pair[2], uint64_t weight)
{
    pair[0]++;
    pair[1] += weight;
}

static void add_votes(struct audit_votes *votes, const struct audit_answer *answer, uint64_t weight)
{
    switch ((enum audit_choice)answer->choice) {
    case AUDIT_YES:
        raise(votes->yes, weight);
        break;
    case AUDIT_NO:
        raise(votes->no, weight);
        break;
    case AUDIT_ABSTAIN:
        raise(votes->abstain, weight);
        break;
    case AUDIT_SCORE:
    case AUDIT_CHOSEN:
        raise(votes->scored, weight);
        votes->score_sum += answer->score * weight;
        break;
    case AUDIT_LEFT_OUT:
        break;
    }
}

/* Adds the answer, the veto and the review in a voter's own ballot. */
static void add(struct audit_figures *figures, const struct audit_voter *voter, unsigned question,
                const struct audit_answer *answer)
{
    if (answer->choice != AUDIT_LEFT_OUT) {
        figures->answers += MUTANT(wrong_auditor) ? 2 : 1;
        if ((voter->vetoer >> question & 1u) != 0) {
            figures->veto_answered++;
            figures->veto[0] += answer->veto;
        }
    } else if (voter->elector) {
        figures->left_out++;
    }
    figures->approvals += answer->review > 0 && (!voter->is_author || voter->answers == NULL);
    figures->objections += answer->review < 0;
}

/* Compares have/of with a fraction. Returns -1, 0 or 1. */
static int compare(uint64_t have, uint64_t of, struct audit_share fraction)
{
    __extension__ typedef unsigned __int128 wide;
    wide left = (wide)have * fraction.denominator;
    wide right = (wide)of * fraction.numerator;
    return left < right ? -1 : left > right;
}

static bool reaches(const uint64_t pair[2], struct audit_share fraction)
{
    return pair[1] > 0 && compare(pair[0], pair[1], fraction) >= 0;
}

/* --- Gates --- */

bool audit_count_passes(const struct audit_rule *rule, uint64_t have, uint64_t of, uint64_t against)
{
    if (have == 0 || of == 0) {
        return false; /* zero support never passes */
    }
    bool asks_half = 2 * rule->pass.numerator >= rule->pass.denominator;
    if (rule->method != AUDIT_METHOD_SCORE && asks_half && have == against) {
        return false; /* a tie does not pass */
    }
    int side = compare(have, of, rule->pass);
    return rule->at_least ? side >= 0 : side > 0;
}

bool audit_count_quorate(const struct audit_roll *roll, const struct audit_rule *rule,
                         struct audit_figures *figures)
{
    const struct audit_votes *carried = &figures->carried;
    unsigned by = rule->quorum == AUDIT_QUORUM_WEIGHT ? 1 : 0;
    figures->quorum[0] = figures->yes[by] + figures->no[by] + figures->abstain[by] +
                         figures->scored[by];
    if (roll->carried_in_quorum) {
        figures->quorum[0] += carried->yes[by] + carried->no[by] + carried->abstain[by] +
                              carried->scored[by];
    }
    figures->quorum[1] = audit_counted_of(
        roll->halvings, by == 1 ? figures->roll_weight : figures->roll_heads, figures->quorum[0]);
    return rule->quorum == AUDIT_QUORUM_NONE || reaches(figures->quorum, rule->quorum_share);
}

const char *audit_count_vetoed(const struct audit_rule *rule, struct audit_figures *figures)
{
    if (!rule->veto) {
        return NULL;
    }
    figures->veto[1] = rule->veto_of_roll ? figures->roll_veto_class : figures->veto_answered;
    if (rule->reject.numerator == 0) {
        return NULL;
    }
    return reaches(figures->veto, rule->reject)   ? REJECTED
           : reaches(figures->veto, rule->revise) ? TO_REVISION
                                                  : NULL;
}

bool audit_count_reviewed(const struct audit_rule *rule, const struct audit_figures *figures)
{
    return !rule->experts ||
           (figures->approvals >= rule->approvals && figures->objections <= rule->objections);
}

/* --- Questions without options --- */

static bool supported(const struct audit_roll *roll, const struct audit_rule *rule,
                      struct audit_figures *figures)
{
    const struct audit_votes *carried = &figures->carried;
    uint64_t yes = figures->yes[1] + carried->yes[1];
    uint64_t no = figures->no[1] + carried->no[1];
    if (rule->method == AUDIT_METHOD_SCORE) {
        figures->support[0] = figures->score_sum + carried->score_sum;
        figures->support[1] = rule->max * (figures->scored[1] + carried->scored[1]);
    } else {
        uint64_t cast = yes + no + figures->abstain[1] + carried->abstain[1];
        figures->support[0] = yes;
        figures->support[1] = rule->base == AUDIT_BASE_DECISIVE ? yes + no
                              : rule->base == AUDIT_BASE_CAST
                                  ? cast
                                  : audit_counted_of(roll->halvings, figures->roll_weight, cast);
    }
    return audit_count_passes(rule, figures->support[0], figures->support[1], no);
}

static const char *decide(const struct audit_roll *roll, const struct audit_rule *rule,
                          struct audit_figures *figures)
{
    bool quorate = audit_count_quorate(roll, rule, figures);
    const char *vetoed = audit_count_vetoed(rule, figures);
    vetoed = roll->overruled != 0 ? NULL : vetoed;
    bool passes = supported(roll, rule, figures);
    if (!quorate) {
        return NO_QUORUM;
    }
    if (vetoed != NULL) {
        return vetoed;
    }
    if (!passes) {
        return FAILED;
    }
    return audit_count_reviewed(rule, figures) ? PASSED : EXPERTS_MISSING;
}

static void count_roll(const struct audit_roll *roll, unsigned question,
                       struct audit_figures *figures)
{
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        if (voter->elector) {
            figures->roll_heads++;
            figures->roll_weight += voter->weight;
            figures->roll_veto_class += voter->vetoer >> question & 1u;
        }
        figures->roll_experts += voter->expert >> question & 1u;
        figures->approvals += voter->approved &&
                              (voter->answers == NULL || voter->answers[question].review == 0);
    }
}

static struct audit_answer answer_of_rest(const struct audit_rule *rule,
                                          const struct audit_voter *voter, unsigned question,
                                          enum audit_rest rest)
{
    struct audit_answer answer = {.choice = AUDIT_LEFT_OUT};
    bool favour = rest == AUDIT_REST_IN_FAVOUR;
    if (voter->elector) {
        answer.choice = rule->method != AUDIT_METHOD_YESNO ? AUDIT_SCORE
                        : favour                           ? AUDIT_YES
                                                           : AUDIT_NO;
        answer.score = (uint16_t)(favour ? rule->max : rule->min);
        answer.veto = !favour && (voter->vetoer >> question & 1u) != 0;
    }
    if ((voter->expert >> question & 1u) != 0) {
        answer.review = favour ? 1 : -1;
    }
    return answer;
}

static void set_pair(uint64_t pair[2], const uint64_t from[2])
{
    pair[0] = from[0];
    pair[1] = from[1];
}

void audit_count_answers(const struct audit_roll *roll, const struct audit_rule *rule,
                         unsigned question, enum audit_rest rest, struct audit_figures *figures)
{
    struct audit_votes cast = {0};
    *figures = (struct audit_figures){0};
    count_roll(roll, question, figures);
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        const struct audit_voter *delegate = voter->delegate;
        struct audit_answer answer = {.choice = AUDIT_LEFT_OUT};
        if (voter->answers != NULL) {
            figures->ballots++;
            answer = voter->answers[question];
        } else if (rest != AUDIT_REST_SILENT) {
            answer = answer_of_rest(rule, voter, question, rest);
        } else {
            if (delegate != NULL) {
                add_votes(&figures->carried, &delegate->answers[question], voter->weight);
            }
            continue;
        }
        add_votes(&cast, &answer, voter->weight);
        add(figures, voter, question, &answer);
    }
    set_pair(figures->yes, cast.yes);
    set_pair(figures->no, cast.no);
    set_pair(figures->abstain, cast.abstain);
    set_pair(figures->scored, cast.scored);
    figures->score_sum = cast.score_sum;
}

static const char *outcome_if(const struct audit_roll *roll, const struct audit_rule *rule,
                              unsigned question, enum audit_rest rest)
{
    struct audit_figures figures;
    audit_count_answers(roll, rule, question, rest, &figures);
    return decide(roll, rule, &figures);
}

void audit_count(const struct audit_roll *roll, const struct audit_rule *rule, unsigned question,
                 struct audit_figures *figures)
{
    audit_count_answers(roll, rule, question, AUDIT_REST_SILENT, figures);
    figures->outcome = decide(roll, rule, figures);
}

const char *audit_count_against(const struct audit_roll *roll, const struct audit_rule *rule,
                                const struct audit_figures *figures)
{
    struct audit_figures all = *figures;
    const uint64_t whole[2] = {all.roll_heads, all.roll_weight};
    uint64_t *against = rule->method == AUDIT_METHOD_SCORE ? all.scored : all.no;
    for (unsigned by = 0; by < 2; by++) {
        against[by] = whole[by] - all.yes[by] - all.abstain[by];
    }
    all.score_sum += (all.scored[1] - figures->scored[1]) * rule->min;
    all.veto_answered = all.roll_veto_class;
    return decide(roll, rule, &all);
}

bool audit_count_settled(const struct audit_roll *roll, const struct audit_rule *rule,
                         unsigned question)
{
    const char *now = outcome_if(roll, rule, question, AUDIT_REST_SILENT);
    return now == outcome_if(roll, rule, question, AUDIT_REST_IN_FAVOUR) &&
           now == outcome_if(roll, rule, question, AUDIT_REST_AGAINST);
}

bool audit_count_awaits_experts(const struct audit_roll *roll, const struct audit_rule *rule,
                                unsigned question)
{
    struct audit_figures figures;
    audit_count(roll, rule, question, &figures);
    bool is_theirs = figures.outcome == PASSED || figures.outcome == EXPERTS_MISSING;
    for (size_t i = 0; is_theirs && figures.objections <= rule->objections && i < roll->count;
         i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        if (voter->answers == NULL && (voter->expert >> question & 1u) != 0) {
            return true;
        }
    }
    return false;
}

/* --- Comparing --- */

struct figure {
    const char *name;
    size_t offset;
};

#define FIGURE(member)                                  \
    {                                                   \
#member, offsetof(struct audit_figures, member) \
    }
#define PAIR(member)                                                            \
    {#member ".0", offsetof(struct audit_figures, member)},                     \
    {                                                                           \
#member ".1", offsetof(struct audit_figures, member) + sizeof(uint64_t) \
    }

static const struct figure figure_table[] = {
    FIGURE(ballots),
    FIGURE(answers),
    FIGURE(left_out),
    PAIR(yes),
    PAIR(no),
    PAIR(abstain),
    PAIR(scored),
    FIGURE(score_sum),
    FIGURE(roll_heads),
    FIGURE(roll_weight),
    FIGURE(roll_veto_class),
    FIGURE(roll_experts),
    PAIR(support),
    PAIR(quorum),
    PAIR(veto),
    FIGURE(approvals),
    FIGURE(objections),
};

static uint64_t figure_of(const struct audit_figures *figures, const struct figure *figure)
{
    uint64_t value;
    memcpy(&value, (const uint8_t *)figures + figure->offset, sizeof value);
    return value;
}

bool audit_figures_differ(const struct audit_figures *said, const struct audit_figures *counted,
                          struct audit_difference *difference)
{
    ASSERT(said != NULL && counted != NULL && difference != NULL);
    for (size_t i = 0; i < sizeof figure_table / sizeof figure_table[0]; i++) {
        difference->name = figure_table[i].name;
        difference->said = figure_of(said, &figure_table[i]);
        difference->is = figure_of(counted, &figure_table[i]);
        if (difference->said != difference->is) {
            return true;
        }
    }
    return false;
}
