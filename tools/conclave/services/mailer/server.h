/* Answers the requests that a gateway forwards, with libevent's evhttp: POST /ACTION with a JSON
 * object. The answer has the status 200 and a JSON object, or 400 and {code, detail}, of which the
 * gateway makes a problem of its API. The mailer trusts the gateway with nothing: it checks each
 * signature, key and power itself. */
#ifndef MAILER_SERVER_H
#define MAILER_SERVER_H

#include "services/mailer/mailer.h"

struct server;

/* Listens on a loopback address, because nothing encrypts these requests. Returns 0 or the exit
 * status. */
int server_open(struct mailer *mailer, const char *listen, struct server **server) MUST_USE;
void server_close(struct server *server);

#endif
