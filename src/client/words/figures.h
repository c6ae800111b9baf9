/* Explains the numbers of a tally, such as "16 of 18 in favour, 10 needed", to people who do not
 * know its policy. */
#ifndef WORDS_FIGURES_H
#define WORDS_FIGURES_H

#include "client/words/question.h"

/* These return "2 of 8 voted" and "2 of 8 voted (25 %)". */
const char *words_voted(struct scope *scope, uint64_t voted, uint64_t roll);
const char *words_voted_share(struct scope *scope, uint64_t voted, uint64_t roll);

/* Returns how many members voted, and whether they meet the quorum. */
const char *words_turnout(struct answer tally);

/* Counts each member of the electorate once: as one who answered, abstained, was represented, or
 * did not vote. Returns "" if nobody abstained or was represented, because words_turnout then says
 * it all. A discreet text does not let readers work out whether the delegates abstained. */
const char *words_electorate(struct answer tally, bool is_discreet);

/* Returns the votes for "none of these" with its name, or "" if there are none to show. */
const char *words_none_votes(struct words_question question);

/* Returns how much support a question without options has, and how much it needs. */
const char *words_support(struct answer tally);

/* These return "" if the rule has no veto, or needs no experts, or the ballots are hidden. */
const char *words_vetoes(struct answer tally);
const char *words_experts(struct answer tally);

/* Returns the figures of the options: "apple 5, banana 4 of 8, 5 needed". Returns "" if nobody
 * voted, or if a ranking has only one place. */
const char *words_figures(struct words_question question);

/* Returns the quota of a single transferable vote, or "" if no vote was valid. */
const char *words_quota(struct answer tally);

/* Returns a list with the whole calculation: the turnout first, then each condition of the rule,
 * and for a question with options its result and its figures. */
struct answer words_arithmetic(struct words_question question);

#endif
