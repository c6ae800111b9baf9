/* What this machine remembers of hidden polls, beside the receipts of their cluster:
 *
 *   .trustees.<fingerprint>   these trustees are trusted; the file lists them
 *   .hidden.<poll>            the mode and the latest round of a poll in which a member has voted
 *
 * The files have no answers. Without a directory for receipts, nothing is remembered. */
#ifndef CONCLAVE_TRUSTEES_KNOWN_H
#define CONCLAVE_TRUSTEES_KNOWN_H

#include "client/library/hidden_vote.h"
#include "shell/frame/cli.h"

struct trustees_known {
    struct cli *cli;
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    const char *directory; /* NULL: none */
};

enum trustees_trust {
    TRUSTEES_FIRST, /* this machine knows no trustees of the cluster */
    TRUSTEES_KNOWN,
    TRUSTEES_CHANGED /* it knows only others */
};

/* Connects, and refuses another cluster than that of CONCLAVE_CLUSTER. Returns 0 or the exit
 * status. */
int trustees_known_open(struct trustees_known *known, struct cli *cli) MUST_USE;

enum trustees_trust trustees_known_find(const struct trustees_known *known,
                                        const char *fingerprint);

/* Returns "tr1 (run by ada), tr2 (run by bob) and tr3 (run by cyd)". */
const char *trustees_known_list(struct scope *scope, const struct terms *terms);

/* Proves by a receipt that the cluster has accepted the vote's terms, and so its trustees. One node
 * cannot forge that. Returns 0 or the exit status. */
int trustees_known_prove(const struct trustees_known *known, const struct hidden_vote *vote)
    MUST_USE;

/* Remembers the vote's trustees as trusted. */
void trustees_known_add(const struct trustees_known *known, const struct hidden_vote *vote);

/* Returns the remembered view of a poll, or that of an ordinary one. */
struct poll_view trustees_known_poll(const struct trustees_known *known, const char *poll);
void trustees_known_add_poll(const struct trustees_known *known, const struct hidden_vote *vote);

#endif
