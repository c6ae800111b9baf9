/* Lets all the other voters together overrule one group on an amendment. Otherwise an officer with
 * a veto could block every change of the file, and so their own removal.
 *
 * A group stands alone against a text if the policy names it, and every ballot that is not in
 * favour is from one of its holders. There must be only one such ballot, unless the group is a
 * minority with the veto. So a second chamber can still refuse its consent. A further call then
 * ignores vetoes, and conditions on vetoes or groups, if two thirds of the voters who count are in
 * favour, also in each named group without a dissenter. Otherwise an officer could get past an
 * absent chamber by dissenting. The waived conditions may be all that asks for a majority, so the
 * text must have one by heads and by weight, with delegated votes. */
#ifndef GOVERNANCE_OVERRULE_H
#define GOVERNANCE_OVERRULE_H

#include "governance/closing/closing.h"

/* Sets `isolated` and `overruled` of a poll that closes with readable ballots. */
enum conclave_code overrule_find(struct machine_context *context, struct poll *poll,
                                 struct closing *closing) MUST_USE;

#endif
