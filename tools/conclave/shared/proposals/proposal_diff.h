/* conclave proposal diff: shows what changed between two revisions of a proposal. */
#ifndef CONCLAVE_PROPOSAL_DIFF_H
#define CONCLAVE_PROPOSAL_DIFF_H

#include "shell/frame/cli.h"

/* One of the two revisions that are compared. */
struct proposal_diff_side {
    uint64_t number;
    struct answer proposal; /* the answer of proposal.get for this revision */
    struct answer about;    /* the entry of `history` whose title and category are compared */
    struct answer effects;
};

struct proposal_diff {
    struct proposal_diff_side from, to;
    bool effects_differ;
    struct answer file; /* lines with the differences between the files of two amendments */
    struct slice text;  /* a unified diff; empty: the texts are the same */
};

/* Compares two revisions of a proposal, as the command does. `from` and `to` are numbers as typed,
 * or NULL. The results belong to cli->scope. Returns 0, or the exit status after an error. */
int proposal_diff_make(struct cli *cli, const char *id, const char *from, const char *to,
                       struct proposal_diff *diff) MUST_USE;

int proposal_diff(struct cli *cli);

#define PROPOSAL_DIFF_COMMAND                                                                \
    {                                                                                        \
        .verb = "diff", .summary = "Show what changed between two revisions of a proposal",  \
        .usage = "ID [FROM [TO]]",                                                           \
        .details = "FROM and TO are the numbers of revisions. Without them, compares the "   \
                   "newest revision with the one before; without TO, the newest with FROM. " \
                   "An amendment or a rival text is compared with its main proposal.",       \
        .examples = "conclave proposal diff P-001\nconclave proposal diff P-001 1 3\n",      \
        .words_min = 1, .words_max = 3, .run = proposal_diff                                 \
    }

#endif
