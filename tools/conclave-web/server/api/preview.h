/* POST preview: describes the effects of a submission or a revision before its author signs it. It
 * is a POST only because effects can be longer than an address. It changes nothing. */
#ifndef WEB_API_PREVIEW_H
#define WEB_API_PREVIEW_H

#include "server/gateway.h"

void preview_answer(struct gateway *gateway, struct http_request *request);

#endif
