/* Finds the active mailer, and sends it a request (tools/conclave/services/mailer/server.h). The
 * gateway's own mailer is reached on the loopback, and those of other hosts through the intercom.
 * The functions block, and only one thread at a time may call them. */
#ifndef WEB_API_MAILERS_H
#define WEB_API_MAILERS_H

#include "client/answer/answer.h"
#include "client/intercom/intercom.h"

struct event_base;
struct evhttp_connection;

/* What a search has found, the best last. */
enum mailers_found {
    MAILERS_NONE,
    MAILERS_IDLE,
    MAILERS_STANDBY,
    MAILERS_ACTIVE
};

struct mailers {
    struct event_base *base;
    struct evhttp_connection *own; /* NULL: the gateway has no mailer of its own */
    struct intercom *intercom;     /* NULL: the gateway has no host's key */
    uint64_t last;                 /* the node of the mailer that was last active; 0: the own */
    enum mailers_found found;      /* by the last search */
};

struct mailers_request {
    const char *path;      /* "/ACTION" */
    const char *signature; /* "": none */
    struct slice body;
};

/* `address` is IP:PORT or NULL. `host` has a host's reader key, or is NULL. mailers_close must
 * follow in any case. */
enum conclave_code mailers_open(struct mailers *mailers, const char *address,
                                const struct conclave_options *host) MUST_USE;
void mailers_close(struct mailers *mailers);

/* Asks each mailer once for its role, until the active one is found. */
enum mailers_found mailers_search(struct mailers *mailers, uint32_t timeout_ms);

/* Returns the answer of the active mailer, which is missing if there is none. While a search finds
 * at least `awaited`, waits for that mailer to become active, until the monotonic time `end_ms`. */
struct answer mailers_ask(struct mailers *mailers, struct scope *scope,
                          const struct mailers_request *request, enum mailers_found awaited,
                          uint64_t end_ms);

#endif
