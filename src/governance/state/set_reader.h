/* Reads the class sets (labels.h) of many members quickly, from packs (set_pack.h) or from a cache.
 *
 * The caller's function turns each label into a place in a table of its own. It is called about
 * once for each name, and not once for each member. A reader points into the store, so
 * nothing may be written while it is in use. */
#ifndef GOVERNANCE_SET_READER_H
#define GOVERNANCE_SET_READER_H

#include "governance/state/labels.h"

#define PLACE_NONE UINT16_MAX

/* Sets `place` to a number below 32,768, or to PLACE_NONE if the label is not wanted. */
typedef enum conclave_code place_function(void *context, struct slice label, uint16_t *place);

/* The places of the wanted labels in one set. */
struct places {
    uint32_t count;
    uint16_t items[LABELS_MAX];
};

struct set_reader;

/* Returns NULL if memory runs out. */
struct set_reader *set_reader_new(struct kv_transaction *transaction, place_function *find_place,
                                  void *context);

/* `reader` may be NULL. */
void set_reader_free(struct set_reader *reader);

/* Reads the set with this number, which must exist. */
enum conclave_code set_reader_read(struct set_reader *reader, uint32_t number,
                                   struct places *places) MUST_USE;

/* Calls `find_place` at least once for each label in the sets 1 to `sets`. */
enum conclave_code set_reader_visit(struct set_reader *reader, uint32_t sets) MUST_USE;

#endif
