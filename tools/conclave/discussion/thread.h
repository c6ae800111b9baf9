/* Prints comments as a thread: replies are indented below the comment that they answer. */
#ifndef CONCLAVE_THREAD_H
#define CONCLAVE_THREAD_H

#include "frame/cli.h"

/* Prints the items of comment.list, which must be in the order of their numbers. `now_ms` is the
 * cluster's time. Returns false if memory runs out. */
bool thread_print(const struct output *output, const json_t *comments, uint64_t now_ms) MUST_USE;

/* Prints a page of comment.list with thread_print. A reply to a comment of an earlier page is not
 * indented, and names that comment. Returns 0 or the exit status. */
int thread_print_page(struct cli *cli, const json_t *comments) MUST_USE;

/* Prints one comment, indented by `column` columns. `answers` is true if the comment that it
 * answers does not stand above. */
void thread_print_comment(const struct output *output, const json_t *comment, size_t column,
                          bool answers, uint64_t now_ms);

/* Prints text of several lines from the cluster, indented and wrapped to the terminal. */
void thread_print_text(const struct output *output, size_t column, const char *text);

/* Writes how long ago a time was: "just now", "5 min ago", "3 d ago", or the date after 30 days. */
#define THREAD_AGO_BYTES 64u
void thread_ago(uint64_t time_ms, uint64_t now_ms, char text[THREAD_AGO_BYTES]);

#endif
