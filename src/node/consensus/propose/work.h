/* Estimates how much work an entry is for the state machine.
 *
 * A node applies an entry in one go, and answers nobody meanwhile. The size of a command shows
 * little about its work: a few bytes that open a poll copy all its policies and freeze a roll of
 * all members, and a changed member is recorded in the roll of every open poll. So the leader
 * limits the estimated time of an entry, and the number of long entries in progress.
 */
#ifndef CONSENSUS_WORK_H
#define CONSENSUS_WORK_H

#include "common/base/slice.h"
#include "governance/machine.h"

/* Maximum number of unapplied entries that take longer than half of LIMIT_ENTRY_WORK_US. Their
 * writes must fit the space that is left on a disk when it counts as full (disk_space.h). */
#define WORK_LONG_ENTRIES 4u

#define WORK_CLOSES_MAX 50u /* most polls that one entry may close */

enum work_kind {
    WORK_SMALL,
    WORK_OPENS,    /* poll.open */
    WORK_MOVES,    /* may begin the next step of a track, which may open a poll */
    WORK_PROPOSES, /* likewise, and under a constitution may try out its effects */
    WORK_CLOSES,   /* poll.close, poll.cancel */
    WORK_ENTERS,   /* adds a key, perhaps the first of a member on the rolls of open polls */
    WORK_SIGNER,   /* finds which of its author's keys has signed it */
    WORK_MEMBER,   /* changes a member */
    WORK_ATTENDS,  /* changes who is present in open polls */
    WORK_GROUP,    /* changes the members that it names */
    WORK_EMPTIES,  /* removes all holders of a group */
    WORK_CEREMONY, /* verifies a trustee's step towards a poll's key, or its share */
    WORK_RESULT,   /* verifies the result of a secret poll, which may decide the poll */
    WORK_CALLS     /* reads up to some hundred meetings, delegations or groups */
};

/* Classifies a command by its kind. */
enum work_kind work_kind(struct slice kind);

/* Likewise, and also reads the body of `command` if its work depends on that. */
enum work_kind work_of(struct slice kind, struct slice command);

/* Return the longest time that the handler of one timer takes (it may open a poll), and the number
 * of timers that one entry may run. */
uint32_t work_timer_us(const struct machine_times *times);
uint32_t work_timers_most(const struct machine_times *times);

/* Return the longest time that closing one poll takes (it may read all ballots, and count missed
 * votes), and the number of polls that one entry may close. */
uint32_t work_close_us(const struct machine_times *times);
uint32_t work_closes_most(const struct machine_times *times);

/* Returns the longest time that a command of this size takes, given the numbers of members and open
 * polls. */
uint32_t work_us(enum work_kind kind, size_t bytes, const struct machine_times *times);

#endif
