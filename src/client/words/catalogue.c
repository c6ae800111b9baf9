/* See catalogue.h. */
#include "client/words/catalogue.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/bounded_file.h"
#include "common/json/saved_json.h"

#define ID_BYTES      64u /* holds the longest id with its suffix */
#define PATTERN_BYTES 32u

/* The plural forms of CLDR. The last form applies to all numbers that match no other form. */
static const char *const forms[] = {"zero", "one", "two", "few", "many", "other"};

#define FORMS (sizeof forms / sizeof forms[0])

static json_t *translation;                         /* from catalogue_load, or NULL */
static thread_local const struct catalogue *chosen; /* takes the place of `translation` */

/* --- Finding messages --- */

static int compare_id(const void *id, const void *message)
{
    return strcmp(id, ((const struct catalogue_message *)message)->id);
}

static const char *find_in(const struct catalogue *catalogue, const char *id)
{
    const struct catalogue_message *message =
        bsearch(id, catalogue->messages, catalogue->count, sizeof *message, compare_id);
    return message == NULL ? NULL : message->text;
}

static const char *find_english(const char *id)
{
    return find_in(&catalogues[0], id);
}

static const char *find_translated(const char *id)
{
    const char *text = chosen != NULL ? find_in(chosen, id)
                                      : json_string_value(json_object_get(translation, id));
    return text != NULL && text[0] != '\0' ? text : NULL;
}

const char *catalogue_find(const char *id)
{
    const char *text = find_translated(id);
    return text != NULL ? text : find_english(id);
}

static const char *find_joined(const char *(*find)(const char *id), const char *first,
                               char separator, const char *second)
{
    char id[ID_BYTES];
    int size = snprintf(id, sizeof id, "%s%c%s", first, separator, second);
    return (size_t)size < sizeof id ? find(id) : NULL;
}

/* Returns whether a number matches one of the shell patterns, which are separated by spaces. */
static bool matches(const char *patterns, uint64_t count)
{
    char number[sizeof "18446744073709551615"];
    (void)snprintf(number, sizeof number, "%" PRIu64, count);
    for (const char *at = patterns; *at != '\0'; at += strspn(at, " ")) {
        char pattern[PATTERN_BYTES];
        size_t size = strcspn(at, " ");
        if (snprintf(pattern, sizeof pattern, "%.*s", (int)size, at) < (int)sizeof pattern &&
            fnmatch(pattern, number, 0) == 0) {
            return true;
        }
        at += size;
    }
    return false;
}

/* Finds a plural form in one language. */
static const char *find_form(const char *(*find)(const char *id), const char *id, uint64_t count)
{
    const char *text = NULL;
    for (size_t i = 0; i + 1 < FORMS; i++) {
        const char *patterns = find_joined(find, "plural", '.', forms[i]);
        if (patterns != NULL && matches(patterns, count)) {
            text = find_joined(find, id, '_', forms[i]);
            break;
        }
    }
    return text != NULL ? text : find_joined(find, id, '_', "other");
}

const char *catalogue_find_plural(const char *id, uint64_t count)
{
    const char *text =
        translation == NULL && chosen == NULL ? NULL : find_form(find_translated, id, count);
    return text != NULL ? text : find_form(find_english, id, count);
}

/* Returns the index of a plural form, or FORMS if `name` is not a form. */
static size_t form_index(const char *name)
{
    size_t i = 0;
    while (i < FORMS && strcmp(name, forms[i]) != 0) {
        i++;
    }
    return i;
}

bool catalogue_has(const char *id)
{
    const char *suffix = strrchr(id, '_');
    if (suffix != NULL && form_index(suffix + 1) < FORMS) {
        return false;
    }
    return find_english(id) != NULL || find_joined(find_english, id, '_', "other") != NULL;
}

static bool has_translation(const char *id)
{
    return find_translated(id) != NULL || find_joined(find_translated, id, '_', "other") != NULL;
}

