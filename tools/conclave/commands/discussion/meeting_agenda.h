/* conclave meeting agenda: proposes the topics of a meeting from the state of the cluster. */
#ifndef CONCLAVE_MEETING_AGENDA_H
#define CONCLAVE_MEETING_AGENDA_H

#include "shell/frame/cli.h"

int meeting_agenda_run(struct cli *cli);

/* Returns when the occurrence before `next_ms` began, or 0 if `next_ms` is the first one. `meeting`
 * is an answer of meeting.get. */
uint64_t meeting_previous(struct answer meeting, uint64_t next_ms);

#endif
