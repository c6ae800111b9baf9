/* Casts ballots and reads tallies: converts between C structs and the messages of
 * docs/reference/PROTOCOL.md. */
#include <conclave/voting.h>
#include <stdio.h>

#include "client/library/ballot_body.h"
#include "client/library/choice.h"
#include "client/library/client.h"
#include "client/library/hidden_vote.h"
#include "client/library/revote.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"

/* --- ballots --- */

/* The arguments of conclave_vote. */
struct vote {
    struct conclave_client *client;
    const struct conclave_key *key;
    const char *poll;
    const struct conclave_answer *answers;
    size_t answer_count;
    const msgpack_object *questions; /* the answer of poll.get; NULL: not read */
    struct revote revote;
    char problem[CHOICE_PROBLEM_BYTES]; /* about an ambiguous word; "": none */
};

static enum conclave_code fill_answer(void *context, size_t index, struct ballot_body_answer *out)
{
    struct vote *vote = context;
    const struct conclave_answer *answer = &vote->answers[index];
    ASSERT(answer->question != NULL);
    out->question = answer->question;
    out->why = answer->why;
    if (answer->choice != NULL) {
        choice_write(vote->questions, answer->question, answer->choice, &out->choice,
                     vote->problem);
    }
    if (answer->review != NULL) {
        choice_write_review(vote->questions, answer->question, answer->review, &out->review,
                            vote->problem);
    }
    /* The caller's `false` cannot be told from a field that it has forgotten, so it is no statement
     * that a veto is withdrawn. */
    if (answer->veto) {
        codec_write_bool(&out->veto, true);
    }
    return CONCLAVE_OK;
}

/* Resends an earlier ballot whose outcome is unknown, until it is decided. Otherwise a paused node
 * could commit the earlier ballot after the next one, and the older vote would count. */
static enum conclave_code settle_earlier(struct conclave_client *client)
{
    if (client->ballot.size == 0) {
        return CONCLAVE_OK;
    }
    struct conclave_bytes reply;
    enum conclave_code code =
        conclave_submit_signed(client, client->ballot.data, client->ballot.size, &reply);
    if (code != CONCLAVE_OK && reply.size == 0 && !reply_is_permanent(code)) {
        return code;
    }
    buffer_clear(&client->ballot);
    return CONCLAVE_OK;
}

/* Writes the body of ballot.cast for an ordinary poll. */
static enum conclave_code write_plain(struct vote *vote, bool is_hidden, struct buffer *body)
{
    const struct ballot_body ballot = {.poll = vote->poll,
                                       .answer_count = vote->answer_count,
                                       .fill_answer = fill_answer,
                                       .context = vote,
                                       .replaces = revote_field(&vote->revote),
                                       .is_veto_last = true,
                                       .is_hidden = is_hidden};
    ballot_body_write(&ballot, body);
    if (vote->problem[0] != '\0') {
        return client_fail(vote->client, CONCLAVE_BAD_ANSWER, NULL, vote->problem);
    }
    return body->status == CONCLAVE_OK
               ? CONCLAVE_OK
               : client_fail(vote->client, body->status, NULL, conclave_code_text(body->status));
}

void conclave_accept_trustees(struct conclave_client *client, const char *fingerprint)
{
    ASSERT(client != NULL && fingerprint != NULL);
    (void)snprintf(client->trustees[client->trustees_added++ % CLIENT_TRUSTEE_LISTS],
                   CONCLAVE_TRUSTEES_BYTES, "%s", fingerprint);
}

/* Trusts the trustees of the client's first hidden poll, and later only the accepted ones. */
static enum conclave_code check_trustees(struct conclave_client *client, const char *fingerprint)
{
    char message[sizeof client->failure.message];
    if (client->trustees_added == 0) {
        conclave_accept_trustees(client, fingerprint);
    }
    for (size_t i = 0; i < CLIENT_TRUSTEE_LISTS; i++) {
        if (strcmp(client->trustees[i], fingerprint) == 0) {
            return CONCLAVE_OK;
        }
    }
    (void)snprintf(message, sizeof message,
                   "no ballot was sent, because the poll has other trustees than the accepted "
                   "ones; their fingerprint is %s",
                   fingerprint);
    return client_fail(client, CONCLAVE_TRUSTEES_CHANGED, NULL, message);
}

