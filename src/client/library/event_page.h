/* A page of stored events: one answer to `event.list`. */
#ifndef CLIENT_EVENT_PAGE_H
#define CLIENT_EVENT_PAGE_H

#include <conclave/client.h>

#include "common/base/buffer.h"

struct client_page {
    struct buffer events;      /* packed, one after the other; the owner closes the buffer */
    size_t offset;             /* where the next event begins */
    struct conclave_place end; /* where the next page begins */
    bool at_end;               /* the page reached the end of the log */
};

void client_page_init(struct client_page *page);

/* Initialises `params` with the request for a page. The caller closes it, also after an error. */
enum conclave_code client_page_params(struct conclave_place from, struct buffer *params) MUST_USE;

/* Copies the answer {index, items, more, next}. Errors are BAD_REQUEST and NO_MEMORY. */
enum conclave_code client_page_read(struct client_page *page, struct slice answer) MUST_USE;

/* Takes the next event, which is valid until the next page is read. Returns false at the end. */
bool client_page_next(struct client_page *page, struct slice *event) MUST_USE;

#endif
