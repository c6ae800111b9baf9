/* Keeps what the services of this host have reported, and when each trustee last sent a request.
 * `status` shows both, and client/trouble/trouble.h judges them. Nothing of this is stored. */
#ifndef RPC_REPORTS_H
#define RPC_REPORTS_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/auth/node_author.h"
#include "common/base/buffer.h"
#include "node/consensus/replica.h"

#define REPORTS_SERVICES 5u
#define REPORTS_TRUSTEES REPLICA_TRUSTEES

struct rpc;
struct rpc_request;

struct reports_service {
    const char *state; /* static text; NULL: the service is neither expected nor has reported */
    uint64_t heard_ms; /* monotonic time */
    uint64_t time_ms;
    size_t detail_size;
    uint8_t detail[LIMIT_HOST_DETAIL_BYTES];
};

struct reports_trustee {
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint64_t heard_ms;      /* monotonic time */
    uint32_t state_version; /* the latest that it supports; 0: it has not said */
};

struct reports {
    struct reports_service services[REPORTS_SERVICES];
    struct reports_trustee trustees[REPORTS_TRUSTEES];
    uint32_t trustee_count;
};

/* Expects reports from the services in a list such as "gateway, backup", from `now_ms` on. Returns
 * false if the list has another word. */
bool reports_expect(struct reports *reports, const char *list, uint64_t now_ms);

/* Notes a request of the trustee with this key. */
void reports_hear_trustee(struct reports *reports, const uint8_t key[AUTH_PUBLIC_KEY_BYTES],
                          uint64_t now_ms);

/* Writes the pairs `services` and `trustees` of `status`. They have no names and no free text,
 * because anybody may read them. */
void reports_write(const struct rpc *rpc, struct buffer *answer);

/* Answer `host.report` and `host.reports`. */
void reports_handle_report(struct rpc_request *request);
void reports_handle_list(struct rpc_request *request);

#endif
