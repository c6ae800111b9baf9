/* Finds the members' way through the file: which track serves a wish, and who has a power. Only the
 * players use this knowledge. No verdict depends on it. */
#ifndef TESTS_LIFE_WAYS_H
#define TESTS_LIFE_WAYS_H

#include "life/world.h"

#define WAYS_MAX 32u

struct way {
    const char *track;
    const char *category; /* or NULL */
    bool is_detour;       /* it is the amending track, and another track serves too */
};

/* The amending track comes last. */
struct ways {
    struct way items[WAYS_MAX];
    unsigned count;
};

/* Outside of drills, amendments change only titles, so one file serves a whole history. */
void ways_use_file(struct answer file);

struct ways ways_find(struct wish wish);

/* Draws one of the ways that are no detour. Returns false if there is none. */
bool ways_draw(struct wish wish, struct way *way);
const char *ways_draw_track(void);

/* Draws a group, and prefers those with a veto. */
unsigned ways_draw_strong_group(void);

/* Lets one of `authors`, or the applicant, submit a proposal. Returns NULL if it was refused. */
struct matter *ways_submit(struct wish wish, struct way way, member_set authors);

/* Returns the holders of a power, including suspended ones. */
member_set ways_officers(const char *power);

bool ways_is_presided(void);

/* Returns the first group whose holders staff this one by hand, or "". */
const char *ways_staffing_office(unsigned group);

/* Returns how often a track names one of the member's groups. */
unsigned ways_influence(const char *track, unsigned member);

/* Returns the name of the step after that with this number, which counts from 1. */
const char *ways_step_after(const char *track, uint64_t number);

#endif
