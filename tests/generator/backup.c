/* See backup.h. docs/reference/RECORD.md has the formats of exports and backups. */
#include "generator/backup.h"

#include <inttypes.h>
#include <unistd.h>

#include "tools/conclave/commands/commands.h"
#include "common/auth/key_file.h"
#include "proof/backup/backup_write.h"
#include "common/codec/writer.h"
#include "node/daemon/genesis_file.h"
#include "node/daemon/restore_log.h"
#include "tools/conclave/shell/frame/cli.h"
#include "generator/queries.h"
#include "support/log_memory.h"
#include "tools/conclave/commands/proof/verify_export.h"
#include "support/world.h"

#define LOG_QUERIES        150u
#define OUTAGE_MS          7200000u
#define WORDS_MAX          10
#define DECISION_PAIRS_MAX 64u

static void path_of(const struct history *history, const char *name, char path[HISTORY_PATH_BYTES])
{
    int size = snprintf(path, HISTORY_PATH_BYTES, "%s/%s", history->options.directory, name);
    ASSERT(size > 0 && (size_t)size < HISTORY_PATH_BYTES);
}

/* --- Lines --- */

static struct buffer begin_map(uint32_t pairs)
{
    struct buffer map;
    buffer_init(&map, LIMIT_ANSWER_BYTES);
    codec_write_map(&map, pairs);
    return map;
}

static void put_array(struct buffer *map, const char *key, uint32_t count)
{
    codec_write_text(map, key);
    codec_write_array(map, count);
}

/* Writes the map as a line, and closes it. */
static void end_line(const struct history *history, FILE *file, const char *name,
                     struct buffer *map)
{
    history_expect(history, map->status, "packing a line of the export");
    history_expect(history, backup_write_line(file, name, buffer_slice(map)),
                   "writing a line of the export");
    buffer_close(map);
}

static void write_entry(const struct history *history, FILE *file, uint64_t index,
                        const struct batch_parts *parts)
{
    bool is_batch = parts->version != 0;
    bool has_internal = parts->version >= BATCH_WITH_INTERNAL_COMMANDS;
    bool set_back = is_batch && history->now_ms != parts->time_ms;
    struct buffer map = begin_map(6u + has_internal + set_back);
    codec_pair_u64(&map, "index", index);
    codec_pair_u64(&map, "term", 1);
    codec_pair_text(&map, "type", is_batch ? "batch" : "configuration");
    codec_pair_u64(&map, "time", parts->time_ms);
    if (set_back) {
        codec_pair_u64(&map, "log_time", history->now_ms);
    }
    put_array(&map, "closes", parts->close_count);
    for (uint32_t i = 0; i < parts->close_count; i++) {
        codec_write_string(&map, parts->closes[i]);
    }
    put_array(&map, "commands", parts->command_count);
    for (uint32_t i = 0; i < parts->command_count; i++) {
        codec_write_map(&map, 2);
        codec_pair_bytes(&map, "command", parts->commands[i]);
        codec_pair_text(&map, "code", conclave_code_name(history->replay.codes[i]));
    }
    if (has_internal) {
        put_array(&map, "notices", parts->internal_count);
    }
    for (uint32_t i = 0; i < parts->internal_count; i++) {
        codec_write_bytes(&map, parts->internal_commands[i]);
    }
    end_line(history, file, "entry", &map);
}

void backup_add_entry(struct history *history, const struct batch_parts *parts)
{
    if (history->index == 2) {
        write_entry(history, history->entries, 1, &(struct batch_parts){0});
    }
    write_entry(history, history->entries, history->index, parts);
}

/* Appends the line of a decision. As in an export, it lacks `in_force`. */
static void add_decision(const struct history *history, const msgpack_object *decision)
{
    msgpack_object_kv pairs[DECISION_PAIRS_MAX];
    msgpack_object line = {.type = MSGPACK_OBJECT_MAP, .via.map.ptr = pairs};
    ASSERT(decision->via.map.size <= DECISION_PAIRS_MAX);
    for (uint32_t i = 0; i < decision->via.map.size; i++) {
        if (!value_is(&decision->via.map.ptr[i].key, "in_force")) {
            pairs[line.via.map.size++] = decision->via.map.ptr[i];
        }
    }
    history_expect(history, backup_write_map(history->entries, "decision", &line),
                   "writing a decision");
}

