/* Describes the voting rule of a question in plain English. */
#ifndef AGENTS_RULE_WORDS_H
#define AGENTS_RULE_WORDS_H

#include <jansson.h>

#define RULE_WORDS_BYTES 1024u

/* Writes sentences such as "Passes if yes has more than 1/2 of all yes and no." `question` is an
 * item of `questions` in the answer of poll.get. */
void rule_words(const json_t *question, char text[RULE_WORDS_BYTES]);

/* Writes which answers the question takes, such as "yes, no or abstain". */
void rule_words_answers(const json_t *question, char text[RULE_WORDS_BYTES]);

#endif
