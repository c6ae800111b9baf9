/* Prints the count of a question so that people can check it: the votes, the ballots without an
 * answer, and the arithmetic of each condition. Used by `tally`, `poll show` and `decision
 * show`. */
#ifndef CONCLAVE_COUNT_H
#define CONCLAVE_COUNT_H

#include "client/answer/answer.h"
#include "shell/terminal/output.h"

/* Prints the tally of a question (docs/reference/PROTOCOL.md, "tally"). `final` means that the poll
 * is closed. */
void count_print(const struct output *output, struct answer tally, bool final);

/* Like count_print for a decision, with the notes of its account beside the title. */
void count_print_noted(const struct output *output, struct answer tally, const char *notes);

/* Likewise for a question of `poll`. During a second round, its tally is the finished count of the
 * first one. */
void count_print_in(const struct output *output, struct answer tally, struct answer poll,
                    bool final);

/* Prints the titles of a question's options, which count_print may cut, and the headings that a
 * reason must have. */
void count_wording(const struct output *output, struct answer tally);

/* Prints how many votes delegates carried in a poll or for a decision (docs/reference/PROTOCOL.md,
 * "delegation"). Prints nothing if delegations do not count in the poll. */
void count_delegation(const struct output *output, struct answer object, bool final);

/* Returns the output style for an outcome. */
enum output_style count_outcome_style(const char *outcome);

#endif
