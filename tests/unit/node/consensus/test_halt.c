/* Tests halting and setting aside on virtual clusters with seeded faults
 * (docs/internals/CONSENSUS.md, "Halting"). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/auth/set_aside.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "node/consensus/raft/message.h"
#include "faults/seeded.h"
#include "governance/set_aside.h"
#include "support/packed.h"
#include "unit/support/halt_fixture.h"

/* --- Each kind of part, with each kind of fault --- */

static void in_a_command(enum seeded_effect effect)
{
    seed("command", effect, "poison");
    (void)vote("long"); /* the next three wait for its entry, and share one */
    uint64_t before = SEND(&ann, "proposal.submit", "{'id': 'good', 'title': 'G', 'body': ''}");
    uint64_t poison = SEND(&ann, "proposal.submit", POISON);
    uint64_t after = SEND(&ann, "proposal.submit", "{'id': 'fine', 'title': 'F', 'body': ''}");
    set_aside("command:1");
    EXPECT("ok", before);
    EXPECT("set_aside", poison);
    EXPECT("ok", after);
    halt_expect_equal(world);
    assert_int_equal(ask("proposal.get", "id", "poison", 0), CONCLAVE_UNKNOWN_PROPOSAL);
}

static void in_a_closing(enum seeded_effect effect)
{
    seed("closing", effect, "short");
    open_poll("short", 60000);
    set_aside("closing:0");
    world_run(world, 2000);
    assert_int_equal(ask("poll.get", "id", "short", 0), CONCLAVE_OK);
    assert_true(packed_is(buffer_slice(&answer), "state", "open"));
    EXPECT("poll_closed", vote("short"));
    expect_lists();
    assert_string_not_equal(halt_result(world, SEND(&ann, "delegation.set", "{'to': 'chair'}")),
                            "ok");
    EXPECT("ok", effect == SEEDED_ERROR
                     ? SEND(&world->chair, "poll.close", "{'id': 'short'}")
                     : SEND(&world->chair, "poll.cancel", "{'id': 'short', 'reason': 'A bug'}"));
    EXPECT("ok", SEND(&ann, "delegation.set", "{'to': 'chair'}"));
}

static void begin_step(void)
{
    EXPECT("ok", SEND(&world->chair, "track.put",
                      "{'id': 't', 'track': {'steps': [{'name': 'talk', 'kind': 'discussion', "
                      "'at_least': 2, 'at_most': 9000}]}}"));
    EXPECT("ok",
           SEND(&ann, "proposal.submit", "{'id': 'p', 'title': 'P', 'body': '', 'track': 't'}"));
}

static void in_a_timer(enum seeded_effect effect)
{
    seed("timer", effect, "");
    begin_step();
    set_aside("timer:0");
    world_run(world, 2000);
    assert_int_equal(ask("proposal.get", "id", "p", 0), CONCLAVE_OK);
    assert_true(packed_is(buffer_slice(&answer), "step.state", "active"));
    expect_lists();
    EXPECT("ok", SEND(&world->chair, "proposal.move", "{'id': 'p', 'to': 'done', 'why': 'Stuck'}"));
}

/* The leader repeats this internal command, so the fault must not be in the next one. */
static void in_an_internal_command(enum seeded_effect effect)
{
    seed("internal", effect, "");
    begin_step();
    const struct replica_place place = expect_halt("internal:0");
    seeded.place = NULL;
    EXPECT("ok", halt_set_aside(world, 1, place));
    world_run(world, 1000);
    assert_int_equal(world_query(world, 1, "cluster.get", slice_of("\x80", 1), &answer),
                     CONCLAVE_OK);
    assert_int_equal(packed_u64(buffer_slice(&answer), "notices.ignored"), 1);
}

