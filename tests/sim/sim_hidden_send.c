/* Sends the commands of trustees and voters, and checks the answers. See sim_hidden.h. */
#include "sim/sim_door.h"
#include "sim/sim_hidden.h"
#include "sim/sim_host.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define TRIES      3u /* a player whose command is lost makes a new one */
#define TIMEOUT_MS 1000u

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->hidden->random, bound);
}

void sim_errand_begin(struct sim *sim, struct sim_errand *errand, unsigned actor, const char *kind,
                      struct sim_intent intent)
{
    struct sim_hidden *all = sim->hidden;
    *errand = (struct sim_errand){
        .op = sim_op_make(sim, actor, kind, buffer_slice(&all->body), 12u * 3600u * 1000u),
        .intent = all->intent_count++};
    sim_op_allow_screening(sim, errand->op);
    intent.hash = errand->op->hash;
    all->intents =
        sim_reserve(all->intents, &all->intent_capacity, sizeof *all->intents, errand->intent);
    all->intents[errand->intent] = intent;
}

static void call(struct sim *sim, struct sim_errand *errand, struct sim_node *node)
{
    struct buffer bytes;
    buffer_init(&bytes, 2 * LIMIT_COMMAND_BYTES);
    codec_write_array(&bytes, 4);
    codec_write_u64(&bytes, 0);
    codec_write_u64(&bytes, 1);
    codec_write_text(&bytes, "submit");
    codec_write_array(&bytes, 1);
    codec_write_map(&bytes, 2);
    codec_write_text(&bytes, "command");
    codec_write_bytes(&bytes, slice_of(errand->op->bytes, errand->op->size));
    pair_number(&bytes, "timeout_ms", TIMEOUT_MS);
    sim_host_enter(node);
    sim_door_say(node->door, errand->caller, buffer_slice(&bytes));
    sim_host_leave(node);
    sim_node_settle(node);
    buffer_close(&bytes);
    errand->wake_ms = sim->now_ms + 2 * TIMEOUT_MS;
}

static void attempt(struct sim *sim, struct sim_errand *errand)
{
    struct sim_node *node = &sim->nodes[1 + draw(sim, sim->node_count)];
    errand->node = node->id;
    errand->life = node->life;
    errand->wake_ms = sim->now_ms + 20;
    if (!node->up || node->paused_until_ms > sim->now_ms) {
        return;
    }
    errand->tries++;
    if (!sim->hidden->intents[errand->intent].by_port) {
        errand->token =
            sim_submit(sim, node->id, slice_of(errand->op->bytes, errand->op->size), TIMEOUT_MS);
    } else if ((errand->caller = sim_door_call(node->door)) != 0) {
        call(sim, errand, node);
    }
}

/* What a wait has led to. */
enum progress {
    WAITS,
    FAILED, /* another attempt may succeed */
    ANSWERED
};

static enum progress take_response(struct sim *sim, const struct sim_errand *errand,
                                   const msgpack_object *response)
{
    const struct sim_intent *intent = &sim->hidden->intents[errand->intent];
    const msgpack_object *error = unpack_item(unpack_item(response, 2), 0);
    const msgpack_object *reply = unpack_item(response, 3);
    const bool is_invalid = unpack_is(error, "bad_request");
    if (unpack_u64(unpack_get(reply, "index"), 0) > sim->model->index) {
        return WAITS;
    }
    if (error == NULL) {
        sim_op_check(sim, errand->op, reply);
    }
    /* A player learns of a poll from the committed log, so no node may deny it. */
    if ((is_invalid && !intent->is_false) || unpack_is(unpack_get(reply, "code"), "unknown_poll")) {
        sim_break(sim, "H6: node %u turns a valid command away", errand->node);
    }
    SOMETIMES(sim, is_invalid, ballot_kept_from_log);
    SOMETIMES(sim, unpack_is(error, "wrong_stage"), share_kept_from_log);
    return error == NULL || is_invalid || unpack_is(error, "wrong_stage") ? ANSWERED : FAILED;
}

static enum progress look_at_port(struct sim *sim, struct sim_errand *errand)
{
    struct sim_node *node = &sim->nodes[errand->node];
    if (!node->up || node->life != errand->life) {
        return FAILED;
    }
    struct slice heard = sim_door_heard(node->door, errand->caller);
    enum progress progress = WAITS;
    if (heard.size > 0) {
        msgpack_unpacked response;
        msgpack_unpacked_init(&response);
        ASSERT(msgpack_unpack_next(&response, (const char *)heard.data, heard.size, NULL) ==
               MSGPACK_UNPACK_SUCCESS);
        progress = take_response(sim, errand, &response.data);
        msgpack_unpacked_destroy(&response);
    }
    progress = progress == WAITS && sim->now_ms >= errand->wake_ms ? FAILED : progress;
    if (progress != WAITS) {
        sim_door_hang_up(node->door, errand->caller);
    }
    return progress;
}

static enum progress look_at_request(struct sim *sim, const struct sim_errand *errand)
{
    const struct sim_request *request = sim_request(sim, errand->token);
    if (request->state == SIM_WAITING || sim_op_reply_index(request->reply) > sim->model->index) {
        return WAITS;
    }
    if (request->state != SIM_ANSWERED || request->code != CONCLAVE_OK) {
        return FAILED;
    }
    sim_op_reply(sim, errand->op, request->reply);
    return ANSWERED;
}

bool sim_errand_run(struct sim *sim, struct sim_errand *errand)
{
    if (errand->caller != 0 || errand->token != 0) {
        enum progress progress = errand->caller != 0 ? look_at_port(sim, errand)
                                                     : look_at_request(sim, errand);
        if (progress == WAITS) {
            return false;
        }
        errand->caller = errand->token = 0;
        errand->wake_ms = sim->now_ms + 1 + draw(sim, 60);
        /* Some answers are lost, and the command is sent again. */
        if (errand->tries >= TRIES || (progress == ANSWERED && draw(sim, 10) != 0)) {
            sim_op_free(errand->op);
            errand->op = NULL;
        }
    }
    if (sim->now_ms < errand->wake_ms || sim_quiet(sim) || sim->broken[0] != 0) {
        return false;
    }
    if (errand->op != NULL) {
        attempt(sim, errand);
    }
    return errand->op == NULL && !sim->hidden->rests;
}
