/* conclave proposal amend, motion, rival and nominate: short forms of `proposal submit --to`. They
 * find the track, and choose an id. */
#ifndef CONCLAVE_PROPOSAL_ATTACH_H
#define CONCLAVE_PROPOSAL_ATTACH_H

#include "shell/frame/cli.h"

extern const struct args_option proposal_text_options[], proposal_reason_options[];
int proposal_amend_main(struct cli *cli);
int proposal_motion(struct cli *cli);
int proposal_rival(struct cli *cli);
int proposal_nominate(struct cli *cli);

/* Prints a proposal's main proposal, if any, and the commands that can attach others to it. */
void proposal_print_attachment(struct cli *cli, struct answer proposal);

/* Prints a table of the proposals that are attached to `proposal`, if there are any. */
void proposal_print_attached(struct cli *cli, struct answer proposal);

/* clang-format off */
#define PROPOSAL_ATTACH_COMMANDS                                                                   \
    {.verb = "amend",                                                                              \
     .summary = "Propose another text for a proposal that is being discussed",                     \
     .usage = "MAIN [--title TEXT] [--body TEXT | --file FILE] [EFFECTS]",                         \
     .details = "Give the whole new text. Without one, your editor opens with the present text. "  \
                "The amendment is voted on first. If it passes, its text becomes the next "        \
                "revision of MAIN. The title and the effects of MAIN stay, unless you give "       \
                "others. "                                                                         \
                "`proposal diff` shows what an amendment changes.",                                \
     .examples = "conclave proposal amend P-001 --title 'Dues of 30' --body 'The dues are 30.'\n", \
     .options = proposal_text_options, .words_min = 1, .words_max = 1,                             \
     .run = proposal_amend_main},                                                                  \
    {.verb = "motion",                                                                             \
     .summary = "Move to postpone or reject a proposal, or to send it to another step",            \
     .usage = "MAIN TO [--body TEXT]",                                                             \
     .details = "TO is postpone, reject, a step of MAIN, or the track of the motion. "             \
                "`proposal show MAIN` lists the possible motions. The motion is voted on before "  \
                "MAIN and its amendments.",                                                        \
     .examples = "conclave proposal motion P-001 postpone --body 'We need the figures first.'\n"   \
                 "conclave proposal motion P-001 urgent\n",                                        \
     .options = proposal_reason_options, .words_min = 2, .words_max = 2, .run = proposal_motion},  \
    {.verb = "rival",                                                                              \
     .summary = "Add a rival text to the ballot of a proposal",                                    \
     .usage = "MAIN --title TEXT (--body TEXT | --file FILE) [EFFECTS]",                           \
     .examples = "conclave proposal rival P-001 --title 'No dues' --body 'There are no dues.'\n",  \
     .options = proposal_text_options, .words_min = 1, .words_max = 1, .run = proposal_rival},     \
    {.verb = "nominate",                                                                           \
     .summary = "Nominate a member in an election",                                                \
     .usage = "MAIN MEMBER [--body TEXT]",                                                         \
     .examples = "conclave proposal nominate election.board.1 bob\n",                              \
     .options = proposal_reason_options, .words_min = 2, .words_max = 2, .run = proposal_nominate}
/* clang-format on */

#endif
