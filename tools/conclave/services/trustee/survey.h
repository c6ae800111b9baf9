/* Asks every node for its newest checkpoint, to find a fork before a trustee helps to open a poll.
 * Routine surveys advance the trust anchor, and notice if the followed node holds entries back.
 *
 * Each node is asked on a thread of its own, so that a silent one delays neither the others nor the
 * trustee's other polls. A refused connection ends the question at once, and silence after 10 s. An
 * answer counts only if its checkpoint is final, so one lying node cannot stop a trustee here.
 *
 * A log that is in doubt (trust.h) is put to the configured endpoints. It is backed if it contains
 * the checkpoints of most of those that have a say, or if none has. Otherwise the trustee forgets
 * it, and tries the next endpoint's. */
#ifndef CONCLAVE_TRUSTEE_SURVEY_H
#define CONCLAVE_TRUSTEE_SURVEY_H

#include <pthread.h>
#include <stdatomic.h>

#include "services/trustee/follower.h"

struct survey_question {
    struct conclave_client *client;
    const char *endpoint;
    bool is_configured; /* the operator has named the endpoint, and not only the log */
    pthread_t thread;
    atomic_bool ended, cancelled;
    uint64_t leaves;      /* size of the replay when the survey began */
    struct buffer answer; /* to record.checkpoint; empty: none */
    /* If that checkpoint is larger, the answer to record.proof from `leaves` to it. Owned by
     * `client`; empty: none. */
    struct conclave_bytes proof;
};

/* A survey of zeros is valid, and does not run. */
struct survey {
    struct survey_question questions[TRUST_ENDPOINTS];
    size_t count;          /* 0: no survey runs */
    uint64_t begun_leaves; /* size of the replay when the running survey began */
    /* The same for the last survey that found no fork. Every node was asked after the log had this
     * size. */
    uint64_t agreed_leaves;
    uint64_t begun_set;  /* the number of the signer set when the last survey began */
    uint64_t routine_ms; /* monotonic time of the next routine survey */
    bool is_routine;     /* no poll waits for the running survey */
};

/* Starts a survey for a poll, unless one runs. Asks the trustee's endpoints, and the nodes in its
 * covered replay. */
enum conclave_code survey_begin(struct survey *survey, struct follower *follower) MUST_USE;

/* Ends the survey if all answers are in, and the covered replay is long enough to compare them.
 * Sets `agreed_leaves`, or the follower's `fork` or `is_misled`. Starts a routine survey if one is
 * due. */
void survey_settle(struct survey *survey, struct follower *follower);

/* Returns whether the running survey has failed to back a log in time. The replay need not be
 * covered, because invented nodes can keep it from that. */
bool survey_is_overdue(const struct survey *survey, const struct follower *follower);

/* Cancels the running survey. */
void survey_close(struct survey *survey);

#endif
