/* See nodes.h. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
#include "budget/nodes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/rpc/rpc.h"
#include "common/base/state_version.h"
#include "budget/count.h"
#include "common/codec/writer.h"
#include "common/kv/kv_lmdb.h"
#include "sim/sim_unpack.h"
#include "support/log_memory.h"
#include "unit/support/machine_json.h"

#define NODES      2u
#define BEGIN_MS   UINT64_C(1700000000000)
#define VALID_MS   (12u * 3600u * 1000u)
#define CONNECTION 1u
#define SETTLE_MAX 10000u
#define WAIT_MS    1000u
#define REST_MS    60u   /* longer than a heartbeat, which lets the follower apply the last entry */
#define PERIOD_MS  1000u /* of the nodes' regular work */
#define LEARN_MS   120u  /* two heartbeats, from which the leader learns the follower's clock */

struct parcel {
    struct parcel *next;
    unsigned from, to;
    size_t size;
    uint8_t bytes[];
};

struct node {
    unsigned id;
    struct log *log;
    struct kv *kv;
    struct replica_host host;
    struct replica *replica;
    struct auth_verification *verifications; /* that the replica waits for */
    const struct replica_write *write;
    struct random random;
    uint64_t random_state;
};

static struct node nodes[NODES + 1]; /* index 0 is unused */
static struct parcel *first_parcel, **last_parcel = &first_parcel;
static struct rpc *rpc; /* the leader's api */
static struct node *leader, *follower;
static struct auth_verification *verifications;
static uint64_t now_ms = 1000;
static uint64_t leapt_ms; /* how far the wall clock is ahead of the monotonic one */
static void (*watcher)(struct slice event);
static uint64_t written_ms; /* when a node last wrote to its log */
static uint32_t requests, answers;
static uint8_t cluster_id[16];

/* --- Only the instructions within these two functions are counted --- */

typedef void (*node_work)(struct node *node, const void *argument);

__attribute__((noinline)) static void on_leader(node_work work, const void *argument)
{
    work(leader, argument);
    /* prevents a tail call, so that the callee is counted as part of this function */
    __asm__ volatile("");
}

__attribute__((noinline)) static void on_follower(node_work work, const void *argument)
{
    work(follower, argument);
    __asm__ volatile("");
}

static void on_node(struct node *node, node_work work, const void *argument)
{
    if (!count_is_on()) {
        work(node, argument);
    } else if (node == leader) {
        on_leader(work, argument);
    } else {
        on_follower(work, argument);
    }
}

static void do_receive(struct node *node, const void *argument)
{
    const struct parcel *parcel = argument;
    replica_receive(node->replica, parcel->from, slice_of(parcel->bytes, parcel->size));
    if (node == leader) {
        rpc_run(rpc);
    }
}

static void do_persisted(struct node *node, const void *argument)
{
    (void)argument;
    replica_persisted(node->replica, CONCLAVE_OK);
    if (node == leader) {
        rpc_run(rpc);
    }
}

static void do_tick(struct node *node, const void *argument)
{
    (void)argument;
    replica_tick(node->replica);
    if (node == leader) {
        rpc_run(rpc);
    }
}

static void do_request(struct node *node, const void *argument)
{
    (void)node;
    rpc_connection_received(rpc, CONNECTION, *(const struct slice *)argument);
}

static void do_verified(struct node *node, const void *argument)
{
    (void)argument;
    while (verifications != NULL) {
        struct auth_verification *verification = verifications;
        verifications = verification->next;
        replica_note_signature(node->replica, verification);
        rpc_verified(rpc, verification);
    }
    rpc_run(rpc);
}

static void do_verified_ahead(struct node *node, const void *argument)
{
    (void)argument;
    while (node->verifications != NULL) {
        struct auth_verification *verification = node->verifications;
        node->verifications = verification->next;
        verification->valid = true; /* not counted, and slow under callgrind */
        replica_verified(node->replica, verification);
    }
}

/* --- The hosts --- */

static void host_send(void *context, uint64_t node_id, struct slice message)
{
    const struct node *node = context;
    if (node_id > NODES) {
        return; /* the third node is down */
    }
    struct parcel *parcel = malloc(sizeof *parcel + message.size);
    must(parcel != NULL, "no memory");
    *parcel = (struct parcel){.from = node->id, .to = (unsigned)node_id, .size = message.size};
    memcpy(parcel->bytes, message.data, message.size);
    *last_parcel = parcel;
    last_parcel = &parcel->next;
}