static void in_the_entry(enum seeded_effect effect)
{
    seed("entry", effect, "poison");
    uint64_t poison =
        halt_send(world, world_leader(world) % 3 + 1, &ann, "proposal.submit", POISON);
    const struct replica_place place = expect_halt("entry");
    EXPECT("unknown_outcome", poison); /* its client gives up */
    EXPECT("ok", halt_set_aside(world, 1, place));
    halt_expect_equal(world);
    assert_int_equal(ask("log.read", "from", NULL, place.entry), CONCLAVE_OK);
    assert_int_equal(packed_count(buffer_slice(&answer), "items.0.commands"), 0);
}

static void every_part_with_every_fault(void **state)
{
    (void)state;
    void (*const parts[])(enum seeded_effect) = {in_a_command, in_a_closing, in_a_timer,
                                                 in_an_internal_command, in_the_entry};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        for (unsigned effect = SEEDED_ERROR; effect <= SEEDED_FULL; effect++) {
            begin(3, effect == SEEDED_ERROR ? 4 : 5);
            parts[i]((enum seeded_effect)effect);
            end();
        }
    }
}

/* From version 7 on, a pulse comes before the warrant. */
static void every_part_under_version_7(void **state)
{
    (void)state;
    void (*const parts[])(enum seeded_effect) = {in_a_command, in_a_closing, in_a_timer,
                                                 in_an_internal_command, in_the_entry};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        begin(3, 7);
        parts[i](SEEDED_ERROR);
        end();
    }
}

static void under_the_first_versions_and_alone(void **state)
{
    (void)state;
    for (unsigned rules = 2; rules <= 3; rules++) {
        begin(rules == 2 ? 3 : 1, rules == 2 ? 0 : rules);
        in_a_command(SEEDED_ERROR);
        end();
    }
}

/* The poll is saved after the last command of the entry, but the ballot is to blame. */
static void a_failed_save_belongs_to_the_ballot(void **state)
{
    (void)state;
    begin(3, 5);
    seed("saving", SEEDED_ERROR, "long");
    (void)SEND(&ann, "proposal.submit", "{'id': 'a', 'title': 'A', 'body': ''}");
    uint64_t before = SEND(&ann, "proposal.submit", "{'id': 'b', 'title': 'B', 'body': ''}");
    uint64_t ballot = vote("long");
    uint64_t after = SEND(&ann, "proposal.submit", "{'id': 'c', 'title': 'C', 'body': ''}");
    set_aside("command:1");
    EXPECT("ok", before);
    EXPECT("set_aside", ballot);
    EXPECT("ok", after);
    seeded.place = NULL;
    end();
}

/* The fault is in saving the poll, so setting its closing aside must not save it. */
static void a_poll_that_cannot_be_saved_waits(void **state)
{
    (void)state;
    begin(3, 5);
    open_poll("short", 20000);
    halt_expect_equal(world);
    seed("saving", SEEDED_ERROR, "short");
    set_aside("closing:0");
    world_run(world, 2000);
    EXPECT("ok", vote("long"));
    EXPECT("poll_closed", vote("short"));
    seeded.place = NULL;
    EXPECT("ok", SEND(&world->chair, "poll.cancel", "{'id': 'short', 'reason': 'A bug'}"));
    EXPECT("ok", SEND(&ann, "delegation.set", "{'to': 'chair'}"));
    end();
}

static void a_copy_gets_the_same_reply(void **state)
{
    (void)state;
    begin(3, 5);
    seed("command", SEEDED_ERROR, "ballot.cast");
    const struct actor before = ann; /* with the same nonce */
    uint64_t not_after_ms = world_wall_ms(world) + 60000;
    for (unsigned i = 0; i < 2; i++) {
        struct buffer command;
        buffer_init(&command, LIMIT_FRAME_BYTES);
        ann = before;
        actor_vote(&ann, &command, world->cluster_id, not_after_ms, "long", "yes");
        uint64_t token = send_signed(&command);
        if (i == 0) {
            set_aside("command:0");
        }
        EXPECT("set_aside", token);
    }
    seeded.place = NULL;
    end();
}

