/* How a poll hides its ballots (docs/reference/HIDDEN.md). A policy, a track's vote and poll.open
 * can ask for it. */
#ifndef GOVERNANCE_HIDING_H
#define GOVERNANCE_HIDING_H

#include <stdint.h>

/* The numbers are stored. */
enum hiding_mode {
    HIDING_NONE = 0,
    HIDING_SEALED = 1,
    HIDING_SECRET = 2,
    /* From STATE_VERSION_8 on, for policies and steps: see trustee/secrecy.h. A poll's copy of its
     * policy has this mode only if the poll is public because secret votes had not begun. */
    HIDING_IF_POSSIBLE = 3
};

#define HIDING_OPEN_WITHIN_MS (UINT64_C(7) * 24 * 3600 * 1000) /* the default */

/* In a request, 0 stands for the default. */
struct hiding {
    enum hiding_mode mode;
    uint32_t least;          /* secret only: the fewest ballots that are counted */
    uint64_t open_within_ms; /* how long the poll waits for its trustees after a close */
    uint64_t second_for_ms;  /* sealed only: the length of the second round; 0: it has none */
};

/* Returns "sealed", "secret" or "secret-if-possible". */
static inline const char *hiding_name(enum hiding_mode mode)
{
    return mode == HIDING_IF_POSSIBLE ? "secret-if-possible"
           : mode == HIDING_SECRET    ? "secret"
                                      : "sealed";
}

/* Returns the mode that hides more. HIDING_IF_POSSIBLE counts as secret if `is_possible`, and
 * otherwise as public. */
static inline enum hiding_mode hiding_stricter(enum hiding_mode one, enum hiding_mode other,
                                               bool is_possible)
{
    const enum hiding_mode settled = is_possible ? HIDING_SECRET : HIDING_NONE;
    one = one == HIDING_IF_POSSIBLE ? settled : one;
    other = other == HIDING_IF_POSSIBLE ? settled : other;
    return one > other ? one : other;
}

#endif
