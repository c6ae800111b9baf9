/* Implements the rates and turns of rate_limit.h. */
#include "node/rpc/rate_limit.h"

#include <inttypes.h>

#include "node/rpc/answer.h"
#include "node/rpc/session.h"
#include "common/base/memory.h"

/* The token buckets of members: a set-associative table with a fixed size. If a set is full, the
 * fullest bucket is dropped, because that forgives its member the least. The key is the member's
 * number, so a new public key gets no new buckets. */
#define MEMBER_SETS 4096u
#define MEMBER_WAYS 4u

#define BURST_CONNECTION_S     2u /* a full bucket has the tokens of this many seconds */
#define BURST_MEMBER_S         10u
#define TURN_US                2000u
#define OVERLOADED_US          1000000u
#define RATE_LIMIT_ANSWER_MOST 1000u /* limits the cost if the process was suspended meanwhile */
/* Shortest time for which a connection is held, because answering `rate_limited` and reading again
 * cost time too. */
#define HOLD_LEAST_US 100000u

struct member_rate {
    uint32_t member; /* 0: unused */
    struct rate_bucket commands;
    struct rate_bucket bytes;
};

struct rate_limit_members {
    struct member_rate rates[MEMBER_SETS][MEMBER_WAYS];
};

struct rate_limit api_disk_share(uint32_t mib_a_day)
{
    ASSERT(mib_a_day <= API_DISK_MIB_MOST);
    uint32_t bytes = mib_a_day * 1024u * 1024u;
    return (struct rate_limit){.per_second = bytes / (24u * 3600u), .burst = bytes};
}

struct api_limits api_limits_of(uint32_t connection_rate, uint32_t member_rate, uint64_t idle_ms)
{
    ASSERT(connection_rate <= RATE_MOST && member_rate <= RATE_MOST);
    return (struct api_limits){
        .connection = {connection_rate, connection_rate * BURST_CONNECTION_S},
        .member = {member_rate, member_rate * BURST_MEMBER_S},
        .disk = api_disk_share(LIMIT_MEMBER_MIB_A_DAY),
        .idle_ms = idle_ms,
        .silent_ms = LIMIT_SILENT_MS,
        .message_ms = LIMIT_MESSAGE_MS,
        .turn_us = TURN_US,
    };
}

enum conclave_code rate_limit_open(struct api *api, const struct api_limits *limits)
{
    ASSERT(api != NULL && limits != NULL);
    ASSERT(limits->connections <= LIMIT_CONNECTIONS);
    api->limits = *limits;
    if (limits->connections == 0) {
        api->limits.connections = LIMIT_CONNECTIONS;
    }
    if (limits->member.per_second == 0 && limits->disk.per_second == 0) {
        return CONCLAVE_OK;
    }
    api->members = memory_allocate_zeroed(1, sizeof *api->members);
    return api->members == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

void rate_limit_close(struct api *api)
{
    memory_free(api->members);
}

/* --- Rates --- */

static void refuse(struct api_request *request, uint64_t wait_us, const char *whose)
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

static void hold_for_rate(struct api *api, struct api_connection *connection, uint64_t until_us)
{
    ASSERT(connection->hold == HOLD_NONE);
    connection->hold = HOLD_RATE;
    connection->held_until_us = until_us;
    connection->held_next = api->rate_held;
    api->rate_held = connection;
    if (api->host->pause != NULL) {
        api->host->pause(api->host->context, connection->id, true);
    }
}

bool rate_limit_hold_unread(struct api *api, struct api_connection *connection)
{
    ASSERT(api != NULL && connection != NULL);
    if (api->host->unsent == NULL ||
        api->host->unsent(api->host->context, connection->id) <= LIMIT_UNREAD_BYTES) {
        return false;
    }
    hold_for_rate(api, connection, api_now_us(api) + HOLD_LEAST_US);
    return true;
}

static bool is_overloaded(const struct api *api, uint64_t now_us)
{
    return api->limits.turn_us == 0 || now_us < api->overloaded_until_us;
}

bool rate_limit_admit(struct api_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct api *api = request->api;
    const struct rate_limit *limit = &api->limits.connection;
    struct api_connection *connection = request->connection;
    uint64_t now_us = request->opened_us;
    uint64_t wait_us = rate_wait_us(&connection->rate, limit, now_us);
    if (wait_us == 0 ||
        (!is_overloaded(api, now_us) && !rate_owes(&connection->rate, limit, now_us))) {
        rate_charge_to_empty(&connection->rate, limit, now_us, 1);
        return true;
    }
    wait_us = wait_us > HOLD_LEAST_US ? wait_us : HOLD_LEAST_US;
    hold_for_rate(api, connection, now_us + wait_us);
    refuse(request, wait_us, "this connection");
    return false;
}

void rate_limit_charge(struct api_request *request, uint32_t tokens)
{
    ASSERT(request != NULL);
    struct api *api = request->api;
    if (request->connection != NULL) {
        rate_charge(&request->connection->rate, &api->limits.connection, api_now_us(api), tokens);
    }
}

void rate_limit_charge_answer(struct api_request *request, size_t answer_bytes, uint64_t since_us)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct api *api = request->api;
    uint64_t now_us = api_look_us(api);
    uint64_t tokens = answer_bytes / RATE_LIMIT_ANSWER_BYTES +
                      (now_us - since_us) / RATE_LIMIT_ANSWER_US;
    if (tokens > 0) {
        uint32_t charged = tokens < RATE_LIMIT_ANSWER_MOST ? (uint32_t)tokens
                                                           : RATE_LIMIT_ANSWER_MOST;
        rate_charge_to_empty(&request->connection->rate, &api->limits.connection, now_us, charged);
    }
}

