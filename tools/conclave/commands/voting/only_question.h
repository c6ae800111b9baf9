/* Lets voters leave out the question if the poll has only one: `conclave vote lunch yes`. */
#ifndef VOTING_ONLY_QUESTION_H
#define VOTING_ONLY_QUESTION_H

#include "shell/frame/cli.h"

/* Returns "QUESTION=TEXT". If `given` has no "=", adds the id of the only question of `poll`
 * (poll.get) before it. Returns NULL with cli->status set if the poll has several questions. */
const char *only_question_add(struct cli *cli, struct answer poll, const char *given) MUST_USE;

#define ONLY_QUESTION_NAMES_MAX 299u /* most bytes of question ids in an error message */

/* Returns the ids of the questions, such as "pizza, pasta". If they need more than `most_bytes`,
 * "..." stands for the last ones. */
const char *only_question_names(struct answer questions, size_t most_bytes) MUST_USE;

#endif
