/* Gives each batch of a model fixture to the auditor too, which must agree with the state machine.
 */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_AUDIT_H
#define TESTS_UNIT_SUPPORT_MACHINE_AUDIT_H

#include "proof/audit/audit.h"
#include "proof/audit/events.h"
#include "unit/support/machine_fixture.h"

/* Open a fixture with an auditor, which machine_close frees. The auditor verifies signatures, so
 * authors need machine_real_key and machine_sign_with. The second function also founds a cluster,
 * as machine_open_rules does. */
void machine_audit_open_empty(struct machine_fixture *fixture, const char *directory);
void machine_audit_open(struct machine_fixture *fixture, const char *directory, unsigned rules);

/* Lets "chair" admit a member who signs all commands. `id` must outlive the fixture. */
void machine_audit_admit(struct machine_fixture *fixture, const char *id);

/* Opens an audited fixture and founds a cluster under state machine version 5, whose one node can
 * endorse warrants. The second function adds one to the next batch, which sets this part of it
 * aside. */
void machine_audit_open_endorsing(struct machine_fixture *fixture);
void machine_audit_open_endorsing_at(struct machine_fixture *fixture, unsigned rules);
void machine_audit_set_aside(struct machine_fixture *fixture, const char *author, const char *part);

/* Like machine_audit_set_aside, and adds the warrant's command too, as a leader does. */
void machine_audit_add_set_aside(struct machine_fixture *fixture, const char *author,
                                 const char *part);

/* Gives the last batch to the auditor, with the result codes of the state machine. Called by
 * machine_apply_batch. */
void machine_audit_batch(struct machine_fixture *fixture);

/* Gives the last batch to an auditor that the fixture does not have, and returns its verdict.
 * `tamper` may change the events of the replayed state machine before they are checked, or be
 * NULL. */
enum conclave_code machine_audit_tampered(struct machine_fixture *fixture, struct audit *auditor,
                                          void (*tamper)(struct audit_events *events));

/* The first function adds to the next batch a restore of the log so far, signed by this member. The
 * second also applies the batch, in which the restore may be refused. */
void machine_audit_add_restore(struct machine_fixture *fixture, const struct audit *auditor,
                               const char *id);
void machine_audit_restore(struct machine_fixture *fixture, const char *id);

/* Give a decision to the auditor, with all figures that the auditor compares. The first function
 * returns the auditor's answer, and the second expects no fault. */
enum conclave_code machine_audit_publish(struct audit *auditor, const json_t *decision);
void machine_audit_decision(struct machine_fixture *fixture, const json_t *decision);

/* Gives all decisions to the auditor, and expects it to find no fault in the whole log. Call it
 * once, at the end. */
void machine_audit_finish(struct machine_fixture *fixture);

#endif
