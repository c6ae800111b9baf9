/* See sim_tokens.h. */
#include "sim/sim_tokens.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/auth/node_author.h"
#include "common/auth/statement.h"
#include "sim/sim_constitution.h"
#include "sim/sim_members.h"
#include "sim/sim_membership.h"
#include "sim/sim_op.h"
#include "sim/sim_tlog.h"
#include "sim/sim_replay.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define ERRANDS     2u
#define MOVES_MAX   12u /* far below a node's daily share of announcements */
#define PEER_PORT   7100u
#define CLIENT_PORT 7200u
#define TOKEN_KEY   100u /* the number of the token's key; those of new nodes follow */

/* A node.join or node.announce. It is sent again and again until the log has it. */
struct errand {
    struct sim_op *op; /* NULL: free */
    uint64_t request;  /* 0: none is open */
    uint64_t wake_ms;
    bool is_decided;
    bool joins;
    unsigned node;       /* the node that moves or is replaced; 0: none */
    unsigned place;      /* the addresses, as an offset to the first ports */
    struct auth_key key; /* of the new node */
};

struct joined_node {
    struct auth_key key;
    unsigned place;
    unsigned host;                      /* the id of the first node on its host */
    unsigned peer_ports[SIM_NODES + 1]; /* in the configuration that this node knows */
};

struct sim_tokens {
    struct sim_random random;
    struct auth_key token;
    bool has_token;
    unsigned goal; /* the number of voters to which the cluster grows */
    unsigned last_id, last_place, last_key, moves;
    struct errand errands[ERRANDS];
    struct joined_node nodes[SIM_NODES + 1];
    uint64_t next_ms;
    unsigned cut_off;  /* the node that is kept from all others; 0: none */
    uint64_t heal_ms;  /* when that ends */
    unsigned squatter; /* a node that has announced another node's address; 0: none */
    unsigned doomed;   /* the node to replace next; 0: none is chosen */
    unsigned voters;   /* of the last committed configuration, as bits */
    struct buffer body;
};

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->tokens->random, bound);
}

void sim_tokens_open(struct sim *sim, uint64_t seed)
{
    if (!sim->options.tokens) {
        return;
    }
    struct sim_tokens *tokens = sim->tokens = sim_checked(calloc(1, sizeof *tokens));
    tokens->random.state = seed;
    tokens->goal = draw(sim, 2) == 0 ? 3 : 5;
    tokens->last_id = tokens->last_place = sim->genesis_count;
    tokens->last_key = TOKEN_KEY;
    actor_node_key(&tokens->token, TOKEN_KEY);
    for (unsigned id = 1; id <= sim->genesis_count; id++) {
        tokens->nodes[id].place = tokens->nodes[id].host = id;
        actor_node_key(&tokens->nodes[id].key, id);
    }
    buffer_init(&tokens->body, LIMIT_COMMAND_BYTES);
    sim->membership_changed = true;
    sim_replay_open(sim);
}

void sim_tokens_close(struct sim *sim)
{
    if (sim->tokens == NULL) {
        return;
    }
    for (unsigned i = 0; i < ERRANDS; i++) {
        sim_op_free(sim->tokens->errands[i].op);
    }
    buffer_close(&sim->tokens->body);
    free(sim->tokens);
}

/* --- Commands --- */

const char *sim_tokens_command_of_chair(struct sim *sim, struct buffer *body)
{
    if (sim->tokens->has_token) {
        return NULL;
    }
    buffer_clear(body);
    codec_write_map(body, 3);
    pair_key(body, "key", sim->tokens->token.public_key);
    pair_number(body, "nodes", SIM_NODES);
    pair_number(body, "expires", sim_wall_ms(sim) + 10 * DAY_MS);
    return "node.invite";
}

/* Begins a body with `more` fields after the signer and the addresses. */
static struct buffer *begin_body(struct sim *sim, const struct auth_key *signer, unsigned place,
                                 unsigned more)
{
    struct buffer *body = &sim->tokens->body;
    sim_op_actor(sim, SIM_NODE_ACTOR)->key = *signer;
    buffer_clear(body);
    codec_write_map(body, 3 + more);
    pair_key(body, "by", signer->public_key);
    pair_address(body, "peer", PEER_PORT + place);
    pair_address(body, "client", CLIENT_PORT + place);
    return body;
}

