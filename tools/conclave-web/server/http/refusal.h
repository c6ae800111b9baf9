/* Completes the answers with which evhttp refuses a request that it cannot read.
 *
 * evhttp 2.1 has no callback for these answers. It sends an HTML page, even in answer to HEAD. It
 * writes the status line on its own, and ignores errors while it writes the rest. So this file
 * appends a problem (problem.h) to the status line, and freezes the buffer against the rest. */
#ifndef WEB_HTTP_REFUSAL_H
#define WEB_HTTP_REFUSAL_H

#include <event2/buffer.h>

/* Returns the status if the bytes of `output` from `offset` on are the status line of an error.
 * Returns 0 otherwise. */
int refusal_status(struct evbuffer *output, size_t offset);

/* Appends the headers, and unless `head_only` the body. Nothing can be appended afterwards. */
void refusal_complete(struct evbuffer *output, int status, bool head_only);

#endif
