/* A host: one machine's share of an assembly, which is a node, a gateway, a trustee, a mailer and a
 * backup.
 *
 * `conclave host found` and `join` write the same files wherever these parts lie. A layout decides
 * on the places, and on the owners and services: below one directory for --dir, else in the
 * system's directories.
 *
 *   home     host.json (struct host); `joining` until a join is complete; on the first host
 *            founding.key, founding.json and token. No service reads this directory.
 *   node     conclaved.ini, node.key, ca.pem, ca.key, started/; until the data directory is
 *            prepared also genesis or ticket
 *   web      web.ini, settings.json, ca.pem, reader.key
 *   mail     mail.env, ca.pem, reader.key
 *   trustee  a trustee's directory (services/trustee/home.h)
 *   backup   backup.env, ca.pem, reader.key
 *
 * Functions that return `int` return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_H
#define CONCLAVE_HOST_H

#include "shell/frame/cli.h"

#define HOST_PEER_PORT   7101u
#define HOST_CLIENT_PORT 7201u
#define HOST_MAIL_PORT   7601u

#define HOST_TRUSTEE_USER "conclave-trustee"
#define HOST_MAIL_USER    "conclave-mail"

/* Absolute paths of directories. */
struct host_places {
    const char *home;
    const char *node, *data;
    const char *web, *web_state;
    const char *trustee;
    const char *mail, *mail_state;
    const char *backup, *backup_parts;
};

/* The host's own settings, which options change. They are stored, so a later run needs no option
 * again. */
enum host_setting {
    HOST_ADDRESS,
    HOST_PEER,   /* the port for other nodes */
    HOST_CLIENT, /* the port for clients */
    HOST_HTTP_ADDRESS,
    HOST_WEB_LISTEN,
    HOST_WEB_HTTP_ADDRESS,
    HOST_MAIL_LISTEN,
    HOST_CERTIFICATE,
    HOST_CERTIFICATE_KEY,
    HOST_ACME,
    HOST_ACME_SERVER,
    HOST_PROXIES,
    HOST_SITE,
    HOST_SETTINGS
};

struct host_layout;

/* cli->scope owns the texts. */
struct host {
    const struct host_layout *layout;
    struct host_places places;
    const char *name; /* of the assembly; NULL: nothing is stored yet */
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    uint64_t node_id;                    /* 0: the host has not joined yet */
    bool finished;                       /* `found` or `join` has once run to its end */
    const char *settings[HOST_SETTINGS]; /* NULL: not set */
    /* The assembly's site and certificate when the host last asked, with the names of cluster.get.
     * They apply unless the host has its own (host_setting of settings.h). */
    struct answer assembly;
    bool has_interim_port; /* this run has chosen HOST_WEB_LISTEN, until the assembly decides it */
    bool joins_acme;       /* the cluster that the host is about to join uses ACME */
    const char *endpoints; /* the nodes' client addresses when the host joined, with commas */
    const char *address;   /* the setting, or the IP address that `auto` last stood for */
    bool changed;          /* this run has written something */
    const struct auth_key *saved_trustee; /* a secret to take back; NULL: none */
    /* For the time of host_parts_write: the CA's certificates, and the trustee's public key. */
    const char *ca, *trustee_key;
};

typedef int host_work(struct cli *cli, void *context);

/* Hooks other than `locate` may be NULL. Each can be called again, and then changes nothing. */
struct host_layout {
    /* Sets `name` to the assembly on this machine that belongs to `cluster`, or to NULL if there is
     * none. If `cluster` is NULL, looks for the machine's only assembly. Without this hook, the
     * places do not depend on the name. */
    int (*find)(struct cli *cli, const uint8_t *cluster, const char **name);
    /* Sets the places of the assembly `name`. Creates nothing. */
    int (*locate)(struct cli *cli, const char *name, struct host_places *places);
    /* Creates the directories, and may choose settings that are NULL, such as free ports. It runs
     * before any file is written. Directories that are still missing then get the mode 0700. */
    int (*create)(struct cli *cli, struct host *host);
    /* Gives the files to their users. It runs before conclaved does, and again before `start`. */
    int (*set_owners)(struct cli *cli, struct host *host);
    /* Changes a child process to the node's user, before it executes conclaved. With `reads_all`,
     * the process may still read all files, such as the backup of another user. Returns false with
     * errno set on failure. */
    bool (*become_node)(bool reads_all);
    /* Calls `work`, which uses a service's directory, as that service's user. */
    int (*act_as)(struct cli *cli, const char *user, host_work *work, void *context);
    /* Stops the services, before the node's key is replaced, or the node runs as a child. */
    int (*stop)(struct cli *cli, struct host *host);
    /* Enables and starts the services, and restarts those whose files have changed. Sets
     * host->changed if it does any of this. */
    int (*start)(struct cli *cli, struct host *host);
    /* Runs at the end of `found`, after the output. */
    int (*finish)(struct cli *cli, struct host *host, const char *token);
};

/* The layout of --dir. */
extern const struct host_layout host_layout_directory;

/* Returns the layout that the options ask for, or NULL after an error, with cli->status set. */
const struct host_layout *host_layout_choose(struct cli *cli);

/* Finds the places of the assembly `name`, and reads host.json if it exists. */
int host_open(struct cli *cli, const struct host_layout *layout, const char *name,
              struct host *host) MUST_USE;

/* Writes host.json. */
int host_save(struct cli *cli, struct host *host) MUST_USE;

/* Creates the directories, and locks them against a second command until cli->scope ends. */
int host_create(struct cli *cli, struct host *host) MUST_USE;

/* Calls a hook of the layout, unless it is NULL. */
int host_call(struct cli *cli, struct host *host, int (*hook)(struct cli *cli, struct host *host))
    MUST_USE;

/* Calls `work` as the user, if the layout has users. */
int host_act_as(struct cli *cli, const struct host *host, const char *user, host_work *work,
                void *context) MUST_USE;

/* Returns whether a node has used the data directory. */
bool host_has_data(struct cli *cli, const struct host *host);

/* Returns whether the host must join as a new node: its data is gone, or a join was interrupted. */
bool host_lost_node(struct cli *cli, const struct host *host);

/* Returns the path of a file in one of the places. */
const char *host_path(struct cli *cli, const char *place, const char *name);

/* Writes a file unless it already has this text, and then sets host->changed. */
int host_write(struct cli *cli, struct host *host, const char *path, struct slice text,
               unsigned mode) MUST_USE;

/* Returns the contents of a small file, or NULL if it cannot be read. */
const char *host_read(struct cli *cli, const char *path);

/* Likewise, for a file in a service's directory. Follows no link, and waits for no pipe. */
const char *host_read_untrusted(struct cli *cli, const char *path);

/* Moves a key file, also to another file system, and replaces an existing one. */
int host_move(struct cli *cli, const char *from, const char *to) MUST_USE;

/* Removes a file if it exists. */
int host_remove(struct cli *cli, const char *path) MUST_USE;

/* Reads a JSON file. The answer is missing if the file is missing or is not JSON. */
struct answer host_read_json(struct cli *cli, const char *path);

/* Writes a JSON file as host_write does. */
int host_write_json(struct cli *cli, struct host *host, const char *path, const json_t *json,
                    unsigned mode) MUST_USE;

/* Loads a key file, or makes it for `owner` if it does not exist. The caller wipes the key. */
int host_key(struct cli *cli, struct host *host, const char *path, const char *owner,
             struct auth_key *key) MUST_USE;

/* The names of the settings, which are also those of their options. */
extern const char *const host_setting_names[HOST_SETTINGS];

#endif