static enum conclave_code write_hidden(struct vote *vote, struct buffer *body)
{
    const struct hidden_request request = {
        .poll = vote->poll, .member = vote->key->member, .wait_ms = vote->client->timeout_ms};
    struct hidden_vote *hidden;
    TRY(hidden_vote_open(vote->client, &request, &hidden));
    struct buffer plain;
    buffer_init(&plain, LIMIT_FRAME_BYTES);
    vote->questions = &hidden->poll.tree.root;
    enum conclave_code code = check_trustees(vote->client, hidden->trustees);
    code = code == CONCLAVE_OK ? write_plain(vote, true, &plain) : code;
    code = code == CONCLAVE_OK ? hidden_vote_encrypt(hidden, buffer_slice(&plain), body) : code;
    ballot_body_wipe(&plain);
    hidden_vote_close(hidden);
    return code;
}

static bool names_options(const struct vote *vote)
{
    for (size_t i = 0; i < vote->answer_count; i++) {
        if (vote->answers[i].choice != NULL && !choice_is_plain(vote->answers[i].choice)) {
            return true;
        }
    }
    return false;
}

/* Reads the poll, without the leader if the node already has it. */
static enum conclave_code read_poll(const struct vote *vote, struct peek *poll)
{
    struct poll_query query = {"poll.get", "id", vote->poll, .is_stale = true};
    enum conclave_code code = poll_view_ask(vote->client, &query, poll);
    query.is_stale = false;
    return code == CONCLAVE_UNKNOWN_POLL ? poll_view_ask(vote->client, &query, poll) : code;
}

/* Finds out whether a poll that the voter cannot read takes readable ballots, by casting one
 * without answers. A suspended member, for example, stays on the roll. Returns any other refusal.
 */
static enum conclave_code probe(const struct vote *vote)
{
    struct vote empty = {.client = vote->client, .poll = vote->poll};
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes reply;
    struct buffer body;
    buffer_init(&body, LIMIT_FRAME_BYTES);
    enum conclave_code code = write_plain(&empty, false, &body);
    if (code == CONCLAVE_OK) {
        code = conclave_submit(vote->client, vote->key->member, vote->key->secret_key,
                               "ballot.cast", body.data, body.size, nonce, &reply);
    }
    buffer_close(&body);
    if (code == CONCLAVE_BAD_REQUEST) { /* the node takes only encrypted ballots for this poll */
        return client_fail(vote->client, CONCLAVE_NOT_ACTIVE, NULL,
                           "no ballot was sent, because the poll is hidden, and only active "
                           "members may read its key");
    }
    return code == CONCLAVE_BALLOT_EMPTY ? CONCLAVE_OK : code;
}

static enum conclave_code confirm_ordinary(const struct vote *vote)
{
    const struct poll_view view = {POLL_MODE_ORDINARY, 0, choice_has_options(vote->questions)};
    TRY(poll_view_confirm_ordinary(vote->client, vote->poll, view));
    poll_view_remember(vote->client, vote->poll, view);
    return CONCLAVE_OK;
}

/* Writes a readable ballot, which names the one that it replaces. */
static enum conclave_code write_ordinary(struct vote *vote, struct buffer *body)
{
    if (vote->revote.renewals == 0) {
        TRY(revote_read(vote->client, vote->poll, vote->key->member, &vote->revote));
    }
    return write_plain(vote, false, body);
}