static void host_persist(void *context, const struct replica_write *write)
{
    ((struct node *)context)->write = write;
}

static void host_decided(void *context, uint64_t token, enum conclave_code code, struct slice reply)
{
    must(context == leader, "an answer at another node");
    rpc_decided(rpc, token, code, reply);
}

static void host_readable(void *context, uint64_t token, enum conclave_code code)
{
    must(context == leader, "an answer at another node");
    rpc_readable(rpc, token, code);
}

static void host_event(void *context, struct slice event)
{
    if (context == leader && rpc != NULL) {
        rpc_event(rpc, event);
    }
    if (context == leader && watcher != NULL) {
        watcher(event);
    }
}

static void host_roles_changed(void *context, const struct replica_node_role *roles, unsigned count)
{
    (void)context;
    (void)roles;
    (void)count;
}

static void host_failed(void *context, enum conclave_code code, const char *what)
{
    (void)context;
    (void)fprintf(stderr, "conclave-budget: %s: %s\n", what, conclave_code_text(code));
    exit(1);
}

/* Checks an answer. callgrind stops counting within this function. */
__attribute__((noinline)) static void off_leader(struct slice bytes)
{
    /* A response is [1, msgid, error, result]. A refused command has a result with a code. */
    struct codec_tree tree;
    must(codec_parse(&tree, bytes) == CONCLAVE_OK, "an answer that is none");
    const msgpack_object *error = &tree.root.via.array.ptr[2];
    const msgpack_object *code = unpack_get(&tree.root.via.array.ptr[3], "code");
    if (error->type != MSGPACK_OBJECT_NIL || (code != NULL && !unpack_is(code, "ok"))) {
        msgpack_object_print(stderr, tree.root);
        must(false, "a request was refused");
    }
    answers++;
    codec_tree_close(&tree);
}

static void api_send(void *context, uint64_t connection_id, struct slice bytes)
{
    (void)context;
    (void)connection_id;
    off_leader(bytes);
}

static void api_hang_up(void *context, uint64_t connection_id)
{
    (void)context;
    (void)connection_id;
    must(false, "the api hung up");
}

static void host_verify(void *context, struct auth_verification *verification)
{
    struct node *node = context;
    verification->next = node->verifications;
    node->verifications = verification;
}

static void api_verify(void *context, struct auth_verification *verification)
{
    (void)context;
    verification->next = verifications;
    verifications = verification;
}

/* The daemon does this on another thread. It is counted, because it is our own code. */
static void api_check_proofs(void *context, struct proof_check *check)
{
    (void)context;
    proof_check_run(check);
    rpc_proofs_checked(rpc, check);
}

static unsigned api_peers(void *context, struct rpc_peer *peers)
{
    (void)context;
    (void)peers;
    return 0;
}

static uint64_t clock_ms(void *context)
{
    (void)context;
    return now_ms;
}

static uint64_t clock_day_ms(void *context)
{
    (void)context;
    return nodes_now_ms();
}

static const struct clock clock_of_runs = {.monotonic_ms = clock_ms, .wall_ms = clock_day_ms};

static uint64_t next_random(void *context)
{
    struct node *node = context;
    node->random_state = node->random_state * UINT64_C(6364136223846793005) + 1;
    return node->random_state >> 16;
}

/* --- The run --- */

static bool deliver_one(void)
{
    struct parcel *parcel = first_parcel;
    if (parcel == NULL) {
        return false;
    }
    first_parcel = parcel->next;
    if (first_parcel == NULL) {
        last_parcel = &first_parcel;
    }
    on_node(&nodes[parcel->to], do_receive, parcel);
    free(parcel);
    return true;
}

static bool write_one(void)
{
    for (unsigned id = 1; id <= NODES; id++) {
        struct node *node = &nodes[id];
        const struct replica_write *write = node->write;
        if (write != NULL) {
            node->write = NULL;
            written_ms = now_ms;
            must(log_append(node->log, write->first_index, write->entries, write->entry_count) ==
                     CONCLAVE_OK,
                 "a write failed");
            on_node(node, do_persisted, NULL);
            return true;
        }
    }
    return false;
}

