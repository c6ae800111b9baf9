/* The rules of a repository, by which the changed paths choose a proposal's category.
 * docs/reference/CHANGES.md describes the file. */
#ifndef CONCLAVE_CHANGE_RULES_H
#define CONCLAVE_CHANGE_RULES_H

#include "commands/change/git.h"

#define RULES_FILE        ".conclave/rules.yaml"
#define RULES_ANCHOR_FILE ".conclave/anchor.tlog-proof"

static constexpr size_t RULES_CATEGORIES_MAX = 64;

/* A set of categories is a number with the bit 1 << i for categories[i]. */
struct rules {
    const char *cluster; /* its id, or nullptr */
    struct rules_category {
        const char *name;
        struct answer paths;            /* patterns */
        uint64_t covers;                /* includes the category itself */
    } categories[RULES_CATEGORIES_MAX]; /* the first is the strictest, and covers all */
    size_t count;
    struct answer unseen; /* patterns of the files that need not be shown */
    uint64_t named;       /* the category of --category, or the empty set */
};

/* Reads the rules of a commit. If it has none, the category of --category is the only one. Returns
 * 0 or the exit status. */
[[nodiscard]] int rules_read(const struct git *git, const char *commit, struct rules *rules);

/* Only reports the mistakes in the rules of a commit, if it has any. */
[[nodiscard]] int rules_check(const struct git *git, const char *commit);

/* Returns the categories that a file needs, given whether it is shown, and sets `why`. */
uint64_t rules_needs(const struct rules *rules, const struct git_file *file, bool is_shown,
                     const char **why);

/* Returns the mildest category that covers the change, and --category. */
const char *rules_choose(const struct rules *rules, const struct git_change *change);

bool rules_cover(const struct rules *rules, const char *category, const struct git_change *change);

#endif
