/* Counts questions with several options, which are called contests here: approval, score, ranked
 * and stv. Pure functions on integers, like tally.h.
 *
 * docs/reference/SEMANTICS.md, "Several options", is the contract. The totals of a contest are
 * struct tally (voters who answered or abstained, for quorum and base) and struct contest_sums (the
 * figures of the options). Both are exact sums, so a revote removes the earlier answer and adds the
 * new one. Only stv also needs every ballot at the close (stv.h).
 *
 * An option is named by its place in the listed order, from 0. `none` has the place after the last
 * option. contest_set.h has sets of options, and their greatest number. */
#ifndef TALLY_CONTEST_H
#define TALLY_CONTEST_H

#include "common/base/slice.h"
#include "governance/tally/contest_set.h"
#include "governance/tally/tally.h"

#define CONTEST_PLACES   (CONTEST_OPTIONS_MAX + 1u) /* all options, plus one for `none` */
#define CONTEST_TIES_MAX (2u * CONTEST_OPTIONS_MAX)

struct contest {
    const struct tally_rule *rule;
    uint32_t options;      /* number of options, 1..CONTEST_OPTIONS_MAX */
    uint32_t seats;        /* number of winners, 1..options */
    contest_set withdrawn; /* options that cannot win; rankings skip them */
    contest_set removed;   /* options that are counted, but whose seats stay empty */
    bool counts_none;      /* approval: a winner needs more votes than the empty answers have */
};

/* One voter's answer about the options of a contest, with vetoes and reviews.
 *
 * `values` by method: approval: 1 for approved options; score: the scores; ranked and stv: the rank
 * from 1 (options with equal ranks have the same number), or 0 for an option that is not ranked. */
struct contest_answer {
    uint16_t values[CONTEST_PLACES];
    contest_set vetoes;                /* options against which the voter has a veto */
    contest_set approvals, objections; /* reviews by an expert */
};

/* The figures of the options of one contest. */
struct contest_sums {
    /* The votes of each option, by weight. What counts depends on the method. approval: approvals;
     * score: sums of score x weight; ranked: ballots that rank the option; stv: first places. */
    uint64_t votes[CONTEST_OPTIONS_MAX];
    /* ranked: pairs[x][y] is the weight of the ballots that prefer x to y. */
    uint64_t pairs[CONTEST_PLACES][CONTEST_PLACES];
    uint64_t vetoes[CONTEST_OPTIONS_MAX]; /* by number of voters, not weight, as are the next two */
    uint64_t approvals[CONTEST_OPTIONS_MAX];
    uint64_t objections[CONTEST_OPTIONS_MAX];
    uint64_t none; /* with `counts_none`: the weight of the answers that approve no option */
};

enum contest_tie_by {
    CONTEST_BY_NOBODY = 0, /* not resolved */
    CONTEST_BY_LISTED = 1, /* the listed order resolved it */
    CONTEST_BY_EARLIER = 2 /* an earlier stage of the stv count resolved it */
};

/* A tie in the count. */
struct contest_tie {
    contest_index stage; /* stv: the stage, from 1, whose transfer the tie decided; otherwise 0 */
    contest_index seats; /* number of seats for which the options tied; stv: 0 */
    uint8_t by;          /* enum contest_tie_by */
    bool out;            /* `chosen` was excluded; false: `chosen` won the tie */
    contest_set options; /* the tied options */
    contest_set chosen;  /* the options that won the tie, or the excluded one; empty: unresolved */
};

enum contest_stage_kind {
    CONTEST_FIRST = 0,    /* first preferences */
    CONTEST_SURPLUS = 1,  /* the surplus of `option` was transferred */
    CONTEST_EXCLUSION = 2 /* `option` was excluded, and its papers were transferred */
};

/* A stage of an stv count. Votes are in units of 1/100,000. */
struct contest_stage {
    uint8_t kind; /* enum contest_stage_kind */
    contest_index option;
    contest_set elected; /* options elected at this stage */
    /* Each option's votes after this stage, if it is in `passes`. */
    uint64_t votes[CONTEST_OPTIONS_MAX];
    uint64_t spent; /* votes of exhausted papers, which rank no further option */
    uint64_t lost;  /* votes lost by rounding down */
};

#define CONTEST_STAGES_MAX (CONTEST_OPTIONS_MAX + 1u)

