/* Proposals: documents with revisions and stages. Their bodies are stored only in the log. */
#ifndef GOVERNANCE_PROPOSAL_H
#define GOVERNANCE_PROPOSAL_H

#include "governance/state/context.h"
#include "governance/tally/tally.h"

#define PROPOSAL_SHA256_BYTES 32u

enum proposal_stage {
    PROPOSAL_SUBMITTED = 1,
    PROPOSAL_VOTING,
    PROPOSAL_ACCEPTED,
    PROPOSAL_REJECTED,
    PROPOSAL_REVISION,
    PROPOSAL_WITHDRAWN
};

struct proposal {
    uint32_t number;
    struct slice id;
    struct slice author;
    struct slice title;
    struct slice category;
    enum proposal_stage stage;
    enum proposal_stage stage_before; /* VOTING only: stage to return to if nothing is decided */
    uint32_t revision;                /* number of the newest revision, from 1 */
    uint8_t sha256[PROPOSAL_SHA256_BYTES]; /* hash of the newest revision */
    uint64_t index;                        /* index of the log entry that submitted the proposal */
    uint64_t time_ms;
    struct slice poll; /* id of the latest poll about the proposal; empty: none */
    /* From STATE_VERSION_6 on. At least one of these is empty. */
    struct slice co_owner;   /* the second owner */
    struct slice offered_to; /* the member whom the author has asked to be that */
};

/* Returns whether the member is the proposal's author or its second owner. */
static inline bool proposal_is_owner(const struct proposal *proposal, struct slice member)
{
    return slice_equal(proposal->author, member) || slice_equal(proposal->co_owner, member);
}

/* What a chair says about a text that was written elsewhere, from STATE_VERSION_7 on. No rule reads
 * it. It belongs to one revision, so that a member's later text never appears under that name. */
struct proposal_origin {
    bool is_imported;
    struct slice author, date; /* empty: unknown */
};

/* One revision of a proposal, as stored. */
struct proposal_revision {
    struct slice title;
    struct slice category;
    struct slice author;                        /* the member who made the revision */
    uint8_t sha256[PROPOSAL_SHA256_BYTES];      /* of the body and the effects */
    uint8_t body_sha256[PROPOSAL_SHA256_BYTES]; /* the same if the revision has no effects */
    struct slice member; /* the member whom its fixed effects concern; empty: none */
    uint64_t index;
    uint64_t time_ms;
    /* Place in the log of the command that contains the body. A revision without a new body has the
     * place of an earlier command. */
    uint64_t body_index;
    uint32_t body_position;
    struct proposal_origin origin;
};

const char *proposal_stage_name(enum proposal_stage stage);

/* Returns the stage with this name, or 0. */
int proposal_stage_from_name(struct slice name);

/* Load a proposal or one of its revisions. Return NOT_FOUND if there is none. The slices point into
 * the store. */
enum conclave_code proposal_load(struct kv_transaction *transaction, struct slice id,
                                 struct proposal *proposal) MUST_USE;
enum conclave_code proposal_revision_load(struct kv_transaction *transaction, uint32_t number,
                                          uint32_t revision, struct proposal_revision *out)
    MUST_USE;

/* Loads a proposal with the slices in `copy`, so that they stay valid after writes. */
enum conclave_code proposal_load_copy(struct kv_transaction *transaction, struct slice id,
                                      struct buffer *copy, struct proposal *proposal) MUST_USE;

/* Adds all earlier proposals to the index RECENT, when version 4 comes into force. */
enum conclave_code proposal_recent_begin(struct machine_context *context) MUST_USE;

/* Returns the stage that follows from an outcome, or 0 if the proposal returns to its stage before
 * the vote. */
enum proposal_stage proposal_stage_after(enum tally_outcome outcome);

/* Returns whether the stage is accepted or rejected. Then a decision on the proposal is in
 * force. */
bool proposal_stage_decided(enum proposal_stage stage);

/* Returns whether a poll may ask about the proposal. Its stage must be submitted or revision. An
 * accepted or rejected proposal is allowed if the poll supersedes that decision. */
bool proposal_may_be_put(const struct proposal *proposal, bool supersedes);

/* Moves a proposal to another stage without a poll, as its track says. */
enum conclave_code proposal_put_stage(struct machine_context *context, struct slice id,
                                      enum proposal_stage stage) MUST_USE;

/* Moves the proposal to VOTING when a poll about it opens. `poll` must not point into the store. */
enum conclave_code proposal_put_to_vote(struct machine_context *context, struct slice id,
                                        struct slice poll) MUST_USE;

#endif
