/* See siblings.h. */
#include "services/mailer/siblings.h"

#include <stdlib.h>
#include <string.h>

#include "client/answer/fields.h"
#include "client/intercom/intercom.h"
#include "common/base/clock.h"
#include "services/mailer/records.h"
#include "services/mailer/mailbox.h"

#define SERVICE     "mailers"
#define CALL_MS     5000u
#define AWAIT_MS    (2u * CALL_MS)
#define RUN_BYTES   32u
#define PIECE_BYTES (INTERCOM_BODY_BYTES - 4096u)
#define BATCH_BYTES (16u * 1024u * 1024u)
/* The receiver syncs a file for each record that is new to it, and skips the others quickly. So a
 * batch is small, and grows while the calls are fast. */
#define RECORDS_MIN 32u
#define RECORDS_MAX 1024u
#define FAST_MS     500u

struct sibling {
    struct mailer *mailer;
    struct role_peer *known;
    struct worker worker;
    struct intercom *intercom; /* only the worker uses it */
    char run[RUN_BYTES];       /* "": it has not been heard */
    uint64_t count;            /* of its newest message */
    bool answers;              /* the last call has succeeded */
    json_t *urgent, *unsent;   /* the names of records, as keys in the order of their changes */
    struct buffer batch;       /* is being sent */
    size_t sent_bytes, batch_records;
    bool is_batch_urgent;
    struct buffer inbox; /* the pieces of the batch that is arriving */
};

struct siblings {
    const char *run;
    json_int_t count;
    struct role role;
    bool is_urgent;
    struct intercom_service *service, *records;
    struct role_peer known[LIMIT_NODES];
    struct sibling all[LIMIT_NODES];
};

static struct sibling *find_sibling(struct siblings *siblings, uint64_t node)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        if (siblings->known[i].node == node) {
            return &siblings->all[i];
        }
    }
    return NULL;
}

/* --- Queues --- */

static bool has_queued(const struct sibling *sibling)
{
    return json_object_size(sibling->urgent) + json_object_size(sibling->unsent) > 0;
}

/* `source` is the node from which the record has come, or 0. */
static void queue_record(struct mailer *mailer, const char *name, uint64_t source)
{
    struct siblings *siblings = mailer->siblings;
    for (struct sibling *sibling = siblings->all; sibling < siblings->all + LIMIT_NODES;
         sibling++) {
        if (sibling->known->node != source && sibling->run[0] != '\0') {
            json_t *names = siblings->is_urgent ? sibling->urgent : sibling->unsent;
            mailer_set(answer_borrow(&mailer->cli->scope, names), name, json_true());
            if (sibling->answers) {
                worker_wake(&sibling->worker);
            }
        }
    }
}

void siblings_note(struct mailer *mailer, const char *name)
{
    if (mailer->siblings != NULL) {
        queue_record(mailer, name, 0);
    }
}

void siblings_begin_urgent(struct mailer *mailer)
{
    if (mailer->siblings != NULL) {
        mailer->siblings->is_urgent = true;
    }
}

static bool must_wait(const struct siblings *siblings)
{
    bool is_any_running = false;
    for (const struct sibling *sibling = siblings->all; sibling < siblings->all + LIMIT_NODES;
         sibling++) {
        if (sibling->answers && json_object_size(sibling->urgent) == 0 &&
            !sibling->is_batch_urgent) {
            return false;
        }
        is_any_running = is_any_running || sibling->answers;
    }
    return is_any_running;
}

void siblings_await(struct mailer *mailer)
{
    if (mailer->siblings != NULL) {
        uint64_t end_ms = monotonic_now_ms() + AWAIT_MS;
        mailer->siblings->is_urgent = false;
        while (must_wait(mailer->siblings) && monotonic_now_ms() < end_ms &&
               turns_wait(&mailer->turns)) {
        }
    }
}

