/* See hidden.h. */
#include "node/rpc/hidden.h"

#include "node/rpc/answer.h"
#include "node/rpc/author.h"
#include "node/rpc/pending.h"
#include "node/rpc/submit.h"
#include "common/base/mutant.h"

/* The estimated time of a check. It follows from the size, so it is known before the check. */
#define PROOFS_BASE_US 1000u
#define PROOFS_BYTE_US 7u

/* --- Screening --- */

/* Returns the place of a poll in the cache of ordinary polls. */
static struct known_poll *cached(struct rpc *rpc, struct slice poll)
{
    size_t hash = 0;
    for (size_t i = 0; i < poll.size; i++) {
        hash = 31 * hash + poll.data[i];
    }
    return &rpc->ordinary_polls[hash % STATE_ORDINARY_POLLS];
}

void hidden_note(struct rpc_request *request, const struct envelope *envelope)
{
    ASSERT(request != NULL && envelope != NULL);
    if (!request->is_ballot) {
        request->needs_screen = machine_helps_to_open(envelope->kind);
        return;
    }
    request->poll = machine_named_poll(envelope);
    const struct known_poll *known = cached(request->rpc, request->poll);
    request->needs_screen = known->size == 0 ||
                            !slice_equal(request->poll, slice_of(known->id, known->size));
}

static void note_ordinary(const struct rpc_request *request)
{
    struct known_poll *known = cached(request->rpc, request->poll);
    ASSERT(request->poll.size > 0 && request->poll.size <= sizeof known->id);
    memcpy(known->id, request->poll.data, request->poll.size);
    known->size = request->poll.size;
}

/* Prepares the check of a secret ballot, and takes over the terms. Returns false if the queue is
 * full, and the ballot was answered. */
static bool prepare_proofs(struct rpc_request *request, struct machine_screening *screening)
{
    uint32_t time_us = PROOFS_BASE_US + PROOFS_BYTE_US * (uint32_t)screening->ballot.size;
    if (request->rpc->proofs_us + time_us > HIDDEN_QUEUE_US) {
        answer_refuse_code(request, CONCLAVE_BUSY,
                           "too many secret ballots wait for the check of their proofs; this one "
                           "is not in the log: send it again");
        return false;
    }
    request->proofs_us = time_us;
    request->terms = screening->bytes;
    request->proofs = (struct proof_check){.terms = buffer_slice(&request->terms),
                                           .member = request->author,
                                           .ballot = screening->ballot};
    buffer_init(&screening->bytes, LIMIT_FRAME_BYTES);
    return true;
}

static bool follow_verdict(struct rpc_request *request, struct machine_screening *screening)
{
    if (screening->may_change && !request->author_read && !MUTANT(lagging_node_screens)) {
        author_check_again(request);
        return false;
    }
    switch (screening->verdict) {
    case MACHINE_ORDINARY_POLL:
        note_ordinary(request);
        return true;
    case MACHINE_PASSES:
        return true;
    case MACHINE_NEEDS_PROOFS:
        return prepare_proofs(request, screening);
    case MACHINE_ANSWERED:
        submit_answer(request, buffer_slice(&screening->bytes));
        return false;
    case MACHINE_REFUSED:
        answer_refuse_code(request, screening->code, screening->error.text);
        return false;
    }
    UNREACHABLE("verdict of a screening");
}

bool hidden_passes(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_VERIFY);
    if (!request->needs_screen) {
        return true;
    }
    struct rpc *rpc = request->rpc;
    struct machine_screening screening = {.verdict = MACHINE_PASSES};
    buffer_init(&screening.bytes, LIMIT_FRAME_BYTES);
    enum conclave_code rv =
        rpc->operations->screen_hidden(rpc->replica, request->command, &screening);
    bool passes = rv == CONCLAVE_OK && follow_verdict(request, &screening);
    if (rv != CONCLAVE_OK) {
        submit_failed(request, rv);
    }
    buffer_close(&screening.bytes);
    return passes;
}

/* --- The queue of secret ballots. The host is checking its first ballot. --- */

static void leave_queue(struct rpc *rpc, enum conclave_code code)
{
    struct rpc_request *request = rpc->proofs_first;
    rpc->proofs_first = request->proofs_next;
    rpc->proofs_us -= request->proofs_us;
    request_ready(request, code);
}

/* Passes the first ballot to the host. Skips ballots for which nobody waits any more. */
static void check_next(struct rpc *rpc)
{
    while (rpc->proofs_first != NULL &&
           (rpc->proofs_first->connection == NULL || rpc_time_left_ms(rpc->proofs_first) == 0)) {
        leave_queue(rpc, CONCLAVE_BUSY);
    }
    if (rpc->proofs_first != NULL) {
        rpc->host->check_proofs(rpc->host->context, &rpc->proofs_first->proofs);
    }
}

void hidden_check_proofs(struct rpc_request *request)
{
    ASSERT(request != NULL && request->proofs_us > 0);
    struct rpc *rpc = request->rpc;
    enum conclave_code rv = request_wait(request, REQUEST_PROOFS);
    ASSERT(rv == CONCLAVE_OK); /* the request already has a place in the table */
    bool was_idle = rpc->proofs_first == NULL;
    *(was_idle ? &rpc->proofs_first : &rpc->proofs_last->proofs_next) = request;
    rpc->proofs_last = request;
    rpc->proofs_us += request->proofs_us;
    if (was_idle) {
        check_next(rpc);
    }
}

void rpc_proofs_checked(struct rpc *rpc, const struct proof_check *check)
{
    ASSERT(rpc != NULL && rpc->proofs_first != NULL && check == &rpc->proofs_first->proofs);
    (void)rpc_look_us(rpc);
    leave_queue(rpc, check->code);
    check_next(rpc);
}

void hidden_proofs_checked(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_PROOFS);
    if (request->outcome == CONCLAVE_OK || MUTANT(bad_proofs_enter_log)) {
        submit_proven(request);
    } else if (request->outcome == CONCLAVE_NOT_PROVEN) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST,
                           "the proofs of this secret ballot are not valid for this poll and this "
                           "member, so it is not in the log: vote again with a current client");
    } else {
        submit_failed(request, request->outcome);
    }
}
