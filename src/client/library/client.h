/* Shared by the files of libconclave: the client object and the loop that tries endpoints.
 *
 * The happy path of a call is: an open connection to the endpoint used last -> request -> answer.
 * The failure modes are: an unreachable endpoint, a connection that breaks before or after the
 * request was sent, a node that answers no_leader, busy or shutting_down, a node with an internal
 * error, and a node that does not answer (race.h). After each failure the client tries the next
 * endpoint, and it avoids the failed address if the endpoint's name has others.
 * After each round of all endpoints it waits, longer each time and with jitter. At the timeout, the
 * failures seen so far determine the returned code. */
#ifndef CLIENT_CLIENT_H
#define CLIENT_CLIENT_H

#include <conclave/client.h>
#include <conclave/limits.h>
#include <conclave/voting.h>

#include "client/library/event_page.h"
#include "client/library/guard.h"
#include "client/library/http.h"
#include "client/library/identity.h"
#include "client/library/pin.h"
#include "client/library/poll_view.h"
#include "client/library/time.h"
#include "client/library/transport.h"
#include "common/auth/auth.h"
#include "common/base/portable.h"

#define CLIENT_EPOCH_BYTES   6u
#define CLIENT_TRUSTEE_LISTS 8u

struct client_endpoint {
    struct client_address address; /* a gateway has only its `text` */
    const struct client_transport *transport;
    struct client_gateway *gateway; /* NULL: the endpoint is a node */
    struct client_connection connection;
    struct ip_filter avoided;   /* the addresses of its name that have failed */
    char why[CLIENT_WHY_BYTES]; /* reason of its last failure in the current call */
    enum conclave_code refused; /* its temporary refusal in the current call, or OK */
};

/* The progress of conclave_follow. See follow.c. */
struct client_follow {
    struct conclave_place next; /* the place after the last returned event */
    bool leader_changes;
    bool live;            /* caught up: events come from the watch, not from pages */
    uint64_t watch_index; /* the watch delivers all events after this log index */
    struct client_page page;
};

struct conclave_client {
    struct client_endpoint endpoints[LIMIT_ENDPOINTS];
    size_t endpoint_count;
    size_t given_endpoint_count;          /* those of conclave_open; see further_endpoints.h */
    struct tls_context *tls;              /* NULL: connections are not encrypted */
    struct client_http_trust trust;       /* the same files, for gateways */
    size_t current;                       /* the endpoint that answered last */
    const struct client_endpoint *winner; /* the rival that has ended the last try; NULL: none */
    const struct client_endpoint *lost;   /* the last endpoint that did not answer; NULL: none */
    unsigned lost_races;                  /* since the last successful call */
    bool was_retried;                     /* the last answer came only after a failed try */
    uint64_t timeout_ms;
    uint32_t last_msgid;
    bool is_key_refused;       /* see client_key_is_refused */
    const struct clock *clock; /* the machine's clock; tests replace it */
    struct client_time time;
    uint64_t round_trip_ms; /* round-trip time of the last answered request */
    /* The bytes with which nonces must end. A node reports them in its answer to `hello` if the
     * cluster's log time was set back. */
    uint8_t epoch[CLIENT_EPOCH_BYTES];
    bool has_epoch;
    /* A counter that distinguishes nonces made in the same millisecond. It starts at a random
     * number. */
    uint16_t nonce_count;
    bool cluster_known;
    struct client_identity cluster;
    bool cluster_unconfirmed; /* no node has described the cluster yet: only its id is known */
    bool greets_any_cluster;  /* for client_answering_cluster */
    uint64_t state_version;   /* as a node reported it last; 0: unknown */
    bool accepts_old_cluster; /* see old_cluster.h */
    bool has_stranger;        /* another cluster has answered in the current call */
    struct client_identity stranger;
    struct conclave_failure failure;
    struct buffer command; /* the last signed command */
    /* the command of conclave_vote while its outcome is unknown; otherwise empty */
    struct buffer ballot;
    struct poll_views views;
    /* The fingerprints of the trustees that conclave_vote accepts. A new one replaces the oldest.
     */
    char trustees[CLIENT_TRUSTEE_LISTS][CONCLAVE_TRUSTEES_BYTES];
    size_t trustees_added;
    client_pins_listener *pins_listener; /* NULL: none */
    const void *pins_context;
    bool (*identify)(void *context, struct conclave_identity *identity);
    void *identify_context;
    bool identify_asked;
    const uint8_t *secret_key; /* NULL until client_identify succeeds */
    char member[LIMIT_ID_BYTES + 1];
    size_t watch_endpoint;
    struct client_connection watch;
    bool allows_overtime; /* see race.h */
    struct client_follow follow;
    struct client_guard guard;
    struct portable_wakeup interrupt; /* readable after conclave_interrupt */
};

/* One request that may be tried at several endpoints. */
struct client_call {
    const char *method;  /* NULL: send no request, only run the check of guard.h */
    struct slice params; /* packed map */
    bool command;        /* it is a command, so it may take effect even if no answer comes */
    bool guarded;        /* send it only to a node that has passed the check of guard.h */
    bool is_pinned;      /* it is meant for one endpoint, so no other one is a rival (race.h) */
    uint64_t deadline_ms;
};