static void fill_batch(struct sibling *sibling, struct scope *scope)
{
    struct answer batch = answer_own(scope, json_object());
    sibling->is_batch_urgent = json_object_size(sibling->urgent) > 0;
    json_t *names = sibling->is_batch_urgent ? sibling->urgent : sibling->unsent;
    for (size_t bytes = 0; json_object_size(names) > 0 && !scope->failed && bytes < PIECE_BYTES &&
                           answer_count(batch, "") < sibling->batch_records;) {
        const char *name =
            scope_copy(scope, slice_of_text(json_object_iter_key(json_object_iter(names))));
        struct answer record = mirror_export(sibling->mailer, scope, name);
        (void)json_object_del(names, name);
        mailer_set(batch, name, json_incref(record.json));
        bytes += json_dumpb(record.json, NULL, 0, JSON_COMPACT);
    }
    mailer_append_json(&sibling->batch, batch);
}

/* --- Messages --- */

/* Appends the first line of a message. `piece_bytes` of the batch will follow it. */
static void write_head(struct sibling *sibling, struct scope *scope, size_t piece_bytes,
                       struct buffer *message)
{
    struct mailer *mailer = sibling->mailer;
    bool has_more = has_queued(sibling) ||
                    sibling->sent_bytes + piece_bytes < sibling->batch.size ||
                    !mailbox_all_saved(mailer);
    mailer_append_json(
        message,
        answer_own(scope, json_pack("{s:I, s:s, s:s, s:b, s:b, s:b, s:I, s:I, s:O*}", "count",
                                    ++mailer->siblings->count, "run", mailer->siblings->run, "to",
                                    sibling->run, "ready", mailer->siblings->role.is_ready,
                                    "active", mailer->role == MAILER_ACTIVE, "more", has_more, "at",
                                    (json_int_t)sibling->sent_bytes, "size",
                                    (json_int_t)sibling->batch.size, "place",
                                    has_more ? NULL : mirror_place(mailer, scope).json)));
    buffer_append(message, "\n", 1);
}

/* Reads the first line of a message, and leaves the rest in `message`. The answer is missing if the
 * line is invalid. */
static struct answer read_head(struct sibling *sibling, struct scope *scope, struct slice *message)
{
    struct answer head = mailer_parse(scope, mailer_take_line(message));
    const char *run = answer_text(head, "run");
    if (!mailer_is_token(run)) {
        return answer_borrow(scope, NULL);
    }
    if (strcmp(run, sibling->run) != 0) {
        (void)snprintf(sibling->run, sizeof sibling->run, "%s", run);
        mirror_list(sibling->mailer, answer_borrow(scope, sibling->unsent));
        sibling->count = 0;
        sibling->answers = true;
        worker_wake(&sibling->worker);
    }
    if (answer_u64(head, "count") < sibling->count) {
        return head;
    }
    sibling->count = answer_u64(head, "count");
    struct role_peer *known = sibling->known;
    known->heard_ms = monotonic_now_ms();
    known->ready_ms = answer_has(head, "ready") ? known->heard_ms : known->ready_ms;
    known->is_active = answer_has(head, "active");
    known->has_more = answer_has(head, "more") ||
                      !answer_is(head, "to", sibling->mailer->siblings->run);
    return head;
}

/* --- Receiving, on the intercom's thread --- */

/* Returns false if the piece does not continue the batch. */
static bool receive(struct sibling *sibling, struct answer head, struct slice piece)
{
    if (answer_u64(head, "at") == 0) {
        buffer_clear(&sibling->inbox);
    }
    if (answer_u64(head, "at") != sibling->inbox.size) {
        return false;
    }
    buffer_append(&sibling->inbox, piece.data, piece.size);
    if (sibling->inbox.size == answer_u64(head, "size")) {
        answer_foreach_field (name, record, mailer_parse(head.scope, buffer_slice(&sibling->inbox)),
                              "") {
            if (mirror_import(sibling->mailer, name, record)) {
                queue_record(sibling->mailer, name, sibling->known->node);
            }
        }
    }
    if (!sibling->known->has_more) {
        mirror_import_place(sibling->mailer, answer_at(head, "place"));
    }
    return sibling->inbox.status == CONCLAVE_OK;
}

