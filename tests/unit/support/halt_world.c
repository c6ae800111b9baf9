/* See halt_world.h. */
#include "unit/support/halt_world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/audit.h"
#include "proof/audit/value.h"
#include "common/codec/writer.h"
#include "unit/support/machine_json.h"
#include "support/shorthands.h"

struct replica_status halt_status(struct world *world, unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    return status;
}

uint64_t halt_send(struct world *world, unsigned node, struct actor *author, const char *kind,
                   const char *format, ...)
{
    struct buffer body, command;
    va_list arguments;
    va_start(arguments, format);
    json_t *json = machine_json_of(format, arguments);
    va_end(arguments);
    buffer_init(&body, LIMIT_FRAME_BYTES);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    machine_pack(&body, json);
    json_decref(json);
    actor_command(author, &command, world->cluster_id, world_wall_ms(world) + 600000, kind,
                  buffer_slice(&body));
    uint64_t token = world_submit(world, node, buffer_slice(&command), HALT_TIMEOUT_MS);
    buffer_close(&body);
    buffer_close(&command);
    return token;
}

const char *halt_result(struct world *world, uint64_t token)
{
    const struct world_answer *answer = world_await(world, token);
    struct codec_tree tree;
    assert_string_equal(world->broken, "");
    if (answer->state != WORLD_ANSWERED || answer->code != CONCLAVE_OK) {
        return answer->state == WORLD_ANSWERED ? conclave_code_name(answer->code) : "lost";
    }
    assert_int_equal(codec_parse(&tree, answer->reply), CONCLAVE_OK);
    struct slice name = value_bytes(value_get(&tree.root, "code"));
    enum conclave_code code = conclave_code_from_name((const char *)name.data, name.size);
    codec_tree_close(&tree);
    return conclave_code_name(code);
}

uint64_t halt_set_aside(struct world *world, unsigned node, struct replica_place place)
{
    char part[PART_TEXT_BYTES];
    return halt_send(world, node, &world->chair, "cluster.set-aside", "{'entry': %u, 'part': '%s'}",
                     (unsigned)place.entry, part_text(place.part, part));
}

static bool is_halted(struct world *world, void *context)
{
    return halt_status(world, *(const unsigned *)context).halt.place.entry != 0;
}

struct replica_place halt_await(struct world *world, unsigned node)
{
    assert_true(world_run_until(world, is_halted, &node, 10 * HALT_TIMEOUT_MS));
    return halt_status(world, node).halt.place;
}

static bool are_equal(struct world *world, void *context)
{
    (void)context;
    uint64_t last_index = halt_status(world, 1).last_index;
    for (unsigned node = 1; node <= WORLD_NODES && world->nodes[node].up; node++) {
        const struct replica_status status = halt_status(world, node);
        if (status.last_index != last_index || status.applied_index != last_index ||
            status.final_size != status.tlog_size) {
            return false;
        }
    }
    return true;
}

void halt_expect_equal(struct world *world)
{
    bool equal = world_run_until(world, are_equal, NULL, 3 * HALT_TIMEOUT_MS);
    const struct replica_status first = halt_status(world, 1);
    assert_string_equal(world->broken, "");
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        assert_true(world->nodes[node].up);
        const struct replica_status status = halt_status(world, node);
        assert_int_equal(world->nodes[node].failure, CONCLAVE_OK);
        assert_int_equal(status.halt.place.entry, 0);
        assert_int_equal(status.diverged_size, 0);
        assert_memory_equal(status.digest, first.digest, sizeof first.digest);
        assert_memory_equal(status.tlog_root, first.tlog_root, sizeof first.tlog_root);
    }
    assert_true(equal);
}

static void audit_item(struct audit *audit, const msgpack_object *item)
{
    static struct audit_command commands[LIMIT_BATCH_COMMANDS];
    struct slice closes[LIMIT_BATCH_NOTICES], notices[LIMIT_BATCH_NOTICES];
    const struct audit_entry entry = {
        .index = value_u64(value_get(item, "index"), 0),
        .batch = value_is(value_get(item, "type"), "batch"),
        .time_ms = value_u64(value_get(item, "time"), 0),
        .closes = closes,
        .close_count = value_count(value_get(item, "closes")),
        .commands = commands,
        .command_count = value_count(value_get(item, "commands")),
        .with_internal_commands = value_get(item, "notices") != NULL,
        .internal_commands = notices,
        .internal_count = value_count(value_get(item, "notices")),
    };
    assert_in_range(entry.close_count, 0, LIMIT_BATCH_NOTICES);
    for (uint32_t i = 0; i < entry.close_count; i++) {
        closes[i] = value_bytes(value_item(value_get(item, "closes"), i));
    }
    for (uint32_t i = 0; i < entry.internal_count; i++) {
        notices[i] = value_bytes(value_item(value_get(item, "notices"), i));
    }
    for (uint32_t i = 0; i < entry.command_count; i++) {
        const msgpack_object *command = value_item(value_get(item, "commands"), i);
        struct slice code = value_bytes(value_get(command, "code"));
        commands[i].bytes = value_bytes(value_get(command, "command"));
        commands[i].code = conclave_code_from_name((const char *)code.data, code.size);
    }
    if (audit_entry(audit, &entry) != CONCLAVE_OK) {
        fail_msg("entry %u: %s", (unsigned)entry.index, audit_fault(audit)->text);
    }
}

void halt_expect_audit(struct world *world, unsigned node)
{
    const struct replica_status status = halt_status(world, node);
    struct audit *audit;
    struct audit_summary summary = {.last_index = 0};
    struct buffer params, answer;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    assert_int_equal(audit_open(NULL, &audit), CONCLAVE_OK);
    while (summary.last_index < status.applied_index) {
        struct codec_tree tree;
        buffer_clear(&params);
        codec_write_map(&params, 1);
        codec_write_text(&params, "from");
        codec_write_u64(&params, summary.last_index + 1);
        assert_int_equal(world_query(world, node, "log.read", buffer_slice(&params), &answer),
                         CONCLAVE_OK);
        assert_int_equal(codec_parse(&tree, buffer_slice(&answer)), CONCLAVE_OK);
        const msgpack_object *items = value_get(&tree.root, "items");
        for (uint32_t i = 0; i < value_count(items); i++) {
            audit_item(audit, value_item(items, i));
        }
        codec_tree_close(&tree);
        audit_summary(audit, &summary);
    }
    assert_memory_equal(summary.digest, status.digest, sizeof status.digest);
    assert_memory_equal(summary.root.bytes, status.tlog_root, sizeof status.tlog_root);
    audit_close(audit);
    buffer_close(&params);
    buffer_close(&answer);
}