/* Tries the endpoints until one answers or the deadline has passed. OK: `result` is set. Otherwise
 * the client's failure is set. */
enum conclave_code client_run(struct conclave_client *client, const struct client_call *call,
                              struct slice *result) MUST_USE;

/* Makes the next call begin at another endpoint if it would begin at `address`. */
void client_avoid_endpoint(struct conclave_client *client, const char *address);

/* Sends the request to one endpoint, once, and connects first if necessary. `wait_ms` limits
 * connecting and the request. The node gets a slightly shorter timeout, so that its own answer
 * still arrives in time. */
void client_try(struct conclave_client *client, struct client_endpoint *endpoint,
                struct client_connection *connection, const struct client_call *call,
                uint64_t wait_ms, struct client_rpc_outcome *outcome);

/* Does what client_try does, and goes on with another address of the same name if that has won a
 * race. Not for commands. */
void client_try_addresses(struct client_route route, const struct client_call *call,
                          uint64_t wait_ms, struct client_rpc_outcome *outcome);

/* Returns the index of the endpoint to use after the one at `index` has failed. */
size_t client_next_endpoint(const struct conclave_client *client, size_t index);

/* Runs the fork check (guard.h) on the connection of an endpoint, for at most `wait_ms`. */
void client_guard_try(struct conclave_client *client, struct client_endpoint *endpoint,
                      uint64_t wait_ms, struct client_rpc_outcome *outcome);

/* Returns true if the client has an identity to prove. Calls the application's `identify` callback,
 * but only the first time. */
bool client_identify(struct conclave_client *client) MUST_USE;

/* Signs a statement with the key that client_identify has found. */
void client_sign_statement(const struct conclave_client *client, struct slice text,
                           uint8_t signature[AUTH_SIGNATURE_BYTES]);

/* The answer to `hello`. Missing fields are empty or 0. */
struct client_hello {
    struct slice cluster, epoch, challenge; /* point into the answer */
    uint64_t time_ms, clock_ms, node_id, state_version;
    struct client_identity identity;
};

enum conclave_code client_read_hello(struct slice answer, struct client_hello *hello) MUST_USE;

/* Reads the answer to `hello` in `outcome`, and checks that it is from the client's cluster. Turns
 * the outcome into a failure otherwise. */
enum conclave_code client_check_hello(struct client_route route, struct client_hello *hello,
                                      struct client_rpc_outcome *outcome) MUST_USE;

/* Sends and checks `hello`, unless the open connection is known to lead to the client's cluster. */
enum conclave_code client_greet(struct client_route route, uint64_t deadline_ms,
                                struct client_rpc_outcome *outcome) MUST_USE;

/* Turns the outcome of a query into a failure if a gateway says that another cluster gave it. */
void client_check_answer(struct client_route route, struct client_rpc_outcome *outcome);

/* Makes client_greet ask again, because the cluster behind a gateway may have changed. */
void client_doubt(struct conclave_client *client);

/* Returns true for a temporary refusal: the node did not decide the request. */
bool client_is_temporary_refusal(enum conclave_code code);

/* Returns true if the node failed or ran out of time, so that the request's outcome is unknown. */
bool client_is_node_failure(enum conclave_code code);

/* Returns true for a refusal that depends only on the command's bytes and is therefore the same at
 * every try. */
bool client_depends_on_bytes_only(enum conclave_code code);

/* Returns the code in a reply, and sets the client's failure if the command was refused. Returns
 * INTERNAL for an unknown code, and UNKNOWN_OUTCOME if the reply is not valid. */
enum conclave_code client_read_reply(struct conclave_client *client, struct slice reply) MUST_USE;

/* Sends `hello` unless the cluster's id and time are known. */
enum conclave_code client_need_time(struct conclave_client *client, uint64_t deadline_ms) MUST_USE;

/* Sends `hello` if the cluster's id is pinned and no node has reported it yet. */
enum conclave_code client_confirm_cluster(struct conclave_client *client, uint64_t deadline_ms)
    MUST_USE;

/* Waits for `wait_ms`, or until conclave_interrupt. */
void client_pause(const struct conclave_client *client, uint64_t wait_ms);

/* Returns true after conclave_interrupt. */
bool client_is_interrupted(const struct conclave_client *client) MUST_USE;

/* Sets the failure and returns its code. `endpoint` may be NULL. */
enum conclave_code client_fail(struct conclave_client *client, enum conclave_code code,
                               const char *endpoint, const char *message);
void client_clear_failure(struct conclave_client *client);

/* Reads the header of a packed map: the number of its pairs and the size of the header. Returns
 * false if `params` does not begin with a map. */
bool client_read_map_head(struct slice params, uint32_t *count, size_t *head_bytes) MUST_USE;

/* A packed empty map. */
extern const struct slice client_no_params;

#endif
