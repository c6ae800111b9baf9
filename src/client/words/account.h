/* The account of a decision: everything that people are told about one question of a poll.
 *
 * Every front end takes its sentences from here, so that they cannot disagree. A full rendering has
 * account_title, account_lines, account_remarks and the text. A list may show less, but at least
 * account_title with account_summary:
 *
 *     Raise the dues to 150 euros (as amended)
 *     adopted, 3 to 2
 *
 * The texts contain what members wrote, unless the names are WORDS_IDS. The caller escapes them. */
#ifndef WORDS_ACCOUNT_H
#define WORDS_ACCOUNT_H

#include "client/answer/source.h"
#include "client/words/question.h"

struct account {
    struct answer poll; /* an answer of poll.get, or a decision */
    struct words_question question;
    struct answer proposal; /* the revision that was voted on; missing if it was not read */
    /* For mails and chats. Whoever knows a member's weight or proxy, or who has the veto, could
     * otherwise tell from the figures how that member voted. */
    bool is_discreet;
};

enum account_depth {
    ACCOUNT_TITLE, /* enough for the title and the summary. Most decisions then need no query */
    ACCOUNT_LINES, /* everything but the text */
    ACCOUNT_TEXT
};

/* Returns the account of a question of `poll`, without its proposal. */
struct account account_of(struct answer poll, struct answer tally, enum words_names names);
struct account account_of_decision(struct answer decision, enum words_names names);

/* Reads the proposal as far as `depth` needs it. Returns false if the query fails, which is not
 * reported. The title then names the revision instead. An archived text is no failure. */
bool account_read(struct account *account, struct source *source, enum account_depth depth);

/* --- The title --- */

/* Returns what must stand beside the title of a proposal, a poll or a to-do item: "as amended",
 * "about Nora Sample", "amendment to “Dues”" or "straw poll". Returns "" for most. */
const char *account_notes_of(struct answer object);

/* Like account_notes_of, for the question. */
const char *account_notes(const struct account *account);

/* Returns the title of the question with these notes. */
const char *account_title(const struct account *account);

/* Says who wrote an imported proposal and when, or when an imported poll or decision was decided,
 * as the importer's claim. Returns "" for others. The names are a member's text. */
const char *account_origin(struct answer record);

/* --- The result of a poll that has ended --- */

/* Returns the result in a few words: "adopted, 31 to 8", "chosen: Ada and Bob". */
const char *account_summary(const struct account *account);

/* Returns a list with the names of the options that won or were seated. */
struct answer account_chosen(const struct account *account);

/* Returns "passed", or which options won, or why nothing was decided. */
const char *account_outcome(const struct account *account);

/* Returns a list with the figures from which the outcome follows: the votes, the turnout, and each
 * condition of the rule. They include proxies and weights. */
struct answer account_figures(const struct account *account);

/* Returns a list with all that was unusual, such as an early close, an outage or hidden ballots.
 * It is the same for all questions of a poll. */
struct answer account_remarks(const struct account *account);

/* Returns when the decision came into force, or 0 if it has not, or if that is not known. */
uint64_t account_since_ms(const struct account *account);

/* Says whether the decision binds, and since when. Returns "" if it has not passed, and for an
 * amendment or a motion, which only acts on its main proposal. */
const char *account_force(const struct account *account);

/* Returns a list with the outcome, the figures and the force. */
struct answer account_lines(const struct account *account);

/* Returns whether the text of the proposal was adopted. It was not while a further step can stop
 * it. */
bool account_adopts_text(const struct account *account);

/* Returns the whole text that was voted on, in Markdown, or "" if there is none. Needs
 * ACCOUNT_TEXT. */
const char *account_text(const struct account *account);

/* Returns the words that introduce it: "the adopted text, as amended". */
const char *account_text_heading(const struct account *account);

#endif
