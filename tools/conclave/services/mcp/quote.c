/* See quote.h. */
#include "services/mcp/quote.h"

#include <string.h>
#include <time.h>

#include "services/mcp/arguments.h"
#include "client/words/words.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/codec/text.h"
#include "shared/ballots/option_answer.h"

#define PRECISE_MAX (1ull << 53u) /* JSON parsers may round larger numbers */

/* The characters of ids, enum values, and paths such as "decision/lunch/pizza". */
static const char word_letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                   "._-:+/";

/* Fields of replies to commands (src/common/schema): those with ids or enum values, with
 * numbers, and with times. */
static const char reply_words[] = "code request author step state";
static const char reply_numbers[] = "index position ballot answered comment version revision task "
                                    "approvals needed objections allowed roll weight";
static const char reply_times[] = "at closes_at";

/* --- Values --- */

/* Returns whether a string has only the characters of ids. It has no spaces then, so it cannot be a
 * sentence with an instruction. */
static bool is_word(const char *text)
{
    return text[strspn(text, word_letters)] == '\0';
}

const char *quote_word(struct answer from, const char *name)
{
    const char *text = answer_text(from, name);
    return is_word(text) ? text : "?";
}

const char *quote_choice(struct answer from, const char *name)
{
    const char *text = option_answer_text(answer_field(from, name));
    /* Ids are separated by commas and `=`. There are no spaces, so this cannot be a sentence. */
    for (const char *at = text; *at != '\0'; at++) {
        if (strchr(word_letters, *at) == NULL && *at != ',' && *at != '=') {
            return "?";
        }
    }
    return text;
}

json_t *quote_choices(struct answer answers)
{
    json_t *choices = json_object();
    answer_foreach (answer, answers, "") {
        (void)json_object_set_new(choices, quote_word(answer, "q"),
                                  json_string(quote_choice(answer, "a")));
    }
    return choices;
}

json_t *quote_integer(struct answer from, const char *path)
{
    return json_integer((json_int_t)answer_u64(from, path));
}

json_t *quote_slice(struct scope *scope, struct slice text, const char *by)
{
    const char *safe = scope_own(scope, text_safe_copy(text, TEXT_LINES), memory_free);
    return json_pack(
        "{s:s, s:s}", "quote", safe == NULL ? "" : safe, "by",
        (by[0] != '\0' && is_word(by)) || strcmp(by, QUOTE_CLUSTER) == 0 ? by : QUOTE_SOMEBODY);
}

json_t *quote_text(struct scope *scope, const char *text, const char *by)
{
    return quote_slice(scope, slice_of_text(text), by);
}

static json_t *word_value(struct answer value)
{
    const char *text = answer_text(value, "");
    if (json_is_boolean(value.json) || json_is_integer(value.json)) {
        return json_incref(value.json);
    }
    if (json_array_size(value.json) > 0) {
        json_t *list = json_array();
        answer_foreach (item, value, "") {
            (void)json_array_append_new(list, word_value(item)); /* a NULL value is not appended */
        }
        return list;
    }
    if (text[0] == '\0') {
        return NULL;
    }
    return is_word(text) ? json_string(text) : quote_text(value.scope, text, QUOTE_SOMEBODY);
}

static json_t *number_value(struct answer value)
{
    uint64_t number;
    const char *text = answer_text(value, "");
    if (!decimal_parse_u64(text, &number)) {
        return word_value(value);
    }
    return number < PRECISE_MAX ? json_integer((json_int_t)number) : json_string(text);
}

