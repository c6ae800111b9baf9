/* Reads the questions of `conclave poll open` and their options from the command line.
 *
 * The options --option, --winners, --none and --order belong to the --question before them. Without
 * one, they make a question that has the id and the title of the poll. */
#ifndef CONCLAVE_POLL_QUESTIONS_H
#define CONCLAVE_POLL_QUESTIONS_H

#include <jansson.h>

#include "shell/frame/cli.h"

/* Returns whether the command line has questions. */
bool poll_questions_given(const struct args *args);

/* Appends the questions to an empty array, in the format of poll.open. An option without a title
 * stands for the proposal with this id, if there is one, so this may query the cluster. Returns 0
 * or the exit status. */
int poll_questions_read(struct cli *cli, const char *poll, const char *title, json_t *questions)
    MUST_USE;

/* Replaces the short forms of options in a file: `options: [ada, ben]` and `options: {fox: A fox}`.
 * Returns 0 or the exit status. */
int poll_questions_expand(struct cli *cli, json_t *questions);

/* Prints how members vote in the poll, with an example for its question. */
void poll_questions_explain(struct cli *cli, const char *id);

#endif
