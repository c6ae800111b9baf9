/* Parses questions of a poll from the command line. */
#ifndef CONCLAVE_QUESTION_H
#define CONCLAVE_QUESTION_H

#include <jansson.h>

#include "shell/frame/cli.h"

/* Parses "ID[,policy=ID][,proposal=ID][,supersedes=POLL/QUESTION][,title=TEXT]". The title extends
 * to the end of the text and must not contain any of the other parts. `policy` is the default
 * (NULL: none). Returns a question in the format of poll.open, as a new reference, or NULL with
 * `problem` (static text) set. */
json_t *question_parse(const char *text, const char *policy, const char **problem);

/* Returns a question about a proposal, with the same id. `policy` may be NULL. */
json_t *question_of_proposal(const char *proposal, const char *policy);

#endif