/* The entry is set aside as a whole while a client still waits for its command in it. */
static void a_waiting_command_is_proposed_again(void **state)
{
    (void)state;
    begin(3, 5);
    seed("entry", SEEDED_ERROR, "ballot.cast");
    uint64_t ballot = vote("long");
    const struct replica_place place = expect_halt("entry");
    seeded.place = NULL;
    EXPECT("ok", halt_set_aside(world, 1, place));
    EXPECT("ok", ballot);
    assert_true(packed_u64(world_answer(world, ballot)->reply, "index") > place.entry);
    end();
}

/* --- A halted cluster --- */

static void refuses_all_but_the_right_command(void **state)
{
    (void)state;
    begin(3, 5);
    const struct replica_place applied = {.entry = halt_status(world, 1).applied_index,
                                          .part = {PART_COMMAND, 0}};
    EXPECT("bad_value", halt_set_aside(world, 1, applied));
    seed("command", SEEDED_ASSERTION, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    struct replica_place place = expect_halt("command:0");
    assert_non_null(strstr(halt_status(world, 1).halt.cause, "assertion at seeded.c:"));
    EXPECT("halted", vote("long"));
    EXPECT("halted", world_read(world, 2, 1000));
    assert_int_equal(ask("poll.get", "id", "long", 0), CONCLAVE_OK);

    EXPECT("not_supported", halt_set_aside(world, 1, applied));
    EXPECT("not_supported", halt_set_aside(world, 2, (struct replica_place){.entry = place.entry}));
    EXPECT("not_supported", SEND(&ann, "cluster.set-aside", "{'entry': %u, 'part': 'command:0'}",
                                 (unsigned)place.entry));
    assert_int_equal(halt_status(world, 1).last_index, place.entry);

    restart(world_leader(world), false); /* halted nodes elect a leader */
    set_aside("command:0");
    end();
}

static void too_many_parts_become_the_entry(void **state)
{
    (void)state;
    char part[PART_TEXT_BYTES];
    begin(3, 5);
    seed("command", SEEDED_ERROR, "poison");
    (void)vote("long");
    for (unsigned i = 0; i < 12; i++) {
        (void)SEND(&ann, "proposal.submit", POISON);
    }
    for (uint32_t i = 0; i < PARTS_ASIDE_MAX; i++) {
        const struct replica_place place =
            expect_halt(part_text((struct part){PART_COMMAND, i}, part));
        (void)halt_set_aside(world, 1, place);
        world_run(world, 1000);
    }
    world_run(world, HALT_TIMEOUT_MS); /* the member's client gives up */
    set_aside("entry");
    end();
}

/* Setting the entry aside leaves all its polls due, so the next entries must have fewer of them. */
static void many_faulty_closings_are_set_aside_one_by_one(void **state)
{
    (void)state;
    const unsigned count = PARTS_ASIDE_MAX + 3;
    char text[PART_TEXT_BYTES];
    begin(3, 5);
    seed("closing", SEEDED_ERROR, "boom");
    uint64_t closes_at_ms = world_wall_ms(world) + 20000;
    for (unsigned i = 0; i < count; i++) {
        EXPECT("ok", SEND(&world->chair, "poll.open",
                          "{'id': 'boom-%u', 'title': 'B', 'closes_at': %llu, 'questions': "
                          "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
                          i, (unsigned long long)closes_at_ms));
    }
    for (unsigned i = 0; i < PARTS_ASIDE_MAX + 1 + count; i++) {
        const struct replica_place place = halt_await(world, 1);
        assert_int_equal(place.part.kind, i == PARTS_ASIDE_MAX ? PART_ENTRY : PART_CLOSING);
        (void)halt_set_aside(world, 1, expect_halt(part_text(place.part, text)));
        world_run(world, 1000);
    }
    end();
}

/* --- Mixed builds --- */

static void a_halted_minority_lets_the_others_go_on(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned faulty = world_leader(world);
    for (unsigned node = 1; node <= 3; node++) {
        mended[node] = node != faulty;
    }
    seed("command", SEEDED_ERROR, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    const struct replica_place place = expect_halt("command:0");
    world_run(world, 5000);
    assert_int_not_equal(world_leader(world), faulty);
    EXPECT("ok", vote("long"));
    EXPECT("no_leader", world_read(world, faulty, 1000));
    EXPECT("bad_value", halt_set_aside(world, faulty, place));
    mended[faulty] = true;
    restart(faulty, false);
    end();
}

/* Only this node fails, and only once, as if its state were damaged. */
static void a_halted_minority_rebuilds_its_state(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned faulty = world_leader(world) % 3 + 1;
    for (unsigned node = 1; node <= 3; node++) {
        mended[node] = node != faulty;
    }
    seed("command", SEEDED_ERROR, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    (void)halt_await(world, faulty);
    seeded.place = NULL;
    halt_expect_equal(world);
    end();
}

static void a_mended_minority_goes_back(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned leader = world_leader(world);
    mended[leader] = true;
    seed("command", SEEDED_ERROR, "poison");
    EXPECT("ok", SEND(&ann, "proposal.submit", POISON)); /* but it never gets a receipt */
    const struct replica_place place = expect_halt("command:0");
    EXPECT("halted", vote("long"));
    EXPECT("ok", halt_set_aside(world, leader, place));
    halt_expect_equal(world);
    assert_int_equal(ask("proposal.get", "id", "poison", 0), CONCLAVE_UNKNOWN_PROPOSAL);
    restart(leader, false); /* it had signed a root over the command */
    end();
}

/* The command has a receipt. Then all nodes get a faulty build and an empty state. */
static void an_applied_command_cannot_be_set_aside(void **state)
{
    (void)state;
    begin(3, 5);
    EXPECT("ok", SEND(&ann, "proposal.submit", POISON));
    halt_expect_equal(world);
    seed("command", SEEDED_ERROR, "poison");
    for (unsigned node = 1; node <= 3; node++) {
        restart(node, true);
    }
    world_run(world, 3000);
    EXPECT("not_supported", halt_set_aside(world, 1, expect_halt("command:0")));
    seeded.place = NULL;
    for (unsigned node = 1; node <= 3; node++) {
        restart(node, false);
    }
    halt_expect_equal(world);
    assert_int_equal(ask("proposal.get", "id", "poison", 0), CONCLAVE_OK);
    end();
}

static unsigned endorsements;

static void count_endorsement(void *context, unsigned from, unsigned to, struct slice bytes)
{
    struct message message;
    (void)context, (void)to;
    assert_int_equal(message_decode(&message, from, bytes), CONCLAVE_OK);
    endorsements += message.type == MESSAGE_ENDORSEMENT && message.endorsement.signature.size > 0;
    message_close(&message);
}

static void sign_set_aside(struct actor *author, struct buffer *command, uint64_t entry)
{
    struct buffer body;
    buffer_init(&body, 64);
    codec_write_map(&body, 2);
    codec_write_text(&body, "entry");
    codec_write_u64(&body, entry);
    codec_write_text(&body, "part");
    codec_write_text(&body, "command:0");
    buffer_init(command, LIMIT_FRAME_BYTES);
    actor_command(author, command, world->cluster_id, world_wall_ms(world) + 60000, SET_ASIDE_KIND,
                  buffer_slice(&body));
    buffer_close(&body);
}

/* Asks a node for its endorsement, twice, as a leader does. Returns true if it gives one. */
static bool endorses(unsigned node, struct actor *author, uint64_t entry)
{
    struct buffer command, message;
    sign_set_aside(author, &command, entry);
    buffer_init(&message, LIMIT_FRAME_BYTES);
    message_write_endorsement(&message,
                              &(struct message_endorsement){.command = buffer_slice(&command)});
    world->watch.sent = count_endorsement;
    endorsements = 0;
    for (unsigned i = 0; i < 2; i++) {
        world_inject(world, node % 3 + 1, node, buffer_slice(&message));
        world_run(world, 100);
    }
    buffer_close(&command);
    buffer_close(&message);
    return endorsements > 0;
}

/* The leader signs a root over the command, but no checkpoint becomes final. */
static void who_has_signed_does_not_endorse(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned leader = world_leader(world);
    mended[leader] = true;
    seed("command", SEEDED_ERROR, "poison");
    EXPECT("ok", SEND(&ann, "proposal.submit", POISON));
    (void)world_await(world,
                      world_await_final(world, leader, halt_status(world, leader).tlog_size, 400));
    mended[leader] = false;
    restart(leader, true);
    const struct replica_place place = expect_halt("command:0");
    assert_false(endorses(leader, &world->chair, place.entry));
    assert_false(endorses(leader % 3 + 1, &ann, place.entry));
    assert_true(endorses(leader % 3 + 1, &world->chair, place.entry));
    set_aside("command:0");
    end();
}

static void a_promise_outlives_the_faulty_build(void **state)
{
    (void)state;
    begin(3, 5);
    seed("command", SEEDED_ERROR, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    const struct replica_place place = expect_halt("command:0");
    world->nodes[1].save_fault = CONCLAVE_IO;
    assert_false(endorses(1, &world->chair, place.entry)); /* the promise is not durable */
    world->nodes[1].save_fault = CONCLAVE_OK;
    assert_true(endorses(1, &world->chair, place.entry));
    mended[1] = true;
    restart(1, true);
    world_run(world, 3000);
    assert_int_equal(halt_status(world, 1).halt.place.entry, place.entry);

    /* A majority that has promised nothing applies the entry. Their checkpoint ends the promise. */
    seeded.place = NULL;
    restart(2, false);
    restart(3, false);
    halt_expect_equal(world);
    assert_int_equal(ask("proposal.get", "id", "poison", 0), CONCLAVE_OK);
    end();
}

/* --- Warrants --- */

/* Returns whether node 1 takes a warrant with the signatures of these keys for these nodes. */
static bool is_valid(struct actor *author, unsigned count, const unsigned nodes[],
                     const unsigned keys[])
{
    struct buffer command, bytes;
    struct warrant warrant;
    struct kv_transaction *transaction;
    uint8_t statement[WARRANT_STATEMENT_BYTES];
    sign_set_aside(author, &command, 9);
    assert_int_equal(warrant_read_command(&warrant, buffer_slice(&command)), CONCLAVE_OK);
    for (unsigned i = 0; i < count; i++) {
        struct auth_key key;
        actor_node_key(&key, keys[i]);
        warrant.endorsements[warrant.endorsement_count++].node_id = nodes[i];
        auth_sign(&key, warrant_statement(&warrant, statement), warrant.endorsements[i].signature);
    }
    buffer_init(&bytes, LIMIT_NOTICE_BYTES);
    warrant_write(&bytes, &warrant);
    assert_int_equal(kv_begin(world->nodes[1].kv, false, &transaction), CONCLAVE_OK);
    enum conclave_code code = set_aside_check(transaction, buffer_slice(&bytes), &warrant);
    kv_abort(transaction);
    buffer_close(&bytes);
    buffer_close(&command);
    return code == CONCLAVE_OK;
}

static void a_warrant_needs_a_chair_and_a_majority(void **state)
{
    (void)state;
    const unsigned two[] = {1, 3}, twice[] = {1, 1}, stranger[] = {1, 4};
    struct actor impostor;
    begin(3, 5);
    actor_init(&impostor, "ann");
    (void)snprintf(impostor.id, sizeof impostor.id, "%s", world->chair.id);
    assert_true(is_valid(&world->chair, 2, two, two));
    assert_false(is_valid(&world->chair, 1, two, two));
    assert_false(is_valid(&world->chair, 2, twice, twice));
    assert_false(is_valid(&world->chair, 2, two, twice));
    assert_false(is_valid(&world->chair, 2, stranger, stranger));
    assert_false(is_valid(&ann, 2, two, two));
    assert_false(is_valid(&impostor, 2, two, two));
    end();
}

/* Nodes 1 to 3 sign, and nodes 4 and 5 are about to join them. Nodes 3 to 5 could then sign a
 * checkpoint without nodes 1 and 2. */
static void the_next_signers_count_too(void **state)
{
    (void)state;
    struct set_aside_signers signers = {.in_force.count = 3, .next.count = 5};
    struct warrant warrant = {.envelope = slice_of_text("envelope")};
    uint8_t statement[WARRANT_STATEMENT_BYTES];
    for (unsigned i = 0; i < 5; i++) {
        struct auth_key key;
        actor_node_key(&key, i + 1);
        signers.next.nodes[i].node_id = i + 1;
        memcpy(signers.next.nodes[i].key, key.public_key, sizeof key.public_key);
        signers.in_force.nodes[i] = signers.next.nodes[i];
        warrant.endorsements[i].node_id = i + 1;
        auth_sign(&key, warrant_statement(&warrant, statement), warrant.endorsements[i].signature);
    }
    warrant.endorsement_count = 2;
    assert_false(set_aside_endorsed(&warrant, &signers));
    warrant.endorsement_count = 3;
    assert_true(set_aside_endorsed(&warrant, &signers));
}

/* --- Queries --- */

static void a_failed_query_ends_no_node(void **state)
{
    (void)state;
    begin(1, 5);
    seed("query", SEEDED_ERROR, "poll.get");
    assert_int_equal(ask("poll.get", "id", "long", 0), CONCLAVE_INTERNAL);
    seed("query", SEEDED_ASSERTION, "poll.get");
    for (unsigned i = 0; i < 100; i++) {
        seeded.place = NULL;
        assert_int_equal(ask("poll.get", "id", "long", 0), CONCLAVE_OK);
        seeded.place = "query";
        assert_int_equal(ask("poll.get", "id", "long", 0), CONCLAVE_INTERNAL);
    }
    seeded.place = NULL;
    assert_int_equal(ask("poll.get", "id", "long", 0), CONCLAVE_INTERNAL);
    assert_int_equal(ask("member.get", "id", "ann", 0), CONCLAVE_OK);
    assert_int_equal(halt_status(world, 1).failed_queries, 102);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_part_with_every_fault),
        cmocka_unit_test(every_part_under_version_7),
        cmocka_unit_test(under_the_first_versions_and_alone),
        cmocka_unit_test(a_failed_save_belongs_to_the_ballot),
        cmocka_unit_test(a_poll_that_cannot_be_saved_waits),
        cmocka_unit_test(a_copy_gets_the_same_reply),
        cmocka_unit_test(a_waiting_command_is_proposed_again),
        cmocka_unit_test(refuses_all_but_the_right_command),
        cmocka_unit_test(too_many_parts_become_the_entry),
        cmocka_unit_test(many_faulty_closings_are_set_aside_one_by_one),
        cmocka_unit_test(a_halted_minority_lets_the_others_go_on),
        cmocka_unit_test(a_halted_minority_rebuilds_its_state),
        cmocka_unit_test(a_mended_minority_goes_back),
        cmocka_unit_test(an_applied_command_cannot_be_set_aside),
        cmocka_unit_test(who_has_signed_does_not_endorse),
        cmocka_unit_test(a_promise_outlives_the_faulty_build),
        cmocka_unit_test(a_warrant_needs_a_chair_and_a_majority),
        cmocka_unit_test(the_next_signers_count_too),
        cmocka_unit_test(a_failed_query_ends_no_node),
    };
    assert_int_equal(auth_init(), CONCLAVE_OK);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
