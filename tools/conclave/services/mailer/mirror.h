/* The records that the mailers of an assembly copy to each other, and how each is merged. A record
 * is a mailbox under its member's id, or one of the files below. Merging is idempotent and
 * commutative, so records may arrive twice and in any order. */
#ifndef MAILER_MIRROR_H
#define MAILER_MIRROR_H

#include "services/mailer/mailer.h"

#define MIRROR_LIMITS  "#limits"  /* limits.json: see allowance.h */
#define MIRROR_LOGIN   "#relay"   /* relay.json: see setup.h */
#define MIRROR_OFFSITE "#offsite" /* offsite.json: likewise */

/* Adds the names of all records as keys to an object. */
void mirror_list(const struct mailer *mailer, struct answer names);

/* Returns a record for another host. It never has the secret of an invitation's link. */
struct answer mirror_export(struct mailer *mailer, struct scope *scope, const char *name);

/* Merges and stores a record of another host. Ignores one that is invalid, or of a later release.
 * Returns whether anything has changed. */
bool mirror_import(struct mailer *mailer, const char *name, struct answer record);

/* Returns the stored position in the event stream (notify/state.h). It may be missing. */
struct answer mirror_place(struct mailer *mailer, struct scope *scope);

/* Stores the position of a mailer all of whose records have arrived, if it is further on. After a
 * takeover, this mailer reads the events from there. */
void mirror_import_place(struct mailer *mailer, struct answer place);

#endif
