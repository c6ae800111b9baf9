/* Owns the answers, texts and memory of one piece of work, so that its code frees nothing.
 *
 * A command, a tool call, an HTTP request and a page of a list each have a scope. Its owner clears
 * it at the end, which releases all its contents. A loop without a fixed end uses a child scope,
 * and clears it in each round, so that memory does not grow.
 *
 * If memory runs out, texts are "" and `failed` is set, also in all parents. The owner checks it
 * once. A scope of zeros is valid and empty. One thread uses a scope at a time. */
#ifndef ANSWER_SCOPE_H
#define ANSWER_SCOPE_H

#include <jansson.h>
#include <stdarg.h>

#include "common/base/buffer.h"

struct scope_block;

struct scope {
    struct scope_block *newest;
    struct scope *parent; /* the scope that is also marked `failed` if this one is; NULL: none */
    bool failed;          /* memory ran out; scope_clear does not reset it */
};

/* Releases the contents, the newest first. The scope can be used again. */
void scope_clear(struct scope *scope);

/* Sets `failed`, for memory that the caller could not allocate itself. */
void scope_fail(struct scope *scope);

/* Returns a scope that can be cleared earlier, and is otherwise cleared with `parent`. Returns NULL
 * if memory runs out. A function with a single return can instead use a local variable,
 * `struct scope round = {.parent = scope}`, and clear it. */
struct scope *scope_child(struct scope *parent) MUST_USE;

/* Returns zeroed memory for `count` items, or NULL if memory runs out. */
void *scope_allocate(struct scope *scope, size_t count, size_t item_bytes) MUST_USE;

/* Calls `release(data)` when the scope is cleared. Returns `data`. If `data` is NULL or memory runs
 * out, releases it at once, sets `failed` and returns NULL. */
void *scope_own(struct scope *scope, void *data, void (*release)(void *data));

/* Makes the scope the owner of a new JSON value. Fails as scope_own does. */
json_t *scope_json(struct scope *scope, json_t *json);

/* Returns an empty buffer that the scope closes, or NULL if memory runs out. */
struct buffer *scope_buffer(struct scope *scope, size_t limit_bytes) MUST_USE;

/* --- Texts. They are never NULL, and never cut. --- */

const char *scope_format(struct scope *scope, const char *format, ...) MUST_USE
    __attribute__((format(printf, 2, 3)));
const char *scope_vformat(struct scope *scope, const char *format, va_list arguments) MUST_USE
    __attribute__((format(printf, 2, 0)));
const char *scope_copy(struct scope *scope, struct slice text) MUST_USE;
const char *scope_number(struct scope *scope, uint64_t number) MUST_USE;
const char *scope_hex(struct scope *scope, struct slice bytes) MUST_USE;

/* Returns a text as one line that is safe to print on a terminal (text_safe). */
const char *scope_safe(struct scope *scope, const char *text) MUST_USE;

/* Return the texts of format_time, format_time_exact and format_duration. */
const char *scope_time(struct scope *scope, uint64_t time_ms) MUST_USE;
const char *scope_time_exact(struct scope *scope, uint64_t time_ms) MUST_USE;
const char *scope_duration(struct scope *scope, uint64_t duration_ms) MUST_USE;

/* Joins the texts that are not "". */
#define scope_join(scope_, separator_, ...) \
    scope_join_array(scope_, separator_, (const char *const[]){__VA_ARGS__, NULL})
const char *scope_join_array(struct scope *scope, const char *separator, const char *const *texts)
    MUST_USE;

#endif
