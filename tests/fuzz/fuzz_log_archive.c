/* Fuzzes src/node/log/log_archive.h: an entry is read only as it was stored, whatever the file
 * contains.
 *
 * The input is an archive file of entries 3 to 7. In half of the runs, the harness corrects the
 * checksum of the file's head, so that the fuzzer gets past it.
 *
 * fuzz: -max_len=1024
 */
#include "node/log/log_archive.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <xxhash.h>

#include "common/base/memory.h"
#include "fuzz/harness.h"
#include "support/log_memory.h"
#include "node/log/log_record.h"

#define FIRST        3u
#define LAST         7u
#define HEAD_BYTES   56u
#define HEAD_COVERED 48u

static struct fuzz_file file;
static const struct log_archive archive = {.first = FIRST, .last = LAST};

void fuzz_open(void)
{
    fuzz_file_open(&file);
}

static void mend(uint8_t *bytes)
{
    uint64_t checksum = XXH3_64bits(bytes, HEAD_COVERED);
    for (unsigned i = 0; i < 8; i++) {
        bytes[HEAD_COVERED + i] = (uint8_t)(checksum >> (8 * i));
    }
}

void fuzz_run(struct slice input)
{
    uint8_t how = fuzz_take(&input);
    uint8_t *bytes = fuzz_copy(input);
    if (how % 2 == 1 && input.size >= HEAD_BYTES) {
        mend(bytes);
    }
    fuzz_file_write(&file, slice_of(bytes, input.size));
    for (uint64_t index = FIRST; index <= LAST; index++) {
        uint8_t *found = NULL;
        size_t size = 0;
        struct log_entry entry;
        enum conclave_code code = log_archive_read(file.path, &archive, index, &found, &size);
        ASSERT(code == CONCLAVE_OK || code == CONCLAVE_CORRUPT);
        if (code == CONCLAVE_OK) {
            /* The entry must be a record of this index, and must be in the file in this form. */
            ASSERT(size <= input.size);
            ASSERT(log_record_read_entry(slice_of(found, size), index, &entry) == CONCLAVE_OK);
            bool stands = false;
            for (size_t at = 0; at + size <= input.size && !stands; at++) {
                stands = memcmp(bytes + at, found, size) == 0;
            }
            ASSERT(stands);
            memory_free(found);
        }
    }
    free(bytes);
}

void fuzz_seeds(void)
{
    char path[] = "/tmp/conclave-fuzz-archive-XXXXXX";
    struct log_archive made = archive;
    struct log *log = NULL;
    uint8_t seed[1024] = {1};
    int descriptor = mkstemp(path);
    ASSERT(descriptor >= 0 && close(descriptor) == 0);
    ASSERT(log_memory_open(&log) == CONCLAVE_OK);
    for (uint64_t index = 1; index <= LAST; index++) {
        const struct log_entry entry = {.term = index,
                                        .type = index % 3 == 0 ? LOG_ENTRY_BARRIER
                                                               : LOG_ENTRY_COMMAND,
                                        .data = slice_of_text(index % 3 == 0 ? "" : "an entry")};
        ASSERT(log_append(log, index, &entry, 1) == CONCLAVE_OK);
    }
    ASSERT(log_archive_write(log, path, &made) == CONCLAVE_OK);
    log_close(log);
    FILE *whole = fopen(path, "rbe");
    ASSERT(whole != NULL);
    size_t size = fread(seed + 1, 1, sizeof seed - 1, whole);
    ASSERT(fclose(whole) == 0 && unlink(path) == 0);
    fuzz_seed("whole", slice_of(seed, 1 + size));
    seed[0] = 0;
    fuzz_seed("as-it-is", slice_of(seed, 1 + size));
    fuzz_seed("cut", slice_of(seed, 1 + size / 2));
}