/* An empty reply tells the caller that nothing was stored. */
static void answer_call(void *context, uint64_t caller, struct slice request, struct buffer *reply)
{
    struct mailer *mailer = context;
    if (!turns_lock(&mailer->turns)) {
        return;
    }
    struct scope scope = {.parent = &mailer->cli->scope};
    struct sibling *sibling = caller == 0 ? NULL : find_sibling(mailer->siblings, caller);
    struct answer head = sibling == NULL ? answer_borrow(&scope, NULL)
                                         : read_head(sibling, &scope, &request);
    if (sibling != NULL && head.json != NULL && receive(sibling, head, request) &&
        mailer->status == 0) {
        sibling->known->called_ms = monotonic_now_ms();
        write_head(sibling, &scope, 0, reply);
    }
    scope_clear(&scope);
    turns_unlock(&mailer->turns);
}

/* --- Sending, on the sibling's thread --- */

/* Returns the size of the piece in the request. */
static size_t write_request(struct sibling *sibling, struct buffer *request)
{
    struct scope scope = {.parent = &sibling->mailer->cli->scope};
    if (sibling->batch.size == 0 && sibling->answers && has_queued(sibling)) {
        fill_batch(sibling, &scope);
    }
    size_t left = sibling->answers ? sibling->batch.size - sibling->sent_bytes : 0;
    size_t size = left < PIECE_BYTES ? left : PIECE_BYTES;
    write_head(sibling, &scope, size, request);
    if (size > 0) {
        buffer_append(request, sibling->batch.data + sibling->sent_bytes, size);
    }
    scope_clear(&scope);
    return size;
}

static void read_reply(struct sibling *sibling, size_t piece_bytes, uint64_t began_ms,
                       struct slice reply)
{
    struct scope scope = {.parent = &sibling->mailer->cli->scope};
    sibling->known->tried_ms = began_ms;
    sibling->answers = read_head(sibling, &scope, &reply).json != NULL;
    sibling->sent_bytes = sibling->answers ? sibling->sent_bytes + piece_bytes : 0;
    if (!has_queued(sibling) || monotonic_now_ms() > began_ms + FAST_MS) {
        sibling->batch_records = RECORDS_MIN;
    } else if (piece_bytes > 0 && sibling->batch_records < RECORDS_MAX) {
        sibling->batch_records *= 2;
    }
    if (sibling->sent_bytes == sibling->batch.size) {
        buffer_clear(&sibling->batch);
        sibling->sent_bytes = 0;
        sibling->is_batch_urgent = false;
    }
    if (sibling->answers && (has_queued(sibling) || sibling->batch.size > 0)) {
        worker_wake(&sibling->worker);
    }
    scope_clear(&scope);
}

static void call(void *context)
{
    struct sibling *sibling = context;
    struct turns *turns = &sibling->mailer->turns;
    struct intercom_host hosts[LIMIT_NODES];
    struct buffer request;
    struct buffer reply;
    if (!turns_lock(turns)) {
        return;
    }
    buffer_init(&request, INTERCOM_BODY_BYTES);
    buffer_init(&reply, INTERCOM_BODY_BYTES);
    uint64_t node = sibling->known->node;
    bool answers = sibling->answers && sibling->known->tried_ms != 0;
    uint64_t began_ms = monotonic_now_ms();
    size_t piece_bytes = write_request(sibling, &request);
    turns_unlock(turns);
    if (node != 0) {
        /* Listing the hosts may wait for a silent node, which must not delay calls that work. */
        if (!answers) {
            (void)intercom_hosts(sibling->intercom, hosts);
        }
        (void)!intercom_call(sibling->intercom, node, SERVICE, buffer_slice(&request), CALL_MS,
                             &reply);
    }
    if (turns_lock(turns)) {
        if (node != 0 && node == sibling->known->node) {
            read_reply(sibling, piece_bytes, began_ms, buffer_slice(&reply));
        }
        turns_unlock(turns);
    }
    buffer_close(&request);
    buffer_close(&reply);
}

/* --- Hosts and roles --- */

