/* The steps of `conclave login`, which login.c puts together:
 *
 *     reach.c          finds the address and its certificates, and checks which cluster answers
 *     trust.c          asks about certificates that no known CA has signed
 *     place.c          chooses the context and its key file, and stores the context
 *     login_methods.c  talks to the user: the ways to sign in, waiting, and the result
 *
 * Functions that return `int` return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_CONTEXT_LOGIN_H
#define CONCLAVE_CONTEXT_LOGIN_H

#include "shared/contexts/store.h"
#include "commands/people/joining.h"

enum login_way {
    LOGIN_ANY,     /* with a key that exists, if there is one */
    LOGIN_SECRET,  /* with the link or the recovery code in `joining` */
    LOGIN_PAIR,    /* show a code to a browser that is signed in */
    LOGIN_REQUEST, /* make a key that an officer or another device accepts */
    LOGIN_READ     /* without a key */
};

struct login {
    enum login_way way;
    const char *name;        /* the name that the user has given to the context, or NULL */
    const char *current;     /* the name of the current context before this login, or NULL */
    const char *member;      /* NULL: not known yet */
    const char *key;         /* the absolute path of a key file that must be used, or NULL */
    const char *default_key; /* the absolute path of the key file that is used without contexts */
    const char *unused_key;  /* why a key that exists is not used, or NULL */
    bool has_ended_key;      /* the key of the context that this login renews has ended */
    bool has_link_address;   /* the address comes from a link, so somebody else has chosen it */
    bool has_link_ca;        /* the CA comes from a link */
    uint64_t wait_ms;
    struct joining joining;
    struct answer hello;
    struct saved_context context; /* the result; `name` and `key` are set by login_store */
    struct auth_key device;       /* the key in context.key, once it is open */
    struct answer own; /* `key.whose` about `device`; missing if the cluster does not know it */
    bool is_current;
};

/* --- reach.c --- */

/* Reads the address or the link, from the argument or from standard input. */
int login_read_address(struct cli *cli, struct login *login) MUST_USE;

/* Connects, and sets `hello` and all fields of the context that describe the assembly. Refuses
 * another cluster than an earlier login has found there. */
int login_reach(struct cli *cli, struct login *login) MUST_USE;

/* --- trust.c --- */

/* Changes cli->ca so that the gateways are trusted, if the user agrees. */
int login_trust_gateways(struct cli *cli) MUST_USE;

/* --- place.c --- */

/* Returns the context that this login renews, or NULL if it makes a new one. */
const struct saved_context *login_find_earlier(struct cli *cli, const struct login *login,
                                               const struct contexts *all);

/* Chooses the name and the key file, sets cli->key_path, and stores the context. It is stored
 * before a key is made, so that the same command finds that key after an interruption. */
int login_store(struct cli *cli, struct login *login) MUST_USE;

/* Makes the context the current one, unless the user has declined that. */
int login_make_current(struct cli *cli, struct login *login) MUST_USE;

/* --- login_methods.c --- */

/* Returns true if a person can answer questions. */
bool login_can_ask(const struct cli *cli);

/* Asks a question, and sets `yes`. */
int login_confirm(struct cli *cli, const char *question, bool *yes) MUST_USE;

/* Reads a link or a recovery code into login->joining. */
int login_read_secret(struct cli *cli, struct login *login, const char *text) MUST_USE;

/* Sets login->way for a user who has no key that works. */
int login_choose_way(struct cli *cli, struct login *login) MUST_USE;

/* Makes the secret of a sign-in link, shows it, and waits until a browser has added the link. */
int login_pair(struct cli *cli, struct login *login) MUST_USE;

/* Prints the result. With --wait, first waits until the key is accepted. */
int login_report(struct cli *cli, struct login *login) MUST_USE;

#endif
