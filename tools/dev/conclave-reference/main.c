/* conclave-reference: compares the generated parts of the documentation and the clients with
 * the current sources, or rewrites them (--update). tools/dev/reference builds and runs it.
 *
 * A generated block stands between two comments of its file, `NAME: written by tools/dev/reference`
 * and `NAME: end`. Exit status: 0 if all are up to date, 1 if not, 2 for wrong use and for a file
 * that cannot be read or written. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/buffer.h"
#include "common/base/whole_file.h"
#include "reference.h"

#define PATH_BYTES 4096u
#define MARK_BYTES 128u
#define FILE_BYTES (8u * 1024u * 1024u)

struct block {
    const char *path;
    void (*print)(FILE *file, const char *name);
    const char *name;
    bool is_file; /* the block is the whole file */
};

static const struct block blocks[] = {
    {"docs/reference/PROTOCOL.md", protocol_print, "commands", false},
    {"docs/reference/PROTOCOL.md", protocol_print, "methods", false},
    {"docs/reference/PROTOCOL.md", protocol_print, "shapes", false},
    {"docs/reference/PROTOCOL.md", protocol_print, "events", false},
    {"docs/reference/PROTOCOL.md", protocol_print, "roles", false},
    {"docs/reference/HTTP.md", http_print, "routes", false},
    {"tools/clients/typescript/src/answers.ts", types_print, "types", true},
    {"tools/conclave-web/pages/lib/templates.json", templates_print, "templates", true},
    {"tools/clients/python/src/conclave/answers.py", python_print, "types", true},
    {"docs/guides/AGENTS.md", agents_print, "tools", false},
    {"docs/guides/AGENTS.md", agents_print, "prompts", false},
};

/* Reads a file as text that ends with a NUL byte. */
static bool read_file(const char *path, struct buffer *text)
{
    FILE *file = fopen(path, "rbe");
    if (file == NULL) {
        return false;
    }
    char piece[16384];
    size_t got;
    while ((got = fread(piece, 1, sizeof piece, file)) > 0) {
        buffer_append(text, piece, got);
    }
    bool whole = ferror(file) == 0 && text->status == CONCLAVE_OK;
    (void)fclose(file);
    buffer_append(text, "", 1);
    return whole && text->status == CONCLAVE_OK;
}

/* Sets `begin` and `end` to the text between the block's two marker comments. */
static bool find_block(const struct block *block, const char *text, const char **begin,
                       const char **end)
{
    char mark[MARK_BYTES];
    if (block->is_file) {
        *begin = text;
        *end = text + strlen(text);
        return true;
    }
    (void)snprintf(mark, sizeof mark, " %s: written by tools/dev/reference", block->name);
    const char *first = strstr(text, mark);
    first = first == NULL ? NULL : strchr(first, '\n');
    (void)snprintf(mark, sizeof mark, " %s: end", block->name);
    const char *last = first == NULL ? NULL : strstr(first, mark);
    if (last == NULL) {
        return false;
    }
    while (*last != '\n') {
        last--;
    }
    *begin = first + 1;
    *end = last < first + 1 ? first + 1 : last + 1;
    return true;
}

/* Compares the block with `printed`. With `update`, replaces a block that differs. Returns the exit
 * status. */
static int settle(const struct block *block, const char *path, const char *text,
                  const char *printed, bool update)
{
    const char *begin;
    const char *end;
    if (!find_block(block, text, &begin, &end)) {
        (void)fprintf(stderr, "%s: there is no block \"%s: written by tools/dev/reference\"\n",
                      block->path, block->name);
        return 2;
    }
    size_t size = (size_t)(end - begin);
    if (strlen(printed) == size && memcmp(begin, printed, size) == 0) {
        return 0;
    }
    if (!update) {
        (void)fprintf(stderr, "%s: %s is out of date: run tools/dev/reference --update\n",
                      block->path, block->is_file ? "the file" : block->name);
        return 1;
    }
    struct buffer changed;
    buffer_init(&changed, FILE_BYTES);
    buffer_append(&changed, text, (size_t)(begin - text));
    buffer_append(&changed, printed, strlen(printed));
    buffer_append(&changed, end, strlen(end));
    bool written = changed.status == CONCLAVE_OK &&
                   whole_file_write(path, buffer_slice(&changed), 0644, WHOLE_FILE_REPLACE);
    buffer_close(&changed);
    (void)fprintf(written ? stdout : stderr, "%s: %s%s%s\n", block->path,
                  written ? "updated" : "cannot be written", written ? " " : ": ",
                  !written         ? strerror(errno)
                  : block->is_file ? "whole"
                                   : block->name);
    return written ? 0 : 2;
}

static int run_block(const struct block *block, const char *root, bool update)
{
    char path[PATH_BYTES];
    char *printed = NULL;
    size_t size = 0;
    int status = 2;
    struct buffer text;
    buffer_init(&text, FILE_BYTES);
    (void)snprintf(path, sizeof path, "%s/%s", root, block->path);
    FILE *memory = open_memstream(&printed, &size);
    if (memory == NULL) {
        (void)fprintf(stderr, "conclave-reference: out of memory\n");
        return 2;
    }
    block->print(memory, block->name);
    if (fclose(memory) != 0 || !read_file(path, &text)) {
        (void)fprintf(stderr, "%s: cannot be read: %s\n", path, strerror(errno));
    } else {
        status = settle(block, path, (const char *)text.data, printed, update);
    }
    free(printed);
    buffer_close(&text);
    return status;
}

int main(int argc, char **argv)
{
    bool update = argc == 3 && strcmp(argv[1], "--update") == 0;
    if (argc != 2 && !update) {
        (void)fprintf(stderr, "usage: conclave-reference [--update] REPOSITORY\n");
        return 2;
    }
    int worst = 0;
    for (size_t i = 0; i < sizeof blocks / sizeof blocks[0]; i++) {
        int status = run_block(&blocks[i], argv[argc - 1], update);
        worst = status > worst ? status : worst;
    }
    return worst;
}
