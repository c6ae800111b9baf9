/* Forwards commands to the leader, and handles their results. See the header. */
#include "node/consensus/propose/forward.h"

#include "common/base/mutant.h"
#include "node/consensus/halt/endorse.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/upgrade.h"

#define WINDOW_ATTEMPTS 64u

static uint64_t retry_ms(const struct replica *replica)
{
    return 2u * (uint64_t)replica->config.election_ms;
}

static bool can_forward(const struct replica *replica)
{
    return phase_allows(replica, PHASE_MESSAGES) && replica->leader_id != 0 &&
           replica->leader_id != replica->config.node_id;
}

static void send_record(struct replica *replica, struct pending_record *record)
{
    record->attempt = ++replica->attempts;
    record->forwards++;
    record->sent_ms = replica->now_ms;
    struct message_forward forward = {.incarnation = replica->incarnation,
                                      .attempt = record->attempt,
                                      .command = slice_of(record->bytes, record->size)};
    pending_mark_sent(&replica->pending, record);
    message_write_forward(&replica->message, &forward);
    replica_send(replica, replica->leader_id);
}

void forward_run(struct replica *replica)
{
    if (!can_forward(replica)) {
        return;
    }
    while (replica->pending.queued.first != NULL && phase_allows(replica, PHASE_STEPS)) {
        send_record(replica, replica->pending.queued.first);
    }
    /* The oldest command is at the front. A command that is sent again moves to the end. */
    struct pending_record *record = replica->pending.sent.first;
    while (record != NULL && replica->now_ms - record->sent_ms >= retry_ms(replica) &&
           phase_allows(replica, PHASE_STEPS)) {
        send_record(replica, record);
        record = replica->pending.sent.first;
    }
}

uint64_t forward_deadline_ms(const struct replica *replica)
{
    uint64_t deadline_ms = replica->pending.deadline_ms;
    const struct pending_record *record = replica->pending.sent.first;
    if (record != NULL && can_forward(replica) &&
        record->sent_ms + retry_ms(replica) < deadline_ms) {
        deadline_ms = record->sent_ms + retry_ms(replica);
    }
    return deadline_ms;
}

bool forward_fits(const struct replica *replica, size_t size)
{
    const struct pending *pending = &replica->pending;
    return pending->local_count < LIMIT_COMMANDS_IN_FLIGHT &&
           pending_count(pending) < LIMIT_COMMANDS_IN_FLIGHT &&
           pending->bytes + size <= LIMIT_COMMANDS_IN_FLIGHT_BYTES;
}

/* --- The leader's part --- */

static struct forward_window *window_of(struct replica *replica, uint64_t node_id)
{
    const size_t count = sizeof replica->windows / sizeof replica->windows[0];
    struct forward_window *free_window = NULL;
    for (size_t i = 0; i < count; i++) {
        if (replica->windows[i].node_id == node_id) {
            return &replica->windows[i];
        }
        if (replica->windows[i].node_id == 0 && free_window == NULL) {
            free_window = &replica->windows[i];
        }
    }
    if (free_window == NULL) {
        free_window = &replica->windows[node_id % count]; /* the table is full: reuse a slot */
    }
    *free_window = (struct forward_window){.node_id = node_id};
    return free_window;
}

/* Records an attempt. Returns false if it has arrived before. */
static bool window_record(struct forward_window *window, uint64_t incarnation, uint64_t attempt)
{
    if (window->incarnation != incarnation) {
        *window = (struct forward_window){.node_id = window->node_id, .incarnation = incarnation};
    }
    if (attempt > window->highest) {
        uint64_t shift = attempt - window->highest;
        window->seen = shift >= WINDOW_ATTEMPTS ? 0 : window->seen << shift;
        window->seen |= 1;
        window->highest = attempt;
        return true;
    }
    uint64_t age = window->highest - attempt;
    if (age >= WINDOW_ATTEMPTS || (window->seen >> age & 1) != 0) {
        return false;
    }
    window->seen |= UINT64_C(1) << age;
    return true;
}

