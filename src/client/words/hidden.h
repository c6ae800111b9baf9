/* Describes sealed and secret polls (docs/guides/HIDDEN_VOTES.md).
 *
 * `poll` is an answer of poll.get or an item of poll.list. For an ordinary poll, the functions
 * return "" or an empty list. */
#ifndef WORDS_HIDDEN_H
#define WORDS_HIDDEN_H

#include "client/words/question.h"

/* Returns "sealed", "sealed, with one revision" or "secret", for a poll or a decision. */
const char *words_hidden_kind(struct answer poll);

/* Returns whole sentences that tell a voter who could learn the answer, and when. Every front end
 * shows them before the member votes. Returns "" once voting is over. Only poll.get has the
 * questions, which show whether a secret poll publishes rankings. */
const char *words_hidden_who(struct answer poll);

/* Returns a sentence that says why a poll is public, although its rules ask for secrecy if
 * possible. Returns "" for any other poll. Needs an answer of poll.get. */
const char *words_not_yet_secret(struct answer poll);

/* Returns a list that says what the poll is doing, which trustees it waits for, and until when.
 * Once the poll has ended, the list only has the number of void ballots. */
struct answer words_hidden_progress(struct answer poll);

/* Returns a list that counts the void ballots and the invalid rankings of a decision. */
struct answer words_hidden_faults(struct answer decision);

/* Returns the outcome of a decision's first round with its figures, or "" if it had one round. */
const char *words_hidden_first(struct answer decision, enum words_names names);

/* Returns a list with both, and with how many voters changed their answer. */
struct answer words_hidden_decision(struct answer decision, enum words_names names);

/* Says why a tally has no figures: its ballots are still hidden, or were never opened. Returns ""
 * for a tally with figures. */
const char *words_uncounted(struct answer tally);

#endif
