/* See hidden.h. */
#include "generator/hidden.h"

#include <inttypes.h>

#include "common/codec/object.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "generator/commands.h"
#include "generator/draft.h"
#include "generator/queries.h"
#include "support/hidden_play.h"

#define LOOKS        4u     /* at hidden polls, to find one that has not ended */
#define BUDGET_BYTES 60000u /* of the secret ballots and trustees' commands in a history */
#define VOTERS_MAX   8u     /* at one time */

struct work {
    struct history *history;
    struct hidden_play play;
    struct query_answer poll;
    const msgpack_object *hidden; /* in `poll` */
    struct buffer body, command;
};

static bool ask(void *history, const char *method, struct slice params, struct buffer *answer)
{
    struct query_answer asked;
    bool answered = queries_ask(history, method, params, &asked) != NULL;
    if (answered) {
        buffer_append(answer, asked.bytes.data, asked.bytes.size);
    }
    queries_close(&asked);
    return answered;
}

static void open_work(struct work *work, struct history *history, const char *poll)
{
    *work = (struct work){.history = history, .play = {history, ask, poll}};
    work->hidden = value_get(queries_get(history, "poll.get", poll, &work->poll), "hidden");
    buffer_init(&work->body, 2 * LIMIT_COMMAND_BYTES);
    buffer_init(&work->command, 4 * LIMIT_COMMAND_BYTES);
}

static void close_work(struct work *work)
{
    queries_close(&work->poll);
    buffer_close(&work->body);
    buffer_close(&work->command);
}

/* Sends the body, also if it will be refused. */
static void send_as(struct work *work, const struct person *author, const char *kind)
{
    commands_sign(work->history, author, kind, buffer_slice(&work->body), &work->command);
    if (work->command.size <= LIMIT_COMMAND_BYTES) {
        history_submit(work->history, buffer_slice(&work->command));
    }
}

/* --- Trustees --- */

/* Lets the trustees in turn send at most `most` commands. Returns their number. */
static uint32_t run_trustees(struct work *work, uint32_t most, unsigned lie_percent)
{
    struct history *history = work->history;
    const msgpack_object *trustees = value_get(work->hidden, "trustees");
    const uint32_t count = value_count(trustees);
    const uint64_t liars = count - value_u64(value_get(work->hidden, "need"), 0);
    uint32_t sent = 0;
    for (uint32_t turn = 0, idle = 0; idle < count && sent < most; turn++) {
        struct slice id = value_bytes(value_get(value_item(trustees, turn % count), "id"));
        const struct person *trustee = &history->people.all[people_place(&history->people, id)];
        enum hidden_lie lie = HIDDEN_HONEST;
        struct hidden_step step;
        if (turn % count < liars && chance(&history->random, lie_percent)) {
            lie = (enum hidden_lie)sim_random_below(&history->random, HIDDEN_LIES);
        }
        idle++;
        if (hidden_play_trustee(&work->play, trustee->id, lie, &work->body, &step)) {
            send_as(work, trustee, step.kind);
            history_flush(history);
            history->hidden_bytes += work->body.size;
            idle = 0;
            sent++;
        }
    }
    return sent;
}

bool hidden_serve(struct history *history, const char *poll)
{
    struct work work;
    open_work(&work, history, poll);
    /* The limit ends the loop if the commands are refused, because the poll is overdue. */
    bool served = run_trustees(&work, 6 * LIMIT_TRUSTEES, 0) > 0;
    close_work(&work);
    return served;
}

/* --- Voters --- */

static uint64_t next_number(const struct work *work, const struct person *voter)
{
    struct buffer params;
    struct query_answer answer;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, 2);
    codec_write_text(&params, "poll");
    codec_write_text(&params, work->play.poll);
    codec_write_text(&params, "member");
    codec_write_text(&params, voter->id);
    const msgpack_object *ballot =
        queries_ask(work->history, "ballot.get", buffer_slice(&params), &answer);
    uint64_t number = value_u64(value_get(ballot, "next_number"), 1);
    queries_close(&answer);
    buffer_close(&params);
    return number;
}

/* Replaces `body` with an encrypted ballot that has its `answers` and `by`. Keeps both for
 * marked.h. If `spoils`, a byte of the answers is changed, so that they may not even be
 * MessagePack. */
static bool encrypt_body(struct work *work, struct hidden_vote *vote, bool spoils,
                         struct buffer *body)
{
    struct history *history = work->history;
    struct codec_tree tree;
    struct buffer plain;
    if (codec_parse(&tree, buffer_slice(body)) != CONCLAVE_OK) {
        return false;
    }
    const msgpack_object *answers = value_get(&tree.root, "answers");
    const msgpack_object *by = value_get(&tree.root, "by");
    buffer_init(&plain, body->limit);
    codec_write_object(&plain, answers != NULL ? answers : &tree.root);
    const size_t answers_size = plain.size;
    if (by != NULL) {
        codec_write_object(&plain, by);
    }
    codec_tree_close(&tree);
    if (spoils) {
        uint64_t at = sim_random_below(&history->random, answers_size < 12 ? answers_size : 12);
        plain.data[at] = (uint8_t)sim_random_next(&history->random);
    }
    buffer_append(&history->sealed, body->data, body->size);
    vote->answers = slice_of(plain.data, answers_size);
    vote->by = slice_of(plain.data + answers_size, plain.size - answers_size);
    bool written = hidden_play_ballot(&work->play, vote, body);
    buffer_close(&plain);
    return written;
}

