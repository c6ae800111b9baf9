/* Implements the rates and turns of rate_limit.h. */
#include "node/rpc/rate_limit.h"

#include <inttypes.h>

#include "node/rpc/answer.h"
#include "node/rpc/session.h"
#include "common/base/memory.h"

/* The token buckets of members: a set-associative table with a fixed size. If a set is full, the
 * fullest bucket is dropped, because its member gains the fewest tokens from a new one. The key is
 * the member's number, so a new public key gets no new buckets. */
#define MEMBER_SETS 4096u
#define MEMBER_WAYS 4u

#define BURST_CONNECTION_S 2u /* a connection's bucket holds the tokens of this many seconds */
#define BURST_MEMBER_S     10u
#define TURN_US            2000u
#define OVERLOADED_US      1000000u
/* most tokens charged for one answer, in case the process was suspended while it worked */
#define RATE_LIMIT_ANSWER_MAX 1000u
/* Shortest time for which a connection is held, because answering `rate_limited` and reading again
 * cost time too. */
#define HOLD_MIN_US 100000u

struct member_rate {
    uint64_t member; /* see payer_of; 0: unused */
    struct rate_bucket commands;
    struct rate_bucket bytes;
    struct rate_bucket proofs;
};

struct rate_limit_members {
    struct member_rate rates[MEMBER_SETS][MEMBER_WAYS];
};

struct rate_limit rpc_disk_share(uint32_t mib_a_day)
{
    ASSERT(mib_a_day <= RPC_DISK_MIB_MAX);
    uint32_t bytes = mib_a_day * 1024u * 1024u;
    return (struct rate_limit){.per_second = bytes / (24u * 3600u), .burst = bytes};
}

struct rpc_limits rpc_limits_of(uint32_t connection_rate, uint32_t member_rate, uint64_t idle_ms)
{
    ASSERT(connection_rate <= RATE_MAX && member_rate <= RATE_MAX);
    return (struct rpc_limits){
        .connection = {connection_rate, connection_rate * BURST_CONNECTION_S},
        .member = {member_rate, member_rate * BURST_MEMBER_S},
        .disk = rpc_disk_share(LIMIT_MEMBER_MIB_A_DAY),
        .proofs = {member_rate == 0 ? 0 : RATE_LIMIT_PROOFS_US, RATE_SECOND_US},
        .idle_ms = idle_ms,
        .silent_ms = LIMIT_SILENT_MS,
        .message_ms = LIMIT_MESSAGE_MS,
        .turn_us = TURN_US,
    };
}

enum conclave_code rate_limit_open(struct rpc *rpc, const struct rpc_limits *limits)
{
    ASSERT(rpc != NULL && limits != NULL);
    ASSERT(limits->connections <= LIMIT_CONNECTIONS);
    rpc->limits = *limits;
    if (limits->connections == 0) {
        rpc->limits.connections = LIMIT_CONNECTIONS;
    }
    if (limits->member.per_second == 0 && limits->disk.per_second == 0) {
        return CONCLAVE_OK;
    }
    rpc->members = memory_allocate_zeroed(1, sizeof *rpc->members);
    return rpc->members == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

void rate_limit_close(struct rpc *rpc)
{
    memory_free(rpc->members);
}

/* --- Rates --- */

static void refuse(struct rpc_request *request, uint64_t wait_us, const char *whose)
{
    uint64_t wait_ms = (wait_us + 999) / 1000;
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_RATE_LIMITED,
                     "the limit for %s is reached: this request was not processed; send it again "
                     "in %" PRIu64 " ms",
                     whose, wait_ms);
    answer_error_add_u64(&error, "retry_after_ms", wait_ms);
    answer_refuse(request, &error);
}

static void hold_for_rate(struct rpc *rpc, struct rpc_connection *connection, uint64_t until_us)
{
    ASSERT(connection->hold == HOLD_NONE);
    connection->hold = HOLD_RATE;
    connection->held_until_us = until_us;
    connection->held_next = rpc->rate_held;
    rpc->rate_held = connection;
    if (rpc->host->pause != NULL) {
        rpc->host->pause(rpc->host->context, connection->id, true);
    }
}

bool rate_limit_hold_unread(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    if (rpc->host->unsent == NULL ||
        rpc->host->unsent(rpc->host->context, connection->id) <= LIMIT_UNREAD_BYTES) {
        return false;
    }
    hold_for_rate(rpc, connection, rpc_now_us(rpc) + HOLD_MIN_US);
    return true;
}

static bool is_overloaded(const struct rpc *rpc, uint64_t now_us)
{
    return rpc->limits.turn_us == 0 || now_us < rpc->overloaded_until_us;
}

