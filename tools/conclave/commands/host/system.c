/* Implements the system's layout, and `conclave host heal`. See system.h. */
#include "commands/host/system.h"

#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/library/connection.h"
#include "common/base/portable.h"
#include "common/net/address.h"
#include "shared/hosts/assembly.h"
#include "shared/hosts/settings.h"
#include "commands/host/host_commands.h"
#include "commands/host/join.h"
#include "commands/host/local_node.h"
#include "commands/host/owners.h"
#include "commands/host/parts.h"
#include "commands/host/ports.h"
#include "commands/host/remote.h"
#include "commands/host/units.h"

#define PROBE_PAUSE_MS 100

static int find(struct cli *cli, const uint8_t *cluster, const char **name)
{
    struct directory names = assembly_names(cli);
    *name = cluster == NULL && names.count == 1 ? names.names[0] : NULL;
    for (size_t i = 0; cluster != NULL && i < names.count; i++) {
        struct host host;
        TRY(assembly_open(cli, names.names[i], &host));
        if (memcmp(host.cluster, cluster, sizeof host.cluster) == 0) {
            *name = names.names[i];
        }
    }
    return 0;
}

/* Checks that a new assembly takes nothing over that is on this machine already. */
static int check_new(struct cli *cli, const struct host *host)
{
    bool has_ports = args_given(&cli->args, "peer-port") && args_given(&cli->args, "client-port");
    if (assembly_has_init_node() && !has_ports) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "to run another assembly beside that node, give --peer-port and "
                         "--client-port that the node does not use",
                         "this machine has a node from `conclave init` (conclaved.service), which "
                         "this command would not convert");
    }
    /* A `secret` alone was put there by the operator (trustee_secret.h). */
    bool has_trustee = access(host_path(cli, host->places.trustee, "cluster"), F_OK) == 0;
    if (has_trustee || host_has_data(cli, host)) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "move that directory away, or choose another name with --name. "
                         "--trustee-secret takes a trustee's file `secret` back",
                         "%s has data, but %s has no settings for it",
                         has_trustee ? host->places.trustee : host->places.data, host->places.home);
    }
    return 0;
}

/* Checks that certbot is installed, and that no other gateway of this machine has port 80, at which
 * the ACME server checks the site. */
static int check_acme(struct cli *cli, const struct host *host)
{
    bool joins_acme = host->joins_acme && !host->finished && !host_has_own_encryption(host);
    if (host->settings[HOST_ACME] == NULL && !joins_acme) {
        return 0;
    }
    if (access("/usr/bin/certbot", X_OK) != 0 && access("/usr/local/bin/certbot", X_OK) != 0) {
        return cli_error(
            cli, CONCLAVE_CONFIG, "apt install certbot", "%s needs the program certbot",
            joins_acme ? "the assembly gets its certificate by ACME, which" : "--acme");
    }
    struct directory names = assembly_names(cli);
    for (size_t i = 0; i < names.count; i++) {
        struct host other;
        if (strcmp(names.names[i], host->name) != 0 &&
            assembly_open(cli, names.names[i], &other) == 0 &&
            host_setting(&other, HOST_ACME) != NULL) {
            return cli_error(cli, CONCLAVE_CONFIG, "use --certificate, or a proxy and --proxies",
                             "--acme needs port 80, which the assembly %s uses for the same",
                             names.names[i]);
        }
    }
    return 0;
}

static int stop(struct cli *cli, struct host *host)
{
    struct units units = units_of(cli, host->name);
    /* A restore writes to the mailer's directory. */
    TRY(args_given(&cli->args, "restore") ? units_run(cli, "stop", units.mail) : 0);
    return units_run(cli, "stop", units.node);
}

static int create(struct cli *cli, struct host *host)
{
    bool is_new = access(host_path(cli, host->places.home, "host.json"), F_OK) != 0;
    TRY(remote_check_options(cli));
    if (is_new) {
        TRY(check_new(cli, host));
    }
    TRY(check_acme(cli, host));
    TRY(ports_choose(cli, host, is_new && strcmp(cli->command->verb, "found") == 0));
    /* The node's service may be trying to heal, and would hold the lock on the settings. */
    if (!is_new && host_lost_node(cli, host)) {
        TRY(stop(cli, host));
    }
    TRY(ports_check(cli, host));
    return owners_create_directories(cli, host);
}

/* Returns true if the gateway answers its readiness probe with the status 200. */
static bool is_gateway_ready(const union net_address *address)
{
    static const char request[] = "GET /readyz HTTP/1.0\r\n\r\n";
    const struct timeval limit = {.tv_sec = 2};
    char answer[sizeof "HTTP/1.0 200"] = "";
    int fd = portable_socket(address->any.sa_family, SOCK_STREAM, true);
    if (fd < 0) {
        return false;
    }
    (void)setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    (void)setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    bool has_answer = connect(fd, &address->any, sizeof *address) == 0 &&
                      portable_send(fd, slice_of_text(request)) > 0 &&
                      recv(fd, answer, sizeof answer - 1, MSG_WAITALL) > 0;
    (void)close(fd);
    return has_answer && strstr(answer, " 200") != NULL;
}

