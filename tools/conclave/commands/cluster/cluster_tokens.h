/* conclave cluster token, tokens and end-token: the tokens with which hosts join.
 *
 * Functions that return `int` return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_CLUSTER_TOKENS_H
#define CONCLAVE_CLUSTER_TOKENS_H

#include "common/auth/token.h"
#include "shell/frame/cli.h"

struct token_terms {
    uint64_t nodes;
    uint64_t duration_ms;
};

struct token_made {
    const char *text; /* owned by cli->scope */
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint64_t expires_ms;
};

/* Reads --nodes, whose default is `nodes`, and --for. */
int cluster_token_read_terms(struct cli *cli, uint64_t nodes, struct token_terms *terms) MUST_USE;

/* Completes a token that has its CA's hash and its addresses, submits node.invite, and wipes the
 * token. */
int cluster_token_make(struct cli *cli, const struct token_terms *terms, struct token *token,
                       struct token_made *made) MUST_USE;

/* Prints what the token admits, and a line that pipes it into the command `join`. */
void cluster_token_print(struct cli *cli, const struct token_made *made, uint64_t nodes,
                         const char *join);

/* Returns whether the connected node has the CA's key, and then its hash. Prints nothing. */
bool cluster_token_find_ca(struct cli *cli, uint8_t hash[AUTH_SHA256_BYTES]);

extern const struct args_option cluster_token_options[];

int cluster_run_token(struct cli *cli);
int cluster_run_tokens(struct cli *cli);
int cluster_run_end_token(struct cli *cli);

#endif
