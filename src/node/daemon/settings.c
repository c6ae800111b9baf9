/* Defines the settings of conclaved. */
#include "node/daemon/settings.h"

#include "node/rpc/reports.h"
#include "node/rpc/rpc.h"
#include "common/base/rate.h"
#include "common/auth/auth.h"
#include "common/net/endpoint.h"

static const char *const client_certificates[] = {"optional", "required", NULL};
static const char *const lib25519_uses[] = {"auto", "off", NULL};

static enum conclave_code check_address(const char *text, const char *where,
                                        struct settings_error *error)
{
    union net_address address;
    struct codec_error why;
    if (text[0] == '\0') {
        return CONCLAVE_OK;
    }
    enum conclave_code code = net_address_parse(text, false, &address, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", where, why.text);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_advertised(const char *text, const char *where,
                                           struct settings_error *error)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    if (text[0] == '\0') {
        return CONCLAVE_OK;
    }
    if (net_endpoint_parse(text, &endpoint, &why) != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", where, why.text);
        return CONCLAVE_CONFIG;
    }
    if (net_endpoint_is_wildcard(&endpoint)) {
        settings_error_set(error, "%s: nobody can connect to %s (did you mean \"auto:%u\"?)", where,
                           text, endpoint.port);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

/* Does not repeat the text in the error, because it may be a secret key given by mistake. */
static enum conclave_code check_public_key(const char *text, const char *where,
                                           struct settings_error *error)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    if (text[0] != '\0' && auth_public_key_parse(text, key) != CONCLAVE_OK) {
        settings_error_set(error, "%s: not a public key as `conclave key show` prints it", where);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_services(const char *text, const char *where,
                                         struct settings_error *error)
{
    struct reports reports;
    if (!reports_expect(&reports, text, 0)) {
        settings_error_set(error, "%s: not a list such as \"gateway, mailer, backup\"", where);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

const struct setting_info settings_table[SETTING_COUNT] = {
    [SETTING_NODE_ID] = {"node", "id", "CONCLAVE_NODE_ID", "node-id", SETTING_NUMBER,
                         .required = true, .min = 1, .max = INT64_MAX, .value_name = "N",
                         .help = "this node's number in the genesis file (required)"},
    [SETTING_DATA_DIR] = {"node", "data_dir", "CONCLAVE_DATA_DIR", "data-dir", SETTING_TEXT,
                          .default_value = "/var/lib/conclave", .value_name = "DIR",
                          .help = "directory of the log and the state"},
    [SETTING_NODE_KEY] = {"node", "node_key", "CONCLAVE_NODE_KEY", "node-key", SETTING_TEXT,
                          .default_value = "", .value_name = "FILE",
                          .help = "the key that signs checkpoints, mode 0600 (default: the data "
                                  "directory's name and .key)"},
    [SETTING_LISTEN_PEER] =
        {"node", "listen_peer", "CONCLAVE_LISTEN_PEER", "listen-peer", SETTING_TEXT,
         .check = check_address, .default_value = "", .value_name = "IP:PORT",
         .help = "listen here for other nodes, instead of the address in the genesis file"},
    [SETTING_LISTEN_CLIENT] =
        {"node", "listen_client", "CONCLAVE_LISTEN_CLIENT", "listen-client", SETTING_TEXT,
         .check = check_address, .default_value = "", .value_name = "IP:PORT",
         .help = "listen here for clients, instead of the address in the genesis file"},
    [SETTING_ADVERTISE_PEER] =
        {"node", "advertise_peer", "CONCLAVE_ADVERTISE_PEER", "advertise-peer", SETTING_TEXT,
         .check = check_advertised, .default_value = "", .value_name = "HOST:PORT",
         .help = "tell the cluster that other nodes reach this one here; HOST may be auto"},
    [SETTING_ADVERTISE_CLIENT] =
        {"node", "advertise_client", "CONCLAVE_ADVERTISE_CLIENT", "advertise-client", SETTING_TEXT,
         .check = check_advertised, .default_value = "", .value_name = "HOST:PORT",
         .help = "tell the cluster that clients reach this node here; HOST may be auto"},
    [SETTING_READER_KEY] =
        {"node", "reader_key", "CONCLAVE_NODE_READER_KEY", "reader-key", SETTING_TEXT,
         .check = check_public_key, .default_value = "", .value_name = "KEY",
         .help = "the public key with which this host's gateway and backup may read"},
    [SETTING_TRUSTEE_KEY] = {"node", "trustee_key", "CONCLAVE_NODE_TRUSTEE_KEY", "trustee-key",
                             SETTING_TEXT, .check = check_public_key, .default_value = "",
                             .value_name = "KEY", .help = "the public key of this host's trustee"},
    [SETTING_SERVICES] = {"node", "services", "CONCLAVE_NODE_SERVICES", "services", SETTING_TEXT,
                          .check = check_services, .default_value = "", .value_name = "LIST",
                          .help = "those of gateway, mailer and backup that this host must run"},
    [SETTING_HOLD_RAISE] = {"node", "hold_raise", "CONCLAVE_HOLD_RAISE", "hold-raise",
                            SETTING_NUMBER, .max = 1, .default_value = "0", .value_name = "0|1",
                            .help = "1: the cluster does not raise its state machine version by "
                                    "itself, so that it can go back to the former release"},
    [SETTING_WORKERS] = {"node", "workers", "CONCLAVE_WORKERS", "workers", SETTING_NUMBER, .min = 1,
                         .max = 64, .default_value = "2", .value_name = "N",
                         .help = "threads that verify signatures"},
    [SETTING_LIB25519] = {"node", "lib25519", "CONCLAVE_LIB25519", "lib25519", SETTING_CHOICE,
                          .choices = lib25519_uses, .default_value = "auto", .value_name = "USE",
                          .help = "auto or off: whether lib25519, if it is installed, speeds up "
                                  "signature checks"},
    [SETTING_TLS_CA] = {"tls", "ca", "CONCLAVE_TLS_CA", "tls-ca", SETTING_TEXT, .default_value = "",
                        .value_name = "FILE",
                        .help = "certificates of the cluster's CA; with the next two, connections "
                                "are encrypted; SIGHUP reloads all three"},
    [SETTING_TLS_CERTIFICATE] = {"tls", "certificate", "CONCLAVE_TLS_CERTIFICATE",
                                 "tls-certificate", SETTING_TEXT, .default_value = "",
                                 .value_name = "FILE", .help = "this node's certificate"},
    [SETTING_TLS_KEY] = {"tls", "key", "CONCLAVE_TLS_KEY", "tls-key", SETTING_TEXT,
                         .default_value = "", .value_name = "FILE",
                         .help = "the certificate's key, readable only by its owner"},
    [SETTING_TLS_CA_KEY] = {"tls", "ca_key", "CONCLAVE_TLS_CA_KEY", "tls-ca-key", SETTING_TEXT,
                            .default_value = "", .value_name = "FILE",
                            .help = "the CA's key, instead of certificate and key: the node makes "
                                    "its own certificate, and admits hosts that have a token"},
    [SETTING_TLS_CLIENTS] = {"tls", "client_certificates", "CONCLAVE_TLS_CLIENT_CERTIFICATES",
                             "tls-client-certificates", SETTING_CHOICE,
                             .choices = client_certificates, .default_value = "optional",
                             .value_name = "WHICH",
                             .help = "optional or required: whether clients need a certificate"},
    [SETTING_CONNECTION_RATE] =
        {"limits", "connection_requests", "CONCLAVE_CONNECTION_REQUESTS", "connection-requests",
         SETTING_NUMBER, .max = RATE_MAX, .default_value = "1000", .value_name = "N",
         .help = "requests a second on one connection while the node is overloaded; 0: no limit; "
                 "validly signed commands do not count"},
    [SETTING_MEMBER_RATE] = {"limits", "member_commands", "CONCLAVE_MEMBER_COMMANDS",
                             "member-commands", SETTING_NUMBER, .max = RATE_MAX,
                             .default_value = "200", .value_name = "N",
                             .help = "commands a second by one member, except chairs; 0: no limit"},
    [SETTING_MEMBER_MIB] =
        {"limits", "member_mib", "CONCLAVE_MEMBER_MIB", "member-mib", SETTING_NUMBER,
         .max = RPC_DISK_MIB_MAX, .default_value = "64", .value_name = "MIB",
         .help = "disk space a day for the commands of one member, except chairs; 0: no limit"},
    [SETTING_IDLE_S] =
        {"limits", "idle_s", "CONCLAVE_IDLE_S", "idle-s", SETTING_NUMBER, .max = 86400,
         .default_value = "600", .value_name = "SECONDS",
         .help = "time without requests after which a client's connection is closed; 0: never"},
    [SETTING_HEARTBEAT_MS] = {"raft", "heartbeat_ms", "CONCLAVE_HEARTBEAT_MS", "heartbeat-ms",
                              SETTING_NUMBER, .min = 5, .max = 60000, .default_value = "50",
                              .value_name = "MS",
                              .help = "interval between heartbeats of a leader"},
    [SETTING_ELECTION_MS] =
        {"raft", "election_ms", "CONCLAVE_ELECTION_MS", "election-ms", SETTING_NUMBER, .min = 15,
         .max = 600000, .default_value = "300", .value_name = "MS",
         .help = "time without contact to the leader before an election; at least 3 heartbeats"},
    [SETTING_CATCH_UP_ENTRIES] = {"raft", "catch_up_entries", "CONCLAVE_CATCH_UP_ENTRIES",
                                  "catch-up-entries", SETTING_NUMBER, .min = 8, .max = UINT32_MAX,
                                  .default_value = "512", .value_name = "N",
                                  .help = "a node that lacks more log entries than this fetches "
                                          "them in chunks, from a follower if possible"},
    [SETTING_CATCH_UP_KIB] = {"raft", "catch_up_kib_s", "CONCLAVE_CATCH_UP_KIB_S", "catch-up-kib-s",
                              SETTING_NUMBER, .min = 256, .max = 16777216, .default_value = "32768",
                              .value_name = "N",
                              .help = "limit in KiB a second for log chunks sent to other nodes"},
    [SETTING_LOG_LEVEL] = {"log", "level", "CONCLAVE_LOG_LEVEL", "log-level", SETTING_CHOICE,
                           .choices = settings_log_levels, .default_value = "info",
                           .value_name = "LEVEL", .help = "debug, info, warn, error or off"},
    [SETTING_LOG_FORMAT] = {"log", "format", "CONCLAVE_LOG_FORMAT", "log-format", SETTING_CHOICE,
                            .choices = settings_log_formats, .default_value = "logfmt",
                            .value_name = "FORMAT", .help = "logfmt or json"},
    [SETTING_LOG_FILE] = {"log", "file", "CONCLAVE_LOG_FILE", "log-file", SETTING_TEXT,
                          .default_value = "", .value_name = "FILE",
                          .help = "log to this file instead of standard error; SIGHUP reopens it"},
    [SETTING_HTTP_ADDRESS] =
        {"http", "address", "CONCLAVE_HTTP_ADDRESS", "http-address", SETTING_TEXT,
         .check = check_address, .default_value = "", .value_name = "IP:PORT",
         .help = "serve /metrics, /livez and /readyz here, unencrypted; off by default"},
};

const struct setting_table node_settings = {
    .program = "conclaved",
    .settings = settings_table,
    .count = SETTING_COUNT,
    .prefix = "CONCLAVE_",
    .file_variable = "CONCLAVE_CONFIG",
};
