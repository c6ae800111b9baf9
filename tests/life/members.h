/* Sets of members. Member N has the id "mN", and is bit N of a set. */
#ifndef TESTS_LIFE_MEMBERS_H
#define TESTS_LIFE_MEMBERS_H

#include <stdint.h>

#define MEMBERS_MAX 128u
#define NOBODY      MEMBERS_MAX

typedef __uint128_t member_set;

static inline member_set only(unsigned member)
{
    return member < MEMBERS_MAX ? (member_set)1 << member : 0;
}

static inline unsigned count_of(member_set set)
{
    return (unsigned)(__builtin_popcountll((uint64_t)set) +
                      __builtin_popcountll((uint64_t)(set >> 64)));
}

/* Returns the member with the lowest number, or NOBODY. */
static inline unsigned first_of(member_set set)
{
    return count_of(~set & (set - 1));
}

/* Evaluates `set_` once. The loop cannot be left by `break`. */
#define members_foreach(member_, set_)                            \
    for (member_set member_##_rest = (set_); member_##_rest != 0; \
         member_##_rest &= member_##_rest - 1)                    \
        for (unsigned member_ = first_of(member_##_rest); member_ != NOBODY; member_ = NOBODY)

#endif
