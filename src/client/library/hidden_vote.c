/* See hidden_vote.h. */
#include "client/library/hidden_vote.h"

#include <sodium.h>
#include <stdio.h>

#include "client/library/client.h"
#include "client/library/precheck.h"
#include "common/base/memory.h"
#include "common/codec/writer.h"
#include "common/hidden/sealed_ballot.h"
#include "common/hidden/secret_ballot.h"

#define PAUSE_FIRST_MS 25u /* between two looks at a poll that has no key yet */
#define PAUSE_MAX_MS   500u

#define refuse(vote_, reason_, ...) \
    refuse_with(vote_, reason_, &(const struct refusal_details){__VA_ARGS__})

static enum conclave_code refuse_with(const struct hidden_vote *vote, enum refusal_reason reason,
                                      const struct refusal_details *details)
{
    char message[REFUSAL_SENTENCE_BYTES];
    refusal_write_sentence(message, sizeof message, reason, details);
    return client_fail(vote->client, refusal_code(reason), NULL, message);
}

/* Reports a failed check of the ballot. */
static enum conclave_code fail_check(const struct hidden_vote *vote, enum conclave_code code,
                                     const struct codec_error *error)
{
    struct codec_tree tree = {.zone = NULL};
    struct refusal_details details;
    if (error->refusal.reason != REFUSAL_NONE &&
        codec_parse(&tree, slice_of(error->refusal.details, error->refusal.size)) == CONCLAVE_OK &&
        refusal_unpack(&tree.root, &details) == CONCLAVE_OK) {
        (void)refuse_with(vote, error->refusal.reason, &details);
    } else {
        (void)client_fail(vote->client, code, NULL,
                          error->text[0] == '\0' ? conclave_code_text(code) : error->text);
    }
    codec_tree_close(&tree);
    return code;
}

static enum conclave_code distrust(const struct hidden_vote *vote, const char *problem)
{
    struct conclave_client *client = vote->client;
    char message[sizeof client->failure.message];
    (void)snprintf(message, sizeof message,
                   "no ballot was sent, because the key of the poll %.64s cannot be trusted: %s",
                   vote->request.poll, problem);
    (void)client_fail(client, CONCLAVE_NOT_PROVEN, client->endpoints[client->current].address.text,
                      message);
    client->current = (client->current + 1) % client->endpoint_count; /* for the next call */
    return CONCLAVE_NOT_PROVEN;
}

/* --- The key --- */

/* Reads the poll until it is no longer preparing. Fails unless it takes ballots. */
static enum conclave_code read_poll(struct hidden_vote *vote)
{
    const struct poll_query query = {"poll.get", "id", vote->request.poll, .is_stale = false};
    const msgpack_object *poll = &vote->poll.tree.root;
    struct slice id = slice_of_text(vote->request.poll);
    uint64_t deadline_ms = client_now_ms() + vote->request.wait_ms;
    for (uint64_t pause_ms = PAUSE_FIRST_MS;; pause_ms += pause_ms / 2) {
        TRY(poll_view_ask(vote->client, &query, &vote->poll));
        if (!peek_is(poll, "hidden.phase", "preparing")) {
            break;
        }
        pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
        if (client_now_ms() + pause_ms > deadline_ms || client_is_interrupted(vote->client)) {
            return refuse(vote, REFUSAL_POLL_PREPARING, .poll = id);
        }
        client_pause(vote->client, pause_ms);
    }
    if (!peek_is(poll, "state", "open")) {
        return refuse(vote, REFUSAL_POLL_NOT_OPEN, .poll = id, .state = peek_text(poll, "state"));
    }
    if (peek_at(poll, "hidden") == NULL && vote->request.member != NULL) {
        return distrust(vote, "the node now calls the poll ordinary");
    }
    return peek_is(poll, "hidden.phase", "opening") ? refuse(vote, REFUSAL_POLL_OPENING, .poll = id)
                                                    : CONCLAVE_OK;
}

/* Checks that the terms are for this cluster. A sealed poll keeps its terms if the cluster is
 * restored from a backup, which gives the cluster a new id. */
static enum conclave_code check_cluster(const struct hidden_vote *vote)
{
    const struct poll_query query = {.method = "cluster.get"};
    struct slice named = slice_of(vote->terms.cluster, sizeof vote->terms.cluster);
    struct peek cluster = {.tree.zone = NULL};
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    TRY(conclave_cluster_id(vote->client, id));
    if (slice_equal(named, slice_of(id, sizeof id))) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = poll_view_ask(vote->client, &query, &cluster);
    const msgpack_object *former = peek_at(&cluster.tree.root, "restored.clusters");
    bool is_restored = false;
    for (uint32_t i = 0; !vote->terms.secret && i < peek_count(former, ""); i++) {
        is_restored = is_restored || slice_equal(peek_bytes(peek_item(former, "", i), ""), named);
    }
    peek_close(&cluster);
    return code != CONCLAVE_OK || is_restored
               ? code
               : distrust(vote, "the trustees made it for another cluster");
}

