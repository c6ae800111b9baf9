/* A scripted node, for tests of libconclave.
 *
 * It listens on 127.0.0.1 and answers the n-th request with the n-th step of its script, on
 * whichever connection the request arrives. The last step is repeated. The node stores the requests
 * for the test. It has one thread, and serves one connection at a time. */
#ifndef SUPPORT_FAKE_NODE_H
#define SUPPORT_FAKE_NODE_H

#include <stddef.h>
#include <stdint.h>

#include <conclave/codes.h>

#include "common/base/buffer.h"
#include "common/base/slice.h"

enum fake_step {
    FAKE_ANSWER, /* the result given by `result` */
    /* a `hello` result with the cluster id. `text` is the offset of its time from the machine's
     * clock in ms (NULL: no time), and `result` is its epoch. It has the machine's clock if `event`
     * is set. */
    FAKE_HELLO,
    FAKE_ERROR,       /* the error code in `text` */
    FAKE_LIMITED,     /* the error rate_limited, with a delay of `text` ms */
    FAKE_HANG_UP,     /* closes the connection without an answer */
    FAKE_SILENCE,     /* no answer; the connection stays open */
    FAKE_GARBAGE,     /* bytes that are not a message */
    FAKE_WRONG_FIRST, /* an answer to another msgid and a notification, then the correct answer */
    FAKE_TRICKLE,     /* the correct answer, byte by byte */
    /* the correct answer, then the notification "event" with `event`, then the connection is
     * closed */
    FAKE_EVENT,
    FAKE_COMPUTE /* the answer of `compute`, or the error code that it returns */
};

/* Appends the answer to a request, on the node's thread. */
typedef enum conclave_code fake_compute(void *context, struct slice method, struct slice params,
                                        struct buffer *answer);

struct fake_script {
    enum fake_step step;
    const char *text;
    struct slice result; /* packed */
    struct slice event;  /* packed */
    fake_compute *compute;
    void *context; /* of `compute` */
};

struct fake_node;

#define FAKE_CLUSTER_BYTE 0xc5 /* the cluster's id is 16 of these bytes */

struct fake_node *fake_node_start(const struct fake_script *script, size_t script_size);
void fake_node_stop(struct fake_node *node);

/* "127.0.0.1:PORT" */
const char *fake_node_address(const struct fake_node *node);

/* Returns the number of requests sent to the node. Waits until the node has read all of them. */
size_t fake_node_request_count(struct fake_node *node);
/* Return the method and the packed params of the n-th request. */
struct slice fake_node_method(struct fake_node *node, size_t n);
struct slice fake_node_params(struct fake_node *node, size_t n);

/* Returns an address on which nobody listens. */
const char *fake_node_nobody(void);

#endif
