/* The auditor's own count: implements docs/reference/SEMANTICS.md again, as simply as possible,
 * from single ballots. It shares no code with src/governance/tally, and keeps no running totals. */
#ifndef AUDIT_COUNT_H
#define AUDIT_COUNT_H

#include "proof/audit/rule.h"
#include "common/base/paged.h"

enum audit_choice {
    AUDIT_LEFT_OUT,
    AUDIT_YES,
    AUDIT_NO,
    AUDIT_ABSTAIN,
    AUDIT_SCORE,
    AUDIT_CHOSEN /* struct audit_marks has the answer about the options */
};

struct audit_answer {
    uint8_t choice; /* enum audit_choice */
    bool veto;
    int8_t review; /* an expert's review: 1 approves, -1 objects, 0: none */
    uint16_t score;
};

#define AUDIT_PLACES (LIMIT_OPTIONS + 1u) /* all options of a question, plus one for `none` */

/* A voter's answer, vetoes and reviews about the options of a question. Options are named by their
 * place in the listed order. A set of options is a mask. */
struct audit_marks {
    /* approval: 1 for approved options; score: the scores; ranked and stv: the ranks from 1, 0 for
     * an option without a rank. */
    uint16_t values[AUDIT_PLACES];
    uint32_t vetoes, approvals, objections;
};

/* Why no delegate's ballot counts for an absent member who has delegated. */
enum audit_lost {
    AUDIT_LOST_NOTHING, /* a delegate's ballot counts, or the member has not delegated */
    AUDIT_LOST_NO_BALLOT,
    AUDIT_LOST_NOT_ON_ROLL,
    AUDIT_LOST_CYCLE,
    AUDIT_LOST_TOO_FAR,
    AUDIT_LOST_REVOKED,
    AUDIT_LOST_TOO_MANY,
    AUDIT_LOST_REASONS
};

/* An entry of a poll's roll. */
struct audit_voter {
    uint32_t member;  /* member number */
    bool elector;     /* may vote; false: may only review, as an expert */
    uint8_t lost;     /* enum audit_lost; set when the poll closes */
    bool approved;    /* as an expert, in the review before the vote of a track */
    bool is_author;   /* of the proposal of such a vote */
    uint32_t carries; /* the votes of others that count with this voter's ballot */
    uint64_t weight;
    uint64_t vetoer; /* bit q: in the veto class of question q */
    uint64_t expert; /* bit q: expert in the domain of question q */
    /* The answers in the voter's valid ballot, one for each question; NULL without a ballot. */
    struct audit_answer *answers;
    struct audit_marks *marks; /* the ballot's marks, one for each question with options */
    /* The voter whose ballot also counts for this one, or NULL. Set when the poll closes. */
    const struct audit_voter *delegate;
};

#define AUDIT_HALVINGS_ALL 64u /* so many leave nobody */

/* Returns the part of `total` that counts in a further call: all of `present`, plus the absent rest
 * halved `halvings` times. */
static inline uint64_t audit_counted_of(uint32_t halvings, uint64_t total, uint64_t present)
{
    return present + (halvings < AUDIT_HALVINGS_ALL ? (total - present) >> halvings : 0);
}

struct audit_roll {
    struct audit_voter *voters; /* sorted by member number */
    size_t count;
    bool carried_in_quorum; /* votes carried by delegates count for the quorum */
    /* How often the absent heads and weight are halved for the quorum and the base, in a further
     * call of an amendment. */
    uint32_t halvings;
    uint32_t overruled; /* the options that vetoes and groups cannot stop; without options, 1 */
    struct paged *heap; /* allocator of the voters and their ballots; NULL: ordinary memory */
};

/* Returns the voter with the index `place` on the roll. Loops over the roll use this function,
 * because it enforces the limit on resident memory (common/base/resident.h). */
static inline struct audit_voter *audit_roll_at(const struct audit_roll *roll, size_t place)
{
    if (roll->heap != NULL) {
        paged_enforce_limit(roll->heap);
    }
    return &roll->voters[place];
}

/* Returns the voter with this member number, or NULL. */
struct audit_voter *audit_roll_find(const struct audit_roll *roll, uint32_t member);

/* For each answer: [0] is the number of voters who gave it, and [1] their weight. */
struct audit_votes {
    uint64_t yes[2], no[2], abstain[2], scored[2], score_sum;
};

/* The figures of a question, as the method `tally` shows them. Pairs are the number of voters and
 * their weight. For several options, `scored` has all answers but abstentions. */
struct audit_figures {
    uint64_t ballots, answers, left_out;
    uint64_t yes[2], no[2], abstain[2], scored[2], score_sum;
    uint64_t roll_heads, roll_weight, roll_veto_class, roll_experts;
    uint64_t support[2], quorum[2], veto[2]; /* each is a fraction: numerator and denominator */
    uint64_t approvals, objections;
    uint64_t veto_answered;     /* number of members of the veto class who answered */
    struct audit_votes carried; /* votes that delegates cast for voters without a ballot */
    const char *outcome;        /* the outcome's name, such as "passed"; a static string */
};

/* Counts a question without options. */
void audit_count(const struct audit_roll *roll, const struct audit_rule *rule, unsigned question,
                 struct audit_figures *figures);

/* Returns true if no further ballot can change the outcome. */
bool audit_count_settled(const struct audit_roll *roll, const struct audit_rule *rule,
                         unsigned question);

/* Returns true if the outcome depends on the experts' rule, which no objections have failed yet,
 * and an expert has no ballot. */
bool audit_count_awaits_experts(const struct audit_roll *roll, const struct audit_rule *rule,
                                unsigned question);

/* Returns the outcome that a question would have if every missing voter said no, or gave the lowest
 * score, without a veto. `figures` is the result of audit_count. */
const char *audit_count_against(const struct audit_roll *roll, const struct audit_rule *rule,
                                const struct audit_figures *figures);

/* --- Shared with contest.c --- */

/* Assumptions about the voters who have not cast a ballot yet. */
enum audit_rest {
    AUDIT_REST_SILENT,
    AUDIT_REST_IN_FAVOUR,
    AUDIT_REST_AGAINST
};

/* Adds up the roll and the answers to a question. */
void audit_count_answers(const struct audit_roll *roll, const struct audit_rule *rule,
                         unsigned question, enum audit_rest rest, struct audit_figures *figures);

/* Returns whether the quorum is met, and sets figures->quorum. */
bool audit_count_quorate(const struct audit_roll *roll, const struct audit_rule *rule,
                         struct audit_figures *figures);

/* Returns the outcome that the vetoes lead to, or NULL if there are too few. Sets the denominator
 * in figures->veto. */
const char *audit_count_vetoed(const struct audit_rule *rule, struct audit_figures *figures);
bool audit_count_reviewed(const struct audit_rule *rule, const struct audit_figures *figures);

/* Returns whether `have` out of `of` votes reach rule->pass. `against` is the number of opposing
 * votes: if rule->pass is half or more, a tie between `have` and `against` does not pass. */
bool audit_count_passes(const struct audit_rule *rule, uint64_t have, uint64_t of,
                        uint64_t against);

/* --- Comparing --- */

/* The first difference between two sets of figures. The outcome is not compared. */
struct audit_difference {
    const char *name;
    uint64_t said, is;
};
bool audit_figures_differ(const struct audit_figures *said, const struct audit_figures *counted,
                          struct audit_difference *difference) MUST_USE;

#endif
