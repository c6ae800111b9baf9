/* Warnings that a command gives besides its result.
 *
 * Warnings are collected in a JSON array of strings and printed at the end: each as a line
 * `conclave: warning: TEXT` on standard error or, with --json, in the array `warnings` of the
 * reply.
 */
#ifndef CONCLAVE_WARNINGS_H
#define CONCLAVE_WARNINGS_H

#include "shell/frame/cli.h"

/* Appends a warning. Creates the array if `*warnings` is NULL. */
void warnings_add(json_t **warnings, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Prints the warnings or, with --json, adds them to `reply`. Releases the reference to `warnings`,
 * which may be NULL. `reply` may be NULL without --json. */
void warnings_give(struct cli *cli, json_t *warnings, json_t *reply);

/* Prints a warning at once. With --json, keeps it for the next JSON result of the command. */
void warnings_now(struct cli *cli, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
