/* Counts what each member did in a period. */
#ifndef REPORT_PEOPLE_H
#define REPORT_PEOPLE_H

#include "client/report/tables/tables.h"

struct person {
    /* These three fields count only polls that closed in the period. */
    uint32_t ballots;
    uint32_t of;      /* number of polls that had the member on the roll */
    uint32_t reasons; /* ballots with a reason */
    /* The remaining fields count the whole period. */
    uint32_t open; /* ballots in polls that were still open at the end of the period */
    uint32_t comments;
    uint32_t reviews;
    uint32_t proposals;
    uint32_t tasks; /* finished tasks */
};

/* A table of persons by member id. Only the person that was returned last is in memory. */
struct people {
    struct names *ids;
    struct spill *persons; /* indexed by the numbers of the ids */
    size_t number;         /* that of `current`, or NAMES_NONE */
    struct person current;
};

struct people people_open(struct scope *scope);
size_t people_count(const struct people *people);

/* Returns the person with this id, and adds them if necessary. The caller may change the person.
 * The pointer is valid until the next call. */
struct person *people_get(struct people *people, const char *id);

/* Like people_get, but returns NULL if there is no such person. */
struct person *people_find(struct people *people, const char *id);

/* Returns the person with a number below people_count. */
struct person people_at(const struct people *people, size_t number);

#endif
