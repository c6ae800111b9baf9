/* Reads the data of a report from the cluster, and counts what happened in its period and in the
 * previous one. */
#ifndef REPORT_FACTS_H
#define REPORT_FACTS_H

#include <conclave/limits.h>

#include "client/report/facts/people.h"
#include "client/report/report.h"

#define PARTS_MAX 32u

/* Counts of what happened in one period. Imported minutes count only in `imported`. */
struct counts {
    uint64_t since_ms;
    uint64_t until_ms;
    bool exists;         /* the cluster existed in the period */
    bool has_all_events; /* false: some events of the period were not stored */
    struct people people;
    struct people silent;      /* those on a roll who did nothing; only their `of` is set */
    struct names *ended_polls; /* those known to have ended in the period, and not to be imported */
    /* Set of "POLL/MEMBER" for the ballots in polls still open at the period's end. */
    struct names *open_ballots;
    struct answer finished; /* maps the number of each finished task to its owner */
    uint64_t decisions;
    uint64_t passed;
    uint64_t imported;  /* decisions from imported minutes */
    uint64_t straw;     /* questions of straw polls, which are no decisions */
    uint64_t cancelled; /* polls that were cancelled */
    uint64_t voted;     /* members with a ballot, in all polls that closed */
    uint64_t of;        /* members who could vote, in all polls that closed */
    uint64_t ballots;   /* ballots in the polls that closed, except archived and hidden ones */
    uint64_t archived;  /* ballots whose reasons are in an archive file that cannot be read */
    uint64_t reasons;   /* how many of `ballots` have a reason */
    uint64_t proposals;
    uint64_t comments;
    uint64_t tasks_added;
    struct buffer durations; /* array of uint64_t: ms from submission to decision */
    /* The activity in each part of the period; see `zone` in struct report_period. */
    struct counts_part {
        uint64_t since_ms;
        uint64_t ballots;
        uint64_t comments;
        uint64_t proposals;
        uint64_t decisions;
    } parts[PARTS_MAX];
    size_t part_count;
};

enum {
    PERIOD_NOW,
    PERIOD_BEFORE,
    PERIODS
};

struct facts {
    struct source *source;
    struct scope *scope; /* owns the facts */
    const struct report_period *period;
    struct answer cluster;   /* the answer to cluster.get */
    uint64_t index;          /* log index of the last entry */
    uint64_t now_ms;         /* see struct report_period */
    struct answer decisions; /* a long list of at least those of the two periods, oldest first */
    struct shelf decided;    /* the decisions of each poll, by its id */
    /* By id, the polls that are open, or that had ballots, proposals or their end in the two
     * periods. */
    struct shelf polls;
    /* By id, the proposals that are underway, or were submitted or decided in the two periods. */
    struct shelf proposals;
    struct answer tasks; /* a long list of the unfinished tasks, by deadline */
    struct counts periods[PERIODS];
    struct answer enacted; /* a long list of the events `proposal.enacted` of the reported period */
    struct answer done;    /* likewise of the events `task.changed` with the status `done` */
    /* What the events of the reported period say about acts (process/process.h). */
    struct {
        struct spill *indexes;   /* uint64_t: the log entries that may have acts, in order */
        struct shelf events;     /* by acts_event_key */
        struct answer transfers; /* maps "PROPOSAL/MEMBER" to the entry that took it from them */
        struct shelf accepted; /* by log index, the events of the proposals that it has accepted */
        struct shelf granted;  /* by log index, the events of completed recoveries and departures */
        bool has_repairs;      /* there is an event for each repair of the cluster */
        uint64_t first_notice; /* 0: there is none */
        uint64_t last_notice;
    } traces;
};

/* Reads all data except ballots. Returns false after an error. The caller must call facts_close in
 * any case. */
bool facts_open(struct facts *facts, struct source *source, struct scope *scope,
                const struct report_period *period) MUST_USE;
void facts_close(struct facts *facts);

/* Return a copy of a poll or a proposal in `scope`, or a missing answer. */
struct answer facts_poll(const struct facts *facts, const char *id, struct scope *scope);
struct answer facts_proposal(const struct facts *facts, const char *id, struct scope *scope);

/* Adds an earlier proposal to `proposals`, unless it is there already or `id` is empty. Returns
 * false if the query failed. */
bool facts_load_proposal(const struct facts *facts, const char *id) MUST_USE;

/* Returns whether the poll holds imported minutes. */
bool facts_is_imported(struct answer poll);

/* Returns whether a decision is on an attached proposal, such as a motion to close a debate. */
bool facts_is_procedure(const struct facts *facts, struct answer decision);

/* Returns whether the poll ended in this period. */
bool counts_has_end_of(const struct counts *counts, struct answer poll);

/* --- counts.c --- */

void counts_open(struct counts *counts, struct scope *scope, const char *zone, uint64_t since_ms,
                 uint64_t until_ms);
void counts_close(struct counts *counts);
bool counts_has(const struct counts *counts, uint64_t time_ms);

/* Count an event `ballot.in`, another event, a decision, a new proposal, or the end of a poll. Its
 * time must be in the period. */
void counts_add_ballot(struct counts *counts, const struct facts *facts,
                       const msgpack_object *event, struct scope *scope);
void counts_add_event(struct counts *counts, struct answer event);
void counts_add_decision(struct counts *counts, const struct facts *facts, struct answer decision);
void counts_add_proposal(struct counts *counts, const struct facts *facts, struct answer proposal);
void counts_add_poll(struct counts *counts, struct answer poll);

/* Counts the finished tasks of each person. Call this after the last event. */
void counts_add_tasks(struct counts *counts);

/* Returns whether memory ran out during counting. */
bool counts_failed(const struct counts *counts);

#endif
