/* Counts votes and decides questions. Pure functions on integers, without I/O, clocks or floats.
 *
 * docs/reference/SEMANTICS.md is the contract. A tally has the totals of the answers to one
 * question, and a fixed size. Adding and removing an answer are exact inverses. So a revote removes
 * the earlier answer, and adds the new one. Shares are compared by cross-multiplication with 128
 * bits. Totals cannot overflow, because LIMIT_MEMBERS x LIMIT_WEIGHT x LIMIT_SCORE is 10^18.
 * Additions are checked in spite of that.
 */
#ifndef TALLY_TALLY_H
#define TALLY_TALLY_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

enum tally_method {
    TALLY_YESNO = 1,
    TALLY_SCORE = 2,
    /* Only for questions with several options (contest.h): */
    TALLY_APPROVAL = 3,
    TALLY_RANKED = 4,
    TALLY_STV = 5
};
enum tally_base {
    TALLY_DECISIVE = 1, /* yes + no */
    TALLY_CAST = 2,     /* yes + no + abstain */
    TALLY_ELIGIBLE = 3  /* the whole electorate */
};
enum tally_comparison {
    TALLY_GREATER = 1,
    TALLY_AT_LEAST = 2
};
enum tally_quorum {
    TALLY_QUORUM_NONE = 0,
    TALLY_QUORUM_HEADS = 1,
    TALLY_QUORUM_WEIGHT = 2
};
enum tally_trigger {
    TALLY_TRIGGER_EXPLICIT = 1,
    TALLY_TRIGGER_SCORE = 2
};
enum tally_share_of {
    TALLY_OF_ROLL = 1,    /* all members of the class in the electorate */
    TALLY_OF_ANSWERED = 2 /* those members of the class who answered this question */
};

/* How an option that a ballot does not rank compares with a ranked one. */
enum tally_unranked {
    TALLY_UNRANKED_LAST = 1, /* the ranked option is preferred */
    TALLY_UNRANKED_SKIP = 2  /* the two are not compared */
};
enum tally_tie {
    TALLY_TIE_SAID = 0,  /* nothing resolves a tie: the outcome is `tied` */
    TALLY_TIE_LISTED = 1 /* the option that is listed first wins */
};

struct tally_fraction {
    uint32_t numerator;   /* 0..denominator */
    uint32_t denominator; /* 1..LIMIT_FRACTION */
};

/* The parts of a policy that counting needs. */
struct tally_rule {
    enum tally_method method;
    uint32_t score_min;   /* score only */
    uint32_t score_max;   /* score only; above score_min, at most LIMIT_SCORE */
    enum tally_base base; /* the total of which support is a share; yesno and approval only */
    /* The share of support that is needed to pass. For yesno, score and approval; also for ranked
     * if `has_none`. */
    struct tally_fraction pass;
    enum tally_comparison comparison;
    uint32_t most; /* approval only: most options that a ballot may approve; 0: no limit */
    enum tally_unranked unranked; /* ranked only */
    bool has_none;                /* ranked only: "none of these" can be ranked, too */
    enum tally_tie tie;           /* questions with several options only */
    enum tally_quorum quorum;     /* whether the quorum counts voters or weight, or there is none */
    struct tally_fraction quorum_share; /* the quorum is met if at least this share has answered */
    bool has_veto;
    enum tally_trigger trigger;
    /* For TALLY_TRIGGER_SCORE: a score of at most this triggers a veto. It lies within
     * score_min..score_max. */
    uint32_t trigger_score;
    enum tally_share_of veto_share_of;
    /* Vetoes from at least this share reject the question; above 0. This share and the next are 0/0
     * if only conditions count the vetoes (condition.h). */
    struct tally_fraction veto_reject;
    /* Vetoes from at least this share, but less than `veto_reject`, send the proposal back for
     * revision. Above 0, and at most `veto_reject`. */
    struct tally_fraction veto_revise;
    bool has_experts;
    uint32_t expert_approvals;  /* fewest approvals needed from experts; at most LIMIT_MEMBERS */
    uint32_t expert_objections; /* most objections allowed from experts; at most LIMIT_MEMBERS */
};

static inline bool tally_has_veto_shares(const struct tally_rule *rule)
{
    return rule->veto_reject.denominator > 0 || rule->veto_revise.denominator > 0;
}

