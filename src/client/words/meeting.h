/* Describes the meeting for which a step waits, and the attendance of a meeting. */
#ifndef WORDS_MEETING_H
#define WORDS_MEETING_H

#include "client/words/words.h"

/* Names the meeting for which the step of a proposal waits: "the meeting on Tuesday, 12 January
 * 2027, 18:00 UTC". Returns "" if it waits for none. The text contains nothing that a member wrote.
 */
const char *words_awaited_meeting(struct answer step);

/* Returns "7 of 32 present". `sitting` is an answer to meeting.sitting. */
const char *words_present(struct answer sitting);

/* Returns a text for each quorum: "there is no quorum: needs 7 members present, has 5". */
struct answer words_meeting_quorums(struct answer sitting);

/* Returns "a meeting of the group board". `group` is "" or `members` for all members. */
const char *words_meeting_of(struct scope *scope, const char *group);

/* Says that a poll ends, or has ended, once all who are present have voted. Otherwise returns "".
 */
const char *words_room_vote(struct answer poll);

/* Returns a list of sentences about the keys `room` and `leavers_read` of a file. */
struct answer words_file_rules(struct answer file);

/* Says that a waiting item of a sitting takes candidates in the room. Otherwise returns "". */
const char *words_nominations_stay(struct answer waiting);

#endif
