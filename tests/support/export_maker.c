/* See export_maker.h. */
#include "support/export_maker.h"

#include "proof/audit/value.h"
#include "proof/backup/backup_write.h"
#include "common/codec/writer.h"

#define VALID_FOR_MS 3600000u

/* Begins a map of `pairs` pairs, which write_line or ask closes. */
static struct buffer begin_map(uint32_t pairs)
{
    struct buffer map;
    buffer_init(&map, LIMIT_ANSWER_BYTES);
    codec_write_map(&map, pairs);
    return map;
}

static void write_line(const struct export_maker *maker, const char *name, struct buffer *map)
{
    ASSERT(map->status == CONCLAVE_OK);
    ASSERT(backup_write_line(maker->file, name, buffer_slice(map)) == CONCLAVE_OK);
    buffer_close(map);
}

/* Queries the state. The caller closes `answer` and `tree`. */
static void ask(const struct export_maker *maker, const char *method, struct buffer *params,
                struct buffer *answer, struct codec_tree *tree)
{
    buffer_init(answer, LIMIT_ANSWER_BYTES);
    ASSERT(audit_replay_query(&maker->replay, maker->index, method, buffer_slice(params), answer) ==
           CONCLAVE_OK);
    ASSERT(codec_parse(tree, buffer_slice(answer)) == CONCLAVE_OK);
    buffer_close(params);
}

/* --- Entries --- */

static void write_entry(const struct export_maker *maker, uint64_t index, const char *type,
                        uint64_t time_ms, uint32_t command_count)
{
    struct buffer map = begin_map(command_count == 0 ? 6 : 7);
    codec_pair_u64(&map, "index", index);
    codec_pair_u64(&map, "term", 1);
    codec_pair_text(&map, "type", type);
    codec_pair_u64(&map, "time", time_ms);
    codec_write_text(&map, "closes");
    codec_write_array(&map, 0);
    codec_write_text(&map, "commands");
    codec_write_array(&map, command_count);
    for (uint32_t i = 0; i < command_count; i++) {
        codec_write_map(&map, 2);
        codec_write_text(&map, "command");
        codec_write_bytes(&map, buffer_slice(&maker->commands[i]));
        codec_pair_text(&map, "code", conclave_code_name(maker->replay.codes[i]));
    }
    if (command_count > 0) {
        codec_write_text(&map, "notices");
        codec_write_array(&map, 0);
    }
    write_line(maker, "entry", &map);
}

static void decide(struct export_maker *maker)
{
    struct slice commands[LIMIT_BATCH_COMMANDS];
    struct buffer batch;
    for (uint32_t i = 0; i < maker->command_count; i++) {
        commands[i] = buffer_slice(&maker->commands[i]);
    }
    maker->index++;
    maker->time_ms++;
    maker->not_after_ms = maker->time_ms + VALID_FOR_MS;
    maker->command_total += maker->command_count;
    buffer_init(&batch, LIMIT_BATCH_BYTES);
    batch_write_parts(&batch, &(struct batch_parts){.version = BATCH_WITH_INTERNAL_COMMANDS,
                                                    .time_ms = maker->time_ms,
                                                    .commands = commands,
                                                    .command_count = maker->command_count});
    ASSERT(batch.status == CONCLAVE_OK);
    ASSERT(audit_replay_batch(&maker->replay, maker->index, buffer_slice(&batch)) == CONCLAVE_OK);
    buffer_close(&batch);
}

struct buffer *export_maker_command(struct export_maker *maker)
{
    ASSERT(maker->command_count < LIMIT_BATCH_COMMANDS);
    struct buffer *command = &maker->commands[maker->command_count++];
    buffer_clear(command);
    return command;
}

void export_maker_about(struct export_maker *maker, const char *kind, const char *id)
{
    struct buffer body = begin_map(1);
    codec_pair_text(&body, "id", id);
    actor_command(&maker->chair, export_maker_command(maker), maker->cluster_id,
                  maker->not_after_ms, kind, buffer_slice(&body));
    buffer_close(&body);
}

void export_maker_entry(struct export_maker *maker)
{
    if (maker->command_count > 0) {
        decide(maker);
        write_entry(maker, maker->index, "batch", maker->time_ms, maker->command_count);
        maker->command_count = 0;
    }
}

/* --- The lines around them --- */

static void write_head(struct export_maker *maker)
{
    struct buffer params = begin_map(0);
    struct buffer head = begin_map(3);
    struct buffer answer;
    struct codec_tree tree;
    ask(maker, "cluster.get", &params, &answer, &tree);
    struct slice id = value_bytes(value_get(&tree.root, "cluster"));
    ASSERT(id.size == sizeof maker->cluster_id);
    memcpy(maker->cluster_id, id.data, id.size);
    codec_write_text(&head, "cluster");
    codec_write_bytes(&head, id);
    codec_write_text(&head, "name");
    codec_write_string(&head, value_bytes(value_get(&tree.root, "name")));
    codec_pair_u64(&head, "from", 1);
    write_line(maker, "export", &head);
    codec_tree_close(&tree);
    buffer_close(&answer);
}

void export_maker_open(struct export_maker *maker, FILE *file)
{
    *maker = (struct export_maker){.file = file, .index = 1, .time_ms = EXPORT_MAKER_START_MS};
    for (uint32_t i = 0; i < LIMIT_BATCH_COMMANDS; i++) {
        buffer_init(&maker->commands[i], LIMIT_FRAME_BYTES);
    }
    ASSERT(audit_replay_open(&maker->replay) == CONCLAVE_OK);
    actor_init(&maker->chair, "chair");
    actor_genesis_of(&maker->chair, export_maker_command(maker), 3, maker->time_ms, 4);
    decide(maker);
    write_head(maker);
    write_entry(maker, 1, "configuration", 0, 0);
    write_entry(maker, 2, "batch", maker->time_ms, 1);
    maker->command_count = 0;
}

/* Writes all decisions. Returns their number. */
static uint64_t write_decisions(const struct export_maker *maker)
{
    char after[2 * LIMIT_ID_BYTES + 2] = "";
    uint64_t count = 0;
    for (bool more = true; more;) {
        struct buffer params = begin_map(after[0] == '\0' ? 0 : 1);
        struct buffer answer;
        struct codec_tree tree;
        if (after[0] != '\0') {
            codec_pair_text(&params, "after", after);
        }
        ask(maker, "decision.list", &params, &answer, &tree);
        const msgpack_object *items = value_get(&tree.root, "items");
        for (uint32_t i = 0; i < value_count(items); i++, count++) {
            struct slice id = value_bytes(value_get(value_item(items, i), "id"));
            (void)snprintf(after, sizeof after, "%.*s", (int)id.size, (const char *)id.data);
            ASSERT(backup_write_map(maker->file, "decision", value_item(items, i)) == CONCLAVE_OK);
        }
        more = value_true(value_get(&tree.root, "more"));
        codec_tree_close(&tree);
        buffer_close(&answer);
    }
    return count;
}

void export_maker_close(struct export_maker *maker)
{
    export_maker_entry(maker);
    uint64_t decisions = write_decisions(maker);
    struct buffer end = begin_map(3);
    codec_pair_u64(&end, "entries", maker->index);
    codec_pair_u64(&end, "commands", maker->command_total);
    codec_pair_u64(&end, "decisions", decisions);
    write_line(maker, "end", &end);
    ASSERT(fflush(maker->file) == 0);
    for (uint32_t i = 0; i < LIMIT_BATCH_COMMANDS; i++) {
        buffer_close(&maker->commands[i]);
    }
    audit_replay_close(&maker->replay);
}
