/* Streams of events to readers (text/event-stream,
 * https://html.spec.whatwg.org/#server-sent-events).
 *
 * A reader who reconnects sends the id of the last message as `Last-Event-ID` or `after`, and gets
 * everything after it, at any gateway. docs/reference/HTTP.md describes the messages. */
#ifndef WEB_LIVE_STREAM_H
#define WEB_LIVE_STREAM_H

#include "server/gateway.h"

/* Answers GET /api/v1/events. */
void stream_open(struct gateway *gateway, struct http_request *request);

/* Ends the streams of a member, or all if `member` is null. Their readers reconnect, and the
 * gateway checks again whether they may read. */
void stream_end_of(const char *member);
/* Queues a request for events that arrived before the feed was ready. */
void stream_wait(struct http_request *request);

/* Handles the queued requests. Call it also after http_close, to free them. */
void stream_resume(void *context);

/* Sends a message to all readers who want its types of events. This is a feed_listener. */
void stream_publish(void *context, uint64_t index, struct slice message);

#endif
