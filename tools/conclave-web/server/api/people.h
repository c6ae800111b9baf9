/* POST people/read and people/match: the reader of lists (client/list/people.h), for the page that
 * invites people. Only signed-in members may ask, and nothing is stored. */
#ifndef WEB_API_PEOPLE_H
#define WEB_API_PEOPLE_H

#include "server/gateway.h"

void people_answer(struct gateway *gateway, struct http_request *request, bool matches);

#endif
