/* See people.h. */
#include "client/report/facts/people.h"

struct people people_open(struct scope *scope)
{
    return (struct people){
        .ids = names_new(scope), .persons = spill_new(scope), .number = NAMES_NONE};
}

size_t people_count(const struct people *people)
{
    return names_count(people->ids);
}

struct person people_at(const struct people *people, size_t number)
{
    struct person person = people->current;
    if (number != people->number) {
        spill_get(people->persons, number, &person);
    }
    return person;
}

/* Saves the current person, and loads the one with this number. */
static struct person *load(struct people *people, size_t number)
{
    if (people->number != NAMES_NONE) {
        spill_set(people->persons, people->number, &people->current);
    }
    people->current = people_at(people, number);
    people->number = number;
    return &people->current;
}

struct person *people_find(struct people *people, const char *id)
{
    size_t number = names_find(people->ids, id);
    return number == NAMES_NONE ? NULL : load(people, number);
}

struct person *people_get(struct people *people, const char *id)
{
    return load(people, names_add(people->ids, id));
}