static void begin_errand(struct sim *sim, struct errand errand)
{
    struct sim_tokens *tokens = sim->tokens;
    struct errand *free_errand = &tokens->errands[tokens->errands[0].op == NULL ? 0 : 1];
    ASSERT(free_errand->op == NULL);
    errand.op = sim_op_make(sim, SIM_NODE_ACTOR, errand.joins ? "node.join" : "node.announce",
                            buffer_slice(&tokens->body), DAY_MS / 2);
    *free_errand = errand;
}

static void announce(struct sim *sim, unsigned node, unsigned place)
{
    (void)begin_body(sim, &sim->tokens->nodes[node].key, place, 0);
    begin_errand(sim, (struct errand){.node = node, .place = place});
    sim->tokens->moves++;
}

/* Begins a join. The world gets the new node at once, because the leader may send to it as soon as
 * the command is applied. */
static void join(struct sim *sim, const struct auth_key *signer, unsigned place, unsigned old,
                 bool names_old)
{
    struct errand errand = {.joins = true, .node = old, .place = place};
    struct buffer statement;
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    actor_node_key(&errand.key, ++sim->tokens->last_key);
    buffer_init(&statement, LIMIT_COMMAND_BYTES);
    statement_new_key(&statement, sim->cluster_id, slice_of_text(NODE_AUTHOR),
                      errand.key.public_key);
    auth_sign(&errand.key, buffer_slice(&statement), proof);
    buffer_close(&statement);
    struct buffer *body = begin_body(sim, signer, place, 3u + names_old);
    pair_key(body, "key", errand.key.public_key);
    pair_key(body, "token", errand.key.public_key); /* the simulator checks no tickets */
    codec_write_text(body, "proof");
    codec_write_bytes(body, slice_of(proof, sizeof proof));
    if (names_old) {
        pair_number(body, "replaces", old);
    }
    begin_errand(sim, errand);
    sim_node_join(sim);
    sim->nodes[sim->node_count].absent = true;
}

/* --- Decisions --- */

static bool has_free_id(const struct sim *sim)
{
    return sim->node_count < SIM_NODES;
}

static void follow_join(struct sim *sim, const struct errand *errand)
{
    struct sim_tokens *tokens = sim->tokens;
    const unsigned id = ++tokens->last_id;
    const unsigned old = errand->node;
    const bool may_fail = !sim->faults_over && draw(sim, old != 0 ? 3 : 8) == 0;
    tokens->nodes[id] = (struct joined_node){.key = errand->key,
                                             .place = errand->place,
                                             .host = old != 0 ? tokens->nodes[old].host : id};
    sim_tlog_set_key(&sim->nodes[id], &errand->key);
    sim_membership_join(sim, id, old);
    sim_say(sim, "node %u has joined in place of node %u", id, old);
    sim->nodes[id].restart_ms = sim->now_ms + draw(sim, 1000);
    if (old == 0) {
        sim->nodes[id].absent = may_fail;
        sim_count(sim, may_fail ? SIM_joined_never_started : SIM_joined_by_token);
        return;
    }
    tokens->heal_ms = sim->now_ms + draw(sim, 1500);
    tokens->doomed = may_fail && has_free_id(sim) ? id : 0;
    sim->nodes[id].absent = tokens->doomed != 0 && draw(sim, 2) == 0;
    tokens->next_ms = sim->now_ms + draw(sim, 2000);
}

const char *sim_tokens_decide(struct sim *sim, const msgpack_object *kind)
{
    struct sim_tokens *tokens = sim->tokens;
    const struct sim_decision *decision = &sim->model->decisions[sim->model->decision_count - 1];
    const char *code = sim_replay_code(sim, decision->position);
    if (unpack_is(kind, "node.invite")) {
        tokens->has_token = tokens->has_token || strcmp(code, "ok") == 0;
        return code;
    }
    for (struct errand *errand = tokens->errands; errand < tokens->errands + ERRANDS; errand++) {
        if (errand->op == NULL || errand->op->hash != decision->hash) {
            continue;
        }
        errand->is_decided = true;
        if (strcmp(code, "ok") != 0) {
            sim_break(sim, "I9: a valid command of a node got %s", code);
        } else if (errand->joins) {
            follow_join(sim, errand);
        } else {
            tokens->nodes[errand->node].place = errand->place;
        }
        return code;
    }
    return NULL;
}

/* --- Sending --- */

/* Returns true if the node would let the command pass, as its port for clients does. */
static bool passes_screen(struct sim_node *node, struct slice command)
{
    struct buffer reply;
    buffer_init(&reply, LIMIT_FRAME_BYTES);
    bool passes = replica_screen(node->replica, command, &reply) == CONCLAVE_OK && reply.size == 0;
    buffer_close(&reply);
    sim_node_settle(node);
    return passes;
}

