/* Joins the parts of an incremental backup in a stream. See backup_source.h.
 *
 * Each part is read twice. The first pass copies its entries to the stream, and verifies its
 * checksum. The second pass copies its decisions. A line that is neither copied nor superseded by a
 * later part is an error, so that no part can hide a line from the verifier. */
#include "proof/backup/backup_source.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/memory.h"
#include "common/base/portable.h"
#include "common/json/convert.h"

enum stage {
    STAGE_HEAD,
    STAGE_CHECKPOINT,
    STAGE_ENTRIES,
    STAGE_DECISIONS,
    STAGE_END,
    STAGE_CHECKSUM,
    STAGE_OVER,
    STAGE_FAILED
};

struct joining {
    struct backup_source *source;
    struct backup_parts parts;
    off_t *entries_end; /* for each part, by its number: the offset after its last entry */
    enum stage stage;
    unsigned number; /* of the part that is being read */
    FILE *part;      /* NULL: it is not open yet */
    struct backup_hash part_hash, joined_hash;
    char *text; /* the last line that was read; has room for BACKUP_LINE_BYTES_MAX */
    size_t size;
    char made[4096];      /* a generated line of the joined backup: first line, end or checksum */
    struct slice pending; /* the bytes of the current line not yet copied to the stream */
};

/* --- Lines of a part --- */

static void fail_with(struct joining *joining, enum conclave_code code, const char *what)
{
    if (joining->stage != STAGE_FAILED) {
        joining->source->failure = code;
        codec_error_set(&joining->source->error, "part " BACKUP_PART_NAME ": %s", joining->number,
                        what);
    }
    joining->stage = STAGE_FAILED;
}

/* Reports that the current part is damaged. */
static void fail(struct joining *joining, const char *what)
{
    fail_with(joining, CONCLAVE_NOT_PROVEN, what);
}

static void close_part(struct joining *joining)
{
    if (joining->part != NULL) {
        (void)fclose(joining->part);
        joining->part = NULL;
    }
}

/* The following functions return false if they have reported a failure. */

static bool open_part(struct joining *joining, off_t offset)
{
    char path[PATH_MAX];
    backup_parts_path(&joining->parts, joining->number, path);
    joining->part = fopen(path, "rbe");
    if (joining->part == NULL || fseeko(joining->part, offset, SEEK_SET) != 0) {
        fail_with(joining, CONCLAVE_IO, strerror(errno));
        return false;
    }
    return true;
}

static bool read_line(struct joining *joining)
{
    off_t begin = ftello(joining->part); /* strlen would stop at a zero byte of a damaged line */
    bool got = fgets(joining->text, BACKUP_LINE_BYTES_MAX, joining->part) != NULL;
    joining->size = got ? (size_t)(ftello(joining->part) - begin) : 0;
    if (ferror(joining->part)) {
        fail_with(joining, CONCLAVE_IO, strerror(errno));
    } else if (!got) {
        fail(joining, "it is damaged: its last lines are missing");
    } else if (joining->size + 1 >= BACKUP_LINE_BYTES_MAX) {
        fail(joining, "it is damaged: it has a longer line than any backup: the limit is 32 MiB");
    }
    return joining->stage != STAGE_FAILED;
}

/* Adds the current line to the part's checksum, and reads the next one. */
static bool read_on(struct joining *joining)
{
    backup_hash_add(&joining->part_hash, joining->text, joining->size);
    return read_line(joining);
}

#define LINE_IS(joining, name) begins_with(joining, "{\"schema\":\"conclave." name ".v1\"")
static bool begins_with(const struct joining *joining, const char *start)
{
    return strncmp(joining->text, start, strlen(start)) == 0;
}

static void pass_on(struct joining *joining, struct slice line)
{
    backup_hash_add(&joining->joined_hash, line.data, line.size);
    joining->pending = line;
}

static void pass_line(struct joining *joining)
{
    if (joining->number > joining->source->skipped) {
        pass_on(joining, slice_of(joining->text, joining->size));
    }
}

/* Moves to the next part. After the last part, starts the next stage at the first part. */
static void leave_part(struct joining *joining)
{
    close_part(joining);
    if (joining->number < joining->parts.count) {
        joining->number++;
    } else {
        unsigned skipped = joining->source->skipped;
        joining->number = skipped < joining->parts.count ? skipped + 1 : joining->parts.count;
        joining->stage++;
    }
}

/* --- Stages. Each call passes on one line at most. --- */