static json_t *time_value(struct answer value)
{
    char text[32];
    uint64_t time_ms = answer_u64(value, "");
    struct tm parts;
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
static void copy_fields(json_t *to, struct answer from, const char *names,
                        json_t *(*convert)(struct answer value))
{
    struct scope scope = {.parent = from.scope};
    for (const char *at = names; *at != '\0'; at += strspn(at, " ")) {
        size_t size = strcspn(at, " ");
        json_t *value = convert(answer_borrow(&scope, json_object_getn(from.json, at, size)));
        if (value != NULL) {
            (void)json_object_setn_new(to, at, size, value);
        }
        at += size;
    }
    scope_clear(&scope);
}

void quote_words(json_t *to, struct answer from, const char *names)
{
    copy_fields(to, from, names, word_value);
}

void quote_numbers(json_t *to, struct answer from, const char *names)
{
    copy_fields(to, from, names, number_value);
}

void quote_times(json_t *to, struct answer from, const char *names)
{
    copy_fields(to, from, names, time_value);
}

void quote_texts(json_t *to, struct answer from, const char *names, const char *by)
{
    const char *name;
    json_t *value;
    json_object_foreach(from.json, name, value)
    {
        if (json_string_length(value) > 0 && arguments_has(names, name)) {
            (void)json_object_set_new(to, name,
                                      quote_text(from.scope, json_string_value(value), by));
        }
    }
}

/* --- Sentences --- */

/* Returns the size of the quotation that begins `text`. One that was cut reaches to the end. */
static size_t quotation_size(const char *text)
{
    size_t size = 0;
    while (text[size] != '\0' && strncmp(text + size, "”", strlen("”")) != 0) {
        size += text[size] == '\\' && text[size + 1] != '\0' ? 2 : 1;
    }
    return size + strnlen(text + size, strlen("”"));
}

json_t *quote_pieces(struct scope *scope, const char *sentences)
{
    json_t *pieces = json_array();
    /* If a translation has other quotation marks, members' texts cannot be told apart. */
    bool is_marked = strcmp(words_say(scope, "text.title", "title", "x"), "“x”") == 0;
    for (const char *at = sentences; *at != '\0';) {
        const char *opening = strstr(at, "“");
        size_t size = opening == NULL ? strlen(at)
                      : opening == at ? quotation_size(at)
                                      : (size_t)(opening - at);
        (void)json_array_append_new(
            pieces, quote_slice(scope, slice_of(at, size),
                                is_marked && opening != at ? QUOTE_CLUSTER : QUOTE_SOMEBODY));
        at += size;
    }
    return pieces;
}

json_t *quote_cluster(struct scope *scope, const char *sentences)
{
    struct builder text = builder_begin(scope);
    answer_foreach (piece, answer_own(scope, quote_pieces(scope, sentences)), "") {
        builder_add(&text, answer_is(piece, "by", QUOTE_CLUSTER) ? answer_text(piece, "quote")
                                                                 : quote_dump(piece, 0));
    }
    return json_pack("{s:s, s:s}", "quote", text.text, "by", QUOTE_CLUSTER);
}

/* --- Replies to commands --- */

/* Finds the first text of a member in `message`, and sets `size` to its length. All strings in
 * `details` that cannot be ids are texts of members. Returns NULL if the message has none. */
static const char *find_text(const char *message, struct answer details, size_t *size)
{
    const char *first = NULL;
    const char *name;
    json_t *value;
    json_object_foreach(details.json, name, value)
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

const char *quote_message(const char *message, struct answer details)
{
    struct builder text = builder_begin(details.scope);
    size_t size;
    const char *at;
    while (text.size < QUOTE_MESSAGE_BYTES && (at = find_text(message, details, &size)) != NULL) {
        json_t *quote = quote_slice(details.scope, slice_of(at, size), QUOTE_SOMEBODY);
        bool in_quotes = at > message && at[-1] == '"' && at[size] == '"';
        builder_add_slice(&text, slice_of(message, (size_t)(at - message) - in_quotes));
        builder_add(&text, quote_dump(answer_own(details.scope, quote), 0));
        message = at + size + in_quotes;
    }
    builder_add(&text, message);
    builder_cut(&text, text.size < QUOTE_MESSAGE_BYTES ? text.size : QUOTE_MESSAGE_BYTES - 1);
    return text.text;
}

const char *quote_dump(struct answer value, size_t flags)
{
    const char *text =
        scope_own(value.scope, json_dumps(value.json, JSON_COMPACT | flags), memory_free);
    return text == NULL ? "" : text;
}

json_t *quote_answer(struct answer answer, const char *by)
{
    json_t *copy = json_object();
    const char *name;
    json_t *value;
    json_object_foreach(answer.json, name, value)
    {
        if (json_is_object(value)) {
            (void)json_object_set_new(copy, name, quote_answer(answer_field(answer, name), by));
        } else if (arguments_has(reply_words, name)) {
            quote_words(copy, answer, name);
        } else if (arguments_has(reply_numbers, name)) {
            quote_numbers(copy, answer, name);
        } else if (arguments_has(reply_times, name)) {
            quote_times(copy, answer, name);
        } else if (json_is_string(value)) {
            quote_texts(copy, answer, name, by);
        }
    }
    return copy;
}
