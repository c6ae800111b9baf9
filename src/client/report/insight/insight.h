/* Finds facts about how the votes of a poll came about, for `conclave insight POLL`, the report and
 * the web pages: members who answer alike, similar reasons, ballots that came before the text could
 * be read, answers that were changed to the leading one, and what a second round has changed.
 *
 * The facts are counts, and say nothing about intentions. Each comes with the number of questions
 * or words that it is based on, and with a command that shows its data. docs/reference/IMPORTS.md
 * describes the methods, and common/schema/answers/reports.c the object. Its arrays that can have
 * an item for each voter are long lists (client/answer/long_list.h). */
#ifndef REPORT_INSIGHT_INSIGHT_H
#define REPORT_INSIGHT_INSIGHT_H

#include "client/report/report.h"

struct votes;

/* Returns the facts about a poll, in the scope of the source. Compares the poll only with polls
 * that closed at `since_ms` or later. Fails as report_make does. */
struct answer insight_make(struct source *source, const char *poll, uint64_t since_ms) MUST_USE;

/* Adds the fields that compare the answers in several polls: `questions`, `pairs`, `majority` and
 * `independence`. `pairs` and `majority` consider only the first `members` members of `votes`. */
void insight_add_votes(struct answer insight, const struct votes *votes, size_t members);

/* Returns the facts as lines for a terminal. Long lines are not wrapped. */
const char *insight_text(struct answer insight, const char *zone) MUST_USE;

/* Returns the data behind the comparisons: the answers of up to INSIGHT_MEMBERS_MAX members to the
 * questions of the compared polls, and how often each answer was given (`all`, a long list). Fails
 * as report_make does. */
#define INSIGHT_MEMBERS_MAX 2u
struct answer insight_answers(struct source *source, const char *poll, uint64_t since_ms,
                              const char *const *members, size_t count) MUST_USE;

#endif
