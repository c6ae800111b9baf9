/* See names.h. */
#include "generator/names.h"

#include "common/schema/schema.h"
#include "proof/audit/value.h"

static uint32_t place_of(const struct names *names, const char *topic)
{
    struct slice word = slice_of(topic, strcspn(topic, "."));
    uint32_t place = 0;
    while (place < names->count && !slice_is_text(word, names->topics[place].topic)) {
        place++;
    }
    return place;
}

void names_note(struct names *names, const char *topic, struct slice id, uint32_t author)
{
    uint32_t place = place_of(names, topic);
    ASSERT(place < NAMES_TOPICS);
    struct names_topic *known = &names->topics[place];
    if (place == names->count) {
        ASSERT(value_copy_id(known->topic, slice_of(topic, strcspn(topic, "."))));
        names->count++;
    }
    for (uint32_t i = 0; i < known->count; i++) {
        if (slice_is_text(id, known->all[i].id)) {
            return;
        }
    }
    if (known->count < NAMES_MAX) {
        ASSERT(value_copy_id(known->all[known->count].id, id));
        known->all[known->count++].author = author;
    }
}

const struct names_topic *names_of(const struct names *names, const char *topic)
{
    uint32_t place = place_of(names, topic);
    return place == names->count ? NULL : &names->topics[place];
}

const char *names_topic_in(const struct names *names, const char *kind, const char *field)
{
    bool is_own = strcmp(field, "id") == 0 || strcmp(field, "after") == 0;
    if (is_own && names_of(names, kind) != NULL) {
        return kind;
    }
    return names_of(names, field) != NULL ? field : "member";
}

const struct name *names_pick(const struct names *names, const char *topic,
                              struct sim_random *random)
{
    static const uint32_t windows[] = {2, 4, 8, NAMES_MAX};
    const struct names_topic *known = names_of(names, topic);
    if (known == NULL) {
        return NULL;
    }
    uint32_t window = windows[sim_random_below(random, sizeof windows / sizeof windows[0])];
    uint64_t age = sim_random_below(random, window < known->count ? window : known->count);
    return &known->all[known->count - 1 - age];
}

uint32_t names_word(const char *help, uint32_t place, struct slice *word)
{
    uint32_t count = 0;
    *word = slice_of_text("");
    for (struct slice found; schema_next_word(&help, &found);) {
        if (count++ == place) {
            *word = found;
        }
    }
    return count;
}