const char *catalogue_plain(struct scope *scope, const char *id)
{
    const char *plain = scope_join(scope, "_", id, "plain");
    return catalogue_has(plain) && (has_translation(plain) || !has_translation(id)) ? plain : id;
}

/* --- Built-in languages --- */

const struct catalogue *catalogue_of(const char *language)
{
    struct slice first = slice_of(language, strcspn(language, "-"));
    for (const struct catalogue *each = catalogues; each->language != NULL; each++) {
        if (slice_is_text(first, each->language)) {
            return each;
        }
    }
    return NULL;
}

static void restore_language(void *saved)
{
    chosen = *(const struct catalogue **)saved;
}

bool words_set_language(struct scope *scope, const char *language)
{
    const struct catalogue *catalogue = catalogue_of(language);
    const char *loaded = json_string_value(json_object_get(translation, "language"));
    if (catalogue == NULL) {
        return false;
    }
    const struct catalogue **saved = scope_allocate(scope, 1, sizeof(const struct catalogue *));
    if (saved != NULL) {
        bool yields = catalogue == &catalogues[0] ||
                      (loaded != NULL && catalogue_of(loaded) == catalogue);
        *saved = chosen;
        chosen = yields ? NULL : catalogue;
        (void)scope_own(scope, saved, restore_language);
    }
    return true;
}

/* --- Checking a translation --- */

/* Returns the id without the suffix of its plural form, or NULL if it has no such suffix. */
static const char *plural_stem(struct scope *scope, const char *id)
{
    const char *suffix = strrchr(id, '_');
    return suffix == NULL || form_index(suffix + 1) == FORMS
               ? NULL
               : scope_copy(scope, slice_of(id, (size_t)(suffix - id)));
}

static const char *check_text(struct scope *scope, const char *text, const char *english,
                              bool has_count)
{
    for (const char *at = text; *at != '\0'; at++) {
        bool is_c1 = (unsigned char)at[0] == 0xc2 && (unsigned char)at[1] < 0xa0;
        if ((unsigned char)*at < ' ' || *at == 0x7f || is_c1) {
            return "has a control character";
        }
    }
    for (const char *at = strchr(text, '{'); at != NULL; at = strchr(at + 1, '{')) {
        size_t size = 1 + strcspn(at + 1, "{}");
        if (at[size] != '}') {
            return "has a { without its }";
        }
        const char *name = scope_copy(scope, slice_of(at, size + 1));
        if (strstr(english, name) == NULL && !(has_count && strcmp(name, "{count}") == 0)) {
            return scope_format(scope, "has the unknown value %s; the English text is: %s", name,
                                english);
        }
    }
    for (const char *at = strchr(english, '{'); at != NULL && text[0] != '\0';
         at = strchr(at + 1, '{')) {
        const char *name = scope_copy(scope, slice_of(at, strcspn(at, "}") + 1));
        /* A translation may omit {count}, as in "a day". */
        if (strstr(text, name) == NULL && strcmp(name, "{count}") != 0) {
            return scope_format(scope, "lacks the value %s; the English text is: %s", name,
                                english);
        }
    }
    return NULL;
}

/* Returns whether `text` is a language, with an optional script, region and variant (RFC 5646,
 * section 2.1). Browsers throw an exception for a malformed tag. */
