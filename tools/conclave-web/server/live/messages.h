/* Reads the stored events of the log, and makes one message for each entry that has events:
 *
 *     id: 812
 *     data: {"index":"812","events":[{"type":"ballot.in",...},...]}
 *
 * A page of event.list may end inside an entry. The message of this entry is finished with the next
 * page, so it is the same at every gateway, byte for byte. */
#ifndef WEB_LIVE_MESSAGES_H
#define WEB_LIVE_MESSAGES_H

#include <conclave/client.h>

#include "client/answer/answer.h"

#include "common/base/buffer.h"

#define MESSAGES_CLUSTER_BYTES (2u * CONCLAVE_CLUSTER_ID_BYTES + 1u)

struct messages {
    uint64_t index, position; /* log index, and position in that entry, of the next page */
    uint64_t begun;           /* log index of the unfinished message; 0: there is none */
    struct buffer text;       /* the unfinished message */
};

/* Receives a message. */
typedef void messages_sink(void *context, uint64_t index, struct slice message);

/* Prepares to read from the entry `index` on. */
void messages_open(struct messages *messages, uint64_t index);
void messages_close(struct messages *messages);

/* Reads a page, and passes the messages that it completes. All messages before messages->index have
 * then been passed. Sets `more` if there are further pages. Returns the errors of conclave_query,
 * of which these have a meaning here:
 *
 *   NOT_FOUND     the events are not stored
 *   BAD_REQUEST   the log ends before the entry */
enum conclave_code messages_read(struct messages *messages, struct conclave_client *client,
                                 void *context, messages_sink *each, bool *more) MUST_USE;

/* Passes the messages that a page of event.list completes. The page is in JSON. */
void messages_add_page(struct messages *messages, struct answer page, void *context,
                       messages_sink *each);

/* Sets `index` to the index that the next log entry will have. Fails as messages_read does. */
enum conclave_code messages_find_end(struct conclave_client *client, uint64_t *index) MUST_USE;

/* Queries the cluster's id, and writes it to `cluster` as hexadecimal text. Returns the errors of
 * conclave_query. */
enum conclave_code messages_find_cluster(struct conclave_client *client,
                                         char cluster[MESSAGES_CLUSTER_BYTES]) MUST_USE;

/* Appends a `reset` message. It tells readers that they may have missed events, and that they
 * continue after `index`. */
void messages_write_reset(struct buffer *text, uint64_t index, const char *reason);

/* Appends an id without an event, so that a reader who reconnects continues after `index`. */
void messages_write_id(struct buffer *text, uint64_t index);

#endif