static void make_head(struct joining *joining)
{
    json_t *head = joining->parts.head;
    (void)json_object_del(head, "part");
    (void)json_object_del(head, "previous");
    bool set = json_object_set_new(head, "schema", json_string(BACKUP_HEAD_SCHEMA)) == 0 &&
               json_object_set_new(head, "from", json_string("1")) == 0;
    size_t size = set ? json_dumpb(head, joining->made, sizeof joining->made, JSON_COMPACT) : 0;
    if (size == 0 || size >= sizeof joining->made) {
        fail(joining, "its first line cannot be converted");
        return;
    }
    joining->made[size] = '\n';
    pass_on(joining, slice_of(joining->made, size + 1));
    joining->stage++;
}

static void join_checkpoint(struct joining *joining)
{
    if (open_part(joining, 0) && read_line(joining) && read_line(joining)) {
        if (LINE_IS(joining, "checkpoint")) {
            pass_line(joining);
        }
        leave_part(joining);
    }
}

/* Opens a part, and reads the first line after its head and its checkpoint. */
static bool begin_entries(struct joining *joining)
{
    backup_hash_begin(&joining->part_hash);
    return open_part(joining, 0) && read_line(joining) && read_on(joining) &&
           (!LINE_IS(joining, "checkpoint") || read_on(joining));
}

/* Reads the lines after the entries, and verifies the part's checksum. */
static void end_entries(struct joining *joining)
{
    char expected[BACKUP_CHECKSUM_LINE_BYTES];
    joining->entries_end[joining->number] = (off_t)joining->part_hash.bytes;
    while (!LINE_IS(joining, "sha256")) {
        if (!read_on(joining)) {
            return;
        }
    }
    backup_hash_line(&joining->part_hash, expected);
    if (slice_is_text(slice_of(joining->text, joining->size), expected) &&
        fgetc(joining->part) == EOF) {
        leave_part(joining);
    } else {
        fail(joining, "it is damaged: its bytes do not have the checksum that its last line has");
    }
}

static void join_entry(struct joining *joining)
{
    if (!(joining->part == NULL ? begin_entries(joining) : read_on(joining))) {
        return;
    }
    if (LINE_IS(joining, "entry")) {
        pass_line(joining);
    } else {
        end_entries(joining);
    }
}

static void join_decision(struct joining *joining)
{
    bool is_open = joining->part != NULL ||
                   open_part(joining, joining->entries_end[joining->number]);
    if (!is_open || !read_line(joining)) {
        return;
    }
    bool is_last = joining->number == joining->parts.count;
    if (LINE_IS(joining, "decision") || (is_last && LINE_IS(joining, "proof"))) {
        pass_line(joining);
        return;
    }
    if ((!LINE_IS(joining, "proof") || read_line(joining)) && LINE_IS(joining, "end") &&
        read_line(joining) && LINE_IS(joining, "sha256")) {
        leave_part(joining);
    } else {
        fail(joining, "it has a kind of line that cannot come there");
    }
}

static void make_end(struct joining *joining)
{
    const struct backup_parts *parts = &joining->parts;
    (void)snprintf(joining->made, sizeof joining->made,
                   "{\"schema\":\"conclave.end.v1\",\"entries\":\"%" PRIu64
                   "\",\"commands\":\"%" PRIu64 "\",\"decisions\":\"%" PRIu64 "\"}\n",
                   parts->entries, parts->commands, parts->decisions);
    pass_on(joining, slice_of_text(joining->made));
    joining->stage++;
}

static void make_checksum(struct joining *joining)
{
    backup_hash_line(&joining->joined_hash, joining->made);
    joining->pending = slice_of_text(joining->made);
    joining->stage++;
}

/* --- The stream --- */

static ssize_t on_read(void *context, char *bytes, size_t capacity)
{
    static void (*const stages[])(struct joining *) = {
        [STAGE_HEAD] = make_head,     [STAGE_CHECKPOINT] = join_checkpoint,
        [STAGE_ENTRIES] = join_entry, [STAGE_DECISIONS] = join_decision,
        [STAGE_END] = make_end,       [STAGE_CHECKSUM] = make_checksum};
    struct joining *joining = context;
    while (joining->pending.size == 0 && joining->stage < STAGE_OVER) {
        stages[joining->stage](joining);
    }
    if (joining->stage == STAGE_FAILED) {
        errno = EIO;
        return -1;
    }
    size_t size = joining->pending.size < capacity ? joining->pending.size : capacity;
    if (size > 0) {
        memcpy(bytes, joining->pending.data, size);
        joining->pending = slice_of(joining->pending.data + size, joining->pending.size - size);
    }
    return (ssize_t)size;
}

