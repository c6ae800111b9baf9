/* Describes the rule of a question, or a policy, in sentences. docs/reference/SEMANTICS.md defines
 * the rules, and formula.h has their short form. A `policy` is a policy map. */
#ifndef WORDS_RULE_H
#define WORDS_RULE_H

#include "client/words/question.h"

/* Returns a list with one or two sentences for each topic of the rule, such as support, quorum and
 * veto. Leaves out the defaults, for example that a vote can be changed. */
struct answer words_rule(struct words_question question);

/* Returns the sentences of words_rule as one text. */
const char *words_rule_text(struct words_question question);

/* Returns the list of words_rule for a policy that belongs to no question. */
struct answer words_policy(struct answer policy, enum words_names names);

/* Returns an object that has the sentences for all topics of a policy, by the topics' names. */
struct answer words_policy_topics(struct answer policy);

/* Returns the warning for a voter whose answer is a veto: a low score by a member of the veto
 * class, or an explicit veto. Returns "" if the policy has no veto. */
const char *words_veto_warning(struct answer policy);

/* Returns the label of the threshold in a chart: "more than half needed". Returns "" if the method
 * has no such threshold. */
const char *words_needed(struct answer policy);

/* Says which answers a question accepts, as members type them: "yes, no or abstain". */
const char *words_answers(struct answer question);

#endif
