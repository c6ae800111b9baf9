/* Reads the answers, reasons, vetoes and reviews on the command line of `conclave vote`.
 *
 * The meaning of an answer depends on its question: "3" is a score, or an option. So the poll is
 * read first. If an answer can only be yes, no, abstain or a number, a poll that cannot be read at
 * once is no error yet. */
#ifndef VOTING_VOTE_WORDS_H
#define VOTING_VOTE_WORDS_H

#include "shared/hidden/vote_hidden.h"

struct vote_words {
    struct cli *cli;
    struct draft *draft;
    struct answer poll; /* answer of poll.get; missing until it is read */
    bool is_unknown;    /* the cluster has said that there is no such poll */
    json_t *warnings;   /* owned; see warnings.h */
    struct vote_hidden hidden;
};

/* Adds the words and options of the command line to the draft. Returns 0, or the exit status. */
int vote_words_read(struct vote_words *words) MUST_USE;

/* Reads words->poll unless it is known. Returns 0, or the exit status. */
int vote_words_load_poll(struct vote_words *words) MUST_USE;

/* Likewise, before a ballot is signed. Leaves the poll missing, and returns 0, if it does not exist
 * or the voter may not read it. */
int vote_words_need_poll(struct vote_words *words) MUST_USE;

#endif
