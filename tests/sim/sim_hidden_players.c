/* The chair, the trustees and the voters of hidden polls. See sim_hidden.h. */
#include <sodium.h>
#include <stdio.h>

#include "common/base/numbers.h"
#include "common/codec/object.h"
#include "common/codec/reader.h"
#include "sim/sim_commands.h"
#include "sim/sim_hidden.h"
#include "sim/sim_policy.h"
#include "sim/sim_replay.h"
#include "sim/sim_signatures.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define PICK(array_) (array_)[draw(sim, sizeof(array_) / sizeof((array_)[0]))]
#define TRANSFER     "transfer"
#define SCORES       "scores" /* a policy for secret polls */

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->hidden->random, bound);
}

static void draw_faults(struct sim *sim, struct sim_trustee *trustee, bool may_lie)
{
    static const char *const kinds[] = {
        "trustee.join",  "trustee.deal",  "trustee.confirm", "trustee.share", "trustee.part",
        "trustee.share", "trustee.share", "trustee.mix",     "trustee.part",  "trustee.result"};
    trustee->is_faulty = true;
    trustee->is_liar = may_lie && draw(sim, 4) != 0;
    for (unsigned i = 0; i < SIM_HIDDEN_POLLS; i++) {
        if (trustee->is_liar) {
            trustee->lies[i] = (enum hidden_lie)draw(sim, HIDDEN_LIES);
        } else {
            trustee->silent_at[i] = PICK(kinds);
        }
    }
}

void sim_hidden_players_open(struct sim *sim)
{
    static const unsigned counts[] = {3, 3, 3, 3, 4, 5, 5, 7};
    struct sim_hidden *all = sim->hidden;
    all->equal_weights = draw(sim, 6) != 0;
    all->trustee_count = PICK(counts);
    all->need = all->trustee_count / 2 + 1;
    bool loses_majority = draw(sim, 6) == 0;
    unsigned faulty = all->trustee_count - all->need + loses_majority;
    faulty -= !loses_majority && draw(sim, 6) == 0;
    uint64_t first = draw(sim, all->trustee_count);
    for (unsigned i = 0; i < faulty; i++) {
        draw_faults(sim, &all->trustees[(first + i) % all->trustee_count], !loses_majority);
    }
}

/* --- Asking nodes --- */

static bool ask_node(void *context, const char *method, struct slice params, struct buffer *answer)
{
    struct sim_node *node = context;
    struct codec_tree tree;
    struct codec_error error;
    ASSERT(codec_parse(&tree, params) == CONCLAVE_OK);
    enum conclave_code code =
        replica_query(node->replica, slice_of_text(method), &tree.root, answer, &error);
    codec_tree_close(&tree);
    return code == CONCLAVE_OK;
}

/* Chooses a poll, and a node whose state the player believes. That node may lag. Returns NULL if
 * there is no poll, or the node is down. */
static struct sim_hidden_poll *choose(struct sim *sim, struct hidden_play *play)
{
    struct sim_hidden *all = sim->hidden;
    struct sim_node *node = &sim->nodes[1 + draw(sim, sim->node_count)];
    if (all->poll_count == 0 || !node->up || sim_signatures_misled(sim, node->id)) {
        return NULL;
    }
    struct sim_hidden_poll *hidden = &all->polls[draw(sim, all->poll_count)];
    for (unsigned i = 0; i < 3 && hidden->phase == SIM_ENDED; i++) {
        hidden = &all->polls[draw(sim, all->poll_count)];
    }
    *play = (struct hidden_play){.context = node, .ask = ask_node, .poll = hidden->poll.id};
    return hidden;
}

/* --- The chair --- */

