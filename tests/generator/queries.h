/* Sends queries to the state of a history. A query that fails, instead of being answered or
 * refused, is a fault. */
#ifndef TESTS_GENERATOR_QUERIES_H
#define TESTS_GENERATOR_QUERIES_H

#include "generator/history.h"

struct query_answer {
    struct buffer bytes;
    struct codec_tree tree;
};

/* Returns the answer, or NULL if the query was refused. Call queries_close in both cases. */
const msgpack_object *queries_ask(struct history *history, const char *method, struct slice params,
                                  struct query_answer *answer);

/* Does the same with the params {id}, or without params if `id` is NULL. */
const msgpack_object *queries_get(struct history *history, const char *method, const char *id,
                                  struct query_answer *answer);
void queries_close(struct query_answer *answer);

/* Sends and counts a random query. Those about the log need history->restored. */
void queries_play(struct history *history);

/* Returns whether the query reads the state or the log. The others are about a session. */
bool queries_reads_state(const struct schema_query *query);

/* Appends a command of the log. `history` is a struct history. Returns NOT_FOUND if there is none.
 */
enum conclave_code queries_read_command(void *history, uint64_t index, uint32_t position,
                                        struct buffer *command) MUST_USE;

/* Sends command.check for a draft, because random params would never be a command. */
void queries_check_command(struct history *history, const char *author, const char *kind,
                           struct slice body);

#endif