static void send_errand(struct sim *sim, struct errand *errand)
{
    const struct slice command = slice_of(errand->op->bytes, errand->op->size);
    struct sim_node *node = &sim->nodes[1 + draw(sim, sim->node_count)];
    errand->wake_ms = sim->now_ms + 20 + draw(sim, 100);
    if (node->up && node->paused_until_ms <= sim->now_ms && passes_screen(node, command)) {
        errand->request = sim_submit(sim, node->id, command, 100 + draw(sim, 1000));
    }
}

static void run_errand(struct sim *sim, struct errand *errand)
{
    if (errand->request != 0) {
        const struct sim_request *request = sim_request(sim, errand->request);
        if (request->state == SIM_WAITING ||
            sim_op_reply_index(request->reply) > sim->model->index) {
            return;
        }
        if (request->state == SIM_ANSWERED && request->code == CONCLAVE_OK) {
            sim_op_reply(sim, errand->op, request->reply);
        }
        errand->request = 0;
    }
    if (errand->is_decided) {
        sim_op_free(errand->op);
        errand->op = NULL;
    } else if (sim->now_ms >= errand->wake_ms) {
        send_errand(sim, errand);
    }
}

/* --- Checks --- */

void sim_tokens_note_roles(struct sim_node *node, const struct replica_node_role *roles,
                           unsigned count)
{
    unsigned *ports = node->sim->tokens->nodes[node->id].peer_ports;
    for (unsigned i = 0; i < count; i++) {
        ports[roles[i].node_id] = (unsigned)strtoul(strrchr(roles[i].address, ':') + 1, NULL, 10);
    }
}

/* Returns true if the node is wanted, and has started or will start. */
static bool serves(const struct sim *sim, unsigned id)
{
    return sim_membership_wanted(sim, id) && !sim->nodes[id].absent;
}

static bool is_idle(const struct sim_tokens *tokens)
{
    return tokens->errands[0].op == NULL && tokens->errands[1].op == NULL;
}

bool sim_tokens_settled(struct sim *sim)
{
    const struct sim_tokens *tokens = sim->tokens;
    if (tokens == NULL) {
        return true;
    }
    const unsigned leader = sim_leader(sim);
    bool settled = leader != 0 && is_idle(tokens) && tokens->doomed == 0;
    for (unsigned id = 1; settled && id <= tokens->last_id; id++) {
        settled = !serves(sim, id) || id == tokens->squatter ||
                  tokens->nodes[leader].peer_ports[id] == PEER_PORT + tokens->nodes[id].place;
    }
    return settled;
}

static void check_votes(struct sim *sim)
{
    struct sim_tokens *tokens = sim->tokens;
    const struct sim_configuration *committed = sim_members_committed(sim);
    if (committed == NULL || committed->voters == tokens->voters) {
        return;
    }
    tokens->voters = committed->voters;
    for (unsigned id = 1; id <= tokens->last_id; id++) {
        for (unsigned earlier = 1; earlier < id; earlier++) {
            if ((tokens->voters >> id & tokens->voters >> earlier & 1) != 0 &&
                tokens->nodes[id].host == tokens->nodes[earlier].host) {
                sim_break(sim, "node %u votes beside its successor, node %u", earlier, id);
            }
        }
    }
    SOMETIMES(sim, __builtin_popcount(tokens->voters) == 5 && sim->genesis_count == 1,
              grown_from_one_to_five);
}

/* --- Choosing --- */

/* Returns a random node that serves, other than `except`. There must be one. */
static unsigned any_serving(struct sim *sim, unsigned except)
{
    unsigned id = 1 + (unsigned)draw(sim, sim->tokens->last_id);
    while (!serves(sim, id) || id == except) {
        id = 1 + id % sim->tokens->last_id;
    }
    return id;
}

/* Wipes a node or cuts it off, and begins the join of its successor. */
static void replace(struct sim *sim, unsigned old)
{
    struct sim_tokens *tokens = sim->tokens;
    struct sim_node *node = &sim->nodes[old];
    const bool by_token = draw(sim, 2) == 0;
    const bool moves = tokens->squatter == 0 && draw(sim, 2) == 0;
    SOMETIMES(sim, sim_leader(sim) == old, successor_of_leader);
    SOMETIMES(sim, tokens->nodes[old].host != old && sim_members_role(sim, old) != SIM_ROLE_VOTER,
              successor_lost_too);
    SOMETIMES(sim, tokens->squatter != 0, successor_at_taken_address);
    sim_count(sim, by_token ? SIM_successor_by_token : SIM_successor_by_old_key);
    if (!node->absent && tokens->cut_off == 0 && draw(sim, 2) == 0) {
        sim_say(sim, "node %u is cut off until it is replaced", old);
        tokens->cut_off = old;
        tokens->heal_ms = UINT64_MAX;
    } else {
        sim_say(sim, "node %u is wiped", old);
        node->absent = true;
        if (node->up) {
            sim_node_crash(sim, old);
        }
    }
    join(sim, by_token ? &tokens->token : &tokens->nodes[old].key,
         moves ? ++tokens->last_place : tokens->nodes[old].place, old,
         by_token && (moves || tokens->squatter != 0));
}