static const char *write_setup(struct sim *sim, struct buffer *body)
{
    const struct sim_hidden *all = sim->hidden;
    unsigned missing = (unsigned)__builtin_ctz(~all->added);
    if (missing < all->trustee_count) {
        const struct actor *trustee = sim_op_actor(sim, SIM_ACTORS + missing);
        codec_write_map(body, 2);
        pair(body, "id", trustee->id);
        pair_key(body, "key", trustee->key.public_key);
        return "trustee.add";
    }
    if (!all->is_named) {
        codec_write_map(body, 1);
        codec_write_text(body, "trustees");
        codec_write_array(body, all->trustee_count);
        for (unsigned i = 0; i < all->trustee_count; i++) {
            codec_write_text(body, sim_op_actor(sim, SIM_ACTORS + i)->id);
        }
        return "cluster.set";
    }
    if (sim_policy_of(sim->model, slice_of_text(TRANSFER)) == NULL) {
        codec_write_map(body, 2);
        pair(body, "id", TRANSFER);
        codec_write_text(body, "policy");
        codec_write_map(body, 2);
        pair(body, "method", "stv");
        pair(body, "tie", "listed");
        return "policy.put";
    }
    if (sim_policy_of(sim->model, slice_of_text(SCORES)) != NULL) {
        return NULL;
    }
    codec_write_map(body, 2);
    pair(body, "id", SCORES);
    codec_write_text(body, "policy");
    codec_write_map(body, 4);
    pair(body, "method", "score");
    pair_number(body, "min", 1);
    pair_number(body, "max", 5);
    sim_write_pass(sim, body);
    return "policy.put";
}

static void write_question(struct sim *sim, struct buffer *body, unsigned number, bool is_secret)
{
    static const struct {
        const char *policy;
        bool has_options;
    } sorts[] = {{"simple-majority", false},
                 {"ranked", true},
                 {"approval", true},
                 {"ranked-election", true},
                 {SCORES, false},
                 {TRANSFER, true},
                 {SCORES, true},
                 {"unanimous", false},
                 {"policy-1", false},
                 {"policy-3", false},
                 {"contest-1", true}};
    const uint64_t for_secret = 8; /* the later ones may have vetoes and rationales */
    const char id[] = {'q', (char)('0' + number), '\0'};
    uint64_t sort = draw(sim, is_secret ? for_secret : sizeof sorts / sizeof sorts[0]);
    sort = is_secret && number > 0 ? sort / 2 * 2 : sort; /* only one question has a ranking */
    codec_write_map(body, sorts[sort].has_options ? 4 : 3);
    pair(body, "id", id);
    pair(body, "title", "Which?");
    pair(body, "policy", sorts[sort].policy);
    if (sorts[sort].has_options) {
        uint32_t count = 2 + (uint32_t)draw(sim, 2);
        codec_write_text(body, "options");
        codec_write_array(body, count);
        for (uint32_t i = 0; i < count; i++) {
            const char option[] = {(char)('c' - i), '\0'};
            codec_write_map(body, 2);
            pair(body, "id", option);
            pair(body, "title", "An option");
        }
    }
}

/* Some sealed polls stay open until the chair closes them, however long their key takes. */
static const char *write_open(struct sim *sim, struct buffer *body)
{
    char id[SIM_NAME];
    const bool is_secret = draw(sim, 2) == 0;
    const bool has_second = !is_secret && draw(sim, 2) == 0;
    const bool is_impatient = draw(sim, 3) == 0;
    const bool is_for_class = is_secret || draw(sim, 2) == 0;
    const bool is_long = !is_secret && draw(sim, 4) != 0;
    const uint32_t questions = 1 + (draw(sim, 3) == 0);
    (void)snprintf(id, sizeof id, "hidden-%u", sim->hidden->opened++);
    codec_write_map(body, 5u + is_secret + has_second + is_impatient + is_for_class);
    pair(body, "id", id);
    pair(body, "title", "What shall we do?");
    pair(body, "hidden", is_secret ? "secret" : "sealed");
    pair_number(body, "open_for_ms", is_long ? HOUR_MS : 3000 + draw(sim, 27000));
    codec_write_text(body, "questions");
    codec_write_array(body, questions);
    for (unsigned i = 0; i < questions; i++) {
        write_question(sim, body, i, is_secret);
    }
    if (is_secret) {
        pair_number(body, "least", 3 + draw(sim, 3));
    }
    if (has_second) {
        codec_write_text(body, "second");
        codec_write_map(body, 1);
        pair_number(body, "for_ms", 1000 + draw(sim, 3000));
    }
    if (is_impatient) {
        pair_number(body, "open_within_ms", 1000 + draw(sim, 3000));
    }
    if (is_for_class) {
        pair_list(body, "classes", "general");
    }
    return "poll.open";
}

