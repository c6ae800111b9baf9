/* Describes the meeting for which a step waits, and the attendance of a meeting. */
#ifndef WORDS_MEETING_H
#define WORDS_MEETING_H

#include "client/words/words.h"

/* Names the meeting for which the step of a proposal waits: "the meeting on Tuesday, 12 January
 * 2027, 18:00 UTC". Returns "" if it waits for none. The text has no words of members. */
const char *words_awaited_meeting(struct answer step);

/* These describe an answer to meeting.sitting. The first returns "7 of 32 present". The second
 * returns a list with a text for each quorum: "no quorum yet: needs 7 present, has 5". */
const char *words_present(struct answer sitting);
struct answer words_meeting_quorums(struct answer sitting);

#endif