static void send_result(struct replica *replica, uint64_t node_id,
                        const struct message_forward_result *result)
{
    message_write_forward_result(&replica->message, result);
    replica_send(replica, node_id);
}

/* Tells a node that its attempt is not in the log. */
static void refuse(struct replica *replica, uint64_t node_id, const struct message_forward *forward,
                   enum conclave_code code, struct slice sentence)
{
    uint8_t id[MESSAGE_COMMAND_ID_BYTES];
    pending_command_id(forward->command, id);
    const struct message_forward_result result = {.incarnation = forward->incarnation,
                                                  .attempt = forward->attempt,
                                                  .command_id = slice_of(id, sizeof id),
                                                  .code = code,
                                                  .reply = sentence};
    send_result(replica, node_id, &result);
}

/* The code is NOT_SUPPORTED, because the messages of earlier releases allow no BAD_SIGNATURE. */
void forward_refuse_forged(struct replica *replica, uint64_t node_id,
                           const struct message_forward *forward)
{
    refuse(replica, node_id, forward, CONCLAVE_NOT_SUPPORTED,
           slice_of_text("the leader has dropped the command, because no key of its author signed "
                         "it. This node should have refused it: see `conclave status`"));
}

void forward_receive(struct replica *replica, uint64_t node_id,
                     const struct message_forward *forward)
{
    bool full = replica_leads(replica) && replica->disk_space.full;
    if (!replica_can_propose(replica) && !full) {
        replica->messages_dropped++; /* the sender finds out who leads, and sends it again */
        return;
    }
    if (!window_record(window_of(replica, node_id), forward->incarnation, forward->attempt) &&
        !MUTANT(busy_attempt_accepted)) {
        replica->messages_dropped++;
        return;
    }
    if (!forwarded_needs_check(replica, forward->command)) {
        forward_accept(replica, node_id, forward);
        return;
    }
    enum conclave_code rv = forwarded_check(replica, node_id, forward);
    if (rv == CONCLAVE_BUSY) {
        refuse(replica, node_id, forward, CONCLAVE_BUSY, slice_of(NULL, 0));
    } else if (rv != CONCLAVE_OK) {
        replica->messages_dropped++;
    }
}

/* Returns true for a node.join that the leader would refuse from a client of its own. The sender
 * has screened the command too, but may not hear the node that the command replaces. Every refusal
 * counts, because a pending command could remove its cause. */
static bool is_doubtful_join(struct replica *replica, struct slice command)
{
    if (!slice_is_text(envelope_kind(command), "node.join")) {
        return false;
    }
    struct buffer reply;
    buffer_init(&reply, LIMIT_FRAME_BYTES);
    bool passes = replica_screen(replica, command, &reply) == CONCLAVE_OK && reply.size == 0;
    buffer_close(&reply);
    return !passes;
}

void forward_accept(struct replica *replica, uint64_t node_id,
                    const struct message_forward *forward)
{
    uint8_t id[MESSAGE_COMMAND_ID_BYTES];
    pending_command_id(forward->command, id);
    bool known = pending_find(&replica->pending, id) != NULL;
    bool full = replica->disk_space.full;
    bool capped = batch_capped(replica);
    bool halted = halt_refusal(replica) != CONCLAVE_OK && !endorse_is_wanted(forward->command);
    if (!known && (full || capped || halted || !forward_fits(replica, forward->command.size) ||
                   is_doubtful_join(replica, forward->command))) {
        replica->mitigations[MITIGATION_UNCOMMITTED_CAP] += capped;
        refuse(replica, node_id, forward, full ? CONCLAVE_DISK_FULL : CONCLAVE_BUSY,
               slice_of(NULL, 0));
        return;
    }
    struct pending_record *record = pending_enter(&replica->pending, forward->command);
    struct pending_waiter waiter = {
        .node_id = node_id, .incarnation = forward->incarnation, .attempt = forward->attempt};
    if (record == NULL) {
        replica->messages_dropped++;
        return;
    }
    if (pending_wait(&replica->pending, record, &waiter) != CONCLAVE_OK) {
        replica->messages_dropped++;
        if (record->waiters == NULL) {
            pending_remove(&replica->pending, record);
            pending_record_free(record);
        }
    }
}

