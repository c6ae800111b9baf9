/* Fills templates with the values of an answer. answer.h has the notation. */
#include <inttypes.h>
#include <string.h>

#include "client/answer/answer.h"
#include "client/answer/path.h"
#include "client/answer/phrase.h"

static void add_plain(struct builder *text, struct answer value)
{
    if (json_is_integer(value.json)) {
        builder_format(text, "%" PRId64, answer_i64(value, ""));
    } else {
        builder_add(text, answer_text(value, ""));
    }
}

static void add_time(struct builder *text, struct answer value)
{
    builder_add(text, scope_time(text->scope, answer_u64(value, "")));
}

static void add_duration(struct builder *text, struct answer value)
{
    builder_add(text, scope_duration(text->scope, answer_u64(value, "")));
}

static void add_number(struct builder *text, struct answer value)
{
    builder_add(text, phrase_number(text->scope, answer_u64(value, "")));
}

static void add_yes(struct builder *text, struct answer value)
{
    (void)value;
    builder_add(text, "yes");
}

static void add_count(struct builder *text, struct answer value)
{
    builder_format(text, "%zu", answer_count(value, ""));
}

static void add_items(struct builder *text, struct answer list, const char *quote)
{
    answer_foreach (item, list, "") {
        builder_add(text, item_index > 0 ? ", " : "");
        builder_add(text, quote);
        add_plain(text, item);
        builder_add(text, quote);
    }
}

static void add_list(struct builder *text, struct answer list)
{
    add_items(text, list, "");
}

static void add_quoted(struct builder *text, struct answer list)
{
    add_items(text, list, "\"");
}

/* The forms in {path:form}. They are not called for a value that is missing, null or false. */
static const struct form {
    const char *name;
    void (*add)(struct builder *text, struct answer value);
} forms[] = {
    {"", add_plain},
    {":time", add_time},         /* 2026-08-01 12:00:00Z */
    {":duration", add_duration}, /* 1d 3h */
    {":number", add_number},     /* 12,345 */
    {":yes", add_yes},           /* for a flag: {late:yes|no} */
    {":count", add_count},       /* the number of items */
    {":list", add_list},         /* a, b */
    {":quoted", add_quoted},     /* "a", "b" */
};

static const struct form *find_form(struct slice name)
{
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        if (slice_is_text(name, forms[i].name)) {
            return &forms[i];
        }
    }
    UNREACHABLE("a template has an unknown form");
}

/* Adds the field that begins at `field`, after its `{`. Returns the rest of the template. */
static const char *add_field(struct builder *text, struct answer answer, const char *field)
{
    size_t start = text->size;
    struct answer value = path_follow(answer, &field);
    size_t form_size = strcspn(field, "|}");
    const struct form *form = find_form(slice_of(field, form_size));
    if (answer_has(value, "")) {
        form->add(text, value);
    }
    const char *otherwise = field + form_size + (field[form_size] == '|');
    const char *end = strchr(otherwise, '}');
    ASSERT(end != NULL);
    if (text->size == start) {
        builder_add_slice(text, slice_of(otherwise, (size_t)(end - otherwise)));
    }
    return end + 1;
}

const char *answer_format(struct answer answer, const char *template)
{
    ASSERT(template != NULL);
    struct builder text = builder_begin(answer.scope);
    size_t group_start = 0;
    bool is_group_complete = true;
    for (const char *at = template; *at != '\0';) {
        size_t start = text.size;
        if (*at == '{') {
            at = add_field(&text, answer, at + 1);
            is_group_complete = is_group_complete && text.size > start;
        } else if (*at == '[') {
            group_start = start;
            is_group_complete = true;
            at++;
        } else if (*at == ']') {
            builder_cut(&text, is_group_complete ? start : group_start);
            at++;
        } else {
            at += *at == '\\';
            ASSERT(*at != '\0');
            size_t size = 1 + strcspn(at + 1, "{[]\\");
            builder_add_slice(&text, slice_of(at, size));
            at += size;
        }
    }
    return text.text;
}
