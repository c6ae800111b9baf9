/* Examines the ballots of one poll in the order in which they were cast. Each function returns an
 * object with the facts that it found and the number of cases that it examined.
 * common/schema/answers/reports.c describes these objects. They belong to the poll's scope. */
#ifndef REPORT_INSIGHT_COURSE_H
#define REPORT_INSIGHT_COURSE_H

#include "client/report/insight/cast.h"

/* Finds reasons that are similar to the reason of an earlier voter. If a member gave the same
 * reason in several ballots, the time of the first one counts. */
struct answer course_reasons(const struct past_poll *poll, const struct cast *cast) MUST_USE;

/* Reading speeds. Most adults read 175 to 300 words of English non-fiction a minute (M. Brysbaert,
 * How many words do we read per minute?, Journal of Memory and Language 109, 2019). 200 ms a word
 * is the upper end of this range. The speed of models and services is an assumption. */
#define COURSE_PERSON_MS_PER_WORD 200u
#define COURSE_MODEL_MS_PER_WORD  1u

/* Finds ballots that were cast before the voter could have read the text of the proposal. Returns
 * a missing answer if a query failed. */
struct answer course_reading(struct source *source, const struct past_poll *poll) MUST_USE;

/* Finds ballots that changed an answer to the most frequent answer of the other members at that
 * time. Ignores changes before COURSE_OTHERS_MIN other members had answered. */
#define COURSE_OTHERS_MIN 3u
struct answer course_changes(const struct past_poll *poll, const struct cast *cast) MUST_USE;

/* Compares the blind answers to each question with the final ones, if the poll has ended after a
 * second round. Otherwise returns JSON null. */
struct answer course_rounds(const struct past_poll *poll) MUST_USE;

#endif
