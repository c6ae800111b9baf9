/* See the header. */
#include "common/tls/issue_files.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/base/whole_file.h"

enum conclave_code issue_key_beside(const char *key_path, char path[ISSUE_PATH_BYTES],
                                    struct tls_error *error)
{
    if (snprintf(path, ISSUE_PATH_BYTES, "%s.new", key_path) >= (int)ISSUE_PATH_BYTES) {
        tls_error_set(error, "%s: the path is too long", key_path);
        return CONCLAVE_USAGE;
    }
    return CONCLAVE_OK;
}

bool issue_is_key_of(const char *key_path, X509 *x509)
{
    struct tls_error ignored;
    EVP_PKEY *key = NULL;
    bool is_key = certificate_load_key(key_path, &key, &ignored) == CONCLAVE_OK &&
                  X509_check_private_key(x509, key) == 1;
    ERR_clear_error();
    EVP_PKEY_free(key);
    return is_key;
}

/* --- Writing --- */

static bool write_text(BIO *text, STACK_OF(X509) * certificates, EVP_PKEY *key)
{
    if (key != NULL) {
        return PEM_write_bio_PrivateKey(text, key, NULL, NULL, 0, NULL, NULL) == 1;
    }
    for (int i = 0; i < sk_X509_num(certificates); i++) {
        if (PEM_write_bio_X509(text, sk_X509_value(certificates, i)) != 1) {
            return false;
        }
    }
    return true;
}

/* Writes either the certificates or the key. */
static enum conclave_code write_file(const char *path, STACK_OF(X509) * certificates, EVP_PKEY *key,
                                     struct tls_error *error)
{
    BIO *text = BIO_new(BIO_s_secmem()); /* wipes the memory when it is freed */
    char *data = NULL;
    if (text == NULL || !write_text(text, certificates, key)) {
        tls_error_set(error, "%s cannot be made: %s", path, certificate_openssl_reason());
        BIO_free(text);
        return CONCLAVE_INTERNAL;
    }
    long size = BIO_get_mem_data(text, &data);
    ASSERT(size > 0);
    bool written = whole_file_write(path, slice_of(data, (size_t)size), key != NULL ? 0600 : 0644,
                                    WHOLE_FILE_REPLACE);
    if (!written) {
        tls_error_set(error, "%s cannot be written: %s", path, strerror(errno));
    }
    BIO_free(text);
    return written ? CONCLAVE_OK : CONCLAVE_IO;
}

static enum conclave_code place_key(const char *beside, const char *key_path,
                                    struct tls_error *error)
{
    if (!whole_file_move(beside, key_path)) {
        tls_error_set(error, "%s cannot be moved to %s: %s", beside, key_path, strerror(errno));
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

enum conclave_code issue_write(const struct issue_files *files, STACK_OF(X509) * certificates,
                               EVP_PKEY *key, struct tls_error *error)
{
    char beside[ISSUE_PATH_BYTES];
    if (key == NULL) {
        return write_file(files->certificate, certificates, NULL, error);
    }
    TRY(issue_key_beside(files->key, beside, error));
    TRY(write_file(beside, NULL, key, error));
    TRY(write_file(files->certificate, certificates, NULL, error));
    return place_key(beside, files->key, error);
}

enum conclave_code issue_write_one(const struct issue_files *files, X509 *x509, EVP_PKEY *key,
                                   struct tls_error *error)
{
    STACK_OF(X509) *one = sk_X509_new_null();
    if (one == NULL || sk_X509_push(one, x509) <= 0) {
        sk_X509_free(one);
        tls_error_set(error, "out of memory");
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = issue_write(files, one, key, error);
    sk_X509_free(one);
    return code;
}

/* --- Completing an interrupted run --- */

enum conclave_code issue_finish(const struct issue_files *files, bool *finished,
                                struct tls_error *error)
{
    ASSERT(files != NULL && finished != NULL && error != NULL);
    char beside[ISSUE_PATH_BYTES];
    STACK_OF(X509) *certificates = NULL;
    *finished = false;
    TRY(issue_key_beside(files->key, beside, error));
    if (access(beside, F_OK) != 0) {
        return CONCLAVE_OK;
    }
    TRY(certificate_load(files->certificate, &certificates, error));
    enum conclave_code code = CONCLAVE_OK;
    if (issue_is_key_of(beside, sk_X509_value(certificates, 0))) {
        code = place_key(beside, files->key, error);
        *finished = code == CONCLAVE_OK;
    }
    sk_X509_pop_free(certificates, X509_free);
    return code;
}

/* Deletes a certificate whose key was never renamed from KEY.new to KEY. Nobody can have used such
 * a certificate. */
static enum conclave_code undo(const struct issue_files *files, struct tls_error *error)
{
    char beside[ISSUE_PATH_BYTES];
    STACK_OF(X509) *certificates = NULL;
    TRY(issue_key_beside(files->key, beside, error));
    if (access(files->key, F_OK) == 0 || access(beside, F_OK) != 0 ||
        access(files->certificate, F_OK) != 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = certificate_load(files->certificate, &certificates, error);
    if (code == CONCLAVE_OK && sk_X509_num(certificates) == 1 &&
        issue_is_key_of(beside, sk_X509_value(certificates, 0)) &&
        unlink(files->certificate) != 0) {
        tls_error_set(error, "%s cannot be deleted: %s", files->certificate, strerror(errno));
        code = CONCLAVE_IO;
    }
    sk_X509_pop_free(certificates, X509_free);
    return code;
}

enum conclave_code issue_refuse_present(const struct issue_files *files, struct tls_error *error)
{
    const char *const paths[] = {files->certificate, files->key};
    TRY(undo(files, error));
    for (size_t i = 0; i < 2; i++) {
        if (access(paths[i], F_OK) == 0) {
            tls_error_set(error, "there is a file %s already", paths[i]);
            return CONCLAVE_USAGE;
        }
    }
    return CONCLAVE_OK;
}
