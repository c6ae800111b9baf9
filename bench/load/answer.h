/* Reads the fields of an answer that a load generator needs. */
#ifndef BENCH_ANSWER_H
#define BENCH_ANSWER_H

#include <conclave/codes.h>
#include <sys/socket.h>

#include "common/codec/reader.h"

struct answer {
    uint32_t msgid;
    enum conclave_code code; /* the code of the error or the reply; OK for a query's result */
    bool passing;            /* a temporary error: send the request again */
    char text[120];          /* the message of the error or the reply, truncated */
};

/* Reads a response of MessagePack-RPC from `bytes`, one complete value (codec_scan). Reuses the
 * memory of `tree` for each answer. Returns false if the value is not a response. */
bool answer_read(struct codec_tree *tree, struct slice bytes, struct answer *answer);

/* Reads an error of the gateway's HTTP API (RFC 9457). Returns false if `body` is not one. */
bool answer_read_problem(struct slice body, struct answer *answer);

/* Parses an address such as "127.0.0.1:7201". */
bool answer_parse_endpoint(const char *text, struct sockaddr_storage *address);

#endif