static enum conclave_code read_key(struct hidden_vote *vote)
{
    const char *id = vote->request.poll;
    const struct poll_query query = {"poll.key", "id", id, .is_stale = false};
    TRY(poll_view_ask(vote->client, &query, &vote->key));
    const char *problem =
        hidden_key_check(&vote->terms, &vote->key.tree.root, id, &vote->poll.tree.root);
    if (problem != NULL) {
        return distrust(vote, problem);
    }
    TRY(check_cluster(vote));
    vote->view = poll_view_of(&vote->poll.tree.root);
    hidden_key_fingerprint(&vote->terms, vote->trustees);
    return poll_view_confirm(vote->client, id, vote->view, vote->request.least,
                             slice_of(vote->terms.key.bytes, sizeof vote->terms.key.bytes));
}

/* Reads the member's rights in the poll, and its record. */
static enum conclave_code read_voter(struct hidden_vote *vote)
{
    const struct hidden_request *request = &vote->request;
    const struct poll_query roll = {"poll.roll",     "id", request->poll, "member",
                                    request->member, false};
    const struct poll_query member = {"member.get", "id", request->member, .is_stale = false};
    enum conclave_code code = poll_view_ask(vote->client, &roll, &vote->roll);
    if (code == CONCLAVE_UNKNOWN_MEMBER ||
        (code == CONCLAVE_OK && peek_count(&vote->roll.tree.root, "items") == 0)) {
        return refuse(vote, REFUSAL_MEMBER_NOT_ON_ROLL, .member = slice_of_text(request->member),
                      .poll = slice_of_text(request->poll));
    }
    return code == CONCLAVE_OK ? poll_view_ask(vote->client, &member, &vote->member) : code;
}

enum conclave_code hidden_vote_open(struct conclave_client *client,
                                    const struct hidden_request *request, struct hidden_vote **vote)
{
    struct hidden_vote *opened = memory_allocate_zeroed(1, sizeof *opened);
    *vote = NULL;
    if (opened == NULL) {
        return client_fail(client, CONCLAVE_NO_MEMORY, NULL,
                           conclave_code_text(CONCLAVE_NO_MEMORY));
    }
    opened->client = client;
    opened->request = *request;
    enum conclave_code code = read_poll(opened);
    code = code == CONCLAVE_OK ? read_key(opened) : code;
    code = code == CONCLAVE_OK && request->member != NULL ? read_voter(opened) : code;
    if (code != CONCLAVE_OK) {
        hidden_vote_close(opened);
        return code;
    }
    *vote = opened;
    return CONCLAVE_OK;
}

void hidden_vote_close(struct hidden_vote *vote)
{
    if (vote != NULL) {
        peek_close(&vote->poll);
        peek_close(&vote->key);
        peek_close(&vote->roll);
        peek_close(&vote->member);
        memory_free(vote);
    }
}

/* --- The ballot --- */

/* Returns the packed value of a field, or nothing. `map` is a valid map of less than 16 pairs. */
static struct slice find_field(struct slice map, const char *name)
{
    struct slice key = slice_of("", 0);
    for (size_t at = 1, count = 0; at < map.size; count++) {
        struct codec_scan scan = {0};
        enum codec_scan_result result = codec_scan(&scan, slice_of(map.data + at, map.size - at));
        ASSERT(result == CODEC_SCAN_COMPLETE);
        struct slice value = slice_of(map.data + at, scan.offset);
        if (count % 2 == 1 && slice_is_text(key, name)) {
            return value;
        }
        key = slice_of(value.data + 1, value.size - 1); /* a short text has a head of one byte */
        at += scan.offset;
    }
    return slice_of("", 0);
}

/* Wipes the numbers and the structure of a parsed ballot. Its texts are in the packed bytes. */
// NOLINTNEXTLINE(misc-no-recursion): codec_parse limits the depth
static void wipe_value(msgpack_object *value)
{
    for (uint32_t i = 0; value->type == MSGPACK_OBJECT_ARRAY && i < value->via.array.size; i++) {
        wipe_value(&value->via.array.ptr[i]);
    }
    for (uint32_t i = 0; value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size; i++) {
        wipe_value(&value->via.map.ptr[i].key);
        wipe_value(&value->via.map.ptr[i].val);
    }
    sodium_memzero(value, sizeof *value);
}

static enum conclave_code make_secret(const struct hidden_vote *vote, const msgpack_object *ballot,
                                      struct buffer *box, struct codec_error *error)
{
    struct secret_election election;
    struct secret_choices choices;
    secret_election_init(&election, &vote->terms);
    uint8_t *bytes = buffer_reserve(box, election.ballot_bytes);
    if (bytes == NULL) {
        return box->status;
    }
    enum conclave_code code =
        secret_choices_read(&choices, &vote->terms, peek_at(ballot, "answers"), error);
    if (code == CONCLAVE_OK) {
        secret_ballot_make(bytes, &election, slice_of_text(vote->request.member), &choices);
        box->size += election.ballot_bytes;
    }
    sodium_memzero(&choices, sizeof choices);
    return code;
}

