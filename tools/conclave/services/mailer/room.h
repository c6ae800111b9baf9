/* Finds the news that happens in a meeting. For members who have chosen summaries, all of it waits
 * in one letter, until the meeting has no business left (letters.h). */
#ifndef MAILER_ROOM_H
#define MAILER_ROOM_H

#include "services/mailer/mailer.h"

/* Returns the occurrence as {meeting, at} whose business has this `poll` or `proposal`, if that
 * came up shortly before `time_ms`. It is missing otherwise, and if the cluster does not answer. So
 * the result of a vote that stays open for days is no news of the room. */
struct answer room_find(struct mailer *mailer, struct scope *scope, const char *field,
                        const char *id, uint64_t time_ms);

/* Returns whether a to-do item is a vote or a debate that will end in the room. Asks the cluster
 * once for all members. */
bool room_has_todo(struct mailer *mailer, struct answer item);

/* Returns when the summary of an occurrence is due, unless more news follows. */
uint64_t room_summary_ms(struct mailer *mailer, struct answer room);

#endif
