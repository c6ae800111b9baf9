/* Finds the warrants in a log (common/auth/set_aside.h), and amends the entries that they name
 * (governance/set_aside.h). It needs no replica, so `conclaved recover` uses it too. */
#ifndef CONSENSUS_WARRANTS_H
#define CONSENSUS_WARRANTS_H

#include "common/auth/set_aside.h"
#include "common/kv/kv.h"
#include "node/log/log.h"

/* An amended entry has at most this size. */
#define WARRANTS_AMENDED_BYTES (KV_VALUE_BYTES / 2u)

struct found_warrant {
    uint64_t index; /* index of the entry that contains the warrant */
    uint64_t entry; /* the earlier entry that it names */
    struct part part;
    size_t size;
    uint8_t bytes[LIMIT_NOTICE_BYTES];
};

/* Warrants in the order of the log. Only their form has been checked. All zeros is an empty
 * list. */
struct warrants {
    struct found_warrant *items;
    size_t count;
};

void warrants_close(struct warrants *warrants);

/* Adds the warrant of an entry, if it has one. A log_read_entry, whose context is the `struct
 * warrants`. Errors: NO_MEMORY. */
enum conclave_code warrants_find(void *context, uint64_t index, const struct log_entry *entry)
    MUST_USE;

/* Returns the index of the last entry with a warrant for the entry `index`, or 0. */
uint64_t warrants_last_for(const struct warrants *warrants, uint64_t index);

/* Amends the entry `index` as set_aside_amend does, with the warrants that name it. */
enum conclave_code warrants_amend(const struct warrants *warrants,
                                  struct kv_transaction *transaction, uint64_t index,
                                  struct slice data, struct buffer *amended) MUST_USE;

/* --- Amended entries, stored beside the state. The state's digest does not cover them, because the
 * log of a restored cluster has them in place of the originals. --- */

/* Stores an amended entry. `warrant_index` is the entry with its last warrant. */
enum conclave_code amended_save(struct kv_transaction *transaction, uint64_t index,
                                uint64_t warrant_index, struct slice data) MUST_USE;

/* Replaces `data` by the amended entry `index`, if there is one. The store owns the bytes. */
enum conclave_code amended_load(struct kv_transaction *transaction, uint64_t index,
                                struct slice *data) MUST_USE;

/* Reads the index of the last amended entry, and that of its last warrant. Both are 0 if no entry
 * was amended. */
enum conclave_code amended_last(struct kv_transaction *transaction, uint64_t *index,
                                uint64_t *warrant_index) MUST_USE;

#endif
