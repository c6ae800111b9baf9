/* Makes a directory of certificates, for `conclave certs` and `conclave init`:
 *
 *   ca.pem             the CA's certificates, the newest first; two while the CA is being replaced
 *   ca.key             the secret key of the newest CA; must not be on a node, because it can sign
 *                      certificates for new nodes
 *   nodeN.pem .key     a node's certificate and key
 *   client-NAME...     a client's certificate and key
 */
#ifndef CONCLAVE_CERTS_MAKE_H
#define CONCLAVE_CERTS_MAKE_H

#include "shell/frame/cli.h"
#include "common/tls/issue.h"

#define CERTS_CA_DAYS         3650u
#define CERTS_DAYS            397u
#define CERTS_DIRECTORY_BYTES (CLI_PATH_BYTES - 128u)

/* Return the paths of the CA's, a node's and a client's files in `directory`. */
struct issue_files certs_ca_files(struct scope *scope, const char *directory);
struct issue_files certs_node_files(struct scope *scope, const char *directory, uint64_t node_id);
struct issue_files certs_client_files(struct scope *scope, const char *directory, const char *name);

/* Prints the reason why a certificate could not be made. Returns the exit status. */
int certs_fail(struct cli *cli, enum conclave_code code, const struct tls_error *error);

/* Creates the directory with mode 0700 if it does not exist. Returns 0, or the exit status. */
int certs_make_directory(struct cli *cli, const char *directory) MUST_USE;

/* Make a new CA, and a node's certificate for the hosts in these addresses ("IP:PORT"). Return 0,
 * or the exit status. */
int certs_make_ca(struct cli *cli, const char *directory,
                  const uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES], const char *name,
                  enum issue_algorithm algorithm, unsigned days, bool beside_the_old) MUST_USE;
int certs_make_node(struct cli *cli, const char *directory,
                    const uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES], uint64_t node_id,
                    const char *const *hosts, size_t host_count, enum issue_algorithm algorithm,
                    unsigned days) MUST_USE;

#endif
