/* See archive.h. */
#include "commands/proof/belenios/archive.h"

#include <inttypes.h>

#include "commands/proof/belenios/values.h"

#define BLOCK_BYTES 512u

/* A header of the old tar format. belenios-tool writes each header again and compares the bytes, so
 * a tar library, which would add its own fields and an end marker, cannot be used. */
struct header {
    char name[100], mode[8], owner[8], group[8], size[12], time[12], checksum[8], type;
    char unused[355];
};
static_assert(sizeof(struct header) == BLOCK_BYTES, "one block");

/* Fills a field with octal digits and a NUL. */
static void set_octal(char *field, size_t size, uint64_t number)
{
    field[size - 1] = '\0';
    for (size_t i = size - 1; i-- > 0; number >>= 3) {
        field[i] = (char)('0' + (number & 7));
    }
}

static void write_file(struct belenios_archive *archive, const char *name, const char *ending,
                       struct slice text)
{
    static const uint8_t padding[BLOCK_BYTES];
    struct header header = {.mode = "0000644", .owner = "0000000", .group = "0000000", .type = '0'};
    int size = snprintf(header.name, sizeof header.name, "%s%s", name, ending);
    ASSERT(size > 0 && (size_t)size < sizeof header.name);
    set_octal(header.size, sizeof header.size, text.size);
    set_octal(header.time, sizeof header.time, archive->time_seconds);
    memset(header.checksum, ' ', sizeof header.checksum);
    uint64_t sum = 0;
    for (size_t i = 0; i < sizeof header; i++) {
        sum += ((const uint8_t *)&header)[i];
    }
    set_octal(header.checksum, sizeof header.checksum - 1, sum);
    fwrite(&header, 1, sizeof header, archive->file);
    fwrite(text.data, 1, text.size, archive->file);
    fwrite(padding, 1, (BLOCK_BYTES - text.size % BLOCK_BYTES) % BLOCK_BYTES, archive->file);
}

/* Writes a file. Its name is `name`, or if that is NULL, its hash. */
static void write_value(struct belenios_archive *archive, const char *name, const char *ending,
                        json_t *value, char hash[TRANSCRIPT_HEX_BYTES])
{
    json_t *text = belenios_text(value);
    if (text == NULL) {
        archive->failed = true;
        return;
    }
    transcript_hex(transcript_begin(json_string_value(text)), hash);
    write_file(archive, name != NULL ? name : hash, ending, slice_of_text(json_string_value(text)));
    json_decref(text);
}

void belenios_archive_begin(struct belenios_archive *archive, FILE *file, uint64_t time_seconds)
{
    *archive = (struct belenios_archive){.file = file, .time_seconds = time_seconds};
    char unused[TRANSCRIPT_HEX_BYTES];
    write_value(
        archive, "BELENIOS", "",
        json_pack("{s:i, s:o}", "version", 1, "timestamp", json_sprintf("%" PRIu64, time_seconds)),
        unused);
}

json_t *belenios_archive_data(struct belenios_archive *archive, json_t *value)
{
    char hash[TRANSCRIPT_HEX_BYTES] = "";
    write_value(archive, NULL, ".data.json", value, hash);
    json_t *text = json_string(hash);
    archive->failed |= text == NULL;
    return text;
}

static void write_event(struct belenios_archive *archive, const char *type, json_t *payload_hash)
{
    json_t *event = json_pack("{s:s*, s:I, s:s, s:o*}", "parent",
                              archive->height > 0 ? archive->parent : NULL, "height",
                              archive->height, "type", type, "payload", payload_hash);
    archive->height++;
    write_value(archive, NULL, ".event.json", event, archive->parent);
}

void belenios_archive_event(struct belenios_archive *archive, const char *type, json_t *payload)
{
    write_event(archive, type, belenios_archive_data(archive, payload));
}

void belenios_archive_step(struct belenios_archive *archive, const char *type, uint32_t seat,
                           json_t *payload)
{
    json_t *hash = belenios_archive_data(archive, payload);
    belenios_archive_event(archive, type,
                           json_pack("{s:i, s:o}", "owner", (int)seat + 1, "payload", hash));
}

void belenios_archive_mark(struct belenios_archive *archive, const char *type)
{
    write_event(archive, type, NULL);
}
