/* See scope.h. Each item is an allocation of its own, so that sanitizers find a use after the end
 * of the scope. */
#include "client/answer/scope.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

#include "client/answer/builder.h"
#include "client/answer/format.h"
#include "common/base/memory.h"
#include "common/codec/text.h"

#define SHORT_TEXT_BYTES 256u /* texts that fit into this size are formatted only once */

struct scope_block {
    struct scope_block *older;
    void (*release)(void *data); /* frees `data`; NULL: the block owns only its own bytes */
    void *data;
    alignas(max_align_t) char bytes[];
};

void scope_clear(struct scope *scope)
{
    ASSERT(scope != NULL);
    while (scope->newest != NULL) {
        struct scope_block *block = scope->newest;
        scope->newest = block->older;
        if (block->release != NULL) {
            block->release(block->data);
        }
        memory_free(block);
    }
}

void scope_fail(struct scope *scope)
{
    ASSERT(scope != NULL);
    for (; scope != NULL; scope = scope->parent) {
        scope->failed = true;
    }
}

/* Returns a new block with `size_bytes` that are not initialised, or NULL. */
static struct scope_block *add_block(struct scope *scope, size_t size_bytes)
{
    ASSERT(scope != NULL);
    struct scope_block *block =
        size_bytes > SIZE_MAX / 2 ? NULL : memory_allocate(sizeof *block + size_bytes);
    if (block == NULL) {
        scope_fail(scope);
        return NULL;
    }
    block->older = scope->newest;
    block->release = NULL;
    block->data = block->bytes;
    scope->newest = block;
    return block;
}

void *scope_allocate(struct scope *scope, size_t count, size_t item_bytes)
{
    size_t size_bytes;
    if (ckd_mul(&size_bytes, count, item_bytes)) {
        size_bytes = SIZE_MAX;
    }
    struct scope_block *block = add_block(scope, size_bytes);
    return block == NULL ? NULL : memset(block->data, 0, size_bytes);
}

void *scope_own(struct scope *scope, void *data, void (*release)(void *data))
{
    ASSERT(release != NULL);
    if (data == NULL) {
        scope_fail(scope);
        return NULL;
    }
    struct scope_block *block = add_block(scope, 0);
    if (block == NULL) {
        release(data);
        return NULL;
    }
    block->release = release;
    block->data = data;
    return data;
}

static void release_json(void *json)
{
    json_decref(json);
}

json_t *scope_json(struct scope *scope, json_t *json)
{
    return scope_own(scope, json, release_json);
}

static void release_scope(void *scope)
{
    scope_clear(scope);
}

struct scope *scope_child(struct scope *parent)
{
    struct scope *child = scope_allocate(parent, 1, sizeof *child);
    if (child != NULL) {
        child->parent = parent;
        parent->newest->release = release_scope;
    }
    return child;
}

static void release_buffer(void *buffer)
{
    buffer_close(buffer);
}

struct buffer *scope_buffer(struct scope *scope, size_t limit_bytes)
{
    struct buffer *buffer = scope_allocate(scope, 1, sizeof *buffer);
    if (buffer != NULL) {
        buffer_init(buffer, limit_bytes);
        scope->newest->release = release_buffer;
    }
    return buffer;
}

const char *scope_copy(struct scope *scope, struct slice text)
{
    struct scope_block *block = text.size == 0 ? NULL : add_block(scope, text.size + 1);
    if (block == NULL) {
        return "";
    }
    memcpy(block->bytes, text.data, text.size);
    block->bytes[text.size] = '\0';
    return block->bytes;
}

const char *scope_vformat(struct scope *scope, const char *format, va_list arguments)
{
    char short_text[SHORT_TEXT_BYTES];
    va_list copy;
    va_copy(copy, arguments);
    int size = vsnprintf(short_text, sizeof short_text, format, copy);
    va_end(copy);
    if (size < 0) {
        scope_fail(scope);
        return "";
    }
    if ((size_t)size < sizeof short_text) {
        return scope_copy(scope, slice_of(short_text, (size_t)size));
    }
    struct scope_block *block = add_block(scope, (size_t)size + 1);
    if (block == NULL) {
        return "";
    }
    (void)vsnprintf(block->bytes, (size_t)size + 1, format, arguments);
    return block->bytes;
}

const char *scope_format(struct scope *scope, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *text = scope_vformat(scope, format, arguments);
    va_end(arguments);
    return text;
}

const char *scope_number(struct scope *scope, uint64_t number)
{
    return scope_format(scope, "%" PRIu64, number);
}

const char *scope_hex(struct scope *scope, struct slice bytes)
{
    char *text = scope_allocate(scope, bytes.size + 1, 2);
    return text == NULL ? "" : sodium_bin2hex(text, bytes.size * 2 + 1, bytes.data, bytes.size);
}

const char *scope_safe(struct scope *scope, const char *text)
{
    char *safe = scope_own(scope, text_safe_copy(slice_of_text(text), TEXT_ONE_LINE), memory_free);
    return safe == NULL ? "" : safe;
}

const char *scope_time(struct scope *scope, uint64_t time_ms)
{
    char text[FORMAT_TIME_BYTES];
    format_time(time_ms, text);
    return scope_copy(scope, slice_of_text(text));
}

const char *scope_time_exact(struct scope *scope, uint64_t time_ms)
{
    char text[FORMAT_TIME_BYTES];
    format_time_exact(time_ms, text);
    return scope_copy(scope, slice_of_text(text));
}

const char *scope_duration(struct scope *scope, uint64_t duration_ms)
{
    char text[FORMAT_DURATION_BYTES];
    format_duration(duration_ms, text);
    return scope_copy(scope, slice_of_text(text));
}

const char *scope_join_array(struct scope *scope, const char *separator, const char *const *texts)
{
    struct builder joined = builder_begin(scope);
    for (; *texts != NULL; texts++) {
        builder_add_item(&joined, separator, *texts);
    }
    return joined.text;
}
