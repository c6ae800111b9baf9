/* Finds mailboxes by their address or by one of their tokens. Strangers can make the mailer search
 * for these, so a search must not read all mailboxes.
 *
 * mailer->index maps "PATH VALUE" to an object whose keys are the members that have this value. */
#ifndef MAILER_INDEX_H
#define MAILER_INDEX_H

#include "services/mailer/mailbox.h"

/* Enters the present address and tokens of a mailbox. Marks the scope as failed if memory runs
 * out. */
void index_update(struct mailer *mailer, struct scope *scope, struct mailbox *box);
void index_remove(struct mailer *mailer, struct mailbox *box);

/* Returns the mailbox that has this token at `path`, or NULL. */
struct mailbox *index_find_token(const struct mailer *mailer, struct scope *scope, const char *path,
                                 const char *token);

/* Returns the ids of the members who have this address in any letter case. */
struct answer index_find_address(const struct mailer *mailer, struct scope *scope,
                                 const char *address);

#endif