static bool verify_all(void)
{
    for (unsigned id = 1; id <= NODES; id++) {
        if (nodes[id].verifications != NULL) {
            on_node(&nodes[id], do_verified_ahead, NULL);
            return true;
        }
    }
    if (verifications == NULL) {
        return false;
    }
    for (struct auth_verification *at = verifications; at != NULL; at = at->next) {
        at->valid = true; /* not counted, and slow under callgrind */
    }
    on_node(leader, do_verified, NULL);
    return true;
}

static bool tick_due(void)
{
    for (unsigned id = 1; id <= NODES; id++) {
        if (replica_deadline_ms(nodes[id].replica) <= now_ms) {
            on_node(&nodes[id], do_tick, NULL);
            return true;
        }
    }
    return false;
}

/* Runs both nodes until no work is left at this time. */
static void settle(void)
{
    for (unsigned i = 0; deliver_one() || verify_all() || write_one() || tick_due(); i++) {
        must(i < SETTLE_MAX, "it never comes to rest");
    }
}

static void pass_ms(uint64_t ms)
{
    for (uint64_t i = 0; i < ms; i++) {
        now_ms++;
        settle();
    }
}

static void open_node(unsigned id, const char *directory, struct slice genesis)
{
    struct node *node = &nodes[id];
    char path[512];
    struct codec_error error;
    node->id = id;
    node->random_state = id * 77u;
    node->random = (struct random){.context = node, .next = next_random};
    node->host = (struct replica_host){.context = node,
                                       .send = host_send,
                                       .persist = host_persist,
                                       .decided = host_decided,
                                       .readable = host_readable,
                                       .event = host_event,
                                       .members_changed = host_roles_changed,
                                       .verify = host_verify,
                                       .failed = host_failed};
    (void)snprintf(path, sizeof path, "%s/state%u", directory, id);
    must(log_memory_open(&node->log) == CONCLAVE_OK, "no log");
    must(kv_lmdb_open(path, 0, &node->kv) == CONCLAVE_OK, "no state");
    must(replica_bootstrap(node->log, genesis, id, &node->random, &error) == CONCLAVE_OK,
         "no bootstrap");
    const struct replica_config config = {.node_id = id,
                                          .heartbeat_ms = 50,
                                          .election_ms = 300,
                                          .log = node->log,
                                          .kv = node->kv,
                                          .clock = &clock_of_runs,
                                          .random = &node->random,
                                          .host = &node->host};
    must(replica_open(&config, &node->replica) == CONCLAVE_OK, "no replica");
}

static void find_leader(void)
{
    for (unsigned i = 0; i < 5000; i++) {
        pass_ms(1);
        for (unsigned id = 1; id <= NODES; id++) {
            struct replica_status status;
            replica_status(nodes[id].replica, &status);
            if (status.state == REPLICA_LEADER && status.ready) {
                leader = &nodes[id];
                follower = &nodes[NODES + 1 - id];
                return;
            }
        }
    }
    must(false, "nobody leads");
}

static void open_api(void)
{
    static const struct rpc_host host = {.send = api_send,
                                         .close = api_hang_up,
                                         .verify = api_verify,
                                         .check_proofs = api_check_proofs,
                                         .peers = api_peers};
    const struct rpc_config config = {.replica = leader->replica,
                                      .clock = &clock_of_runs,
                                      .host = &host,
                                      .version = "budget",
                                      .limits = rpc_limits_of(RATE_MAX, RATE_MAX, LIMIT_IDLE_MS)};
    must(rpc_open(&config, &rpc) == CONCLAVE_OK, "no api");
    must(rpc_connection_opened(rpc, CONNECTION) == CONCLAVE_OK, "no connection");
}

/* --- Requests --- */

/* Sends a request to the leader, without waiting for the answer. `params` is a packed map. */
static void send_request(const char *method, struct slice params)
{
    struct buffer request;
    if (requests - answers == LIMIT_CONNECTION_QUEUE) {
        nodes_wait();
    }
    buffer_init(&request, LIMIT_FRAME_BYTES);
    codec_write_array(&request, 4);
    codec_write_u64(&request, 0);
    codec_write_u64(&request, requests++);
    codec_write_text(&request, method);
    codec_write_array(&request, 1);
    codec_write_raw(&request, params);
    must(request.status == CONCLAVE_OK, "no memory");
    struct slice bytes = buffer_slice(&request);
    on_node(leader, do_request, &bytes);
    buffer_close(&request);
}

