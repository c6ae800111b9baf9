/* Checks what the tracks of a constitution say about each other, and the ways through each. */
#ifndef GOVERNANCE_FILE_LINKS_H
#define GOVERNANCE_FILE_LINKS_H

#include "governance/constitution/file.h"

/* All tracks of the file must be in force. Writes nothing. */
enum conclave_code file_links_check(struct machine_context *context, struct file *file) MUST_USE;

#endif
