/* See builder.h. */
#include "client/answer/builder.h"

#include <string.h>

#define FIRST_CAPACITY_BYTES 96u

struct builder builder_begin(struct scope *scope)
{
    ASSERT(scope != NULL);
    return (struct builder){.scope = scope, .text = ""};
}

/* Reserves space for `size` more bytes and a NUL. The old buffer stays allocated in the scope. This
 * at most doubles the memory used, and lets a caller append a part of the builder's own text. */
static bool reserve(struct builder *builder, size_t size)
{
    if (builder->memory != NULL && size < builder->capacity - builder->size) {
        return true;
    }
    size_t capacity = FIRST_CAPACITY_BYTES + 2 * builder->size + size;
    char *memory = scope_allocate(builder->scope, capacity, 1);
    if (memory == NULL) {
        return false;
    }
    memcpy(memory, builder->text, builder->size);
    builder->text = builder->memory = memory;
    builder->capacity = capacity;
    return true;
}

void builder_add_slice(struct builder *builder, struct slice text)
{
    if (text.size > 0 && reserve(builder, text.size)) {
        memcpy(builder->memory + builder->size, text.data, text.size);
        builder->size += text.size;
        builder->memory[builder->size] = '\0';
    }
}

void builder_add(struct builder *builder, const char *text)
{
    builder_add_slice(builder, slice_of_text(text));
}

void builder_vformat(struct builder *builder, const char *format, va_list arguments)
{
    struct scope part = {.parent = builder->scope};
    builder_add(builder, scope_vformat(&part, format, arguments));
    scope_clear(&part);
}

void builder_format(struct builder *builder, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    builder_vformat(builder, format, arguments);
    va_end(arguments);
}

void builder_add_item(struct builder *builder, const char *separator, const char *item)
{
    if (item[0] != '\0') {
        builder_add(builder, builder->size > 0 ? separator : "");
        builder_add(builder, item);
    }
}

void builder_cut(struct builder *builder, size_t size)
{
    ASSERT(size <= builder->size);
    builder->size = size;
    if (builder->memory != NULL) {
        builder->memory[size] = '\0';
    }
}
