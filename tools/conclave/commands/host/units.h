/* Controls the services of this machine with systemctl. Functions that return `int` return 0, or
 * the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_UNITS_H
#define CONCLAVE_HOST_UNITS_H

#include "shell/frame/cli.h"

/* The names of an assembly's units. */
struct units {
    const char *node, *web, *trustee, *mail, *backup, *timer;
};

struct units units_of(struct cli *cli, const char *assembly);

/* Checks that the user is root, and that systemd runs. */
int units_check_access(struct cli *cli) MUST_USE;

/* Runs `systemctl VERB UNIT`, which waits for the result. */
int units_run(struct cli *cli, const char *verb, const char *unit) MUST_USE;

/* Likewise, but only returns whether it has succeeded. */
bool units_try(struct cli *cli, const char *verb, const char *unit) MUST_USE;

/* Queues a restart, and does not wait for it. A unit's own commands must not wait for other units,
 * because these may wait for the unit. */
int units_restart_later(struct cli *cli, const char *unit) MUST_USE;

/* Returns a property such as "MainPID", or "" if systemd does not answer. */
const char *units_property(struct cli *cli, const char *unit, const char *property);

/* Returns the unit's file followed by its drop-ins, or NULL if systemd does not know the unit. */
const char *units_text(struct cli *cli, const char *unit);

bool units_is_enabled(struct cli *cli, const char *unit);
bool units_is_active(struct cli *cli, const char *unit);

/* Returns true if a file in the directory has changed since the unit's program started. */
bool units_has_newer_files(struct cli *cli, const char *unit, const char *directory);

/* Returns the names of the running services that match a pattern of systemctl. The list ends with
 * NULL. Returns NULL after an error, with cli->status set. */
const char **units_running(struct cli *cli, const char *pattern);

/* Returns the hint that names the command which shows the unit's journal. */
const char *units_journal_hint(struct cli *cli, const char *unit);

#endif