/* Appends the lines of all decisions, and the end line. */
static void add_end(struct history *history)
{
    char after[2 * LIMIT_ID_BYTES + 2] = "";
    uint64_t count = 0;
    for (bool more = true; more;) {
        struct buffer params = begin_map(count > 0);
        struct query_answer answer;
        if (count > 0) {
            codec_pair_text(&params, "after", after);
        }
        const msgpack_object *page =
            queries_ask(history, "decision.list", buffer_slice(&params), &answer);
        const msgpack_object *items = value_get(page, "items");
        for (uint32_t i = 0; i < value_count(items); i++, count++) {
            struct slice id = value_bytes(value_get(value_item(items, i), "id"));
            (void)snprintf(after, sizeof after, "%.*s", (int)id.size, (const char *)id.data);
            add_decision(history, value_item(items, i));
        }
        more = value_true(value_get(page, "more"));
        queries_close(&answer);
        buffer_close(&params);
    }
    struct buffer end = begin_map(3);
    codec_pair_u64(&end, "entries", history->index);
    codec_pair_u64(&end, "commands", history->command_total);
    codec_pair_u64(&end, "decisions", count);
    end_line(history, history->entries, "end", &end);
}

/* Writes the file "export" or "backup". They differ in the first and the last line. */
static void write_file(struct history *history, const char *name, char path[HISTORY_PATH_BYTES])
{
    bool is_backup = same(name, "backup");
    char block[1 << 14];
    path_of(history, name, path);
    FILE *file = fopen(path, "w+be");
    ASSERT(file != NULL);
    struct buffer head = begin_map(is_backup ? 6 : 3);
    codec_pair_bytes(&head, "cluster", slice_of(history->cluster_id, sizeof history->cluster_id));
    struct query_answer answer;
    const msgpack_object *cluster = queries_get(history, "cluster.get", NULL, &answer);
    codec_write_text(&head, "name");
    codec_write_string(&head, value_bytes(value_get(cluster, "name")));
    queries_close(&answer);
    codec_pair_u64(&head, "from", 1);
    if (is_backup) {
        codec_pair_u64(&head, "to", history->index);
        codec_pair_u64(&head, "time", history->times.time_ms);
        codec_pair_bytes(&head, "digest",
                         slice_of(history->replay.digest, sizeof history->replay.digest));
    }
    end_line(history, file, name, &head);
    ASSERT(fseek(history->entries, 0, SEEK_SET) == 0);
    while (!feof(history->entries)) {
        size_t size = fread(block, 1, sizeof block, history->entries);
        ASSERT(!ferror(history->entries) && fwrite(block, 1, size, file) == size);
    }
    if (is_backup) {
        history_expect(history, backup_file_seal(file), "sealing the backup");
    }
    ASSERT(fclose(file) == 0);
}

/* --- The command line --- */

/* Runs `conclave` with these words. Shows its output only if it ends with another status. */
static void run_conclave(const struct history *history, int expected, const char *const *words)
{
    char texts[WORDS_MAX][HISTORY_PATH_BYTES];
    char *arguments[WORDS_MAX + 1] = {NULL};
    char line[1024];
    int count = 0;
    for (; words[count] != NULL; count++) {
        ASSERT(count < WORDS_MAX);
        (void)snprintf(texts[count], sizeof texts[count], "%s", words[count]);
        arguments[count] = texts[count];
    }
    (void)fflush(stdout);
    FILE *output = tmpfile();
    int kept = dup(STDOUT_FILENO);
    ASSERT(output != NULL && kept >= 0 && dup2(fileno(output), STDOUT_FILENO) >= 0);
    int status = cli_main(count, arguments);
    (void)fflush(stdout);
    ASSERT(dup2(kept, STDOUT_FILENO) >= 0 && close(kept) == 0 && fseek(output, 0, SEEK_SET) == 0);
    if (status != expected) {
        while (fgets(line, sizeof line, output) != NULL) {
            (void)fputs(line, stdout);
        }
        history_fail(history, "`conclave %s` ended with status %d", words[1], status);
    }
    (void)fclose(output);
}

static void restore_files(struct history *history, const struct person *chair, const char *backup)
{
    char key[HISTORY_PATH_BYTES];
    char out[HISTORY_PATH_BYTES];
    path_of(history, "chair.key", key);
    path_of(history, "restored", out);
    history_expect(history, auth_key_save(key, chair->id, chair->keys[0]), "saving a chair's key");
    run_conclave(history, 0,
                 (const char *[]){"conclave", "restore", backup, "--key", key, "--out", out,
                                  "--node=1=127.0.0.1:7101,127.0.0.1:7201", "--keep-operators",
                                  NULL});
}

/* --- The restored node --- */