/* The totals of a question's roll, which is frozen when the poll opens. */
struct tally_roll {
    uint64_t heads;      /* number of members in the electorate */
    uint64_t weight;     /* their total weight */
    uint64_t veto_heads; /* members of the electorate in the veto's class */
    /* Experts in the question's domain on the roll, also outside the electorate. */
    uint64_t expert_heads;
    /* In a further call, the quorum and the base count the absent heads and weight only after they
     * were halved this often, rounded down. Only for a question that cannot close early. */
    uint32_t absent_halvings;
    /* Bit i: vetoes do not stop option i (closing/overrule.h). A question without options has the
     * bit 0. */
    uint32_t overruled;
};

#define TALLY_ABSENT_IGNORED 64u /* so many halvings leave nothing */

enum tally_choice {
    TALLY_NONE = 0,
    TALLY_ABSTAIN = 1,
    TALLY_NO = 2,
    TALLY_YES = 3,
    TALLY_SCORED = 4,
    TALLY_CHOSEN = 5 /* an answer to a question with several options (struct contest_answer) */
};
enum tally_review {
    TALLY_REVIEW_NONE = 0,
    TALLY_APPROVE = 1,
    TALLY_OBJECT = 2,
    TALLY_REVIEW_OPTIONS = 3 /* the reviews of single options are in struct contest_answer */
};

/* The answer of a voter to a question. With the choice NONE the voter did not answer the question.
 * There may still be a review, but no veto. */
struct tally_answer {
    enum tally_choice choice;
    uint32_t score; /* only for TALLY_SCORED; within the rule's range */
    /* The answer counts as a veto. The voter's class, the trigger and the justification were
     * checked when the ballot was accepted. */
    bool veto;
    enum tally_review review;
};

/* A voter on the roll. A voter outside the electorate (an expert) may only review. */
struct tally_voter {
    uint64_t weight; /* 1..LIMIT_WEIGHT */
    bool in_electorate;
    bool in_veto_class;
};

struct tally {
    uint64_t yes_heads, yes_weight;
    uint64_t no_heads, no_weight;
    uint64_t abstain_heads, abstain_weight;
    uint64_t scored_heads, scored_weight; /* scored answers; with options: all but abstentions */
    uint64_t score_sum;                   /* sum of score * weight */
    uint64_t veto_heads;                  /* number of vetoes */
    uint64_t veto_class_heads; /* members of the veto's class who answered, including abstentions */
    uint64_t approvals, objections;
};

enum tally_outcome {
    TALLY_PASSED = 1,
    TALLY_FAILED,
    TALLY_NO_QUORUM,
    TALLY_REJECTED_BY_VETO,
    TALLY_TO_REVISION,
    TALLY_EXPERTS_MISSING,
    TALLY_CANCELLED,
    TALLY_TIED,      /* seats depend on a tie that no declared rule resolves */
    TALLY_NOT_OPENED /* the trustees of a hidden poll did not make its key, or open it, in time */
};

/* Returns whether the outcome decides the question. Otherwise the next vote on it starts from
 * scratch. */
static inline bool tally_decides(enum tally_outcome outcome)
{
    return outcome != TALLY_NO_QUORUM && outcome != TALLY_CANCELLED && outcome != TALLY_TIED &&
           outcome != TALLY_NOT_OPENED;
}

/* The outcome and all figures behind it. All checks are evaluated, even if an earlier one has
 * decided. */
struct tally_verdict {
    enum tally_outcome outcome;
    uint64_t support, support_of; /* support / support_of is compared with rule->pass */
    bool support_passes;
    /* The voters who answered, and all who may vote: their weight if the quorum counts weight,
     * otherwise their number. */
    uint64_t quorum_have, quorum_of;
    bool quorum_met; /* true without a quorum rule */
    /* Vetoes, and the voters of which they are a share; both 0 without a veto rule. */
    uint64_t veto_have, veto_of;
    bool veto_rejects, veto_revises; /* at most one is true */
    uint64_t approvals, objections;
    bool experts_met; /* true without a rule for experts */
};

/* Add an answer, or remove one added before. The answer must fit the rule and the voter; the caller
 * refuses invalid answers earlier. */
void tally_add(struct tally *tally, const struct tally_rule *rule, const struct tally_voter *voter,
               const struct tally_answer *answer);
void tally_remove(struct tally *tally, const struct tally_rule *rule,
                  const struct tally_voter *voter, const struct tally_answer *answer);

