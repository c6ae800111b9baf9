/* Builds a text of any length from parts. A scope owns the text, so there is nothing to free.
 *
 *     struct builder names = builder_begin(scope);
 *     answer_foreach (member, roll, "items") {
 *         builder_add_item(&names, ", ", answer_text(member, "name"));
 *     }
 *     return names.text;
 */
#ifndef ANSWER_BUILDER_H
#define ANSWER_BUILDER_H

#include "client/answer/scope.h"

struct builder {
    struct scope *scope;
    const char *text; /* the text so far; never NULL */
    size_t size;      /* in bytes, without the final NUL */
    char *memory;     /* the buffer that holds `text`; NULL while the text is "" */
    size_t capacity;
};

struct builder builder_begin(struct scope *scope);

void builder_add(struct builder *builder, const char *text);
void builder_add_slice(struct builder *builder, struct slice text);
void builder_format(struct builder *builder, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void builder_vformat(struct builder *builder, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

/* Adds an item of a list, after the separator unless it is the first. Skips an item that is "". */
void builder_add_item(struct builder *builder, const char *separator, const char *item);

/* Removes the text after the first `size` bytes. */
void builder_cut(struct builder *builder, size_t size);

#endif
