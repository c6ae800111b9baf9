/* See paging.h. */
#include "server/api/paging.h"

#include <event2/http.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/json/convert.h"

/* The field of the last item that becomes the parameter `after` of the next page. Methods that are
 * not in this table use `id`. */
static const struct {
    const char *method, *cursor;
} cursors[] = {
    {"ballot.list", "member"},     {"comment.list", "comment"},  {"comment.threads", "on"},
    {"decision.overdue", "place"}, {"delegation.list", "place"}, {"poll.roll", "member"},
    {"task.history", "change"},    {"task.list", "place"},
};

static const char *cursor_of(const char *method)
{
    for (size_t i = 0; i < sizeof cursors / sizeof cursors[0]; i++) {
        if (strcmp(cursors[i].method, method) == 0) {
            return cursors[i].cursor;
        }
    }
    return "id";
}

static bool has_field(const struct schema_query *query, const char *name)
{
    const struct schema_field *field = query->fields();
    while (field->name != NULL && strcmp(field->name, name) != 0) {
        field++;
    }
    return field->name != NULL;
}

/* Returns the number in a parameter of the target, or 0. */
static uint64_t number_in(const char *target, const char *name)
{
    const char *at = strstr(target, name);
    return at == NULL ? 0 : strtoull(at + strlen(name), NULL, 10);
}

/* Writes the parameters that lead to the next page, such as "after=lunch". Returns false if the
 * present page is the last one. */
static bool next_parameters(const struct schema_query *query, const char *target,
                            const json_t *page, char *text, size_t size)
{
    const json_t *items = json_object_get(page, "items");
    const json_t *next = json_object_get(page, "next");
    if (!convert_bool(page, "more")) {
        return false;
    }
    if (json_is_array(next)) { /* event.list: [index, position] */
        (void)snprintf(text, size, "from=%" PRIu64 "&position=%" PRIu64, convert_item_u64(next, 0),
                       convert_item_u64(next, 1));
        return true;
    }
    if (has_field(query, "from")) { /* the items have consecutive numbers */
        (void)snprintf(text, size, "from=%" PRIu64,
                       number_in(target, "from=") + json_array_size(items));
        return true;
    }
    const char *after = json_string_value(convert_next_page(page, cursor_of(query->rule.name)));
    char *encoded = after == NULL ? NULL : evhttp_uriencode(after, -1, 0);
    (void)snprintf(text, size, "after=%s", encoded == NULL ? "" : encoded);
    free(encoded);
    return after != NULL;
}

/* Returns whether a parameter determines where the present page begins. `since` does so only in
 * event.list, which also has `position`. */
static bool is_place(const struct schema_query *query, struct slice name)
{
    return slice_is_text(name, "after") || slice_is_text(name, "from") ||
           slice_is_text(name, "position") ||
           (slice_is_text(name, "since") && has_field(query, "position"));
}

void paging_link(const struct schema_query *query, const char *target, const json_t *page,
                 char link[PAGING_LINK_BYTES])
{
    char next[PAGING_LINK_BYTES / 2];
    size_t path_size = strcspn(target, "?");
    const char *parameter = target + path_size;
    link[0] = '\0';
    if (!next_parameters(query, target, page, next, sizeof next)) {
        return;
    }
    int used = snprintf(link, PAGING_LINK_BYTES, "<%.*s?%s", (int)path_size, target, next);
    while (*parameter != '\0' && used < (int)PAGING_LINK_BYTES) {
        parameter++; /* skip the question mark or ampersand */
        size_t size = strcspn(parameter, "&");
        if (size > 0 && !is_place(query, slice_of(parameter, strcspn(parameter, "=&")))) {
            used += snprintf(link + used, PAGING_LINK_BYTES - (size_t)used, "&%.*s", (int)size,
                             parameter);
        }
        parameter += size;
    }
    if (used < (int)PAGING_LINK_BYTES) {
        used += snprintf(link + used, PAGING_LINK_BYTES - (size_t)used, ">; rel=\"next\"");
    }
    if (used >= (int)PAGING_LINK_BYTES) {
        link[0] = '\0'; /* no link, because no list has such long parameters */
    }
}
