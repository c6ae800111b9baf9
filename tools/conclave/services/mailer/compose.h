/* Makes the mail of a letter, in the member's language, from the cluster's present answers. */
#ifndef MAILER_COMPOSE_H
#define MAILER_COMPOSE_H

#include "services/mailer/mailbox.h"

enum compose_outcome {
    COMPOSE_DONE,
    COMPOSE_NEEDLESS, /* nothing is left to say, or the member no longer wants it */
    COMPOSE_LEFT,     /* the member has left, and was told so */
    COMPOSE_LATER     /* the cluster did not answer */
};

/* Fills `mail` with texts of the letter's scope. */
enum compose_outcome compose(struct mailer *mailer, struct mailbox *box, struct answer letter,
                             struct mime_mail *mail) MUST_USE;

#endif
