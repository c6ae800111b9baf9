/* Helpers for tables of valid and invalid constitutions. Each refusal must name its place in the
 * file. constitution.check and constitution.apply must give the same refusal. */
#ifndef TESTS_SUPPORT_FILE_CASES_H
#define TESTS_SUPPORT_FILE_CASES_H

#include "support/constitution.h"

/* A change of the small file (constitution_file), and its refusal. */
struct file_case {
    /* NULL if the file is valid; a leading "!" means that the auditor also rejects it. */
    const char *reason;
    const char *place; /* the path of the refused key, with dots */
    const char *patch;
};

/* Returns false, and prints why, if the refusal of `file` differs from the expected refusal, or if
 * the auditor objects to a valid file. Takes ownership of `file`. */
bool file_is_refused_as(struct machine_fixture *fixture, json_t *file, const char *reason,
                        const char *place);

/* Expects the refusals of a table, in a cluster without a constitution. */
void file_expect_cases(struct machine_fixture *fixture, const struct file_case *cases,
                       size_t count);
#define EXPECT_CASES(cases_) \
    file_expect_cases(&fixture, cases_, sizeof(cases_) / sizeof((cases_)[0]))

#endif
