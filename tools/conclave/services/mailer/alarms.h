/* Mails the troubles of client/trouble/trouble.h to the holders of the power `nodes`, and to the
 * operator's address.
 *
 * Every mailer follows the troubles by itself. A mailbox has the field "alarm KEY" for each trouble
 * that the member knows of, and those are copied like all fields. A letter of the kind "alarm"
 * tells the difference at the time when it is sent. So a takeover neither repeats nor forgets an
 * alarm, and a host that was cut off does not later mail what it saw meanwhile. */
#ifndef MAILER_ALARMS_H
#define MAILER_ALARMS_H

#include "services/mailer/mailbox.h"

/* Reads --alarm-after, and sets mailer->alarms. Returns 0 or the exit status. */
int alarms_open(struct mailer *mailer) MUST_USE;

/* Takes a result of trouble_fetch. The active mailer adds the letters that are needed. */
void alarms_follow(struct mailer *mailer, struct answer health);

/* Returns what the member should be told now: {begun, ended}, two arrays of troubles. */
struct answer alarms_news(const struct mailer *mailer, struct scope *scope,
                          const struct mailbox *box);

/* Records that the member was told the `news` of a letter, if it has any. */
void alarms_settle(const struct mailer *mailer, struct answer fields, struct answer letter);

#endif
