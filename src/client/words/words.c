/* See words.h. */
#include "client/words/words.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "client/answer/phrase.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"

#define ITEMS_SHOWN (WORDS_AND_NAMED_MAX - 1)

static const char *find_value(struct scope *scope, struct slice name, const uint64_t *count,
                              const char *const *values)
{
    for (; values[0] != NULL; values += 2) {
        ASSERT(values[1] != NULL);
        if (slice_is_text(name, values[0])) {
            return values[1];
        }
    }
    ASSERT(count != NULL && slice_is_text(name, "count")); /* catalogue_load checks translations */
    return words_figure(scope, *count);
}

const char *words_fill(struct scope *scope, const uint64_t *count, const char *const *id_and_values)
{
    const char *id = words_have_names() ? catalogue_plain(scope, id_and_values[0])
                                        : id_and_values[0];
    const char *at = count == NULL ? catalogue_find(id) : catalogue_find_plural(id, *count);
    ASSERT(at != NULL);
    struct builder text = builder_begin(scope);
    for (const char *open; (open = strchr(at, '{')) != NULL;) {
        struct slice name = slice_of(open + 1, strcspn(open + 1, "}"));
        builder_add_slice(&text, slice_of(at, (size_t)(open - at)));
        builder_add(&text, find_value(scope, name, count, id_and_values + 1));
        at = open + name.size + 2;
    }
    builder_add(&text, at);
    return text.text;
}

const char *words_id(struct scope *scope, const char *family, const char *word)
{
    const char *id = scope_join(scope, "", family, word);
    return catalogue_has(id) ? id : NULL;
}

const char *words_lookup(struct scope *scope, const char *family, const char *word,
                         const char *otherwise)
{
    const char *id = words_id(scope, family, word);
    return id == NULL ? otherwise : words_say(scope, id);
}

const char *words_label(const char *text)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                  "._-:+/";
    return text[strspn(text, letters)] == '\0' ? text : "?";
}

/* Replaces the English marks between the digits of a number. */
static const char *with_marks(struct scope *scope, const char *number)
{
    if (strpbrk(number, ",.") == NULL) {
        return number;
    }
    struct builder text = builder_begin(scope);
    for (const char *at = number; *at != '\0'; at++) {
        const char digit[] = {*at, '\0'};
        builder_add(&text, *at == ','   ? catalogue_find("text.thousands")
                           : *at == '.' ? catalogue_find("text.decimal_point")
                                        : digit);
    }
    return text.text;
}

const char *words_figure(struct scope *scope, uint64_t number)
{
    return with_marks(scope, phrase_number(scope, number));
}

const char *words_units(struct scope *scope, uint64_t units)
{
    return with_marks(scope, phrase_units(scope, units));
}

const char *words_number(struct answer answer, const char *path)
{
    return words_figure(answer.scope, answer_u64(answer, path));
}

/* --- Sentences --- */

const char *words_capital(struct scope *scope, const char *text)
{
    utf8proc_int32_t letter;
    utf8proc_uint8_t capital[4];
    utf8proc_ssize_t size = utf8proc_iterate((const utf8proc_uint8_t *)text, -1, &letter);
    if (size <= 0 || letter == 0) {
        return text;
    }
    int capital_size = (int)utf8proc_encode_char(utf8proc_totitle(letter), capital);
    return scope_format(scope, "%.*s%s", capital_size, (const char *)capital, text + size);
}

const char *words_sentence(struct scope *scope, const char *text)
{
    return text[0] == '\0' ? ""
                           : words_say(scope, "text.sentence", "text", words_capital(scope, text));
}

const char *words_sentences_array(struct scope *scope, const char *const *texts)
{
    struct builder sentences = builder_begin(scope);
    for (; *texts != NULL; texts++) {
        builder_add_item(&sentences, " ", words_sentence(scope, *texts));
    }
    return sentences.text;
}

const char *words_folded(struct scope *scope, const char *text)
{
    utf8proc_uint8_t *folded = utf8proc_NFKC_Casefold((const utf8proc_uint8_t *)text);
    const char *copy = scope_format(scope, "%s", folded == NULL ? text : (const char *)folded);
    free(folded);
    return copy;
}

const char *words_note(struct scope *scope, const char *text, const char *note)
{
    return note[0] == '\0' ? text : words_say(scope, "text.note", "text", text, "note", note);
}

const char *words_comma(void)
{
    return catalogue_find("text.comma");
}

/* --- Lists --- */

struct answer words_list(struct scope *scope)
{
    return answer_own(scope, json_array());
}

void words_add(struct answer list, const char *text)
{
    if (text[0] != '\0' && json_array_append_new(list.json, json_string(text)) != 0) {
        scope_fail(list.scope);
    }
}

void words_add_all(struct answer list, struct answer texts)
{
    if (json_array_extend(list.json, texts.json) != 0) {
        scope_fail(list.scope);
    }
}

static const char *join_first(struct answer list, size_t count, const char *separator)
{
    struct builder text = builder_begin(list.scope);
    for (size_t i = 0; i < count; i++) {
        builder_add_item(&text, separator, answer_text(answer_item(list, i), ""));
    }
    return text.text;
}

const char *words_list_join(struct answer list, const char *separator)
{
    return join_first(list, answer_count(list, ""), separator);
}

const char *words_and(struct answer list)
{
    return words_and_first(list, answer_count(list, ""));
}

const char *words_and_first(struct answer list, size_t count)
{
    if (count > WORDS_AND_NAMED_MAX) {
        return words_count(list.scope, "text.and_more", count - ITEMS_SHOWN, "items",
                           join_first(list, ITEMS_SHOWN, words_comma()));
    }
    return words_and_all(list);
}

const char *words_and_all(struct answer list)
{
    size_t count = answer_count(list, "");
    if (count < 2) {
        return answer_text(list, "0");
    }
    return words_say(list.scope, "text.and", "items", join_first(list, count - 1, words_comma()),
                     "last", answer_text(answer_item(list, count - 1), ""));
}
