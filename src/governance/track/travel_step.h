/* How a proposal gets from one step to another. Only files in this folder include this header. */
#ifndef GOVERNANCE_TRAVEL_STEP_H
#define GOVERNANCE_TRAVEL_STEP_H

#include "governance/proposal/proposal.h"
#include "governance/track/journey.h"
#include "governance/track/track_store.h"

/* The poll of a vote that begins. */
struct travel_vote {
    uint8_t id[LIMIT_ID_BYTES];
    size_t id_size;     /* 0: there is none */
    uint64_t closes_ms; /* 0: unknown, because a chair opened it */
};

/* A journey with its track. Both have their own copies of the records, so their slices stay valid
 * after writes. */
struct travel {
    struct machine_context *context;
    struct buffer journey_bytes, track_bytes;
    struct journey journey;
    struct track_version version;
    struct travel_vote vote;
};

/* Loads the journey of a proposal. Returns NOT_FOUND if it has none. The caller must call
 * travel_close after any result. */
enum conclave_code travel_open(struct travel *travel, struct machine_context *context,
                               uint32_t proposal) MUST_USE;
void travel_close(struct travel *travel);

/* Loads the proposal of the journey. The slices point into the store. */
enum conclave_code travel_proposal(const struct travel *travel, struct proposal *proposal) MUST_USE;

/* Why the present step ends. `by` is the chair who sent the current command, for END_MOVED. */
struct departure {
    enum step_end end;
    struct slice by;
};

/* Ends the present step, and begins the step with the index `to`, or ends the track if there is no
 * such step. If a chair moves the proposal to a vote and the poll is refused, returns the refusal
 * and writes nothing. */
enum conclave_code travel_to(struct travel *travel, uint32_t to, const struct departure *departure)
    MUST_USE;

/* Ends the present step without beginning another one. */
enum conclave_code travel_stop(struct travel *travel, const struct departure *departure,
                               enum journey_state state) MUST_USE;

/* Begins the next step. */
enum conclave_code travel_next(struct travel *travel, enum step_end end) MUST_USE;

/* Returns the proposal to its author for a revision. A proposal under vote or an accepted one
 * cannot be revised: it waits for a chair instead, for the reason `stuck`. */
enum conclave_code travel_return(struct travel *travel, enum journey_stuck stuck) MUST_USE;

/* Changes the proposal's stage from `revision` to `submitted`, because it goes on along its track.
 * Does nothing in other stages. */
enum conclave_code travel_resubmit(struct travel *travel) MUST_USE;

/* Makes the author of an application an active member, because it has passed a vote. Does nothing
 * for other proposals, for later votes on the application, and if the author is no longer an
 * applicant. */
enum conclave_code travel_admit(struct travel *travel) MUST_USE;

/* Marks the proposal as waiting for a chair, and saves the journey. Sends the event, unless the
 * proposal waited for the same reason before. */
enum conclave_code travel_stuck(struct travel *travel, enum journey_stuck stuck) MUST_USE;

/* Sets the timer for the next deadline of the present step. The caller saves the journey. */
enum conclave_code travel_set_timer(struct travel *travel) MUST_USE;

/* Begins the next step if a discussion has lasted long enough and has no open concerns, or if all
 * tasks of a work step are finished. Sets `moved` to whether it did. */
enum conclave_code travel_try(struct travel *travel, bool *moved) MUST_USE;

#endif
