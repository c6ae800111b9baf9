/* Tells the owner of an agent that it needs a person: a duty with a deadline stays undone, or an
 * item is one that no tool may settle. The cause does not matter, so the alerts depend only on the
 * time and on the last list that could be read.
 *
 * The ledger's field `alerts` is {KEY: {item, at: the time of its next alert}}. A member can
 * open many straw polls, so all of them also wait for the time `straw_alert`. */
#ifndef CONCLAVE_AGENT_ALERT_H
#define CONCLAVE_AGENT_ALERT_H

#include "shell/frame/cli.h"

#define ALERT_AFTER_MS 3600000u /* or after half of the time that is left, if that is less */

/* Makes `alerts` follow the list. Returns whether the ledger has changed. */
bool alert_watch(struct answer ledger, struct answer list, uint64_t now_ms);

/* Returns the items whose alert is due by `time_ms`. Lowers `wake_ms` to the next other alert. */
struct answer alert_due(struct answer ledger, uint64_t time_ms, uint64_t *wake_ms);

/* Sets the next alert of these items. `pause_ms` is the result of alert_send. */
void alert_postpone(struct answer ledger, struct answer items, uint64_t now_ms, uint64_t pause_ms);

/* Prints an alert, and passes it to the command of --alert. `items` is an array or missing. Returns
 * how long to wait before repeating it: a day, or minutes if the command has failed. */
uint64_t alert_send(struct cli *cli, const char *member, const char *cause, struct answer items);

#endif
