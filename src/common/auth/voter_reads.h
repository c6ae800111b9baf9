/* The reads of a suspended member, who keeps the vote in polls that are open, and so may read what
 * these ballots need. A member whose reading has ended (governance/member/reading.h) has the same
 * role in a session, and also keeps their account, their receipts and the result that ended it.
 *
 * Nodes and gateways find the subject of a read here. The parameter `votes_on` of member.get then
 * tells them whether the member may read about that subject. */
#ifndef AUTH_VOTER_READS_H
#define AUTH_VOTER_READS_H

#include <conclave/limits.h>

#include "common/codec/object.h"

#define VOTER_SUBJECT_ANY   "any"
#define VOTER_SUBJECT_OWN   "own"   /* as "any", but a former member needs no open poll */
#define VOTER_SUBJECT_RULES "rules" /* any poll that the cluster has opened, as for amendments */
#define VOTER_SUBJECT_BYTES (sizeof "proposal/" + LIMIT_ID_BYTES)

/* Sets `subject` to poll/ID, proposal/ID, one of those three, or the INDEX.POSITION of a command.
 * Returns false if no ballot of the member needs this read. */
bool voter_reads_subject(struct slice member, const char *method, const msgpack_object_map *params,
                         char subject[VOTER_SUBJECT_BYTES]);

#endif
