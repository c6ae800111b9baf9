/* Gives each batch of a model fixture to the auditor too, which must agree with the state machine.
 */
#ifndef TESTS_UNIT_SUPPORT_MODEL_AUDIT_H
#define TESTS_UNIT_SUPPORT_MODEL_AUDIT_H

#include "proof/audit/audit.h"
#include "unit/support/model_fixture.h"

/* Open a fixture with an auditor, which model_close frees. The auditor verifies signatures, so
 * authors need model_real_key and model_sign_with. The second function also founds a cluster, as
 * model_open_rules does. */
void model_audit_open_empty(struct model_fixture *fixture, const char *directory);
void model_audit_open(struct model_fixture *fixture, const char *directory, unsigned rules);

/* Gives the last batch to the auditor, with the result codes of the state machine. Called by
 * model_apply_batch. */
void model_audit_batch(struct model_fixture *fixture);

/* Gives a decision to the auditor, with all figures that the auditor compares. */
void model_audit_decision(struct model_fixture *fixture, const json_t *decision);

/* Gives all decisions to the auditor, and expects it to find no fault in the whole log. Call it
 * once, at the end. */
void model_audit_finish(struct model_fixture *fixture);

#endif
