/* Creates the files of a cluster: of a new one for `init`, and of one that continues from a backup
 * for `restore`. */
#ifndef CONCLAVE_INIT_H
#define CONCLAVE_INIT_H

#include "common/auth/genesis.h"
#include "common/base/buffer.h"
#include "shell/frame/cli.h"

/* the longest line of settings that every release reads, so that a host can go back to 1.1.0 */
#define INIT_LINE_BYTES 198

struct init_node {
    uint64_t id;
    const char *peer, *client; /* addresses */
    const char *key_path;      /* NULL: node<N>.key in the directory */
    uint8_t public_key[AUTH_PUBLIC_KEY_BYTES];
};

struct init {
    const char *name;
    const char *chair;
    const char *chair_name, *reads; /* NULL: not in the genesis */
    const char *out;
    /* the clusters that a restored one continues; NULL: a new cluster */
    const struct genesis_former *former;
    const char *backup;    /* with `former`: the backup file, for the printed start commands */
    const char *directory; /* absolute path of `out` */
    bool tls;
    const char *certs; /* with TLS: the directory of the certificates */
    struct init_node nodes[LIMIT_NODES];
    size_t node_count;
    /* The first log time. For a restored cluster this is the log time at the end of the backup,
     * because this machine's clock, if it is ahead, would close the open polls. */
    uint64_t created_ms;
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct buffer command; /* the signed genesis command */
};

/* These functions return 0, or the exit status of an error that they have reported. */

/* Checks that the cluster's name fits into a line of the files. */
int init_check_name(struct cli *cli, const char *name) MUST_USE;

/* Reads --reads. Every way to set up a cluster takes the default from here. A genesis without the
 * field is public, so a new one always has it. */
[[nodiscard]] int init_parse_reads(struct cli *cli, const char **reads);

/* Reads the nodes from --node. Sets `tls` if an address requires it. */
int init_parse_nodes(struct cli *cli, struct init *init) MUST_USE;

/* Checks that there is no cluster in the directory `out` yet. Returns 0, or the exit status. */
int init_check_new(struct cli *cli, const char *out) MUST_USE;

/* Creates the directory of --out. Refuses a directory that already has a cluster. */
int init_make_directory(struct cli *cli, struct init *init) MUST_USE;

/* Makes the nodes' keys, and signs the genesis command with cli->key. */
int init_sign(struct cli *cli, struct init *init) MUST_USE;

/* Writes only the file `genesis`, which must not exist. */
int init_write_genesis(struct cli *cli, const struct init *init) MUST_USE;

/* Writes all files. The genesis file is last, so that its existence means that the others are
 * complete. */
int init_write(struct cli *cli, const struct init *init) MUST_USE;

/* Prints the new files and the commands that start the nodes. `made` means that the chair's key is
 * new. */
void init_print(struct cli *cli, const struct init *init, bool made);

#define INIT_NODE_OPTION                                                                        \
    {                                                                                           \
        .name = "node", .argument = "N=PEER,CLIENT", .repeatable = true,                        \
        .help = "A node's id, its address for other nodes and its address for clients; repeat " \
                "for each node"                                                                 \
    }
#define INIT_READS_OPTION                                                                       \
    {                                                                                           \
        .name = "reads", .argument = "WHO", .help = "Who may read: members (default) or public" \
    }

#define INIT_TLS_OPTION                                                                          \
    {                                                                                            \
        .name = "tls", .help = "Encrypt all connections, and make the certificates (default if " \
                               "an address is not loopback)"                                     \
    }
#define INIT_OUT_OPTION                                                     \
    {                                                                       \
        .name = "out", .argument = "DIR",                                   \
        .help = "The directory for the files; created if it does not exist" \
    }

#endif
