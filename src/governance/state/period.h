/* A period is a time in which members can act: a vote, a discussion, a review or a public wait.
 * This is the one rule by which a period gets back the time that an outage took from it
 * (docs/reference/SEMANTICS.md, "Outages"). cluster/pulse.h finds the periods that were running.
 *
 * The end of a period is stored by its owner, such as the poll. The record PERIOD only remembers
 * what outages have done to it, and most periods have none. */
#ifndef GOVERNANCE_PERIOD_H
#define GOVERNANCE_PERIOD_H

#include "governance/state/query.h"

#define GAP_LEAST_MS UINT64_C(30000) /* a shorter gap takes nothing from any period */
#define GAP_PART     10u             /* nor does a gap below this part of the time that was left */

/* The most time that members get to learn that the cluster is back. */
#define PERIOD_NOTICE_MS (UINT64_C(24) * 3600 * 1000)

/* The log time between an entry and the previous one, in which the cluster took no commands. */
struct gap {
    uint64_t from_ms, until_ms;
    /* The cluster took commands, but all gateways were down. Such a gap spans entries, and may be
     * applied several times while it grows. */
    bool of_gateways;
    uint64_t gateways_down_ms; /* in any other gap: since when they are down as well; 0: not */
    /* There was no outage. Instead, cluster.time has set log time back, and it is now `until_ms`.
     * Time that periods got after that came from a wrong clock, and is taken away again. */
    bool is_correction;
};

/* The numbers are stored. */
enum period_kind {
    PERIOD_VOTE = 1,   /* of a poll, in each round */
    PERIOD_VOTE_LEAST, /* of a poll: until it may close early, or must have its first key */
    PERIOD_COUNT,      /* of a hidden poll, in each phase in which it waits for its trustees */
    PERIOD_STEP,       /* of a proposal, in each step of its history */
    PERIOD_STEP_LEAST, /* likewise, until the step may end */
    PERIOD_RECOVERY,   /* of a member, for each entry in which a wait began */
    PERIOD_DEPARTURE,  /* likewise */
    PERIOD_NOTICE      /* no period: the outage of which the notice with this number tells */
};

struct period {
    enum period_kind kind;
    uint32_t number;    /* of the poll, proposal or member */
    uint64_t instance;  /* tells the periods of one kind and number apart */
    uint64_t notice_ms; /* PERIOD_NOTICE_MS, or less if the members are waiting in a room */
    bool stays;         /* before STATE_VERSION_8: it records the outage, but keeps its end */
    /* Its start, or else the length that it had at its start. The other one is 0. */
    uint64_t since_ms, length_ms;
    bool must_follow; /* an outage of the gateways has moved a period that lies within this one */
};

/* What outages have done to a period. */
struct period_record {
    uint32_t outages;
    uint32_t moves;     /* how often its end has changed */
    uint64_t lost_ms;   /* at most so much of its time fell into outages */
    uint64_t added_ms;  /* how much later it ends */
    uint64_t beyond_ms; /* how much more time it got than it had left */
    uint64_t moved_ms;  /* when its end last changed */
    uint64_t index;     /* the log entry that last changed this record */
    /* From STATE_VERSION_8 on, for outages of the gateways: */
    uint64_t gateways_ms; /* their part of `added_ms` */
    uint64_t counted_ms;  /* they are made up for until this time */
};

/* Returns whether the gap is a material part of a period that ends at `end_ms`, or of an earlier
 * one. So a caller can stop at the first deadline for which this is false. */
bool gap_reaches(const struct gap *gap, uint64_t end_ms);

/* Applies the gap to a period that ends at `end_ms`. Sets `end_ms` to the new end, which the caller
 * must store. Sets `is_hit` if the record has changed, and otherwise leaves it as it is. */
enum conclave_code period_follow(struct machine_context *context, const struct gap *gap,
                                 const struct period *period, uint64_t *end_ms, bool *is_hit)
    MUST_USE;

/* Loads the record, or zeros. */
enum conclave_code period_load(struct kv_transaction *transaction, const struct period *period,
                               struct period_record *record) MUST_USE;
enum conclave_code period_save(struct machine_context *context, const struct period *period,
                               const struct period_record *record) MUST_USE;

/* Writes the pair `outages`, if the record has any. */
void period_write(struct buffer *buffer, const struct period_record *record);

#endif