bool rate_limit_admit(struct rpc_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct rpc *rpc = request->rpc;
    const struct rate_limit *limit = &rpc->limits.connection;
    struct rpc_connection *connection = request->connection;
    uint64_t now_us = request->opened_us;
    uint64_t wait_us = rate_wait_us(&connection->rate, limit, now_us);
    if (wait_us == 0 ||
        (!is_overloaded(rpc, now_us) && !rate_owes(&connection->rate, limit, now_us))) {
        rate_charge_to_empty(&connection->rate, limit, now_us, 1);
        return true;
    }
    wait_us = wait_us > HOLD_MIN_US ? wait_us : HOLD_MIN_US;
    hold_for_rate(rpc, connection, now_us + wait_us);
    refuse(request, wait_us, "this connection");
    return false;
}

void rate_limit_charge(struct rpc_request *request, uint32_t tokens)
{
    ASSERT(request != NULL);
    struct rpc *rpc = request->rpc;
    if (request->connection != NULL) {
        rate_charge(&request->connection->rate, &rpc->limits.connection, rpc_now_us(rpc), tokens);
    }
}

void rate_limit_charge_answer(struct rpc_request *request, size_t answer_bytes, uint64_t since_us)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct rpc *rpc = request->rpc;
    uint64_t now_us = rpc_look_us(rpc);
    uint64_t tokens = answer_bytes / RATE_LIMIT_ANSWER_BYTES +
                      (now_us - since_us) / RATE_LIMIT_ANSWER_US;
    if (tokens > 0) {
        uint32_t charged = tokens < RATE_LIMIT_ANSWER_MAX ? (uint32_t)tokens
                                                          : RATE_LIMIT_ANSWER_MAX;
        rate_charge_to_empty(&request->connection->rate, &rpc->limits.connection, now_us, charged);
    }
}

static uint64_t full_at(const struct member_rate *rate)
{
    uint64_t latest = rate->commands.full_at > rate->bytes.full_at ? rate->commands.full_at
                                                                   : rate->bytes.full_at;
    return rate->proofs.full_at > latest ? rate->proofs.full_at : latest;
}

/* Returns the number under which a command is charged. A key that the command names pays itself, or
 * the holder of an old link could use up the member's share. Its number has 63 bits of the key, so
 * that nobody can make another key with that number, and block a member.stop. */
static uint64_t payer_of(const struct rpc_request *request)
{
    uint64_t number = request->keys.number;
    if (request->named_key != NULL) {
        memcpy(&number, request->named_key, sizeof number);
        number |= UINT64_C(1) << 63u;
    }
    return number;
}

/* Returns the buckets of the command's author, or NULL if no limit applies. A chair is exempt,
 * except with a secret ballot. */
static struct member_rate *member_rate_of(const struct rpc_request *request)
{
    struct rate_limit_members *members = request->rpc->members;
    uint64_t member = payer_of(request);
    if (members == NULL || ((request->keys.roles & ROLES_CHAIRS) != 0 && request->proofs_us == 0)) {
        return NULL;
    }
    struct member_rate *rates = members->rates[member % MEMBER_SETS], *spare = &rates[0];
    for (unsigned i = 0; i < MEMBER_WAYS; i++) {
        if (rates[i].member == member) {
            return &rates[i];
        }
        if (full_at(&rates[i]) < full_at(spare)) {
            spare = &rates[i];
        }
    }
    *spare = (struct member_rate){.member = member};
    return spare;
}

bool rate_limit_writes_much(const struct rpc_request *request)
{
    ASSERT(request != NULL);
    const struct member_rate *rate = member_rate_of(request);
    struct rate_limit eighth = request->rpc->limits.disk;
    eighth.burst /= 8;
    return rate != NULL && rate_owes(&rate->bytes, &eighth, rpc_now_us(request->rpc));
}

/* Historic members pay the normal price, because they can only send imported ballots. */
static uint32_t disk_cost(const struct rpc_request *request)
{
    if (request->named_key != NULL) {
        return RATE_LIMIT_NAMED_KEY_BYTES;
    }
    uint32_t bytes = (uint32_t)request->command.size + RATE_LIMIT_STATE_BYTES;
    bool normal =
        (request->keys.roles & (ROLES_MEMBERS | ROLES_TRUSTEES | ROLE_SET(ROLE_HISTORIC))) != 0;
    return normal ? bytes : bytes * RATE_LIMIT_INACTIVE_FACTOR;
}