/* Writes the body of ballot.cast, which is encrypted if the poll is hidden. */
static enum conclave_code write_body(struct vote *vote, struct buffer *body)
{
    const struct poll_view *known = poll_view_recall(vote->client, vote->poll);
    if (known != NULL && known->mode != POLL_MODE_ORDINARY) {
        return write_hidden(vote, body);
    }
    if (known != NULL && !known->has_options) {
        return write_ordinary(vote, body);
    }
    struct peek poll = {.tree.zone = NULL};
    enum conclave_code code = read_poll(vote, &poll);
    if (code == CONCLAVE_NOT_ACTIVE && !names_options(vote)) {
        code = probe(vote);
    }
    vote->questions = &poll.tree.root;
    if (code == CONCLAVE_OK && poll_view_of(vote->questions).mode != POLL_MODE_ORDINARY) {
        code = write_hidden(vote, body);
    } else if (code == CONCLAVE_OK) {
        code = confirm_ordinary(vote);
        code = code == CONCLAVE_OK ? write_ordinary(vote, body) : code;
    }
    vote->questions = NULL;
    peek_close(&poll);
    return code;
}

/* Like write_body, for a client without an identity in a cluster that only members may read. Reads
 * as the voter, and then closes the connections, so that later queries are anonymous again. */
static enum conclave_code write_body_as_voter(struct vote *vote, struct buffer *body)
{
    struct conclave_client *client = vote->client;
    (void)snprintf(client->member, sizeof client->member, "%s", vote->key->member);
    client->secret_key = vote->key->secret_key;
    enum conclave_code code = write_body(vote, body);
    client->secret_key = NULL;
    for (size_t i = 0; i < client->endpoint_count; i++) {
        client_connection_close(&client->endpoints[i].connection);
    }
    return code;
}

static enum conclave_code send_ballot(struct vote *vote, struct conclave_bytes *reply)
{
    struct conclave_client *client = vote->client;
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct buffer body;
    buffer_init(&body, LIMIT_FRAME_BYTES);
    *reply = (struct conclave_bytes){};
    enum conclave_code code = write_body(vote, &body);
    if (code == CONCLAVE_PROOF_NEEDED && client->secret_key == NULL) {
        code = write_body_as_voter(vote, &body);
    }
    if (code == CONCLAVE_OK) {
        code = conclave_submit(client, vote->key->member, vote->key->secret_key, "ballot.cast",
                               body.data, body.size, nonce, reply);
        if (code == CONCLAVE_UNKNOWN_OUTCOME) {
            buffer_append(&client->ballot, client->command.data, client->command.size);
        }
    }
    buffer_close(&body);
    return code;
}

enum conclave_code conclave_vote(struct conclave_client *client, const struct conclave_key *key,
                                 const char *poll, const struct conclave_answer *answers,
                                 size_t answer_count)
{
    ASSERT(client != NULL && key != NULL && poll != NULL);
    ASSERT(answers != NULL || answer_count == 0);
    struct vote vote = {client, key, poll, answers, answer_count};
    struct conclave_bytes reply;
    enum conclave_code code;
    client_clear_failure(client);
    TRY(settle_earlier(client)); /* first, so that the new ballot can name the earlier one */
    do {
        code = send_ballot(&vote, &reply);
    } while (code != CONCLAVE_OK && revote_renew(client, reply, &vote.revote));
    return code;
}

/* --- tallies --- */

struct tally_answer {
    struct slice state;
    const msgpack_object *questions;
};

struct tally_figures {
    const msgpack_object *yes, *no, *abstain, *scored, *roll, *verdict;
    uint64_t score_sum, ballots;
};

struct tally_verdict_text {
    struct slice outcome, text;
};

/* Reads the pair [heads, weight]. */
static bool read_votes(const msgpack_object *pair, struct conclave_votes *votes)
{
    const msgpack_object *items;
    uint32_t count;
    return codec_get_array(pair, 2, 2, &items, &count) == CONCLAVE_OK &&
           codec_get_u64(&items[0], &votes->heads) == CONCLAVE_OK &&
           codec_get_u64(&items[1], &votes->weight) == CONCLAVE_OK;
}

