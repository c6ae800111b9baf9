/* Functions that the commands about comments share. */
#ifndef GOVERNANCE_COMMENT_COMMAND_H
#define GOVERNANCE_COMMENT_COMMAND_H

#include "governance/discussion/comment.h"

/* Refuses control characters except line ends and tabs, and a text of only white space. */
enum conclave_code comment_check_text(struct machine_context *context, const char *field,
                                      struct slice text) MUST_USE;

/* Loads the comment that the command names. `copy` owns its slices. Refuses an unknown number. */
enum conclave_code comment_named(struct machine_context *context, uint64_t number,
                                 struct buffer *copy, struct comment *comment) MUST_USE;

/* Sends the event comment.changed. `change` is one of the words in common/schema/comment.h. */
enum conclave_code comment_send_changed(struct machine_context *context,
                                        const struct command *command,
                                        const struct comment *comment, const char *change) MUST_USE;

#endif