static bool charge_member(struct rpc_request *request, struct member_rate *rate)
{
    const struct rpc_limits *limits = &request->rpc->limits;
    uint64_t now_us = rpc_now_us(request->rpc);
    uint64_t commands_us = rate_wait_us(&rate->commands, &limits->member, now_us);
    uint64_t bytes_us = rate_wait_us(&rate->bytes, &limits->disk, now_us);
    if (commands_us > 0 || bytes_us > 0) {
        rate_limit_charge(request, RATE_LIMIT_COST_MEMBER_OVER_RATE);
        refuse(request, bytes_us > commands_us ? bytes_us : commands_us,
               bytes_us > commands_us ? "the author's disk quota" : "the author's commands");
        return false;
    }
    if (request->proofs_us > 0) {
        uint64_t proofs_us = rate_wait_us(&rate->proofs, &limits->proofs, now_us);
        if (proofs_us > 0) {
            rate_limit_charge(request, RATE_LIMIT_COST_MEMBER_OVER_RATE);
            refuse(request, proofs_us, "the author's secret ballots");
            return false;
        }
        rate_charge(&rate->proofs, &limits->proofs, now_us, request->proofs_us);
    }
    rate_charge(&rate->commands, &limits->member, now_us,
                1 + request->checks_more / RATE_LIMIT_CHECKS_OF_MEMBER);
    rate_charge(&rate->bytes, &limits->disk, now_us, disk_cost(request));
    return true;
}

bool rate_limit_admit_member(struct rpc_request *request)
{
    ASSERT(request != NULL);
    struct member_rate *rate = member_rate_of(request);
    if (rate != NULL && !charge_member(request, rate)) {
        return false;
    }
    if (request->connection != NULL) {
        rate_refund(&request->connection->rate, &request->rpc->limits.connection, 1);
    }
    return true;
}

/* --- Turns --- */

bool rate_limit_turn_is_over(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    if (rpc->limits.turn_us == 0) {
        return false;
    }
    uint64_t now_us = rpc_now_us(rpc);
    if (!rpc->turn_open) {
        rpc->turn_open = true;
        rpc->turn_us = now_us;
    }
    return now_us - rpc->turn_us > rpc->limits.turn_us;
}

void rate_limit_end_turn(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    rpc->turn_open = false;
}

void rate_limit_end_work(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    if (rpc_has_work(rpc)) {
        rpc->overloaded_until_us = rpc_now_us(rpc) + OVERLOADED_US;
    }
    rate_limit_end_turn(rpc);
}

static void append(struct rpc *rpc, struct rpc_connection *connection)
{
    connection->hold = HOLD_TURN;
    connection->held_next = NULL;
    if (rpc->turn_last != NULL) {
        rpc->turn_last->held_next = connection;
    } else {
        rpc->turn_first = connection;
    }
    rpc->turn_last = connection;
}

void rate_limit_hold_for_turn(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL && connection->hold == HOLD_NONE);
    append(rpc, connection);
    if (rpc->host->pause != NULL) {
        rpc->host->pause(rpc->host->context, connection->id, true);
    }
}

struct rpc_connection *rate_limit_next(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    struct rpc_connection *connection = rpc->turn_first;
    if (connection == NULL) {
        return NULL;
    }
    rpc->turn_first = connection->held_next;
    if (rpc->turn_first == NULL) {
        rpc->turn_last = NULL;
    }
    connection->held_next = NULL;
    connection->hold = HOLD_NONE;
    if (!connection->closing && rpc->host->pause != NULL) {
        rpc->host->pause(rpc->host->context, connection->id, false);
    }
    return connection;
}

void rate_limit_release(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    if (rpc->rate_held == NULL) {
        return;
    }
    uint64_t now_us = rpc_now_us(rpc);
    struct rpc_connection **link = &rpc->rate_held;
    while (*link != NULL) {
        struct rpc_connection *connection = *link;
        if (connection->held_until_us > now_us) {
            link = &connection->held_next;
        } else {
            *link = connection->held_next;
            append(rpc, connection); /* the host has already paused reading from it */
        }
    }
}

void rate_limit_forget(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    bool of_rate = connection->hold == HOLD_RATE;
    struct rpc_connection **link = of_rate ? &rpc->rate_held : &rpc->turn_first;
    struct rpc_connection *before = NULL;
    while (connection->hold != HOLD_NONE && *link != connection) {
        ASSERT(*link != NULL);
        before = *link;
        link = &before->held_next;
    }
    if (connection->hold == HOLD_NONE) {
        return;
    }
    *link = connection->held_next;
    if (!of_rate && rpc->turn_last == connection) {
        rpc->turn_last = before;
    }
    connection->hold = HOLD_NONE;
}

bool rpc_has_work(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    return rpc->ready_first != NULL || rpc->turn_first != NULL;
}

uint64_t rpc_deadline_ms(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    uint64_t deadline_us = UINT64_MAX;
    for (const struct rpc_connection *at = rpc->rate_held; at != NULL; at = at->held_next) {
        deadline_us = at->held_until_us < deadline_us ? at->held_until_us : deadline_us;
    }
    uint64_t deadline_ms = deadline_us == UINT64_MAX ? UINT64_MAX : (deadline_us + 999) / 1000;
    uint64_t intercom_ms = intercom_deadline_ms(rpc);
    return intercom_ms < deadline_ms ? intercom_ms : deadline_ms;
}
