/* Keeps a gateway with `follow_settings` in step with the settings of the assembly.
 *
 * The happy path is: start with the stored settings -> ask the cluster every 2 seconds -> the
 * settings differ -> end the event loop -> the caller closes all parts, and opens them with the new
 * configuration -> store the settings. The failure modes are:
 * - No node answers. The gateway keeps its settings.
 * - There is no quorum. A node's own state counts only if it is newer than the last answer, so a
 *   node that lags cannot bring back earlier settings.
 * - The new settings cannot work here. The gateway keeps the former ones, reports the trouble, and
 *   tries again.
 * - The stored settings cannot work at the start. The gateway asks for newer ones before it exits.
 * - The cluster has removed this host (removal.h). The event loop ends too, and the caller waits.
 */
#ifndef WEB_FOLLOWER_H
#define WEB_FOLLOWER_H

#include "server/config.h"
#include "server/gateway.h"

struct follower;

/* Reads the stored settings, or else those of `first_settings`, or else asks the cluster. `own`
 * must outlive the follower. */
struct follower *follower_open(const struct web_config *own);
void follower_close(struct follower *follower);

/* Makes the configuration with which to open the gateway. It is valid until the next call. Errors
 * are those of sites_configure. */
enum conclave_code follower_configure(struct follower *follower, struct web_config **config,
                                      struct settings_error *error) MUST_USE;

/* Notes that the gateway cannot be opened with that configuration. Returns true if there is
 * another one to try. */
bool follower_recover(struct follower *follower, const char *reason) MUST_USE;

/* Notes that the gateway serves, and watches the settings. Calls `changed` once if the gateway
 * should be opened again. */
void follower_start(struct follower *follower, struct gateway *gateway,
                    void (*changed)(struct gateway *gateway));

/* Returns whether `changed` was called because the host is removed. Call it after upstream_close.
 */
bool follower_is_removed(const struct follower *follower);

/* Ends the watch. Call it before upstream_close. */
void follower_stop(struct follower *follower);

#endif
