/* Counts what each member did in a period. */
#ifndef REPORT_PEOPLE_H
#define REPORT_PEOPLE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "common/base/assert.h"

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

/* A table of persons by member id. */
struct people {
    json_t *places; /* maps a member's id to the index in `list` */
    struct person *list;
    size_t count;
    size_t capacity;
    bool no_memory;
    struct person spare; /* a dummy that people_get returns if memory runs out */
};

bool people_open(struct people *people) MUST_USE;
void people_close(struct people *people);

/* Returns the person with this id, and adds them if necessary. The pointer is valid until the next
 * call. If there is no memory, sets `no_memory` and returns `spare`. */
struct person *people_get(struct people *people, const char *id);

/* Returns the person with this id, or NULL. */
struct person *people_find(struct people *people, const char *id);

#endif
