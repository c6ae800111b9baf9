/* `scenario-replay FILE...` applies each log to an empty state, and prints a line with the state's
 * digest, or with the entry that has failed. All signatures of commands count as valid.
 *
 * A file has the batches from index 1 on, each after its size in four bytes, little-endian. */
#include <inttypes.h>
#include <stdio.h>

#include "common/auth/auth.h"
#include "common/kv/kv_digest.h"
#include "common/kv/kv_memory.h"
#include "governance/machine.h"

/* Replies and events are also in the state, so the digest covers them. */
static void skip_reply(void *context, const struct machine_decided *decided)
{
    (void)context;
    (void)decided;
}

static void skip_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

static bool vouch(void *context, const struct machine_signature *signature)
{
    (void)context;
    (void)signature;
    return true;
}

static enum conclave_code apply(struct kv *state, uint64_t index, struct slice batch,
                                uint8_t digest[KV_DIGEST_BYTES])
{
    const struct machine_sink sink = {.reply = skip_reply, .event = skip_event, .vouch = vouch};
    struct kv_transaction *transaction;
    struct kv_digest writes;
    ASSERT(kv_begin(state, true, &transaction) == CONCLAVE_OK);
    ASSERT(kv_digest_open(&writes, transaction, digest) == CONCLAVE_OK);
    enum conclave_code code = machine_apply(&writes.base, index, batch, &sink);
    kv_digest_value(&writes, digest);
    kv_digest_close(&writes);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}

static void replay(FILE *file, struct kv *state)
{
    static uint8_t batch[LIMIT_BATCH_BYTES];
    uint8_t digest[KV_DIGEST_BYTES] = {0};
    uint32_t size;
    for (uint64_t index = 1; fread(&size, sizeof size, 1, file) == 1; index++) {
        enum conclave_code code = CONCLAVE_CORRUPT;
        if (size <= sizeof batch && fread(batch, 1, size, file) == size) {
            code = apply(state, index, slice_of(batch, size), digest);
        }
        if (code != CONCLAVE_OK) {
            printf("entry %" PRIu64 ": %s\n", index, conclave_code_name(code));
            return;
        }
    }
    for (size_t i = 0; i < sizeof digest; i++) {
        printf("%02x", digest[i]);
    }
    printf("\n");
}

int main(int count, char **arguments)
{
    ASSERT(auth_init() == CONCLAVE_OK);
    for (int i = 1; i < count; i++) {
        FILE *file = fopen(arguments[i], "rbe");
        if (file == NULL) {
            perror(arguments[i]);
            return 1;
        }
        struct kv *state;
        ASSERT(kv_memory_open(&state) == CONCLAVE_OK);
        replay(file, state);
        kv_close(state);
        (void)fclose(file);
    }
    return 0;
}
