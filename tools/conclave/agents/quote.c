/* See quote.h. */
#include "agents/quote.h"

#include <string.h>
#include <time.h>

#include "agents/arguments.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/codec/text.h"
#include "common/json/convert.h"

#define PRECISE_MAX (1ull << 53u) /* JSON parsers may round larger numbers */

/* The characters of ids, enum values, and paths such as "decision/lunch/pizza". */
static const char word_letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                   "._-:+/";

/* Fields of replies to commands (src/common/schema): those with ids or enum values, and with
 * numbers. */
static const char reply_words[] = "code request author step state";
static const char reply_numbers[] = "index position ballot answered comment version revision task "
                                    "approvals needed objections allowed";

/* --- Values --- */

/* Returns whether a string has only the characters of ids. It has no spaces then, so it cannot be a
 * sentence with an instruction. */
static bool is_word(const char *text)
{
    return text[strspn(text, word_letters)] == '\0';
}

const char *quote_word(const json_t *from, const char *name)
{
    const char *text = convert_text(from, name);
    return is_word(text) ? text : "?";
}

const char *quote_choice(const json_t *from, const char *name, char text[OPTION_ANSWER_BYTES])
{
    struct scope scope = {0};
    (void)snprintf(text, OPTION_ANSWER_BYTES, "%s",
                   option_answer_text(answer_field(answer_borrow(&scope, from), name)));
    scope_clear(&scope);
    /* Ids are separated by commas and `=`. There are no spaces, so this cannot be a sentence. */
    for (const char *at = text; *at != '\0'; at++) {
        if (strchr(word_letters, *at) == NULL && *at != ',' && *at != '=') {
            return "?";
        }
    }
    return text;
}

json_t *quote_slice(struct slice text, const char *by)
{
    char *safe = text_safe_copy(text, TEXT_LINES);
    json_t *quote = json_pack("{s:s, s:s}", "quote", safe == NULL ? "" : safe, "by",
                              by[0] != '\0' && is_word(by) ? by : QUOTE_SOMEBODY);
    memory_free(safe);
    return quote;
}

json_t *quote_text(const char *text, const char *by)
{
    return quote_slice(slice_of_text(text), by);
}

static json_t *word_value(const json_t *value)
{
    const char *text = json_string_value(value);
    if (json_is_boolean(value) || json_is_integer(value)) {
        return json_incref((json_t *)(uintptr_t)value);
    }
    if (json_is_array(value) && json_array_size(value) > 0) {
        json_t *list = json_array();
        for (size_t i = 0; i < json_array_size(value); i++) {
            json_t *item = word_value(json_array_get(value, i));
            if (item != NULL) {
                (void)json_array_append_new(list, item);
            }
        }
        return list;
    }
    if (text == NULL || text[0] == '\0') {
        return NULL;
    }
    return is_word(text) ? json_string(text) : quote_text(text, QUOTE_SOMEBODY);
}

static json_t *number_value(const json_t *value)
{
    uint64_t number;
    const char *text = json_string_value(value);
    if (text == NULL || !decimal_parse_u64(text, &number)) {
        return word_value(value);
    }
    return number < PRECISE_MAX ? json_integer((json_int_t)number) : json_string(text);
}

static json_t *time_value(const json_t *value)
{
    char text[32];
    uint64_t time_ms = (uint64_t)json_integer_value(value);
    struct tm parts;
    if (json_is_string(value) && !decimal_parse_u64(json_string_value(value), &time_ms)) {
        return NULL;
    }
    if (time_ms == 0) {
        return NULL;
    }
    time_t seconds = (time_t)(time_ms / 1000u);
    return gmtime_r(&seconds, &parts) != NULL &&
                   strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts) > 0
               ? json_string(text)
               : NULL;
}

/* --- Fields --- */

/* Converts the fields of `from` that `names` lists, and adds them to `to`. Leaves out fields for
 * which `convert` returns NULL. */
static void copy_fields(json_t *to, const json_t *from, const char *names,
                        json_t *(*convert)(const json_t *value))
{
    char name[64];
    for (const char *at = names; *at != '\0'; at += strspn(at, " ")) {
        size_t size = strcspn(at, " ");
        ASSERT(size > 0 && size < sizeof name);
        memcpy(name, at, size);
        name[size] = '\0';
        json_t *value = convert(json_object_get(from, name));
        if (value != NULL) {
            (void)json_object_set_new(to, name, value);
        }
        at += size;
    }
}

void quote_words(json_t *to, const json_t *from, const char *names)
{
    copy_fields(to, from, names, word_value);
}

void quote_numbers(json_t *to, const json_t *from, const char *names)
{
    copy_fields(to, from, names, number_value);
}

void quote_times(json_t *to, const json_t *from, const char *names)
{
    copy_fields(to, from, names, time_value);
}

void quote_texts(json_t *to, const json_t *from, const char *names, const char *by)
{
    const char *name;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)from, name, value)
    {
        if (json_string_length(value) > 0 && arguments_has(names, name)) {
            (void)json_object_set_new(to, name, quote_text(json_string_value(value), by));
        }
    }
}

/* --- Replies to commands --- */

/* Finds the first text of a member in `message`, and sets `size` to its length. All strings in
 * `details` that cannot be ids are texts of members. Returns NULL if the message has none. */
static const char *find_text(const char *message, const json_t *details, size_t *size)
{
    const char *first = NULL;
    const char *name;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)details, name, value)
    {
        const char *text = json_string_value(value);
        const char *at = text == NULL || is_word(text) ? NULL : strstr(message, text);
        if (at != NULL && (first == NULL || at < first)) {
            first = at;
            *size = strlen(text);
        }
    }
    return first;
}

void quote_message(const char *message, const json_t *details, char text[QUOTE_MESSAGE_BYTES])
{
    size_t used = 0;
    size_t size;
    const char *at;
    text[0] = '\0';
    while (used < QUOTE_MESSAGE_BYTES && (at = find_text(message, details, &size)) != NULL) {
        json_t *quote = quote_slice(slice_of(at, size), QUOTE_SOMEBODY);
        char *json = json_dumps(quote, JSON_COMPACT);
        bool in_quotes = at > message && at[-1] == '"' && at[size] == '"';
        used += (size_t)snprintf(text + used, QUOTE_MESSAGE_BYTES - used, "%.*s%s",
                                 (int)(at - message) - in_quotes, message,
                                 json == NULL ? "" : json);
        free(json);
        json_decref(quote);
        message = at + size + in_quotes;
    }
    if (used < QUOTE_MESSAGE_BYTES) {
        (void)snprintf(text + used, QUOTE_MESSAGE_BYTES - used, "%s", message);
    }
}

json_t *quote_answer(const json_t *answer, const char *by)
{
    json_t *copy = json_object();
    const char *name;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)answer, name, value)
    {
        if (json_is_object(value)) {
            (void)json_object_set_new(copy, name, quote_answer(value, by));
        } else if (arguments_has(reply_words, name)) {
            quote_words(copy, answer, name);
        } else if (arguments_has(reply_numbers, name)) {
            quote_numbers(copy, answer, name);
        } else if (json_is_string(value)) {
            quote_texts(copy, answer, name, by);
        }
    }
    return copy;
}
