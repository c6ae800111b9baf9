/* conclave member admit --file: members from a list in CSV, YAML or JSON. */
#ifndef CONCLAVE_MEMBER_LIST_H
#define CONCLAVE_MEMBER_LIST_H

#include "commands/people/people_file.h"
#include "shared/session/session.h"

/* Runs the command. Returns the exit status. */
int member_list_admit(struct cli *cli) MUST_USE;

/* --- The people in the list --- */

struct person {
    struct listed *listed;
    char id[LIMIT_ID_BYTES + 1];
    char name[LIMIT_NAME_BYTES + 1]; /* "": the id is the name */
    char kind[LIMIT_LABEL_BYTES + 1];
    char model[LIMIT_MODEL_BYTES + 1]; /* "": not known */
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint32_t weight;
    uint32_t line;
    uint32_t class_count, role_count;
    size_t labels; /* offset in people->labels: classes, then roles, each ending with NUL */
    bool has_key;
    bool applies;   /* is registered as an applicant, not admitted as an active member */
    bool is_member; /* exists in the cluster, so is not admitted again */
};

struct people {
    struct buffer all, labels;
    struct person **by_id, **by_key; /* sorted; `by_key` has only those with a key */
    size_t key_count;
    size_t present;
};

/* Adapts the doubts of a list that has been read to this command. */
void member_list_doubt(struct people_file *file);

/* Checks every row and adds the valid ones to `people`. A key may be the path of a file, relative
 * to `directory`. Adds values that are valid but suspicious to `warnings`. */
void member_list_check(struct people *people, const struct people_file *file,
                       const char *directory);
void member_list_close(struct people *people);

/* Returns the person with the key of `wanted`, or with its id in any letter case, or NULL. The line
 * of `wanted` must be 0. */
struct person *member_list_find(const struct people *people, const struct person *wanted,
                                bool by_key);

extern const struct list_field member_list_fields[];
extern const size_t member_list_field_count;

static inline size_t people_count(const struct people *people)
{
    return people->all.size / sizeof(struct person);
}

static inline struct person *people_at(const struct people *people, size_t i)
{
    return (struct person *)(void *)people->all.data + i;
}

#endif
