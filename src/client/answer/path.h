/* Follows the paths of answer.h. Only for the files of this folder. */
#ifndef ANSWER_PATH_H
#define ANSWER_PATH_H

#include "client/answer/answer.h"

/* Returns the value at a path, which ends with the text or at one of `:|}`. Moves `path` there. */
struct answer path_follow(struct answer answer, const char **path);

#endif
