/* The two files of a certificate: the certificate and its key.
 *
 * Two files cannot be replaced atomically. So a new key is first written to KEY.new:
 *
 *   write KEY.new -> write the certificate -> rename KEY.new to KEY
 *
 * The next use of the files completes an interrupted run: if KEY.new is the key of the certificate,
 * it is renamed. Otherwise it stays until a new key is written.
 */
#ifndef TLS_ISSUE_FILES_H
#define TLS_ISSUE_FILES_H

#include "common/tls/internal.h"
#include "common/tls/issue.h"

#define ISSUE_PATH_BYTES 4096u

/* Writes the path of KEY.new. Returns USAGE if the path is too long. */
enum conclave_code issue_key_beside(const char *key_path, char path[ISSUE_PATH_BYTES],
                                    struct tls_error *error) MUST_USE;

/* Returns true if the file `key_path` has the key of the certificate. Returns false also if the
 * file is missing or cannot be read. */
bool issue_is_key_of(const char *key_path, X509 *x509);

/* Writes the certificates, and their key unless it is NULL. Errors: USAGE, NO_MEMORY, IO. */
enum conclave_code issue_write(const struct issue_files *files, STACK_OF(X509) * certificates,
                               EVP_PKEY *key, struct tls_error *error) MUST_USE;
enum conclave_code issue_write_one(const struct issue_files *files, X509 *x509, EVP_PKEY *key,
                                   struct tls_error *error) MUST_USE;

/* Returns USAGE if the files exist. Deletes the incomplete result of an interrupted run first. */
enum conclave_code issue_refuse_present(const struct issue_files *files, struct tls_error *error)
    MUST_USE;

#endif
