/* The virtual cluster of a test of halting: a member, an open poll, and a seeded fault that some
 * nodes have. For one source file of a program named test_halt*. */
#ifndef TESTS_UNIT_SUPPORT_HALT_FIXTURE_H
#define TESTS_UNIT_SUPPORT_HALT_FIXTURE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "faults/seeded.h"
#include "support/packed.h"
#include "unit/support/halt_world.h"

#define POISON "{'id': 'poison', 'title': 'P', 'body': ''}"

static struct world *world;
static struct actor ann;
static bool mended[WORLD_NODES + 1]; /* the node runs a build without the fault */
static struct buffer answer;

static inline bool afflicts(const struct kv *state)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        if (world->nodes[node].kv == state) {
            return !mended[node];
        }
    }
    return false; /* an auditor */
}

static inline void seed(const char *place, enum seeded_effect effect, const char *text)
{
    seeded = (struct seeded){.place = place, .effect = effect, .text = text, .afflicts = afflicts};
}

#define SEND(author, ...)   halt_send(world, world_leader(world), author, __VA_ARGS__)
#define EXPECT(code, token) assert_string_equal(halt_result(world, token), code)

static inline uint64_t send_signed(struct buffer *command)
{
    uint64_t token =
        world_submit(world, world_leader(world), buffer_slice(command), HALT_TIMEOUT_MS);
    buffer_close(command);
    return token;
}

static inline void open_poll(const char *id, uint64_t open_for_ms)
{
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_open(&world->chair, &command, world->cluster_id, world_wall_ms(world) + 60000, id,
               "simple-majority", open_for_ms);
    EXPECT("ok", send_signed(&command));
}

static inline uint64_t vote(const char *poll)
{
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_vote(&ann, &command, world->cluster_id, world_wall_ms(world) + 60000, poll, "yes");
    return send_signed(&command);
}

static inline void begin(unsigned node_count, unsigned rules)
{
    struct buffer command;
    memset(mended, 0, sizeof mended);
    seeded.place = NULL;
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    world = world_open(&(struct world_config){
        .seed = 7, .node_count = node_count, .rules = rules, .amends = true});
    world_start_all(world);
    assert_int_not_equal(world_await_leader(world, HALT_TIMEOUT_MS), 0);
    actor_init(&ann, "ann");
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + 60000, &ann);
    EXPECT("ok", send_signed(&command));
    open_poll("long", 3600000);
    halt_expect_equal(world);
}

static inline void restart(unsigned node, bool with_empty_state)
{
    world_crash(world, node);
    if (with_empty_state) {
        world_wipe_state(world, node);
    }
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
}

/* Queries node 1 with one parameter: a text, or else a number. */
static inline enum conclave_code ask(const char *method, const char *name, const char *text,
                                     uint64_t number)
{
    struct buffer params;
    buffer_init(&params, 256);
    codec_write_map(&params, 1);
    codec_write_text(&params, name);
    if (text != NULL) {
        codec_write_text(&params, text);
    } else {
        codec_write_u64(&params, number);
    }
    enum conclave_code code = world_query(world, 1, method, buffer_slice(&params), &answer);
    buffer_close(&params);
    return code;
}

/* Asks the lists, which read every record that a part without effect can leave behind. */
static inline void expect_lists(void)
{
    static const char *const lists[] = {"poll.list", "decision.list", "proposal.list", "task.list"};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        assert_int_equal(ask(lists[i], "limit", NULL, 100), CONCLAVE_OK);
    }
    assert_int_equal(ask("todo", "member", "chair", 0), CONCLAVE_OK);
}

/* Members can vote. States rebuilt with and without the fault, and an auditor, agree with the
 * others, and every list and leaf can be read. */
static inline void end(void)
{
    assert_int_not_equal(world_await_leader(world, HALT_TIMEOUT_MS), 0);
    EXPECT("ok", vote("long"));
    halt_expect_equal(world);
    mended[1] = true;
    restart(1, true);
    restart(world->config.node_count, true);
    halt_expect_equal(world);
    halt_expect_audit(world, 1);
    expect_lists();
    assert_int_equal(ask("record.leaves", "from", NULL, 0), CONCLAVE_OK);
    assert_int_equal(packed_count(buffer_slice(&answer), "items"), halt_status(world, 1).tlog_size);
    buffer_close(&answer);
    world_close(world);
}

/* Waits until all nodes without the mended build are halted at this part, and know of each
 * other. */
static inline struct replica_place expect_halt(const char *part)
{
    struct replica_place place = {0};
    char text[PART_TEXT_BYTES];
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        if (!mended[node]) {
            place = halt_await(world, node);
            assert_string_equal(part_text(place.part, text), part);
            assert_int_equal(halt_status(world, node).applied_index, place.entry - 1);
        }
    }
    world_run(world, 100);
    return place;
}

static inline void set_aside(const char *part)
{
    const struct replica_place place = expect_halt(part);
    EXPECT("ok", halt_set_aside(world, world->config.node_count, place));
}

#endif