/* The outcome of a contest with the figures behind it. */
struct contest_result {
    /* The outcome. Its figures for support, vetoes and reviews are those of the first of
     * `leaders`. */
    struct tally_verdict verdict;
    uint64_t of; /* approval, score: the total of which an option's votes are a share */
    /* Options that may win: those that reach the pass threshold or, in a ranking without one, that
     * somebody ranked. */
    contest_set passes;
    contest_index leader_count;
    contest_index leaders[CONTEST_OPTIONS_MAX]; /* options with a seat by the count alone, in order
                                       of election. They win if the outcome is passed */
    contest_index tie_count;
    struct contest_tie ties[CONTEST_TIES_MAX];
    /* ranked only. `order` has each option's final place, from 1, or 0 if it is not in `passes`. */
    contest_index order[CONTEST_OPTIONS_MAX];
    uint64_t paths[CONTEST_OPTIONS_MAX][CONTEST_OPTIONS_MAX]; /* strengths of the strongest paths */
    /* stv only. `of` is the weight of the valid ballots. */
    uint64_t quota; /* votes that elect an option, in whole votes */
    contest_index stage_count;
    struct contest_stage stages[CONTEST_STAGES_MAX];
};

/* Add an answer with this weight, or remove an earlier answer. The caller has refused invalid
 * answers. For carried votes, `answer` must have no vetoes and reviews. */
void contest_add(struct contest_sums *sums, const struct contest *contest,
                 const struct contest_answer *answer, uint64_t weight);
void contest_remove(struct contest_sums *sums, const struct contest *contest,
                    const struct contest_answer *answer, uint64_t weight);

/* Likewise for `sums->none`. Call it only if the voter has chosen among the options, because an
 * abstention approves no option either. */
void contest_add_none(struct contest_sums *sums, const struct contest *contest,
                      const struct contest_answer *answer, uint64_t weight, bool adds);

/* The votes of a contest in two parts: those cast directly, and those that delegates carried for
 * absent voters. */
struct contest_parts {
    struct tally_parts tally;
    const struct contest_sums *cast;
    const struct contest_sums *carried; /* NULL: none */
};

/* Computes the outcome of the contest if the poll closed now. The first of these checks that
 * applies decides: quorum not met -> no_quorum; no option passes, or `none` wins -> failed; an
 * unresolved tie for a seat -> tied; all winners are removed -> failed; vetoes against the winner
 * -> rejected_by_veto or to_revision; reviews of the winner -> experts_missing; otherwise passed.
 *
 * For stv, the caller first sets the figures of the count in `result` by stv_count (stv.h). While
 * an stv poll is open, its ballots are not read. So `result` is all zeros, and no option leads. */
void contest_decide(const struct contest_parts *parts, const struct contest *contest,
                    const struct tally_roll *roll, struct contest_result *result);

/* Returns true if the outcome and the winners stay the same, whatever the outstanding voters do.
 * May return false although nothing can change. An stv contest is never settled. */
bool contest_settled(const struct contest_parts *parts, const struct contest *contest,
                     const struct tally_roll *roll, const struct tally_outstanding *outstanding);

/* The wordings of contest_explain. Exports and backups have these texts, and `conclave verify`
 * derives them again. So a released wording never changes: to say something in other words, add a
 * wording, and make it the latest. */
enum contest_wording {
    /* The text that decisions store. Releases up to state machine version 4 also show it. */
    CONTEST_WORDING_STORED = 1,
    /* Also names the options that were elected without the quota, and any tie that a rule resolved:
     * "quota 2 of 2 not reached: a; the listed order broke a tie of a, b". */
    CONTEST_WORDING_TIES = 2,
    CONTEST_WORDING_LATEST = CONTEST_WORDING_TIES
};

/* Writes the calculation for people, such as "a 5, b 4, c 3 of 8, pass > 1/2: a". `ids` are the
 * options' ids. Leaves out options that do not fit. NUL-terminated. */
#define CONTEST_TEXT_BYTES 1024u
void contest_explain(const struct contest_result *result, const struct contest *contest,
                     const struct contest_sums *sums, const struct slice *ids,
                     enum contest_wording wording, char text[CONTEST_TEXT_BYTES]);

/* Returns whether a rule resolved the tie, and another choice might have changed the winners. For
 * stv, returns false only if the stages prove that it could not. */
bool contest_tie_matters(const struct contest_result *result, const struct contest *contest,
                         const struct contest_tie *tie);

/* Returns the tie for seats that no rule has resolved, or nullptr. */
static inline const struct contest_tie *contest_open_tie(const struct contest_result *result)
{
    if (result->tie_count == 0 || result->ties[result->tie_count - 1].by != CONTEST_BY_NOBODY) {
        return nullptr;
    }
    return &result->ties[result->tie_count - 1];
}

/* Returns `leaders` as a set. */
static inline contest_set contest_leaders(const struct contest_result *result)
{
    contest_set leaders = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        contest_set_add(&leaders, result->leaders[i]);
    }
    return leaders;
}

/* Returns whether an option reached the quota of an stv count. */
bool contest_has_quota(const struct contest_result *result, uint32_t option);

/* Adds the figures of `more` to `sums`. */
void contest_sum(struct contest_sums *sums, const struct contest_sums *more);

#endif
