/* Checks attached proposals (docs/reference/STEPS.md).
 *
 * The auditor keeps no index. It links the attached proposals to their main proposal, and walks
 * that list for each check. Functions that return a code behave as in constitution.h. */
#ifndef AUDIT_ATTACHED_H
#define AUDIT_ATTACHED_H

#include "proof/audit/constitution/copy.h"
#include "proof/audit/rights.h"

struct audit;
struct audit_case;
struct audit_event;

/* Returns what the proposals of a track do to their main proposal. */
enum audit_attaches audit_attached_kind(const msgpack_object *track);

/* Returns true if the proposal is neither enacted, rejected nor withdrawn. */
bool audit_attached_is_open(const struct audit_authorship *proposal);

/* Returns true if the proposal is an option that has reached `enact`, and waits for the ballot. */
bool audit_attached_is_qualified(const struct audit_authorship *proposal);

/* Returns the effects that an attached proposal carries for its main proposal: all after the first.
 * The array points into proposal->effects. */
msgpack_object audit_attached_carried(const struct audit_authorship *proposal);

/* Returns the title that an amendment gives its main proposal, or NULL. */
const msgpack_object *audit_attached_title(const struct audit_authorship *proposal);

/* --- Revisions --- */

/* Links a new revision to its main proposal, if there is one. If an amendment names no effects, and
 * is new or has left those of an earlier text alone, sets `written` to the main proposal's. */
enum conclave_code audit_attached_place(struct audit_case *command,
                                        struct audit_authorship *proposal,
                                        const msgpack_object *track, const msgpack_object **written)
    MUST_USE;

/* Appends the fixed effect of the track, and then `carried`. If `carried` is NULL, appends the
 * effects that the proposal carries now. Likewise for the new `title` of the main proposal. */
void audit_attached_pack(struct buffer *packed, const struct audit_authorship *proposal,
                         const msgpack_object *track, const struct audit_variables *variables,
                         const msgpack_object *carried, const msgpack_object *title);

/* Returns why the rules for attached proposals keep the proposal off the track `id`, or NULL. */
const char *audit_attached_object(const struct audit *audit,
                                  const struct audit_authorship *proposal, const char *id,
                                  const msgpack_object *track);

/* Checks that no attached proposal has its sponsors, so that the author may still revise or
 * withdraw the main proposal. */
enum conclave_code audit_attached_check_unlocked(struct audit *audit,
                                                 const struct audit_authorship *proposal,
                                                 bool withdraws) MUST_USE;

/* --- Steps --- */

/* Records that a proposal, attached or not, has left the step named `left`. */
void audit_attached_note_step(struct audit *audit, struct audit_authorship *proposal,
                              const char *left, const struct audit_event *event);

/* Returns true if the cluster must withdraw an attached proposal, because its debate has ended. */
bool audit_attached_is_over(const struct audit_authorship *proposal);

/* Returns true if the cluster must return an amendment, because the main proposal was revised. */
bool audit_attached_is_outdated(const struct audit_authorship *proposal);

/* Returns true if the proposal's discussion must wait for an attached proposal. */
bool audit_attached_holds(const struct audit *audit, const struct audit_authorship *proposal);

/* Returns true if an amendment to the proposal waits for its vote, or is in it. */
bool audit_attached_has_queued_amendment(const struct audit *audit,
                                         const struct audit_authorship *proposal);

/* Handles the deadline of a step. Returns true if the step must first wait for the open vote on an
 * attached proposal. */
bool audit_attached_hold_late(struct audit *audit, struct audit_authorship *proposal);

/* Returns true if the step has waited past its deadline for an attached vote, which has now
 * ended. */
bool audit_attached_is_released(const struct audit_authorship *proposal);

/* Checks that an attached proposal was first in the queue when its poll opened. */
enum conclave_code audit_attached_vote(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Enacts an attached proposal, which amends or moves its main proposal. */
enum conclave_code audit_attached_enact(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Checks after an entry that a debate makes progress. `proposal` is its main proposal, or any
 * attached one. */
enum conclave_code audit_attached_check_progress(struct audit *audit,
                                                 struct audit_authorship *proposal) MUST_USE;

/* Returns true if an amendment to the proposal waits for a revision by its author. */
bool audit_attached_has_returned_amendment(const struct audit *audit,
                                           const struct audit_authorship *proposal);

#endif
