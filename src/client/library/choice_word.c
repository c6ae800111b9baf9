/* See choice_word.h. */
#include "client/library/choice_word.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

static bool is_alike(struct slice word, struct slice name)
{
    return word.size > 0 && word.size == name.size &&
           strncasecmp((const char *)word.data, (const char *)name.data, word.size) == 0;
}

static bool is_word(struct slice word, const char *text)
{
    return is_alike(word, slice_of_text(text));
}

/* Returns how many of the texts are like the word, and sets `first` to the first such one. */
static size_t count_alike(const struct slice *texts, size_t count, struct slice word, size_t *first)
{
    size_t found = 0;
    for (size_t i = count; i-- > 0;) {
        if (is_alike(word, texts[i])) {
            *first = i;
            found++;
        }
    }
    return found;
}

static enum choice_meaning find_reserved(const struct choice_names *names, struct slice word)
{
    if (is_word(word, "abstain")) {
        return CHOICE_ABSTAIN;
    }
    return names->has_none && (is_word(word, "none") || is_alike(word, names->none_title))
               ? CHOICE_NONE
               : CHOICE_UNKNOWN;
}

static void explain(struct choice_word *found, struct slice word, struct slice id,
                    enum choice_meaning reserved)
{
    const int size = (int)(word.size < LIMIT_ID_BYTES ? word.size : LIMIT_ID_BYTES);
    const int id_size = (int)(id.size < LIMIT_ID_BYTES ? id.size : LIMIT_ID_BYTES);
    found->meaning = CHOICE_AMBIGUOUS;
    if (reserved == CHOICE_UNKNOWN) {
        (void)snprintf(found->problem, sizeof found->problem,
                       "several options are called \"%.*s\": write the id, such as %.*s", size,
                       (const char *)word.data, id_size, (const char *)id.data);
        return;
    }
    (void)snprintf(found->problem, sizeof found->problem,
                   "\"%.*s\" has two meanings here: write %.*s for the option, or %s", size,
                   (const char *)word.data, id_size, (const char *)id.data,
                   reserved == CHOICE_NONE ? "@none for none of the options"
                                           : "@abstain to abstain");
}

struct choice_word choice_word_resolve(const struct choice_names *names, struct slice word)
{
    if (is_word(word, "@abstain") || (names->has_none && is_word(word, "@none"))) {
        return (struct choice_word){.meaning = is_word(word, "@none") ? CHOICE_NONE
                                                                      : CHOICE_ABSTAIN};
    }
    for (size_t i = 0; i < names->count; i++) {
        if (slice_equal(word, names->ids[i])) {
            return (struct choice_word){.meaning = CHOICE_OPTION, .option = i};
        }
    }
    struct choice_word found = {.meaning = CHOICE_OPTION};
    size_t count = count_alike(names->ids, names->count, word, &found.option);
    if (count == 0) {
        count = count_alike(names->titles, names->count, word, &found.option);
    }
    const enum choice_meaning reserved = find_reserved(names, word);
    if (count == 0) {
        found.meaning = reserved;
    } else if (count > 1 || reserved != CHOICE_UNKNOWN) {
        explain(&found, word, names->ids[found.option], reserved);
    }
    return found;
}