static const char *write_end(struct sim *sim, struct buffer *body)
{
    struct hidden_play play;
    const struct sim_hidden_poll *hidden = choose(sim, &play);
    if (hidden == NULL) {
        return NULL;
    }
    sim_hidden_check_node(sim, ((struct sim_node *)play.context)->id, hidden);
    bool is_overdue = hidden->phase == SIM_TAKING_BALLOTS && !hidden->is_secret &&
                      sim->now_ms > hidden->ready_ms + 4000;
    bool is_whim = !sim->faults_over && draw(sim, hidden->closed_rounds > 0 ? 8 : 60) == 0;
    bool is_hasty = hidden->phase == SIM_TAKING_BALLOTS && hidden->is_secret && draw(sim, 10) == 0;
    if (!is_overdue && !is_whim && !is_hasty) {
        return NULL;
    }
    return sim_command_end(sim, body, hidden->poll.id, is_whim && draw(sim, 2) == 0);
}

static void run_chair(struct sim *sim)
{
    struct sim_hidden *all = sim->hidden;
    buffer_clear(&all->body);
    const char *kind = sim->model->member_count == 0 ? NULL : write_setup(sim, &all->body);
    /* A poll.open whose answer was lost may still be accepted. */
    bool has_room = all->opened < SIM_HIDDEN_POLLS;
    if (kind == NULL && has_room && !sim->faults_over && sim->model->member_count > SIM_PEOPLE &&
        draw(sim, 1 + 4 * all->opened) == 0) {
        kind = write_open(sim, &all->body);
    }
    kind = kind != NULL ? kind : write_end(sim, &all->body);
    if (kind != NULL) {
        sim_errand_begin(sim, &all->chair, 0, kind, (struct sim_intent){.by_port = false});
    } else {
        all->chair.wake_ms = sim->now_ms + 50 + draw(sim, 300);
    }
}

/* --- Trustees --- */

/* Writes a liar's next command. It often tells the truth, so that it keeps its seat and can lie
 * later. */
static bool write_lie(struct sim *sim, unsigned number, const struct sim_hidden_poll *hidden,
                      const struct hidden_play *play, struct hidden_step *step)
{
    struct sim_hidden *all = sim->hidden;
    const char *id = sim_op_actor(sim, SIM_ACTORS + number)->id;
    const bool is_opening = hidden->phase == SIM_OPENING;
    enum hidden_lie lie = all->trustees[number].lies[hidden - all->polls];
    if (!is_opening && draw(sim, 60) == 0) {
        return hidden_play_hasty(play, id, &all->body, step);
    }
    if (is_opening) {
        static const enum hidden_lie lies[] = {HIDDEN_LIE_GARBLED, HIDDEN_LIE_GARBLED,
                                               HIDDEN_LIE_FORGED,  HIDDEN_LIE_FORGED,
                                               HIDDEN_LIE_RESULT,  HIDDEN_LIE_SIZE};
        lie = PICK(lies);
    } else if (draw(sim, 12) >= (lie == HIDDEN_LIE_GARBLED ? 2 : 10)) {
        lie = HIDDEN_HONEST;
    }
    return hidden_play_trustee(play, id, lie, &all->body, step);
}

static enum conclave_code ask_log(void *sim, const char *method, struct slice params,
                                  struct buffer *answer)
{
    return sim_replay_ask(sim, method, params, answer);
}

/* Keeps the task of the poll whose id is already in `wanted`. */
static enum conclave_code find_task(void *wanted, const struct trustee_task *task)
{
    if (strcmp(((struct trustee_task *)wanted)->poll, task->poll) == 0) {
        *(struct trustee_task *)wanted = *task;
    }
    return CONCLAVE_OK;
}