static bool is_language_tag(const char *text)
{
    static const char pattern[] = "^[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2}|-[0-9]{3})?"
                                  "(-[a-z0-9]{5,8}|-[0-9][a-z0-9]{3})?$";
    regex_t tag;
    if (regcomp(&tag, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0) {
        return false;
    }
    bool is_tag = regexec(&tag, text, 0, NULL, 0) == 0;
    regfree(&tag);
    return is_tag;
}

/* Returns an error message for an invalid entry of a translation, or NULL. */
static const char *check_entry(struct scope *scope, const json_t *file, const char *id,
                               const char *text)
{
    static const char rule[] = "plural.";
    if (text == NULL) {
        return "is not a string";
    }
    if (strncmp(id, rule, strlen(rule)) == 0 && form_index(id + strlen(rule)) + 1 < FORMS) {
        return text[strspn(text, "0123456789*?[]!- ")] == '\0'
                   ? NULL
                   : "is not a list of patterns for numbers, such as \"1 *[!1]1\"";
    }
    if (strcmp(id, "language") == 0) {
        return text[0] == '\0' || is_language_tag(text)
                   ? NULL
                   : "is not a language tag, such as \"de\" or \"pt-BR\"";
    }
    const char *stem = plural_stem(scope, id);
    const char *english = stem == NULL ? find_english(id)
                                       : find_joined(find_english, stem, '_', "other");
    if (english == NULL) {
        return "is not the id of a message";
    }
    const char *form = stem == NULL || text[0] == '\0' ? "other" : id + strlen(stem) + 1;
    const char *needed = scope_format(scope, "%s%s", rule, form);
    if (strcmp(form, "other") != 0 && json_object_get(file, needed) == NULL) {
        return scope_format(scope, "needs the entry \"%s\", which lists its numbers", needed);
    }
    return check_text(scope, text, english, stem != NULL);
}

static void unload(void *file)
{
    translation = translation == file ? NULL : translation;
    json_decref(file);
}

/* Parses the file. Returns NULL, or an error message. */
static const char *read_file(struct scope *scope, const char *path, json_t **json)
{
    enum conclave_code code;
    char why[FILE_OWNER_TEXT_BYTES];
    FILE *file = bounded_file_open(path, BOUNDED_FILE_SETTINGS_BYTES, NULL, &code, why);
    if (file == NULL) {
        return scope_format(scope, "%s cannot be read: %s", path, why);
    }
    struct saved_text_problem problem = {.text = "out of memory"};
    [[gnu::cleanup(buffer_close)]] struct buffer text;
    buffer_init(&text, BOUNDED_FILE_SETTINGS_BYTES);
    code = bounded_file_read(file, BOUNDED_FILE_SETTINGS_BYTES, &text);
    (void)fclose(file);
    *json = code == CONCLAVE_OK ? saved_text_json(&text, &problem) : NULL;
    return *json != NULL       ? NULL
           : problem.line == 0 ? scope_format(scope, "%s: %s", path, problem.text)
                               : scope_format(scope, "%s:%d: %s", path, problem.line, problem.text);
}

const char *catalogue_load(struct scope *scope, const char *path)
{
    if (path == NULL || path[0] == '\0') {
        return NULL;
    }
    json_t *file = NULL;
    const char *unreadable = read_file(scope, path, &file);
    if (unreadable != NULL) {
        return unreadable;
    }
    if (scope_own(scope, file, unload) == NULL) {
        return "out of memory";
    }
    if (!json_is_object(file)) {
        return scope_format(scope, "%s is not a JSON object of messages", path);
    }
    const char *id;
    json_t *text;
    json_object_foreach(file, id, text)
    {
        const char *problem = check_entry(scope, file, id, json_string_value(text));
        if (problem != NULL) {
            return scope_format(scope, "%s: \"%s\" %s", path, id, problem);
        }
    }
    translation = file;
    return NULL;
}

/* --- Exporting --- */

json_t *catalogue_export(struct scope *scope, const char *prefix)
{
    json_t *messages = scope_json(scope, json_object());
    for (size_t i = 0; i < catalogues[0].count; i++) {
        const char *english_id = catalogues[0].messages[i].id;
        if (strncmp(english_id, prefix, strlen(prefix)) != 0) {
            continue;
        }
        /* All forms of a message come from the same language. */
        const char *stem = plural_stem(scope, english_id);
        bool is_translated = stem != NULL && find_joined(find_translated, stem, '_', "other");
        for (size_t j = 0; j < (is_translated ? FORMS : 1); j++) {
            const char *id = is_translated ? scope_format(scope, "%s_%s", stem, forms[j])
                                           : english_id;
            const char *text = is_translated ? find_translated(id) : catalogue_find(id);
            if (text != NULL && json_object_set_new(messages, id, json_string(text)) != 0) {
                scope_fail(scope);
            }
        }
    }
    return messages;
}
