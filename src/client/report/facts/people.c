/* See people.h. */
#include "client/report/facts/people.h"

#include "common/base/memory.h"

#define CAPACITY_FIRST 64u

bool people_open(struct people *people)
{
    *people = (struct people){.places = json_object()};
    return people->places != NULL;
}

void people_close(struct people *people)
{
    json_decref(people->places);
    memory_free(people->list);
    *people = (struct people){0};
}

struct person *people_find(struct people *people, const char *id)
{
    const json_t *place = json_object_get(people->places, id);
    return place == NULL ? NULL : &people->list[json_integer_value(place)];
}

static bool grow(struct people *people)
{
    size_t capacity = people->capacity == 0 ? CAPACITY_FIRST : 2 * people->capacity;
    struct person *list = memory_resize(people->list, capacity * sizeof *list);
    if (list == NULL) {
        return false;
    }
    people->list = list;
    people->capacity = capacity;
    return true;
}

struct person *people_get(struct people *people, const char *id)
{
    struct person *person = people_find(people, id);
    if (person != NULL) {
        return person;
    }
    if ((people->count == people->capacity && !grow(people)) ||
        json_object_set_new(people->places, id, json_integer((json_int_t)people->count)) != 0) {
        people->no_memory = true;
        return &people->spare;
    }
    ASSERT(people->list != NULL && people->count < people->capacity);
    people->list[people->count] = (struct person){0};
    return &people->list[people->count++];
}
