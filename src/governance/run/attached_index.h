/* The index of the proposals that are attached to a main proposal, and the end of its debate. See
 * workflow/attached/attached.h. */
#ifndef GOVERNANCE_ATTACHED_INDEX_H
#define GOVERNANCE_ATTACHED_INDEX_H

#include "governance/run/workflow_run.h"

/* The lists of the index. Each list is sorted as its comment says, and then oldest first. */
enum attached_list {
    ATTACHED_ALL,
    ATTACHED_OPEN,       /* undecided, except those in an open poll or in ATTACHED_OPTIONS */
    ATTACHED_OF_AUTHOR,  /* undecided; by author, and by whether they are options */
    ATTACHED_PENDING,    /* with their sponsors: the discussion waits for these */
    ATTACHED_QUEUE,      /* waiting for their turn to be voted on; motions come first */
    ATTACHED_TURN,       /* at most one, from its turn to be voted on until it is enacted */
    ATTACHED_AMENDMENTS, /* active and not in a poll; by the revision that they amend */
    ATTACHED_OPTIONS,    /* qualified options (workflow/attached/option.h); most sponsors first */
    ATTACHED_LISTS
};

/* Starts a scan of a list of the proposal with the number `main_number`. workflow_run_next reads
 * it. */
void attached_scan(struct scan *scan, uint32_t main_number, enum attached_list list);

/* Starts a scan of one author's undecided options, or amendments and motions. */
void attached_scan_author(struct scan *scan, uint32_t main_number, uint32_t author, bool options);

/* Reads the first workflow run of a list, or returns NOT_FOUND. The slices point into the store. */
enum conclave_code attached_first(struct kv_transaction *transaction, uint32_t main_number,
                                  enum attached_list list, struct workflow_run *run) MUST_USE;

/* Sets `any` to whether the list has a proposal. */
enum conclave_code attached_any(struct kv_transaction *transaction, uint32_t main_number,
                                enum attached_list list, bool *any) MUST_USE;

/* Returns whether the workflow run was in the list when it was last saved. */
static inline bool attached_is_in(const struct workflow_run *run, enum attached_list list)
{
    return (run->attached_lists & 1u << list) != 0;
}

/* Updates the index for an attached proposal whose workflow run is being saved. */
enum conclave_code attached_index(struct machine_context *context, struct workflow_run *run)
    MUST_USE;

/* Takes an attached proposal out of the index. Call this before changing a field of its keys. */
enum conclave_code attached_unindex(struct machine_context *context, struct workflow_run *run)
    MUST_USE;

/* Ends the debate on a proposal. Its timer then withdraws the proposals that are attached now,
 * except qualified options and the proposal with the number `spared` (0: none). Qualified options
 * are withdrawn when the main proposal is decided or withdrawn. */
enum conclave_code attached_close(struct machine_context *context, uint32_t main_number,
                                  uint32_t spared) MUST_USE;

/* Sets the timer of the main proposal to now, if an undecided proposal is attached. Call this after
 * a revision, so that outdated amendments return to their authors, and when a discussion begins at
 * its meeting. */
enum conclave_code attached_wake(struct machine_context *context, uint32_t main_number) MUST_USE;

/* Sets `closed` to whether attached_close has ended the debate in which the run was attached. */
enum conclave_code attached_is_closed(struct kv_transaction *transaction,
                                      const struct workflow_run *run, bool *closed) MUST_USE;

/* Returns whether attached proposals can lock this main proposal, so that its author can neither
 * revise nor withdraw it. After the discussion, only qualified options lock it, because they would
 * be lost with it. They do not lock a stuck proposal, which may need a revision to go on. */
static inline bool attached_can_lock(const struct workflow_run *run)
{
    return run->state == RUN_ACTIVE && (run->kind == STEP_DISCUSSION || run->stuck == STUCK_NOT);
}

/* Returns whether the proposal waits for its first meeting, which can be months away. From
 * STATE_VERSION_6 on, amendments do not prevent its withdrawal then. */
static inline bool attached_main_is_unheard(const struct workflow_run *run)
{
    return run->awaits_meeting != 0 && run->carried_ms == 0;
}

/* Refuses to revise or withdraw a main proposal that is locked. */
enum conclave_code attached_check_unlocked(struct machine_context *context, uint32_t main_number,
                                           bool withdraws) MUST_USE;

#endif
