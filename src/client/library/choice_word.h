/* Decides what one word of a typed answer means. The library, the command line and MCP all ask
 * here, so a word means the same to each of them.
 *
 * An option is named by its id or its title, in any case of ASCII letters. "abstain" and "none" are
 * reserved, and so is the title that a question gives to none. An exact id always means its option.
 * Any other word that fits both an option and a reserved answer is ambiguous. "@abstain" and
 * "@none" always mean the reserved answers. */
#ifndef CLIENT_CHOICE_WORD_H
#define CLIENT_CHOICE_WORD_H

#include <conclave/limits.h>

#include "common/base/slice.h"

/* What an answer to one question may name. */
struct choice_names {
    struct slice ids[LIMIT_OPTIONS], titles[LIMIT_OPTIONS];
    size_t count;
    bool has_none;
    struct slice none_title; /* may be empty */
};

enum choice_meaning {
    CHOICE_UNKNOWN,
    CHOICE_OPTION,
    CHOICE_ABSTAIN,
    CHOICE_NONE,
    CHOICE_AMBIGUOUS
};

constexpr size_t CHOICE_PROBLEM_BYTES = 256;

struct choice_word {
    enum choice_meaning meaning;
    size_t option;                      /* for CHOICE_OPTION: its index */
    char problem[CHOICE_PROBLEM_BYTES]; /* for CHOICE_AMBIGUOUS: what to write instead */
};

struct choice_word choice_word_resolve(const struct choice_names *names, struct slice word);

#endif
