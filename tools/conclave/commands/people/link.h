/* The text of a link: an invitation, a sign-in link or an open link.
 *
 *     https://vote.example.org/join#SECRET                  for the web pages at --site
 *     conclave:join#SECRET&nodes=HOST:PORT,...&ca=FILE      for programs, which need no gateway
 *
 * SECRET, and FILE with the certificates of the cluster's CA, are in base64url. */
#ifndef CONCLAVE_LINK_H
#define CONCLAVE_LINK_H

#include "shell/frame/cli.h"
#include "commands/people/letters.h"

#define LINK_TEXT_BYTES (64u * 1024u)

#define LINK_SITE_OPTION                                                                      \
    {                                                                                         \
        .name = "site", .argument = "URL",                                                    \
        .help = "The address of the web pages (CONCLAVE_SITE; default: the gateway that you " \
                "use). Without one, the link is for `conclave login`"                         \
    }

/* What all links of one run have in common. */
struct link_form {
    const char *site; /* without a slash at its end; NULL: the links are for programs */
    const char *tail; /* follows the secret */
};

/* Reads --site. Without it, takes the gateway that the command uses, or else the nodes and their
 * CA. Returns 0 or the exit status. */
int link_form_read(struct cli *cli, struct link_form *form) MUST_USE;

/* Makes a random secret and its link key. Returns the secret in base64url. */
const char *link_new(struct scope *scope, struct auth_key *key);

const char *link_text(struct scope *scope, const struct link_form *form, const char *secret);

struct link {
    uint8_t secret[LETTERS_SECRET_BYTES];
    const char *nodes; /* endpoints with commas, or "" */
    bool is_for_pages; /* `nodes` is the address of the pages, which is that of their gateway */
    struct slice ca;   /* may be empty */
};

/* Reads a link, also with white space or angle brackets around it. The scope owns its parts.
 * Returns NULL, or what is wrong. */
const char *link_read(struct scope *scope, const char *text, struct link *link) MUST_USE;

/* Returns the site that the user has named or is connected to, or NULL. */
const char *link_site(struct cli *cli);

#endif
