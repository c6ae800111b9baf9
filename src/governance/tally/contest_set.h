/* How many options a contest can have, and sets of options.
 *
 * The counting code is compiled twice. In the state machine, a contest has up to LIMIT_OPTIONS
 * options, and a set is a 32-bit mask, which records store as it is. With CONTEST_WIDE, the same
 * code counts the far larger elections of `conclave import election --check`. A program can link
 * both, because the wide types and functions have other names. A source file uses only one. */
#ifndef TALLY_CONTEST_SET_H
#define TALLY_CONTEST_SET_H

#include <conclave/limits.h>
#include <stdint.h>

#ifndef CONTEST_WIDE

#define CONTEST_OPTIONS_MAX LIMIT_OPTIONS
typedef uint8_t contest_index; /* the index of an option, or a number of options or stages */
typedef uint32_t contest_set;
#define CONTEST_SET_WORDS(set) (set)

#else

#define CONTEST_OPTIONS_MAX    512u
typedef uint16_t contest_index;
typedef struct {
    uint32_t words[CONTEST_OPTIONS_MAX / 32];
} contest_set;
#define CONTEST_SET_WORDS(set) ((set)->words)

#define contest_add         contest_wide_add
#define contest_add_none    contest_wide_add_none
#define contest_answer      contest_wide_answer
#define contest_base_of     contest_wide_base_of
#define contest_beats_none  contest_wide_beats_none
#define contest_decide      contest_wide_decide
#define contest_explain     contest_wide_explain
#define contest_extreme     contest_wide_extreme
#define contest_has_quota   contest_wide_has_quota
#define contest_parts       contest_wide_parts
#define contest_remove      contest_wide_remove
#define contest_result      contest_wide_result
#define contest_stage       contest_wide_stage
#define contest_sum         contest_wide_sum
#define contest_sums        contest_wide_sums
#define contest_tie         contest_wide_tie
#define contest_tie_matters contest_wide_tie_matters
#define contest_votes_pass  contest_wide_votes_pass
#define stv_count           stv_wide_count
#define stv_count_path      stv_wide_count_path
#define stv_papers          stv_wide_papers
#define stv_papers_add      stv_wide_papers_add
#define stv_papers_close    stv_wide_papers_close
#define stv_papers_open     stv_wide_papers_open
#define stv_path            stv_wide_path

#endif

#define CONTEST_SET_WORD_COUNT (CONTEST_OPTIONS_MAX / 32)
static_assert(sizeof(contest_set) * 8 == CONTEST_OPTIONS_MAX, "a set has a bit for each option");

#define CONTEST_SET_EMPTY ((contest_set){0})

/* Visits the options of a set in the listed order. */
#define CONTEST_SET_EACH(option, set)                                                \
    for (uint32_t option = contest_set_next(set, 0); (option) < CONTEST_OPTIONS_MAX; \
         (option) = contest_set_next(set, (option) + 1))

static inline bool contest_set_has(const contest_set *set, uint32_t option)
{
    return (CONTEST_SET_WORDS(set)[option / 32] >> option % 32 & 1u) != 0;
}

static inline void contest_set_add(contest_set *set, uint32_t option)
{
    CONTEST_SET_WORDS(set)[option / 32] |= 1u << option % 32;
}

static inline void contest_set_remove(contest_set *set, uint32_t option)
{
    CONTEST_SET_WORDS(set)[option / 32] &= ~(1u << option % 32);
}

static inline void contest_set_remove_all(contest_set *set, const contest_set *options)
{
    for (uint32_t i = 0; i < CONTEST_SET_WORD_COUNT; i++) {
        // NOLINTNEXTLINE(clang-analyzer-core.uninitialized.Assign): it loses track of the words
        CONTEST_SET_WORDS(set)[i] &= ~CONTEST_SET_WORDS(options)[i];
    }
}

static inline uint32_t contest_set_count(const contest_set *set)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < CONTEST_SET_WORD_COUNT; i++) {
        count += (uint32_t)__builtin_popcount(CONTEST_SET_WORDS(set)[i]);
    }
    return count;
}

/* Returns the first option of the set from the place `from` on, or CONTEST_OPTIONS_MAX. */
static inline uint32_t contest_set_next(const contest_set *set, uint32_t from)
{
    for (; from < CONTEST_OPTIONS_MAX; from = (from / 32 + 1) * 32) {
        uint32_t rest = CONTEST_SET_WORDS(set)[from / 32] >> from % 32;
        if (rest != 0) {
            return from + (uint32_t)__builtin_ctz(rest);
        }
    }
    return CONTEST_OPTIONS_MAX;
}

static inline bool contest_set_is_empty(const contest_set *set)
{
    return contest_set_next(set, 0) == CONTEST_OPTIONS_MAX;
}

/* Returns the set of the options 0 to `count` - 1. */
static inline contest_set contest_set_all(uint32_t count)
{
    contest_set all = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; i < count; i++) {
        contest_set_add(&all, i);
    }
    return all;
}

#endif