static void keep_cut_off(struct sim *sim)
{
    struct sim_tokens *tokens = sim->tokens;
    const unsigned id = tokens->cut_off;
    const bool returns = sim->now_ms >= tokens->heal_ms;
    for (unsigned other = 1; other <= sim->node_count; other++) {
        sim->cut[id][other] = sim->cut[other][id] = other != id && !returns;
    }
    SOMETIMES(sim, returns && sim_members_role(sim, id) == SIM_ROLE_VOTER, replaced_voter_returned);
    tokens->cut_off = returns ? 0 : id;
}

/* Chooses the voter to replace next. Sometimes another node first announces its address. */
static void choose_doomed(struct sim *sim)
{
    struct sim_tokens *tokens = sim->tokens;
    tokens->doomed = draw(sim, 3) == 0 ? sim_leader(sim) : any_serving(sim, 0);
    if (draw(sim, 3) == 0) {
        tokens->squatter = any_serving(sim, tokens->doomed);
        announce(sim, tokens->squatter, tokens->nodes[tokens->doomed].place);
    }
}

static void swap(struct sim *sim)
{
    const unsigned first = any_serving(sim, 0);
    const unsigned second = any_serving(sim, first);
    announce(sim, first, sim->tokens->nodes[second].place);
    announce(sim, second, sim->tokens->nodes[first].place);
    sim_count(sim, SIM_addresses_swapped);
}

static void grow(struct sim *sim, unsigned missing)
{
    struct sim_tokens *tokens = sim->tokens;
    join(sim, &tokens->token, ++tokens->last_place, 0, false);
    if (missing > 1 && has_free_id(sim) && draw(sim, 2) == 0) {
        join(sim, &tokens->token, ++tokens->last_place, 0, false);
        sim_count(sim, SIM_two_joins_at_once);
    }
}

/* A voter is lost only if the others are a majority of both the voters and the signers. */
static void choose(struct sim *sim)
{
    struct sim_tokens *tokens = sim->tokens;
    const bool is_settled = sim_membership_settled(sim) && sim_tokens_settled(sim) &&
                            sim_tlog_signers(sim) == tokens->voters;
    const uint64_t choice = draw(sim, 4);
    unsigned serving = 0;
    for (unsigned id = 1; id <= tokens->last_id; id++) {
        serving += serves(sim, id);
    }
    if (tokens->squatter != 0) {
        if (is_settled) {
            announce(sim, tokens->squatter, ++tokens->last_place);
            tokens->squatter = 0;
        }
    } else if (serving < tokens->goal && has_free_id(sim) && choice != 0) {
        grow(sim, tokens->goal - serving);
    } else if (is_settled && serving >= 3 && has_free_id(sim) && draw(sim, 3) != 0) {
        choose_doomed(sim);
    } else if (tokens->moves < MOVES_MAX && is_settled && serving >= 2 && choice == 1) {
        swap(sim);
    } else if (tokens->moves < MOVES_MAX && choice == 0) {
        announce(sim, any_serving(sim, 0), ++tokens->last_place);
    }
}

void sim_tokens_run(struct sim *sim)
{
    struct sim_tokens *tokens = sim->tokens;
    if (tokens == NULL) {
        return;
    }
    check_votes(sim);
    if (tokens->cut_off != 0) {
        keep_cut_off(sim);
    }
    for (unsigned i = 0; i < ERRANDS; i++) {
        if (tokens->errands[i].op != NULL) {
            run_errand(sim, &tokens->errands[i]);
        }
    }
    if (!is_idle(tokens) || !tokens->has_token || sim->now_ms < tokens->next_ms) {
        return;
    }
    tokens->next_ms = sim->now_ms + draw(sim, 800);
    const unsigned doomed = tokens->doomed;
    tokens->doomed = 0;
    if (doomed != 0) {
        replace(sim, doomed);
    } else if (!sim->faults_over) {
        choose(sim);
    }
}
