/* An external sort. Whenever the memory is full, its records are sorted and appended to the file as
 * a run. The hashes are uniform, so the runs are then merged by ranges of hashes: one range of all
 * runs fits into the memory. See repeats.h. */
#include "shell/files/repeats.h"

#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/base/buffer.h"
#include "common/base/memory.h"
#include "common/base/temporary_file.h"

struct record {
    uint64_t hash[2];
    uint64_t value;
};

/* The records of a run that are not merged yet, as positions in the file. */
struct run {
    uint64_t next, end;
};

struct repeats {
    repeats_on_repeat on_repeat;
    void *context;
    uint8_t key[crypto_shorthash_siphashx24_KEYBYTES];
    FILE *file; /* NULL: all records are in memory */
    uint64_t written;
    struct buffer runs;
    int error;
    size_t count, capacity;
    struct record records[];
};

struct repeats *repeats_open(size_t in_memory, repeats_on_repeat on_repeat, void *context)
{
    ASSERT(in_memory >= 1024 && on_repeat != NULL);
    struct repeats *repeats = memory_allocate(sizeof *repeats + in_memory * sizeof(struct record));
    if (repeats != NULL) {
        *repeats =
            (struct repeats){.on_repeat = on_repeat, .context = context, .capacity = in_memory};
        randombytes_buf(repeats->key, sizeof repeats->key);
        buffer_init(&repeats->runs, SIZE_MAX);
    }
    return repeats;
}

void repeats_close(struct repeats *repeats)
{
    if (repeats == NULL) {
        return;
    }
    if (repeats->file != NULL) {
        (void)fclose(repeats->file);
    }
    buffer_close(&repeats->runs);
    memory_free(repeats);
}

/* --- In memory --- */

static int by_hash(const void *first, const void *second)
{
    const uint64_t *a = ((const struct record *)first)->hash;
    const uint64_t *b = ((const struct record *)second)->hash;
    size_t i = a[0] == b[0];
    return (a[i] > b[i]) - (a[i] < b[i]);
}

/* Sorts the records in memory, and reports and removes the repeats among them. */
static void drop_repeats(struct repeats *repeats)
{
    struct record *records = repeats->records;
    size_t kept = 0;
    qsort(records, repeats->count, sizeof *records, by_hash);
    for (size_t i = 0; i < repeats->count; i++) {
        if (kept > 0 && by_hash(&records[kept - 1], &records[i]) == 0) {
            repeats->on_repeat(repeats->context, records[i].value);
        } else {
            records[kept++] = records[i];
        }
    }
    repeats->count = kept;
}

/* --- The file. Functions return 0 or an errno. --- */

static int write_run(struct repeats *repeats)
{
    drop_repeats(repeats);
    size_t count = repeats->count;
    const struct run run = {.next = repeats->written, .end = repeats->written + count};
    repeats->count = 0;
    repeats->written = run.end;
    buffer_append(&repeats->runs, &run, sizeof run);
    if (repeats->runs.status != CONCLAVE_OK) {
        return ENOMEM;
    }
    repeats->file = repeats->file == NULL ? temporary_file_open() : repeats->file;
    int error = repeats->file == NULL ? errno : 0;
    if (error == 0 &&
        (fwrite(repeats->records, sizeof(struct record), count, repeats->file) != count ||
         fflush(repeats->file) != 0)) {
        error = errno;
    }
    return error;
}

/* Reads the records of a run up to the hash `last` into memory. */
static int read_range(struct repeats *repeats, struct run *run, uint64_t last)
{
    struct record record;
    if (fseeko(repeats->file, (off_t)(run->next * sizeof record), SEEK_SET) != 0) {
        return errno;
    }
    for (; run->next < run->end; run->next++) {
        if (fread(&record, sizeof record, 1, repeats->file) != 1) {
            return EIO;
        }
        if (record.hash[0] > last) {
            break;
        }
        if (repeats->count == repeats->capacity) {
            drop_repeats(repeats);
        }
        if (repeats->count == repeats->capacity) {
            /* The range has twice the expected records, which random hashes never cause. */
            return ENOBUFS;
        }
        repeats->records[repeats->count++] = record;
    }
    return 0;
}

static int merge_runs(struct repeats *repeats)
{
    struct run *runs = (struct run *)repeats->runs.data;
    size_t run_count = repeats->runs.size / sizeof *runs;
    uint64_t ranges = 2 * repeats->written / repeats->capacity + 1;
    int error = 0;
    for (uint64_t range = 1; error == 0 && range <= ranges; range++) {
        uint64_t last = range == ranges ? UINT64_MAX : UINT64_MAX / ranges * range;
        for (size_t i = 0; error == 0 && i < run_count; i++) {
            error = read_range(repeats, &runs[i], last);
        }
        drop_repeats(repeats);
        repeats->count = 0;
    }
    return error;
}

/* --- Adding --- */

void repeats_add(struct repeats *repeats, struct slice text, uint64_t value)
{
    ASSERT(repeats != NULL);
    if (repeats->error == 0 && repeats->count == repeats->capacity) {
        repeats->error = write_run(repeats);
    }
    if (repeats->error == 0) {
        struct record *record = &repeats->records[repeats->count++];
        record->value = value;
        (void)crypto_shorthash_siphashx24((uint8_t *)record->hash, text.data, text.size,
                                          repeats->key);
    }
}

int repeats_finish(struct repeats *repeats)
{
    ASSERT(repeats != NULL);
    if (repeats->error != 0 || repeats->file == NULL) {
        drop_repeats(repeats);
        return repeats->error;
    }
    int error = write_run(repeats);
    return error == 0 ? merge_runs(repeats) : error;
}