static bool read_verdict(const msgpack_object *verdict, struct conclave_tally *tally)
{
    static const struct codec_field fields[] = {
        {"outcome", CODEC_STRING, true, offsetof(struct tally_verdict_text, outcome), 1,
         sizeof tally->outcome - 1},
        {"text", CODEC_STRING, true, offsetof(struct tally_verdict_text, text), 0, 0},
    };
    struct tally_verdict_text said;
    struct codec_error error;
    if (codec_decode_map(verdict, fields, 2, false, &said, &error) != CONCLAVE_OK) {
        return false;
    }
    (void)snprintf(tally->outcome, sizeof tally->outcome, "%.*s", (int)said.outcome.size,
                   (const char *)said.outcome.data);
    size_t size = said.text.size < sizeof tally->text ? said.text.size : sizeof tally->text - 1;
    (void)snprintf(tally->text, sizeof tally->text, "%.*s", (int)size,
                   (const char *)said.text.data);
    return true;
}

static bool read_question(const msgpack_object *question, struct conclave_tally *tally)
{
#define FIELD(name, type)                                             \
    {                                                                 \
#name, type, true, offsetof(struct tally_figures, name), 0, 0 \
    }
    static const struct codec_field fields[] = {
        FIELD(yes, CODEC_ARRAY),     FIELD(no, CODEC_ARRAY),    FIELD(abstain, CODEC_ARRAY),
        FIELD(scored, CODEC_ARRAY),  FIELD(roll, CODEC_MAP),    FIELD(verdict, CODEC_MAP),
        FIELD(score_sum, CODEC_U64), FIELD(ballots, CODEC_U64),
    };
#undef FIELD
    static const struct codec_field heads = {"heads", CODEC_U64, true, 0, 0, 0};
    struct tally_figures figures;
    struct codec_error error;
    if (codec_decode_map(question, fields, sizeof fields / sizeof fields[0], false, &figures,
                         &error) != CONCLAVE_OK) {
        return false;
    }
    tally->score_sum = figures.score_sum;
    tally->ballots = figures.ballots;
    return read_votes(figures.yes, &tally->yes) && read_votes(figures.no, &tally->no) &&
           read_votes(figures.abstain, &tally->abstain) &&
           read_votes(figures.scored, &tally->scored) &&
           codec_decode_map(figures.roll, &heads, 1, false, &tally->roll_heads, &error) ==
               CONCLAVE_OK &&
           read_verdict(figures.verdict, tally);
}

static bool read_answer(struct slice packed, struct conclave_tally *tally)
{
    static const struct codec_field fields[] = {
        {"state", CODEC_STRING, true, offsetof(struct tally_answer, state), 1, 0},
        {"questions", CODEC_ARRAY, true, offsetof(struct tally_answer, questions), 1, 1},
    };
    struct codec_tree tree;
    struct codec_error error;
    struct tally_answer answer;
    if (codec_parse(&tree, packed) != CONCLAVE_OK) {
        return false;
    }
    bool understood = codec_decode_map(&tree.root, fields, 2, false, &answer, &error) ==
                          CONCLAVE_OK &&
                      read_question(&answer.questions->via.array.ptr[0], tally);
    tally->open = understood && slice_is_text(answer.state, "open");
    codec_tree_close(&tree);
    return understood;
}

enum conclave_code conclave_read_tally(struct conclave_client *client, const char *poll,
                                       const char *question, struct conclave_tally *tally)
{
    ASSERT(client != NULL && poll != NULL && question != NULL && tally != NULL);
    struct buffer params;
    struct conclave_bytes answer = {0};
    *tally = (struct conclave_tally){.open = false};
    buffer_init(&params, LIMIT_QUERY_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "poll");
    codec_write_text(&params, poll);
    codec_write_text(&params, "question");
    codec_write_text(&params, question);
    codec_map_end(map);
    enum conclave_code code = params.status;
    if (code != CONCLAVE_OK) {
        client_clear_failure(client);
        (void)client_fail(client, code, NULL, conclave_code_text(code));
    } else {
        code = conclave_query(client, "tally", params.data, params.size, &answer);
    }
    buffer_close(&params);
    if (code == CONCLAVE_OK && !read_answer(slice_of(answer.data, answer.size), tally)) {
        *tally = (struct conclave_tally){.open = false};
        code = client_fail(client, CONCLAVE_INTERNAL,
                           client->endpoints[client->current].address.text,
                           "the node's tally is not valid");
    }
    return code;
}
