/* conclave proposal review: approves a proposal in review, or objects to it. */
#ifndef CONCLAVE_PROPOSAL_REVIEW_H
#define CONCLAVE_PROPOSAL_REVIEW_H

#include "shell/frame/cli.h"

extern const struct args_option proposal_review_options[], proposal_second_options[];
int proposal_review(struct cli *cli);
int proposal_second(struct cli *cli);

#define PROPOSAL_REVIEW_COMMAND                                                                    \
    {                                                                                              \
        .verb = "review", .summary = "Approve a proposal in review, or object to it",              \
        .usage = "ID (--approve | --object | --ready) [--reason TEXT] [--revision N]",             \
        .details = "For the members whom the step of its track names. Authors can review only "    \
                   "if it has `self_review`. A later review replaces your earlier one. An "        \
                   "objection needs a reason.",                                                    \
        .examples = "conclave proposal review P-001 --approve\n"                                   \
                    "conclave proposal review P-001 --object --reason 'no tests'\n",               \
        .options = proposal_review_options, .words_min = 1, .words_max = 1, .run = proposal_review \
    }

#define PROPOSAL_SECOND_COMMAND                                                               \
    {                                                                                         \
        .verb = "second", .summary = "Second a motion, or sponsor a proposal or a candidate", \
        .usage = "ID [--revision N]",                                                         \
        .details = "This is short for `proposal review ID --approve`.",                       \
        .examples = "conclave proposal second P-001\n", .options = proposal_second_options,   \
        .words_min = 1, .words_max = 1, .run = proposal_second                                \
    }

#endif
