/* See nodes_fixture.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "common/auth/node_author.h"
#include "common/auth/statement.h"
#include "support/packed.h"
#include "unit/support/nodes_fixture.h"

void nodes_open(struct nodes_fixture *fixture, uint64_t seed, unsigned node_count)
{
    nodes_open_rules(fixture, seed, node_count, 3);
}

void nodes_open_rules(struct nodes_fixture *fixture, uint64_t seed, unsigned node_count,
                      unsigned rules)
{
    const struct world_config config = {.seed = seed, .node_count = node_count, .rules = rules};
    fixture->world = world_open(&config);
    buffer_init(&fixture->command, LIMIT_FRAME_BYTES);
    world_start_all(fixture->world);
    assert_int_not_equal(world_await_leader(fixture->world, 3000), 0);
}

void nodes_close(struct nodes_fixture *fixture)
{
    assert_string_equal(fixture->world->broken, "");
    world_close(fixture->world);
    buffer_close(&fixture->command);
}

/* Submits `command` to the leader until it is decided, and expects this result code. */
void nodes_decide(struct nodes_fixture *fixture, const char *code)
{
    struct world *world = fixture->world;
    for (unsigned attempt = 0; attempt < 100; attempt++) {
        unsigned node = world_leader(world);
        const struct world_answer *answer =
            node == 0
                ? NULL
                : world_await(world, world_submit(world, node, buffer_slice(&fixture->command),
                                                  TIMEOUT_MS));
        if (answer != NULL && answer->state == WORLD_ANSWERED && answer->code == CONCLAVE_OK) {
            assert_true(packed_is(answer->reply, "code", code));
            return;
        }
        world_run(world, 100);
    }
    fail_msg("the command was never decided");
}

void nodes_sign(struct nodes_fixture *fixture, const char *kind, struct buffer *body)
{
    assert_int_equal(body->status, CONCLAVE_OK);
    actor_command(&fixture->world->chair, &fixture->command, fixture->world->cluster_id,
                  world_wall_ms(fixture->world) + DAY_MS / 2, kind, buffer_slice(body));
    buffer_close(body);
}

static void add(struct nodes_fixture *fixture, unsigned node, unsigned place, const char *role,
                unsigned replaces, const char *code)
{
    struct buffer body;
    char address[32];
    const uint8_t token[32] = {9};
    buffer_init(&body, 1024);
    codec_write_map(&body, replaces == 0 ? 5 : 6);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    codec_write_text(&body, "peer");
    snprintf(address, sizeof address, "127.0.0.1:%u", 7100 + place);
    codec_write_text(&body, address);
    codec_write_text(&body, "client");
    snprintf(address, sizeof address, "127.0.0.1:%u", 7200 + place);
    codec_write_text(&body, address);
    codec_write_text(&body, "token");
    codec_write_bytes(&body, slice_of(token, sizeof token));
    codec_write_text(&body, "role");
    codec_write_text(&body, role);
    if (replaces != 0) {
        codec_write_text(&body, "replaces");
        codec_write_u64(&body, replaces);
    }
    nodes_sign(fixture, "node.add", &body);
    nodes_decide(fixture, code);
}

static void write_key(struct buffer *body, const char *field, const struct auth_key *key)
{
    codec_write_text(body, field);
    codec_write_bytes(body, slice_of(key->public_key, sizeof key->public_key));
}

void nodes_invite(struct nodes_fixture *fixture, unsigned count)
{
    struct actor token;
    struct buffer body;
    actor_init(&token, NODE_AUTHOR);
    buffer_init(&body, 1024);
    codec_write_map(&body, 3);
    write_key(&body, "key", &token.key);
    codec_write_text(&body, "nodes");
    codec_write_u64(&body, count);
    codec_write_text(&body, "expires");
    codec_write_u64(&body, world_wall_ms(fixture->world) + DAY_MS);
    nodes_sign(fixture, "node.invite", &body);
    nodes_decide(fixture, "ok");
}

