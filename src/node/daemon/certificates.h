/* Loads a node's certificates: at the start, on SIGHUP, and after their files were replaced. The
 * log warns for 30 days before a certificate expires, more often towards the end.
 *
 * A node with `ca_key` makes a new certificate at each of these times, and whenever
 * certificates_need_renewal says so. */
#ifndef DAEMON_CERTIFICATES_H
#define DAEMON_CERTIFICATES_H

#include "common/base/clock.h"
#include "node/daemon/config.h"
#include "common/tls/tls.h"

/* The interval between calls of certificates_watch. */
#define CERTIFICATES_WATCH_MS (10u * 1000u)

#define CERTIFICATES_KEPT "cannot reload the certificates: keeping the old ones"

/* When the node last warned that a certificate expires. All zeros: it has not warned yet. */
struct certificates_warning {
    uint64_t every_ms;  /* interval between warnings; 0: none was due */
    uint64_t warned_ms; /* monotonic time of the last warning */
};

struct certificates_warnings {
    struct certificates_warning node, ca;
};

enum certificates_time {
    CERTIFICATES_VALID_NOW,
    /* Accepts any validity period; used at the start. A node with an expired certificate, or a
     * clock that is not set yet, keeps running, reports the reason, and recovers without a
     * restart. */
    CERTIFICATES_ANY_TIME
};

/* Loads the certificates. Checks what tls_context_open checks, and that the certificate names the
 * node config->node_id of the cluster `cluster_id` (NULL: of any cluster). Returns CONFIG, or IO if
 * a retry may help. The caller releases the context. */
enum conclave_code certificates_open(const struct config *config, const uint8_t *cluster_id,
                                     enum certificates_time time, struct tls_context **context,
                                     struct settings_error *error) MUST_USE;

/* Checks the configuration as certificates_open does at the start. A joining node may lack its node
 * key, because its first start creates that key. */
enum conclave_code certificates_check(const struct config *config, const uint8_t *cluster_id,
                                      struct settings_error *error) MUST_USE;

/* Returns a number that changes when one of the files is replaced. */
uint64_t certificates_stamp(const struct config *config);

/* Returns true if the certificate files have changed since certificates_stamp returned `read`, and
 * have not changed since the last call. The second condition waits for the end of a replacement,
 * because the files may be replaced one by one. `seen` keeps the stamp between calls. */
bool certificates_replaced(const struct config *config, uint64_t read, uint64_t *seen) MUST_USE;

/* Returns true if the node has made its own certificate, and should make a new one: fewer than
 * CERTIFICATES_RENEW_DAYS are left and the CA lasts longer, or the clock was set back. So the
 * warnings never begin, and nodes connect even if their clocks differ by that many days. `context`
 * may be NULL. */
#define CERTIFICATES_RENEW_DAYS 60u
bool certificates_need_renewal(const struct tls_context *context, uint64_t wall_ms) MUST_USE;

/* Returns true if a warning about a certificate that expires at `ends_ms` is due, and records it in
 * `warning`. Warnings come once a day in the last 30 days, every 6 hours in the last week, every
 * hour on the last day, and every 10 minutes after the expiry. */
bool certificates_due(struct certificates_warning *warning, uint64_t ends_ms, uint64_t wall_ms,
                      uint64_t monotonic_ms) MUST_USE;

/* Logs the warnings that are due. */
void certificates_watch(struct certificates_warnings *warnings, const struct tls_context *context,
                        const struct clock *clock);

/* Logs a reload, with the files that were read. */
void certificates_log_reloaded(const struct config *config);

#endif
