/* Looks up the IP addresses of a host without waiting for a name server.
 *
 * getaddrinfo can block for half a minute, and cannot be cancelled. So each lookup runs on a
 * detached thread of its own, and the caller polls for the result. A caller may give up at any
 * time, and has nothing to free. The process may exit while a lookup runs.
 *
 * At most one lookup runs for each name, and later callers share it. Each call otherwise starts a
 * new lookup, so a changed address is noticed at once. If the name server is slow or fails, callers
 * get the addresses that it gave last, so that an outage of the name server does not separate
 * machines that have not moved.
 *
 * Thread-safe.
 */
#ifndef BASE_LOOKUP_H
#define BASE_LOOKUP_H

#include <netinet/in.h>
#include <stdint.h>
#include <sys/socket.h>

#define LOOKUP_HOST_BYTES 80u
#define LOOKUP_WHY_BYTES  64u
#define LOOKUP_ADDRESSES  8u /* further addresses of a name are ignored */
#define LOOKUP_POLL_MS    2u /* the suggested interval between calls of lookup_ready */
#define LOOKUP_PATIENCE_MS                                                 \
    250u /* a lookup that takes longer is answered with the last addresses \
          */

/* The reason to report if the caller's time ends before the lookup does. */
#define LOOKUP_NO_ANSWER "the name server does not answer"

union lookup_address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

struct lookup_result {
    unsigned count; /* 0: the lookup failed, and `why` has the reason */
    union lookup_address addresses[LOOKUP_ADDRESSES]; /* in the order in which to try them */
    char why[LOOKUP_WHY_BYTES];
};

struct lookup {
    char host[LOOKUP_HOST_BYTES];
    uint16_t port;
    uint64_t number; /* identifies the running lookup; 0: `result` is complete */
    struct lookup_result result;
};

/* Starts a lookup. `host` is shorter than LOOKUP_HOST_BYTES. An IP address and "localhost" need no
 * name server, and are ready at once. "localhost" is always 127.0.0.1 and ::1 (RFC 6761, 6.3). */
void lookup_begin(struct lookup *lookup, const char *host, uint16_t port);

/* Returns true once `lookup->result` is complete. Its addresses then have the port. */
bool lookup_ready(struct lookup *lookup);

#endif
