/* Casts ballots and reads tallies: converts between C structs and the messages of
 * docs/reference/PROTOCOL.md. */
#include <conclave/voting.h>
#include <stdio.h>

#include "client/library/ballot_body.h"
#include "client/library/choice.h"
#include "client/library/client.h"
#include "common/codec/writer.h"

/* --- ballots --- */

/* The arguments of conclave_vote. */
struct vote {
    struct conclave_client *client;
    const char *poll;
    const struct conclave_answer *answers;
    enum conclave_code code; /* of a failed query (choice.h), or OK */
};

static enum conclave_code fill_answer(void *context, size_t index, struct ballot_body_answer *out)
{
    struct vote *vote = context;
    const struct conclave_answer *answer = &vote->answers[index];
    ASSERT(answer->question != NULL);
    out->question = answer->question;
    out->why = answer->why;
    if (answer->choice != NULL) {
        vote->code =
            choice_write(vote->client, vote->poll, answer->question, answer->choice, &out->choice);
    }
    if (answer->review != NULL) {
        choice_write_review(answer->review, &out->review);
    }
    if (answer->veto) {
        codec_write_bool(&out->veto, true);
    }
    return vote->code;
}

/* Returns true if this refusal is permanent, so that sending the command again cannot help. */
static bool is_permanent(enum conclave_code code)
{
    return code == CONCLAVE_EXPIRED || code == CONCLAVE_BAD_SIGNATURE ||
           code == CONCLAVE_KEY_REVOKED || code == CONCLAVE_UNKNOWN_AUTHOR ||
           code == CONCLAVE_WRONG_CLUSTER;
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
    if (code != CONCLAVE_OK && reply.size == 0 && !is_permanent(code)) {
        return code;
    }
    buffer_clear(&client->ballot);
    return CONCLAVE_OK;
}

static enum conclave_code cast(struct conclave_client *client, const struct conclave_key *key,
                               const struct buffer *body)
{
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes reply;
    enum conclave_code code = settle_earlier(client);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = conclave_submit(client, key->member, key->secret_key, "ballot.cast", body->data,
                           body->size, nonce, &reply);
    if (code == CONCLAVE_UNKNOWN_OUTCOME) {
        buffer_append(&client->ballot, client->command.data, client->command.size);
    }
    return code;
}

enum conclave_code conclave_vote(struct conclave_client *client, const struct conclave_key *key,
                                 const char *poll, const struct conclave_answer *answers,
                                 size_t answer_count)
{
    ASSERT(client != NULL && key != NULL && poll != NULL);
    ASSERT(answers != NULL || answer_count == 0);
    struct vote vote = {client, poll, answers, CONCLAVE_OK};
    const struct ballot_body ballot = {.poll = poll,
                                       .answer_count = answer_count,
                                       .fill_answer = fill_answer,
                                       .context = &vote,
                                       .is_veto_last = true};
    struct buffer body;
    buffer_init(&body, LIMIT_FRAME_BYTES);
    ballot_body_write(&ballot, &body);
    enum conclave_code code = vote.code;
    if (code == CONCLAVE_OK && body.status != CONCLAVE_OK) {
        code = body.status;
        client_clear_failure(client);
        (void)client_fail(client, code, NULL, conclave_code_text(code));
    } else if (code == CONCLAVE_OK) {
        code = cast(client, key, &body);
    }
    buffer_close(&body);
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
    codec_write_map(&params, 2);
    codec_write_text(&params, "poll");
    codec_write_text(&params, poll);
    codec_write_text(&params, "question");
    codec_write_text(&params, question);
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
