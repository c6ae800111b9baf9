/* Describes attached proposals: amendments, motions, rival texts and nominations. */
#ifndef WORDS_ATTACHED_H
#define WORDS_ATTACHED_H

#include "client/words/words.h"

/* Names the kind of an `attachment`, or of an item of `debate.takes`: "motion to postpone". */
const char *words_attached_kind(struct answer attaches);

/* Returns "amendment, attached to P-1", or "" if the proposal is not attached. */
const char *words_attachment(struct answer proposal);

/* Says what a proposal in a debate waits for: "the decision on P-2", or the turn of its own vote.
 * Returns "" if it waits for neither. */
const char *words_debate_awaits(struct answer proposal);

/* Returns whether these are the effects of an attached proposal. Its first effect then acts on the
 * main proposal. Any further effects run only when the amended or rival text is enacted. */
bool words_effects_attach(struct answer effects);

#endif
