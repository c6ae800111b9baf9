/* Checks the tracks of a constitution against each other. Each track in `takes` must fit the main
 * track, and the ways through a track (ways.h) depend on the motions and options that it takes. */
#ifndef GOVERNANCE_FILE_LINKS_H
#define GOVERNANCE_FILE_LINKS_H

#include "governance/constitution/file.h"

/* Runs these checks. The adoption must have stored all tracks of the file. Writes nothing. */
enum conclave_code file_links_check(struct machine_context *context, struct file *file) MUST_USE;

#endif
