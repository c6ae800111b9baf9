/* Stores contexts. A context names an assembly, and the key with which the user acts there.
 *
 * These files are in $XDG_CONFIG_HOME/conclave, or ~/.config/conclave:
 *
 *     contexts/NAME.json       one file for each context, so that no login can undo another
 *     current-context          a line with the name of the default context
 *     keys/NAME.key            key files that `login` has made; never replaced or deleted
 *     certificates/HASH.pem    copies of trusted certificates
 *
 * A context's paths into this directory are relative, so that it can be copied as a whole.
 * Functions that return `int` return 0, or the exit status of an error that they have reported.
 * cli->settings owns all texts of a context. */
#ifndef CONCLAVE_CONTEXT_STORE_H
#define CONCLAVE_CONTEXT_STORE_H

#include "shell/frame/cli.h"

#define CONTEXT_NAME_BYTES 64u

struct saved_context {
    const char *name;
    const char *endpoints; /* separated by commas */
    const char *address;   /* the same without passwords, for messages */
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    const char *key;                                /* the file need not exist yet */
    const char *ca, *certificate, *certificate_key; /* NULL: none */
    const char *assembly, *member;                  /* as at the last login; NULL: unknown */
    const char *asked_as; /* the name with which a stranger has asked to join, or NULL */
    /* The id before the first accepted restore, which names state directories; NULL: `cluster`. */
    const char *first_cluster;
    const char *problem; /* why the file cannot be used; only `name` is set then. NULL: it can */
};

struct contexts {
    struct saved_context *items; /* in byte order of their names */
    size_t count;
};

/* Returns the path of `name` in the configuration directory. An absolute path stays as it is. */
const char *contexts_path(struct scope *scope, const char *name);

/* Returns the path of a context's file. */
const char *contexts_file(struct scope *scope, const char *name);

/* Refuses a name that is not safe in paths and in a shell. */
int contexts_check_name(struct cli *cli, const char *name) MUST_USE;

/* Refuses a name that no context has, and suggests a similar one. */
int contexts_check_exists(struct cli *cli, const char *name) MUST_USE;

/* Reads a context, or sets its `problem`. */
void contexts_read(struct scope *scope, const char *name, struct saved_context *context);

/* Reads a context, which must exist and be valid. */
int contexts_open(struct cli *cli, const char *name, struct saved_context *context) MUST_USE;

/* Reads all contexts, also damaged ones. */
int contexts_read_all(struct cli *cli, struct contexts *contexts) MUST_USE;

/* Waits until no other process changes contexts, and keeps others from doing so until `scope` is
 * cleared. Creates the directory. */
int contexts_lock(struct cli *cli, struct scope *scope) MUST_USE;

/* Returns a list of endpoints as a new JSON array, or NULL if memory runs out. */
json_t *contexts_endpoints_json(const char *endpoints);

/* Writes a context durably, and replaces an earlier one of its name. */
int contexts_write(struct cli *cli, const struct saved_context *context) MUST_USE;

/* Sets `name` to that of the current context, or to NULL. The context may not exist. */
int contexts_read_current(struct cli *cli, const char **name) MUST_USE;

/* Makes a context the current one. With NULL, none is. */
int contexts_write_current(struct cli *cli, const char *name) MUST_USE;

/* Stores certificates under their hash, and sets `path`. */
int contexts_keep_certificates(struct cli *cli, struct slice pem, const char **path) MUST_USE;

/* Makes a stored context trust `next`, or the system's CAs if that is empty, provided that it still
 * trusts exactly `former`. Returns whether it has changed. Reports nothing. Holds the lock until
 * `scope` is cleared. Any thread may call it. */
bool contexts_replace_certificates(struct scope *scope, const char *name, struct slice former,
                                   struct slice next) MUST_USE;

/* Returns a comma-separated list of endpoints without the users and passwords of its URLs. A proxy
 * before a gateway may need those. */
const char *contexts_without_passwords(struct scope *scope, const char *endpoints);

/* Returns true if the context has each endpoint of a comma-separated list. */
bool contexts_has_endpoints(const struct saved_context *context, const char *endpoints);

/* Gives `cli` the context's CA and client certificate, unless it has its own. */
void contexts_complete_tls(struct cli *cli, const struct saved_context *context);

/* Returns what to do if the cluster `other` answers at the context's address. */
const char *contexts_hint_for_other_cluster(struct scope *scope,
                                            const struct saved_context *context,
                                            const uint8_t other[CONCLAVE_CLUSTER_ID_BYTES]);

#endif
