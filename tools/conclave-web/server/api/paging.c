/* See paging.h. */
#include "server/api/paging.h"

#include <event2/http.h>
#include <inttypes.h>
#include <stdlib.h>

#include "common/json/convert.h"

/* The field of the last item that becomes the parameter `after` of the next page. Methods that are
 * not in this table use `id`. */
static const struct {
    const char *method, *cursor;
} cursors[] = {
    {"ballot.list", "member"},     {"comment.list", "comment"},  {"comment.threads", "on"},
    {"decision.overdue", "place"}, {"delegation.list", "place"}, {"poll.roll", "member"},
    {"task.history", "change"},    {"task.list", "place"},       {"poll.box", "member"},
    {"trustee.work", "poll"},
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

/* Returns the parameters that lead to the next page, such as "after=lunch", or "" if the present
 * page is the last one. */
static const char *next_parameters(const struct schema_query *query, const char *target,
                                   struct answer page)
{
    if (!answer_has(page, "more")) {
        return "";
    }
    if (json_is_array(answer_at(page, "next").json)) { /* event.list: [index, position] */
        return answer_format(page, "from={next.0}&position={next.1}");
    }
    if (has_field(query, "from")) { /* the items have consecutive numbers */
        return scope_format(page.scope, "from=%" PRIu64,
                            number_in(target, "from=") + answer_count(page, "items"));
    }
    const char *after =
        json_string_value(convert_next_page(page.json, cursor_of(query->rule.name)));
    const char *encoded =
        after == NULL ? NULL : scope_own(page.scope, evhttp_uriencode(after, -1, 0), free);
    return encoded == NULL ? "" : scope_format(page.scope, "after=%s", encoded);
}

/* Returns whether a parameter determines where the present page begins. `since` does so only in
 * event.list, which also has `position`. */
static bool is_place(const struct schema_query *query, struct slice name)
{
    return slice_is_text(name, "after") || slice_is_text(name, "from") ||
           slice_is_text(name, "position") ||
           (slice_is_text(name, "since") && has_field(query, "position"));
}

const char *paging_link(const struct schema_query *query, const char *target, struct answer page)
{
    const char *next = next_parameters(query, target, page);
    if (next[0] == '\0') {
        return "";
    }
    struct builder link = builder_begin(page.scope);
    size_t path_size = strcspn(target, "?");
    builder_format(&link, "<%.*s?%s", (int)path_size, target, next);
    for (const char *parameter = target + path_size; *parameter != '\0';) {
        parameter++; /* skip the question mark or ampersand */
        size_t size = strcspn(parameter, "&");
        if (size > 0 && !is_place(query, slice_of(parameter, strcspn(parameter, "=&")))) {
            builder_add(&link, "&");
            builder_add_slice(&link, slice_of(parameter, size));
        }
        parameter += size;
    }
    builder_add(&link, ">; rel=\"next\"");
    return link.size < PAGING_LINK_BYTES ? link.text : ""; /* no list has such long parameters */
}
