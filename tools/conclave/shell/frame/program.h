/* Runs a program with data on its standard input. */
#ifndef CONCLAVE_PROGRAM_H
#define CONCLAVE_PROGRAM_H

#include <sys/types.h>

#include "client/answer/scope.h"

#define PROGRAM_FILES 5u

/* A program that runs in the background, as the leader of its own process group. */
struct program {
    pid_t id; /* 0: not started */
    uint64_t timeout_ms;
    uint64_t end_ms; /* when the timeout ends, in monotonic time */
    bool has_ended;
    bool was_late; /* it was ended because of the timeout */
    int status;    /* from waitpid */
};

struct program_options {
    const char *const *words;     /* the program, looked up in PATH, and its arguments; then NULL */
    const char *const *variables; /* "NAME=value", besides those of this process; then NULL */
    struct slice input;           /* the program may leave it unread */
    /* Our descriptor that the program gets under each number, if it is above 0. It must not be the
     * number of an earlier entry that is set. files[0] replaces `input`. */
    int files[PROGRAM_FILES];
    uint64_t timeout_ms;
    bool is_foreground; /* it stays in our process group, so that Ctrl-C ends it too */
};

/* Starts a program. Returns NULL, or the reason why it cannot be run. */
const char *program_start(struct scope *scope, const struct program_options *options,
                          struct program *program) MUST_USE;

/* Returns whether the program has ended. Does not wait. */
bool program_has_ended(struct program *program);

/* Likewise, but after the timeout kills the program with its process group, and returns true. */
bool program_enforce_timeout(struct program *program);

/* Kills the program with its process group, unless it has ended. */
void program_kill(struct program *program);

/* Sleeps between two checks of a program, because POSIX cannot wait for a child with a timeout.
 * `round` counts the pauses, which grow from 1 ms to about 100 ms. A signal ends a pause. */
void program_pause(unsigned round);

/* Waits until program_enforce_timeout is true. */
void program_wait(struct program *program);

/* Returns why a program that has ended has failed, or NULL if it ended with status 0. */
const char *program_problem(struct scope *scope, const struct program *program) MUST_USE;

/* Returns the text that a program has written to a file, and closes the file. `fd` may be -1. */
const char *program_take_output(struct scope *scope, int fd);

/* Runs a program in the foreground, so that it can use the terminal and Ctrl-C ends it. Waits
 * without a limit, and sets `output` to the program's standard output. Returns as program_problem
 * does. */
const char *program_ask(struct scope *scope, const char *const *words, struct slice input,
                        const char **output) MUST_USE;

#endif