/* Lets the core of `conclave trustee` write its next command. */
static bool write_truth(struct sim *sim, unsigned number, struct sim_hidden_poll *hidden,
                        struct hidden_step *step)
{
    struct sim_hidden *all = sim->hidden;
    struct sim_trustee *trustee = &all->trustees[number];
    const struct actor *actor = sim_op_actor(sim, SIM_ACTORS + number);
    const size_t place = (size_t)(hidden - all->polls);
    const struct trustee_state state = {.context = sim, .query = ask_log};
    struct trustee_task task = {.due = TRUSTEE_DUE_NOTHING};
    uint8_t random[PEDERSEN_SEED_BYTES];
    memcpy(task.poll, hidden->poll.id, sizeof hidden->poll.id);
    randombytes_buf(random, sizeof random);
    buffer_clear(&all->body);
    struct trustee_turn turn = {.state = &state,
                                .trustee = actor->id,
                                .secret = actor->key.public_key, /* any bytes of its own */
                                .random = random,
                                .task = &task,
                                .now_ms = sim_wall_ms(sim),
                                .nodes_agree = true,
                                .notes = &trustee->notes[place],
                                .counting = &trustee->countings[place],
                                .body = &all->body,
                                .outcome = TRUSTEE_BUSY};
    enum conclave_code code = trustee_tasks(&state, actor->id, find_task, &task);
    while (code == CONCLAVE_OK && turn.outcome == TRUSTEE_BUSY) {
        code = trustee_take_turn(&turn);
    }
    if (code != CONCLAVE_OK || turn.outcome == TRUSTEE_HAS_NO_SEED ||
        turn.outcome == TRUSTEE_REFUSES) {
        sim_break(sim, "H2: %s cannot work on poll %s: %s", actor->id, task.poll,
                  conclave_code_name(code));
    }
    SOMETIMES(sim, turn.outcome == TRUSTEE_TOO_EARLY, trustee_awaited_deadline);
    if (code != CONCLAVE_OK || turn.outcome != TRUSTEE_SENDS) {
        return false;
    }
    *step = (struct hidden_step){.kind = turn.kind, .round = task.round, .attempt = task.attempt};
    sim_hidden_check_step(sim, hidden, step);
    const char *silent_at = trustee->silent_at[place];
    trustee->is_silent[place] = silent_at != NULL && strcmp(silent_at, step->kind) == 0;
    SOMETIMES(sim, trustee->is_silent[place], trustee_silent);
    return !trustee->is_silent[place];
}

static void run_trustee(struct sim *sim, unsigned number)
{
    struct sim_trustee *trustee = &sim->hidden->trustees[number];
    struct hidden_play play;
    struct hidden_step step;
    struct sim_hidden_poll *hidden = choose(sim, &play);
    /* Liars are quicker, because only the first mix or part of each step is checked. */
    trustee->errand.wake_ms = sim->now_ms + 10 + draw(sim, trustee->is_liar ? 40 : 150);
    if (!sim->faults_over && draw(sim, 600) == 0) {
        trustee->errand.wake_ms += draw(sim, 14000);
        for (unsigned i = 0; i < SIM_HIDDEN_POLLS; i++) {
            trustee_counting_close(&trustee->countings[i]);
        }
        sim_count(sim, SIM_trustee_crashed);
    } else if (hidden != NULL && !trustee->is_silent[hidden - sim->hidden->polls] &&
               (trustee->is_liar ? write_lie(sim, number, hidden, &play, &step)
                                 : write_truth(sim, number, hidden, &step))) {
        SOMETIMES(sim, step.is_false, trustee_lied);
        bool by_port = draw(sim, trustee->is_liar ? 2 : 8) != 0;
        sim_errand_begin(sim, &trustee->errand, SIM_ACTORS + number, step.kind,
                         (struct sim_intent){.by_port = by_port, .is_false = step.is_false});
    }
}

/* --- Voters --- */