static void forget_sibling(struct sibling *sibling)
{
    *sibling->known = (struct role_peer){.node = 0};
    sibling->run[0] = '\0';
    sibling->answers = sibling->is_batch_urgent = false;
    sibling->sent_bytes = 0;
    (void)json_object_clear(sibling->urgent);
    (void)json_object_clear(sibling->unsent);
    buffer_clear(&sibling->batch);
}

static void add_sibling(struct mailer *mailer, uint64_t node)
{
    struct sibling *sibling = find_sibling(mailer->siblings, 0);
    if (sibling == NULL) {
        return;
    }
    sibling->known->node = node;
    if (!sibling->worker.is_started &&
        (intercom_open(&mailer->nodes, &sibling->intercom) != CONCLAVE_OK ||
         !worker_start(&sibling->worker))) {
        mailer->status = cli_error(mailer->cli, CONCLAVE_IO, "", "cannot call the other mailers");
    }
}

enum mailer_role siblings_decide(struct mailer *mailer)
{
    struct siblings *siblings = mailer->siblings;
    struct scope scope = {.parent = &mailer->cli->scope};
    struct answer assembly = answer_borrow(&scope, mailer->assembly);
    struct answer nodes = answer_at(assembly, "nodes");
    uint64_t own = answer_u64(assembly, "own");
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        if (answer_field(nodes, scope_number(&scope, siblings->known[i].node)).json == NULL) {
            forget_sibling(&siblings->all[i]);
        }
    }
    answer_foreach_field (id, address, nodes, "") {
        uint64_t node = strtoull(id, NULL, 10);
        if (own != 0 && node != own && find_sibling(siblings, node) == NULL &&
            mailer->status == 0) {
            add_sibling(mailer, node);
        }
    }
    scope_clear(&scope);
    siblings->role.node = own;
    /* A host that was removed gets no more records, so it would mail those who have unsubscribed.
     */
    if (!mailer->has_settings || (mailer->is_host && own == 0)) {
        siblings->role.is_ready = false;
        siblings->role.role = mailer->has_settings ? MAILER_BEHIND : MAILER_IDLE;
    } else {
        role_decide(&siblings->role, siblings->known, LIMIT_NODES, mailer->has_quorum,
                    monotonic_now_ms());
    }
    return siblings->role.role;
}

int siblings_open(struct mailer *mailer)
{
    struct scope *scope = &mailer->cli->scope;
    struct siblings *siblings = scope_allocate(scope, 1, sizeof *siblings);
    if (siblings == NULL) {
        return cli_no_memory(mailer->cli);
    }
    mailer->siblings = siblings;
    siblings->run = mailer_token(scope);
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        struct sibling *sibling = &siblings->all[i];
        *sibling =
            (struct sibling){.mailer = mailer,
                             .known = &siblings->known[i],
                             .batch_records = RECORDS_MIN,
                             .worker = {.turns = &mailer->turns, .round = call, .context = sibling},
                             .urgent = scope_json(scope, json_object()),
                             .unsent = scope_json(scope, json_object())};
        buffer_init(&sibling->batch, BATCH_BYTES);
        buffer_init(&sibling->inbox, BATCH_BYTES);
    }
    if (scope->failed ||
        (mailer->is_host && (intercom_serve(&mailer->nodes, SERVICE, answer_call, mailer,
                                            &siblings->service) != CONCLAVE_OK ||
                             intercom_serve(&mailer->nodes, RECORDS_SERVICE, records_answer, mailer,
                                            &siblings->records) != CONCLAVE_OK))) {
        return cli_no_memory(mailer->cli);
    }
    return 0;
}

void siblings_close(struct mailer *mailer)
{
    struct siblings *siblings = mailer->siblings;
    if (siblings == NULL) {
        return;
    }
    intercom_stop(siblings->service);
    intercom_stop(siblings->records);
    for (struct sibling *sibling = siblings->all; sibling < siblings->all + LIMIT_NODES;
         sibling++) {
        worker_join(&sibling->worker);
        intercom_close(sibling->intercom);
        buffer_close(&sibling->batch);
        buffer_close(&sibling->inbox);
    }
    mailer->siblings = NULL;
}
