/* The parts of a secret poll as the JSON values of Belenios' specification, "Messages".
 *
 * Each function returns a new reference, or NULL if memory runs out. Belenios hashes these values,
 * so the order of their fields matters, which Jansson keeps. */
#ifndef CONCLAVE_BELENIOS_VALUES_H
#define CONCLAVE_BELENIOS_VALUES_H

#include <jansson.h>

#include "common/hidden/secret_count.h"
#include "common/hidden/secret_result.h"

/* Returns a JSON string with the compact form of `value`, which it takes over. */
json_t *belenios_text(json_t *value);

json_t *belenios_election(const struct terms *terms, const struct secret_election *election);
json_t *belenios_trustees(const struct pedersen *ceremony);

/* Returns the list of public credentials. Sorts them first. */
json_t *belenios_credentials(struct point *credentials, size_t count);

/* These take words that have passed their checks. */
json_t *belenios_ballot(const struct secret_election *election, struct slice member,
                        struct slice ballot);
json_t *belenios_shuffle(struct slice mix);
json_t *belenios_partial_decryption(const struct secret_count *count, struct slice part);

json_t *belenios_encrypted_tally(const struct secret_count *count);
json_t *belenios_result(const struct secret_count *count, const struct secret_result *result);

#endif
