/* Follows the cluster's announcements: keeps world.h up to date, and calls the checks. */
#ifndef TESTS_LIFE_WITNESS_H
#define TESTS_LIFE_WITNESS_H

#include "life/cluster.h"

/* Takes the events of one log entry. */
void witness_entry(const msgpack_object *events);

/* Checks a state in which no timer is about to run, and which members can therefore see. */
void witness_pause(void);

#endif
