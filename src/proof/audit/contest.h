/* The auditor's own count of questions with several options: approval, score, ranked and stv
 * (docs/reference/SEMANTICS.md, "Several options"). It counts single ballots, and shares no code
 * with src/governance/tally. */
#ifndef AUDIT_CONTEST_H
#define AUDIT_CONTEST_H

#include "proof/audit/count.h"

struct audit_contest {
    uint32_t options; /* number of options; 0: the question has none */
    uint32_t seats;
    uint32_t number; /* index among the poll's questions with options, and into a ballot's marks */
    uint32_t withdrawn; /* bit mask of the options that were withdrawn */
    uint32_t removed;   /* likewise, of the candidates whose seats stay empty */
    bool counts_none;   /* approval: an option needs more votes than the empty answers have */
    bool has_only_sums; /* the ballots are made up from the sums of a secret count */
    uint32_t other_stv; /* the number of the poll's other stv questions */
};

enum audit_tie_by {
    AUDIT_TIE_BY_NOBODY,
    AUDIT_TIE_BY_LISTED,
    AUDIT_TIE_BY_EARLIER
};

/* A tie for seats, or for the next transfer or exclusion of an stv count. */
struct audit_tie {
    uint32_t stage; /* stv: the stage, from 1, whose transfer the tie decided; otherwise 0 */
    uint32_t seats; /* number of seats for which the options tied; not set for stv */
    enum audit_tie_by by;
    bool out; /* `chosen` was excluded; false: `chosen` won the tie */
    uint32_t options, chosen;
};

/* A stage of an stv count. Votes are in units of 1/100,000. */
struct audit_stage {
    bool first;   /* first preferences; false: papers of `option` were transferred */
    bool surplus; /* only the surplus of `option` was transferred; false: it was excluded */
    uint32_t option;
    uint64_t votes[LIMIT_OPTIONS];
    uint64_t spent, lost;
    uint32_t elected[LIMIT_OPTIONS]; /* options elected at this stage, in order */
    uint32_t elected_count;
};

#define AUDIT_STAGES_MAX (LIMIT_OPTIONS + 1u)
#define AUDIT_TIES_MAX   (LIMIT_OPTIONS + 1u)

/* The result of a question with several options. Figures by option are weights. */
struct audit_result {
    struct audit_figures figures;
    /* The votes of each option. By method: approvals, sums of scores, ballots that rank the option,
     * or first places. */
    uint64_t votes[LIMIT_OPTIONS];
    uint64_t carried[LIMIT_OPTIONS]; /* the part of `votes` that delegates carried */
    /* Each option's vetoes and expert reviews, by number of voters, not by weight. */
    uint64_t vetoes[LIMIT_OPTIONS], approvals[LIMIT_OPTIONS], objections[LIMIT_OPTIONS];
    uint64_t none;                   /* with `counts_none`: the weight of the empty answers */
    uint64_t of;                     /* the total of which an option's votes are a share */
    uint32_t passes;                 /* bit mask of the options that may win */
    uint32_t leaders[LIMIT_OPTIONS]; /* options with a seat by the count alone, in order */
    uint32_t leader_count;
    bool tied; /* seats depend on a tie that nothing resolves */
    struct audit_tie ties[AUDIT_TIES_MAX];
    uint32_t tie_count;
    /* For the method `ranked`: */
    uint64_t pairs[AUDIT_PLACES][AUDIT_PLACES]; /* pairs[x][y]: ballots that prefer x to y */
    uint64_t paths[LIMIT_OPTIONS][LIMIT_OPTIONS];
    /* Each option's final place, from 1; 0: not in `passes`. Also set for approval and score. */
    uint32_t place[LIMIT_OPTIONS];
    /* For the method `stv`: */
    uint64_t quota; /* votes that elect an option, in whole votes */
    struct audit_stage stages[AUDIT_STAGES_MAX];
    uint32_t stage_count;
};

/* Counts a question. If the poll was cancelled, stv is not counted. */
void audit_contest_count(const struct audit_roll *roll, const struct audit_rule *rule,
                         const struct audit_contest *contest, unsigned question, bool cancelled,
                         struct audit_result *result);

/* Returns true if no further ballot can change the result, so that this question lets the poll
 * close early. */
bool audit_contest_settled(const struct audit_roll *roll, const struct audit_rule *rule,
                           const struct audit_contest *contest, unsigned question);

/* --- Shared by the methods --- */

static inline bool audit_set_has(uint32_t set, uint32_t option)
{
    return (set >> option & 1u) != 0;
}

static inline uint32_t audit_set_count(uint32_t set)
{
    return (uint32_t)__builtin_popcount(set);
}

/* Returns `leaders` as a bit mask. */
static inline uint32_t audit_leaders(const struct audit_result *result)
{
    uint32_t leaders = 0;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        leaders |= 1u << result->leaders[i];
    }
    return leaders;
}

/* Returns the ballot that counts for the voter. Returns NULL if there is none, or if it does not
 * choose among the options. */
static inline const struct audit_marks *audit_marks_for(const struct audit_voter *voter,
                                                        const struct audit_contest *contest,
                                                        unsigned question)
{
    const struct audit_voter *by = voter->answers != NULL ? voter : voter->delegate;
    return by != NULL && by->answers[question].choice == AUDIT_CHOSEN ? &by->marks[contest->number]
                                                                      : NULL;
}

/* schulze.c: computes paths and places from result->pairs, for the options in `passes`. */
void audit_schulze(const struct audit_contest *contest, struct audit_result *result);

/* How the ties of an stv count are broken if no earlier stage does it, by the index of the tie. */
struct audit_choices {
    uint32_t taken[AUDIT_TIES_MAX];    /* 0 is the choice of the listed order */
    uint32_t possible[AUDIT_TIES_MAX]; /* set by the count */
};

/* stv.c: counts all stages. */
void audit_stv(const struct audit_roll *roll, const struct audit_contest *contest,
               unsigned question, struct audit_choices *choices, struct audit_result *result);

/* stv_ties.c: counts with all choices, and finds a tie if they elect different options. */
void audit_stv_untied(const struct audit_roll *roll, const struct audit_contest *contest,
                      unsigned question, struct audit_result *result);

#endif
