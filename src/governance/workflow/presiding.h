/* Who may call an item, open its vote, or close a presided meeting (docs/reference/PROCEDURE.md).
 * Nothing here writes, so commands and queries share these rules. floor.h moves the items. */
#ifndef GOVERNANCE_PRESIDING_H
#define GOVERNANCE_PRESIDING_H

#include "governance/meeting/meeting_queue.h"
#include "governance/member/member.h"
#include "governance/run/workflow_run.h"

#define PRESIDERS_MAX 16u

/* The time that members at a meeting get to fit their amendments to an amended text. */
#define PRESIDING_REWRITE_MS (10u * 60u * 1000u)

/* Members who hold `preside` and are present, by number. */
struct presiders {
    uint32_t count;
    uint32_t members[PRESIDERS_MAX];
};

/* An occurrence of a meeting as it stands now. The slices point into the store. */
struct room {
    struct kv_transaction *transaction;
    uint64_t now_ms;
    struct sitting_id id;
    struct sitting sitting;
    struct meeting_need given;
    bool is_presided;         /* the file grants `preside` */
    bool takes_items;         /* it is presided and running, and its time was set before it began */
    uint64_t overtime_end_ms; /* if it has ended and its last item keeps the floor; otherwise 0 */
    bool by_members;          /* a vote or a petition has called it */
    struct workflow_run floor;      /* the item that has the floor; its number is 0 if none has */
    struct meeting_backlog backlog; /* empty unless it takes items */
    uint32_t due;                   /* the waiting item that comes next without a call, or 0 */
    uint64_t put_off_ms;            /* when the latest sitting began that was closed unfinished */
    struct presiders presiders;     /* only after room_find_presiders */
};

/* Sets `is_presided` to whether the file in force grants `preside`. */
enum conclave_code presiding_in_force(struct kv_transaction *transaction, bool *is_presided)
    MUST_USE;

/* Loads the current occurrence of a meeting, or an earlier one that has a record. */
enum conclave_code room_load(struct kv_transaction *transaction, const struct sitting_id *id,
                             uint64_t now_ms, struct room *room) MUST_USE;
enum conclave_code room_find_presiders(struct room *room) MUST_USE;

/* Loads the next sitting with business, in a scan of meeting_queue_sitting_key's prefix. It has the
 * notice with which it began. Returns NOT_FOUND at the end. */
enum conclave_code room_next(struct kv_transaction *transaction, struct scan *scan, uint64_t now_ms,
                             struct room *room) MUST_USE;

/* Returns whether the item on the floor can go on. */
static inline bool room_holds_floor(const struct room *room)
{
    return room->takes_items || room->overtime_end_ms != 0;
}

/* Returns whether an item has the floor and no poll yet. */
static inline bool room_is_debating(const struct room *room)
{
    return room->floor.number != 0 && room->floor.poll.size == 0;
}

/* Sets `notice_ms` to the longest notice that the unfinished items need. */
enum conclave_code room_needed_notice(const struct room *room, uint64_t *notice_ms) MUST_USE;

/* Finds those of the room's presiders whom the item does not name. */
enum conclave_code presiding_over(const struct room *room, uint32_t item, struct presiders *unnamed)
    MUST_USE;

/* Returns from when anybody present may open the vote on the item that has the floor. */
uint64_t presiding_anybody_ms(const struct workflow_run *run);

/* Sets `from_ms` to the time from which the vote on the item that has the floor can be opened. Sets
 * `awaited` to an amendment whose author has until then to rewrite it, or to 0. */
enum conclave_code presiding_vote_from(struct kv_transaction *transaction, uint32_t item,
                                       uint64_t *from_ms, uint32_t *awaited) MUST_USE;

/* Sets `obstacle` to why the member may not call a waiting item, or open the vote on the item that
 * has the floor, or else to REFUSAL_NONE. Checks only the member, and not the item's step. */
enum conclave_code presiding_check_item(const struct room *room, const struct member *member,
                                        uint32_t item, enum refusal_reason *obstacle) MUST_USE;

/* Likewise for extending a vote about the item that has the floor. */
enum conclave_code presiding_check_vote(const struct room *room, const struct member *member,
                                        uint32_t item, enum refusal_reason *obstacle) MUST_USE;

/* Likewise for closing a running meeting. Sets `item` to the item that must come first, or to 0. */
enum conclave_code presiding_check_close(const struct room *room, const struct member *member,
                                         uint32_t *item, enum refusal_reason *obstacle) MUST_USE;

#endif
