/* Forwards the requests below /api/v1/mail to the mailer (tools/conclave/services/mailer/server.h).
 * The gateway neither checks nor stores them. They wait in line, because the mailer answers one at
 * a time. */
#ifndef WEB_API_MAIL_H
#define WEB_API_MAIL_H

#include "server/gateway.h"

/* Sets gateway->mail, unless `address` is NULL. The address is IP:PORT. Returns NO_MEMORY or OK. */
enum conclave_code mail_open(struct gateway *gateway, const char *address) MUST_USE;

/* Answers the requests that still wait. */
void mail_close(struct gateway *gateway);

/* `path` is what follows "mail": "" or "/ACTION". */
void mail_answer(struct gateway *gateway, struct http_request *request, const char *path);

#endif
