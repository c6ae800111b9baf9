/* Counts the commands in a backup, in constant memory. */
#ifndef CONCLAVE_BACKUP_COUNT_H
#define CONCLAVE_BACKUP_COUNT_H

#include <conclave/limits.h>
#include <jansson.h>
#include <stdint.h>
#include <stdio.h>

#include "common/base/assert.h"
#include "common/json/bounds.h"

/* The most command kinds that are counted separately. All further kinds share one counter. The
 * limit is needed because a refused command can have any text as its kind. */
#define BACKUP_KINDS_MAX 256u

struct backup_kind {
    char name[LIMIT_ID_BYTES + 1];
    uint64_t accepted, refused;
};

/* An accepted command that was sent again counts only in `commands` and `copies`. */
struct backup_counts {
    json_t *head; /* the first line, or NULL; the caller must release it */
    uint64_t entries, commands, copies, refused;
    uint64_t ballots, revotes, vetoes, imported;
    uint64_t hidden; /* sealed and secret ballots, whose vetoes are not counted */
    uint64_t members, revoked, polls, closed, decisions;
    uint64_t decided;       /* polls with decisions */
    uint64_t signed_leaves; /* number of leaves that a checkpoint covers */
    uint64_t leaves;
    struct backup_kind kinds[BACKUP_KINDS_MAX]; /* in the order of their names */
    size_t kind_count;
    /* The number of the line at which counting stopped because the line exceeds a limit (0: none),
     * and the error message. */
    uint64_t refused_line;
    char refusal[BOUNDS_PROBLEM_BYTES];
};

/* Counts the lines up to the end line, or up to the first damaged one. Returns 0 or an errno. If
 * ferror(file) is set, the errno is from reading `file`, and the lines before the error are
 * counted. Otherwise it is from the temporary file of shell/files/repeats.h. */
int backup_count(FILE *file, struct backup_counts *counts) MUST_USE;

#endif