/* Gives the node the log and the key that it has after its first start with --restore. */
static void restore_node(const struct history *history, const char *backup, struct world_node *node)
{
    char path[HISTORY_PATH_BYTES];
    char owner[LIMIT_ID_BYTES + 1];
    struct genesis_file genesis;
    struct genesis_file_error file_error;
    struct codec_error error = {.text = ""};
    path_of(history, "restored/node1.key", path);
    history_expect(history, auth_key_load(path, owner, &node->key), "loading the node's key");
    memcpy(node->signer.public_key, node->key.public_key, sizeof node->signer.public_key);
    path_of(history, "restored/genesis", path);
    history_expect(history, genesis_file_read(path, &genesis, &file_error), "reading the genesis");
    log_close(node->log);
    history_expect(history, log_memory_open(&node->log), "opening a log");
    const struct replica_restore_config config = {.log = node->log,
                                                  .command = buffer_slice(&genesis.command),
                                                  .node_id = 1,
                                                  .random = &node->random};
    if (restore_log_fill(&config, backup, &error) != CONCLAVE_OK) {
        history_fail(history, "a node cannot restore the backup: %s", error.text);
    }
    genesis_file_close(&genesis);
}

/* Checks that the restored node has the history's leaves, and the restore after them. */
static void check_restored(struct history *history)
{
    struct query_answer answer;
    struct merkle_hash root;
    const msgpack_object *cluster = queries_get(history, "cluster.get", NULL, &answer);
    if (value_u64(value_get(value_get(cluster, "restored"), "index"), 0) != history->index + 1) {
        history_fail(history, "the restored node has not accepted cluster.restore");
    }
    const msgpack_object *restored = value_get(cluster, "restored");
    if (value_u64(value_get(restored, "lost_from"), 0) != history->times.time_ms ||
        value_u64(value_get(restored, "lost_until"), 0) < history->times.time_ms + OUTAGE_MS) {
        history_fail(history, "the restored node names another lost period");
    }
    queries_close(&answer);
    struct buffer params = begin_map(2);
    codec_pair_u64(&params, "leaf", 0);
    codec_pair_u64(&params, "to", history->replay.tree.size);
    const msgpack_object *proof =
        queries_ask(history, "record.proof", buffer_slice(&params), &answer);
    merkle_root(&history->replay.tree, &root);
    if (!slice_equal(value_bytes(value_get(proof, "root")),
                     slice_of(root.bytes, sizeof root.bytes))) {
        history_fail(history, "the restored node has another root");
    }
    queries_close(&answer);
    buffer_close(&params);
}

/* Random queries rarely name a command, so this one asks for the receipt of cluster.restore. */
static void check_receipt(struct history *history)
{
    struct query_answer answer;
    struct buffer params = begin_map(2);
    codec_pair_u64(&params, "index", history->index + 1);
    codec_pair_u64(&params, "position", 0);
    if (queries_ask(history, "record.receipt", buffer_slice(&params), &answer) == NULL) {
        history_fail(history, "the restored node gives no receipt");
    }
    size_t count;
    const struct schema_query *query = schema_find_query(slice_of_text("record.receipt"));
    history->counts->queries[query - schema_queries(&count)].accepted++;
    queries_close(&answer);
    buffer_close(&params);
}

static void run_node(struct history *history, const char *backup)
{
    struct world *world = world_open(&(struct world_config){.seed = 1, .node_count = 1});
    struct world_node *node = &world->nodes[1];
    restore_node(history, backup, node);
    node->wall_skew_ms = (int64_t)(history->times.time_ms + OUTAGE_MS) -
                         (int64_t)world_wall_ms(world);
    history_expect(history, world_start(world, 1), "starting the restored node");
    bool leads = world_await_leader(world, 60000) == 1;
    world_run(world, 2000); /* until it has a checkpoint, for receipts */
    if (!leads || node->failure != CONCLAVE_OK || world->broken[0] != '\0') {
        history_fail(history, "the restored node does not work: %s %s",
                     conclave_code_name(node->failure), world->broken);
    }
    history->restored = world;
    check_restored(history);
    check_receipt(history);
    for (unsigned i = 0; i < LOG_QUERIES; i++) {
        queries_play(history);
    }
    history->restored = NULL;
    world_close(world);
}

void backup_check_all(struct history *history)
{
    char path[HISTORY_PATH_BYTES];
    add_end(history);
    write_file(history, "export", path);
    /* No nodes have signed a checkpoint of this log. Everything else must be proven. */
    run_conclave(history, VERIFY_IN_PART,
                 (const char *[]){"conclave", "verify", "--export", path, NULL});
    const struct person *restorer = people_restorer(history);
    if (restorer != NULL) {
        write_file(history, "backup", path);
        restore_files(history, restorer, path);
        run_node(history, path);
    }
}
