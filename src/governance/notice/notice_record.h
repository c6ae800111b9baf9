/* Reads stored notices, and how far each member has read them. */
#ifndef GOVERNANCE_NOTICE_RECORD_H
#define GOVERNANCE_NOTICE_RECORD_H

#include "governance/notice/notice.h"

/* The slices point into the store. */
struct notice_record {
    uint8_t kind; /* enum notice_kind */
    uint64_t index;
    uint64_t time_ms;
    uint32_t version;
    struct slice by;
    struct slice power;
    struct slice proposal;
    struct slice group;
    struct slice command;
    struct slice reason;
    struct slice body; /* packed; empty: none */
};

const char *notice_kind_name(enum notice_kind kind);

/* Reads the number of the latest notice, or 0. */
enum conclave_code notice_latest(struct kv_transaction *transaction, uint32_t *number) MUST_USE;

/* Loads a notice that must exist. */
enum conclave_code notice_load(struct kv_transaction *transaction, uint32_t number,
                               struct notice_record *notice) MUST_USE;

/* Reads the number of the latest notice that the member has read, or 0. */
enum conclave_code notice_read_through(struct kv_transaction *transaction, uint32_t member,
                                       uint32_t *number) MUST_USE;

#endif