static int on_close(void *context)
{
    struct joining *joining = context;
    close_part(joining);
    backup_hash_close(&joining->part_hash);
    backup_hash_close(&joining->joined_hash);
    backup_parts_close(&joining->parts);
    memory_free(joining->text);
    memory_free(joining->entries_end);
    memory_free(joining);
    return 0;
}

static enum conclave_code open_joined(struct backup_source *source, const char *path)
{
    struct joining *joining = memory_allocate_zeroed(1, sizeof *joining);
    codec_error_set(&source->error, "out of memory");
    if (joining == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = backup_parts_open(&joining->parts, path, &source->error);
    if (code == CONCLAVE_OK) {
        joining->entries_end = memory_allocate_zeroed(joining->parts.count + 1, sizeof(off_t));
        joining->text = memory_allocate(BACKUP_LINE_BYTES_MAX); /* only used pages take memory */
    }
    if (joining->entries_end != NULL && joining->text != NULL) {
        source->file = portable_open_stream(
            (struct portable_stream){.context = joining, .read = on_read, .close = on_close});
    }
    if (source->file == NULL) {
        (void)on_close(joining);
        return code == CONCLAVE_OK ? CONCLAVE_NO_MEMORY : code;
    }
    joining->source = source;
    joining->number = joining->parts.count;
    backup_hash_begin(&joining->joined_hash);
    source->size_bytes = joining->parts.size_bytes;
    source->parts = joining->parts.count;
    memcpy(source->sha256, joining->parts.sha256, sizeof source->sha256);
    source->error.text[0] = '\0';
    return CONCLAVE_OK;
}

/* --- Public functions --- */

bool backup_line_check(struct slice line, char problem[BOUNDS_PROBLEM_BYTES])
{
    static const struct bounds_limits limits = {.value_bytes = BACKUP_LINE_VALUE_BYTES,
                                                .items = SIZE_MAX,
                                                .values = BACKUP_LINE_VALUES_MAX};
    struct bounds bounds;
    bounds_init(&bounds, &limits);
    if (bounds_scan_json(&bounds, line)) {
        return true;
    }
    (void)bounds_problem(&bounds, problem);
    return false;
}

enum conclave_code backup_source_open(struct backup_source *source, const char *path)
{
    ASSERT(source != NULL && path != NULL);
    struct stat file;
    *source = (struct backup_source){.failure = CONCLAVE_IO};
    if (backup_is_incremental(path)) {
        return open_joined(source, path);
    }
    source->file = fopen(path, "rbe");
    if (source->file == NULL) {
        enum conclave_code code = errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO;
        codec_error_set(&source->error, "%s", strerror(errno));
        return code;
    }
    source->size_bytes = fstat(fileno(source->file), &file) == 0 ? (uint64_t)file.st_size : 0;
    return CONCLAVE_OK;
}

const char *backup_source_failure(const struct backup_source *source)
{
    return source->error.text[0] != '\0' ? source->error.text : strerror(errno);
}

enum conclave_code backup_source_check(const char *path, uint8_t sha256[BACKUP_SHA256_BYTES],
                                       struct codec_error *error)
{
    if (!backup_is_incremental(path)) {
        return backup_file_check(path, sha256, error);
    }
    struct backup_parts parts;
    enum conclave_code code = backup_parts_open(&parts, path, error);
    for (unsigned number = 1; code == CONCLAVE_OK && number <= parts.count; number++) {
        code = backup_parts_check(&parts, number, error);
    }
    if (code == CONCLAVE_OK && sha256 != NULL &&
        !convert_hex_parse(parts.sha256, sha256, BACKUP_SHA256_BYTES)) {
        codec_error_set(error, "its last part has changed while it was read");
        code = CONCLAVE_NOT_PROVEN;
    }
    backup_parts_close(&parts);
    return code;
}

bool backup_source_pin(const char *path, char pinned[PATH_MAX])
{
    ASSERT(path != NULL && pinned != NULL);
    if (!backup_is_incremental(path)) {
        return realpath(path, pinned) != NULL;
    }
    struct backup_parts parts;
    struct codec_error error;
    char directory[PATH_MAX];
    bool found = backup_parts_open(&parts, path, &error) == CONCLAVE_OK &&
                 realpath(parts.directory, directory) != NULL &&
                 snprintf(pinned, PATH_MAX, "%s/" BACKUP_PART_NAME, directory, parts.count) <
                     PATH_MAX;
    backup_parts_close(&parts);
    return found;
}
