/* Writes the body of a command, or the params of a query, from its description in
 * src/common/schema.
 *
 * Values fit the state as far as fitting.h knows how, so that many commands are accepted. A draft
 * can then be written again from the same random numbers, with exactly one value at an edge
 * (edges.h). So no earlier check hides that value. */
#ifndef TESTS_GENERATOR_DRAFT_H
#define TESTS_GENERATOR_DRAFT_H

#include "generator/edges.h"
#include "generator/history.h"
#include "common/schema/parts.h"

#define DRAFT_VALUES 768u

/* Where a draft is in a constitution. */
struct draft_place {
    bool in_file;
    enum files_section section; /* FILES_SECTIONS: none */
    uint32_t entry;             /* its position in the section */
    uint32_t vote;              /* in a track: the position of its vote */
    uint32_t voters;            /* in a track: the number of the group that votes */
    uint32_t policy;            /* in a policy: its form (fitting_conditions.c) */
    uint32_t review;            /* in a review step: its form (fitting_reviews.c) */
    uint32_t step;              /* in a track: the position of the step that is being written */
    uint32_t step_kind;         /* and its alternative of the part `file_step` */
};

struct draft {
    struct history *history;
    const char *name; /* kind of the command, or method of the query */
    bool is_query;
    const struct person *author;
    const struct auth_key *signer;        /* one of the author's keys */
    const struct schema_field *described; /* the fields of the command or the query */
    bool rich;                            /* optional fields are likely */
    bool full;                /* all new ids and texts for people are as long as they may be */
    const struct name *given; /* the first object to refer to; NULL: any */
    uint32_t aim; /* a random number that chooses the sort of proposal, the same in each try */

    /* Set while the draft is written: */
    uint64_t seed;
    struct sim_random random;
    const char *owner;                 /* `name`, or the name of the part that is being written */
    const struct schema_field *fields; /* of that owner */
    uint32_t position;                 /* of the item in the innermost list */
    bool plain;                        /* within a long list: leave out all that is optional */
    struct draft_place place;
    const struct name *subject;     /* the first object that the draft refers to, or NULL */
    const struct auth_key *new_key; /* the last key that the draft introduced, or NULL */
    char named[LIMIT_ID_BYTES + 1]; /* whom a recovery or a request to join is about */
    uint64_t at_ms, local_ms;       /* of the last meeting, or 0; `local_ms` needs a zone */
    uint32_t key_count;             /* new keys so far */
    uint32_t value_count;           /* values so far */
    uint32_t edge_value;            /* the one at an edge; UINT32_MAX: none */
    enum edge edge;
    const struct schema_field *values[DRAFT_VALUES]; /* the fields of the first values, or NULL */
};

/* Replaces the content of `out` with a new map. The caller has set the first group of members. */
void draft_make(struct draft *draft, struct buffer *out);

/* Writes the same map again, with one value at an edge. Prefers fields that have had few edges. */
void draft_move_to_edge(struct draft *draft, struct buffer *out);

/* Does the same with a random number beyond its limit. Returns false if the map has no numbers. */
bool draft_move_number_beyond(struct draft *draft, struct buffer *out);

#endif
