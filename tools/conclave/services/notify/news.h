/* Finds what to announce in a chat: polls that have opened, their results, and notices.
 *
 * Each chat has its own place in the cluster's events, so the log is its queue. A chat gets 20
 * messages in a row, and then one every 3 minutes. The message that reaches this limit names only
 * the newest items and counts all others, so a flood leaves no backlog. */
#ifndef NOTIFY_NEWS_H
#define NOTIFY_NEWS_H

#include "shell/frame/cli.h"

#define NEWS_ITEMS_MAX 4u /* the most items in a message */

struct news {
    /* The items of the next message, the oldest first: {kind, id}. The kind is "poll", "result",
     * "notice", or "more", whose id is the number of items that are left out. */
    struct answer items;
    struct answer told; /* the record to store with that message, for the next call */
    uint64_t wake_ms;   /* when more may be announced without a new event; UINT64_MAX: never */
};

/* Returns whether an event is announced. */
bool news_is_event(struct answer event);

/* Finds the news after `told`, in its scope. If `told` is empty or from another cluster, the news
 * are the polls that are open now. Returns the code of a failed query, without reporting it. */
enum conclave_code news_find(struct cli *cli, const char *cluster, struct answer told,
                             uint64_t now_ms, struct news *news) MUST_USE;

#endif
