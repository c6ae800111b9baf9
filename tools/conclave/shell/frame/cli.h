/* The frame of the command line: the description of a command, the state of one run, and error
 * messages.
 *
 * A command's run() returns the exit status: 0, or the result of cli_error or a similar function.
 * Commands print only through cli->output, and access the cluster only through session.h. */
#ifndef CONCLAVE_CLI_H
#define CONCLAVE_CLI_H

#include <conclave/client.h>
#include <conclave/codes.h>
#include <conclave/limits.h>
#include <jansson.h>

#include "client/answer/pager.h"
#include "common/auth/auth.h"
#include "common/auth/key_file.h"
#include "common/base/numbers.h"
#include "shell/arguments/args.h"
#include "shell/terminal/output.h"

struct cli;
struct saved_context;
struct map_file;

struct command {
    const char *verb;     /* such as "open"; NULL if the group is a single command */
    const char *summary;  /* one line without a full stop */
    const char *usage;    /* the arguments after the command's names: "ID [--title TEXT]" */
    const char *details;  /* more paragraphs of help, or NULL */
    const char *manual;   /* paragraphs that only conclave(1) adds to `details`, or NULL */
    const char *examples; /* one example a line */
    const struct args_option *options; /* ends with ARGS_END; NULL: no options of its own */
    /* the number of arguments that are not options; words_max may be 0 only if `usage` is NULL */
    unsigned words_min, words_max;
    int (*run)(struct cli *cli);
};

struct command_group {
    const char *name; /* such as "poll" */
    const char *summary;
    const struct command *commands;
    size_t command_count;
};

#define CLI_WORDS_ANY 100000u

#define CLI_REQUEST_BYTES (LIMIT_ID_BYTES + 1u + CONCLAVE_NONCE_BYTES * 2u + 1u)
#define CLI_PATH_BYTES    4096u

/* Returns what the user may have meant, which is put before the hint of an error, or "". */
typedef const char *cli_suggest(struct cli *cli, struct scope *scope, enum conclave_code code,
                                const char *message);

struct cli {
    /* `group` and `command` are NULL until find_command has run */
    const struct command_group *group;
    const struct command *command;
    const char *program; /* argv[0] */
    struct args args;
    struct output output;
    struct scope scope;    /* owns answers and texts until the command or the tool call ends */
    struct scope settings; /* owns the endpoints until the program ends */
    struct source cluster; /* the source of queries; access it through cli_source */
    int status;            /* the exit status of the last failure that was reported */
    bool stale;
    uint64_t timeout_ms;
    const char *endpoints[LIMIT_ENDPOINTS];
    size_t endpoint_count;
    struct conclave_client *client; /* NULL until the command connects */
    char key_path[CLI_PATH_BYTES];
    /* The context that gave the endpoints, and whose cluster is pinned; NULL: none. See
     * shared/session/target.h. */
    const struct saved_context *context;
    bool uses_host; /* the endpoints and the CA are defaults, from this machine's only assembly */
    /* The file of a key that only reads, for a user without a key file. NULL: none. */
    const char *reader_path;
    struct key_file reader;                         /* that key, once a node has asked for it */
    const char *ca, *certificate, *certificate_key; /* files for TLS; NULL: none */
    /* The public key in CONCLAVE_CHAIR_KEY, or NULL. Verification trusts this chair, besides the
     * cluster's first chair, to appoint the signers of checkpoints. */
    const uint8_t *chair_key;
    uint8_t chair_key_bytes[AUTH_PUBLIC_KEY_BYTES];
    /* Set if another program talks to this command on standard input and output (`conclave mcp`).
     * No passphrase is then read from these streams or from the terminal. */
    bool asks_nobody;
    /* Set if the command works without a proof of identity. It then gives one only if that needs no
     * passphrase and causes no error. */
    bool may_be_anonymous;
    bool names_poll; /* an argument was found to mean a poll, so it is no mistaken verb */
    bool key_loaded;
    struct auth_key key;
    enum conclave_code expected; /* an error code that the command reports itself; OK: none */
    bool clock_said;             /* the user was told that this machine's clock is wrong */
    /* the exit status if the key file cannot be used, which was already reported; 0: no error */
    int identify_status;
    char author[LIMIT_ID_BYTES + 1];
    json_t *problems; /* errors in a file, included in the next JSON error; NULL: none */
    json_t *effects;  /* likewise, effects in words that the user has not agreed to */
    json_t *troubles; /* likewise, what is wrong with the servers */
    /* The input file from which the command was built, so that errors can name its lines. NULL:
     * none. */
    struct map_file *source;
    /* Puts the place in `source` before an error's message, if it is known. */
    const char *(*locate)(const struct map_file *source, struct scope *scope,
                          enum conclave_code code, const char *message, const json_t *reply);
    /* Returns a hint that fits the command's context better than the usual one, or NULL. */
    const char *(*hint)(const struct cli *cli, struct scope *scope, enum conclave_code code);
    /* Is called only for the first error of a run, because it may send queries. NULL: none. */
    cli_suggest *suggest;
    /* If set, cli_submit only writes the body here, and returns no reply and the status 0. */
    struct buffer *draft;
    char request[CLI_REQUEST_BYTES]; /* the id of the last signed command, "author:nonce", or "" */
};

/* Releases the answers and texts of a run. cli_main calls it, and so do tests with their own `cli`.
 */
void cli_release(struct cli *cli);

/* Replaces the command's endpoints by a comma-separated list, and closes its client. Returns 0 or
 * the exit status. */
int cli_set_endpoints(struct cli *cli, const char *text) MUST_USE;

/* Prints an error on standard error: `conclave: MESSAGE (CODE)`, and a line `hint: ...`. If `hint`
 * is NULL, prints the usual hint for the code; if it is "", prints none. With --json, prints an
 * object conclave.error.v1 instead. Returns the exit status of the code. */
int cli_error(struct cli *cli, enum conclave_code code, const char *hint, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Prints the client's last error, like cli_error. With --json, includes `reply` unless it is NULL.
 * The caller keeps the reference to `reply`. */
int cli_failure(struct cli *cli, const json_t *reply);
int cli_failure_hinted(struct cli *cli, const char *hint, const json_t *reply);

/* Likewise for the `refusal` of command.check. */
int cli_refusal(struct cli *cli, struct answer refusal);

/* Reports that memory ran out. Returns the exit status. */
int cli_no_memory(struct cli *cli);

/* Prints an error about wrong usage, and refers to the command's help. Returns the exit status. */
int cli_usage(struct cli *cli, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Reads the number in an option and checks its limits. Uses `otherwise` if the option was not
 * given. Returns 0 or the exit status. */
int cli_number(struct cli *cli, const char *option, uint64_t least, uint64_t most,
               uint64_t otherwise, uint64_t *value) MUST_USE;

#endif
