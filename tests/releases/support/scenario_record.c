/* Is linked into the unit tests of a release by the script `record`. Prints the log of each test
 * that ends under the release's state machine version, as the line `log DIGEST BYTES` in hex.
 * scenario_replay.c describes the bytes. */
#include <stdio.h>

#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "unit/support/machine_fixture.h"

#define LOG_BYTES_MAX 200000u /* longer logs only repeat a command up to some limit */

void real_close(struct machine_fixture *fixture) __asm__("__real_machine_close");
void record_close(struct machine_fixture *fixture) __asm__("__wrap_machine_close");
int record_tear_down(void **state) __asm__("__wrap_machine_tear_down");

static void print_hex(const void *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        printf("%02x", ((const uint8_t *)bytes)[i]);
    }
}

/* Returns whether the state machine may store the command's signature, or check it itself. */
static bool needs_signature(struct slice command)
{
    const struct slice kind = envelope_kind(command);
    return kind.size > 8 &&
           (memcmp(kind.data, "trustee.", 8) == 0 || memcmp(kind.data, "cluster.", 8) == 0);
}

/* Sets the other signatures to zeros, because they do not compress. */
static void erase_signatures(struct buffer *bytes)
{
    struct batch batch;
    if (batch_decode(&batch, buffer_slice(bytes)) != CONCLAVE_OK) {
        return;
    }
    for (uint32_t i = 0; i < batch.command_count; i++) {
        const msgpack_object_bin command = batch.commands[i].via.bin;
        if (command.size > ENVELOPE_SIGNATURE_BYTES &&
            !needs_signature(slice_of(command.ptr, command.size))) {
            size_t end = (size_t)((const uint8_t *)command.ptr - bytes->data) + command.size;
            ASSERT(end <= bytes->size);
            memset(bytes->data + end - ENVELOPE_SIGNATURE_BYTES, 0, ENVELOPE_SIGNATURE_BYTES);
        }
    }
    batch_close(&batch);
}

static bool is_wanted(const struct machine_fixture *fixture)
{
    struct kv_transaction *transaction;
    uint32_t version;
    size_t size = 0;
    for (size_t i = 1; i < fixture->log_count; i++) {
        size += fixture->log[i].size;
    }
    ASSERT(kv_begin(fixture->stores[1], false, &transaction) == CONCLAVE_OK);
    enum conclave_code code = machine_state_version(transaction, &version);
    kv_abort(transaction);
    return code == CONCLAVE_OK && version == STATE_VERSION_MAX && size <= LOG_BYTES_MAX;
}

void record_close(struct machine_fixture *fixture)
{
    if (is_wanted(fixture)) {
        printf("log ");
        print_hex(fixture->digests[1], KV_DIGEST_BYTES);
        printf(" ");
        for (size_t i = 1; i < fixture->log_count; i++) {
            const uint32_t size = (uint32_t)fixture->log[i].size;
            erase_signatures(&fixture->log[i]);
            print_hex(&size, sizeof size);
            print_hex(fixture->log[i].data, size);
        }
        printf("\n");
    }
    real_close(fixture);
}

/* The original is in the file of machine_close, so the linker cannot redirect its call. */
int record_tear_down(void **state)
{
    const struct machine_setup *setup = *state;
    record_close(setup->fixture);
    return 0;
}
