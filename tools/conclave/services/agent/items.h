/* Turns a member's to-do list into the items for which an agent runs. They have kinds, times and
 * ids. Members choose ids, but an id has at most 64 bytes and no space. Other texts of members are
 * left out, because they could pass for orders in an agent's task. */
#ifndef CONCLAVE_AGENT_ITEMS_H
#define CONCLAVE_AGENT_ITEMS_H

#include "shell/frame/cli.h"

struct items_source {
    const char *member;
    bool is_read_only; /* the agent can settle nothing, so it has no duties */
    bool has_office;   /* without --office, the items that need it are left out */
    const char *polls; /* the pattern of --polls; NULL: all */
    const char *kinds; /* the list of --kinds; NULL: all */
    /* {PROPOSAL: {since, revision}, "poll/ID": {straw} once it takes ballots}. NULL: empty */
    json_t *cache;
    uint64_t cache_end_ms; /* when the cache expires */
};

/* Returns the first word of a comma-separated list that is no kind of to-do item, or NULL. */
const char *items_unknown_kind(struct scope *scope, const char *kinds);

/* Returns the list for ledger_plan. Lowers `wake_ms` to the beginning of the next meeting, which is
 * then a new item. The result is missing if a query fails, with the reason in cli_source. */
struct answer items_read(struct cli *cli, struct items_source *source, struct answer todo,
                         uint64_t now_ms, uint64_t *wake_ms) MUST_USE;

/* Returns the item of a list that has the same kind, id and subject. It may be missing. */
struct answer items_find(struct answer list, struct answer item);

/* Drops the proposal that an event has changed from the cache. */
void items_note_event(struct items_source *source, struct answer event);

/* Empties the cache. Call it if events have not been read for some time, and at the end. */
void items_forget(struct items_source *source);

/* Returns the items in a few words for a log: "vote lunch, review P-001". */
const char *items_summary(struct answer items);

/* Returns the task for the agent of `member`, in plain English. */
const char *items_task(struct answer items, const char *member, uint64_t time_limit_ms);

#endif
