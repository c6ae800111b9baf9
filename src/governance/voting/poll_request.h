/* Polls that the cluster opens itself, such as the vote of a track's step.
 *
 * Such a poll follows the rules of poll.open and writes the same records. No member opened it, so
 * its author is empty.
 */
#ifndef GOVERNANCE_POLL_REQUEST_H
#define GOVERNANCE_POLL_REQUEST_H

#include "governance/poll/poll.h"

/* The options of a vote that chooses among rival texts or candidates (run/slate.h). */
struct poll_choice {
    uint32_t count; /* from 1 to LIMIT_OPTIONS */
    uint32_t seats; /* from 1 to `count` */
    struct poll_option options[LIMIT_OPTIONS];
    struct slice candidates[LIMIT_OPTIONS]; /* copied member ids; empty for a text */
};

struct sitting_id;

struct poll_request {
    struct slice proposal; /* the poll has one question, about this proposal */
    struct slice policy;
    uint64_t open_for_ms;
    const struct labels *classes; /* who may vote; NULL or empty: all active members */
    struct slice category;        /* category of the poll; ignored unless it is a valid label */
    uint32_t delegation_steps;    /* 0: delegations do not count */
    bool delegation_quorum;
    uint32_t delegation_most;
    bool by_chair; /* requested by a chair: may use a poll slot that is reserved for chairs */
    /* Only under a constitution, where `classes` are groups (poll/roll_voting.h): */
    enum poll_pool pool;
    uint32_t recused;   /* number of a member who may not vote; 0: none */
    uint64_t extend_ms; /* how much later a manager may set the deadline; 0: not at all */
    const struct sitting_id *sitting; /* its attendees count as present; NULL: none */
    uint32_t call;                    /* 2 or more for a further call (poll/call.h) */
    bool open_ballots;                /* the poll is not hidden, whatever its policy says */
    bool is_adverse;                  /* the proposal takes something from a member */
    bool rivals_only;                 /* the proposal's own text is not among the options */
    struct hiding hiding;             /* the policy can make it stricter */
    const struct poll_choice *choice; /* NULL: the question has no options */
    /* Unless NULL, is called with `caller` before the new poll's counts are saved. */
    enum conclave_code (*prepare)(const void *caller, struct poll *poll);
    const void *caller;
};

/* Sets `waits` if the poll cannot open now, but can later without anybody's help: it has no free
 * place, a term in one of its groups has just ended, a timer of this entry has built a roll, or it
 * is hidden and the hosts of a restored cluster are still joining.
 * A vote that an effect causes waits too. Otherwise the check of its own effects could cause
 * further votes, without a bound. Only under a constitution. */
enum conclave_code poll_request_waits(struct machine_context *context,
                                      const struct poll_request *request, bool *waits) MUST_USE;

/* Opens the poll. Sets `id` to the poll's id, which is made from the proposal's id.
 *
 * May be called by the handler of a timer or of another command. Changes neither context->poll nor
 * the command's result. A refusal writes nothing, and context->error has the reason. */
enum conclave_code poll_open_requested(struct machine_context *context,
                                       const struct poll_request *request,
                                       uint8_t id[LIMIT_ID_BYTES], size_t *id_size) MUST_USE;

#endif