void nodes_sign_join(struct nodes_fixture *fixture, unsigned node, unsigned replaces)
{
    struct world *world = fixture->world;
    const struct auth_key *key = &world->nodes[node].key;
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    char address[32];
    struct actor token;
    struct buffer body;
    actor_init(&token, NODE_AUTHOR);
    token.nonces = node;
    buffer_init(&body, 1024);
    statement_new_key(&body, world->cluster_id, slice_of_text(NODE_AUTHOR), key->public_key);
    auth_sign(key, buffer_slice(&body), proof);
    buffer_clear(&body);
    codec_write_map(&body, replaces != 0 ? 7 : 6);
    if (replaces != 0) {
        codec_write_text(&body, "replaces");
        codec_write_u64(&body, replaces);
    }
    write_key(&body, "by", &token.key);
    write_key(&body, "key", key);
    write_key(&body, "token", key); /* any 32 bytes will do, because the world has no tickets */
    codec_write_text(&body, "proof");
    codec_write_bytes(&body, slice_of(proof, sizeof proof));
    for (unsigned i = 0; i < 2; i++) {
        snprintf(address, sizeof address, "127.0.0.1:%u", 7100 + 100 * i + node);
        codec_write_text(&body, i == 0 ? "peer" : "client");
        codec_write_text(&body, address);
    }
    actor_command(&token, &fixture->command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                  "node.join", buffer_slice(&body));
    buffer_close(&body);
}

void nodes_join(struct nodes_fixture *fixture, unsigned node)
{
    nodes_sign_join(fixture, node, 0);
    nodes_decide(fixture, "ok");
}

void nodes_add(struct nodes_fixture *fixture, unsigned node, const char *role, unsigned replaces,
               const char *code)
{
    add(fixture, node, node, role, replaces, code);
}

void nodes_add_at(struct nodes_fixture *fixture, unsigned node, unsigned place, const char *role,
                  const char *code)
{
    add(fixture, node, place, role, 0, code);
}

void nodes_body(struct nodes_fixture *fixture, const char *kind, unsigned node, const char *role)
{
    struct buffer body;
    buffer_init(&body, 1024);
    codec_write_map(&body, role == NULL ? 1 : 2);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    if (role != NULL) {
        codec_write_text(&body, "role");
        codec_write_text(&body, role);
    }
    nodes_sign(fixture, kind, &body);
}

void nodes_change(struct nodes_fixture *fixture, const char *kind, unsigned node, const char *role,
                  const char *code)
{
    nodes_body(fixture, kind, node, role);
    nodes_decide(fixture, code);
}

void nodes_force_out(struct nodes_fixture *fixture, unsigned node, const char *code)
{
    struct buffer body;
    buffer_init(&body, 1024);
    codec_write_map(&body, 2);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    codec_write_text(&body, "force");
    codec_write_bool(&body, true);
    nodes_sign(fixture, "node.remove", &body);
    nodes_decide(fixture, code);
}

/* Writes the configuration that the leader has reported to its host, such as "1v 2v 4s". */
void nodes_write(struct world *world, char text[64])
{
    text[0] = '\0';
    unsigned leader = world_leader(world);
    if (leader == 0) {
        return;
    }
    const struct world_node *node = &world->nodes[leader];
    size_t size = 0;
    for (unsigned id = 1; id <= WORLD_NODES; id++) {
        for (unsigned i = 0; i < node->role_count; i++) {
            if (node->roles[i].node_id == id) {
                size += (size_t)snprintf(text + size, 64 - size, "%s%u%s", size == 0 ? "" : " ", id,
                                         node->roles[i].voter ? "v" : "s");
            }
        }
    }
}

static bool has_roles(struct world *world, void *context)
{
    char text[64];
    nodes_write(world, text);
    return strcmp(text, context) == 0;
}

void nodes_await(struct nodes_fixture *fixture, const char *wanted)
{
    char text[64];
    bool reached =
        world_run_until(fixture->world, has_roles, (void *)(uintptr_t)wanted, PATIENT_MS);
    nodes_write(fixture->world, text);
    print_message("%s\n", text);
    assert_true(reached);
}
