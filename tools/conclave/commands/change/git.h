/* Reads changes from the git repository of the current directory, by running git.
 *
 * Only commits and their objects count: replace refs, grafts, attributes, diff drivers and the
 * user's settings change no result. Functions that return an int return 0, or report the error and
 * return the exit status. */
#ifndef CONCLAVE_CHANGE_GIT_H
#define CONCLAVE_CHANGE_GIT_H

#include "shell/frame/cli.h"

enum git_mode {
    GIT_ABSENT = 0,
    GIT_FILE = 0100644,
    GIT_EXECUTABLE = 0100755,
    GIT_LINK = 0120000,
    GIT_SUBMODULE = 0160000
};

struct git {
    struct cli *cli;
    struct scope *scope; /* owns the results */
    const char *directory;
};

/* A file before or after a change. */
struct git_version {
    enum git_mode mode;
    const char *object;
    struct slice contents; /* after git_read_contents; empty for a submodule */
};

struct git_file {
    const char *path;
    struct git_version before, after;
    const char *hunks; /* the diff that the proposal shows (hunks.h); NULL: it shows none */
};

struct git_change {
    const char *base, *head; /* commit ids */
    /* The SHA-256 of the paths, with their modes and object ids before and after. It does not
     * depend on the commits, so it survives a rebase that leaves these files alone. */
    const char *identity;
    struct git_file *files; /* in git's order */
    size_t count;
};

/* Opens the repository, and finds the commits of "BRANCH..HEAD". The head must contain the tip of
 * the branch. A merge base would not do: if the branch has moved a file into a guarded folder, an
 * older edit follows it there. */
[[nodiscard]] int git_open(struct git *git, struct cli *cli, const char *range,
                           struct git_change *change);

/* Fills in the identity and the files, for the two commits in `change`. */
[[nodiscard]] int git_list_files(const struct git *git, struct git_change *change);
[[nodiscard]] int git_read_contents(const struct git *git, struct git_change *change);

/* Reads a file of a commit. `contents.data` is NULL if the commit has no such file. */
[[nodiscard]] int git_read_file(const struct git *git, const char *commit, const char *path,
                                struct slice *contents);

/* Returns git's diff of a file that exists before and after, with three lines of context. */
[[nodiscard]] int git_diff(const struct git *git, const struct git_file *file, struct slice *diff);

/* Return the messages of the change's commits, and the ids of those on the line of first parents,
 * one a line. The oldest comes first. */
[[nodiscard]] int git_messages(const struct git *git, const struct git_change *change,
                               struct slice *messages);
[[nodiscard]] int git_first_parents(const struct git *git, const struct git_change *change,
                                    struct slice *commits);

/* Finds out whether the change's base contains the commit `since`, and whether the change's files
 * have been the same in every commit from there to the base. */
[[nodiscard]] int git_is_untouched(const struct git *git, const struct git_change *change,
                                   const char *since, bool *is_untouched);

/* Returns whether the text is a whole object id, of SHA-1 or SHA-256. */
bool git_is_id(const char *text);

/* Removes the first line from `text`, and returns it with its line feed, if it has one. */
struct slice git_take_line(struct slice *text);

#endif
