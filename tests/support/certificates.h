/* Certificates for tests: a CA and the certificates that it signs, in a scratch directory. */
#ifndef TESTS_SUPPORT_CERTIFICATES_H
#define TESTS_SUPPORT_CERTIFICATES_H

#include "common/base/numbers.h"
#include "support/scratch.h"
#include "common/tls/issue.h"
#include "common/tls/tls.h"

struct test_ca {
    char path[SCRATCH_PATH_BYTES];
    uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES];
};

/* Makes a new CA for the cluster whose id is 16 bytes of value `cluster`. */
void test_ca_make(struct test_ca *ca, uint8_t cluster, enum issue_algorithm algorithm);
void test_ca_remove(struct test_ca *ca);

/* Paths of the files ca.pem, ca.key, NAME.pem and NAME.key. */
struct test_pair {
    char certificate[SCRATCH_PATH_BYTES], key[SCRATCH_PATH_BYTES];
};
struct issue_files test_ca_files(const struct test_ca *ca, const char *name,
                                 struct test_pair *pair);

/* Issues NAME.pem: a node's certificate for 127.0.0.1 and "localhost", or a client's. It was issued
 * `age_days` days ago and is valid for `days` days from then. */
void test_ca_node(const struct test_ca *ca, const char *name, uint64_t node_id, unsigned days,
                  unsigned age_days);
/* Issues a node's certificate that expires in `left_ms`, to the second. */
void test_ca_node_ending(const struct test_ca *ca, const char *name, uint64_t node_id,
                         uint64_t left_ms);
void test_ca_client(const struct test_ca *ca, const char *name);

/* Returns a context that presents NAME (NULL: no certificate) of the CA `shown` and trusts a CA,
 * which may be the same. */
struct tls_context *test_context(const struct test_ca *shown, const char *name,
                                 const struct test_ca *trusted);

/* Returns the context of a node with the CA's key. Its own key has a seed of 32 bytes of value
 * `seed`. */
struct tls_context *test_issuer(const struct test_ca *ca, uint64_t node_id, uint8_t seed,
                                uint64_t now_ms);

#endif
