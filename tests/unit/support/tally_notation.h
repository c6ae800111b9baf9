/* Polls with one question in a text notation, for tables of cases.
 *
 * Each voter is a word. Spaces separate the words. A word begins with the answer:
 *   y n a    yes, no, abstain
 *   0..1000  a score
 *   -        no ballot (yet)
 *   _        a ballot without this question
 *
 * It may continue with any of these marks:
 *   *N       weight N (default 1)
 *   c        in the veto class
 *   !        vetoes
 *   E        an expert of the question's domain
 *   o        outside the electorate
 *   + x      approves or objects as an expert
 *
 * "y*3 nc! _oE+" means: a yes of weight 3, a no with a veto, and an approval by an expert without a
 * vote.
 */
#ifndef TESTS_UNIT_SUPPORT_TALLY_NOTATION_H
#define TESTS_UNIT_SUPPORT_TALLY_NOTATION_H

#include "governance/tally/tally.h"

struct notation {
    struct tally_roll roll;
    struct tally tally;
    struct tally_outstanding outstanding; /* the voters without a ballot */
};

/* Reads a text. Aborts if it is malformed. */
void notation_read(const char *text, const struct tally_rule *rule, struct notation *notation);

#endif
