/* See verdicts.h. */
#include "proof/trustee/verdicts.h"

#include "common/base/memory.h"
#include "common/base/sha256.h"

#define FIRST_CAPACITY 64u

struct trustee_remembered {
    uint8_t hash[SHA256_BYTES];
    bool valid;
};

void trustee_verdicts_close(struct trustee_verdicts *verdicts)
{
    memory_free(verdicts->sorted);
    *verdicts = (struct trustee_verdicts){.sorted = NULL};
}

/* The fingerprint has a fixed length, and the member's id is preceded by its own. */
static void hash_ballot(const struct secret_election *election, struct slice member,
                        struct slice ballot, uint8_t hash[SHA256_BYTES])
{
    const struct slice parts[] = {slice_of(election->fingerprint, sizeof election->fingerprint),
                                  slice_of(&member.size, sizeof member.size), member, ballot};
    sha256_parts(parts, sizeof parts / sizeof parts[0], hash);
}

/* Returns the place of the first verdict whose hash is not below this one. */
static size_t place_of(const struct trustee_verdicts *verdicts, const uint8_t hash[SHA256_BYTES])
{
    size_t low = 0;
    size_t high = verdicts->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (memcmp(verdicts->sorted[middle].hash, hash, SHA256_BYTES) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

enum trustee_verdict trustee_verdicts_find(const struct trustee_verdicts *verdicts,
                                           const struct secret_election *election,
                                           struct slice member, struct slice ballot)
{
    uint8_t hash[SHA256_BYTES];
    hash_ballot(election, member, ballot, hash);
    size_t place = place_of(verdicts, hash);
    if (place == verdicts->count || memcmp(verdicts->sorted[place].hash, hash, sizeof hash) != 0) {
        return TRUSTEE_UNCHECKED;
    }
    return verdicts->sorted[place].valid ? TRUSTEE_VALID : TRUSTEE_VOID;
}

enum conclave_code trustee_verdicts_add(struct trustee_verdicts *verdicts,
                                        const struct secret_election *election, struct slice member,
                                        struct slice ballot, bool valid)
{
    struct trustee_remembered added = {.valid = valid};
    if (verdicts->count == verdicts->capacity) {
        size_t capacity = verdicts->capacity == 0 ? FIRST_CAPACITY : 2 * verdicts->capacity;
        struct trustee_remembered *grown = memory_resize(verdicts->sorted, capacity * sizeof added);
        if (grown == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        verdicts->sorted = grown;
        verdicts->capacity = capacity;
    }
    hash_ballot(election, member, ballot, added.hash);
    size_t place = place_of(verdicts, added.hash);
    memmove(verdicts->sorted + place + 1, verdicts->sorted + place,
            (verdicts->count - place) * sizeof added);
    verdicts->sorted[place] = added;
    verdicts->count++;
    return CONCLAVE_OK;
}
