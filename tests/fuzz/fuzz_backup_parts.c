/* Fuzzes the reader of incremental backups, with two parts whose checksums and links are valid.
 *
 * If the parts can be read as one backup, it must end with the checksum of its bytes, which the
 * harness computes with libsodium. It must also have as many entry lines as the parts have.
 *
 * fuzz: -max_len=1500
 */
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "proof/backup/backup_source.h"
#include "fuzz/harness.h"

#define ENTRY     "\n{\"schema\":\"conclave.entry.v1\""
#define HEX_BYTES (2u * crypto_hash_sha256_BYTES + 1u)

static char directory[] = "/tmp/conclave-fuzz-XXXXXX";
static char paths[2][64];
static struct fuzz_file files[2];

static void remove_directory(void)
{
    (void)unlink(paths[0]);
    (void)unlink(paths[1]);
    (void)rmdir(directory);
}

void fuzz_open(void)
{
    ASSERT(sodium_init() >= 0 && mkdtemp(directory) != NULL && atexit(remove_directory) == 0);
    for (unsigned i = 0; i < 2; i++) {
        fuzz_file_open(&files[i]);
        (void)snprintf(paths[i], sizeof paths[i], "%s/00000%u.backup", directory, i + 1);
        ASSERT(symlink(files[i].path, paths[i]) == 0);
    }
}

static size_t count_entries(struct slice text)
{
    size_t count = 0;
    for (size_t i = 0; i + strlen(ENTRY) <= text.size; i++) {
        count += text.data[i] == '\n' && memcmp(text.data + i, ENTRY, strlen(ENTRY)) == 0;
    }
    return count;
}

static void append_checksum(struct buffer *text, char hex[HEX_BYTES])
{
    uint8_t digest[crypto_hash_sha256_BYTES];
    char line[200];
    crypto_hash_sha256(digest, text->data, text->size);
    sodium_bin2hex(hex, HEX_BYTES, digest, sizeof digest);
    (void)snprintf(line, sizeof line,
                   "{\"schema\":\"conclave.sha256.v1\",\"bytes\":\"%zu\",\"sha256\":\"%s\"}\n",
                   text->size, hex);
    buffer_append(text, line, strlen(line));
}

/* Writes a part whose first line is continued by `rest`. `hex` has the checksum of the part before,
 * and gets that of this one. Returns the number of its entry lines. */
static size_t write_part(unsigned number, struct slice rest, char hex[HEX_BYTES])
{
    char head[200];
    struct buffer text;
    buffer_init(&text, SIZE_MAX);
    (void)snprintf(head, sizeof head,
                   "{\"schema\":\"conclave.backup.part.v1\",\"part\":\"%u\",\"previous\":\"%s\"",
                   number, hex);
    buffer_append(&text, head, strlen(head));
    buffer_append(&text, rest.data, rest.size);
    append_checksum(&text, hex);
    ASSERT(text.status == CONCLAVE_OK);
    fuzz_file_write(&files[number - 1], buffer_slice(&text));
    size_t entries = count_entries(buffer_slice(&text));
    buffer_close(&text);
    return entries;
}

static void check_joined(struct slice joined, size_t entries)
{
    char hex[HEX_BYTES];
    struct buffer expected;
    const uint8_t *newline = memrchr(joined.data, '\n', joined.size - 1);
    ASSERT(newline != NULL && count_entries(joined) == entries);
    buffer_init(&expected, SIZE_MAX);
    buffer_append(&expected, joined.data, (size_t)(newline + 1 - joined.data));
    append_checksum(&expected, hex);
    ASSERT(slice_equal(buffer_slice(&expected), joined));
    buffer_close(&expected);
}

/* Input: the rest of the first part, a "|", and the rest of the second one. */
void fuzz_run(struct slice input)
{
    char hex[HEX_BYTES] = "";
    struct backup_source source;
    const uint8_t *bar = input.size == 0 ? NULL : memchr(input.data, '|', input.size);
    size_t entries =
        write_part(1, fuzz_take_bytes(&input, bar == NULL ? 0 : (size_t)(bar - input.data)), hex);
    (void)fuzz_take(&input);
    entries += write_part(2, input, hex);
    if (backup_source_open(&source, paths[1]) != CONCLAVE_OK) {
        ASSERT(source.error.text[0] != '\0');
        return;
    }
    static uint8_t joined[1024 * 1024];
    size_t size = fread(joined, 1, sizeof joined, source.file);
    if (ferror(source.file)) {
        ASSERT(source.error.text[0] != '\0');
    } else if (size < sizeof joined) {
        check_joined(slice_of(joined, size), entries);
    }
    ASSERT(fclose(source.file) == 0);
}

#define LINE(name) "{\"schema\":\"conclave." name ".v1\"}\n"
#define ALL_LINES  LINE("checkpoint") LINE("entry") LINE("decision") LINE("proof") LINE("end")

void fuzz_seeds(void)
{
    fuzz_seed_text("whole", ",\"from\":\"1\",\"to\":\"1\"}\n" ALL_LINES
                            "|,\"from\":\"2\",\"to\":\"2\"}\n" ALL_LINES);
    fuzz_seed_text("empty", ",\"from\":\"1\"}\n" LINE("end") "|,\"from\":\"1\"}\n" LINE("end"));
}