bool hidden_encrypt(struct history *history, const char *poll, const struct person *voter,
                    struct buffer *body)
{
    struct work work;
    open_work(&work, history, poll);
    struct hidden_vote vote = {.member = voter->id, .number = next_number(&work, voter)};
    bool written = encrypt_body(&work, &vote, false, body);
    close_work(&work);
    return written;
}

static void cast(struct work *work, const struct name *poll, const struct person *voter)
{
    struct history *history = work->history;
    struct sim_random *random = &history->random;
    const bool is_secret = value_is(value_get(work->hidden, "mode"), "secret");
    const struct schema_command *schema = schema_find_command(slice_of_text("ballot.cast"));
    struct draft draft = {.history = history,
                          .name = schema->rule.name,
                          .author = voter,
                          .signer = voter->keys[0],
                          .described = schema->fields(),
                          .rich = chance(random, is_secret ? 5 : 30),
                          .given = poll};
    struct hidden_vote vote = {.member = voter->id, .number = next_number(work, voter)};
    draft_make(&draft, &work->body);
    if (chance(random, is_secret ? 5 : 30)) {
        draft_move_to_edge(&draft, &work->body);
    }
    if (chance(random, 15)) {
        vote.flaw = (enum hidden_flaw)sim_random_below(random, HIDDEN_FLAWS);
    }
    vote.number = chance(random, 5) ? sim_random_below(random, LIMIT_HIDDEN_BALLOTS + 2)
                                    : vote.number;
    vote.ranks_at_random = chance(random, 25);
    if (encrypt_body(work, &vote, chance(random, 6), &work->body)) {
        history->hidden_bytes += is_secret ? work->body.size : 0;
        send_as(work, voter, "ballot.cast");
    }
}

/* Lets some members vote. Then often waits for the deadline. */
static void run_voters(struct work *work, const struct name *poll)
{
    struct history *history = work->history;
    const uint64_t first = sim_random_below(&history->random, history->people.count);
    for (uint32_t i = 0, votes = 0; i < history->people.count && votes < VOTERS_MAX; i++) {
        const struct person *voter = &history->people.all[(first + i) % history->people.count];
        if ((voter->roles & ROLES_MEMBERS) != 0 && history->hidden_bytes < BUDGET_BYTES) {
            cast(work, poll, voter);
            votes++;
        }
    }
    history_flush(history);
    uint64_t closes_ms = value_u64(value_get(&work->poll.tree.root, "closes_at"), 0);
    if (closes_ms < history->now_ms + LIMIT_NOT_AFTER_AHEAD_MS && chance(&history->random, 60)) {
        history_wait(history, closes_ms + 1);
    }
}

/* Opens a secret ranking if the state allows it. Few random polls are fit for one. */
static void open_ranking(struct history *history)
{
    struct work work = {.history = history};
    char id[LIMIT_ID_BYTES + 1];
    (void)snprintf(id, sizeof id, "ranking-%" PRIu64, history->serial);
    json_t *body =
        json_pack("{s:s, s:s, s:s, s:i, s:[{s:s, s:s, s:s, s:[{s:s, s:s}, {s:s, s:s}]}]}", "id", id,
                  "title", "T", "hidden", "secret", "open_for_ms", 600000, "questions", "id", "q0",
                  "title", "Q", "policy", chance(&history->random, 50) ? "ranked" : "seats",
                  "options", "id", "o0", "title", "A", "id", "o1", "title", "B");
    const char *what;
    buffer_init(&work.body, LIMIT_COMMAND_BYTES);
    buffer_init(&work.command, LIMIT_COMMAND_BYTES);
    ASSERT(convert_to_msgpack(&work.body, body, &what));
    json_decref(body);
    send_as(&work, people_pick(&history->people, ROLES_CHAIRS, &history->random), "poll.open");
    history_flush(history);
    buffer_close(&work.body);
    buffer_close(&work.command);
}

void hidden_work(struct history *history)
{
    if (history->version >= STATE_VERSION_5 && !history->times.has_constitution &&
        history->hidden_bytes < BUDGET_BYTES && chance(&history->random, 2)) {
        open_ranking(history);
    }
    bool is_done = history->hidden_bytes >= 2 * BUDGET_BYTES;
    for (unsigned i = 0; i < LOOKS && !is_done; i++) {
        const struct name *poll = names_pick(&history->names, "hidden", &history->random);
        struct work work;
        if (poll == NULL) {
            return;
        }
        open_work(&work, history, poll->id);
        const msgpack_object *phase = value_get(work.hidden, "phase");
        is_done = !value_is(phase, "ended");
        if (value_is(phase, "open")) {
            run_voters(&work, poll);
        } else if (value_is(phase, "opening") ||
                   (is_done && history->hidden_bytes < BUDGET_BYTES)) {
            (void)run_trustees(&work, 1 + (uint32_t)sim_random_below(&history->random, 16), 35);
        }
        close_work(&work);
    }
    history->now_ms = history->times.time_ms; /* a wait may have no entry */
}
