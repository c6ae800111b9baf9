/* The ids of the objects that a history has made, by topic. The topic of a command is the first
 * word of its kind, so "meeting.call" makes an object of the topic "meeting". */
#ifndef TESTS_GENERATOR_NAMES_H
#define TESTS_GENERATOR_NAMES_H

#include <conclave/limits.h>

#include "common/base/slice.h"
#include "sim/sim_random.h"

#define NAMES_TOPICS 24u
#define NAMES_MAX    1024u /* of one topic; later ones are not remembered */

struct name {
    char id[LIMIT_ID_BYTES + 1]; /* an object with a number has it here in decimal */
    uint32_t author;             /* place in struct people */
};

struct names_topic {
    char topic[LIMIT_ID_BYTES + 1];
    uint32_t count;
    struct name all[NAMES_MAX];
};

struct names {
    uint32_t count;
    struct names_topic topics[NAMES_TOPICS];
};

/* Adds an id unless it is known. Here and below, `topic` may also be a whole kind. */
void names_note(struct names *names, const char *topic, struct slice id, uint32_t author);

/* Returns the ids of a topic, or NULL if it has none. */
const struct names_topic *names_of(const struct names *names, const char *topic);

/* Returns the topic of the objects that an id names in this field of a command or a query. */
const char *names_topic_in(const struct names *names, const char *kind, const char *field);

/* Returns an id of the topic, most often a recent one, or NULL if it has none. */
const struct name *names_pick(const struct names *names, const char *topic,
                              struct sim_random *random);

/* Finds a word by its place in a help such as "active, suspended or retired". Returns the number of
 * words. `word` is empty if there are too few. */
uint32_t names_word(const char *help, uint32_t place, struct slice *word);

#endif
