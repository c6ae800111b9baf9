/* Checks that the export of a history verifies, and that its backup restores. */
#ifndef TESTS_GENERATOR_BACKUP_H
#define TESTS_GENERATOR_BACKUP_H

#include "generator/history.h"

/* Writes the line of the entry that was applied last. */
void backup_add_entry(struct history *history, const struct batch_parts *parts);

/* Runs `conclave verify --export` and `conclave restore` in this process. Then starts a replica on
 * the restored log, which must reach the same root, and sends it the queries about the log. */
void backup_check_all(struct history *history);

#endif
