/* Makes the files in a directory of certificates. See certs_make.h. */
#include "commands/cluster/certs_make.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "shell/files/directory.h"

/* Both paths are "" if memory runs out, so that no certificate is written without its key. */
static struct issue_files files_of(struct scope *scope, const char *directory, const char *name)
{
    struct issue_files files = {.certificate = scope_format(scope, "%s/%s.pem", directory, name),
                                .key = scope_format(scope, "%s/%s.key", directory, name)};
    return scope->failed ? (struct issue_files){.certificate = "", .key = ""} : files;
}

struct issue_files certs_ca_files(struct scope *scope, const char *directory)
{
    return files_of(scope, directory, "ca");
}

struct issue_files certs_node_files(struct scope *scope, const char *directory, uint64_t node_id)
{
    return files_of(scope, directory, scope_format(scope, "node%" PRIu64, node_id));
}

struct issue_files certs_client_files(struct scope *scope, const char *directory, const char *name)
{
    return files_of(scope, directory, scope_format(scope, "client-%.64s", name));
}

int certs_fail(struct cli *cli, enum conclave_code code, const struct tls_error *error)
{
    const char *hint = "";
    if (code == CONCLAVE_USAGE) {
        hint = "existing files are never overwritten: replace them with `conclave certs renew` or "
               "`conclave certs rotate`";
    }
    return cli_error(cli, code == CONCLAVE_BAD_VALUE ? CONCLAVE_USAGE : code, hint, "%s",
                     error->text);
}

int certs_make_directory(struct cli *cli, const char *directory)
{
    if (strlen(directory) >= CERTS_DIRECTORY_BYTES) {
        return cli_usage(cli, "%s: the path is too long", directory);
    }
    if (!directory_make_parents(scope_format(&cli->scope, "%s/", directory))) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", directory,
                         strerror(errno));
    }
    return 0;
}

int certs_make_ca(struct cli *cli, const char *directory,
                  const uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES], const char *name,
                  enum issue_algorithm algorithm, unsigned days, bool beside_the_old)
{
    struct tls_error error;
    const struct issue_files files = certs_ca_files(&cli->scope, directory);
    struct issue_request request = {
        .kind = CERTIFICATE_CA, .name = name, .algorithm = algorithm, .days = days};
    memcpy(request.cluster_id, cluster_id, sizeof request.cluster_id);
    enum conclave_code code = issue_ca(&request, &files, beside_the_old, &error);
    return code == CONCLAVE_OK ? 0 : certs_fail(cli, code, &error);
}

int certs_make_node(struct cli *cli, const char *directory,
                    const uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES], uint64_t node_id,
                    const char *const *hosts, size_t host_count, enum issue_algorithm algorithm,
                    unsigned days)
{
    struct tls_error error;
    const struct issue_files ca = certs_ca_files(&cli->scope, directory);
    const struct issue_files files = certs_node_files(&cli->scope, directory, node_id);
    struct issue_request request = {.kind = CERTIFICATE_NODE,
                                    .node_id = node_id,
                                    .host_count = host_count,
                                    .algorithm = algorithm,
                                    .days = days};
    ASSERT(host_count <= ISSUE_HOSTS_MAX);
    memcpy(request.cluster_id, cluster_id, sizeof request.cluster_id);
    for (size_t i = 0; i < host_count; i++) {
        request.hosts[i] = hosts[i];
    }
    enum conclave_code code = issue_certificate(&request, &ca, &files, &error);
    return code == CONCLAVE_OK ? 0 : certs_fail(cli, code, &error);
}
