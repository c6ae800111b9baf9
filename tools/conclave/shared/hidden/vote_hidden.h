/* Keeps the answers of a sealed or secret poll from the nodes, for `conclave vote` and the tool
 * `vote_cast`. client/library/hidden_vote.h does the checks and the encryption. This file adds what
 * the machine remembers (trustees_known.h), and asks the user when the trustees change.
 *
 * The functions return 0, or the exit status after an error message. */
#ifndef CONCLAVE_VOTE_HIDDEN_H
#define CONCLAVE_VOTE_HIDDEN_H

#include "shared/ballots/ballot_draft.h"
#include "shared/hidden/trustees_known.h"

struct vote_hidden {
    struct cli *cli;
    const char *poll;
    enum poll_mode least; /* what the voter expects of the poll */
    /* The fingerprint of changed trustees that the voter accepts; NULL: none */
    const char *accepted;
    bool is_trial; /* nobody has confirmed the trustees yet, so they are not remembered */
    /* Set by vote_hidden_open, and owned by cli->scope. */
    struct hidden_vote *vote;
    struct trustees_known known;
};

/* Makes sure that a poll which the node calls ordinary is so, before a readable ballot is sent. */
int vote_hidden_rule_out(struct vote_hidden *hidden) MUST_USE;

/* Waits for the key of a hidden poll, and checks it and its trustees. Can be called again, to get
 * the present key. */
int vote_hidden_open(struct vote_hidden *hidden) MUST_USE;

/* Returns the answer of poll.get against which vote_hidden_open has checked the key. */
struct answer vote_hidden_poll(const struct vote_hidden *hidden) MUST_USE;

/* Appends the body of ballot.cast with the encrypted draft. */
int vote_hidden_encrypt(const struct vote_hidden *hidden, const struct draft *draft,
                        struct buffer *body) MUST_USE;

/* Runs `conclave poll key`. */
int vote_hidden_run_key(struct cli *cli);

#endif
