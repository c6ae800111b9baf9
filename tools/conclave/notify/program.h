/* Runs a program with data on its standard input. */
#ifndef NOTIFY_PROGRAM_H
#define NOTIFY_PROGRAM_H

#include "common/base/slice.h"
#include "common/base/assert.h"

#define PROGRAM_PROBLEM_BYTES 512u

/* Runs the program `words[0]`, looked up in PATH, with the variables of this process and those in
 * `variables` ("NAME=value"). Both lists end with NULL. Waits until the program ends, at most
 * `timeout_ms`, and then kills it with the programs that it started. The program may leave its
 * input unread. Returns whether it ended with status 0; otherwise `problem` has the reason. */
bool program_run(const char *const *words, const char *const *variables, struct slice input,
                 uint64_t timeout_ms, char problem[PROGRAM_PROBLEM_BYTES]) MUST_USE;

#endif
