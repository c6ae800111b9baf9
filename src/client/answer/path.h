/* Follows the paths of answer.h. Only for the files of this folder. */
#ifndef ANSWER_PATH_H
#define ANSWER_PATH_H

#include "client/answer/answer.h"

/* Returns the value at a path. The path ends at a NUL or at one of `:|}`. Advances `path` to that
 * character. */
struct answer path_follow(struct answer answer, const char **path);

#endif