static uint64_t full_at(const struct member_rate *rate)
{
    return rate->commands.full_at > rate->bytes.full_at ? rate->commands.full_at
                                                        : rate->bytes.full_at;
}

/* Returns the buckets of the command's author, or NULL if no limit applies. */
static struct member_rate *member_rate_of(const struct api_request *request)
{
    struct rate_limit_members *members = request->api->members;
    uint32_t member = request->keys.number;
    if (members == NULL || (request->keys.roles & ROLES_CHAIRS) != 0) {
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

bool rate_limit_writes_much(const struct api_request *request)
{
    ASSERT(request != NULL);
    const struct member_rate *rate = member_rate_of(request);
    struct rate_limit eighth = request->api->limits.disk;
    eighth.burst /= 8;
    return rate != NULL && rate_owes(&rate->bytes, &eighth, api_now_us(request->api));
}

/* Historic members pay the normal price, because they can only send imported ballots. */
static uint32_t disk_cost(const struct api_request *request)
{
    uint32_t bytes = (uint32_t)request->command.size + RATE_LIMIT_STATE_BYTES;
    bool normal = (request->keys.roles & (ROLES_MEMBERS | ROLE_SET(ROLE_HISTORIC))) != 0;
    return normal ? bytes : bytes * RATE_LIMIT_INACTIVE_FACTOR;
}

static bool charge_member(struct api_request *request, struct member_rate *rate)
{
    const struct api_limits *limits = &request->api->limits;
    uint64_t now_us = api_now_us(request->api);
    uint64_t commands_us = rate_wait_us(&rate->commands, &limits->member, now_us);
    uint64_t bytes_us = rate_wait_us(&rate->bytes, &limits->disk, now_us);
    if (commands_us > 0 || bytes_us > 0) {
        rate_limit_charge(request, RATE_LIMIT_COST_MEMBER_OVER_RATE);
        refuse(request, bytes_us > commands_us ? bytes_us : commands_us,
               bytes_us > commands_us ? "the author's share of the disk" : "the author's commands");
        return false;
    }
    rate_charge(&rate->commands, &limits->member, now_us,
                1 + request->checks_more / RATE_LIMIT_CHECKS_OF_MEMBER);
    rate_charge(&rate->bytes, &limits->disk, now_us, disk_cost(request));
    return true;
}

bool rate_limit_admit_member(struct api_request *request)
{
    ASSERT(request != NULL);
    struct member_rate *rate = member_rate_of(request);
    if (rate != NULL && !charge_member(request, rate)) {
        return false;
    }
    if (request->connection != NULL) {
        rate_refund(&request->connection->rate, &request->api->limits.connection, 1);
    }
    return true;
}

/* --- Turns --- */

bool rate_limit_turn_is_over(struct api *api)
{
    ASSERT(api != NULL);
    if (api->limits.turn_us == 0) {
        return false;
    }
    uint64_t now_us = api_now_us(api);
    if (!api->turn_open) {
        api->turn_open = true;
        api->turn_us = now_us;
    }
    return now_us - api->turn_us > api->limits.turn_us;
}

void rate_limit_end_turn(struct api *api)
{
    ASSERT(api != NULL);
    api->turn_open = false;
}

void rate_limit_end_work(struct api *api)
{
    ASSERT(api != NULL);
    if (api_has_work(api)) {
        api->overloaded_until_us = api_now_us(api) + OVERLOADED_US;
    }
    rate_limit_end_turn(api);
}

static void append(struct api *api, struct api_connection *connection)
{
    connection->hold = HOLD_TURN;
    connection->held_next = NULL;
    if (api->turn_last != NULL) {
        api->turn_last->held_next = connection;
    } else {
        api->turn_first = connection;
    }
    api->turn_last = connection;
}

void rate_limit_hold_for_turn(struct api *api, struct api_connection *connection)
{
    ASSERT(api != NULL && connection != NULL && connection->hold == HOLD_NONE);
    append(api, connection);
    if (api->host->pause != NULL) {
        api->host->pause(api->host->context, connection->id, true);
    }
}

struct api_connection *rate_limit_next(struct api *api)
{
    ASSERT(api != NULL);
    struct api_connection *connection = api->turn_first;
    if (connection == NULL) {
        return NULL;
    }
    api->turn_first = connection->held_next;
    if (api->turn_first == NULL) {
        api->turn_last = NULL;
    }
    connection->held_next = NULL;
    connection->hold = HOLD_NONE;
    if (!connection->closing && api->host->pause != NULL) {
        api->host->pause(api->host->context, connection->id, false);
    }
    return connection;
}

void rate_limit_release(struct api *api)
{
    ASSERT(api != NULL);
    if (api->rate_held == NULL) {
        return;
    }
    uint64_t now_us = api_now_us(api);
    struct api_connection **link = &api->rate_held;
    while (*link != NULL) {
        struct api_connection *connection = *link;
        if (connection->held_until_us > now_us) {
            link = &connection->held_next;
        } else {
            *link = connection->held_next;
            append(api, connection); /* already paused by the host */
        }
    }
}

void rate_limit_forget(struct api *api, struct api_connection *connection)
{
    ASSERT(api != NULL && connection != NULL);
    bool of_rate = connection->hold == HOLD_RATE;
    struct api_connection **link = of_rate ? &api->rate_held : &api->turn_first;
    struct api_connection *before = NULL;
    while (connection->hold != HOLD_NONE && *link != connection) {
        ASSERT(*link != NULL);
        before = *link;
        link = &before->held_next;
    }
    if (connection->hold == HOLD_NONE) {
        return;
    }
    *link = connection->held_next;
    if (!of_rate && api->turn_last == connection) {
        api->turn_last = before;
    }
    connection->hold = HOLD_NONE;
}

bool api_has_work(const struct api *api)
{
    ASSERT(api != NULL);
    return api->ready_first != NULL || api->turn_first != NULL;
}

uint64_t api_deadline_ms(const struct api *api)
{
    ASSERT(api != NULL);
    uint64_t deadline_us = UINT64_MAX;
    for (const struct api_connection *at = api->rate_held; at != NULL; at = at->held_next) {
        deadline_us = at->held_until_us < deadline_us ? at->held_until_us : deadline_us;
    }
    return deadline_us == UINT64_MAX ? UINT64_MAX : (deadline_us + 999) / 1000;
}
