/* See option_names.h. */
#include "shared/ballots/option_names.h"

#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "shell/arguments/nearest.h"

#define DIGITS      "0123456789"
#define UNKNOWN_MAX 256u /* size limit of the error message that lists the options */

void option_names_add(struct option_names *names, const char *id, const char *title)
{
    if (names->count < OPTION_NAMES) {
        names->ids[names->count] = id;
        names->titles[names->count++] = title;
    }
}

struct option_names option_names_of(struct answer question, const char *separate,
                                    const char **problem)
{
    struct option_names names = {.separate = separate, .scope = question.scope, .problem = problem};
    answer_foreach (option, question, "options") {
        if (option_index < LIMIT_OPTIONS) {
            option_names_add(&names, answer_text(option, "id"), answer_text(option, "title"));
        }
    }
    return names;
}

/* Returns whether the name of an option can end before `next`, because a separator or the end of
 * the text follows. If `spaced`, a space is a separator, too. */
static bool ends(const struct option_names *names, const char *next, bool spaced)
{
    bool space = *next == ' ';
    next += strspn(next, " ");
    return *next == '\0' || (spaced && space) || strchr(names->separate, *next) != NULL;
}

/* Returns the length of the name if `text` begins with it, or 0. */
static size_t match(const struct option_names *names, const char *text, const char *name,
                    bool any_case, bool spaced)
{
    size_t size = strlen(name);
    bool same = (any_case ? strncasecmp(text, name, size) : strncmp(text, name, size)) == 0;
    return size > 0 && same && ends(names, text + size, spaced) ? size : 0;
}

/* Finds the longest name with which `text` begins. `kind` selects the names: 0 for ids, 1 for ids
 * in any case, 2 for titles. Names can contain separators: "Mon, 3 May". Sets `count` to the number
 * of options with this name. */
static size_t find_longest(const struct option_names *names, const char *text, unsigned kind,
                           bool spaced, size_t *longest, size_t *count)
{
    size_t found = 0;
    *longest = 0;
    *count = 0;
    for (size_t i = 0; i < names->count; i++) {
        size_t size =
            match(names, text, kind == 2 ? names->titles[i] : names->ids[i], kind > 0, spaced);
        if (size > *longest) {
            *longest = size;
            *count = 0;
            found = i;
        }
        *count += size > 0 && size == *longest;
    }
    return found;
}

/* If the text begins with the number of an option, returns the option's id. Otherwise returns
 * NULL. */
static const char *find_number(const struct option_names *names, const char *text, bool spaced,
                               size_t *size)
{
    uint64_t number;
    size_t length = strspn(text, DIGITS);
    if (names->shown == NULL || length == 0 || length > 3 || !ends(names, text + length, spaced)) {
        return NULL;
    }
    const char *digits = scope_copy(names->scope, slice_of(text, length));
    if (!decimal_parse_u64(digits, &number) || number < 1 ||
        number > json_array_size(names->shown)) {
        return NULL;
    }
    const char *id = answer_text(
        answer_item(answer_borrow(names->scope, names->shown), (size_t)number - 1), "id");
    /* The option may be "none", which is no valid name in vetoes and reviews. */
    for (size_t i = 0; i < names->count; i++) {
        if (strcmp(names->ids[i], id) == 0) {
            *size = length;
            return id;
        }
    }
    return NULL;
}

/* If the text begins with the number, the id or the title of an option, returns the option's id.
 * Otherwise returns NULL. If `spaced`, the longest name counts, so that "none of these" is a title
 * and not the id "none". Sets `size` to the length of the name, and `count` to the number of
 * options with this name. */
static const char *find(const struct option_names *names, const char *text, bool spaced,
                        size_t *size, size_t *count)
{
    *size = 0;
    *count = 0;
    const char *id = find_number(names, text, spaced, size);
    for (unsigned kind = 0; kind < 3 && (id == NULL || spaced); kind++) {
        size_t longest;
        size_t same;
        size_t found = find_longest(names, text, kind, spaced, &longest, &same);
        if (longest > *size) {
            id = names->ids[found];
            *size = longest;
            *count = same;
        }
    }
    return id;
}

/* Returns the message that no option has this name. It names the most similar option, or the first
 * ones. */
static const char *explain_unknown(const struct option_names *names, const char *text, size_t size)
{
    const char *word = scope_copy(
        names->scope, slice_of(text, size < LIMIT_TITLE_BYTES ? size : LIMIT_TITLE_BYTES));
    const char *near = nearest_word(word, names->ids, names->count);
    if (near == NULL) {
        const char *title = nearest_word(word, names->titles, names->count);
        for (size_t i = 0; title != NULL && i < names->count; i++) {
            near = names->titles[i] == title ? names->ids[i] : near;
        }
    }
    struct builder message = builder_begin(names->scope);
    builder_format(&message, "there is no option \"%.64s\"", word);
    if (near != NULL) {
        builder_format(&message, ": did you mean %s?", near);
    } else if (names->shown != NULL && strchr(DIGITS, word[0]) != NULL) {
        builder_format(&message, ": type single numbers from 1 to %zu", names->count);
    } else {
        bool fits = true;
        builder_add(&message, "; the options are ");
        for (size_t i = 0; fits && i < names->count; i++) {
            fits = message.size + strlen(names->ids[i]) + sizeof ", ..." < UNKNOWN_MAX;
            builder_format(&message, "%s%s", i == 0 ? "" : ", ", fits ? names->ids[i] : "...");
        }
    }
    return message.text;
}

const char *option_names_consume(const struct option_names *names, const char **at)
{
    size_t size;
    size_t count;
    *at += strspn(*at, " ");
    const char *id = find(names, *at, false, &size, &count);
    if (id == NULL && strchr(names->separate, ' ') != NULL) {
        id = find(names, *at, true, &size, &count);
    }
    if (count > 1) {
        *names->problem = scope_format(
            names->scope, "several options are called \"%.*s\": write the id, such as %s",
            (int)(size < 64 ? size : 64), *at, id);
        return NULL;
    }
    if (id == NULL) {
        size = strcspn(*at, names->separate);
        while (size > 0 && (*at)[size - 1] == ' ') {
            size--;
        }
        if (size == 0) {
            *names->problem = scope_format(names->scope, "an option is missing %s%.40s",
                                           (*at)[0] == '\0' ? "at the end" : "before ", *at);
        } else {
            *names->problem = explain_unknown(names, *at, size);
        }
        return NULL;
    }
    *at += size;
    *at += strspn(*at, " ");
    return id;
}
