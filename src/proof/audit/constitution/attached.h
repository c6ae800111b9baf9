/* Checks attached proposals (docs/reference/ATTACHED.md).
 *
 * The auditor keeps no index. It links the attached proposals to their main proposal, and finds
 * each fact by walking that list. Functions that return a code behave as in constitution.h. */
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

/* Returns the effects that an attached proposal carries, as an array that points into its own. */
msgpack_object audit_attached_carried(const struct audit_authorship *proposal);

/* --- Revisions --- */

/* Links a new revision on this track to its main proposal, if it has one. Sets `written` to the
 * main proposal's effects if a new amendment names none. */
enum conclave_code audit_attached_place(struct audit_case *command,
                                        struct audit_authorship *proposal,
                                        const msgpack_object *track, const msgpack_object **written)
    MUST_USE;

/* Appends all effects of an attached proposal. `carried` is NULL for those that it has. */
void audit_attached_pack(struct buffer *packed, const struct audit_authorship *proposal,
                         const msgpack_object *track, const struct audit_variables *variables,
                         const msgpack_object *carried);

/* Returns why the proposal cannot take the track `id`, given whether it is attached, or NULL. */
const char *audit_attached_object(const struct audit *audit,
                                  const struct audit_authorship *proposal, const char *id,
                                  const msgpack_object *track);

/* Checks that nothing attached forbids the author to revise or withdraw the proposal. */
enum conclave_code audit_attached_check_unlocked(struct audit *audit,
                                                 const struct audit_authorship *proposal) MUST_USE;

/* --- Steps --- */

/* Records that any proposal has left the step with the name `left`, by this event. */
void audit_attached_note_step(struct audit *audit, struct audit_authorship *proposal,
                              const char *left, const struct audit_event *event);

/* The first returns true if the cluster must withdraw the proposal, because its debate has ended.
 * The second does so if it must return an amendment, because the main proposal was revised. */
bool audit_attached_is_over(const struct audit_authorship *proposal);
bool audit_attached_is_outdated(const struct audit_authorship *proposal);

/* Returns true if the proposal's discussion must wait for an attached proposal. */
bool audit_attached_holds(const struct audit *audit, const struct audit_authorship *proposal);

/* Handles the deadline of a step. Returns true if an attached vote is finished first. */
bool audit_attached_hold_late(struct audit *audit, struct audit_authorship *proposal);

/* Returns true if the step is past its deadline, and the vote that held it is finished. */
bool audit_attached_is_released(const struct audit_authorship *proposal);

/* Checks that the poll which has just opened for the proposal was in turn. */
enum conclave_code audit_attached_vote(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Amends or moves the main proposal of one that is being enacted. */
enum conclave_code audit_attached_enact(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Checks after an entry that the debate goes on in which this main or attached proposal is. */
enum conclave_code audit_attached_check_progress(struct audit *audit,
                                                 struct audit_authorship *proposal) MUST_USE;

#endif
