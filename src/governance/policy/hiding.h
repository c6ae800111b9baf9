/* How a poll hides its ballots (docs/reference/HIDDEN.md). A policy, a track's vote and poll.open
 * can ask for it. */
#ifndef GOVERNANCE_HIDING_H
#define GOVERNANCE_HIDING_H

#include <stdint.h>

/* A greater mode hides more. The numbers are stored. */
enum hiding_mode {
    HIDING_NONE = 0,
    HIDING_SEALED = 1,
    HIDING_SECRET = 2
};

#define HIDING_OPEN_WITHIN_MS (UINT64_C(7) * 24 * 3600 * 1000) /* the default */

/* In a request, 0 stands for the default. */
struct hiding {
    enum hiding_mode mode;
    uint32_t least;          /* secret only: the fewest ballots that are counted */
    uint64_t open_within_ms; /* how long the poll waits for its trustees after a close */
    uint64_t second_for_ms;  /* sealed only: the length of the second round; 0: it has none */
};

/* Returns "sealed" or "secret". */
static inline const char *hiding_name(enum hiding_mode mode)
{
    return mode == HIDING_SECRET ? "secret" : "sealed";
}

#endif
