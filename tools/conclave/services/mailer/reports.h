/* Mails the report on each calendar period to the members who have chosen it.
 *
 * Such a member always has one letter of the kind "report", which is due after its period. The
 * write that removes it adds the next one, so restarts and takeovers neither skip nor repeat a
 * period.
 *
 * A child process, `conclave report`, makes one text per language, because that can take longer
 * than the other mailers wait for this one. If it fails, the letters wait for another attempt. */
#ifndef MAILER_REPORTS_H
#define MAILER_REPORTS_H

#include "services/mailer/mailbox.h"

/* Adds or removes the letter, as the member has chosen. A new one is for the period that contains
 * `day` (timezone.h), or today if that is 0. */
void reports_plan(struct mailer *mailer, struct mailbox *box, uint64_t day);

/* Returns the text for a letter of the mailbox with these fields, or NULL if reports_make must make
 * it first. */
const char *reports_text(const struct mailer *mailer, struct answer fields, struct answer letter);
void reports_make(struct mailer *mailer, struct answer fields, struct answer letter);

/* Takes the result of the child process, and ends pauses. Does not wait. */
void reports_work(struct mailer *mailer);

#endif
