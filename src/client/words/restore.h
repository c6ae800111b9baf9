/* Says what an outage or a restore from a backup has lost, and what that means for a poll. */
#ifndef WORDS_RESTORE_H
#define WORDS_RESTORE_H

#include "client/words/words.h"

/* Describes `lost_from` and `lost_until` of an object. Returns "" if it lacks one of them. */
const char *words_lost_period(struct answer object);

/* Returns a list of texts for a poll or a decision, which is empty unless it has `restored`. While
 * a sealed poll takes ballots, the warning about its key is in words_hidden_who instead. */
struct answer words_restored(struct answer poll);

/* Says what outages have done to a poll or a decision. Returns "" if it has lost no time. */
const char *words_outages(struct answer poll);

#endif
