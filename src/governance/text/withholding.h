/* Withholdings: the records of text.withhold.
 *
 * A withholding names texts by their SHA-256, because the state has neither the long texts nor the
 * origin of each copy. It changes no other record, so votes, hashes and proofs stay as they are.
 * withheld.h applies it when something is read. */
#ifndef GOVERNANCE_WITHHOLDING_H
#define GOVERNANCE_WITHHOLDING_H

#include "common/base/sha256.h"
#include "governance/state/context.h"
#include "governance/state/store.h"

struct withholding {
    uint64_t time_ms;
    uint64_t restored_ms; /* 0: it is in force */
    struct slice by;      /* empty for an effect */
    struct slice proposal;
    struct slice of;
    struct slice ground;
    struct slice reason;
    struct slice digests;
};

struct withholding_counts {
    uint32_t latest;
    uint32_t in_force;
};

enum conclave_code withholding_counts(struct kv_transaction *transaction,
                                      struct withholding_counts *counts) MUST_USE;

/* Loads a withholding that must exist. The slices point into the store. */
enum conclave_code withholding_load(struct kv_transaction *transaction, uint32_t number,
                                    struct withholding *withholding) MUST_USE;

/* A withholding in force. */
struct withholding_hit {
    uint32_t number; /* 0: there is none */
    struct slice by; /* empty for an effect; points into the store */
};

/* Sets `any` to whether a withholding names the digest, for whichever member. */
enum conclave_code withholding_names(struct kv_transaction *transaction,
                                     const uint8_t digest[SHA256_BYTES], bool *any) MUST_USE;

/* Begins a scan of the withholdings of a digest that have exactly this `of`. */
void withholding_scan_begin(struct scan *scan, const uint8_t digest[SHA256_BYTES], struct slice of);

/* Reads the next withholding of the scan, or sets hit->number to 0. Those of effects come first.
 * Those by hand are left out if an effect has restored the text. */
enum conclave_code withholding_scan_next(struct kv_transaction *transaction, struct scan *scan,
                                         const uint8_t digest[SHA256_BYTES],
                                         struct withholding_hit *hit) MUST_USE;

#endif