static void pack(struct buffer *packed, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

static void pack(struct buffer *packed, const char *format, va_list arguments)
{
    json_t *json = machine_json_of(format, arguments);
    buffer_init(packed, LIMIT_COMMAND_BYTES);
    machine_pack(packed, json);
    json_decref(json);
}

void nodes_submit_packed(struct actor *author, const char *kind, struct slice body)
{
    struct buffer command, params;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_command(author, &command, cluster_id, BEGIN_MS + leapt_ms + VALID_MS, kind, body);
    buffer_init(&params, LIMIT_FRAME_BYTES);
    codec_write_map(&params, 1);
    codec_write_text(&params, "command");
    codec_write_bytes(&params, buffer_slice(&command));
    send_request("submit", buffer_slice(&params));
    buffer_close(&params);
    buffer_close(&command);
}

void nodes_submit(struct actor *author, const char *kind, const char *format, ...)
{
    struct buffer body;
    va_list arguments;
    va_start(arguments, format);
    pack(&body, format, arguments);
    va_end(arguments);
    nodes_submit_packed(author, kind, buffer_slice(&body));
    buffer_close(&body);
}

void nodes_ask(const char *method, const char *format, ...)
{
    struct buffer params;
    va_list arguments;
    va_start(arguments, format);
    pack(&params, format, arguments);
    va_end(arguments);
    send_request(method, buffer_slice(&params));
    buffer_close(&params);
}

void nodes_wait(void)
{
    settle();
    pass_ms(3);
    for (unsigned waited_ms = 0; answers < requests; waited_ms++) {
        must(waited_ms < WAIT_MS, "a request was not answered");
        pass_ms(1);
    }
}

void nodes_rest(void)
{
    nodes_wait();
    while (now_ms < written_ms + REST_MS) {
        pass_ms(1);
    }
}

void nodes_align(void)
{
    nodes_rest();
    pass_ms(PERIOD_MS - now_ms % PERIOD_MS);
}

/* --- Queries that bypass the api --- */

struct query {
    const char *method;
    struct slice params;
    struct buffer *answer;
    enum conclave_code *code;
};

static void do_query(struct node *node, const void *argument)
{
    const struct query *query = argument;
    struct codec_tree params;
    struct codec_error error;
    must(codec_parse(&params, query->params) == CONCLAVE_OK, "params that are none");
    *query->code = replica_query(node->replica, slice_of_text(query->method), &params.root,
                                 query->answer, &error);
    codec_tree_close(&params);
}

enum conclave_code nodes_query(const char *method, struct slice params, struct buffer *answer)
{
    enum conclave_code code = CONCLAVE_OK;
    on_node(leader, do_query, &(struct query){method, params, answer, &code});
    return code;
}

enum conclave_code nodes_peek(const char *method, struct slice params, struct buffer *answer)
{
    enum conclave_code code = CONCLAVE_OK;
    do_query(leader, &(struct query){method, params, answer, &code});
    return code;
}

/* --- The cluster and its time --- */

const uint8_t *nodes_cluster_id(void)
{
    return cluster_id;
}

void nodes_watch(void (*handle)(struct slice event))
{
    watcher = handle;
}

uint64_t nodes_now_ms(void)
{
    return BEGIN_MS + leapt_ms + now_ms;
}

void nodes_set_clocks_ahead(uint64_t ms)
{
    leapt_ms += ms;
}

void nodes_leap(uint64_t ms)
{
    nodes_set_clocks_ahead(ms);
    pass_ms(LEARN_MS);
    nodes_rest();
}

void nodes_open(const char *directory, struct actor *chair, unsigned count)
{
    struct buffer genesis;
    buffer_init(&genesis, LIMIT_FRAME_BYTES);
    actor_genesis_of(chair, &genesis, count, BEGIN_MS, STATE_VERSION_MAX);
    for (unsigned id = 1; id <= NODES; id++) {
        open_node(id, directory, buffer_slice(&genesis));
    }
    buffer_close(&genesis);
    struct replica_identity identity;
    must(replica_identity(nodes[1].log, &identity) == CONCLAVE_OK, "no identity");
    memcpy(cluster_id, identity.cluster_id, sizeof cluster_id);
    find_leader();
    open_api();
}
