/* Finds facts about how the votes of a poll came about, for `conclave insight POLL`, the report and
 * the web pages: members who answer alike, similar reasons, ballots that came before the text could
 * be read, and answers that were changed to the leading one.
 *
 * The facts are counts, and say nothing about intentions. Each comes with the number of questions
 * or words that it is based on, and with a command that shows its data. docs/guides/INSIGHT.md
 * describes the object and the methods. */
#ifndef REPORT_INSIGHT_INSIGHT_H
#define REPORT_INSIGHT_INSIGHT_H

#include "client/report/report.h"

struct votes;

/* Returns the facts about a poll as a JSON object, or NULL if a query failed or there is no
 * memory. */
json_t *insight_make(const struct report_source *source, const char *poll) MUST_USE;

/* Does the same as insight_make, but compares the poll only with polls that closed at `since_ms` or
 * later. */
json_t *insight_make_since(const struct report_source *source, const char *poll, uint64_t since_ms)
    MUST_USE;

/* Adds the fields that compare the answers in several polls: `questions`, `pairs`, `majority` and
 * `independence`. `pairs` and `majority` consider only the first `members` members of `votes`.
 * Returns false if memory runs out. */
bool insight_add_votes(json_t *insight, const struct votes *votes, size_t members) MUST_USE;

/* Appends the facts as text for a terminal. */
void insight_write_text(const json_t *insight, const char *zone, struct buffer *buffer);

/* Returns the data behind the comparisons: the answers of up to INSIGHT_MEMBERS_MAX members to the
 * questions of the compared polls, and how often each answer was given. Returns NULL if a query
 * failed or there is no memory. */
#define INSIGHT_MEMBERS_MAX 2u
json_t *insight_answers(const struct report_source *source, const char *poll, uint64_t since_ms,
                        const char *const *members, size_t count) MUST_USE;

#endif
