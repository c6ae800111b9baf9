/* The constitutions of a history.
 *
 * A file is a draft like any other body (draft.h), but each of its groups, powers, policies, tracks
 * and meetings has a seed of its own. So the next file can differ in a few entries, as an amendment
 * does, and an entry that the state machine refuses can be drawn again. */
#ifndef TESTS_GENERATOR_FILES_H
#define TESTS_GENERATOR_FILES_H

#include <stdint.h>

#define FILES_ENTRIES 16u /* the entries of a section that have a seed */

struct history;

enum files_section {
    FILES_GROUPS,
    FILES_POWERS,
    FILES_POLICIES,
    FILES_TRACKS,
    FILES_MEETINGS,
    FILES_SECTIONS
};

/* The keys of the sections in a file. */
extern const char *const files_section_names[FILES_SECTIONS];

struct files_seeds {
    uint64_t head; /* for the keys outside of the sections */
    uint64_t sizes[FILES_SECTIONS];
    uint64_t entries[FILES_SECTIONS][FILES_ENTRIES];
};

/* Draws all seeds. */
void files_begin(struct history *history);

/* Draws a few seeds again, and then those of refused entries, until constitution.check accepts the
 * file. Gives up after some tries. An accepted file is also checked with values at their edges. */
void files_change(struct history *history);

#endif
