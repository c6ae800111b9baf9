/* Tables of files that can or cannot be a constitution. Each refusal must name its place in the
 * file, and be the same from constitution.check and constitution.apply. */
#ifndef TESTS_SUPPORT_FILE_CASES_H
#define TESTS_SUPPORT_FILE_CASES_H

#include "support/constitution.h"

/* A change of the small file (constitution_file), and its refusal. */
struct file_case {
    const char *reason; /* NULL: the file is valid. After a "!", the auditor objects to it too */
    const char *place;  /* joined with dots */
    const char *patch;
};

/* Takes over `file`. Returns false, and prints why, if its refusal is not the expected one, or if
 * the auditor objects to a valid file. */
bool file_is_refused_as(struct machine_fixture *fixture, json_t *file, const char *reason,
                        const char *place);

/* Expects the refusals of a table, in a cluster without a constitution. */
void file_expect_cases(struct machine_fixture *fixture, const struct file_case *cases,
                       size_t count);
#define EXPECT_CASES(cases_) \
    file_expect_cases(&fixture, cases_, sizeof(cases_) / sizeof((cases_)[0]))

#endif
