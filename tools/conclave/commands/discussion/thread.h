/* Prints comments as a thread: replies are indented below the comment that they answer. */
#ifndef CONCLAVE_THREAD_H
#define CONCLAVE_THREAD_H

#include "shell/frame/cli.h"

#define THREAD_LATEST 100u /* comments that people are shown of a thread that never ends */

/* Prints the items of comment.list, which must be in the order of their numbers. `now_ms` is the
 * cluster's time. Returns false if memory runs out. */
bool thread_print(const struct output *output, struct answer comments, uint64_t now_ms) MUST_USE;

/* Prints a page of comment.list with thread_print. A reply to a comment of an earlier page is not
 * indented, and names that comment. Returns 0 or the exit status. */
int thread_print_page(struct cli *cli, struct answer comments) MUST_USE;

/* If the thread begins before these comments, prints the command that shows all of it. */
void thread_print_omitted(const struct output *output, struct answer comments);

/* Prints one comment, indented by `column` columns. With `names_parent`, also prints the number of
 * the comment that it answers. */
void thread_print_comment(const struct output *output, struct answer comment, size_t column,
                          bool names_parent, uint64_t now_ms);

/* Prints the text at `path`, which may have several lines, indented and wrapped to the terminal. */
void thread_print_text(const struct output *output, size_t column, struct answer answer,
                       const char *path);

#endif