/* Checks a parsed ballot, and appends it to `box` in encrypted form. */
static enum conclave_code make_box(const struct hidden_vote *vote, struct slice plain,
                                   const msgpack_object *ballot, const msgpack_object *earlier,
                                   struct buffer *box, struct codec_error *error)
{
    const struct precheck_facts facts = {&vote->poll.tree.root,
                                         peek_item(&vote->roll.tree.root, "items", 0),
                                         &vote->member.tree.root, earlier};
    const msgpack_object *answers = peek_at(ballot, "answers");
    const msgpack_object *by = peek_at(ballot, "by");
    ASSERT(answers != NULL);
    if (vote->terms.secret && by != NULL) {
        codec_error_set(error, "a secret ballot cannot say which AI model cast it");
        return CONCLAVE_BAD_ANSWER;
    }
    if (vote->terms.secret) { /* its terms have all rules for its answers */
        return make_secret(vote, ballot, box, error);
    }
    TRY(precheck_ballot(&facts, answers, by, error));
    const struct sealed_ballot_owner owner = {vote->terms.poll, slice_of_text(vote->request.member),
                                              vote->terms.round};
    enum conclave_code code = sealed_ballot_make(
        box, vote->terms.key, &owner, find_field(plain, "answers"), find_field(plain, "by"));
    if (code == CONCLAVE_TOO_LARGE) {
        codec_error_set(error, "the sealed ballot would be larger than %u KiB",
                        LIMIT_BALLOT_BYTES / 1024u);
    }
    return code;
}

/* Asks for the member's ballot, which stays empty if there is none, and for the next number. */
static enum conclave_code read_earlier(const struct hidden_vote *vote, struct peek *earlier,
                                       uint64_t *number)
{
    const struct hidden_request *request = &vote->request;
    const struct poll_query query = {"ballot.get", "poll",          request->poll,
                                     "member",     request->member, false};
    enum conclave_code code = poll_view_ask(vote->client, &query, earlier);
    *number = code == CONCLAVE_OK ? peek_number(&earlier->tree.root, "next_number") : 1;
    if (code == CONCLAVE_NOT_FOUND) {
        client_clear_failure(vote->client);
        return CONCLAVE_OK;
    }
    return code == CONCLAVE_OK ? poll_view_confirm_number(vote->client, request->poll, vote->view,
                                                          request->member, *number)
                               : code;
}

static void write_body(const struct hidden_vote *vote, uint64_t number, struct slice box,
                       struct buffer *body)
{
    struct codec_map map = codec_map_begin(body);
    codec_write_text(body, "poll");
    codec_write_string(body, vote->terms.poll);
    codec_write_text(body, "number");
    codec_write_u64(body, number);
    codec_write_text(body, "key");
    codec_write_bytes(body, slice_of(vote->terms.key.bytes, sizeof vote->terms.key.bytes));
    codec_write_text(body, "hidden");
    codec_write_bytes(body, box);
    codec_map_end(map);
}

static enum conclave_code encrypt(const struct hidden_vote *vote, struct slice plain,
                                  const msgpack_object *earlier, uint64_t number,
                                  struct buffer *body)
{
    struct codec_tree tree = {.zone = NULL};
    struct codec_error error = {.text = ""};
    struct buffer box;
    buffer_init(&box, LIMIT_BALLOT_BYTES);
    enum conclave_code code = codec_parse(&tree, plain);
    if (code == CONCLAVE_OK) {
        code = make_box(vote, plain, &tree.root, earlier, &box, &error);
        wipe_value(&tree.root);
    }
    if (code == CONCLAVE_OK) {
        write_body(vote, number, buffer_slice(&box), body);
        code = body->status;
    }
    if (code == CONCLAVE_OK) {
        poll_view_remember(vote->client, vote->request.poll, vote->view);
    } else {
        (void)fail_check(vote, code, &error);
    }
    sodium_memzero(&error, sizeof error);
    buffer_close(&box);
    codec_tree_close(&tree);
    return code;
}

enum conclave_code hidden_vote_encrypt(const struct hidden_vote *vote, struct slice plain,
                                       struct buffer *body)
{
    struct peek earlier = {};
    uint64_t number;
    enum conclave_code code = read_earlier(vote, &earlier, &number);
    if (code == CONCLAVE_OK) {
        code = encrypt(vote, plain, earlier.bytes.size > 0 ? &earlier.tree.root : nullptr, number,
                       body);
    }
    peek_close(&earlier);
    return code;
}
