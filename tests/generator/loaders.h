/* Decodes the records that queries do not reach, with the loaders of the state machine. */
#ifndef TESTS_GENERATOR_LOADERS_H
#define TESTS_GENERATOR_LOADERS_H

#include "common/kv/kv.h"

/* Decodes the record with this key, unless it is empty or `was_read` by a query. Returns
 * NOT_SUPPORTED if its key space has no loader. */
enum conclave_code loaders_load(struct kv_transaction *transaction, struct slice key, bool was_read)
    MUST_USE;

#endif