/* Decides the outcome if the poll closed now. The first of these checks that applies decides:
 * quorum not met -> no_quorum; veto at or above reject -> rejected_by_veto; at or above revise ->
 * to_revision; support does not pass -> failed; experts not met -> experts_missing; otherwise
 * passed. The result is never CANCELLED.
 *
 * Support passes if its share reaches rule->pass by rule->comparison, and it is more than zero. For
 * yesno with a pass share of at least one half, yes must also outweigh no. So zero support and a
 * tie never pass, whatever the comparison. */
void tally_decide(const struct tally *tally, const struct tally_rule *rule,
                  const struct tally_roll *roll, struct tally_verdict *verdict);

/* The votes on a question in two parts: those cast directly, and those that the delegates of absent
 * voters carried. Only direct votes have vetoes and reviews. */
struct tally_parts {
    const struct tally *cast;
    const struct tally *carried; /* NULL: none */
    bool carried_in_quorum;      /* carried votes count for the quorum, too */
};

/* Decides like tally_decide, from direct and delegated votes together. */
void tally_decide_parts(const struct tally_parts *parts, const struct tally_rule *rule,
                        const struct tally_roll *roll, struct tally_verdict *verdict);

/* Sets only the figures for quorum, veto and experts, and whether each of them is met. For
 * questions with several options (contest.h). */
void tally_decide_gates(const struct tally_parts *parts, const struct tally_rule *rule,
                        const struct tally_roll *roll, struct tally_verdict *verdict);

/* Adds the answer of a delegate to the carried votes, for `heads` absent voters with this total
 * weight. */
void tally_carry(struct tally *carried, const struct tally_answer *answer, uint64_t heads,
                 uint64_t weight);

/* The totals of the voters who can still answer, if revotes are not allowed. A voter whose ballot
 * omitted this question can no longer answer it. */
struct tally_outstanding {
    uint64_t heads, weight; /* members of the electorate who have not answered this question */
    uint64_t veto_heads;    /* those of them in the veto's class */
    uint64_t expert_heads;  /* experts who have not reviewed this question */
};

/* Returns true if no further answers and reviews can change the outcome, where each outstanding
 * voter may also not answer at all. The result is exact: it is true if and only if every completion
 * has the current outcome. It needs only totals, because the extreme completions are the unanimous
 * ones. */
bool tally_settled(const struct tally *tally, const struct tally_rule *rule,
                   const struct tally_roll *roll, const struct tally_outstanding *outstanding);

/* Returns `present` plus the absent rest of `total`, which is halved `absent_halvings` times. */
uint64_t tally_counted_of(uint64_t total, uint64_t present, uint32_t absent_halvings);

/* Returns true if share/of >= fraction, or > for TALLY_GREATER. Cross-multiplies with 128 bits.
 * Returns false if `of` is 0. */
bool tally_share_reaches(uint64_t share, uint64_t of, struct tally_fraction fraction,
                         enum tally_comparison comparison);

/* Returns how many more answers the quorum of a verdict needs, or how much more weight if the rule
 * counts weight. */
uint64_t tally_quorum_missing(const struct tally_verdict *verdict, const struct tally_rule *rule);

/* Returns true if the rule is valid, by the ranges above. Otherwise sets `why` to a short English
 * sentence. Call it for policies from outside, because the other functions assert a valid rule. */
bool tally_rule_valid(const struct tally_rule *rule, const char **why);

/* Returns "passed", "failed", "no_quorum", "rejected_by_veto", "to_revision", "experts_missing",
 * "cancelled", "tied" or "not_opened". */
const char *tally_outcome_name(enum tally_outcome outcome);

/* The arithmetic that decided, for people. NUL-terminated. By outcome:
 *
 *   passed            "60/100 >= 60/100: yes"
 *   failed            "57/100 >= 60/100: no", "5/10 >= 1/2: no, a tie",
 *                     "0/4 >= 0/1: no, nothing in favour"
 *   no_quorum         "quorum 49/100 >= 1/2 of heads: no" (or "of weight"); if the quorum is met,
 *                     "too few ballots for a secret count"
 *   rejected_by_veto  "veto 8/10 >= 80/100 of class: yes" (or "of class who answered")
 *   to_revision       "veto 5/10 >= 50/100 of class: yes"
 *   experts_missing   "experts: 1 of 2 approvals, 0 objections of at most 0: no"
 *   cancelled         "cancelled"
 *   not_opened        "the trustees did not open the ballots"
 */
#define TALLY_TEXT_BYTES 160u
void tally_explain(const struct tally_verdict *verdict, const struct tally_rule *rule,
                   char text[TALLY_TEXT_BYTES]);

#endif