/* --- Results --- */

static void report(struct replica *replica, uint64_t token, enum conclave_code code,
                   struct slice reply)
{
    const struct replica_host *host = replica->config.host;
    host->decided(host->context, token, code, reply);
}

void forward_decided(struct replica *replica, const struct pending_record *record,
                     struct slice reply)
{
    for (const struct pending_waiter *waiter = record->waiters; waiter != NULL;
         waiter = waiter->next) {
        if (waiter->node_id == 0) {
            report(replica, waiter->token, CONCLAVE_OK, reply);
        } else if (replica_leads(replica) && phase_allows(replica, PHASE_STEPS)) {
            struct message_forward_result result = {
                .incarnation = waiter->incarnation,
                .attempt = waiter->attempt,
                .command_id = slice_of(record->id, sizeof record->id),
                .code = CONCLAVE_OK,
                .reply = reply};
            send_result(replica, waiter->node_id, &result);
        }
    }
}

void forward_refused(struct replica *replica, const struct pending_record *record,
                     enum conclave_code code, struct slice sentence)
{
    for (const struct pending_waiter *waiter = record->waiters; waiter != NULL;
         waiter = waiter->next) {
        if (waiter->node_id == 0) {
            report(replica, waiter->token, code, sentence);
        } else if (replica_leads(replica) && code != CONCLAVE_UNKNOWN_OUTCOME) {
            const struct message_forward forward = {
                .incarnation = waiter->incarnation,
                .attempt = waiter->attempt,
                .command = slice_of(record->bytes, record->size)};
            refuse(replica, waiter->node_id, &forward, code, sentence);
        }
    }
}

void forward_refuse_full(struct replica *replica)
{
    struct pending_record *record = replica->pending.queued.first;
    while (record != NULL) {
        struct pending_record *next = record->next;
        if (!record->proposed && record->forwards == 0) {
            pending_remove(&replica->pending, record);
            forward_refused(replica, record, CONCLAVE_DISK_FULL, slice_of("", 0));
            pending_record_free(record);
        }
        record = next;
    }
}

void forward_result(struct replica *replica, uint64_t node_id,
                    const struct message_forward_result *result)
{
    (void)node_id; /* the result of an earlier leader is valid too */
    struct pending_record *record = pending_find(&replica->pending, result->command_id.data);
    if (record == NULL || result->incarnation != replica->incarnation) {
        return; /* already decided here, or expired */
    }
    if (result->code == CONCLAVE_OK) {
        pending_remove(&replica->pending, record);
        forward_decided(replica, record, result->reply);
        pending_record_free(record);
        return;
    }
    /* The decoder rejects all other codes. */
    ASSERT(result->code == CONCLAVE_BUSY || result->code == CONCLAVE_DISK_FULL ||
           result->code == CONCLAVE_NOT_SUPPORTED);
    if (record->queued || record->proposed || record->forwards != 1 ||
        record->attempt != result->attempt) {
        return; /* it may be in the log through another leader: it is sent again */
    }
    pending_remove(&replica->pending, record);
    for (const struct pending_waiter *waiter = record->waiters; waiter != NULL;
         waiter = waiter->next) {
        if (waiter->node_id == 0) {
            report(replica, waiter->token, result->code, result->reply);
        }
    }
    pending_record_free(record);
}

static void expire_waiter(void *context, const struct pending_record *record,
                          const struct pending_waiter *waiter)
{
    struct replica *replica = context;
    bool left = !MUTANT(false_not_in_log) && (record->proposed || record->forwards > 0);
    enum conclave_code refusal = replica->disk_space.full ? CONCLAVE_DISK_FULL : CONCLAVE_NO_LEADER;
    report(replica, waiter->token, left ? CONCLAVE_UNKNOWN_OUTCOME : refusal, (struct slice){0});
}

void forward_expire(struct replica *replica)
{
    pending_expire(&replica->pending, replica->now_ms, expire_waiter, replica);
}

void forward_give_up(struct replica *replica)
{
    pending_expire(&replica->pending, UINT64_MAX, expire_waiter, replica);
}
