/* Decides when `conclave agent` runs its command, and for which items. Pure functions of the to-do
 * list, of the earlier runs, and of the time.
 *
 * An item is due if it is new. It is due again after a pause if its run has failed, or if it is a
 * duty and still on the list. An item is forgotten when it leaves the list, so it is new if it
 * comes back. News joins the runs of other items.
 *
 * The budget limits the runs in any period of its length. Other members can cause items at will, so
 * a part of it is reserved: runs for talk alone get half of the budget, and all runs without a vote
 * three quarters. A retry counts one rank lower, unless its deadline is near. */
#ifndef CONCLAVE_AGENT_LEDGER_H
#define CONCLAVE_AGENT_LEDGER_H

#include "client/answer/answer.h"

/* What a run is for. A run has the highest rank of its items. The values are stored. */
enum ledger_rank {
    LEDGER_TALK,     /* straw polls, comments, tasks, notices, and all else */
    LEDGER_PROPOSAL, /* a step of a proposal waits for the member */
    LEDGER_VOTE
};

enum ledger_outcome {
    LEDGER_DONE,    /* only duties that still wait are due again */
    LEDGER_FAILED,  /* all are due again after a pause, if they have attempts left */
    LEDGER_STOPPED, /* the user ended the run, which does not count as an attempt */
    /* The cluster did not answer during the run, which does not count as an attempt either. The
     * items are due again at once, or after a pause if the run before had an outage too. */
    LEDGER_OUTAGE
};

struct ledger_rules {
    uint64_t runs, period_ms; /* the budget */
    uint64_t attempts; /* the most runs for one item, which LEDGER_DONE ends too; 0: no limit */
    uint64_t retry_ms; /* the pause after the first failure; it doubles with each further one */
    bool is_lean;      /* news never starts a run, and a run has few items besides votes and news */
};

/* The ledger is a JSON object, which is stored as it is. An empty one is valid:
 *
 *     {count: the number of runs so far,
 *      runs: [[start, rank]] in the present period, the oldest first,
 *      outages: how many of the latest runs in a row had one,
 *      items: {KEY: {attempts, ended: the time of its last run's end, pause,
 *                    done: how many runs ended with LEDGER_DONE, or false, was_news}},
 *      alerts, straw_alert: see alert.h,
 *      running: {run: its number, started, items}, from ledger_begin to ledger_end}
 *
 * If memory runs out, the functions mark the ledger's scope as failed. */

struct ledger_plan {
    bool has_changed; /* the ledger must be stored again */
    /* The items for a run, each with the added field `attempt`, from 1. Empty: nothing is due. */
    struct answer items;
    enum ledger_rank rank;
    bool is_allowed;     /* items are due, and the budget allows a run now */
    uint64_t resumes_ms; /* if the budget allows no run: when it will */
    bool is_reserved;    /* runs are left, but they are reserved for a higher rank */
    uint64_t wake_ms;    /* when to plan again if no run starts; UINT64_MAX: never */
};

/* Returns the identity of an item, which omits `demand`, and `due` except for meetings. */
const char *ledger_key(struct answer item);
enum ledger_rank ledger_rank_of(struct answer item);

/* Plans with the to-do list, {items, more}. An item is {kind, id, on, since, due, demand}, and may
 * have `revision`, `straw` and `begun`. `demand` is news, chance, duty or owner. */
struct ledger_plan ledger_plan(struct answer ledger, const struct ledger_rules *rules,
                               struct answer list, uint64_t now_ms);

/* Charges a run for the planned items to the budget, and counts their attempt. If the process
 * crashes before ledger_end, they are due again at once. */
void ledger_begin(struct answer ledger, const struct ledger_plan *plan, uint64_t now_ms);
void ledger_end(struct answer ledger, const struct ledger_rules *rules, enum ledger_outcome outcome,
                uint64_t now_ms);

#endif
