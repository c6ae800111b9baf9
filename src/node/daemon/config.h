/* The configuration of a node, from flags, environment and an INI file. Flags override the
 * environment, which overrides the file.
 *
 * Each error is one line that says where the setting was given, what is wrong with it, and the
 * likely correction. `--check-config` and the start of a node use the same two functions, so they
 * refuse the same configurations.
 */
#ifndef DAEMON_CONFIG_H
#define DAEMON_CONFIG_H

#include "common/base/logger.h"
#include "node/daemon/settings.h"
#include "common/service/settings_load.h"

struct config {
    enum settings_action action;
    const char *file;      /* path from --config or CONCLAVE_CONFIG, or NULL; owned by the caller */
    const char *bootstrap; /* --bootstrap, or NULL */
    const char *join;      /* --join, or NULL; excludes `bootstrap` */
    const char *restore;   /* --restore, or NULL; only with --bootstrap */
    bool prepare;          /* --prepare */
    struct settings settings;
    uint64_t node_id;
    unsigned connection_rate, member_rate; /* requests or commands per second; 0: no limit */
    unsigned member_mib; /* disk space that a member's commands may use per day; 0: no limit */
    uint64_t idle_ms;    /* idle time after which a client connection may be closed; 0: no limit */
    unsigned workers, heartbeat_ms, election_ms;
    uint64_t catch_up_entries, catch_up_bytes_a_second;
    bool lib25519;   /* use lib25519 if it is installed */
    bool tls;        /* certificates are given */
    bool has_ca_key; /* the node makes its own certificate, for its node key */
    bool client_certificates_required;
    enum logger_level log_level;
    enum logger_format log_format;
};

/* Reads the configuration, and checks everything that needs no file but the configuration file.
 * Returns CONFIG with `error` set. `environment` has the format of environ. For the actions HELP
 * and VERSION, nothing else is read. */
enum conclave_code config_load(struct config *config, int argc, char **argv,
                               char *const *environment, struct settings_error *error) MUST_USE;

/* Checks the configuration against the disk: the data directory (exists or can be created), the log
 * file's directory, the certificates, the ticket, and the genesis file, which must contain this
 * node. Returns CONFIG with `error` set. */
enum conclave_code config_check(const struct config *config, struct settings_error *error) MUST_USE;

/* Prints the text of --help. */
void config_help(void);

#endif
