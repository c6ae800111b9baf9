/* Compares this machine's clock with the cluster's time, and warns the user if they differ. */
#ifndef CONCLAVE_OWN_CLOCK_H
#define CONCLAVE_OWN_CLOCK_H

#include "common/base/duration.h"
#include "shell/frame/cli.h"
#include "shell/arguments/until.h"
#include "client/report/timezone.h"

/* Returns the cluster's time in ms. Asks a node unless the time is already known. Returns this
 * machine's time if no node reports the cluster's. cli->client must be open. */
uint64_t own_clock_cluster_ms(struct cli *cli);

/* Writes the user's time zone for reports, or "UTC" if this machine does not know it. */
void own_clock_zone(char zone[TIMEZONE_BYTES]);

/* Warns if a local time was read as UTC, because this machine does not know the time zone in TZ. */
void own_clock_warn_zone(struct cli *cli, const struct until *until);

/* Like own_clock_warn_zone, but refuses a local time if the time zone is not known. Returns 0 or
 * the exit status. */
int own_clock_check_zone(struct cli *cli, const struct until *until) MUST_USE;

/* Returns this machine's clock minus the cluster's time. Uses the time that a node reported before
 * the last command, else the log time in `reply`, which may be NULL. Returns 0 if the difference is
 * zero or unknown. */
int64_t own_clock_offset(const struct cli *cli, struct answer reply);

/* Warns once on standard error if the clock is off by more than a minute, or by more than a second
 * if the command opens a poll. Prints nothing with --quiet, and nothing with --json, because
 * standard error then has at most one object. */
void own_clock_say(struct cli *cli, int64_t offset_ms, bool opens_poll);

/* Adds the field `clock_offset_ms` to a reply in JSON if the clock is off by more than a minute. */
void own_clock_add(json_t *reply, int64_t offset_ms);

/* Returns a hint for a command that was refused as expired, or NULL if the clock is not the
 * reason. */
const char *own_clock_hint(struct scope *scope, int64_t offset_ms);

#endif
