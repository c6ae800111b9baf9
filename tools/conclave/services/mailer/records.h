/* The records of mirror.h that a backup keeps in its private part, as an object by their names.
 * Only listed fields are kept, so no invitation link or waiting mail gets into a backup. A restore
 * makes new tokens for unsubscribing, because a reader could silence members with the old ones. */
#ifndef MAILER_RECORDS_H
#define MAILER_RECORDS_H

#include "services/mailer/mirror.h"

/* A request to this service of the intercom is a position in decimal digits, at first 0. The reply
 * is {records, behind, next}. `behind` is the role of role.h, and `next` is 0 on the last page. */
#define RECORDS_SERVICE "records"

/* The intercom_handler of that service. The context is the mailer. */
void records_answer(void *context, uint64_t caller, struct slice request, struct buffer *reply);

/* Takes what is newer in another copy of the record `name`. */
void records_merge(const char *name, struct answer own, struct answer other);

/* Merges the records into the directory of a mailer that does not run, and creates it if necessary.
 * Returns 0 or the exit status. */
int records_store(struct cli *cli, const char *state_directory, struct answer records) MUST_USE;

size_t records_count_addresses(struct answer records);

/* A restore adds this record: place.json for the backup's end (notify/state.h). So the mailer also
 * handles the events between the restore and its own start. */
#define RECORDS_PLACE "#place"

#endif
