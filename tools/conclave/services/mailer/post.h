/* Sends the letters that are due, one at a time. A thread talks to the relay, so that a slow relay
 * does not delay requests. It touches nothing but its copy of the mail. */
#ifndef MAILER_POST_H
#define MAILER_POST_H

#include "services/mailer/mailer.h"

/* Reads the options about the relay, and sets mailer->post. Returns 0 or the exit status. */
int post_open(struct mailer *mailer) MUST_USE;

/* Waits for the mail under way, and records its outcome. */
void post_close(struct mailer *mailer);

/* Deals with the next letter that is due, unless a mail is under way. Returns true if it should be
 * called again at once. */
bool post_next(struct mailer *mailer);

#endif
