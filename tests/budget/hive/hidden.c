/* Counts a sealed and a secret poll from their opening to their decision. The client is the core of
 * `conclave trustee`, for all trustees together, without their replay of the log. */
#include <sodium.h>

#include "budget/hive/hive.h"
#include "proof/trustee/turn.h"
#include "support/hidden_play.h"
#include "unit/support/machine_json.h"

#define TRUSTEES 3u
#define NEEDED   2u /* trustees that can open a poll */
#define COUNTED  2u /* ballots, after all others of their poll */

static struct trustee {
    struct actor actor;
    uint8_t secret[PEDERSEN_SEED_BYTES];
    struct trustee_notes notes;
    struct trustee_counting counting;
    bool has_worked;
} trustees[TRUSTEES];

static void name_trustees(void)
{
    for (unsigned i = 0; i < TRUSTEES; i++) {
        struct actor *actor = &trustees[i].actor;
        actor_init(actor, scope_format(&hive.scope, "tr%u", i + 1));
        randombytes_buf(trustees[i].secret, sizeof trustees[i].secret);
        nodes_submit(hive_member(i), "trustee.add", "{'id': '%s', 'key': '%s'}", actor->id,
                     hive_hex(actor->key.public_key, AUTH_PUBLIC_KEY_BYTES));
    }
    nodes_wait();
    nodes_submit(hive.chair, "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3']}");
    nodes_wait();
}

/* --- Trustees --- */

static enum conclave_code answer_trustee(void *context, const char *method, struct slice params,
                                         struct buffer *answer)
{
    (void)context;
    return nodes_peek(method, params, answer);
}

static const struct trustee_state replayed = {.query = answer_trustee};

static enum conclave_code take_turn(void *context, const struct trustee_task *task)
{
    struct trustee *trustee = context;
    uint8_t random[PEDERSEN_SEED_BYTES];
    struct buffer body;
    struct trustee_turn turn = {.state = &replayed,
                                .trustee = trustee->actor.id,
                                .secret = trustee->secret,
                                .random = random,
                                .task = task,
                                .now_ms = nodes_now_ms(),
                                .nodes_agree = true,
                                .notes = &trustee->notes,
                                .counting = &trustee->counting,
                                .body = &body};
    randombytes_buf(random, sizeof random);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    enum conclave_code code = trustee_take_turn(&turn);
    trustee->has_worked = turn.outcome == TRUSTEE_SENDS || turn.outcome == TRUSTEE_BUSY;
    if (code == CONCLAVE_OK && turn.outcome == TRUSTEE_SENDS) {
        count_client(false);
        nodes_submit_packed(&trustee->actor, turn.kind, buffer_slice(&body));
        nodes_wait();
        count_client(true);
    }
    buffer_close(&body);
    return code;
}

/* Lets the first trustees take turns until none has anything to do. */
static void run_trustees(unsigned count)
{
    count_client(true);
    for (bool has_worked = true; has_worked;) {
        has_worked = false;
        for (struct trustee *trustee = trustees; trustee < trustees + count; trustee++) {
            trustee->has_worked = false;
            must(trustee_tasks(&replayed, trustee->actor.id, take_turn, trustee) == CONCLAVE_OK,
                 "a trustee has failed");
            has_worked = has_worked || trustee->has_worked;
        }
    }
    count_client(false);
    nodes_rest();
}

/* --- Voters --- */

static bool answer_voter(void *context, const char *method, struct slice params,
                         struct buffer *answer)
{
    return answer_trustee(context, method, params, answer) == CONCLAVE_OK;
}

/* Returns the body of the n-th member's ballot. */
static struct slice make_ballot(const char *poll, unsigned n)
{
    const struct hidden_play play = {.ask = answer_voter, .poll = poll};
    struct buffer *answers = scope_buffer(&hive.scope, LIMIT_BALLOT_BYTES);
    struct buffer *body = scope_buffer(&hive.scope, LIMIT_COMMAND_BYTES);
    must(answers != NULL && body != NULL, "no memory");
    machine_pack(answers, scope_json(&hive.scope, machine_json("[{'q': 'q', 'a': '%s'}]",
                                                               n % 3 == 0 ? "no" : "yes")));
    struct hidden_vote vote = {
        .member = hive_member(n)->id, .number = 1, .answers = buffer_slice(answers)};
    must(hidden_play_ballot(&play, &vote, body), "the poll has no key");
    return buffer_slice(body);
}

static void cast_ballots(const char *poll, unsigned voters, const char *operation)
{
    struct slice counted[COUNTED];
    for (unsigned n = 0; n < voters; n++) {
        struct slice ballot = make_ballot(poll, n);
        if (n < COUNTED) {
            counted[n] = ballot;
        } else {
            nodes_submit_packed(hive_member(n), "ballot.cast", ballot);
        }
    }
    nodes_wait();
    hive_begin();
    for (unsigned n = 0; n < COUNTED; n++) {
        nodes_submit_packed(hive_member(n), "ballot.cast", counted[n]);
    }
    nodes_rest();
    count_end_constant(operation, COUNTED);
}

/* --- Polls, whose id is their mode --- */

static void open_poll(const char *mode)
{
    for (unsigned i = 0; i < TRUSTEES; i++) {
        trustees[i].notes = (struct trustee_notes){.attempt = 0};
    }
    nodes_submit(hive.chair, "poll.open",
                 "{'id': '%s', 'title': 'A poll', 'open_for_ms': %u, 'hidden': '%s', "
                 "'classes': ['general'], "
                 "'questions': [{'id': 'q', 'title': 'Shall we?', 'policy': 'usual'}]}",
                 mode, (unsigned)HOUR_MS, mode);
    nodes_rest();
}

static void decide_poll(const char *mode, const char *operation)
{
    hive_begin_at_close(mode);
    run_trustees(NEEDED);
    count_end_linear(operation);
    hive_expect(hive_get("decision.get", "{'poll': '%s', 'question': 'q'}", mode), "outcome",
                "passed");
}

void count_hidden(void)
{
    name_trustees();
    hive_begin();
    open_poll("sealed");
    count_end_linear("hidden-open");
    hive_begin();
    run_trustees(TRUSTEES);
    count_end_constant("hidden-key", 1);
    cast_ballots("sealed", hive.member_count / 2, "sealed-ballot");
    decide_poll("sealed", "sealed-count");

    open_poll("secret");
    run_trustees(TRUSTEES);
    cast_ballots("secret", 2 * hive.size + 1, "secret-ballot"); /* their proofs are slow */
    decide_poll("secret", "secret-count");
}
