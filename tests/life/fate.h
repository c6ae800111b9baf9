/* Ordinary life: a group is founded, and then things happen to it. */
#ifndef TESTS_LIFE_FATE_H
#define TESTS_LIFE_FATE_H

#include "life/findings.h"
#include "life/world.h"

/* Admits the members, fills in each `initial` of the template's map, and adopts it (founding.c). */
void fate_found(const struct history *history, struct answer file);

/* Lets things happen until this time. */
void fate_play_until(uint64_t end_ms);

/* Draws something that a member could propose now. */
struct wish fate_draw_wish(void);

#endif