/* Encrypts the ordinary ballot that is prepared. Its number is usually the next one. */
static bool hide_ballot(struct sim *sim, const struct sim_hidden_poll *hidden, unsigned member,
                        const struct hidden_play *play, struct sim_intent *intent)
{
    struct buffer *body = &sim->hidden->body;
    struct codec_tree tree;
    ASSERT(codec_parse(&tree, buffer_slice(body)) == CONCLAVE_OK);
    codec_write_object(&intent->answers, unpack_get(&tree.root, "answers"));
    codec_tree_close(&tree);
    struct hidden_vote vote = {.member = sim->model->members[member].id,
                               .number = hidden->casts[member].number + 1,
                               .answers = buffer_slice(&intent->answers),
                               .by = slice_of("", 0)};
    vote.number = draw(sim, 6) == 0 ? 1 + draw(sim, vote.number) : vote.number;
    vote.number = draw(sim, 30) == 0 ? 15 + draw(sim, 3) : vote.number;
    vote.flaw = draw(sim, 4) == 0 ? (enum hidden_flaw)draw(sim, HIDDEN_FLAWS) : HIDDEN_FLAWLESS;
    intent->is_false = vote.flaw != HIDDEN_FLAWLESS;
    intent->is_refused = vote.flaw == HIDDEN_FLAW_SIZE;
    intent->by_port = draw(sim, intent->is_false ? 2 : 6) != 0;
    return hidden_play_ballot(play, &vote, body);
}

static void run_voter(struct sim *sim, struct sim_errand *errand)
{
    struct hidden_play play;
    const struct sim_hidden_poll *hidden = choose(sim, &play);
    const unsigned actor = (unsigned)draw(sim, 1 + SIM_PEOPLE);
    unsigned member = 0;
    while (member < sim->model->member_count &&
           strcmp(sim->model->members[member].id, sim_op_actor(sim, actor)->id) != 0) {
        member++;
    }
    errand->wake_ms = sim->now_ms + 10 + draw(sim, 60);
    if (hidden == NULL || member == sim->model->member_count) {
        return;
    }
    bool is_expected = hidden->phase == SIM_TAKING_BALLOTS && hidden->casts[member].number == 0 &&
                       sim_model_voter(&hidden->poll, member) != NULL;
    bool is_lively = hidden->phase == SIM_TAKING_BALLOTS ||
                     (sim->model->time_ms < hidden->poll.opened_ms + 500 && !sim->faults_over);
    if (!is_expected && draw(sim, !is_lively ? 150 : hidden->is_secret ? 50 : 15) != 0) {
        return;
    }
    struct sim_intent intent = {.by_port = true, .is_false = true};
    bool is_old_client = draw(sim, is_expected ? 20 : 3) == 0;
    buffer_init(&intent.answers, LIMIT_COMMAND_BYTES);
    const char *kind = sim_command_ballot_in(sim, &sim->hidden->body, member, &hidden->poll);
    if (is_old_client || hide_ballot(sim, hidden, member, &play, &intent)) {
        sim_errand_begin(sim, errand, actor, kind, intent);
    } else {
        buffer_close(&intent.answers);
    }
}

/* --- All --- */

void sim_hidden_run(struct sim *sim)
{
    struct sim_hidden *all = sim->hidden;
    if (!all->is_played) {
        return;
    }
    if (sim_errand_run(sim, &all->chair)) {
        run_chair(sim);
    }
    for (unsigned i = 0; i < all->trustee_count; i++) {
        if (sim_errand_run(sim, &all->trustees[i].errand)) {
            run_trustee(sim, i);
        }
    }
    for (unsigned i = 0; i < SIM_HIDDEN_VOTERS; i++) {
        if (sim_errand_run(sim, &all->voters[i])) {
            run_voter(sim, &all->voters[i]);
        }
    }
}

bool sim_hidden_finish(struct sim *sim)
{
    struct sim_hidden *all = sim->hidden;
    bool is_idle = all->chair.op == NULL;
    all->rests = sim_hidden_unfinished(sim) == NULL;
    for (unsigned i = 0; i < all->trustee_count; i++) {
        is_idle = is_idle && all->trustees[i].errand.op == NULL;
    }
    for (unsigned i = 0; i < SIM_HIDDEN_VOTERS; i++) {
        is_idle = is_idle && all->voters[i].op == NULL;
    }
    return all->rests && is_idle;
}
