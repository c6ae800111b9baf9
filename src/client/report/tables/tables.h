/* Tables that need not fit into memory. They lie in spills (client/answer/spill.h), and fail as
 * those do: they set `failed` in their scope, and then seem to be empty. */
#ifndef REPORT_TABLES_H
#define REPORT_TABLES_H

#include "client/answer/answer.h"
#include "client/answer/spill.h"

/* --- A hash table that maps evenly distributed keys to numbers above 0 --- */

struct hashes {
    struct scope *scope;
    struct scope *slots_scope; /* owns `slots`, which are replaced when the table grows */
    struct spill *slots;
    uint64_t capacity; /* 0, or a power of two */
    uint64_t used;
    uint64_t steps; /* slots read so far */
};

struct hashes hashes_open(struct scope *scope);

/* Returns the value of a key, or 0 if it has none. */
uint64_t hashes_get(struct hashes *hashes, uint64_t key);
void hashes_set(struct hashes *hashes, uint64_t key, uint64_t value);

/* --- A set of texts, which are numbered from 0 in the order in which they were added --- */

#define NAMES_NONE SIZE_MAX

struct names;

/* Returns an empty set, or NULL if memory runs out. All functions accept NULL as an empty set. */
struct names *names_new(struct scope *scope) MUST_USE;
size_t names_count(const struct names *names);

/* Returns the number of a text, or NAMES_NONE. */
size_t names_find(struct names *names, const char *text);

/* Returns the number of a text, and adds it if necessary. */
size_t names_add(struct names *names, const char *text);

/* Adds a text. Returns false if the set had it already. */
bool names_add_new(struct names *names, const char *text);

/* Returns a copy of the text with this number, which `scope` owns. */
const char *names_text(const struct names *names, size_t number, struct scope *scope);

/* --- JSON values by key. A key can have several. They are returned as copies in `scope` --- */

struct shelf {
    struct scope *scope;
    struct names *keys;
    struct spill *heads; /* for each key, where its last value is, and how many it has */
    struct spill *values;
};

struct shelf shelf_open(struct scope *scope);
void shelf_add(const struct shelf *shelf, const char *key, struct answer value);
bool shelf_has(const struct shelf *shelf, const char *key);

/* Returns the last value of a key, or a missing answer. */
struct answer shelf_last(const struct shelf *shelf, const char *key, struct scope *scope);

struct shelf_walk {
    const struct shelf *shelf;
    struct scope *round; /* owns the current value */
    size_t count;        /* keys so far */
};

bool shelf_next(struct shelf_walk *walk, struct answer *value);

/* Runs the next statement for the last value of each key, in the order of the keys. Each value has
 * a scope of its own, which is cleared before the next one. */
#define shelf_foreach(value_, shelf_)                                                 \
    for (struct shelf_walk value_##_walk = {shelf_, scope_child((shelf_)->scope), 0}; \
         value_##_walk.round != NULL; value_##_walk.round = NULL)                     \
        for (struct answer value_; shelf_next(&value_##_walk, &value_);)

/* Returns an array with the values of a key, in the order in which they were added. */
struct answer shelf_all(const struct shelf *shelf, const char *key, struct scope *scope);

/* Removes the first value of a key and returns it, or returns a missing answer. */
struct answer shelf_take(const struct shelf *shelf, const char *key, struct scope *scope);

#endif
