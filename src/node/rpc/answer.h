/* Writes and sends the result or the error of a request, which also ends the request. An error can
 * always be sent, even without free memory, because its buffer is allocated at the start. */
#ifndef RPC_ANSWER_H
#define RPC_ANSWER_H

#include "node/rpc/state.h"

#define ANSWER_TEXT_BYTES    640u
#define ANSWER_DETAILS       4u
#define ANSWER_REFUSAL_BYTES 2048u /* space for the largest error */

enum answer_detail_type {
    ANSWER_DETAIL_U64,
    ANSWER_DETAIL_TEXT,
    ANSWER_DETAIL_BYTES
};

struct answer_detail {
    const char *name;
    enum answer_detail_type type;
    uint64_t number;
    struct slice bytes; /* TEXT, BYTES: at most LIMIT_ID_BYTES, so that an error fits the buffer */
};

struct answer_error {
    enum conclave_code code;
    char text[ANSWER_TEXT_BYTES];
    uint32_t detail_count;
    struct answer_detail details[ANSWER_DETAILS];
};

/* Sets an error without details. Truncates a text that is too long. */
void answer_error_set(struct answer_error *error, enum conclave_code code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void answer_error_add_u64(struct answer_error *error, const char *name, uint64_t number);
void answer_error_add_text(struct answer_error *error, const char *name, struct slice text);
void answer_error_add_bytes(struct answer_error *error, const char *name, struct slice bytes);

/* Sends [1, msgid, [code, message, details], nil]. */
void answer_refusal(struct rpc *rpc, struct rpc_connection *connection, uint32_t message_id,
                    const struct answer_error *error);

/* Sends the error and ends the request. */
void answer_refuse(struct rpc_request *request, const struct answer_error *error);

/* Sends an error without details, and ends the request. If `text` is empty, uses the standard text
 * of the code. */
void answer_refuse_code(struct rpc_request *request, enum conclave_code code, const char *text);

/* answer_start writes the beginning of [1, msgid, nil, ...] and returns the buffer for the result,
 * which is one value. answer_finish sends it, or an error if it could not be written, and ends the
 * request. The request must still have its connection. */
struct buffer *answer_start(struct rpc_request *request) MUST_USE;
void answer_finish(struct rpc_request *request);

/* Sends the result of a decided command and ends the request, like answer_finish. A rule may have
 * refused the command. */
void answer_finish_decided(struct rpc_request *request, enum conclave_code decided);

#endif