static int await_gateway(struct cli *cli, const struct host *host, const char *unit)
{
    union net_address address;
    struct codec_error error;
    const char *text = host->settings[HOST_WEB_HTTP_ADDRESS];
    if (net_address_parse(text, false, &address, &error) != CONCLAVE_OK) {
        return cli_usage(cli, "--web-http-address: %s", error.text);
    }
    uint64_t end_ms = client_now_ms() + local_node_patience_ms(cli);
    while (!is_gateway_ready(&address)) {
        if (client_now_ms() >= end_ms || !units_is_active(cli, unit)) {
            return cli_error(cli, CONCLAVE_UNREACHABLE, units_journal_hint(cli, unit),
                             "%s is not ready: see http://%s/readyz", unit, text);
        }
        (void)poll(NULL, 0, PROBE_PAUSE_MS);
    }
    return 0;
}

/* Enables and starts a unit. Sets host->changed if either was necessary. */
static int bring_up(struct cli *cli, struct host *host, const char *unit, bool must_restart)
{
    if (!units_is_enabled(cli, unit)) {
        host->changed = true;
        TRY(units_run(cli, "enable", unit));
    }
    if (must_restart || !units_is_active(cli, unit)) {
        host->changed = true;
        TRY(units_run(cli, "restart", unit));
    }
    return 0;
}

/* Restarts node, gateway and mailer only if their own files are newer than their processes. So a
 * new certificate does not restart the node, and a repeated command completes an interrupted one.
 */
static int start(struct cli *cli, struct host *host)
{
    struct units units = units_of(cli, host->name);
    struct local_node node = {units.node, scope_number(&cli->scope, host->node_id)};
    bool is_node_stale = units_has_newer_files(cli, units.node, host->places.node);
    bool is_web_stale = units_has_newer_files(cli, units.web, host->places.web);
    bool is_mail_stale = units_has_newer_files(cli, units.mail, host->places.mail);
    bool has_new_files = host->changed;
    TRY(bring_up(cli, host, units.node, is_node_stale));
    TRY(bring_up(cli, host, units.trustee, has_new_files || is_node_stale));
    TRY(bring_up(cli, host, units.timer, false));
    TRY(assembly_use(cli, host));
    TRY(local_node_require(cli, &node, local_node_why_not_in_service));
    /* A joining host learns the site, and so the gateway's port, only after `create`. */
    TRY(ports_check(cli, host));
    TRY(bring_up(cli, host, units.mail, is_mail_stale));
    TRY(bring_up(cli, host, units.web, is_web_stale));
    return await_gateway(cli, host, units.web);
}

int system_renew_files(struct cli *cli, struct host *host)
{
    struct units units = units_of(cli, host->name);
    host->layout = system_layout(cli);
    TRY(host->layout == NULL ? cli->status : ports_choose(cli, host, false));
    TRY(owners_create_directories(cli, host));
    TRY(host_parts_write(cli, host));
    TRY(bring_up(cli, host, units.mail, units_has_newer_files(cli, units.mail, host->places.mail)));
    if (!units_is_active(cli, units.web) ||
        !units_has_newer_files(cli, units.web, host->places.web)) {
        return 0;
    }
    TRY(units_run(cli, "restart", units.web));
    return await_gateway(cli, host, units.web);
}

const struct host_layout *system_layout(struct cli *cli)
{
    static const struct host_layout layout = {.find = find,
                                              .locate = assembly_locate,
                                              .create = create,
                                              .set_owners = owners_give_secrets,
                                              .become_node = owners_become_node,
                                              .act_as = owners_act_as,
                                              .stop = stop,
                                              .start = start,
                                              .finish = remote_join};
    (void)umask(022); /* the services must be able to read their settings */
    cli->status = units_check_access(cli);
    return cli->status == 0 ? &layout : NULL;
}

/* Restarts the other services, whose data may have been lost together with the node's. */
static int restart_neighbours(struct cli *cli, struct host *host)
{
    struct units units = units_of(cli, host->name);
    TRY(units_restart_later(cli, units.trustee));
    TRY(units_is_enabled(cli, units.mail) ? units_restart_later(cli, units.mail) : 0);
    return units_is_enabled(cli, units.web) ? units_restart_later(cli, units.web) : 0;
}

int host_run_heal(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    const struct host_layout *system = system_layout(cli);
    struct host host;
    if (system == NULL) {
        return cli->status;
    }
    TRY(assembly_open(cli, name, &host));
    if (!host_lost_node(cli, &host)) {
        return host_drop_founding_key(cli, &host);
    }
    fprintf(cli->output.error, "%s has no node's data: joining the cluster as a new node\n",
            host.places.data);
    /* The node's unit runs this command, so the command must neither stop nor start that unit. */
    struct host_layout layout = *system;
    layout.create = owners_create_directories;
    layout.stop = NULL;
    layout.start = restart_neighbours;
    return host_join_again(cli, &layout, name);
}
