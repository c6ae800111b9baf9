/* The rules that keep a constitution amendable: only its voters can stop an amendment, and only
 * those who could replace the file anyway can choose these voters by hand. */
#ifndef GOVERNANCE_AMENDABLE_H
#define GOVERNANCE_AMENDABLE_H

#include "governance/constitution/file.h"

/* Refuses an amending track, or powers over it, that break these rules. The file's powers and
 * policies must be in force. Writes nothing. */
enum conclave_code amendable_check(struct machine_context *context, struct file *file,
                                   struct slice id, const struct track *track) MUST_USE;

/* Checks the track `taken`, which has the name `id` and is in `takes` of the step `from` of the
 * amending track. Refuses it if a few members could use it to stop or rewrite every amendment. */
enum conclave_code amendable_check_taken(struct machine_context *context, const struct track *track,
                                         uint32_t from, struct slice id, const struct track *taken)
    MUST_USE;

#endif
