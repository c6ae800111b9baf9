/* Checks a track with the key `elects`. */
#ifndef GOVERNANCE_FILE_ELECTION_H
#define GOVERNANCE_FILE_ELECTION_H

#include "governance/constitution/file.h"

/* Refuses keys that need an author, a group that cannot be elected in this way, a policy that
 * cannot fill its seats, and a step that could wait forever. `file->place` must be at the track. */
enum conclave_code file_election_check(struct machine_context *context, struct file *file,
                                       struct slice id, const struct track *track) MUST_USE;

#endif
