/* conclave proposal diff: shows what changed between two revisions of a proposal. */
#ifndef CONCLAVE_PROPOSAL_DIFF_H
#define CONCLAVE_PROPOSAL_DIFF_H

#include "frame/cli.h"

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
