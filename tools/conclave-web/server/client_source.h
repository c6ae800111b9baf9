/* A source of answers (client/answer/source.h) for a thread of upstream.h. */
#ifndef WEB_CLIENT_SOURCE_H
#define WEB_CLIENT_SOURCE_H

#include <conclave/client.h>

#include "client/answer/source.h"

/* Returns a source that reports no failures. The caller reads its `code`, and the details from
 * conclave_last_failure. `scope` owns the answers. */
struct source client_source(struct conclave_client *client, struct scope *scope);

#endif
