/* Decides what a member is told now, and when to look again. A pure function of the member's to-do
 * list, of what the member was told before, and of the time. Uses the time zone of
 * hours_use_zone.
 *
 * The member is told of each item once when it is new, and again a day and an hour before its
 * deadline. Quiet hours delay this, except for items that end before the quiet hours do. With a
 * daily digest, the member gets the whole list once a day, and at other times only new items that
 * end before the next digest. Meetings never wait for a digest, and are new again after a change.
 */
#ifndef NOTIFY_PLAN_H
#define NOTIFY_PLAN_H

#include "client/answer/answer.h"
#include "services/notify/recipient.h"

/* The items that a member was notified of. `items` maps "KIND ON ID" to the array [since, time of
 * the last notification]. A meeting has [beginning, that time, since, notifications in a row]. */
struct plan_told {
    json_t *items;
    uint64_t digest_ms; /* time of the last digest; 0: none yet */
};

struct plan {
    /* What to send now in one message: copies of items, each with the field `change`: "new",
     * "reminder", or "waits" in a digest. Empty: nothing. */
    json_t *items;
    struct plan_told told; /* the new record of notified items, including `items` */
    uint64_t wake_ms;      /* when to plan again, even if nothing happens; UINT64_MAX: never */
};

/* Plans with `answer`, the answer to the query `todo`. Returns false if there is no memory. The
 * caller frees the plan by plan_close in any case. */
bool plan_make(const struct recipient *recipient, struct answer answer,
               const struct plan_told *told, uint64_t now_ms, struct plan *plan) MUST_USE;
void plan_close(struct plan *plan);

/* Returns the time that tells an item from an earlier one about the same thing. For a meeting it is
 * the beginning, so each occurrence counts as a new item, and so does a meeting that was moved. */
uint64_t plan_since_ms(struct answer item);

#endif
