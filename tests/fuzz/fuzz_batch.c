/* Fuzzes the batches of src/common/codec/envelope.h: a decoded batch that is written again is
 * decoded as the same batch.
 *
 * fuzz: -max_len=256
 */
#include <conclave/limits.h>
#include <stdlib.h>

#include "common/codec/envelope.h"
#include "fuzz/mutate.h"
#include "support/actors.h"
#include "support/shorthands.h"

static const char *const words[] = {"poll", "p1", "chair", NULL};

static struct buffer written;

void fuzz_open(void)
{
    buffer_init(&written, 2u * LIMIT_FRAME_BYTES);
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
    return mutate_behind(0, data, size, size_max, seed, words);
}

static struct slice *slices(const msgpack_object *items, uint32_t count)
{
    struct slice *made = malloc((count + 1u) * sizeof *made);
    ASSERT(made != NULL);
    for (uint32_t i = 0; i < count; i++) {
        bool bin = items[i].type == MSGPACK_OBJECT_BIN;
        enum conclave_code rv = bin ? codec_get_bytes(&items[i], &made[i])
                                    : codec_get_string(&items[i], &made[i]);
        ASSERT(rv == CONCLAVE_OK);
    }
    return made;
}

void fuzz_run(struct slice input)
{
    struct batch first;
    struct batch second;
    if (batch_decode(&first, input) != CONCLAVE_OK) {
        return;
    }
    struct slice *closes = slices(first.closes, first.close_count);
    struct slice *commands = slices(first.commands, first.command_count);
    struct slice *internal_commands = slices(first.internal_commands, first.internal_count);
    const struct batch_parts parts = {
        .version = first.version,
        .time_ms = first.time_ms,
        .closes = closes,
        .close_count = first.close_count,
        .commands = commands,
        .command_count = first.command_count,
        .internal_commands = internal_commands,
        .internal_count = first.internal_count,
    };
    ASSERT(first.internal_count == 0 || first.version != BATCH_FIRST);
    buffer_clear(&written);
    batch_write_parts(&written, &parts);
    enum conclave_code rv = batch_decode(&second, buffer_slice(&written));
    ASSERT(rv == CONCLAVE_OK);
    ASSERT(first.time_ms == second.time_ms && first.version == second.version);
    ASSERT(first.internal_count == second.internal_count);
    for (uint32_t i = 0; i < first.internal_count; i++) {
        ASSERT(msgpack_object_equal(first.internal_commands[i], second.internal_commands[i]));
    }
    ASSERT(first.close_count == second.close_count && first.command_count == second.command_count);
    for (uint32_t i = 0; i < first.close_count; i++) {
        ASSERT(msgpack_object_equal(first.closes[i], second.closes[i]));
    }
    for (uint32_t i = 0; i < first.command_count; i++) {
        ASSERT(msgpack_object_equal(first.commands[i], second.commands[i]));
    }
    free(closes);
    free(commands);
    free(internal_commands);
    batch_close(&second);
    batch_close(&first);
}

void fuzz_seeds(void)
{
    static const uint8_t cluster[16] = "0123456789abcde";
    struct actor chair;
    struct buffer command, seed;
    actor_init(&chair, "chair");
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&seed, LIMIT_FRAME_BYTES);
    actor_vote(&chair, &command, cluster, 1767225600000, "poll", "no");
    const struct slice closes[] = {slice_of_text("p1"), slice_of_text("2026-11:x")};
    const struct slice commands[] = {buffer_slice(&command), slice_of_text("no command")};
    batch_write(&seed, 1767225600000, closes, 2, commands, 2);
    fuzz_seed_buffer("full", "", &seed);
    batch_write(&seed, 0, NULL, 0, NULL, 0);
    fuzz_seed_buffer("empty", "", &seed);
    const struct slice internal_commands[] = {slice_of("\x93\x02\x04\x01", 4),
                                              slice_of("\x91\x07", 2)};
    const struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                      .time_ms = 1767225600000,
                                      .commands = commands,
                                      .command_count = 1,
                                      .internal_commands = internal_commands,
                                      .internal_count = 2};
    batch_write_parts(&seed, &parts);
    fuzz_seed_buffer("notices", "", &seed);
    buffer_close(&command);
    buffer_close(&seed);
}
