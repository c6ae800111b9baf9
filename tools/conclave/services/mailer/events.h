/* Decides who is told of each event. */
#ifndef MAILER_EVENTS_H
#define MAILER_EVENTS_H

#include "services/mailer/mailer.h"

/* Adds the letters for an event. `after` is the place that follows it. */
void events_tell(struct mailer *mailer, struct answer event, const struct conclave_place *after);

#endif
